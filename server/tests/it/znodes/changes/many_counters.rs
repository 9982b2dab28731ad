//! Sequence counters that together need more steps than one request takes.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn counters_beyond_one_request_are_imported_and_not_lost_by_a_move() {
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
    let parents = (0..101).map(|n| (format!("/t/{n}"), 2_000));
    let (code, output) = import([("/t".to_owned(), 0)].into_iter().chain(parents).collect()).await;
    let next =
        "result = list({zk.create(f'{root}/t/{n}/', sequence=True)[-10:] for n in range(101)})";
    assert_eq!((code, fixture.kazoo(&[next]).await), (0, json!(["0000002000"])), "{output}");

    let refusal = fixture
        .expect_refusal("move", json!({ "path": fixture.path("/t"), "to": fixture.path("/moved") }))
        .await;
    assert!(
        refusal.contains("sequence counter") && fixture.bytes("/moved").await.is_none(),
        "{refusal}"
    );

    assert_eq!(import(vec![("/ledgers".to_owned(), 90_000_000)]).await.0, 1);
}
