//! An inaccessible cluster reports the cause and recovers once it is fixed. Covers missing or outdated kubeconfigs and exec credential
//! plugins.

use std::{fs, os::unix::fs::PermissionsExt, path::Path, time::Duration};

use kube::config::Kubeconfig;
use menagerie_core::config::Route;
use menagerie_kubernetes::Cluster;
use menagerie_model::kubernetes::no_access::{NoAccess, ProgramEnd};
use secrecy::ExposeSecret;
use serde_json::json;

use crate::support::{
    identity::changed_kubeconfig,
    kube::{panel_kubeconfig, watched},
    operations::until,
};

async fn keeps_out(cluster: &Cluster, reason: NoAccess) {
    let what = format!("{reason}");
    until(&what, 30, async || cluster.state().no_access.as_ref() == Some(&reason)).await;
}

async fn lets_in(cluster: &Cluster) {
    let open = async || {
        let state = cluster.state();
        state.ready && state.no_access.is_none() && state.silent_since.is_none()
    };
    until("the cluster is accessible", 60, open).await;
}

#[tokio::test]
async fn cluster_recovers_when_kubeconfig_is_fixed() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("kubeconfig");
    let (cluster, watching) = watched(path.clone(), Route::Auto, None).await;
    keeps_out(&cluster, NoAccess::File(path.display().to_string())).await;
    fs::write(&path, "users: [{name: u, user: {token: {secret: yes}}}]").unwrap();
    keeps_out(&cluster, NoAccess::Unusable("the kubeconfig is invalid (line 1)".into())).await;
    let ended = changed_kubeconfig(|access| access.auth_infos[0].auth_info.as_mut().unwrap().token = Some("ended".to_owned().into()));
    fs::copy(ended.path(), &path).unwrap();
    keeps_out(&cluster, NoAccess::Refused).await;
    fs::copy(panel_kubeconfig(), &path).unwrap();
    lets_in(&cluster).await;
    watching.abort();
}

/// The test runs on a single thread, so it notices if a slow plugin blocks other tasks.
#[tokio::test]
async fn exec_plugin_failures_are_reported_without_blocking() {
    let folder = tempfile::tempdir().unwrap();
    let program = folder.path().join("sign-in");
    let name = program.display().to_string();
    let by_program = changed_kubeconfig(|access| {
        let exec = json!({"exec": {"apiVersion": "client.authentication.k8s.io/v1", "command": name, "interactiveMode": "Never"}});
        access.auth_infos[0].auth_info = Some(serde_json::from_value(exec).unwrap());
    });
    let (cluster, watching) = watched(by_program.path().into(), Route::Auto, None).await;
    let ended = |end| NoAccess::Program { program: program.display().to_string(), end };
    keeps_out(&cluster, ended(ProgramEnd::Missing)).await;
    write(&program, "echo '{\"secret\": 1}'; exit 7");
    keeps_out(&cluster, ended(ProgramEnd::Failed(Some(7)))).await;

    let access = Kubeconfig::read_from(panel_kubeconfig()).unwrap();
    let token = access.auth_infos[0].auth_info.as_ref().unwrap().token.as_ref().unwrap().expose_secret().to_owned();
    let credential = json!({"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": token}});
    let waited = folder.path().join("waited").display().to_string();
    write(&program, &format!("[ -f {waited} ] || {{ sleep 18; touch {waited}; }}\necho '{credential}'"));
    keeps_out(&cluster, ended(ProgramEnd::Hangs)).await;
    let asked = std::time::Instant::now();
    tokio::time::sleep(Duration::from_millis(100)).await;
    assert!(asked.elapsed() < Duration::from_secs(2), "the plugin blocked the runtime");
    lets_in(&cluster).await;
    watching.abort();
}

/// Replaces the script by renaming a new file over it, because a running executable can't be written to.
fn write(program: &Path, script: &str) {
    let new = program.with_extension("new");
    fs::write(&new, format!("#!/bin/sh\n{script}\n")).unwrap();
    fs::set_permissions(&new, fs::Permissions::from_mode(0o755)).unwrap();
    fs::rename(new, program).unwrap();
}
