//! Messages of the page that moves an ensemble's znodes into another.

use menagerie_model::moves::{MoveControl, MoveFact, MoveMethod, MoveStage};

use crate::Explained;

pub struct MoveMessages {
    pub intro: &'static str,
    pub requested: &'static str,
    pub source: &'static str,
    pub target: &'static str,
    pub target_hint: &'static str,
    pub no_target: &'static str,
    pub with_counters: &'static str,
    pub accept_loss: &'static str,
    pub check: &'static str,
    pub begin: &'static str,
    pub steps: StepTitles,
    pub method: fn(MoveMethod) -> Explained<String>,
    pub fact: fn(&MoveFact) -> Explained<String>,
    /// Takes the target.
    pub stage: fn(MoveStage, &str) -> Explained<String>,
    pub control: fn(MoveControl) -> &'static str,
    pub copy_again: &'static str,
    pub copy_again_hint: &'static str,
    pub cancel_hint: &'static str,
    pub follow: &'static str,
    pub restore: &'static str,
    /// Each takes a number of znodes and a duration.
    pub rehearsed: fn(u64, &str) -> String,
    pub copied: fn(u64, &str) -> String,
    pub stop_hint: &'static str,
    pub copy_hint: &'static str,
    pub switch_hint: &'static str,
    pub connect_string: &'static str,
    pub connect_string_hint: &'static str,
    pub must_restart: &'static str,
    pub connected: &'static str,
    pub none_connected: &'static str,
    pub incomplete: &'static str,
    /// Takes the numbers of sessions and of ephemeral znodes.
    pub sessions: fn(u64, Option<u64>) -> String,
}

pub struct StepTitles {
    pub rehearse: &'static str,
    pub stop: &'static str,
    pub copy: &'static str,
    pub switch: &'static str,
}
