//! The commands of `docs/getting-started.md` work as they are printed.

use std::{fs, path::Path};

use serde_json::{Value, json};
use tokio::process::Command;

use crate::support::{
    ensemble::{NAME, TestEnsemble},
    environment::{kubeconfig, program_path},
    kazoo::kazoo,
    operations::wait_until,
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
};

const ENGLISH: &str = include_str!("../../../docs/getting-started.md");
const CHINESE: &str = include_str!("../../../docs/getting-started.zh.md");

fn shell_blocks(markdown: &str) -> Vec<&str> {
    markdown.split("```sh\n").skip(1).map(|rest| rest.split_once("```").unwrap().0).collect()
}

/// Runs the `sh` blocks in one shell, with `menagerie` and `kubectl` in its path. Fails at the
/// first command that fails.
async fn run_blocks(markdown: &str, folder: &Path, variables: &[(&str, &str)]) {
    let script = format!("PATH=$PROGRAMS:$PATH\n{}", shell_blocks(markdown).concat());
    let programs = [Path::new(env!("CARGO_BIN_EXE_menagerie")), &program_path("kubectl")]
        .map(|path| path.parent().unwrap().to_owned());
    let mut bash = Command::new("bash");
    bash.args(["-euxo", "pipefail", "-c", &script]).current_dir(folder).kill_on_drop(true);
    bash.env("PROGRAMS", std::env::join_paths(programs).unwrap())
        .env("KUBECONFIG", kubeconfig())
        .envs(variables.iter().copied());
    let output = bash.output().await.unwrap();
    assert!(
        output.status.success(),
        "{}\n{}",
        String::from_utf8_lossy(&output.stdout),
        String::from_utf8_lossy(&output.stderr)
    );
}

#[test]
fn chinese_page_has_the_same_commands() {
    assert_eq!(shell_blocks(CHINESE), shell_blocks(ENGLISH));
}

#[tokio::test(flavor = "multi_thread")]
async fn commands_create_scale_back_up_and_delete_an_ensemble() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let config = config(&database.url(), vec![ensemble.cluster()]);
    let server = TestServer::start(config).await;
    server.sign_in().await;
    let admin = api_client(&server, "admin", "*").await;
    let namespace = ensemble.namespace.as_str();
    let is_offered = async || {
        admin.get("/offer").await.1["clusters"][0]["namespaces"]
            .as_array()
            .is_some_and(|all| all.contains(&json!(namespace)))
    };
    wait_until("the namespace is offered", 30, is_offered).await;

    // The server, the namespace and these variables stand for the page's first section.
    let name = ensemble.name().to_string();
    let variables = [
        ("MENAGERIE_SERVER", server.url.as_str()),
        ("MENAGERIE_TOKEN", admin.secret.as_str()),
        ("CLUSTER", "test"),
        ("NAMESPACE", namespace),
    ];
    let (_, after_installation) = ENGLISH.split_once("\n## 2. ").unwrap();
    let (steps, clean_up) = after_installation.split_once("\n## 6. ").unwrap();
    let folder = tempfile::tempdir().unwrap();
    run_blocks(steps, folder.path(), &variables).await;

    let lines = ["result = [zk.get(root)[0].decode(), \
        zk.get('/zookeeper/config')[0].decode().count(':participant')]"];
    assert_eq!(
        kazoo(&ensemble.client_address().await, "/greeting", &lines).await,
        json!(["hello", 5])
    );
    let backup = fs::read_to_string(folder.path().join("backup.jsonl")).unwrap();
    assert!(
        backup
            .lines()
            .any(|line| serde_json::from_str::<Value>(line).unwrap()["path"] == "/greeting"),
        "{backup}"
    );

    run_blocks(clean_up, folder.path(), &[&variables[..], &[("ENSEMBLE", name.as_str())]].concat())
        .await;
    wait_until("the StatefulSet is gone", 30, async || {
        ensemble.stateful_sets().get_opt(NAME).await.unwrap().is_none()
    })
    .await;
}
