//! The CLI's znode commands: versioned writes, export and import through a directory, and import of
//! ZooKeeper's files.

use std::{fs, path::Path};

use serde_json::json;

use crate::support::{
    environment::repository, kazoo::kazoo, members::Members, shell::Shell,
    test_server::signed_in_to, users::api_client,
};

#[tokio::test(flavor = "multi_thread")]
async fn znode_tree_round_trips_through_directory() {
    let shared = Members::shared().await;
    let (server, _database) = signed_in_to(shared.cluster()).await;
    let name = format!("test/{}/zk", shared.namespace);
    let shell = Shell::new(&server.url, &api_client(&server, "editor", "*").await.secret);
    server
        .wait_until("the ensemble is serving", async || {
            shell.run(&["ensembles", "get", &name]).await.1.contains(": serves, 3 of 3")
        })
        .await;
    let root = format!("/command-{:08x}", rand::random::<u32>());
    let run_ok = async |arguments: &[&str]| {
        let (code, output) = shell.run(arguments).await;
        assert_eq!(code, 0, "{arguments:?}: {output}");
        output
    };
    run_ok(&["znodes", "create", &name, &root, "--text", "root", "--reason", "CHG-1"]).await;
    let child = format!("{root}/100%");
    run_ok(&["znodes", "create", &name, &child, "--text", "one", "--reason", "CHG-1"]).await;
    run_ok(&[
        "znodes",
        "set",
        &name,
        &child,
        "--text",
        "two",
        "--version",
        "0",
        "--reason",
        "CHG-1",
    ])
    .await;
    let (code, stale) = shell
        .run(&[
            "znodes",
            "set",
            &name,
            &child,
            "--text",
            "late",
            "--version",
            "0",
            "--reason",
            "CHG-1",
        ])
        .await;
    assert_eq!((code, stale.contains("has version 1 now")), (5, true), "{stale}");
    run_ok(&[
        "znodes", "quota", &name, &root, "--znodes", "9", "--bytes", "10M", "--reason", "CHG-1",
    ])
    .await;
    assert!(
        run_ok(&["znodes", "get", &name, &child, "-o", "table"])
            .await
            .contains("quota 2 of 9 znodes, 7 of 10000000 bytes")
    );
    run_ok(&["znodes", "quota", &name, &root, "--reason", "CHG-1"]).await;
    assert!(run_ok(&["znodes", "find", &name, "TWO", "--below", &root]).await.contains(&child));
    run_ok(&[
        "znodes",
        "acl",
        &name,
        &root,
        "world:anyone:cdrwa",
        "ip:10.0.0.0/8:r",
        "--all",
        "2",
        "--reason",
        "CHG-1",
    ])
    .await;
    assert!(run_ok(&["znodes", "export", &name, &child]).await.contains("ip:10.0.0.0/8:r"));
    let (code, output) = shell
        .run(&[
            "znodes",
            "create",
            &name,
            &format!("{root}/brief"),
            "--ttl",
            "60",
            "--reason",
            "CHG-1",
        ])
        .await;
    assert_eq!(code, 5, "these servers have no extended types: {output}");

    let folder = tempfile::tempdir().unwrap();
    let export_dir = folder.path().to_str().unwrap();
    run_ok(&["znodes", "export", &name, &root, "--to", export_dir]).await;
    let file = folder.path().join("100%25").join("%data");
    assert_eq!(fs::read_to_string(&file).unwrap(), "two");
    fs::write(&file, "three").unwrap();
    let other_root = format!("{root}-other");
    assert!(
        run_ok(&["znodes", "import", &name, export_dir, "--under", &other_root, "--dry-run"])
            .await
            .starts_with("created 2,")
    );
    assert!(
        run_ok(&[
            "znodes",
            "import",
            &name,
            export_dir,
            "--under",
            &other_root,
            "--reason",
            "CHG-2"
        ])
        .await
        .starts_with("created 2,")
    );
    assert_eq!(run_ok(&["znodes", "get", &name, &format!("{other_root}/100%")]).await, "three");
    let reimport =
        run_ok(&["znodes", "import", &name, export_dir, "--under", &root, "--reason", "CHG-2"])
            .await;
    assert!(reimport.contains("unchanged 1") && reimport.contains(&child), "{reimport}");

    // Export and import also work through a pipe, without a file.
    let piped = format!(
        "'{}' znodes import {name} - --under {root}-piped --reason CHG-3",
        env!("CARGO_BIN_EXE_menagerie")
    );
    assert_eq!(shell.run_piped(&["znodes", "export", &name, &root], &piped).await.0, 0);
    let (code, refused) =
        shell.run(&["znodes", "delete", &name, &root, "--all", "9", "--reason", "CHG-4"]).await;
    assert_eq!((code, refused.contains("has 2 znodes now")), (5, true), "{refused}");
    run_ok(&["znodes", "delete", &name, &root, "--all", "2", "--reason", "CHG-4"]).await;
    let changes = run_ok(&["znodes", "changes", &name, &root]).await;
    assert!(changes.contains("delete_znode"), "{changes}");
}

