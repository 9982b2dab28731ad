//! The form that accepts findings of one kind for selected ensembles, with a reason and a duration.

use leptos::prelude::*;
use menagerie_model::EnsembleName;
use menagerie_routes as routes;

use crate::{i18n::words, state::use_returned};

/// The form, initially collapsed.
#[component]
pub fn Accept(kind: &'static str, ensembles: Vec<EnsembleName>) -> impl IntoView {
    let w = &words().finding.fleet;
    let mut ensembles = ensembles;
    ensembles.dedup();
    let reason = use_returned().with_untracked(|returned| returned.reason.clone());
    let boxes = ensembles.into_iter().map(|name| {
        let name = name.to_string();
        view! { <label class="check"><input type="checkbox" name="on" value=name.clone() checked=true/><span>{name}</span></label> }
    });
    view! {
        <details class="body">
            <summary class="btn s">{w.accept}</summary>
            <form method="post" action=routes::accept_findings().to_string() class="stack tight">
                <p class="hint">{w.accept_why}</p>
                <input type="hidden" name="kind" value=kind/>
                <fieldset class="stack tight"><legend>{w.which}</legend>{boxes.collect_view()}</fieldset>
                <label class="stack tight">{w.reason}<input class="in" name="reason" value=reason required="" maxlength="500"/></label>
                <label class="stack tight">{w.days}<input class="in" type="number" name="days" value="90" min="1" max="365" required=""/></label>
                <div class="row"><button class="btn primary">{w.accept}</button></div>
            </form>
        </details>
    }
}
