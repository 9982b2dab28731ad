//! The tabs of an ensemble's frame. Each is a link to a page, and two of them have a row of further
//! pages.

use leptos::{prelude::*, web_sys::Element};
use menagerie_i18n::number::thousands;
use menagerie_model::{EnsembleKind, EnsembleName, audit::AuditQuery};
use menagerie_routes::{self as routes, EnsembleTab, Href};
use menagerie_view::{
    ensemble::page::EnsemblePage, timeline::range::TimeQuery, znodes::ZnodeQuery,
};

use super::PageState;
use crate::{
    adaptations::{erased, reactive},
    i18n::messages,
    state::{use_path, use_query},
};

/// Without a `state`, it lists the pages that outlive an ensemble.
#[component]
pub fn Tabs(name: EnsembleName, state: Option<PageState>) -> impl IntoView {
    let path = use_path();
    let query = use_query::<TimeQuery>();
    // The range is kept while other tabs are open. Their `from` and `to` mean something else.
    let time = Memo::new(move |previous: Option<&TimeQuery>| {
        let has_range = path.with(|path| EnsembleTab::of(path) == Some(EnsembleTab::Monitoring));
        if has_range { query.get() } else { previous.cloned().unwrap_or_default() }
    });
    let offer =
        Memo::new(move |_| state.map_or(Offer::WITHOUT_ENSEMBLE, |state| state.with(Offer::new)));
    let ensemble = name.clone();
    let chroot = state
        .and_then(|state| state.with_untracked(|page| page.status.chroot().map(str::to_owned)));
    let explorer = ZnodeQuery { path: chroot.unwrap_or_default(), ..ZnodeQuery::default() };
    let tabs = reactive(move || tabs(&ensemble, offer.get(), &path.get(), &time.get(), &explorer));
    let pages = reactive(move || pages(&name, offer.get(), &path.get(), &time.get()));
    let nav = NodeRef::<leptos::html::Nav>::new();
    Effect::new(move |_| {
        path.track();
        if let Some(nav) = nav.get() {
            // On a phone, the current tab may be beyond the edge.
            request_animation_frame(move || {
                let current = nav.query_selector("[aria-current]").ok().flatten();
                let earlier =
                    std::iter::successors(current, Element::previous_element_sibling).skip(1);
                nav.set_scroll_left(earlier.map(|tab| tab.client_width()).sum());
            });
        }
    });
    view! {
        <nav class="tabs" aria-label=messages().ensemble.sections node_ref=nav>
            {tabs}
        </nav>
        {pages}
    }
}

/// The part of an ensemble's page that the tabs depend on.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Offer {
    znodes: Option<u64>,
    alerts: u32,
    requests: usize,
    exists: bool,
    can_read_znodes: bool,
    can_read_logs: bool,
    can_read_audit: bool,
}

impl Offer {
    const WITHOUT_ENSEMBLE: Self = Self {
        znodes: None,
        alerts: 0,
        requests: 0,
        exists: false,
        can_read_znodes: false,
        can_read_logs: false,
        can_read_audit: true,
    };

    const fn new(page: &EnsemblePage) -> Self {
        let EnsemblePage { alerts, can_read_znodes, can_read_logs, can_read_audit, .. } = *page;
        Self {
            znodes: page.status.znodes,
            alerts,
            requests: page.requests.len(),
            exists: true,
            can_read_znodes,
            can_read_logs,
            can_read_audit,
        }
    }
}

fn tabs(
    name: &EnsembleName,
    offer: Offer,
    path: &str,
    time: &TimeQuery,
    explorer: &ZnodeQuery,
) -> Vec<AnyView> {
    let current = EnsembleTab::of(path);
    let tab = |tab: EnsembleTab, label: &'static str, href: Href, is_offered: bool| {
        let count = match tab {
            EnsembleTab::Znodes => offer.znodes,
            EnsembleTab::Changes if offer.requests > 0 => Some(offer.requests as u64),
            _ => None,
        };
        let key =
            (tab == EnsembleTab::Znodes && current == Some(EnsembleTab::Overview)).then_some("b");
        let is_current = Some(tab) == current;
        (is_offered || is_current).then(|| {
            erased(view! {
                <a href=href.to_string() data-key=key aria-current=is_current.then_some("page")>
                    {label}
                    {count.map(count_view)}
                </a>
            })
        })
    };
    let (settings, has_settings) = match name.kind() {
        EnsembleKind::Kubernetes => (routes::ensemble_settings(name), true),
        EnsembleKind::ByAddress => (routes::ensemble_settings(name), false),
        EnsembleKind::Tenant => (routes::tenants::settings(name, &Default::default()), true),
    };
    let tabs = [
        tab(EnsembleTab::Overview, messages().ensemble.overview, routes::ensemble(name), true),
        tab(
            EnsembleTab::Znodes,
            messages().shell.znodes,
            routes::znodes(name, explorer),
            offer.can_read_znodes,
        ),
        tab(
            EnsembleTab::Clients,
            messages().excerpts.clients,
            routes::clients(name),
            offer.can_read_znodes,
        ),
        tab(
            EnsembleTab::Monitoring,
            messages().ensemble.monitoring,
            routes::timeline_in(name, time),
            true,
        ),
        tab(EnsembleTab::Backups, messages().excerpts.backups, routes::backups(name), true),
        tab(
            EnsembleTab::Changes,
            messages().shell.changes,
            routes::changes(Some(name), &Default::default()),
            true,
        ),
        tab(
            EnsembleTab::Settings,
            messages().shell.settings,
            settings,
            offer.exists && has_settings,
        ),
    ];
    tabs.into_iter().flatten().collect()
}

/// Renders the pages of the current tab, if it has several.
fn pages(name: &EnsembleName, offer: Offer, path: &str, time: &TimeQuery) -> Option<AnyView> {
    let current = routes::ensemble_page(path);
    let link = |is_current: bool, label: &'static str, href: Href, count: u32| {
        let count = (count > 0).then(|| count_view(count.into()));
        erased(view! {
            <a href=href.to_string() aria-current=is_current.then_some("true")>
                {label}
                {count}
            </a>
        })
    };
    let (label, links) = match EnsembleTab::of(path)? {
        EnsembleTab::Monitoring => {
            let timeline = link(
                current == "timeline",
                messages().timeline.title,
                routes::timeline_in(name, time),
                0,
            );
            let logs = offer.can_read_logs.then(|| {
                link(current == "logs", messages().logs.title, routes::logs_in(name, time), 0)
            });
            let alerts = link(
                current == "alerts",
                messages().excerpts.alerts,
                routes::ensemble_alerts(name, time),
                offer.alerts,
            );
            (
                messages().ensemble.monitoring,
                [Some(timeline), logs, Some(alerts)].into_iter().flatten().collect(),
            )
        }
        // An operation's page isn't below the ensemble's address, and has no such row.
        EnsembleTab::Changes if offer.can_read_audit && !current.is_empty() => {
            let changes = link(
                current != "audit",
                messages().shell.changes,
                routes::changes(Some(name), &Default::default()),
                0,
            );
            let audit = link(
                current == "audit",
                messages().shell.audit,
                routes::ensemble_audit(name, &AuditQuery::default()),
                0,
            );
            (messages().shell.changes, vec![changes, audit])
        }
        _ => return None,
    };
    Some(erased(view! {
        <nav class="subtabs" aria-label=label>
            {links}
        </nav>
    }))
}

fn count_view(count: u64) -> impl IntoView {
    view! {
        " "
        <span class="count">{thousands(count)}</span>
    }
}
