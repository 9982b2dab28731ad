//! The page of the ensembles outside Kubernetes.

use menagerie_model::{EnsembleName, Health, Timestamp};
use serde::{Deserialize, Serialize};

use crate::{checkbox, original::Original};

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
    /// Whether saving it leaves the undo, backups, bookmarks and credentials with the tree that it
    /// led to before.
    pub is_new_tree: bool,
}

impl AddressRow {
    pub fn to_form(&self) -> AddressForm {
        let admin_port = self.admin_port.map(|port| port.to_string()).unwrap_or_default();
        let fields = [
            ("connectString", self.connect_string.as_str()),
            ("tls", checkbox::value(self.uses_tls)),
            ("adminPort", &admin_port),
        ];
        AddressForm {
            original: Original::new(fields),
            edit: true,
            group: self.name.namespace.clone(),
            name: self.name.name.clone(),
            connect_string: self.connect_string.clone(),
            tls: self.uses_tls,
            admin_port,
            tree: None,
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
    /// Unknown if the form replaces whatever is stored.
    #[serde(skip_serializing_if = "Original::is_unknown")]
    pub original: Original,
    /// How to take a changed address that isn't proven to lead to the same tree. Without a choice
    /// it is refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tree: Option<TreeChoice>,
    /// An entry for the allowed list.
    pub pattern: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum TreeChoice {
    Same,
    New,
    /// A new tree if it is proven to be another one. Otherwise the change is refused.
    AsProven,
}

impl AddressForm {
    /// Takes the fields that the user hasn't changed from `current`, which others may have changed
    /// since the form was opened.
    #[must_use]
    pub fn rebase(&self, current: &Self) -> Self {
        let tls = if self.original.is_untouched("tls", checkbox::value(self.tls)) {
            current.tls
        } else {
            self.tls
        };
        Self { tls, ..self.original.rebase(self, current, &[]) }
    }

    /// Leaves out what can't go into a URL, because it is too long or may hold a password.
    #[must_use]
    pub fn for_url(mut self) -> Self {
        for text in [
            &mut self.group,
            &mut self.name,
            &mut self.connect_string,
            &mut self.admin_port,
            &mut self.pattern,
        ] {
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
