//! The data of the pages that list, show and edit policies.

use menagerie_model::{
    Timestamp, access::Scope, error::AppError, form_field::InvalidField,
    self_service::policy::StoredPolicy,
};
use serde::{Deserialize, Serialize};

use super::PolicyForm;
use crate::self_service::policy_preview::PolicyPreview;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct PoliciesQuery {
    /// The last scope of the previous page.
    pub after: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct PolicyQuery {
    pub scope: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PoliciesPage {
    pub list: PolicyList,
    /// Whether the viewer can set a policy for any scope.
    pub can_add: bool,
    pub now: Timestamp,
}

/// The policies that apply throughout a scope.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PolicyPage {
    pub scope: Scope,
    pub own: Option<StoredPolicy>,
    /// Narrowest first.
    pub wider: Vec<StoredPolicy>,
    pub can_change: bool,
    pub now: Timestamp,
}

/// A form with its input, and the reasons why it was rejected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FormState {
    pub form: PolicyForm,
    pub errors: Vec<InvalidField>,
    /// A failure that concerns no single field.
    pub problem: Option<AppError>,
    /// Suggestions for the scope field.
    pub scopes: Vec<String>,
}

impl FormState {
    pub fn reject(&mut self, error: AppError) {
        match error {
            AppError::Invalid { field, error } => self.errors.push(InvalidField { field, error }),
            problem => self.problem = Some(problem),
        }
    }

    /// Returns the HTTP status of a rejected form.
    pub fn status(&self) -> Option<u16> {
        match &self.problem {
            Some(problem) => Some(problem.status()),
            None if self.errors.is_empty() => None,
            None => Some(422),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PolicyEditorPage {
    pub state: FormState,
    /// If set, the page shows the review in place of the fields.
    pub preview: Option<PolicyPreview>,
}

/// A page of policies, sorted by scope.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PolicyList {
    pub policies: Vec<StoredPolicy>,
    /// The scopes on this page whose policy this release can't read. Changes in them are refused.
    pub unreadable: Vec<Scope>,
    /// The scope after which the next page starts, if there is one.
    pub next: Option<Scope>,
}
