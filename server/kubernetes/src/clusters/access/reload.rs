//! Builds a cluster's client, and rebuilds it when the kubeconfig changes or the credentials expire
//! or are rejected.

use std::{pin::pin, sync::Arc, time::Duration};

use k8s_openapi::jiff::{Timestamp, ToSpan};
use kube::{Client, Config};
use menagerie_core::config::ClusterConfig;
use menagerie_model::kubernetes::no_access::{ExecFailure, NoAccess};
use tokio::{
    sync::watch,
    time::{sleep, timeout},
};

use super::{
    Shared, connection::Connection, errors, exec_auth::ExecAuthRuntime, files::WatchedFiles,
    load::load_config,
};
use crate::clusters::added::TokenAccess;

const POLL_INTERVAL: Duration = Duration::from_secs(5);
/// Maximum number of poll intervals between failed attempts.
const MAX_BACKOFF_POLLS: u32 = 12;
/// A slower plugin is reported as hanging. It may still finish, and no second one is started
/// meanwhile.
const EXEC_PLUGIN_TIMEOUT: Duration = Duration::from_secs(15);

pub(super) async fn run(config: ClusterConfig, shared: Arc<Shared>) {
    let mut backoff = 1;
    loop {
        let mut files = WatchedFiles::default();
        let connection = match load_config(&config, &mut files).await {
            Ok(kube_config) => connect(kube_config, &shared).await,
            Err(error) => Err(error),
        };
        let expires_at =
            connection.as_ref().ok().and_then(|connection| *connection.client.valid_until());
        shared.set_connection(connection);
        backoff = wait_for_reload(&shared, &files, expires_at, backoff).await;
    }
}

/// Builds a client for each new token, until the cluster is removed.
pub(super) async fn follow_token(mut access: watch::Receiver<TokenAccess>, shared: Arc<Shared>) {
    loop {
        let config = access.borrow_and_update().client_config();
        shared.set_connection(match config {
            Ok(config) => connect(config, &shared).await,
            Err(_) => Err(NoAccess::Unusable(
                "the stored token can't be decrypted; enter it again".into(),
            )),
        });
        if access.changed().await.is_err() {
            return;
        }
    }
}

/// Waits until the client should be rebuilt, and returns the next backoff in poll intervals.
async fn wait_for_reload(
    shared: &Shared,
    files: &WatchedFiles,
    expires_at: Option<Timestamp>,
    mut backoff: u32,
) -> u32 {
    for polls in 1.. {
        sleep(POLL_INTERVAL).await;
        if files.has_changed()
            || expires_at.is_some_and(|expires_at| Timestamp::now() + 1.minutes() > expires_at)
        {
            return 1;
        }
        match shared.failure() {
            None => backoff = 1,
            Some(_) if polls >= backoff => break,
            Some(_) => {}
        }
    }
    (backoff * 2).min(MAX_BACKOFF_POLLS)
}

async fn connect(kube_config: Config, shared: &Shared) -> Result<Connection, NoAccess> {
    let Some(program) =
        kube_config.auth_info.exec.as_ref().map(|exec| exec.command.clone().unwrap_or_default())
    else {
        let client =
            Client::try_from(kube_config).map_err(|error| errors::from_client(&error, None))?;
        return Ok(Connection { client, exec_runtime: None });
    };
    let runtime = Arc::new(
        ExecAuthRuntime::new(program.clone())
            .map_err(|error| NoAccess::Unusable(error.to_string()))?,
    );
    let mut connecting = pin!(runtime.run(async move { Client::try_from(kube_config) }));
    let result = match timeout(EXEC_PLUGIN_TIMEOUT, &mut connecting).await {
        Ok(result) => result,
        Err(_) => {
            shared.set_connection(Err(NoAccess::ExecPlugin {
                program: program.clone(),
                failure: ExecFailure::Hangs,
            }));
            connecting.await
        }
    };
    let client = result
        .map_err(|error| NoAccess::Unusable(error.to_string()))?
        .map_err(|error| errors::from_client(&error, Some(&program)))?;
    Ok(Connection { client, exec_runtime: Some(runtime.clone()) })
}
