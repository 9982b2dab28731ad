//! A replica's configuration: short timeouts and leases, both proxies, and a list of versions, one of which can't be pulled.

use std::{net::SocketAddr, path::Path};

use kube::config::Kubeconfig;

use crate::{BoxError, ChaosResult};

/// The cluster's name in Menagerie.
pub const CLUSTER: &str = "harm";
/// A version whose image can't be pulled, because nothing listens at its registry's address.
pub const UNPULLABLE_VERSION: &str = "3.9.99";
const DEAD_REGISTRY: &str = "127.0.0.1:1";

/// The version, image and driver of each offered release.
const VERSIONS: [(&str, &str, &str); 8] = [
    (UNPULLABLE_VERSION, "zookeeper:3.9.99", "stateful_set"),
    ("3.9.4", "docker.io/local/zookeeper:3.9.4", "stateful_set"),
    ("3.8.6", "docker.io/local/zookeeper:3.8.6", "stateful_set"),
    (UNPULLABLE_VERSION, "pravega-zookeeper:3.9.99", "pravega"),
    ("3.9.4", "docker.io/local/pravega-zookeeper:3.9.4", "pravega"),
    ("3.8.6", "docker.io/local/pravega-zookeeper:3.8.6", "pravega"),
    ("3.7.2", "saola.local/middleware/zookeeper:3.7.2", "open_saola"),
    ("3.7.1", "saola.local/middleware/zookeeper:3.7.1-2", "open_saola"),
];

/// Returns a function that rewrites the kubeconfig for a proxy's address, and the API server address to forward to.
pub fn proxied_kubeconfig(kubeconfig: &Path) -> ChaosResult<(impl FnOnce(SocketAddr) -> ChaosResult<String>, String)> {
    let config = Kubeconfig::read_from(kubeconfig)?;
    let entry = config.clusters.first().and_then(|entry| entry.cluster.as_ref()).ok_or("the kubeconfig names no cluster")?;
    let upstream = entry.server.as_deref().unwrap_or_default().trim_start_matches("https://").to_owned();
    let host = upstream.split(':').next().map(str::to_owned);
    let rewrite = move |proxy_address: SocketAddr| {
        let mut config = config;
        for cluster in config.clusters.iter_mut().filter_map(|entry| entry.cluster.as_mut()) {
            cluster.server = Some(format!("https://{proxy_address}"));
            cluster.tls_server_name.clone_from(&host);
        }
        serde_json::to_string(&config).map_err(BoxError::from)
    };
    Ok((rewrite, upstream))
}

/// Returns the contents of `menagerie.toml`.
pub fn render(listen: SocketAddr, folder: &Path, password: &Path) -> String {
    let folder = folder.display();
    let password = password.display();
    let settings = format!(
        "listen = '{listen}'\ndatabase_url = 'postgres:///menagerie?host={folder}&user=menagerie'\n\
         first_admin = {{ name = 'admin', password_file = '{password}' }}\nsession = {{ secure_cookie = false }}\n\
         limits = {{ per_second = 1000, burst = 10000 }}\n\
         operation = {{ steady_s = 4, watch_s = 2, lease_s = 4, step_timeout_s = 240 }}\n\
         log = {{ format = 'text', filter = 'warn,server::task::engine=info' }}\n\
         [[clusters]]\nname = '{CLUSTER}'\nkubeconfig = '{folder}/kubeconfig'\n"
    );
    let version_entry = |(version, image, driver): (&str, &str, &str)| {
        let image = if version == UNPULLABLE_VERSION { format!("{DEAD_REGISTRY}/{image}") } else { image.to_owned() };
        format!("[[versions]]\nversion = '{version}'\nimage = '{image}'\ndriver = '{driver}'\n")
    };
    settings + &VERSIONS.map(version_entry).concat()
}
