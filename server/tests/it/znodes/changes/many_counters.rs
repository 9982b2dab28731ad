//! The limit on the steps of a sequence counter holds for each one, and not for their sum.

use menagerie_model::znodes::change::MAX_COUNTER_STEPS;

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn counters_up_to_the_limit_are_imported_and_higher_ones_not_lost_by_a_move() {
    let fixture = Fixture::new("many-counters").await;
    let file = tempfile::NamedTempFile::new().unwrap();
    let import = async |znodes: Vec<(String, u32)>| {
        let line = |(subpath, sequence): &(String, u32)| {
            json!({
                "path": fixture.path(subpath),
                "text": "",
                "sequence": sequence,
            })
        };
        std::fs::write(
            &file,
            znodes.iter().map(|znode| format!("{}\n", line(znode))).collect::<String>(),
        )
        .unwrap();
        fixture.command("import", &[file.path().to_str().unwrap(), "--reason", "x"]).await
    };
    let counters = [("/t", 0), ("/t/0", 2_000), ("/t/1", MAX_COUNTER_STEPS), ("/t/2", 2_000)];
    let (code, output) =
        import(counters.map(|(subpath, next)| (subpath.to_owned(), next)).into()).await;
    // This also takes the second counter beyond the limit.
    let next = [
        "paths = [zk.create(f'{root}/t/{n}/', sequence=True) for n in range(3)]",
        "for path in paths: zk.delete(path)",
        "result = [int(path[-10:]) for path in paths]",
    ];
    assert_eq!(
        (code, fixture.kazoo(&next).await),
        (0, json!([2_000, MAX_COUNTER_STEPS, 2_000])),
        "{output}"
    );

    let refusal = fixture
        .expect_refusal("move", json!({ "path": fixture.path("/t"), "to": fixture.path("/moved") }))
        .await;
    assert!(
        refusal.contains("sequence counter") && fixture.bytes("/moved").await.is_none(),
        "{refusal}"
    );

    assert_eq!(import(vec![("/ledgers".to_owned(), 90_000_000)]).await.0, 1);
}
