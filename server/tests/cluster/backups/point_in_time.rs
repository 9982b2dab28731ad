//! A subtree is deleted by mistake, while a client keeps writing.

use std::sync::{Arc, Mutex};

use menagerie_core::tls::http_client;
use menagerie_model::backups::exact::{BackupCause, file_name};
use reqwest::StatusCode;
use zookeeper_client::{Client, SessionState, Stat};

use super::*;
use crate::support::node;

/// Writes `/busy` until it is aborted, and records the stat after each write.
async fn keep_writing(client: Client, stats: Arc<Mutex<Vec<Stat>>>) {
    for count in 0..u64::MAX {
        if let Ok(stat) = client.set_data("/busy", count.to_string().as_bytes(), None).await {
            stats.lock().unwrap().push(stat);
        }
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn restored_second_equals_what_clients_recorded() {
    let fixture = Fixture::new(3).await;
    fixture.server.sign_in().await;
    let name = fixture.name();
    let ensemble = name.to_string();
    let shell =
        Shell::new(&fixture.server.url, &api_client(&fixture.server, "admin", "test").await.secret);
    let client = connector()
        .with_session_timeout(Duration::from_secs(40))
        .connect(&fixture.address().await)
        .await
        .unwrap();
    client
        .create("/busy", b"", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    client
        .create("/lock", b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    let stats = Arc::new(Mutex::new(Vec::new()));
    let writer = tokio::spawn(keep_writing(client.clone(), stats.clone()));
    wait_until("the members have written snapshots", 120, async || {
        stats.lock().unwrap().len() > 1_100
    })
    .await;
    let backup = back_up(&fixture.server, &name).await;

    // The logs go on in a new epoch, on another member.
    let leader = crate::support::interruptions::wait_for_leader(&fixture.ensemble).await;
    fixture.ensemble.pods().delete(&leader, &Default::default()).await.unwrap();
    let has_new_epoch = async || {
        stats
            .lock()
            .unwrap()
            .last()
            .is_some_and(|stat| (stat.mzxid >> 32) as u32 > backup.zxid.epoch())
    };
    wait_until("a new leader takes writes", 90, has_new_epoch).await;
    fixture
        .run(&["zk.set('/app/订单 a', b'after the backup'); zk.create('/secrets', b'hunter2')"])
        .await;
    // The members log this user's first character as two.
    fixture
        .run(&["zk.create('/rare', acl=[make_digest_acl('\u{20bb7}', 'x', all=True), \
            make_acl('world', 'anyone', all=True)])"])
        .await;
    let expected = fixture.dump().await;
    let second = next_second().await;
    let time = second.rfc3339();
    let culprit = fixture
        .run(&["zk.delete('/app/queue', recursive=True); result = hex(zk.client_id[0])"])
        .await;
    fixture.wait_until_shipped(next_second().await).await;
    writer.abort();

    let history: Value = serde_json::from_str(
        &succeed(&shell, &["backups", "history", &ensemble, "/app/queue", "-o", "json"]).await,
    )
    .unwrap();
    assert_eq!(
        (&history["writes"][0]["session"], &history["writes"][0]["after"]),
        (&culprit, &Value::Null),
        "{history}"
    );
    assert!(
        !succeed(&shell, &["backups", "history", &ensemble, "/secrets"]).await.contains("hunter2")
    );
    let compare = ["backups", "compare", &ensemble, "/", "--at", &time, "-o", "json"];
    fixture.run(&["zk.create('/added', b'new')"]).await;
    let compared: Value = serde_json::from_str(&succeed(&shell, &compare).await).unwrap();
    let paths: Vec<&Value> = compared["differences"]
        .as_array()
        .unwrap()
        .iter()
        .map(|difference| &difference["path"])
        .collect();
    assert_eq!(
        paths,
        ["/added", "/app/queue", "/app/queue/item-0000000040", "/busy"],
        "{compared}"
    );
    assert_eq!(
        ["created", "deleted", "changed", "denied"].map(|count| compared[count].as_u64().unwrap()),
        [1, 2, 1, 1],
        "{compared}"
    );
    check_reader_is_held_to_acls(&fixture).await;
    check_unpacking(&fixture, &backup, &time).await;
    let editor = api_client(&fixture.server, "editor", "test").await.secret;
    let import = format!(
        "MENAGERIE_TOKEN={editor} {} znodes import {ensemble} - --reason INC-1 2>&1",
        env!("CARGO_BIN_EXE_menagerie")
    );
    let (code, output) = shell
        .run_piped(&["backups", "export", &ensemble, "/app/queue", "--at", &time], &import)
        .await;
    assert_eq!(code, 0, "{output}");
    assert_eq!(
        fixture.run(&["result = zk.get_children('/app/queue')"]).await,
        serde_json::json!(["item-0000000040"])
    );

    wait_until_healthy(fixture.services(), &name).await;
    let before_restore = fixture.dump().await;
    println!(
        "{}",
        succeed(&shell, &["restore", &ensemble, "--to", &time, "--reason", "INC-1", "--wait"])
            .await
    );
    assert_eq!(fixture.dump().await, expected);
    let restored = connector().connect(&fixture.address().await).await.unwrap();
    let recorded = stats.lock().unwrap().iter().rfind(|stat| stat.mtime < second.ms()).copied();
    assert_eq!(
        (restored.check_stat("/busy").await.unwrap(), restored.check_stat("/lock").await.unwrap()),
        (recorded, None)
    );
    wait_until("the old session ends", 90, async || client.state() == SessionState::Expired).await;
    assert_eq!(
        fixture.run(&["result = zk.create('/app/queue/item-', sequence=True)"]).await,
        "/app/queue/item-0000000041"
    );
    assert!(
        !node::exec(&name.namespace, "zk-0", "ls -d /data/version-2.before-*").status.success()
    );

    // The restore was a mistake too.
    fixture.wait_until_shipped(next_second().await).await;
    let saved = fixture
        .backups()
        .await
        .into_iter()
        .find(|backup| backup.cause == BackupCause::Restore)
        .unwrap();
    assert_succeeded(
        &fixture.operate(Intent::Restore { source: name, at: saved.at, zxid: None }).await,
    );
    assert_eq!(fixture.dump().await, before_restore);
}

async fn check_reader_is_held_to_acls(fixture: &Fixture) {
    let reader = api_client(&fixture.server, "viewer", "test").await;
    let get = async |rest: &str| {
        let url = format!(
            "{}/api/v1/ensembles/{}/exact-backup{rest}",
            fixture.server.url,
            fixture.name()
        );
        http_client().build().unwrap().get(url).bearer_auth(&reader.secret).send().await.unwrap()
    };
    assert!(
        get("/znode?path=/app/订单 a").await.text().await.unwrap().contains("after the backup")
    );
    for refused in ["/znode?path=/app/private", "/export?path=/app", "/compare", ""] {
        assert_eq!(get(refused).await.status(), StatusCode::FORBIDDEN, "{refused}");
    }
    let scoped = api_client(&fixture.server, "viewer", &format!("{}:/app", fixture.name())).await;
    for (path, status) in [("/app/null", 200), ("/busy", 404)] {
        assert_eq!(
            scoped
                .get(&format!("/ensembles/{}/exact-backup/znode?path={path}", fixture.name()))
                .await
                .0,
            status,
            "{path}"
        );
    }
    // Without the live znode, only the ACL in the backup protects it.
    let private = "zk.add_auth('digest', 'ann:secret'); zk.create('/gone', b'mine', \
        acl=[make_digest_acl('ann', 'secret', all=True)])";
    fixture.run(&[private, "zk.delete('/gone')"]).await;
    fixture.wait_until_shipped(next_second().await).await;
    let body = get("/znode?path=/gone").await.text().await.unwrap();
    assert!(
        body.contains(r#""hidden":true"#) && !body.contains("mine") && !body.contains("ann"),
        "{body}"
    );
}

async fn check_unpacking(fixture: &Fixture, backup: &ExactBackup, time: &str) {
    let stored = fixture.folder.path().join(fixture.name().to_string()).join("exact");
    let work = tempfile::tempdir().unwrap();
    std::fs::write(work.path().join("key"), SECRET).unwrap();
    let [file, logs, key, to] = [
        stored.join(file_name(backup.at, true)),
        stored.join("logs"),
        work.path().join("key"),
        work.path().join("zk"),
    ];
    let [file, logs, key, to] = [&file, &logs, &key, &to].map(|path| path.to_str().unwrap());
    let offline = Shell::new("http://127.0.0.1:1", "");
    let (code, message) = offline.run(&["backups", "unpack", file, to, "--keep-epoch"]).await;
    assert!(code == 2 && message.contains("--key-file"), "{message}");
    let report = succeed(
        &offline,
        &[
            "backups",
            "unpack",
            file,
            to,
            "--keep-epoch",
            "--logs",
            logs,
            "--until",
            time,
            "--key-file",
            key,
        ],
    )
    .await;
    assert!(
        report.contains("has the digest") && report.contains("extendedTypesEnabled"),
        "{report}"
    );
}
