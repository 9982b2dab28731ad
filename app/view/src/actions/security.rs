//! The page of TLS and SASL.

pub mod form;

use menagerie_model::{
    EnsembleName, Timestamp,
    ensemble::security::Security,
    form_field::InvalidField,
    plan::{GuardFact, Plan},
};
use serde::{Deserialize, Serialize};

use self::form::SecurityForm;
use crate::ensemble::client::Clients;

/// The data of the security page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SecurityPage {
    pub name: EnsembleName,
    pub overview: SecurityOverview,
    pub form: SecurityForm,
    pub errors: Vec<InvalidField>,
    pub blocked_by: Option<GuardFact>,
    pub plan: Option<Plan>,
    pub now: Timestamp,
}

/// An ensemble's TLS and SASL as they are now.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SecurityOverview {
    /// The configuration that members have, or will have once an unfinished change is finished.
    pub security: Security,
    pub is_unfinished: bool,
    /// `None` without TLS, or if the certificate can't be read.
    pub certificate_expires_at: Option<Timestamp>,
    /// The sessions on the plaintext port. `None` unless it is open beside the TLS port, and the
    /// viewer may list clients.
    pub plaintext_clients: Option<Clients>,
    /// `None` unless OpenSaola runs the ensemble.
    pub platform: Option<PlatformLogin>,
}

/// The SASL user that a `Middleware` declares.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlatformLogin {
    pub middleware: String,
    pub user: String,
    /// Whether the password is the package's public default.
    pub is_default: bool,
    /// Whether a member accepted the password just now. `None` if none answered.
    pub is_accepted: Option<bool>,
}

#[cfg(test)]
mod tests;
