//! Writes OpenSaola packages. A package is a Secret, whose annotations request everything else. Its
//! data is written once and never read.

use std::collections::BTreeMap;

use k8s_openapi::{
    ByteString, api::core::v1::Secret, apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::{Api, api::Patch};
use menagerie_model::{EnsembleName, Uid, ensemble::driver::DriverKind, opensaola::PackageCheck};
use serde_json::{Value, json};

use super::{DeleteOutcome, WriteError, delete_by_uid, patch_params, post_params, with_timeout};
use crate::{
    Cluster,
    opensaola::{PROJECT, UPDATE, is_package},
};

/// The metadata of a package's Secret, just fetched from the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LivePackage {
    pub uid: Uid,
    pub resource_version: String,
    /// OpenSaola's message if uninstalling failed.
    pub uninstall_error: Option<String>,
}

impl Cluster {
    /// Fetches the metadata of a package's Secret. Returns `None` if the Secret doesn't exist or
    /// isn't a package.
    pub async fn find_package(&self, name: &str) -> Result<Option<LivePackage>, WriteError> {
        let secret =
            with_timeout(title(name), self.package_secrets().get_metadata_opt(name)).await?;
        Ok(secret.map(|secret| secret.metadata).filter(is_package).map(|meta| LivePackage {
            uid: meta.uid.unwrap_or_default().into(),
            resource_version: meta.resource_version.unwrap_or_default(),
            uninstall_error: meta
                .annotations
                .and_then(|mut annotations| annotations.remove("middleware.cn/uninstallError")),
        }))
    }

    /// Publishes a package as an immutable Secret, annotated so that OpenSaola installs it.
    pub async fn create_package(
        &self,
        check: &PackageCheck,
        archive: Vec<u8>,
    ) -> Result<(), WriteError> {
        let to_map = |pairs: &[(&str, &str)]| {
            pairs.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect()
        };
        let labels: BTreeMap<String, String> = to_map(&[
            PROJECT,
            ("middleware.cn/component", &check.component),
            ("middleware.cn/packageversion", &check.version),
            ("middleware.cn/packagename", &check.name),
            ("middleware.cn/enabled", "false"),
        ]);
        let secret = Secret {
            metadata: ObjectMeta {
                name: Some(check.name.clone()),
                labels: Some(labels),
                annotations: Some(to_map(&[("middleware.cn/install", "true")])),
                ..ObjectMeta::default()
            },
            type_: Some("Opaque".into()),
            immutable: Some(true),
            data: Some(BTreeMap::from([("package".to_owned(), ByteString(archive))])),
            ..Secret::default()
        };
        let params = post_params(false);
        with_timeout(title(&check.name), self.package_secrets().create(&params, &secret))
            .await
            .map(drop)
    }

    /// Patches annotations if the resource version still matches. `null` removes an annotation.
    pub async fn annotate_package(
        &self,
        name: &str,
        annotations: Value,
        resource_version: &str,
    ) -> Result<(), WriteError> {
        let patch =
            json!({"metadata": {"resourceVersion": resource_version, "annotations": annotations}});
        let params = patch_params(false);
        with_timeout(
            title(name),
            self.package_secrets().patch_metadata(name, &params, &Patch::Merge(&patch)),
        )
        .await
        .map(drop)
    }

    /// Deletes the Secret if it has this UID. OpenSaola removes the objects created from it.
    pub async fn delete_package(&self, name: &str, uid: &Uid) -> Result<DeleteOutcome, WriteError> {
        delete_by_uid(&self.package_secrets(), title(name), name, uid, false, None).await
    }

    /// Requests another package version for a `Middleware`, or withdraws the request for `None`, if
    /// the resource version still matches.
    pub async fn request_package_update(
        &self,
        name: &EnsembleName,
        version: Option<&str>,
        resource_version: &str,
    ) -> Result<(), WriteError> {
        let patch = json!({
            "metadata": {"resourceVersion": resource_version, "annotations": {UPDATE: version}},
        });
        let params = patch_params(false);
        let api = self.owners_api(&name.namespace, DriverKind::OpenSaola);
        with_timeout(
            format!("Middleware {}", name.name),
            api.patch_metadata(&name.name, &params, &Patch::Merge(&patch)),
        )
        .await
        .map(drop)
    }

    fn package_secrets(&self) -> Api<Secret> {
        Api::namespaced(self.client.clone(), &self.package_namespace)
    }
}

fn title(name: &str) -> String {
    format!("Secret {name}")
}
