//! Accepted findings, with their expiry dates and reasons.

use leptos::prelude::*;
use menagerie_model::fleet::findings::Acceptance;
use menagerie_routes as routes;

use crate::{i18n::words, ui::Panel};

/// The list. Renders nothing if it is empty.
#[component]
pub fn Accepted(rows: Vec<(Acceptance, bool)>) -> impl IntoView {
    let w = &words().finding.fleet;
    (!rows.is_empty()).then(|| {
        let rows = rows.into_iter().map(|(accepted, can_reopen)| row(accepted, can_reopen)).collect_view();
        view! { <Panel id="accepted" title=w.accepted note=w.accepted_note><ul class="others">{rows}</ul></Panel> }
    })
}

fn row(accepted: Acceptance, can_reopen: bool) -> impl IntoView {
    let w = &words().finding.fleet;
    let (title, said) = ((w.kind)(&accepted.kind), (w.accepted_is)(&accepted));
    let name = accepted.ensemble.to_string();
    let reopen = can_reopen.then(|| {
        let label = format!("{} {title} {name}", w.reopen);
        view! {
            <form method="post" action=routes::reopen_finding().to_string()>
                <input type="hidden" name="kind" value=accepted.kind/>
                <input type="hidden" name="on" value=name.clone()/>
                <button class="btn s" aria-label=label>{w.reopen}</button>
            </form>
        }
    });
    view! {
        <li>
            <div>
                <a href=routes::ensemble(&accepted.ensemble).to_string()><strong>{name.clone()}</strong></a>
                " "
                {title}
                <p class="soft">{said}</p>
            </div>
            <div class="row">{reopen}</div>
        </li>
    }
}
