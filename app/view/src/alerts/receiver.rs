//! The forms for receivers and their allowed hosts.

use menagerie_model::alerts::receiver::ReceiverSettings;
use serde::{Deserialize, Serialize};

/// The changes that saving a receiver would make.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReceiverPreview {
    pub before: Option<ReceiverSettings>,
    pub after: ReceiverSettings,
    /// Whether the URL or the secret differs from the stored one.
    pub has_new_secrets: bool,
}

/// The fields of the receiver form that may appear in a URL.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ReceiverForm {
    pub name: String,
    pub scope: String,
    pub kind: String,
    /// Keys of topics, separated by commas.
    pub topics: String,
    pub severity: String,
    pub labels: String,
    pub language: String,
    /// The recipients of e-mail, separated by commas, semicolons or line breaks.
    pub to: String,
    /// Whether a receiver of this name is replaced. Otherwise the name must be free.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub replace: bool,
}

/// The form that allows a host.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct HostForm {
    pub host: String,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub internal: bool,
}

impl HostForm {
    /// Reduces a pasted webhook URL to its host, so that the form can be sent back in a URL.
    #[must_use]
    pub fn without_secrets(&self) -> Self {
        let rest = self.host.split_once("://").map_or(self.host.as_str(), |(_, rest)| rest);
        let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
        Self {
            host: authority.rsplit('@').next().unwrap_or_default().into(),
            internal: self.internal,
        }
    }
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn pasted_url_loses_its_secrets() {
        let form = HostForm {
            host: "https://mei:pw@hooks.example:8443/key?token=a".into(),
            internal: false,
        };
        assert_eq!(form.without_secrets().host, "hooks.example:8443");
    }
}
