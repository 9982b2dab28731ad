//! The layout around every page: navigation, top bar, banners and shortcut hints. It doesn't depend
//! on any page.

mod breadcrumbs;
mod language_switch;
mod nav;
mod palette;
mod progress;
mod shortcuts;
mod theme_switch;

use std::sync::Arc;

use futures::TryFutureExt;
use leptos::{either::EitherOf3, ev::MouseEvent, prelude::*};
use leptos_router::components::Outlet;
use menagerie_i18n::time::Span;
use menagerie_routes as routes;
use menagerie_view::{
    access::viewer::{CordonedNodes, Viewer},
    fleet::{FleetQuery, what_if::WhatIfQuery},
};

use self::{
    breadcrumbs::Breadcrumbs,
    nav::Nav,
    palette::Palette,
    progress::Progress,
    shortcuts::{ShortcutDialog, ShortcutHints},
};
use crate::{
    adaptations::{erased, reactive},
    components::checklist,
    i18n::{messages, punctuation},
    server_fns::{self, PageResource, RawError},
    state::{self, Connection, use_announcer, use_clock, use_live, use_path},
    ui::{Icon, IconName, Note, Shape},
};

pub use self::language_switch::LanguageSwitch;

/// Several parts of the layout read the viewer, and each read clones the value.
type ViewerResource = PageResource<Arc<Viewer>, RawError>;

