//! Validation errors of settings. Their messages are in the catalogue.

use serde::{Deserialize, Serialize};

/// The reason that a setting's value is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SettingError {
    /// Members can't start without a value.
    #[serde(rename = "needed")]
    Required,
    /// Not a whole number.
    NotANumber { value: String },
    OutOfBounds {
        #[serde(rename = "least")]
        min: u32,
        #[serde(rename = "most")]
        max: u32,
    },
    /// Not a four-letter command.
    NotACommand { value: String },
    /// Not the full name of a Java class.
    NotAClass { value: String },
    /// Not one of the allowed values.
    NotOneOf {
        #[serde(rename = "words")]
        choices: Vec<String>,
    },
    /// Menagerie and the probes need these commands.
    MustKeep { commands: Vec<String> },
    /// The ensemble's owner doesn't pass the setting on.
    Ignored,
    /// Menagerie doesn't offer the setting for this kind of ensemble.
    Unsupported,
}
