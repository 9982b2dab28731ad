//! The alerts page: firing alerts with their notifications and acknowledgements, mutes, and resolved alerts.

mod frame;
mod mutes;
mod row;

use std::time::Duration;

use leptos::prelude::*;
use menagerie_model::alert::{MuteForm, page::AlertsPage};

pub(super) use self::frame::{Frame, rule_choices};
use self::{
    mutes::Mutes,
    row::{firing, resolved},
};
use crate::{
    i18n::words,
    parts::PageTitle,
    server_fns,
    state::{every, follow_panel, use_query, use_returned},
    ui::{Empty, IconName, Loaded, Panel, ReturnedProblem, drawn},
};

const LOOK: Duration = Duration::from_secs(5);

#[component]
pub fn Alerts() -> impl IntoView {
    let w = &words().alerts;
    let (typed, returned) = (use_query::<MuteForm>(), use_returned());
    let page = server_fns::ask(move || typed.get(), |typed| server_fns::list_alerts(typed.scope));
    follow_panel();
    every(LOOK, move || {
        if !matches!(document().query_selector(".alerts-page :is(.btn:hover, :focus-visible, details[open])"), Ok(Some(_))) {
            page.refetch();
        }
    });
    view! {
        <PageTitle text=w.title/>
        <div class="view objects-page alerts-page">
            <header class="row"><h1>{w.title}</h1></header>
            {drawn(move || view! { <ReturnedProblem returned=returned.get()/> })}
            <Loaded resource=page now=|page: &AlertsPage| Some(page.frame.now) view=move |page| view! { <Body page typed=typed.get_untracked()/> }/>
        </div>
    }
}

#[component]
fn Body(page: AlertsPage, typed: MuteForm) -> impl IntoView {
    let (w, now) = (&words().alerts, page.frame.now);
    let [title, why] = w.none;
    let none = (page.firing.is_empty() && page.frame.is_enabled).then(|| view! { <Empty icon=IconName::Check title why/> });
    let nothing_ended = page.resolved.as_ref().map_or(Some(w.resolved_unknown), |all| all.is_empty().then_some(w.none_resolved));
    let scopes = page.frame.scopes.clone();
    view! {
        <Frame at=0 frame=page.frame scope=typed.scope.clone()/>
        <Panel id="firing" title=w.firing>
            <ul class="others">{page.firing.into_iter().map(|row| firing(row, now)).collect_view()}</ul>
            {none}
            {(page.more > 0).then(|| view! { <p class="more">{(w.more)(page.more.into())}</p> })}
        </Panel>
        <Mutes mutes=page.mutes scopes typed/>
        <Panel id="resolved" title=w.resolved>
            <ul class="others">{page.resolved.into_iter().flatten().map(|alert| resolved(alert, now)).collect_view()}</ul>
            {nothing_ended.map(|said| view! { <p class="more">{said}</p> })}
        </Panel>
    }
}