/// The logo and product name.
#[component]
pub fn Brand() -> impl IntoView {
    view! {
        <a class="brand" href=routes::fleet(&FleetQuery::default()).to_string()>
            <svg viewBox="0 0 32 32" aria-hidden="true">
                <rect width="32" height="32" rx="8" fill="var(--ink)"></rect>
                <path
                    fill="var(--on-ink)"
                    d="M5 13.8 7.75 10.8 10.5 13.8V26.5H5zM13.25 8.6 16 5.4 18.75 \
                        8.6V26.5H13.25zM21.5 13.8 24.25 10.8 27 13.8V26.5H21.5zM3 17.2H29V20.1H3z"
                ></path>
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
    let path = state::provide_path();
    // The server reads it from memory without waiting, so the layout needs no suspense boundary.
    let viewer = server_fns::page_resource(
        move || path.get(),
        |_| server_fns::get_viewer().map_ok(Arc::new),
    );
    let menu = NodeRef::<leptos::html::Details>::new();
    Effect::new(move |previous: Option<String>| {
        let path = path.get();
        menu.get().into_iter().for_each(|menu| menu.set_open(false));
        if previous.is_some_and(|previous| previous != path) {
            state::focus_page();
        }
        path
    });
    let openings = RwSignal::new(0_u32);
    // Ctrl K clicks the link too. A user's click with a modifier still opens the search page in a
    // new tab.
    let open_palette = move |event: MouseEvent| {
        if !(event.is_trusted() && (event.ctrl_key() || event.meta_key() || event.shift_key())) {
            event.prevent_default();
            openings.update(|count| *count += 1);
        }
    };
    let sidebar = view! {
        <aside class="side" aria-label=text.product>
            <Brand />
            <Nav viewer />
        </aside>
    };
    let top_bar = view! {
        <header class="top">
            <details class="burger" node_ref=menu>
                <summary class="btn plain icon s" aria-label=text.menu>
                    <Icon name=IconName::Menu />
                </summary>
                <div>
                    <Nav viewer />
                </div>
            </details>
            <Breadcrumbs />
            <span class="opens-palette" on:click=open_palette>
                <a class="jump" data-go="search" href=routes::search().to_string()>
                    <Icon name=IconName::Search />
                    <span>{messages().search.title}</span>
                    <kbd>"Ctrl K"</kbd>
                </a>
            </span>
            <LiveIndicator />
        </header>
    };
    view! {
        <a class="skip" href="#main" rel="external">
            {text.skip}
        </a>
        <div class="app">
            {erased(sidebar)}
            <div class="main">
                {erased(top_bar)} <main class="page" id="main" tabindex="-1">
                    <Banners viewer />
                    <Outlet />
                    <FleetChecklist viewer />
                </main> <ShortcutHints />
            </div>
        </div>
        <ShortcutDialog />
        <Palette openings />
        <Progress />
        <LiveRegions />
    }
}

/// ARIA live regions that announce changes to screen readers.
#[component]
fn LiveRegions() -> impl IntoView {
    let announcer = use_announcer();
    view! {
        <p class="vh" aria-live="polite">
            {reactive(move || announcer.polite())}
        </p>
        <p class="vh" role="alert">
            {reactive(move || announcer.urgent())}
        </p>
    }
}

/// Warnings about a lost event stream, an unreachable database, unreadable stored rows and, on the
/// fleet page, cordoned nodes that run members.
#[component]
fn Banners(viewer: ViewerResource) -> impl IntoView {
    let text = &messages().shell;
    let live = use_live();
    let clock = use_clock();
    let path = use_path();
    let stale = reactive(move || {
        live.lost_since().map(|since| {
            let title = (text.stale)(since, clock.now(since));
            view! { <Note shape=Shape::Unknown title detail=text.stale_detail /> }
        })
    });
    let warnings = reactive(move || {
        let viewer = live.viewer().map(Arc::new).or_else(|| viewer.latest()?.ok())?;
        let is_fleet = path.try_with(|path| path == "/").unwrap_or_default();
        let read_only = (!viewer.can_record)
            .then(|| read_only(viewer.database_fault.as_deref().unwrap_or_default()));
        let unreadable =
            (!viewer.unreadable_rows.is_empty()).then(|| unreadable(&viewer.unreadable_rows));
        let cordons =
            is_fleet.then(|| viewer.cordoned.iter().cloned().map(cordoned).collect_view());
        Some((read_only, unreadable, cordons))
    });
    (stale, warnings)
}

/// The checklist of a new installation. It follows the fleet, so that it never pushes a problem off
/// the screen.
#[component]
fn FleetChecklist(viewer: ViewerResource) -> impl IntoView {
    let live = use_live();
    let path = use_path();
    reactive(move || {
        if path.try_get()? != "/" {
            return None;
        }
        checklist(live.viewer().map(Arc::new).or_else(|| viewer.latest()?.ok())?.checklist.clone())
    })
}

fn read_only(reason: &str) -> impl IntoView + use<> {
    let text = &messages().shell;
    let detail = punctuation().join(&[text.read_only_detail, reason]);
    view! { <Note shape=Shape::Warn title=text.read_only detail /> }
}

fn unreadable(rows: &[(String, u32)]) -> impl IntoView + use<> {
    let text = &messages().shell;
    let tables: Vec<_> = rows.iter().map(|(table, rows)| format!("{table} ({rows})")).collect();
    let detail = (text.unreadable_rows_detail)(&tables.join(", "));
    view! { <Note shape=Shape::Warn title=text.unreadable_rows detail /> }
}

fn cordoned(CordonedNodes { cluster, nodes }: CordonedNodes) -> impl IntoView {
    let text = &messages().what_if;
    let title = (text.cordon_warning)(&cluster, &nodes);
    let href =
        routes::what_if(&WhatIfQuery { cluster, nodes: nodes.join(","), ..WhatIfQuery::default() })
            .to_string();
    let action = ViewFn::from(move || {
        view! {
            <a class="btn s" href=href.clone()>
                {text.show}
            </a>
        }
    });
    view! { <Note shape=Shape::Warn title detail=text.cordon_warning_detail action /> }
}

/// Shows whether the page is receiving updates. Its space is reserved, so the layout doesn't shift
/// when it appears.
///
/// It isn't an ARIA live region, because it changes every second.
#[component]
fn LiveIndicator() -> impl IntoView {
    let text = &messages().shell;
    let live = use_live();
    let clock = use_clock();
    reactive(move || match (live.connection(), live.last_event_at()) {
        (Connection::Live, Some(last_event)) if live.is_page_live() => {
            let ago = (text.live_ago)(Span::between(last_event, clock.now(last_event)));
            EitherOf3::A(view! {
                <span class="live" title=(text.live_at)(last_event)>
                    {text.live}
                    <span class="w">" · " {ago}</span>
                </span>
            })
        }
        (Connection::Reconnecting | Connection::Lost(_), _) => {
            EitherOf3::B(view! { <span class="live off">{text.reconnecting}</span> })
        }
        _ => EitherOf3::C(view! { <span class="live off none"></span> }),
    })
}
