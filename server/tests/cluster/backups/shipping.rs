//! Two replicas, or a replica and a scan, that list the same transactions.

use std::fs;

use menagerie_model::{Zxid, backups::exact::file_name};
use menagerie_store::{LogChain, LogSegment};
use menagerie_view::backups::protection::Protection;

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn loser_of_a_race_removes_its_segment_only_if_no_chain_lists_it() {
    let fixture = Fixture::new(1).await;
    let (services, name) = (fixture.services(), fixture.name());
    back_up(&fixture.server, &name).await;
    fixture.wait_until_shipped(next_second().await).await;
    let chain = services.store.log_chains(&name).await.unwrap().remove(0);
    services.store.close_log_chain(&chain.ensemble_uid).await.unwrap();
    fixture.run(&["zk.create('/later')"]).await;
    let folder = fixture.folder.path().join(name.to_string()).join("exact/logs");
    let files = || -> Vec<String> {
        fs::read_dir(&folder)
            .into_iter()
            .flatten()
            .map(|file| file.unwrap().file_name().into_string().unwrap())
            .collect()
    };
    let before = files();
    let start = next_second().await;

    services.backups().ship_logs(&chain).await.unwrap();
    assert_eq!(files(), before, "the chain was closed meanwhile");

    // A scan has listed the file, whichever of these seconds it is named after.
    let segment = |second: u64| {
        let shipped_at = start.plus_ms(1_000 * second.cast_signed());
        LogSegment { last_zxid: Zxid(second + 1), shipped_at, is_encrypted: true, first_at: start }
    };
    let segments: Vec<LogSegment> = (0..120).map(segment).collect();
    let found = LogChain { began_at: start, ensemble_uid: "found".into(), ..chain.clone() };
    assert!(services.store.add_found_logs(&found, None, &segments).await.unwrap());
    services.backups().ship_logs(&chain).await.unwrap();
    let added: Vec<String> = files().into_iter().filter(|file| !before.contains(file)).collect();
    assert!(
        matches!(
            &added[..],
            [file] if segments.iter().any(|segment| *file == file_name(segment.shipped_at, true))
        ),
        "{added:?}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn sessions_without_writes_cause_no_segment_and_their_zxid_can_be_restored() {
    let fixture = Fixture::new(1).await;
    let (services, name) = (fixture.services(), fixture.name());
    back_up(&fixture.server, &name).await;
    fixture.run(&["zk.create('/kept')"]).await;
    fixture.wait_until_shipped(next_second().await).await;
    let expected = fixture.dump().await;
    let chain = async || services.store.log_chains(&name).await.unwrap().remove(0);
    let shipped = chain().await.last_zxid;

    fixture.run(&["zk.exists('/')"]).await;
    fixture.wait_until_shipped(next_second().await).await;
    let idle = chain().await;
    assert!(idle.last_zxid == shipped && idle.idle_zxid > shipped, "{idle:?}");

    fixture.server.sign_in().await;
    let shell =
        Shell::new(&fixture.server.url, &api_client(&fixture.server, "admin", "*").await.secret);
    let plan = succeed(
        &shell,
        &["plan", "restore", &name.to_string(), "--to", &idle.idle_zxid.to_string()],
    )
    .await;
    assert!(plan.contains(&shipped.to_string()), "{plan}");
    fixture.run(&["zk.delete('/kept')"]).await;
    fixture.wait_until_shipped(next_second().await).await;
    assert!(chain().await.last_zxid > idle.idle_zxid);
    let at = idle.covered_until.floor_to_second().rfc3339();
    succeed(&shell, &["restore", &name.to_string(), "--to", &at, "--reason", "INC-1", "--wait"])
        .await;
    assert_eq!(fixture.dump().await, expected);
}

#[tokio::test(flavor = "multi_thread")]
async fn writes_before_within_and_after_the_shipped_period_are_each_counted_once() {
    let fixture = Fixture::new(1).await;
    let (services, name) = (fixture.services(), fixture.name());
    let write =
        ["zk.ensure_path('/counted')", "[zk.set('/counted', b'x' * 92) for _ in range(10)]"];
    fixture.run(&write).await;
    back_up(&fixture.server, &name).await;
    fixture.run(&write).await;
    fixture.wait_until_shipped(next_second().await).await;
    services.store.close_log_chain(&services.lookup().status_of(&name).unwrap().uid).await.unwrap();
    fixture.run(&write).await;
    next_second().await;

    fixture.server.sign_in().await;
    let shell =
        Shell::new(&fixture.server.url, &api_client(&fixture.server, "admin", "*").await.secret);
    let writes: Value = serde_json::from_str(
        &succeed(&shell, &["writes", &name.to_string(), "/counted", "-o", "json"]).await,
    )
    .unwrap();
    assert_eq!(
        writes["kinds"]["set_data"],
        serde_json::json!({"writes": 30, "bytes": 3_000}),
        "{writes}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn logs_are_shipped_while_an_administrator_has_turned_them_on() {
    let configure = |config: &mut Config| {
        config.backup.exact.ensembles.clear();
        config.backup.exact.ship_logs.clear();
    };
    let fixture = Fixture::with_config(|name| form(name, 1), configure).await;
    let (backups, name) = (fixture.services().backups(), fixture.name());
    let protection = async || {
        fixture.services().ensembles().get_backups_page(&admin(), &name).await.unwrap().protection()
    };
    assert_eq!(protection().await, Protection::Off);

    backups.save_backup_mode(&admin(), &name, "continuous", "").await.unwrap();
    fixture.wait_until_shipped(next_second().await).await;
    assert_eq!(protection().await, Protection::Protected);
    assert_eq!(backups.list_backups(&admin(), &name).await.unwrap(), [], "exact backups suffice");

    backups.save_backup_mode(&admin(), &name, "inherited", "").await.unwrap();
    let has_ended = async || {
        backups
            .get_exact_backups(&admin(), &name)
            .await
            .unwrap()
            .ranges
            .iter()
            .all(|range| !range.is_open)
    };
    wait_until("the period has ended", 30, has_ended).await;
    assert!(fixture.backups().await.iter().any(ExactBackup::is_done));
}
