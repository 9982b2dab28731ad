//! Loads the kube client configuration for a cluster.

use std::time::Duration;

use hyper_util::client::proxy::matcher::Matcher;
use kube::{
    Config,
    config::{Cluster, ExecInteractiveMode, KubeConfigOptions, Kubeconfig},
};
use menagerie_core::config::ClusterConfig;
use menagerie_model::kubernetes::no_access::NoAccess;

use super::{errors, files::WatchedFiles};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);

/// Loads the kubeconfig or the in-cluster configuration, and adds the files it depends on to
/// `files`.
pub(super) async fn load_config(
    config: &ClusterConfig,
    files: &mut WatchedFiles,
) -> Result<Config, NoAccess> {
    let mut client_config = match &config.kubeconfig {
        Some(file) => {
            files.add(file);
            let kubeconfig =
                Kubeconfig::read_from(file).map_err(|error| errors::from_kubeconfig(&error))?;
            from_kubeconfig(kubeconfig, config.context.clone(), files).await?
        }
        None => Config::incluster().map_err(|error| errors::from_in_cluster(&error))?,
    };
    apply_client_defaults(&mut client_config);
    Ok(client_config)
}

/// Applies the settings that every client needs, wherever its credentials come from.
pub(crate) fn apply_client_defaults(client_config: &mut Config) {
    client_config.connect_timeout = Some(CONNECT_TIMEOUT);
    // Watches and port-forwards are long-lived, so only the wait for a response's headers is
    // limited.
    client_config.read_timeout = None;
    // Callers decide whether to retry: an eviction that a PodDisruptionBudget refused must not be
    // repeated automatically.
    client_config.default_retry = false;
    if let Some(plugin) = &mut client_config.auth_info.exec {
        // There is no user to prompt.
        plugin.interactive_mode = Some(ExecInteractiveMode::Never);
    }
}

async fn from_kubeconfig(
    kubeconfig: Kubeconfig,
    context: Option<String>,
    files: &mut WatchedFiles,
) -> Result<Config, NoAccess> {
    let options = KubeConfigOptions { context, ..KubeConfigOptions::default() };
    let clusters = kubeconfig.clusters.clone();
    let authorities =
        clusters.iter().filter_map(|entry| entry.cluster.as_ref()?.certificate_authority.clone());
    let users = kubeconfig.auth_infos.iter().filter_map(|entry| entry.auth_info.as_ref());
    let certificates =
        users.flat_map(|user| [user.client_certificate.clone(), user.client_key.clone()]).flatten();
    authorities.chain(certificates).for_each(|path| files.add(path));

    let mut client_config = Config::from_custom_kubeconfig(kubeconfig, &options)
        .await
        .map_err(|error| errors::from_kubeconfig(&error))?;
    // kube doesn't trim the file as kubectl does, and can't send a token that ends in a newline.
    if client_config.auth_info.token.is_none()
        && let Some(path) = client_config.auth_info.token_file.take()
    {
        files.add(&path);
        let token = std::fs::read_to_string(&path).map_err(|_| NoAccess::File(path))?;
        client_config.auth_info.token = Some(token.trim().into());
    }
    let is_used = |cluster: &&Cluster| {
        cluster.server.as_ref().and_then(|server| server.parse().ok()).as_ref()
            == Some(&client_config.cluster_url)
    };
    let has_proxy = clusters
        .iter()
        .filter_map(|entry| entry.cluster.as_ref())
        .filter(is_used)
        .any(|cluster| cluster.proxy_url.is_some());
    // kube checks NO_PROXY against the proxy's URL instead of the API server's.
    if !has_proxy && Matcher::from_env().intercept(&client_config.cluster_url).is_none() {
        client_config.proxy_url = None;
    }
    Ok(client_config)
}
