//! Accepted findings, with their expiry dates and reasons.

use leptos::prelude::*;
use menagerie_model::fleet::findings::Acceptance;
use menagerie_routes as routes;

use crate::{i18n::messages, ui::Panel};

/// The list. Renders nothing if it is empty.
#[component]
pub fn AcceptedFindings(rows: Vec<(Acceptance, bool)>) -> impl IntoView {
    let text = &messages().finding.fleet;
    (!rows.is_empty()).then(|| {
        let rows = rows.into_iter().map(|(acceptance, can_reopen)| acceptance_row(acceptance, can_reopen)).collect_view();
        view! { <Panel id="accepted" title=text.accepted note=text.accepted_note><ul class="others">{rows}</ul></Panel> }
    })
}

fn acceptance_row(acceptance: Acceptance, can_reopen: bool) -> impl IntoView {
    let text = &messages().finding.fleet;
    let title = (text.kind)(&acceptance.kind);
    let description = (text.acceptance)(&acceptance);
    let name = acceptance.ensemble.to_string();
    let reopen = can_reopen.then(|| {
        let label = format!("{} {title} {name}", text.reopen);
        view! {
            <form method="post" action=routes::reopen_finding().to_string()>
                <input type="hidden" name="kind" value=acceptance.kind/>
                <input type="hidden" name="on" value=name.clone()/>
                <button class="btn s" aria-label=label>{text.reopen}</button>
            </form>
        }
    });
    view! {
        <li>
            <div>
                <a href=routes::ensemble(&acceptance.ensemble).to_string()><strong>{name.clone()}</strong></a>
                " "
                {title}
                <p class="soft">{description}</p>
            </div>
            <div class="row">{reopen}</div>
        </li>
    }
}
