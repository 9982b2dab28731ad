//! An inaccessible cluster reports the cause and recovers once it is fixed. Covers missing or
//! outdated kubeconfigs and exec credential plugins.

use std::{fs, os::unix::fs::PermissionsExt, path::Path, time::Duration};

use kube::config::Kubeconfig;
use menagerie_core::config::Route;
use menagerie_kubernetes::Cluster;
use menagerie_model::kubernetes::no_access::{ExecFailure, NoAccess};
use secrecy::ExposeSecret;
use serde_json::json;

use crate::support::{
    identity::changed_kubeconfig,
    kube::{server_kubeconfig, watch_cluster},
    operations::wait_until,
};

async fn wait_for_no_access(cluster: &Cluster, reason: NoAccess) {
    let description = format!("{reason}");
    wait_until(&description, 30, async || cluster.state().no_access.as_ref() == Some(&reason))
        .await;
}

async fn wait_for_access(cluster: &Cluster) {
    let is_accessible = async || {
        let state = cluster.state();
        state.ready && state.no_access.is_none() && state.unreachable_since.is_none()
    };
    wait_until("the cluster is accessible", 60, is_accessible).await;
}

#[tokio::test]
async fn cluster_recovers_when_kubeconfig_is_fixed() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("kubeconfig");
    let (cluster, watch_task) = watch_cluster(path.clone(), Route::Auto, None).await;
    wait_for_no_access(&cluster, NoAccess::File(path.display().to_string())).await;
    fs::write(&path, "users: [{name: u, user: {token: {secret: yes}}}]").unwrap();
    wait_for_no_access(&cluster, NoAccess::Unusable("the kubeconfig is invalid (line 1)".into()))
        .await;
    let expired = changed_kubeconfig(|kubeconfig| {
        kubeconfig.auth_infos[0].auth_info.as_mut().unwrap().token = Some("ended".to_owned().into())
    });
    fs::copy(expired.path(), &path).unwrap();
    wait_for_no_access(&cluster, NoAccess::Refused).await;
    fs::copy(server_kubeconfig(), &path).unwrap();
    wait_for_access(&cluster).await;
    watch_task.abort();
}

#[tokio::test]
async fn token_file_may_end_in_a_newline_and_is_read_again() {
    let file = tempfile::NamedTempFile::new().unwrap();
    fs::write(&file, "ended\n").unwrap();
    let mut token = None;
    let kubeconfig = changed_kubeconfig(|kubeconfig| {
        let user = kubeconfig.auth_infos[0].auth_info.as_mut().unwrap();
        token = user.token.take();
        user.token_file = Some(file.path().display().to_string());
    });
    let (cluster, watch_task) = watch_cluster(kubeconfig.path().into(), Route::Auto, None).await;
    wait_for_no_access(&cluster, NoAccess::Refused).await;
    fs::write(&file, format!("{}\r\n", token.unwrap().expose_secret())).unwrap();
    wait_for_access(&cluster).await;
    watch_task.abort();
}

/// The test runs on a single thread, so it notices if a slow plugin blocks other tasks.
#[tokio::test]
async fn exec_plugin_failures_are_reported_without_blocking() {
    let folder = tempfile::tempdir().unwrap();
    let plugin = folder.path().join("sign-in");
    let name = plugin.display().to_string();
    let exec_kubeconfig = changed_kubeconfig(|kubeconfig| {
        let exec = json!({
            "exec": {
                "apiVersion": "client.authentication.k8s.io/v1",
                "command": name,
                "interactiveMode": "Never",
            },
        });
        kubeconfig.auth_infos[0].auth_info = Some(serde_json::from_value(exec).unwrap());
    });
    let (cluster, watch_task) =
        watch_cluster(exec_kubeconfig.path().into(), Route::Auto, None).await;
    let plugin_error =
        |failure| NoAccess::ExecPlugin { program: plugin.display().to_string(), failure };
    wait_for_no_access(&cluster, plugin_error(ExecFailure::Missing)).await;
    write_script(&plugin, "echo '{\"secret\": 1}'; exit 7");
    wait_for_no_access(&cluster, plugin_error(ExecFailure::Failed(Some(7)))).await;

    let kubeconfig = Kubeconfig::read_from(server_kubeconfig()).unwrap();
    let token = kubeconfig.auth_infos[0]
        .auth_info
        .as_ref()
        .unwrap()
        .token
        .as_ref()
        .unwrap()
        .expose_secret()
        .to_owned();
    let credential = json!({
        "apiVersion": "client.authentication.k8s.io/v1",
        "kind": "ExecCredential",
        "status": {"token": token},
    });
    let marker = folder.path().join("waited").display().to_string();
    write_script(
        &plugin,
        &format!("[ -f {marker} ] || {{ sleep 18; touch {marker}; }}\necho '{credential}'"),
    );
    wait_for_no_access(&cluster, plugin_error(ExecFailure::Hangs)).await;
    let started_at = std::time::Instant::now();
    tokio::time::sleep(Duration::from_millis(100)).await;
    assert!(started_at.elapsed() < Duration::from_secs(2), "the plugin blocked the runtime");
    wait_for_access(&cluster).await;
    watch_task.abort();
}

/// Replaces the script by renaming a new file over it, because a running executable can't be
/// written to.
fn write_script(plugin: &Path, script: &str) {
    let temp_path = plugin.with_extension("new");
    fs::write(&temp_path, format!("#!/bin/sh\n{script}\n")).unwrap();
    fs::set_permissions(&temp_path, fs::Permissions::from_mode(0o755)).unwrap();
    fs::rename(temp_path, plugin).unwrap();
}
