//! The frame around every page of an ensemble: header, health, actions, tabs and the event stream.
//!
//! # Invariants
//!
//! - A page renders, and sets the HTTP status, whether or not the ensemble can be loaded. History
//!   and backups outlive their ensemble.

use leptos::prelude::*;
use leptos_router::components::Outlet;
use menagerie_model::{EnsembleName, Health};
use menagerie_routes as routes;
use menagerie_routes::PageKind;
use menagerie_view::{ensemble::page::EnsemblePage, live::LiveUpdate};

use super::{header::Header, tabs::Tabs};
use crate::{
    adaptations::{erased, reactive, suspended},
    components::EnsembleTitle,
    i18n::messages,
    server_fns,
    state::{
        Announcer, Frame, remember, subscribe, subscribe_viewer, use_announcer, use_clock,
        use_ensemble_name, use_live, use_path,
    },
    ui::{Note, Shape},
};

#[component]
pub fn EnsembleFrame() -> impl IntoView {
    let name = use_ensemble_name();
    let path = use_path();
    let clock = use_clock();
    // The overview has no read of its own.
    let sets_status = path.with_untracked(|path| routes::page_kind(path) == PageKind::Ensemble);
    let page = server_fns::page_resource(
        move || name.get(),
        move |name| server_fns::get_framed_ensemble(name, sets_status),
    );
    let frame = Frame { name, page, latest: RwSignal::new(None), is_gone: RwSignal::new(false) };
    provide_context(frame);
    // The next ensemble's page may load first, and must not appear under this one's name and
    // actions.
    let is_stale = RwSignal::new(false);
    Effect::new(move |previous: Option<()>| {
        name.track();
        if previous.is_some() {
            is_stale.set(true);
            frame.latest.set(None);
            frame.is_gone.set(false);
        }
    });
    let head = suspended(move || async move {
        let loaded = page.await;
        is_stale.try_set(false);
        match loaded {
            Ok(page) => {
                clock.sync(page.now);
                erased(view! { <Head frame page /> })
            }
            Err(_) => {
                erased(name.try_get_untracked().map(|name| view! { <BareHead frame name /> }))
            }
        }
    });
    view! {
        <div
            class="ensemble-frame stack"
            class:superseded=move || is_stale.try_get().unwrap_or_default()
        >
            {head}
        </div>
        <Outlet />
    }
}

#[component]
fn Head(frame: Frame, page: EnsemblePage) -> impl IntoView {
    let announcer = use_announcer();
    let name = page.status.name.clone();
    let visited = name.clone();
    Effect::new(move |_| remember(&visited));
    let opened = frame.name.try_get_untracked();
    let announced = StoredValue::new((page.status.health, page.status.maintenance));
    subscribe(
        routes::ensemble_events(&name),
        move |update: LiveUpdate<EnsemblePage>| match update {
            // The stream stays open until the next ensemble has loaded.
            _ if frame.name.try_get_untracked() != opened => {}
            LiveUpdate::Page(page) => {
                let health = (page.status.health, page.status.maintenance);
                if announced.try_get_value().is_some_and(|announced| announced != health) {
                    announced.set_value(health);
                    announce(&page, announcer);
                }
                frame.is_gone.set(false);
                frame.latest.set(Some(*page));
            }
            LiveUpdate::Gone => frame.is_gone.set(true),
            _ => {}
        },
    );
    let live = use_live();
    let path = use_path();
    Effect::new(move |_| live.set_page_live(routes::follows_ensemble(&path.get())));
    let state = frame.follow(page);
    let operations = routes::changes(Some(&name), &Default::default()).to_string();
    let gone = reactive(move || {
        let operations = operations.clone();
        let action = ViewFn::from(move || {
            view! {
                <a class="btn s" href=operations.clone()>
                    {messages().shell.changes}
                </a>
            }
        });
        frame.is_gone.get().then(
            || view! { <Note shape=Shape::Unknown title=messages().shell.gone detail="" action /> },
        )
    });
    view! {
        <Header state is_gone=frame.is_gone />
        <Tabs name state=Some(state) />
        {gone}
    }
}

/// The head for an ensemble that is deleted, hidden or not loaded. It shows only what the URL says.
#[component]
fn BareHead(frame: Frame, name: EnsembleName) -> impl IntoView {
    subscribe_viewer();
    // The ensemble may exist by the time that the user returns to its overview.
    let path = use_path();
    let overview = routes::ensemble(&name).to_string();
    Effect::new(move |previous: Option<()>| {
        if path.with(|path| path == routes::strip_base(&overview)) && previous.is_some() {
            frame.page.refetch();
        }
    });
    bare_head(name)
}

/// The head above an operation. Its address doesn't name the ensemble, so it is outside
/// [`EnsembleFrame`] and brings its own data.
///
/// `page` is `None` before a creation and after a deletion.
#[component]
pub fn OperationFrame(name: EnsembleName, page: Signal<Option<EnsemblePage>>) -> impl IntoView {
    let exists = Memo::new(move |_| page.with(Option::is_some));
    let head = reactive(move || {
        let first = if exists.get() { page.get_untracked() } else { None };
        let Some(first) = first else {
            return erased(bare_head(name.clone()));
        };
        // The header may render once more after the ensemble has gone.
        let state = Signal::from(Memo::new(move |_| page.get().unwrap_or_else(|| first.clone())));
        erased(view! {
            <Header state is_gone=RwSignal::new(false) />
            <Tabs name=name.clone() state=Some(state) />
        })
    });
    view! { <div class="ensemble-frame stack">{head}</div> }
}

fn bare_head(name: EnsembleName) -> impl IntoView {
    let title = view! { <EnsembleTitle name=name.clone() /> };
    let cluster = name.cluster.clone();
    view! {
        <header class="ehead row">
            <h1>{title}</h1>
            <span class="tag">{cluster}</span>
        </header>
        <Tabs name state=None />
    }
}

fn announce(page: &EnsemblePage, announcer: Announcer) {
    let status = &page.status;
    let name = format!("{}/{}", status.name.namespace, status.name.name);
    match status.health {
        Health::NoQuorum if status.maintenance.is_none() => {
            announcer.alert((messages().health.announce_lost)(&name))
        }
        _ => announcer.announce((messages().health.announce)(
            &name,
            &(messages().verdict)(status, page.now).headline,
        )),
    }
}
