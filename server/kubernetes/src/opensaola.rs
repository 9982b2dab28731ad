//! The OpenSaola platform in a cluster: packages, baselines, operators and actions.
//!
//! New ensembles use the package that owns the baseline. A baseline's name has no version, so it
//! belongs to the enabled package. A package's state is recorded only on its Secret, of which only
//! the metadata is watched, never the data.

mod facts;
mod lock;
mod operators;
mod packages;
mod update;

use k8s_openapi::{api::core::v1::Secret, apimachinery::pkg::apis::meta::v1::ObjectMeta};
use kube::{Api, core::PartialObjectMeta, runtime::watcher::Config};
use menagerie_model::{
    Permission,
    actions::create::platform::{BASELINE, MissingPrerequisite, Package, ReadyOperator},
    ensemble::driver::DriverKind,
};

use super::{
    Cluster,
    custom::{Custom, MiddlewareAction, MiddlewareBaseline, MiddlewareOperator, MiddlewarePackage},
    permissions,
    reflect::{Reflector, WatchContext},
};
pub use update::PackageStatus;
pub(super) use update::UPDATE;

pub(super) const PACKAGE_NAME: &str = "middleware.cn/packagename";
pub(super) const PACKAGE_VERSION: &str = "middleware.cn/packageversion";
pub(super) const COMPONENT: &str = "middleware.cn/component";
/// The label by which OpenSaola recognises a Secret as a package.
pub(super) const PROJECT: (&str, &str) = ("middleware.cn/project", "opensaola");
/// OpenSaola's former name. Older packages keep this label value until they are reinstalled, and
/// still work.
const LEGACY_PROJECT: &str = "zeus-operator";

/// The reflectors for OpenSaola's kinds.
#[derive(Default)]
pub(super) struct Platform {
    pub packages: Reflector<Custom<MiddlewarePackage>>,
    pub baselines: Reflector<Custom<MiddlewareBaseline>>,
    pub operators: Reflector<Custom<MiddlewareOperator>>,
    pub actions: Reflector<Custom<MiddlewareAction>>,
    /// Package Secrets. Only the packages page depends on them, so a missing permission is reported
    /// there.
    pub secrets: Reflector<PartialObjectMeta<Secret>>,
}

impl Platform {
    /// Waits for permission, which comes from an optional role, then watches the package Secrets
    /// until the future is dropped.
    pub(super) async fn watch_secrets(&self, context: &WatchContext<'_>) {
        permissions::wait_until_granted(
            &context.client,
            &Permission::new("watch", "", "secrets"),
            context.package_namespace,
        )
        .await;
        let api = Api::namespaced(context.client.clone(), context.package_namespace);
        let config = Config::default()
            .labels(&format!("{} in ({}, {LEGACY_PROJECT})", PROJECT.0, PROJECT.1));
        self.secrets
            .watch_filtered(context, (api, config), |_| context.changes.touch_everything())
            .await;
    }
}

impl Cluster {
    pub fn has_opensaola(&self) -> bool {
        self.objects.owners.serves(DriverKind::OpenSaola)
    }

    /// Returns the enabled package with a ready operator, or the first missing prerequisite.
    pub(super) fn package(&self) -> Result<Package, MissingPrerequisite> {
        if !self.has_opensaola() {
            return Err(MissingPrerequisite::Platform);
        }
        let (name, version) = self.enabled_package().ok_or(MissingPrerequisite::Package)?;
        let operator = self
            .ready_operators()
            .into_iter()
            .next()
            .ok_or(MissingPrerequisite::Operator)?
            .baseline;
        Ok(Package { name, version, operator })
    }

    /// Returns the ready operators, sorted by namespace and name.
    pub(super) fn ready_operators(&self) -> Vec<ReadyOperator> {
        let ready =
            self.operators().into_iter().filter(|row| row.is_ready && !row.baseline.is_empty());
        ready.map(|row| ReadyOperator { baseline: row.baseline, watches: row.watches }).collect()
    }

    /// Returns the names of the existing baselines.
    pub fn baselines(&self) -> Vec<String> {
        let all = self.objects.owners.platform.baselines.all();
        all.iter().filter_map(|baseline| baseline.metadata.name.clone()).collect()
    }

    /// Returns the name and version of the package that owns the baseline, which is the enabled
    /// one.
    pub fn enabled_package(&self) -> Option<(String, String)> {
        let baseline = self.objects.owners.platform.baselines.find("", BASELINE)?;
        label(&baseline.metadata, PACKAGE_NAME).zip(label(&baseline.metadata, PACKAGE_VERSION))
    }
}

pub(super) fn is_package(secret: &ObjectMeta) -> bool {
    let project = secret.labels.as_ref().and_then(|labels| labels.get(PROJECT.0));
    project.is_some_and(|project| [PROJECT.1, LEGACY_PROJECT].contains(&project.as_str()))
}

fn label(meta: &ObjectMeta, key: &str) -> Option<String> {
    meta.labels.as_ref()?.get(key).cloned()
}
