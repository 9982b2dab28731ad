//! The tabs of an ensemble's frame. Each is a link to a page.

use leptos::{prelude::*, web_sys::Element};
use menagerie_i18n::number::thousands;
use menagerie_model::{
    EnsembleName, EnsemblePage, audit::AuditQuery, operation::page::OperationQuery, time_range::TimeQuery, znode::ZnodeQuery,
};
use menagerie_routes as routes;
use menagerie_routes::Href;

use super::PageState;
use crate::{
    i18n::messages,
    state::{use_path, use_query},
    ui::{erased, reactive},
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
    let tabs = reactive(move || {
        let render = |page: Option<&EnsemblePage>| links(&name, page, section(&path.get()), &time.get());
        state.map_or_else(|| render(None), |state| state.with(|page| render(Some(page))))
    });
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

fn links(name: &EnsembleName, page: Option<&EnsemblePage>, current: &str, time: &TimeQuery) -> Vec<AnyView> {
    let text = messages();
    let tab = |section: &str, label: &'static str, href: Href, is_offered: bool| {
        let count = page.and_then(|page| match section {
            "znodes" => page.status.znodes,
            "alerts" if page.alerts > 0 => Some(u64::from(page.alerts)),
            _ => None,
        });
        let count = count.map(|count| view! { " " <span class="count">{thousands(count)}</span> });
        let key = (section == "znodes" && current.is_empty()).then_some("b");
        let is_current = section == current;
        (is_offered || is_current)
            .then(|| erased(view! { <a href=href.to_string() data-key=key aria-current=is_current.then_some("page")>{label}{count}</a> }))
    };
    let can_read_znodes = page.is_some_and(|page| page.can_read_znodes);
    let tabs = [
        tab("", text.ensemble.overview, routes::ensemble(name), true),
        tab("znodes", text.shell.znodes, routes::znodes(name, &ZnodeQuery::default()), can_read_znodes),
        tab("clients", text.clients.title, routes::clients(name), can_read_znodes),
        tab("timeline", text.timeline.title, routes::timeline_in(name, time), true),
        tab("logs", text.logs.title, routes::logs_in(name, time), page.is_some_and(|page| page.can_read_logs)),
        tab("alerts", text.alerts.title, routes::ensemble_alerts(name, time), true),
        tab("backups", text.backups.title, routes::backups(name), true),
        tab("operations", text.ensemble.operations, routes::ensemble_operations(name, &OperationQuery::default()), true),
        tab("audit", text.shell.audit, routes::ensemble_audit(name, &AuditQuery::default()), page.is_none_or(|page| page.can_read_audit)),
    ];
    tabs.into_iter().flatten().collect()
}

/// Returns the segment after the ensemble's name. It is empty on the overview.
pub fn section(path: &str) -> &str {
    path.split('/').nth(5).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::section;

    #[test]
    fn section_ignores_names_and_subpages() {
        let paths = ["/ensembles/logs/logs/logs", "/ensembles/a/b/c/", "/ensembles/a/b/c/znodes/delete"];
        assert_eq!(paths.map(section), ["", "", "znodes"]);
    }
}
