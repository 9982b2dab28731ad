//! The latest changes to the ensemble: Menagerie's operations, and OpenSaola's actions.

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    Timestamp,
    opensaola::ActionRow,
    operations::{OperationRow, query::OperationQuery},
};
use menagerie_routes as routes;

use super::PageState;
use crate::{
    adaptations::reactive,
    components::OperationBadge,
    i18n::messages,
    ui::{Ago, Icon, IconName, Panel},
};

/// The newest operations on this ensemble.
#[component]
pub fn Operations(state: PageState) -> impl IntoView {
    let text = &messages().ensemble;
    let list_url = state.with_untracked(|page| {
        routes::ensemble_operations(&page.status.name, &OperationQuery::default()).to_string()
    });
    let rows = reactive(move || {
        state.with(|page| match page.operations.as_slice() {
            [] => Either::Left(view! {
                <li>
                    <Icon name=IconName::Info />
                    <p class="soft">{text.no_operations}</p>
                </li>
            }),
            rows => Either::Right(
                rows.iter().map(|row| operation_row(row, page.now)).collect::<Vec<_>>(),
            ),
        })
    });
    view! {
        <Panel id="operations" title=text.operations>
            <ol class="line">{rows}</ol>
            <p class="more">
                <a href=list_url>{text.all_operations}</a>
            </p>
        </Panel>
    }
}

fn operation_row(row: &OperationRow, now: Timestamp) -> impl IntoView + use<> {
    view! {
        <li>
            <Icon name=IconName::Ops />
            <p>
                <a href=routes::operation(&row.id)
                    .to_string()>{(messages().excerpts.operation_summary)(row)}</a>
                " "
                <OperationBadge state=row.state />
            </p>
            <Ago at=row.requested_at now />
        </li>
    }
}

/// OpenSaola's actions on this ensemble. Renders nothing if there are none.
#[component]
pub fn PlatformActions(state: PageState) -> impl IntoView {
    let text = &messages().package;
    reactive(move || {
        state.with(|page| {
            let rows: Vec<_> =
                page.actions.iter().map(|action| action_row(action, page.now)).collect();
            (!rows.is_empty()).then(|| {
                view! {
                    <Panel id="actions" title=text.history>
                        <ol class="line">{rows}</ol>
                        <p class="more">
                            <a href=routes::packages().to_string()>{text.all_actions}</a>
                        </p>
                    </Panel>
                }
            })
        })
    })
}

fn action_row(action: &ActionRow, now: Timestamp) -> impl IntoView + use<> {
    let text = &messages().package;
    let state = text.action_state(action);
    let collected = action.is_collected.then(|| format!(", {}", text.collected));
    view! {
        <li>
            <Icon name=IconName::Ops />
            <p>
                <strong>{action.baseline.clone()}</strong>
                " "
                <span class="soft">{action.name.clone()} ": " {state} {collected}</span>
                {action
                    .messages
                    .iter()
                    .map(|step| view! { <span class="soft small">" " {step.clone()}</span> })
                    .collect::<Vec<_>>()}
            </p>
            {action.at.map(|at| view! { <Ago at now /> })}
        </li>
    }
}
