//! The tabs of an ensemble's frame. Each is a link to a page.

use leptos::{prelude::*, web_sys::Element};
use menagerie_i18n::number::thousands;
use menagerie_model::{EnsembleName, audit::AuditQuery, operations::query::OperationQuery};
use menagerie_routes as routes;
use menagerie_routes::Href;
use menagerie_view::{ensemble::page::EnsemblePage, timeline::range::TimeQuery, znodes::ZnodeQuery};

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
        let has_range = path.with(|path| matches!(section(path), "timeline" | "logs" | "alerts"));
        if has_range { query.get() } else { previous.cloned().unwrap_or_default() }
    });
    let offer = Memo::new(move |_| state.map_or(Offer::WITHOUT_ENSEMBLE, |state| state.with(Offer::new)));
    let tabs = reactive(move || links(&name, offer.get(), section(&path.get()), &time.get()));
    let nav = NodeRef::<leptos::html::Nav>::new();
    Effect::new(move |_| {
        path.track();
        if let Some(nav) = nav.get() {
            // On a phone, the current tab may be beyond the edge.
            request_animation_frame(move || {
                let current = nav.query_selector("[aria-current]").ok().flatten();
                let earlier = std::iter::successors(current, Element::previous_element_sibling).skip(1);
                nav.set_scroll_left(earlier.map(|tab| tab.client_width()).sum());
            });
        }
    });
    view! { <nav class="tabs" aria-label=messages().ensemble.sections node_ref=nav>{tabs}</nav> }
}

/// The part of an ensemble's page that the tabs depend on.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Offer {
    znodes: Option<u64>,
    alerts: u32,
    can_read_znodes: bool,
    can_read_logs: bool,
    can_read_audit: bool,
}

impl Offer {
    const WITHOUT_ENSEMBLE: Self = Self { znodes: None, alerts: 0, can_read_znodes: false, can_read_logs: false, can_read_audit: true };

    const fn new(page: &EnsemblePage) -> Self {
        let EnsemblePage { alerts, can_read_znodes, can_read_logs, can_read_audit, .. } = *page;
        Self { znodes: page.status.znodes, alerts, can_read_znodes, can_read_logs, can_read_audit }
    }
}

fn links(name: &EnsembleName, offer: Offer, current: &str, time: &TimeQuery) -> Vec<AnyView> {
    let tab = |section: &str, label: &'static str, href: Href, is_offered: bool| {
        let count = match section {
            "znodes" => offer.znodes,
            "alerts" if offer.alerts > 0 => Some(u64::from(offer.alerts)),
            _ => None,
        };
        let count = count.map(|count| view! { " " <span class="count">{thousands(count)}</span> });
        let key = (section == "znodes" && current.is_empty()).then_some("b");
        let is_current = section == current;
        (is_offered || is_current)
            .then(|| erased(view! { <a href=href.to_string() data-key=key aria-current=is_current.then_some("page")>{label}{count}</a> }))
    };
    let tabs = [
        tab("", messages().ensemble.overview, routes::ensemble(name), true),
        tab("znodes", messages().shell.znodes, routes::znodes(name, &ZnodeQuery::default()), offer.can_read_znodes),
        tab("clients", messages().excerpts.clients, routes::clients(name), offer.can_read_znodes),
        tab("timeline", messages().timeline.title, routes::timeline_in(name, time), true),
        tab("logs", messages().logs.title, routes::logs_in(name, time), offer.can_read_logs),
        tab("alerts", messages().excerpts.alerts, routes::ensemble_alerts(name, time), true),
        tab("backups", messages().excerpts.backups, routes::backups(name), true),
        tab("operations", messages().ensemble.operations, routes::ensemble_operations(name, &OperationQuery::default()), true),
        tab("audit", messages().shell.audit, routes::ensemble_audit(name, &AuditQuery::default()), offer.can_read_audit),
    ];
    tabs.into_iter().flatten().collect()
}

/// Returns the tab that a path belongs to: the segment after the ensemble's name, which is empty on the overview.
pub fn section(path: &str) -> &str {
    if path.starts_with("/operations/") {
        return "operations";
    }
    path.split('/').nth(5).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::section;

    #[test]
    fn section_ignores_names_and_subpages() {
        let paths = ["/ensembles/logs/logs/logs", "/ensembles/a/b/c/", "/ensembles/a/b/c/znodes/delete", "/operations/0199c0de"];
        assert_eq!(paths.map(section), ["", "", "znodes", "operations"]);
    }
}
