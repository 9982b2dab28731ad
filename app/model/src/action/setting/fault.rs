//! Validation errors of settings. Their messages are in the catalogue.

use serde::{Deserialize, Serialize};

/// The reason that a setting's value is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SettingFault {
    /// Members can't start without a value.
    Needed,
    /// Not a whole number.
    NotANumber {
        value: String,
    },
    OutOfBounds {
        least: u32,
        most: u32,
    },
    /// Not a four-letter command.
    NotACommand {
        value: String,
    },
    /// Not one of the allowed values.
    NotOneOf {
        words: Vec<String>,
    },
    /// Menagerie and the probes need these commands.
    MustKeep {
        commands: Vec<String>,
    },
    /// The ensemble's owner doesn't pass the setting on.
    Ignored,
}
