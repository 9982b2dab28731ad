//! Plans an operator change from the current object and the cluster's state.

use menagerie_core::error::{Error, Result};
use menagerie_kubernetes::{Cluster, SeenOperator};
use menagerie_model::{
    action::create::CreateFault,
    error::AppError,
    package::operator::{OperatorForm, OperatorPlan, OperatorSpec, check},
};

use super::{AskedOperator, Confirmed, full, missing, own, refused};
use crate::operation::invalid;

/// Parses the form. Fails with its first error.
pub fn wished(cluster: &Cluster, form: &OperatorForm) -> Result<OperatorSpec> {
    check(form, &cluster.offer().namespaces).map_err(|faults| {
        let first = faults.into_iter().next().map(|CreateFault { field, fault }| invalid(field, fault));
        first.unwrap_or_else(|| Error::new(AppError::BadRequest, "could not accept the form of an operator"))
    })
}

pub(crate) async fn new(cluster: &Cluster, spec: &OperatorSpec) -> Result<OperatorPlan> {
    let facts = cluster.operator_facts(spec.topology.baseline()).await.map_err(|error| refused(cluster, &spec.name, error))?;
    Ok(OperatorPlan::create(&facts, spec))
}

pub(crate) async fn change(cluster: &Cluster, asked: AskedOperator<'_>) -> Result<(OperatorPlan, SeenOperator)> {
    let AskedOperator { namespace, name, deed, .. } = asked;
    let none = || missing(&full(namespace, name));
    let row = cluster.packages().operators.into_iter().find(|row| row.namespace == namespace && row.name == name).ok_or_else(none)?;
    let seen = cluster.find_operator(namespace, name).await.map_err(|error| refused(cluster, name, error))?.ok_or_else(none)?;
    let facts = cluster.operator_facts(&row.baseline).await.map_err(|error| refused(cluster, name, error))?;
    // Overrides that an earlier upgrade removed still count until they are restored.
    let own = seen.kept.as_ref().or(seen.deployment.as_ref()).map(own::fields).unwrap_or_default();
    Ok((OperatorPlan::change(&facts, &row, deed, own, seen.resource_version.clone()), seen))
}

/// Checks that the plan is unblocked and matches the confirmation.
pub fn holds(plan: &OperatorPlan, confirmed: Confirmed<'_>) -> Result<()> {
    let what = || format!("could not {} operator `{}/{}`", plan.deed.key(), plan.namespace, plan.name);
    if let Some(obstacle) = plan.obstacle.clone() {
        return Err(Error::new(AppError::OperatorBlocked { obstacle }, what()));
    }
    if confirmed.seen.is_some_and(|version| version != plan.seen) {
        return Err(Error::new(AppError::PlanOutdated, what()));
    }
    Ok(())
}
