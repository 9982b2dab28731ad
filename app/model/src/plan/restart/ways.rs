//! The methods of restarting an ensemble: by Menagerie, or by its owner.

use serde::{Deserialize, Serialize};

use crate::plan::{NoTrigger, RestartBy, RestartTrigger, Situation, trigger::triggers};

/// A restart method and its availability.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestartWay {
    pub by: RestartBy,
    /// The first trigger to write. `None` if Menagerie restarts the members itself.
    pub trigger: Option<RestartTrigger>,
    /// The reason why the trigger would have no effect.
    pub why_not: Option<NoTrigger>,
}

impl RestartWay {
    /// Returns the methods for this kind of ensemble, leaving out those that its owner doesn't support.
    pub fn all(s: &Situation<'_>) -> Vec<Self> {
        let way = |by| match (by, triggers(s, by)) {
            (RestartBy::Panel, _) => Some(Self { by, trigger: None, why_not: None }),
            (_, Ok(triggers)) => Some(Self { by, trigger: triggers.into_iter().next(), why_not: None }),
            (_, Err(NoTrigger::NotHere)) => None,
            (_, Err(why)) => Some(Self { by, trigger: None, why_not: Some(why) }),
        };
        RestartBy::ALL.into_iter().filter_map(way).collect()
    }
}
