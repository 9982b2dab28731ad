//! The alerts page: firing alerts with their notifications and acknowledgements, mutes, and resolved alerts.

mod header;
mod mutes;
mod row;

use std::time::Duration;

use leptos::prelude::*;
use menagerie_model::alert::{MuteForm, page::AlertsPage};

pub(super) use self::header::{AlertsHeader, rule_choices};
use self::{
    mutes::Mutes,
    row::{firing, resolved},
};
use crate::{
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_interval, use_query},
    ui::{Empty, FormErrorNote, IconName, Loaded, Panel, reactive},
};

const POLL_INTERVAL: Duration = Duration::from_secs(5);

#[component]
pub fn Alerts() -> impl IntoView {
    let text = &messages().alerts;
    let form = use_query::<MuteForm>();
    let form_error = use_form_error();
    let page = server_fns::page_resource(move || form.get(), |form| server_fns::list_alerts(form.scope));
    subscribe_layout();
    use_interval(POLL_INTERVAL, move || {
        if !matches!(document().query_selector(".alerts-page :is(.btn:hover, :focus-visible, details[open])"), Ok(Some(_))) {
            page.refetch();
        }
    });
    view! {
        <PageTitle text=text.title/>
        <div class="view objects-page alerts-page">
            <header class="row"><h1>{text.title}</h1></header>
            {reactive(move || view! { <FormErrorNote error=form_error.get()/> })}
            <Loaded resource=page now=|page: &AlertsPage| Some(page.frame.now) view=move |page| view! { <Body page form=form.get_untracked()/> }/>
        </div>
    }
}

#[component]
fn Body(page: AlertsPage, form: MuteForm) -> impl IntoView {
    let text = &messages().alerts;
    let now = page.frame.now;
    let [title, detail] = text.none;
    let empty = (page.firing.is_empty() && page.frame.is_enabled).then(|| view! { <Empty icon=IconName::Check title detail/> });
    let resolved_note =
        page.resolved.as_ref().map_or(Some(text.resolved_unknown), |alerts| alerts.is_empty().then_some(text.none_resolved));
    let scopes = page.frame.scopes.clone();
    view! {
        <AlertsHeader active=0 frame=page.frame scope=form.scope.clone()/>
        <Panel id="firing" title=text.firing>
            <ul class="others">{page.firing.into_iter().map(|row| firing(row, now)).collect_view()}</ul>
            {empty}
            {(page.more > 0).then(|| view! { <p class="more">{(text.more)(page.more.into())}</p> })}
        </Panel>
        <Mutes mutes=page.mutes scopes form/>
        <Panel id="resolved" title=text.resolved>
            <ul class="others">{page.resolved.into_iter().flatten().map(|alert| resolved(alert, now)).collect_view()}</ul>
            {resolved_note.map(|message| view! { <p class="more">{message}</p> })}
        </Panel>
    }
}
