//! The header that the alert pages share: tabs, and a warning if no notifications would be sent.

use leptos::prelude::*;
use menagerie_model::alert::{Rule, ThresholdForm, page::AlertsFrame};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    ui::{Choice, Note, Shape},
};

/// The header. `active` is the index of the current tab.
#[component]
pub fn Frame(at: usize, frame: AlertsFrame, scope: String) -> impl IntoView {
    let w = &words().alerts;
    let rules = |scope: &str| routes::alert_rules(&ThresholdForm { scope: scope.into(), ..ThresholdForm::default() });
    let tabs = [(w.firing, routes::alerts(&scope)), (w.rules, rules(&scope)), (w.receivers, routes::receivers())];
    let tabs = tabs.into_iter().enumerate().take(if frame.can_see_receivers { 3 } else { 2 });
    let tabs = tabs.map(|(index, (word, href))| view! { <a href=href.to_string() aria-current=(index == at).then_some("page")>{word}</a> });
    let all = if at == 0 { routes::alerts("") } else { rules("") }.to_string();
    let narrowed =
        (!scope.is_empty() && scope != "*").then(|| view! { <p class="row"><strong>{scope}</strong><a href=all>{w.show_all}</a></p> });
    let note = if frame.is_enabled { (!frame.has_receivers).then_some(w.unheard) } else { Some(w.off) };
    view! {
        <nav class="tabs" aria-label=w.sections>{tabs.collect_view()}</nav>
        {narrowed}
        {note.map(|[what, so]| view! { <Note shape=Shape::Stopped what so/> })}
    }
}

/// Returns every rule as a choice.
pub fn rule_choices() -> impl Iterator<Item = Choice> {
    Rule::ALL.into_iter().map(|rule| Choice { value: rule.key().into(), label: (words().alerts.rule)(rule).into() })
}
