//! The notice that an action's page shows instead of its form while the action is blocked.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    actions::{ActionKind, remedy::Remedy},
    plan::GuardFact,
};
use menagerie_routes as routes;

use super::{adopt_offer, remedy_buttons};
use crate::{
    adaptations::erased,
    i18n::{messages, punctuation},
    ui::{Note, Shape},
};

/// Renders the reason, the command to use instead if there is one, and the ways out.
pub fn blocked_action(
    name: &EnsembleName,
    action: ActionKind,
    fact: &GuardFact,
    command: Option<Remedy>,
) -> AnyView {
    let text = messages();
    let reason = (text.plan.guard)(fact);
    let note = (text.plan.guard_note)(fact).unwrap_or_default();
    let (title, detail) = if fact.is_permanent() {
        ((text.ensemble.unsupported)(&[action]), punctuation().join(&[reason, note]))
    } else {
        ((text.ensemble.blocked)(&[action], &reason), note)
    };
    let link = match fact {
        GuardFact::NotGranted { verb } => {
            Some((routes::explain_access(*verb, &name.to_string()), text.access.permissions.open))
        }
        GuardFact::NoOtherOperation { running: Some(id) } => {
            Some((routes::operation(id), text.plan.running))
        }
        _ => None,
    };
    let link = link.map(|(href, label)| {
        view! {
            <a class="btn" href=href.to_string()>
                {label}
            </a>
        }
    });
    let adopt = if fact.is_permanent() { adopt_offer() } else { None };
    let command = command.map(|command| remedy_buttons(name, &[command]));
    let back = routes::ensemble(name).to_string();
    erased(view! {
        <div class="stack gap">
            <Note shape=Shape::Warn title detail />
            {command}
            <div class="row">
                {adopt}{link}<a class="btn" data-key="Escape" href=back>
                    {text.operation.to_ensemble}
                </a>
            </div>
        </div>
    })
}
