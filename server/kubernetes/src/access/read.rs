//! Loads the kube client configuration for a cluster.

use std::time::Duration;

use hyper_util::client::proxy::matcher::Matcher;
use kube::{
    Config,
    config::{Cluster, ExecInteractiveMode, KubeConfigOptions, Kubeconfig},
};
use menagerie_core::config::ClusterConfig;
use menagerie_model::kubernetes::no_access::NoAccess;

use super::{fault, files::Files};

const CONNECT_LIMIT: Duration = Duration::from_secs(3);

/// Loads the kubeconfig or the in-cluster configuration, and adds the files it depends on to `files`.
pub(super) async fn read(config: &ClusterConfig, files: &mut Files) -> Result<Config, NoAccess> {
    let mut access = match &config.kubeconfig {
        Some(file) => {
            files.add(file);
            let kubeconfig = Kubeconfig::read_from(file).map_err(|error| fault::of_kubeconfig(&error))?;
            from(kubeconfig, config.context.clone(), files).await?
        }
        None => Config::incluster().map_err(|error| fault::of_pod(&error))?,
    };
    access.connect_timeout = Some(CONNECT_LIMIT);
    // Watches and port-forwards are long-lived. Every other call sets its own timeout.
    access.read_timeout = None;
    // Callers decide whether to retry: an eviction that a PodDisruptionBudget refused must not be repeated automatically.
    access.default_retry = false;
    if let Some(program) = &mut access.auth_info.exec {
        // There is no user to prompt.
        program.interactive_mode = Some(ExecInteractiveMode::Never);
    }
    Ok(access)
}

async fn from(kubeconfig: Kubeconfig, context: Option<String>, files: &mut Files) -> Result<Config, NoAccess> {
    let options = KubeConfigOptions { context, ..KubeConfigOptions::default() };
    let clusters = kubeconfig.clusters.clone();
    let authorities = clusters.iter().filter_map(|named| named.cluster.as_ref()?.certificate_authority.clone());
    let users = kubeconfig.auth_infos.iter().filter_map(|named| named.auth_info.as_ref());
    let certificates = users.flat_map(|user| [user.client_certificate.clone(), user.client_key.clone()]).flatten();
    authorities.chain(certificates).for_each(|path| files.add(path));

    let mut access = Config::from_custom_kubeconfig(kubeconfig, &options).await.map_err(|error| fault::of_kubeconfig(&error))?;
    let is_used = |cluster: &&Cluster| cluster.server.as_ref().and_then(|server| server.parse().ok()).as_ref() == Some(&access.cluster_url);
    let names_proxy = clusters.iter().filter_map(|named| named.cluster.as_ref()).filter(is_used).any(|cluster| cluster.proxy_url.is_some());
    // kube checks NO_PROXY against the proxy's URL instead of the API server's.
    if !names_proxy && Matcher::from_env().intercept(&access.cluster_url).is_none() {
        access.proxy_url = None;
    }
    Ok(access)
}
