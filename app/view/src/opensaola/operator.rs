//! The page of a `MiddlewareOperator`.

pub mod check;

use menagerie_model::{form_field::InvalidField, opensaola::operator::OperatorPlan};
use serde::{Deserialize, Serialize};

use self::check::OperatorForm;

/// The URL parameters of an action's page and form.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct OperatorQuery {
    pub cluster: String,
    pub namespace: String,
    pub name: String,
    /// The action's key.
    #[serde(rename = "deed")]
    pub action: String,
}

/// The page for creating an operator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperatorPage {
    /// The cluster's namespaces.
    pub namespaces: Vec<String>,
    pub form: OperatorForm,
    /// Validation errors. Empty on the first visit.
    pub errors: Vec<InvalidField>,
    /// The plan, once the form is valid and a review was requested.
    pub plan: Option<OperatorPlan>,
}
