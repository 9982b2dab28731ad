//! The methods of restarting an ensemble: by Menagerie, or by its owner.

use serde::{Deserialize, Serialize};

use crate::plan::{PlanContext, RestartBy, RestartTrigger, TriggerBlocker, trigger::triggers};

/// A restart method and its availability.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestartMethod {
    pub by: RestartBy,
    /// The first trigger to write. `None` if Menagerie restarts the members itself.
    pub trigger: Option<RestartTrigger>,
    /// The reason why the trigger would have no effect.
    #[serde(rename = "why_not")]
    pub blocker: Option<TriggerBlocker>,
}

impl RestartMethod {
    /// Returns the methods for this kind of ensemble, leaving out those that its owner doesn't support.
    pub fn all(cx: &PlanContext<'_>) -> Vec<Self> {
        let method = |by| match (by, triggers(cx, by)) {
            (RestartBy::Menagerie, _) => Some(Self { by, trigger: None, blocker: None }),
            (_, Ok(triggers)) => Some(Self { by, trigger: triggers.into_iter().next(), blocker: None }),
            (_, Err(TriggerBlocker::Unsupported)) => None,
            (_, Err(reason)) => Some(Self { by, trigger: None, blocker: Some(reason) }),
        };
        RestartBy::ALL.into_iter().filter_map(method).collect()
    }
}
