//! The history of OpenSaola's actions on ensembles, including those that it has since garbage-collected.

use leptos::prelude::*;
use menagerie_model::package::ActionRow;
use menagerie_routes as routes;

use crate::i18n::messages;

/// The table. Renders nothing if there are no actions.
#[component]
pub fn Actions(actions: Vec<ActionRow>) -> impl IntoView {
    let text = &messages().package;
    let rows = (!actions.is_empty()).then(|| actions.into_iter().map(|action| view! { <ActionItem action/> }).collect_view())?;
    Some(view! {
        <div class="body stack tight">
            <p><b>{text.history}</b>" "<span class="dim small">{text.history_note}</span></p>
            <div class="scroll" tabindex="0" role="group" aria-label=text.history>
                <table class="tbl rows">
                    <caption class="vh">{text.history}</caption>
                    <thead><tr><th scope="col">{text.name}</th><th scope="col">{text.ensemble}</th><th scope="col">{text.baseline}</th><th scope="col">{text.requested_at}</th><th scope="col">{text.state}</th><th scope="col">{text.message}</th></tr></thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        </div>
    })
}

#[component]
fn ActionItem(action: ActionRow) -> impl IntoView {
    let text = &messages().package;
    let state = text.action_state(&action);
    let collected = action.is_collected.then(|| view! { <div class="dim small">{text.collected}</div> });
    let at = action.at.map(|at| view! { <time datetime=at.rfc3339()>{at.format_utc()}</time> });
    let name = format!("{}/{}", action.ensemble.namespace, action.ensemble.name);
    view! {
        <tr>
            <th scope="row" class="mono">{action.name}</th>
            <td data-label=text.ensemble><a href=routes::ensemble(&action.ensemble).to_string()>{name}</a></td>
            <td class="mono" data-label=text.baseline>{action.baseline}</td>
            <td class="num" data-label=text.requested_at>{at}</td>
            <td data-label=text.state><div>{state}{collected}</div></td>
            <td class="dim small" data-label=text.message>{action.messages.into_iter().map(|step| view! { <div>{step}</div> }).collect_view()}</td>
        </tr>
    }
}
