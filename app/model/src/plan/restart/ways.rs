//! Who could restart an ensemble: the panel, and whoever runs it, each with what would be told or why that would do nothing.

use serde::{Deserialize, Serialize};

use crate::plan::{NoTrigger, RestartBy, RestartTrigger, Situation, trigger::triggers};

/// One way of restarting it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestartWay {
    /// Who does it.
    pub by: RestartBy,
    /// What is told first, where it is not the panel.
    pub trigger: Option<RestartTrigger>,
    /// Why it would do nothing.
    pub why_not: Option<NoTrigger>,
}

impl RestartWay {
    /// The ways that this kind of ensemble knows. What an owner has no word for is not among them.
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
