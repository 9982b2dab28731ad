//! The variables that `cargo leptos` passes to the server that it starts.

use std::{env, net::SocketAddr, path::PathBuf};

/// The settings of `[[workspace.metadata.leptos]]`, from the environment.
pub struct CargoLeptos {
    /// The folder of static assets.
    pub site_root: PathBuf,
    pub listen: SocketAddr,
    /// The port that tells browsers to reload. Only `cargo leptos watch` has one.
    pub reload_port: Option<u16>,
}

impl CargoLeptos {
    /// Reads the variables. Returns `None` unless `cargo leptos` started this process.
    pub fn from_environment() -> Option<Self> {
        let read = |name| env::var_os(name)?.into_string().ok();
        Some(Self {
            site_root: read("LEPTOS_SITE_ROOT")?.into(),
            listen: read("LEPTOS_SITE_ADDR")?.parse().ok()?,
            reload_port: read("LEPTOS_WATCH")
                .and_then(|_| read("LEPTOS_RELOAD_PORT")?.parse().ok()),
        })
    }
}
