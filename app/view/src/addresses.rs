//! The page of the ensembles outside Kubernetes.

use menagerie_model::{EnsembleName, Health, Timestamp};
use serde::{Deserialize, Serialize};

/// The longest connect string that a rejected form carries in its URL.
const MAX_ECHOED_LEN: usize = 2_000;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AddressRow {
    pub name: EnsembleName,
    pub connect_string: String,
    pub uses_tls: bool,
    pub admin_port: Option<u16>,
    /// Whether `menagerie local` was started with it, so that it can't be changed.
    pub is_from_flag: bool,
    /// `None` until this replica has looked for its members.
    pub health: Option<Health>,
}

impl AddressRow {
    pub fn to_form(&self) -> AddressForm {
        AddressForm {
            edit: true,
            group: self.name.namespace.clone(),
            name: self.name.name.clone(),
            connect_string: self.connect_string.clone(),
            tls: self.uses_tls,
            admin_port: self.admin_port.map(|port| port.to_string()).unwrap_or_default(),
            pattern: String::new(),
        }
    }
}

/// The page's forms as typed, which are also its URL parameters.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct AddressForm {
    /// Whether an ensemble of this name may be changed. Otherwise the name must be free.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub edit: bool,
    pub group: String,
    pub name: String,
    pub connect_string: String,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub tls: bool,
    pub admin_port: String,
    /// An entry for the allowed list.
    pub pattern: String,
}

impl AddressForm {
    /// Leaves out what can't go into a URL, because it is too long or may hold a password.
    #[must_use]
    pub fn for_url(mut self) -> Self {
        for text in [&mut self.group, &mut self.name, &mut self.connect_string, &mut self.admin_port, &mut self.pattern] {
            if text.len() > MAX_ECHOED_LEN || text.contains('@') {
                text.clear();
            }
        }
        self
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AddressesPage {
    pub rows: Vec<AddressRow>,
    /// The entries of the allowed list.
    pub allowed: Vec<String>,
    pub now: Timestamp,
}
