//! Enables, disables, removes and heals packages. An action is planned from the current Secret, and
//! refused if it would remove something in use.

use std::sync::Arc;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{Cluster, LivePackage};
use menagerie_model::{
    Uid,
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
    opensaola::{PackageAction, PackagePlan},
};
use serde_json::json;

use super::{OpenSaolaService, map_write_error, wait};
use crate::{
    audit::audited::{Change, ChangeOutcome},
    boxed,
    input::invalid,
};

/// A package and the action to run on it.
#[derive(Clone, Copy, Debug)]
pub struct PackageRequest<'a> {
    pub cluster: &'a str,
    pub package: &'a str,
    pub action: PackageAction,
}

/// The user's confirmation of an action.
#[derive(Clone, Copy, Debug)]
pub struct Confirmation<'a> {
    pub reason: &'a str,
    /// The resource version that the user reviewed. `None` accepts the current one.
    pub reviewed_version: Option<&'a str>,
    /// The name that the user typed, for actions that require it.
    pub typed_name: Option<&'a str>,
}

impl OpenSaolaService {
    /// Plans an action without writing anything.
    #[boxed]
    pub async fn plan_package(
        &self,
        cx: &RequestContext,
        request: PackageRequest<'_>,
    ) -> Result<PackagePlan> {
        let cluster = self.package_cluster(cx, request.cluster)?;
        build_plan(&cluster, request).await.map(|(plan, _)| plan)
    }

    /// Runs and audits a confirmed action.
    #[boxed]
    pub async fn change_package(
        &self,
        cx: &RequestContext,
        request: PackageRequest<'_>,
        confirmation: Confirmation<'_>,
    ) -> Result<ChangeOutcome> {
        let action = audit_action(request.action);
        let details = json!({"cluster": request.cluster, "package": request.package});
        let change = Change { action, reason: confirmation.reason, ensemble: None, details };
        let validated = self.validate_package_change(cx, request, confirmation).await;
        let (cluster, plan, live) = self.audit.audit_refused_change(cx, &change, validated).await?;
        let details = json!({
            "cluster": plan.cluster,
            "package": plan.package,
            "enables": plan.fallback(),
            "replaces": plan.replaces,
        });
        self.audit
            .run_audited(cx, &Change { details, ..change }, async move {
                execute(&cluster, &plan, &live).await
            })
            .await
    }

    /// Plans the action, and checks that the plan is unblocked and matches the confirmation.
    async fn validate_package_change(
        &self,
        cx: &RequestContext,
        request: PackageRequest<'_>,
        confirmation: Confirmation<'_>,
    ) -> Result<(Arc<Cluster>, PackagePlan, LivePackage)> {
        let cluster = self.package_cluster(cx, request.cluster)?;
        let (plan, live) = build_plan(&cluster, request).await?;
        let message =
            || format!("could not {} package `{}`", request.action.into_str(), request.package);
        if let Some(blocker) = plan.blocker.clone() {
            return Err(Error::new(AppError::PackageBlocked { blocker }, message()));
        }
        if confirmation.reviewed_version.is_some_and(|version| version != plan.resource_version) {
            return Err(Error::new(AppError::PlanOutdated, message()));
        }
        if request.action == PackageAction::Remove
            && let Some(typed_name) = confirmation.typed_name
            && typed_name.trim() != request.package
        {
            return Err(invalid(
                Field::Name,
                FieldError::NameMismatch { name: request.package.to_owned() },
            ));
        }
        Ok((cluster, plan, live))
    }
}

async fn build_plan(
    cluster: &Cluster,
    PackageRequest { package, action, .. }: PackageRequest<'_>,
) -> Result<(PackagePlan, LivePackage)> {
    let live = cluster
        .find_package(package)
        .await
        .map_err(|error| map_write_error(cluster, package, error))?
        .ok_or_else(|| no_package(package))?;
    let all = cluster.packages();
    let row =
        all.packages.iter().find(|row| row.name == package).ok_or_else(|| no_package(package))?;
    Ok((PackagePlan::new(&all, row, action, live.resource_version.clone()), live))
}

