//! Messages about requested changes that aren't operations.

use menagerie_model::requests::direct_change::{DirectChange, ZnodeEffect};
use menagerie_view::requests::direct_change::WriteKind;

pub struct DirectChangeMessages {
    /// Names neither a restore's source nor any data, so it can be shown to all who see the
    /// request.
    pub title: fn(&DirectChange) -> String,
    pub heading: &'static str,
    pub counts: fn(&ZnodeEffect) -> String,
    pub version_checked: &'static str,
    pub write: fn(WriteKind) -> &'static str,
    pub data: &'static str,
    pub no_data: &'static str,
    /// Takes the formatted size.
    pub hashed: fn(&str) -> String,
    /// Takes the formatted size.
    pub hidden: fn(&str) -> String,
    pub counters: fn(u64) -> String,
}