#[tokio::test(flavor = "multi_thread")]
async fn data_folder_of_a_server_is_imported_with_its_logs() {
    let shared = Members::shared().await;
    let (server, _database) = signed_in_to(shared.cluster()).await;
    let name = format!("test/{}/zk", shared.namespace);
    let shell = Shell::new(&server.url, &api_client(&server, "editor", "*").await.secret);
    server
        .wait_until("the ensemble is serving", async || {
            shell.run(&["znodes", "get", &name, "/"]).await.0 == 0
        })
        .await;
    let root = format!("/data-dir-{:08x}", rand::random::<u32>());
    let import = async |from: &Path, options: &[&str]| {
        shell
            .run(
                &[
                    &[
                        "znodes",
                        "import",
                        &name,
                        from.to_str().unwrap(),
                        "--under",
                        &root,
                        "--reason",
                        "CHG-5",
                    ],
                    options,
                ]
                .concat(),
            )
            .await
    };
    let recording = repository("server/datadir/fixtures/recorded/3.9.4");

    let without_logs = tempfile::tempdir().unwrap();
    fs::copy(recording.join("version-2/snapshot.0"), without_logs.path().join("snapshot.0"))
        .unwrap();
    let (code, output) = import(without_logs.path(), &[]).await;
    assert_eq!((code, output.contains("dataLogDir")), (2, true), "{output}");
    let (code, output) = import(&recording, &[]).await;
    assert_eq!((code, output.contains("become persistent: 2")), (3, true), "{output}");
    assert_eq!(
        kazoo(&shared.addresses[0].to_string(), &root, &["result = zk.exists(root) is None"]).await,
        true
    );
    assert_eq!(import(&recording, &["--dry-run"]).await.0, 0);
    let (code, output) = import(&recording, &["--accept-losses"]).await;
    assert_eq!((code, output.contains("counters were reset")), (0, false), "{output}");

    let script = [
        "import base64",
        "zk.add_auth('digest', 'app:pw')",
        "def read(path):",
        "    data, stat = zk.get(root + path)",
        "    acl = ','.join(f'{a.id.scheme}:{a.id.id}:{a.perms}' for a in zk.get_acls(root + \
         path)[0])",
        "    line = [path or '/', 'null' if data is None else base64.b64encode(data).decode(), \
         acl]",
        "    return ['\\t'.join(line)] + [other for name in zk.get_children(root + path) for other \
         in read(f'{path}/{name}')]",
        "result = [sorted(read('')), zk.create(root + '/queue/n-', sequence=True)[-10:]]",
    ];
    let recorded = fs::read_to_string(recording.join("client.tsv")).unwrap();
    let persistent =
        recorded.lines().filter(|line| line.ends_with(" 0x0") && !line.starts_with("/zookeeper"));
    let mut expected: Vec<&str> =
        persistent.map(|line| line.rsplit_once('\t').unwrap().0).collect();
    expected.sort_unstable();
    assert_eq!(
        kazoo(&shared.addresses[0].to_string(), &root, &script).await,
        json!([expected, "0000000004"])
    );
}
