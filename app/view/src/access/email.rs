//! An account's e-mail address, and whether its holder gets mail about requests.

use serde::{Deserialize, Serialize};

use crate::checkbox;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EmailSettings {
    /// Empty unless the user has typed one.
    pub typed: String,
    /// The address that the OIDC provider reports. A typed one takes its place.
    pub from_sign_in: Option<String>,
    pub is_wanted: bool,
    /// A language tag.
    pub language: String,
    /// Where mail goes. `None` if it is turned off, or no address is in an allowed domain.
    pub recipient: Option<String>,
    /// Empty without a mail server.
    pub allowed_domains: Vec<String>,
}

/// The settings as entered.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct EmailForm {
    pub address: String,
    #[serde(with = "checkbox")]
    pub wanted: bool,
    /// A language tag. Empty for English.
    pub language: String,
}

impl EmailSettings {
    pub fn to_form(&self) -> EmailForm {
        EmailForm {
            address: self.typed.clone(),
            wanted: self.is_wanted,
            language: self.language.clone(),
        }
    }
}
