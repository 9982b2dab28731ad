//! Tabs that link to this page's sections and to the ensemble's other pages.

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{
    audit::AuditQuery,
    ensemble::{log_page::LogQuery, timeline::TimelineQuery},
    znode::ZnodeQuery,
};
use menagerie_routes as routes;

use super::Shown;
use crate::{i18n::words, ui::drawn};

#[component]
pub fn Tabs(shown: Shown) -> impl IntoView {
    let w = &words().ensemble;
    let name = shown.with_untracked(|page| page.status.name.clone());
    let znodes = routes::znodes(&name, &ZnodeQuery::default()).to_string();
    let clients = routes::clients(&name).to_string();
    let logs = routes::logs(&name, &LogQuery::default()).to_string();
    let audit = routes::audit(&AuditQuery { ensemble: name.to_string(), ..AuditQuery::default() }).to_string();
    let members = drawn(move || shown.with(|page| page.status.members.len().to_string()));
    let events = drawn(move || shown.with(|page| page.status.events.len().to_string()));
    let alerts = drawn(move || shown.with(|page| (page.alerts > 0).then(|| page.alerts.to_string())));
    let count = move || drawn(move || shown.with(|page| page.status.znodes.map(thousands)));
    view! {
        <nav class="tabs" aria-label=w.sections>
            <a href="#main" rel="external" aria-current="page">{w.overview}</a>
            <a href="#members" rel="external">{w.members} " " <span class="count">{members}</span></a>
            <a href="#events" rel="external">{w.events} " " <span class="count">{events}</span></a>
            {drawn(move || shown.with(|page| page.can_read_znodes).then(|| view! { <a href=znodes.clone()>{words().shell.znodes} " " <span class="count">{count()}</span></a> }))}
            {drawn(move || shown.with(|page| page.can_read_znodes).then(|| view! { <a href=clients.clone()>{words().clients.title}</a> }))}
            <a href=routes::timeline(&name, &TimelineQuery::default()).to_string()>{words().timeline.title}</a>
            <a href=routes::alerts(&name.to_string()).to_string()>{words().alerts.title} " " <span class="count">{alerts}</span></a>
            {drawn(move || shown.with(|page| page.can_read_logs).then(|| view! { <a href=logs.clone()>{words().logs.title}</a> }))}
            <a href=routes::backups(&name).to_string()>{words().backups.title}</a>
            <a href="#operations" rel="external">{w.operations}</a>
            {drawn(move || shown.with(|page| page.can_read_audit).then(|| view! { <a href=audit.clone()>{words().shell.audit}</a> }))}
        </nav>
    }
}
