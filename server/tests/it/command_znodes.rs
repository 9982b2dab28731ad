//! The CLI's znode commands: versioned writes, and export and import through a directory.

use std::fs;

use crate::support::{members::Members, panel::signed_in_to, people::program, shell::Shell};

#[tokio::test(flavor = "multi_thread")]
async fn znode_tree_round_trips_through_directory() {
    let shared = Members::shared().await;
    let (panel, _database) = signed_in_to(shared.cluster()).await;
    let name = format!("test/{}/zk", shared.namespace);
    let shell = Shell::new(&panel.url, &program(&panel, "editor", "*").await.secret);
    panel.until("the ensemble is serving", async || shell.says(&["ensembles", "get", &name]).await.1.contains(": serves, 3 of 3")).await;
    let root = format!("/command-{:08x}", rand::random::<u32>());
    let done = async |arguments: &[&str]| {
        let (code, said) = shell.says(arguments).await;
        assert_eq!(code, 0, "{arguments:?}: {said}");
        said
    };
    done(&["znodes", "create", &name, &root, "--text", "root", "--reason", "CHG-1"]).await;
    let child = format!("{root}/100%");
    done(&["znodes", "create", &name, &child, "--text", "one", "--reason", "CHG-1"]).await;
    done(&["znodes", "set", &name, &child, "--text", "two", "--version", "0", "--reason", "CHG-1"]).await;
    let (code, late) = shell.says(&["znodes", "set", &name, &child, "--text", "late", "--version", "0", "--reason", "CHG-1"]).await;
    assert_eq!((code, late.contains("has version 1 now")), (5, true), "{late}");
    done(&["znodes", "quota", &name, &root, "--znodes", "9", "--bytes", "10M", "--reason", "CHG-1"]).await;
    assert!(done(&["znodes", "get", &name, &child]).await.contains("quota 2 of 9 znodes, 7 of 10000000 bytes"));
    done(&["znodes", "quota", &name, &root, "--reason", "CHG-1"]).await;
    assert!(done(&["znodes", "find", &name, "TWO", "--below", &root]).await.contains(&child));
    done(&["znodes", "acl", &name, &root, "world:anyone:cdrwa", "ip:10.0.0.0/8:r", "--all", "2", "--reason", "CHG-1"]).await;
    assert!(done(&["znodes", "export", &name, &child]).await.contains("ip:10.0.0.0/8:r"));
    let (code, said) = shell.says(&["znodes", "create", &name, &format!("{root}/brief"), "--ttl", "60", "--reason", "CHG-1"]).await;
    assert_eq!(code, 5, "these servers have no extended types: {said}");

    let folder = tempfile::tempdir().unwrap();
    let to = folder.path().to_str().unwrap();
    done(&["znodes", "export", &name, &root, "--to", to]).await;
    let file = folder.path().join("100%25").join("%data");
    assert_eq!(fs::read_to_string(&file).unwrap(), "two");
    fs::write(&file, "three").unwrap();
    let other = format!("{root}-other");
    assert!(done(&["znodes", "import", &name, to, "--under", &other, "--dry-run"]).await.starts_with("created 2,"));
    assert!(done(&["znodes", "import", &name, to, "--under", &other, "--reason", "CHG-2"]).await.starts_with("created 2,"));
    assert!(done(&["znodes", "get", &name, &format!("{other}/100%")]).await.ends_with("three\n"));
    let again = done(&["znodes", "import", &name, to, "--under", &root, "--reason", "CHG-2"]).await;
    assert!(again.contains("unchanged 1") && again.contains(&child), "{again}");

    // Export and import also work through a pipe, without a file.
    let piped = format!("'{}' znodes import {name} - --under {root}-piped --reason CHG-3", env!("CARGO_BIN_EXE_menagerie"));
    assert_eq!(shell.piped(&["znodes", "export", &name, &root], &piped).await.0, 0);
    let (code, refused) = shell.says(&["znodes", "delete", &name, &root, "--all", "9", "--reason", "CHG-4"]).await;
    assert_eq!((code, refused.contains("has 2 znodes now")), (5, true), "{refused}");
    done(&["znodes", "delete", &name, &root, "--all", "2", "--reason", "CHG-4"]).await;
    let changes = done(&["znodes", "changes", &name, &root]).await;
    assert!(changes.contains("delete_znode"), "{changes}");
}
