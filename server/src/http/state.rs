//! The state that handlers share.

use std::{ops::Deref, sync::Arc};

use app::shell::Scripts;
use axum::extract::FromRef;
use leptos::config::LeptosOptions;
use menagerie_core::config::CargoLeptos;
use menagerie_service::{Services, access::account::Accounts};

use super::{assets, events::RecentUpdates};

/// The services and the Leptos options. Every router layer clones it for every request, so it is a
/// single `Arc`.
#[derive(Clone)]
pub struct AppState(Arc<AppStateInner>);

/// The contents of [`AppState`].
pub struct AppStateInner {
    /// The business logic that the handlers call.
    pub services: Services,
    /// The options that Leptos requires. They are the same for every page.
    pub leptos: LeptosOptions,
    /// The scripts available to pages.
    pub scripts: Scripts,
    /// The port of `cargo leptos watch`, if that started the server.
    pub reload_port: Option<u16>,
    /// The updates that the streams of the fleet page share.
    pub fleet_updates: RecentUpdates,
}

impl Deref for AppState {
    type Target = AppStateInner;

    fn deref(&self) -> &AppStateInner {
        &self.0
    }
}

impl FromRef<AppState> for Services {
    fn from_ref(state: &AppState) -> Self {
        state.services.clone()
    }
}

impl FromRef<AppState> for Arc<Accounts> {
    fn from_ref(state: &AppState) -> Self {
        state.services.accounts.clone()
    }
}

impl FromRef<AppState> for LeptosOptions {
    fn from_ref(state: &AppState) -> Self {
        state.leptos.clone()
    }
}

impl AppState {
    /// Creates the state and detects the available scripts.
    pub fn new(services: Services) -> Self {
        let leptos = LeptosOptions::builder()
            .output_name("menagerie")
            .site_addr(services.config.listen)
            .build();
        let scripts = assets::find_scripts(services.config.site_root.as_deref());
        let reload_port = CargoLeptos::from_environment().and_then(|leptos| leptos.reload_port);
        Self(Arc::new(AppStateInner {
            services,
            leptos,
            scripts,
            reload_port,
            fleet_updates: RecentUpdates::default(),
        }))
    }
}
