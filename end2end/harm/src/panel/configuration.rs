//! A replica's configuration: short timeouts and leases, both proxies, and a list of versions, one of which can't be pulled.

use std::{net::SocketAddr, path::Path};

use kube::config::Kubeconfig;

use crate::{Failure, Outcome};

/// The cluster's name in Menagerie.
pub const CLUSTER: &str = "harm";
/// A version whose image can't be pulled, because nothing listens at its registry's address.
pub const NOWHERE: &str = "3.9.99";
const NOBODY: &str = "127.0.0.1:1";

/// The version, image and driver of each offered release.
const VERSIONS: [(&str, &str, &str); 8] = [
    (NOWHERE, "zookeeper:3.9.99", "stateful_set"),
    ("3.9.4", "docker.io/local/zookeeper:3.9.4", "stateful_set"),
    ("3.8.6", "docker.io/local/zookeeper:3.8.6", "stateful_set"),
    (NOWHERE, "pravega-zookeeper:3.9.99", "pravega"),
    ("3.9.4", "docker.io/local/pravega-zookeeper:3.9.4", "pravega"),
    ("3.8.6", "docker.io/local/pravega-zookeeper:3.8.6", "pravega"),
    ("3.7.2", "saola.local/middleware/zookeeper:3.7.2", "open_saola"),
    ("3.7.1", "saola.local/middleware/zookeeper:3.7.1-2", "open_saola"),
];

/// Returns a function that rewrites the kubeconfig for a proxy's address, and the API server address to forward to.
pub fn over_a_wire(kubeconfig: &Path) -> Outcome<(impl FnOnce(SocketAddr) -> Outcome<String>, String)> {
    let access = Kubeconfig::read_from(kubeconfig)?;
    let named = access.clusters.first().and_then(|named| named.cluster.as_ref()).ok_or("the kubeconfig names no cluster")?;
    let there = named.server.as_deref().unwrap_or_default().trim_start_matches("https://").to_owned();
    let host = there.split(':').next().map(str::to_owned);
    let over = move |near: SocketAddr| {
        let mut access = access;
        for cluster in access.clusters.iter_mut().filter_map(|named| named.cluster.as_mut()) {
            cluster.server = Some(format!("https://{near}"));
            cluster.tls_server_name.clone_from(&host);
        }
        serde_json::to_string(&access).map_err(Failure::from)
    };
    Ok((over, there))
}

/// Returns the contents of `menagerie.toml`.
pub fn text(listen: SocketAddr, folder: &Path, password: &Path) -> String {
    let (folder, password) = (folder.display(), password.display());
    let panel = format!(
        "listen = '{listen}'\ndatabase_url = 'postgres:///menagerie?host={folder}&user=menagerie'\n\
         first_admin = {{ name = 'admin', password_file = '{password}' }}\nsession = {{ secure_cookie = false }}\n\
         limits = {{ per_second = 1000, burst = 10000 }}\n\
         operation = {{ steady_s = 4, watch_s = 2, lease_s = 4, step_timeout_s = 240 }}\n\
         log = {{ format = 'text', filter = 'warn,server::task::engine=info' }}\n\
         [[clusters]]\nname = '{CLUSTER}'\nkubeconfig = '{folder}/kubeconfig'\n"
    );
    let offer = |(version, image, driver): (&str, &str, &str)| {
        let image = if version == NOWHERE { format!("{NOBODY}/{image}") } else { image.to_owned() };
        format!("[[versions]]\nversion = '{version}'\nimage = '{image}'\ndriver = '{driver}'\n")
    };
    panel + &VERSIONS.map(offer).concat()
}
