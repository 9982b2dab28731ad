//! The layout around every page: navigation, top bar, banners and shortcut hints. It doesn't depend on any page.

mod banners;
mod breadcrumbs;
mod language_switch;
mod live_indicator;
mod nav;
mod shortcuts;
mod theme_switch;

use leptos::prelude::*;
use leptos_router::components::Outlet;
use menagerie_model::fleet::FleetQuery;
use menagerie_routes as routes;

pub use self::language_switch::LanguageSwitch;
use self::{
    banners::Banners,
    breadcrumbs::Breadcrumbs,
    live_indicator::LiveIndicator,
    nav::Nav,
    shortcuts::{ShortcutDialog, ShortcutHints},
};
use crate::{
    i18n::messages,
    server_fns, state,
    state::{use_announcer, use_path},
    ui::{Icon, IconName, reactive},
};

/// The logo and product name.
#[component]
pub fn Brand() -> impl IntoView {
    view! {
        <a class="brand" href=routes::fleet(&FleetQuery::default()).to_string()>
            <svg viewBox="0 0 32 32" aria-hidden="true">
                <rect width="32" height="32" rx="8" fill="var(--ink)"></rect>
                <path fill="var(--on-ink)" d="M5 13.8 7.75 10.8 10.5 13.8V26.5H5zM13.25 8.6 16 5.4 18.75 8.6V26.5H13.25zM21.5 13.8 24.25 10.8 27 13.8V26.5H21.5zM3 17.2H29V20.1H3z"></path>
            </svg>
            <span>{messages().shell.product}</span>
        </a>
    }
}

/// The layout of every page that needs a sign-in.
#[component]
pub fn Layout() -> impl IntoView {
    let text = &messages().shell;
    state::listen_for_shortcuts();
    let path = use_path();
    let viewer = server_fns::page_resource(move || path.get(), |_| server_fns::get_viewer());
    let menu = NodeRef::<leptos::html::Details>::new();
    Effect::new(move |previous: Option<String>| {
        let path = path.get();
        menu.get().into_iter().for_each(|menu| menu.set_open(false));
        if previous.is_some_and(|previous| previous != path) {
            state::focus_page();
        }
        path
    });
    view! {
        <a class="skip" href="#main" rel="external">{text.skip}</a>
        <div class="app">
            <aside class="side" aria-label=text.product>
                <Brand/>
                <Nav viewer/>
            </aside>
            <div class="main">
                <header class="top">
                    <details class="burger" node_ref=menu>
                        <summary class="btn plain icon s" aria-label=text.menu>
                            <Icon name=IconName::Menu/>
                        </summary>
                        <div>
                            <Nav viewer/>
                        </div>
                    </details>
                    <Breadcrumbs/>
                    <a class="jump" data-go="search" href=routes::search().to_string()>
                        <Icon name=IconName::Search/>
                        <span>{messages().search.title}</span>
                        <kbd>"Ctrl K"</kbd>
                    </a>
                    <LiveIndicator/>
                </header>
                <main class="page" id="main" tabindex="-1">
                    <Banners viewer/>
                    <Outlet/>
                </main>
                <ShortcutHints/>
            </div>
        </div>
        <ShortcutDialog/>
        <LiveRegions/>
    }
}

/// ARIA live regions that announce changes to screen readers.
#[component]
fn LiveRegions() -> impl IntoView {
    let announcer = use_announcer();
    view! {
        <p class="vh" aria-live="polite">{reactive(move || announcer.polite())}</p>
        <p class="vh" role="alert">{reactive(move || announcer.urgent())}</p>
    }
}
