//! Restores of data that the ensemble's own database never listed: found in the store, or uploaded.

use std::{fs, process::Command};

use menagerie_model::{actions::restore::RestoreFact, operations::FailureReason, plan::GuardFact};

use super::*;
use crate::support::{environment::repository, standalone::write_unreadable_snapshot};

async fn shell(fixture: &Fixture) -> Shell {
    fixture.server.sign_in().await;
    Shell::new(&fixture.server.url, &api_client(&fixture.server, "admin", "*").await.secret)
}

#[tokio::test(flavor = "multi_thread")]
async fn found_logs_are_restored_to_just_before_a_recursive_delete() {
    let fixture = Fixture::new(1).await;
    let shell = shell(&fixture).await;
    let ensemble = fixture.name().to_string();
    let released = repository("end2end/released/exact-b3e042b4/plain/beta");
    assert!(
        Command::new("cp")
            .arg("-r")
            .arg(released)
            .arg(fixture.folder.path())
            .status()
            .unwrap()
            .success()
    );
    succeed(&shell, &["backups", "scan", "beta"]).await;
    // An earlier ensemble of this name has reached that epoch.
    fixture.database.store.record_epoch(&fixture.name(), 411).await.unwrap();

    let without_zone = [
        "plan",
        "restore",
        &ensemble,
        "--from",
        "beta/app-kafka/zk",
        "--to",
        "'2027-01-01 15:29:02'",
        "2>&1",
    ];
    let (_, plan) = shell.run_piped(&without_zone, "cat").await;
    assert!(
        plan.contains("15:29:02 UTC") && plan.contains("began after zxid 0x2000000a5"),
        "{plan}"
    );
    let (_, plan) = shell.run_piped(&[&without_zone[..7], &["-o", "json"]].concat(), "cat").await;
    assert_eq!(
        serde_json::from_str::<Value>(&plan).unwrap()["restoresTo"],
        "2027-01-01T15:29:02Z",
        "{plan}"
    );
    let segment =
        fixture.folder.path().join("beta/app-kafka/zk/exact/logs/20270101T152902Z.tar.gz");
    let aside = segment.with_extension("aside");
    fs::rename(&segment, &aside).unwrap();
    let (_, plan) = shell.run_piped(&without_zone, "cat").await;
    assert!(plan.contains("could not be read") && !plan.contains("began after"), "{plan}");
    fs::rename(&aside, &segment).unwrap();
    let restore = ["restore", &ensemble, "--from", "beta/app-kafka/zk", "--to", "0x2000000a5"];
    let plan = succeed(&shell, &[&["plan"], &restore[..]].concat()).await;
    assert!(plan.contains("(zxid 0x2000000a5)") && !plan.contains("series"), "{plan}");
    println!(
        "{}",
        succeed(&shell, &[&restore[..], &["--reason", "INC-2", "--wait"]].concat()).await
    );

    let lines = ["result = [len(zk.get_children('/kafka/brokers/topics/orders/partitions')) > 0, \
        zk.exists('/kafka').czxid >> 32, zk.last_zxid >> 32]"];
    let found = fixture.run(&lines).await;
    assert!(found[0] == true && found[1] == 1 && found[2].as_u64() > Some(511), "{found}");
}

#[tokio::test(flavor = "multi_thread")]
async fn upload_is_restored_only_if_zookeeper_loads_it() {
    let fixture = Fixture::new(1).await;
    let shell = shell(&fixture).await;
    let upload = async |folder: &Path| {
        let (name, folder) = (fixture.name().to_string(), folder.to_str().unwrap());
        succeed(&shell, &["backups", "upload", &name, folder, "--without-logs"]).await;
        let uploaded =
            fixture.backups().await.into_iter().find(|backup| backup.member == "upload").unwrap();
        Intent::Restore { source: fixture.name(), at: uploaded.at, zxid: None }
    };
    let expected = fixture.dump().await;
    let unreadable = tempfile::tempdir().unwrap();
    write_unreadable_snapshot(&unreadable.path().join("snapshot.0"));
    let refused = fixture.operate(upload(unreadable.path()).await).await.failure;
    let Some(FailureReason::GuardFailed {
        fact: GuardFact::Restore(RestoreFact::NotLoadable { message, .. }),
    }) = &refused
    else {
        panic!("{refused:?}")
    };
    assert!(message.contains("Unreasonable length = 3000000"), "{message}");
    wait_until_healthy(fixture.services(), &fixture.name()).await;
    assert_eq!(fixture.dump().await, expected);

    // ZooKeeper 3.9.4 can't start on these files of its own.
    let recording = repository("server/datadir/fixtures/recorded/3.9.4");
    assert_succeeded(&fixture.operate(upload(&recording).await).await);
    let read = [
        "data, stat = zk.get('/app/配置 café')",
        "result = [data.decode(), '%#x %#x %#x %d' % (stat.czxid, stat.mzxid, stat.pzxid, \
         stat.ctime)]",
    ];
    let found = fixture.run(&read).await;
    let recorded = fs::read_to_string(recording.join("client.tsv")).unwrap();
    assert!(
        found[0] == "你好" && recorded.contains(&format!("\t{} ", found[1].as_str().unwrap())),
        "{found}"
    );
}
