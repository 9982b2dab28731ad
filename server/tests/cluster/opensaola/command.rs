//! The output and exit codes of the `package` and `operator` subcommands, which scripts rely on.

use std::fs;

use serde_json::Value;

use crate::support::{
    operators::OperatorNamespace,
    packages::{Files, example, lock_platform},
    shell::Shell,
    test_server::{TestServer, signed_in},
    users::api_client,
};

/// Writes a package's files to a temporary folder.
fn write_package(files: &Files) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    for (path, text) in files {
        let path = folder.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    folder
}

async fn shell(server: &TestServer, role: &str) -> Shell {
    Shell::new(&server.url, &api_client(server, role, "test").await.secret)
}

/// Waits until the server sees an enabled package, and returns it as `cluster/package`.
async fn enabled_package(server: &TestServer, shell: &Shell) -> String {
    let list = async || {
        serde_json::from_str::<Vec<Value>>(&shell.run(&["package", "list", "-o", "json"]).await.1)
            .unwrap()
    };
    let find_enabled = async || list().await.into_iter().find(|item| item["state"] == "enabled");
    server
        .wait_until(
            "a package is enabled (end2end/fake-opensaola/saola.sh up, operator)",
            async || find_enabled().await.is_some(),
        )
        .await;
    format!("test/{}", find_enabled().await.unwrap()["name"].as_str().unwrap())
}

#[tokio::test(flavor = "multi_thread")]
async fn package_commands_check_publish_enable_and_remove() {
    let _lock = lock_platform().await;
    let (server, _database) = signed_in().await;
    let admin = shell(&server, "admin").await;
    let viewer = shell(&server, "viewer").await;
    let original = enabled_package(&server, &admin).await;
    let good = write_package(&example("1.3.1-7.2.0"));
    let good = good.path().to_str().unwrap();

    let (code, output) = admin.run(&["package", "check", "test", good]).await;
    assert_eq!(
        (code, output.starts_with("zookeeper-1.3.1-7.2.0 can be published")),
        (0, true),
        "{output}"
    );
    assert!(
        output.contains(&format!("replaces {}", original.trim_start_matches("test/"))),
        "{output}"
    );
    let mut files = example("1.3.1-7.2.0");
    files.insert("actions/broken.yaml".into(), "kind: [".into());
    let bad = write_package(&files);
    let (code, error) =
        admin.run(&["package", "check", "test", bad.path().to_str().unwrap()]).await;
    assert_eq!((code, error.contains("would not be published")), (3, true), "{error}");
    let (code, error) = admin
        .run(&["package", "publish", "test", bad.path().to_str().unwrap(), "--reason", "CHG-70"])
        .await;
    assert_eq!(
        (code, error.contains("(package_faults)") && error.contains("actions/broken.yaml")),
        (3, true),
        "{error}"
    );
    let (code, error) =
        viewer.run(&["package", "publish", "test", good, "--reason", "CHG-70"]).await;
    assert_eq!((code, error.contains("(forbidden)")), (3, true), "{error}");

    let (code, output) =
        admin.run(&["package", "publish", "test", good, "--reason", "CHG-70"]).await;
    assert_eq!((code, output.trim()), (0, "publish test/zookeeper-1.3.1-7.2.0: done"), "{output}");
    let (code, table) = admin.run(&["package", "list", "--cluster", "test"]).await;
    assert_eq!(
        (code, table.starts_with(" PACKAGE") && table.contains("test/zookeeper-1.3.1-7.2.0")),
        (0, true),
        "{table}"
    );
    let (code, error) = admin.run(&["package", "remove", &original, "--reason", "CHG-70"]).await;
    assert_eq!((code, error.contains("(package_blocked)")), (3, true), "{error}");
    let (code, _) = admin.run(&["package", "remove", &original, "--dry-run"]).await;
    assert_eq!(code, 3, "a blocked dry run must fail");
    let (code, plan) = admin.run(&["package", "enable", &original, "--dry-run"]).await;
    let plan = plan.trim().rsplit(' ').next().unwrap().to_owned()
        + if code == 0 { "" } else { "(failed)" };
    assert_eq!(
        admin.run(&["package", "enable", &original, "--reason", "CHG-70", "--plan", "0"]).await.0,
        5
    );
    let (code, output) =
        admin.run(&["package", "enable", &original, "--reason", "CHG-70", "--plan", &plan]).await;
    assert_eq!((code, output.trim()), (0, &*format!("enable {original}: done")), "{output}");
    let (code, details) = admin.run(&["package", "show", &original]).await;
    assert_eq!(
        (
            code,
            details.contains(": enabled")
                && details.contains("operator  middleware-operator/zk-operator")
        ),
        (0, true),
        "{details}"
    );
    let (code, output) = admin
        .run(&[
            "package",
            "remove",
            "test/zookeeper-1.3.1-7.2.0",
            "--reason",
            "CHG-70",
            "-o",
            "json",
        ])
        .await;
    assert_eq!(
        (
            code,
            serde_json::from_str::<Value>(&output).unwrap()["state"].as_str().map(str::to_owned)
        ),
        (0, Some("done".into()))
    );
    assert_eq!(admin.run(&["package", "show", "test/zookeeper-1.3.1-7.2.0"]).await.0, 4);
    for arguments in [
        &["package", "show", "zookeeper"][..],
        &["package", "check", "test", "/nowhere"],
        &["package", "explode"],
    ] {
        assert_eq!(admin.run(arguments).await.0, 2, "{arguments:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn operator_commands_create_and_remove() {
    let _lock = lock_platform().await;
    let (server, _database) = signed_in().await;
    let admin = shell(&server, "admin").await;
    let env = OperatorNamespace::new().await;
    enabled_package(&server, &admin).await;
    server.wait_until("its namespace is known", async || env.is_known(&server).await).await;
    let name = format!("test/{}/{}", env.namespace, env.name("sh"));
    let create =
        ["operator", "create", &name, "--repository", "saola.local", "--watch", &env.namespace];
    let (code, output) = admin.run(&[&create[..], &["--dry-run"]].concat()).await;
    assert_eq!(
        (code, output.contains(": planned") && output.contains("To confirm exactly this: --plan ")),
        (0, true),
        "{output}"
    );
    assert_eq!(admin.run(&create).await.0, 3, "a change requires a reason");
    let (code, output) = admin.run(&[&create[..], &["--reason", "CHG-71"]].concat()).await;
    assert_eq!((code, output.trim()), (0, &*format!("create {name}: done")), "{output}");
    let (code, table) = admin.run(&["operator", "list"]).await;
    let row = table.lines().find(|line| line.contains(&name)).unwrap_or_default();
    assert_eq!((code, row.contains(" yes ") && row.contains("1/1")), (0, true), "{table}");
    let (code, error) = admin.run(&[&create[..], &["--reason", "CHG-71"]].concat()).await;
    assert_eq!((code, error.contains("(operator_blocked)")), (3, true), "{error}");
    let (code, error) = admin.run(&["operator", "upgrade", &name, "--reason", "CHG-71"]).await;
    assert_eq!((code, error.contains("already uses the enabled package")), (3, true), "{error}");
    let (code, output) = admin.run(&["operator", "remove", &name, "--reason", "CHG-71"]).await;
    assert_eq!((code, output.trim()), (0, &*format!("remove {name}: done")), "{output}");
    assert_eq!(admin.run(&["operator", "remove", &name, "--reason", "CHG-71"]).await.0, 4);
    assert_eq!(admin.run(&["operator", "remove", "zk-operator", "--reason", "CHG-71"]).await.0, 2);
    env.remove().await;
}
