//! Rules of the architecture that the compiler doesn't enforce.

use std::{
    fs,
    path::{Path, PathBuf},
};

fn repository() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

/// Lists the crates below `app/` and `server/` that depend directly on `dependency`.
fn dependents(dependency: &str) -> Vec<String> {
    let manifest = |folder: &str| {
        fs::read_to_string(repository().join(folder).join("Cargo.toml"))
            .unwrap()
            .parse::<toml::Table>()
            .unwrap()
    };
    let workspace = manifest(".");
    let members = workspace["workspace"]["default-members"]
        .as_array()
        .unwrap()
        .iter()
        .map(|member| member.as_str().unwrap());
    members
        .filter(|member| manifest(member)["dependencies"].get(dependency).is_some())
        .map(str::to_owned)
        .collect()
}

#[test]
fn frameworks_stay_in_their_layers() {
    assert_eq!(dependents("leptos"), ["app", "server"]);
    assert_eq!(dependents("app"), ["server"]);
    assert_eq!(dependents("sqlx"), ["server/store"]);
    assert_eq!(dependents("kube"), ["server/kubernetes"]);
    for server_only in ["axum", "tokio"] {
        assert!(
            dependents(server_only).iter().all(|folder| folder.starts_with("server")),
            "{server_only}"
        );
    }
}

/// So a new field on a page doesn't rebuild them.
#[test]
fn engine_and_adapters_know_no_pages() {
    let mut above_view = vec!["app/view".to_owned()];
    let mut next = 0;
    while let Some(folder) = above_view.get(next) {
        let package =
            folder.split_once('/').map_or(folder.clone(), |(_, name)| format!("menagerie-{name}"));
        let new: Vec<_> = dependents(&package)
            .into_iter()
            .filter(|dependent| !above_view.contains(dependent))
            .collect();
        above_view.extend(new);
        next += 1;
    }
    assert!(above_view.contains(&"server/tasks".to_owned()), "{above_view:?}");
    for name in [
        "engine",
        "planner",
        "state",
        "core",
        "kubernetes",
        "zookeeper",
        "store",
        "integrations",
        "backup",
    ] {
        assert!(
            !above_view.contains(&format!("server/{name}")),
            "{name} depends on the types of pages"
        );
    }
}

/// Returns the lines of code below `path` that contain one of the patterns, each with its file.
fn lines_with(path: &Path, patterns: &[&str]) -> Vec<String> {
    if path.is_dir() {
        return fs::read_dir(path)
            .unwrap()
            .flat_map(|entry| lines_with(&entry.unwrap().path(), patterns))
            .collect();
    }
    let source = fs::read_to_string(path).unwrap();
    let code = source.lines().map(str::trim).filter(|line| !line.starts_with("//"));
    code.filter(|line| patterns.iter().any(|pattern| line.contains(pattern)))
        .map(|line| format!("{}: {line}", path.display()))
        .collect()
}

/// The server crate needs the adapters to start up, but its handlers must go through the services,
/// which authorize.
#[test]
fn handlers_use_no_adapter() {
    let adapters = [
        "menagerie_store",
        "menagerie_kubernetes",
        "menagerie_zookeeper",
        "menagerie_state",
        "menagerie_integrations",
        "menagerie_notify",
        "menagerie_engine",
        "menagerie_tasks",
    ];
    for handlers in ["server/src/http", "server/api/src", "server/middleware/src"] {
        assert_eq!(lines_with(&repository().join(handlers), &adapters), [""; 0]);
    }
}

#[test]
fn model_and_state_perform_no_io() {
    let io = ["tokio::net", "tokio::fs", "std::fs", "std::net", "reqwest", ".now()", "sleep("];
    let mut lines = lines_with(&repository().join("server/state/src"), &io);
    // Exempt the test that writes the chart's alert rules.
    lines.retain(|line| !line.contains("metrics/chart.rs"));
    assert_eq!(lines, [""; 0]);
    for pure in ["app/model/src", "app/view/src", "server/planner/src"] {
        assert_eq!(
            lines_with(
                &repository().join(pure),
                &["web_sys", "cfg(feature", "now_utc", "SystemTime"]
            ),
            [""; 0]
        );
    }
}

#[test]
fn pages_make_no_decision_by_role() {
    assert_eq!(lines_with(&repository().join("app/src"), &["Role::", ".may("]), [""; 0]);
}

/// The head is written after the page is rendered, on a thread whose context may hold another
/// request's language.
#[test]
fn titles_are_set_only_through_page_title() {
    let mut lines =
        lines_with(&repository().join("app/src"), &["leptos_meta::Title", "<Title text"]);
    lines.retain(|line| !line.contains("/page_title.rs"));
    assert_eq!(lines, [""; 0]);
}
