//! Plans an operator change from the current object and the cluster's state.

use menagerie_core::error::{Error, Result};
use menagerie_kubernetes::{Cluster, LiveOperator};
use menagerie_model::{
    error::AppError,
    form_field::InvalidField,
    opensaola::operator::{OperatorPlan, OperatorSpec},
};
use menagerie_view::opensaola::operator::check::{OperatorForm, check};

use super::{Confirmation, OperatorRequest, map_write_error, not_found, overrides, qualified_name};
use crate::input::invalid;

/// Parses the form. Fails with its first error.
pub fn parse_form(cluster: &Cluster, form: &OperatorForm) -> Result<OperatorSpec> {
    check(form, &cluster.offer().namespaces).map_err(|errors| match errors.into_iter().next() {
        Some(InvalidField { field, error }) => invalid(field, error),
        None => Error::new(AppError::BadRequest, "could not accept the form of an operator"),
    })
}

pub(crate) async fn create(cluster: &Cluster, spec: &OperatorSpec) -> Result<OperatorPlan> {
    let facts = cluster
        .operator_facts(spec.topology.baseline())
        .await
        .map_err(|error| map_write_error(cluster, &spec.name, error))?;
    Ok(OperatorPlan::create(&facts, spec))
}

pub(crate) async fn change(
    cluster: &Cluster,
    request: OperatorRequest<'_>,
) -> Result<(OperatorPlan, LiveOperator)> {
    let OperatorRequest { namespace, name, action, .. } = request;
    let no_operator = || not_found(&qualified_name(namespace, name));
    let row = cluster
        .packages()
        .operators
        .into_iter()
        .find(|row| row.namespace == namespace && row.name == name)
        .ok_or_else(no_operator)?;
    let live = cluster
        .find_operator(namespace, name)
        .await
        .map_err(|error| map_write_error(cluster, name, error))?
        .ok_or_else(no_operator)?;
    let facts = cluster
        .operator_facts(&row.baseline)
        .await
        .map_err(|error| map_write_error(cluster, name, error))?;
    // Overrides that an earlier upgrade removed still count until they are restored.
    let overridden = live
        .saved_deployment
        .as_ref()
        .or(live.deployment.as_ref())
        .map(overrides::fields)
        .unwrap_or_default();
    let plan =
        OperatorPlan::change(&facts, &row, action, overridden, live.resource_version.clone());
    Ok((plan, live))
}

/// Checks that the plan is unblocked and matches the confirmation.
pub fn validate(plan: &OperatorPlan, confirmation: Confirmation<'_>) -> Result<()> {
    let message = || {
        format!("could not {} operator `{}/{}`", plan.action.into_str(), plan.namespace, plan.name)
    };
    if let Some(blocker) = plan.blocker.clone() {
        return Err(Error::new(AppError::OperatorBlocked { blocker }, message()));
    }
    if confirmation.reviewed_version.is_some_and(|version| version != plan.observed_version) {
        return Err(Error::new(AppError::PlanOutdated, message()));
    }
    Ok(())
}
