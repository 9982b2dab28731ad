//! Enables, disables, removes and heals packages. An action is planned from the current Secret, and refused if it would remove something in
//! use.

use std::sync::Arc;

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{Cluster, SeenPackage};
use menagerie_model::{
    action::create::{Field, FieldFault},
    audit::AuditAction,
    error::AppError,
    package::{PackageDeed, PackagePlan},
};
use serde_json::json;

use super::{Settled, refused, settle};
use crate::{Services, operation::invalid, recorded::Change};

/// A package and the action to run on it.
#[derive(Clone, Copy, Debug)]
pub struct Asked<'a> {
    pub cluster: &'a str,
    pub package: &'a str,
    pub deed: PackageDeed,
}

/// The user's confirmation of an action.
#[derive(Clone, Copy, Debug)]
pub struct Confirmed<'a> {
    pub reason: &'a str,
    /// The resource version that the user reviewed. `None` accepts the current one.
    pub seen: Option<&'a str>,
    /// The name that the user typed, for actions that require it.
    pub typed: Option<&'a str>,
}

impl Services {
    /// Plans an action without writing anything.
    pub async fn plan_package(&self, cx: &OpContext, asked: Asked<'_>) -> Result<PackagePlan> {
        let cluster = self.packages_of(cx, asked.cluster)?;
        planned(cluster, asked).await.map(|(plan, _)| plan)
    }

    /// Runs and audits a confirmed action.
    pub async fn change_package(self: &Arc<Self>, cx: &OpContext, asked: Asked<'_>, confirmed: Confirmed<'_>) -> Result<Settled> {
        let action = action(asked.deed);
        let about = json!({"cluster": asked.cluster, "package": asked.package});
        let refusal = Change { action, reason: confirmed.reason, ensemble: None, about };
        let ready = self.ready(cx, asked, confirmed).await;
        let (cluster, plan, seen) = self.refusal_recorded(cx, &refusal, ready).await?;
        let about = json!({"cluster": plan.cluster, "package": plan.package, "enables": plan.heir(), "replaces": plan.replaces});
        self.recorded(cx, &Change { about, ..refusal }, async move { carried_out(&cluster, &plan, &seen).await }).await
    }

    /// Plans the action, and checks that the plan is unblocked and matches the confirmation.
    async fn ready(&self, cx: &OpContext, asked: Asked<'_>, confirmed: Confirmed<'_>) -> Result<(Arc<Cluster>, PackagePlan, SeenPackage)> {
        let cluster = self.packages_of(cx, asked.cluster)?.clone();
        let (plan, seen) = planned(&cluster, asked).await?;
        let what = || format!("could not {} package `{}`", asked.deed.key(), asked.package);
        if let Some(obstacle) = plan.obstacle.clone() {
            return Err(Error::new(AppError::PackageBlocked { obstacle }, what()));
        }
        if confirmed.seen.is_some_and(|version| version != plan.seen) {
            return Err(Error::new(AppError::PlanOutdated, what()));
        }
        let must_be_typed = asked.deed == PackageDeed::Remove;
        if confirmed.typed.is_some_and(|typed| must_be_typed && typed.trim() != asked.package) {
            return Err(invalid(Field::Name, FieldFault::NotTheName { name: asked.package.to_owned() }));
        }
        Ok((cluster, plan, seen))
    }
}

async fn planned(cluster: &Cluster, Asked { package, deed, .. }: Asked<'_>) -> Result<(PackagePlan, SeenPackage)> {
    let none = || Error::new(AppError::NoPackage { package: package.to_owned() }, format!("could not find package `{package}`"));
    let seen = cluster.find_package(package).await.map_err(|error| refused(cluster, package, error))?.ok_or_else(none)?;
    let all = cluster.packages();
    let row = all.packages.iter().find(|row| row.name == package).ok_or_else(none)?;
    Ok((PackagePlan::of(&all, row, deed, seen.resource_version.clone()), seen))
}

async fn carried_out(cluster: &Cluster, plan: &PackagePlan, seen: &SeenPackage) -> Result<Settled> {
    let package = plan.package.as_str();
    let others: Vec<&str> = plan.taken_back().filter(|other| *other != package).collect();
    match plan.deed {
        PackageDeed::Enable => {
            take_back(cluster, &others).await?;
            enabled(cluster, package, &seen.resource_version).await
        }
        PackageDeed::Disable => {
            let asks = json!({"middleware.cn/uninstall": "true", "middleware.cn/uninstallError": null});
            let asked = cluster.annotate_package(package, asks, &seen.resource_version).await;
            asked.map_err(|error| refused(cluster, package, error))?;
            settle::uninstalled(cluster, package).await
        }
        PackageDeed::Remove => removed(cluster, package, &seen.uid).await,
        PackageDeed::Heal => {
            let is_kept = plan.taken_back().any(|secret| secret == package);
            let away = if is_kept {
                disabled(cluster, package, &seen.resource_version).await?
            } else {
                removed(cluster, package, &seen.uid).await?
            };
            take_back(cluster, &others).await?;
            let Some(heir) = plan.heir().filter(|_| away == Settled::Done) else { return Ok(away) };
            let found = cluster.find_package(heir).await.map_err(|error| refused(cluster, heir, error))?;
            let none = || Error::new(AppError::NoPackage { package: heir.to_owned() }, format!("could not find package `{heir}`"));
            enabled(cluster, heir, &found.ok_or_else(none)?.resource_version).await
        }
    }
}

/// Removes the install annotation from packages that failed to install. Otherwise OpenSaola would retry at its next start, and disable the
/// package enabled at that time.
pub(crate) async fn take_back(cluster: &Cluster, packages: &[&str]) -> Result<()> {
    for package in packages {
        let Some(seen) = cluster.find_package(package).await.map_err(|error| refused(cluster, package, error))? else { continue };
        let order = json!({"middleware.cn/install": null});
        cluster.annotate_package(package, order, &seen.resource_version).await.map_err(|error| refused(cluster, package, error))?;
    }
    Ok(())
}

/// Cancels the installation and clears the error of a package that must stay because it is still referenced.
async fn disabled(cluster: &Cluster, package: &str, version: &str) -> Result<Settled> {
    let order = json!({"middleware.cn/install": null, "middleware.cn/installError": null, "middleware.cn/installDigest": null});
    cluster.annotate_package(package, order, version).await.map_err(|error| refused(cluster, package, error))?;
    settle::disabled(cluster, package).await
}

/// Requests installation. Clears the annotations of an earlier attempt, which would stop OpenSaola from retrying.
async fn enabled(cluster: &Cluster, package: &str, version: &str) -> Result<Settled> {
    let asks = json!({"middleware.cn/install": "true", "middleware.cn/installError": null, "middleware.cn/installDigest": null});
    cluster.annotate_package(package, asks, version).await.map_err(|error| refused(cluster, package, error))?;
    settle::installed(cluster, package).await
}

async fn removed(cluster: &Cluster, package: &str, uid: &str) -> Result<Settled> {
    cluster.delete_package(package, uid).await.map_err(|error| refused(cluster, package, error))?;
    settle::removed(cluster, package).await
}

const fn action(deed: PackageDeed) -> AuditAction {
    match deed {
        PackageDeed::Enable => AuditAction::EnablePackage,
        PackageDeed::Disable => AuditAction::DisablePackage,
        PackageDeed::Remove => AuditAction::RemovePackage,
        PackageDeed::Heal => AuditAction::HealPackage,
    }
}
