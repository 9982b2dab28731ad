//! Maps each ensemble action to its URL.

use menagerie_model::{EnsembleName, action::ActionKind};

use super::{Href, configure, delete, pod_template, repair, replace, restart, scale, start, stop, upgrade};

/// Links to an action's plan, or to the choice that precedes it.
pub fn action(name: &EnsembleName, action: ActionKind) -> Href {
    match action {
        ActionKind::Restart => restart(name),
        ActionKind::Upgrade => upgrade(name, ""),
        ActionKind::Delete => delete(name, false),
        ActionKind::Stop => stop(name),
        ActionKind::Start => start(name),
        ActionKind::Repair => repair(name),
        ActionKind::Replace => replace(name, None),
        ActionKind::Configure => configure(name),
        ActionKind::PodTemplate => pod_template(name),
        ActionKind::Scale | ActionKind::Create => scale(name, ""),
    }
}
