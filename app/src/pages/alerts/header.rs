//! The header that the problems and the rules share: tabs, and a warning if no notifications would
//! be sent.

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::{IntoEnumIterator, alerts::Rule};
use menagerie_routes as routes;
use menagerie_view::alerts::{forms::ThresholdForm, page::AlertsFrame};

use crate::{
    i18n::messages,
    ui::{Choice, Note, Shape},
};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Tab {
    Open,
    Rules,
}

#[component]
pub fn ProblemsHeader(tab: Tab, frame: AlertsFrame, scope: String) -> impl IntoView {
    let text = &messages().alerts;
    let tabs = [(Tab::Open, text.open_problems), (Tab::Rules, text.rules)].map(|(other, label)| {
        view! {
            <a href=tab_url(other, &scope) aria-current=(other == tab).then_some("page")>
                {label}
            </a>
        }
    });
    let unfiltered_url = tab_url(tab, "");
    let filter = (!scope.is_empty() && scope != "*").then(|| {
        view! {
            <p class="row">
                <strong>{scope}</strong>
                <a href=unfiltered_url>{text.show_all}</a>
            </p>
        }
    });
    view! {
        <nav class="tabs" aria-label=text.sections>
            {tabs}
        </nav>
        {filter}
        {delivery_warning(&frame, true)}
    }
}

fn tab_url(tab: Tab, scope: &str) -> String {
    match tab {
        Tab::Open => routes::problems(scope).to_string(),
        Tab::Rules => {
            routes::alert_rules(&ThresholdForm { scope: scope.into(), ..ThresholdForm::default() })
                .to_string()
        }
    }
}

/// Renders a warning if no notifications would be sent.
pub(super) fn delivery_warning(frame: &AlertsFrame, links_to_receivers: bool) -> AnyView {
    let text = &messages().alerts;
    let note = if frame.is_enabled {
        (!frame.has_receivers).then_some(text.no_receivers)
    } else {
        Some(text.disabled)
    };
    let has_link = links_to_receivers && frame.is_enabled && frame.can_see_receivers;
    let label = messages().receivers.add;
    let action = move || {
        has_link.then(|| {
            view! {
                <a class="btn s" href=routes::receivers().to_string()>
                    {label}
                </a>
            }
        })
    };
    note.map(
        |Explained { title, detail }| view! { <Note shape=Shape::Stopped title detail action /> },
    )
    .into_any()
}

/// Returns every rule as a choice.
pub fn rule_choices() -> impl Iterator<Item = Choice> {
    Rule::iter().map(|rule| Choice {
        value: rule.key().into(),
        label: (messages().alerts.rule)(rule).into(),
    })
}
