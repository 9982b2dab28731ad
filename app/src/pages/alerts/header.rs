//! The header that the alert pages share: tabs, and a warning if no notifications would be sent.

use leptos::prelude::*;
use menagerie_model::alerts::Rule;
use menagerie_routes as routes;
use menagerie_view::alerts::{forms::ThresholdForm, page::AlertsFrame};

use crate::{
    i18n::messages,
    ui::{Choice, Note, Shape},
};

const RECEIVERS_TAB: usize = 2;

/// The header. `active` is the index of the current tab.
#[component]
pub fn AlertsHeader(active: usize, frame: AlertsFrame, scope: String) -> impl IntoView {
    let text = &messages().alerts;
    let rules = |scope: &str| routes::alert_rules(&ThresholdForm { scope: scope.into(), ..ThresholdForm::default() });
    let tabs = [(text.firing, routes::alerts(&scope)), (text.rules, rules(&scope)), (text.receivers, routes::receivers())];
    let tabs = tabs.into_iter().enumerate().take(if frame.can_see_receivers { 3 } else { 2 });
    let tabs =
        tabs.map(|(index, (label, href))| view! { <a href=href.to_string() aria-current=(index == active).then_some("page")>{label}</a> });
    let unfiltered_url = if active == 0 { routes::alerts("") } else { rules("") }.to_string();
    let filter = (!scope.is_empty() && scope != "*")
        .then(|| view! { <p class="row"><strong>{scope}</strong><a href=unfiltered_url>{text.show_all}</a></p> });
    view! {
        <nav class="tabs" aria-label=text.sections>{tabs.collect_view()}</nav>
        {filter}
        {delivery_warning(&frame, active != RECEIVERS_TAB)}
    }
}

/// Renders a warning if no notifications would be sent.
pub(super) fn delivery_warning(frame: &AlertsFrame, links_to_receivers: bool) -> AnyView {
    let text = &messages().alerts;
    let note = if frame.is_enabled { (!frame.has_receivers).then_some(text.no_receivers) } else { Some(text.disabled) };
    let has_link = links_to_receivers && frame.is_enabled && frame.can_see_receivers;
    let label = messages().receivers.add;
    let action = move || has_link.then(|| view! { <a class="btn s" href=routes::receivers().to_string()>{label}</a> });
    note.map(|[title, detail]| view! { <Note shape=Shape::Stopped title detail action/> }).into_any()
}

/// Returns every rule as a choice.
pub fn rule_choices() -> impl Iterator<Item = Choice> {
    Rule::ALL.into_iter().map(|rule| Choice { value: rule.key().into(), label: (messages().alerts.rule)(rule).into() })
}
