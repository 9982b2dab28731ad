//! The form that accepts findings of one kind for selected ensembles, with a reason and a duration.

use leptos::prelude::*;
use menagerie_model::EnsembleName;
use menagerie_routes as routes;

use crate::{i18n::messages, state::use_form_error};

/// The form, initially collapsed.
#[component]
pub fn Accept(kind: &'static str, ensembles: Vec<EnsembleName>) -> impl IntoView {
    let text = &messages().finding.fleet;
    let mut ensembles = ensembles;
    ensembles.dedup();
    let reason = use_form_error().with_untracked(|form_error| form_error.reason.clone());
    let checkboxes = ensembles.into_iter().map(|name| {
        let name = name.to_string();
        view! { <label class="check"><input type="checkbox" name="on" value=name.clone() checked=true/><span>{name}</span></label> }
    });
    view! {
        <details class="body">
            <summary class="btn s">{text.accept}</summary>
            <form method="post" action=routes::accept_findings().to_string() class="stack tight">
                <p class="hint">{text.accept_detail}</p>
                <input type="hidden" name="kind" value=kind/>
                <fieldset class="stack tight"><legend>{text.ensembles}</legend>{checkboxes.collect_view()}</fieldset>
                <label class="stack tight">{text.reason}<input class="in" name="reason" value=reason required="" maxlength="500"/></label>
                <label class="stack tight">{text.days}<input class="in" type="number" name="days" value="90" min="1" max="365" required=""/></label>
                <div class="row"><button class="btn primary">{text.accept}</button></div>
            </form>
        </details>
    }
}