async fn execute(
    cluster: &Cluster,
    plan: &PackagePlan,
    live: &LivePackage,
) -> Result<ChangeOutcome> {
    let package = plan.package.as_str();
    let others: Vec<&str> = plan.cancelled_installs().filter(|other| *other != package).collect();
    match plan.action {
        PackageAction::Enable => {
            cancel_installs(cluster, &others).await?;
            enable(cluster, package, &live.resource_version).await
        }
        PackageAction::Disable => {
            let annotations =
                json!({"middleware.cn/uninstall": "true", "middleware.cn/uninstallError": null});
            let result =
                cluster.annotate_package(package, annotations, &live.resource_version).await;
            result.map_err(|error| map_write_error(cluster, package, error))?;
            wait::until_uninstalled(cluster, package).await
        }
        PackageAction::Remove => remove(cluster, package, &live.uid).await,
        PackageAction::Heal => {
            let is_retained = plan.cancelled_installs().any(|secret| secret == package);
            let outcome = if is_retained {
                disable(cluster, package, &live.resource_version).await?
            } else {
                remove(cluster, package, &live.uid).await?
            };
            cancel_installs(cluster, &others).await?;
            if outcome != ChangeOutcome::Done {
                return Ok(outcome);
            }
            let Some(successor) = plan.fallback() else { return Ok(outcome) };
            let found = cluster
                .find_package(successor)
                .await
                .map_err(|error| map_write_error(cluster, successor, error))?;
            let found = found.ok_or_else(|| no_package(successor))?;
            enable(cluster, successor, &found.resource_version).await
        }
    }
}

/// Removes the install annotation from packages that failed to install. Otherwise OpenSaola would
/// retry at its next start, and disable the package enabled at that time.
pub(super) async fn cancel_installs(cluster: &Cluster, packages: &[&str]) -> Result<()> {
    for package in packages {
        let Some(live) = cluster
            .find_package(package)
            .await
            .map_err(|error| map_write_error(cluster, package, error))?
        else {
            continue;
        };
        let annotations = json!({"middleware.cn/install": null});
        cluster
            .annotate_package(package, annotations, &live.resource_version)
            .await
            .map_err(|error| map_write_error(cluster, package, error))?;
    }
    Ok(())
}

/// Cancels the installation and clears the error of a package that must stay because it is still
/// referenced.
async fn disable(cluster: &Cluster, package: &str, version: &str) -> Result<ChangeOutcome> {
    let annotations = json!({
        "middleware.cn/install": null,
        "middleware.cn/installError": null,
        "middleware.cn/installDigest": null,
    });
    cluster
        .annotate_package(package, annotations, version)
        .await
        .map_err(|error| map_write_error(cluster, package, error))?;
    wait::until_disabled(cluster, package).await
}

/// Requests installation. Clears the annotations of an earlier attempt, which would stop OpenSaola
/// from retrying.
async fn enable(cluster: &Cluster, package: &str, version: &str) -> Result<ChangeOutcome> {
    let annotations = json!({
        "middleware.cn/install": "true",
        "middleware.cn/installError": null,
        "middleware.cn/installDigest": null,
    });
    cluster
        .annotate_package(package, annotations, version)
        .await
        .map_err(|error| map_write_error(cluster, package, error))?;
    wait::until_installed(cluster, package).await
}

async fn remove(cluster: &Cluster, package: &str, uid: &Uid) -> Result<ChangeOutcome> {
    cluster
        .delete_package(package, uid)
        .await
        .map_err(|error| map_write_error(cluster, package, error))?;
    wait::until_removed(cluster, package).await
}

const fn audit_action(action: PackageAction) -> AuditAction {
    match action {
        PackageAction::Enable => AuditAction::EnablePackage,
        PackageAction::Disable => AuditAction::DisablePackage,
        PackageAction::Remove => AuditAction::RemovePackage,
        PackageAction::Heal => AuditAction::HealPackage,
    }
}

fn no_package(package: &str) -> Error {
    let kind = AppError::NoPackage { package: package.to_owned() };
    Error::new(kind, format!("could not find package `{package}`"))
}
