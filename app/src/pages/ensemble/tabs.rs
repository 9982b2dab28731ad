//! Tabs that link to this page's sections and to the ensemble's other pages.

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{
    audit::AuditQuery,
    ensemble::{log_page::LogQuery, timeline::TimelineQuery},
    znode::ZnodeQuery,
};
use menagerie_routes as routes;

use super::PageState;
use crate::{i18n::messages, ui::reactive};

#[component]
pub fn Tabs(state: PageState) -> impl IntoView {
    let text = &messages().ensemble;
    let name = state.with_untracked(|page| page.status.name.clone());
    let znodes = routes::znodes(&name, &ZnodeQuery::default()).to_string();
    let clients = routes::clients(&name).to_string();
    let logs = routes::logs(&name, &LogQuery::default()).to_string();
    let audit = routes::audit(&AuditQuery { ensemble: name.to_string(), ..AuditQuery::default() }).to_string();
    let members = reactive(move || state.with(|page| page.status.members.len().to_string()));
    let events = reactive(move || state.with(|page| page.status.events.len().to_string()));
    let alerts = reactive(move || state.with(|page| (page.alerts > 0).then(|| page.alerts.to_string())));
    let count = move || reactive(move || state.with(|page| page.status.znodes.map(thousands)));
    view! {
        <nav class="tabs" aria-label=text.sections>
            <a href="#main" rel="external" aria-current="page">{text.overview}</a>
            <a href="#members" rel="external">{text.members} " " <span class="count">{members}</span></a>
            <a href="#events" rel="external">{text.events} " " <span class="count">{events}</span></a>
            {reactive(move || state.with(|page| page.can_read_znodes).then(|| view! { <a href=znodes.clone()>{messages().shell.znodes} " " <span class="count">{count()}</span></a> }))}
            {reactive(move || state.with(|page| page.can_read_znodes).then(|| view! { <a href=clients.clone()>{messages().clients.title}</a> }))}
            <a href=routes::timeline(&name, &TimelineQuery::default()).to_string()>{messages().timeline.title}</a>
            <a href=routes::alerts(&name.to_string()).to_string()>{messages().alerts.title} " " <span class="count">{alerts}</span></a>
            {reactive(move || state.with(|page| page.can_read_logs).then(|| view! { <a href=logs.clone()>{messages().logs.title}</a> }))}
            <a href=routes::backups(&name).to_string()>{messages().backups.title}</a>
            <a href="#operations" rel="external">{text.operations}</a>
            {reactive(move || state.with(|page| page.can_read_audit).then(|| view! { <a href=audit.clone()>{messages().shell.audit}</a> }))}
        </nav>
    }
}
