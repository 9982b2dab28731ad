//! The OpenSaola actions on this ensemble, with OpenSaola's own messages.

use leptos::prelude::*;
use menagerie_model::{Timestamp, package::ActionRow};
use menagerie_routes as routes;

use super::PageState;
use crate::{
    i18n::messages,
    ui::{Ago, Icon, IconName, Panel, reactive},
};

/// The list. Renders nothing if there are no actions.
#[component]
pub fn Actions(state: PageState) -> impl IntoView {
    let text = &messages().package;
    reactive(move || {
        state.with(|page| {
            let rows: Vec<_> = page.actions.iter().map(|action| row(action, page.now)).collect();
            (!rows.is_empty()).then(|| {
                view! {
                    <Panel id="actions" title=text.history>
                        <ol class="line">{rows}</ol>
                        <p class="more"><a href=routes::packages().to_string()>{text.all_actions}</a></p>
                    </Panel>
                }
            })
        })
    })
}

fn row(action: &ActionRow, now: Timestamp) -> impl IntoView + use<> {
    let text = &messages().package;
    let state = text.action_state(action);
    let collected = action.is_collected.then(|| format!(", {}", text.collected));
    view! {
        <li>
            <Icon name=IconName::Ops/>
            <p>
                <strong>{action.baseline.clone()}</strong>
                " "
                <span class="soft">{action.name.clone()} ": " {state} {collected}</span>
                {action.messages.iter().map(|step| view! { <span class="soft small">" " {step.clone()}</span> }).collect::<Vec<_>>()}
            </p>
            {action.at.map(|at| view! { <Ago at now/> })}
        </li>
    }
}
