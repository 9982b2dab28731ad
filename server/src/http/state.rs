//! What handlers share: the services and Leptos' own options.

use std::{ops::Deref, sync::Arc};

use app::shell::Scripts;
use axum::extract::FromRef;
use leptos::config::LeptosOptions;
use menagerie_core::config::CargoLeptos;
use menagerie_service::{Services, account::Accounts};

use super::page_files;

/// Services and options. Every layer of the router copies it for every request, so it is one counted reference.
#[derive(Clone)]
pub struct AppState(Arc<Shared>);

/// What stands in it.
pub struct Shared {
    /// The rules behind every door.
    pub services: Arc<Services>,
    /// What Leptos asks for; all of it is the same everywhere.
    pub leptos: LeptosOptions,
    /// The scripts that pages can have.
    pub scripts: Scripts,
    /// The port of `cargo leptos watch`, if that started the server.
    pub reload_port: Option<u16>,
}

impl Deref for AppState {
    type Target = Shared;

    fn deref(&self) -> &Shared {
        &self.0
    }
}

impl FromRef<AppState> for Arc<Services> {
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
    /// State for one panel.
    pub fn new(services: Arc<Services>) -> Self {
        let leptos = LeptosOptions::builder().output_name("menagerie").site_addr(services.config.listen).build();
        let scripts = page_files::find_scripts(services.config.site_root.as_deref());
        let reload_port = CargoLeptos::from_environment().and_then(|leptos| leptos.reload_port);
        Self(Arc::new(Shared { services, leptos, scripts, reload_port }))
    }
}
