//! Publishes packages. An archive reaches OpenSaola only after it passes every check.

use std::sync::Arc;

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{Cluster, WriteError};
use menagerie_model::{
    audit::AuditAction,
    error::AppError,
    opensaola::{PackageCheck, PackageError, PackageErrorKind, PackageState, PreviousPackage},
};
use menagerie_view::opensaola::{CheckedUpload, PublishPage};
use serde_json::json;

use super::{
    MAX_UPLOAD_BYTES, OpenSaolaService, action,
    check::{self, CheckedPackage},
    map_write_error, wait,
};
use crate::{
    audit::audited::{Change, ChangeOutcome},
    boxed,
};

impl OpenSaolaService {
    /// Loads the publish page.
    pub fn get_publish(&self, cx: &RequestContext, cluster: &str) -> Result<PublishPage> {
        let cluster = self.opensaola_cluster(cx, cluster)?;
        let namespace = cluster.packages().namespace;
        Ok(PublishPage {
            cluster: cluster.name().to_owned(),
            namespace,
            max_bytes: MAX_UPLOAD_BYTES,
            upload: None,
        })
    }

    /// Checks that the caller may publish to the cluster. Call this before reading the upload.
    pub fn authorize_publish(&self, cx: &RequestContext, cluster: &str) -> Result<()> {
        self.opensaola_cluster(cx, cluster).map(drop)
    }

    /// Checks an archive without writing anything.
    #[boxed]
    pub async fn check_package(
        &self,
        cx: &RequestContext,
        cluster: &str,
        archive: Vec<u8>,
    ) -> Result<CheckedUpload> {
        let target = self.opensaola_cluster(cx, cluster)?;
        let CheckedPackage { check, archive, .. } = check_for_cluster(&target, archive).await?;
        let archive =
            if check.errors.is_empty() { URL_SAFE_NO_PAD.encode(archive) } else { String::new() };
        Ok(CheckedUpload { check, archive })
    }

    /// Publishes an archive. `expected` names the package that the user agreed to replace, and
    /// `None` accepts whichever is enabled.
    #[boxed]
    pub async fn publish_package(
        &self,
        cx: &RequestContext,
        cluster: &str,
        archive: Vec<u8>,
        reason: &str,
        expected: Option<&str>,
    ) -> Result<(PackageCheck, ChangeOutcome)> {
        let validated = self.validate_upload(cx, cluster, archive, expected).await;
        let name = validated.as_ref().map_or("", |(_, checked)| checked.check.name.as_str());
        let details = json!({"cluster": cluster, "package": name});
        let change =
            Change { action: AuditAction::PublishPackage, reason, ensemble: None, details };
        let (cluster, CheckedPackage { check, archive, .. }) =
            self.audit.audit_refused_change(cx, &change, validated).await?;
        let replaces = check.replaces.as_ref().map(|replaced| &replaced.name);
        let details = json!({
            "cluster": cluster.name(),
            "package": check.name,
            "bytes": check.packed,
            "sha256": check.sha256,
            "replaces": replaces,
        });
        let package = check.clone();
        let task = async move {
            let existing = cluster.packages().packages;
            let failed: Vec<&str> =
                existing.iter().filter(|row| row.is_retried).map(|row| row.name.as_str()).collect();
            action::cancel_installs(&cluster, &failed).await?;
            cluster
                .create_package(&package, archive)
                .await
                .map_err(|error| map_create_error(&cluster, &package.name, error))?;
            wait::until_installed(&cluster, &package.name).await
        };
        let outcome = self.audit.run_audited(cx, &Change { details, ..change }, task).await?;
        Ok((check, outcome))
    }

    /// Checks that the archive has no errors and would replace the `expected` package.
    async fn validate_upload(
        &self,
        cx: &RequestContext,
        cluster: &str,
        archive: Vec<u8>,
        expected: Option<&str>,
    ) -> Result<(Arc<Cluster>, CheckedPackage)> {
        let cluster = self.opensaola_cluster(cx, cluster)?;
        let checked = check_for_cluster(&cluster, archive).await?;
        if !checked.check.errors.is_empty() {
            return Err(check_failed(checked.check.errors));
        }
        let replaces =
            checked.check.replaces.as_ref().map_or("", |replaced| replaced.name.as_str());
        if expected.is_some_and(|expected| expected != replaces) {
            return Err(Error::new(
                AppError::PlanOutdated,
                "could not publish a package: the enabled package has changed",
            ));
        }
        Ok((cluster, checked))
    }
}

/// Checks the archive, both in isolation and against the cluster's packages.
async fn check_for_cluster(cluster: &Cluster, archive: Vec<u8>) -> Result<CheckedPackage> {
    // Unpacking and parsing take tens of milliseconds of CPU time.
    let result = tokio::task::spawn_blocking(move || check::check(&archive)).await;
    let mut checked =
        result.map_err(|error| Error::internal("could not check a package").with_source(error))?;
    let existing = cluster.packages().packages;
    let CheckedPackage { check, baselines, .. } = &mut checked;
    check.cluster = cluster.name().to_owned();
    if existing.iter().any(|row| row.name == check.name && row.state != PackageState::Gone) {
        check.errors.push(already_exists(&check.name));
    }
    let enabled = existing
        .into_iter()
        .find(|row| row.state == PackageState::Enabled && row.name != check.name);
    check.replaces = enabled.map(|row| PreviousPackage {
        name: row.name,
        users: row.users,
        missing_baselines: cluster
            .baselines()
            .into_iter()
            .filter(|baseline| !baselines.contains(baseline))
            .collect(),
    });
    Ok(checked)
}

fn already_exists(name: &str) -> PackageError {
    PackageError {
        file: "metadata.yaml".into(),
        kind: PackageErrorKind::Exists { name: name.to_owned() },
    }
}

fn check_failed(errors: Vec<PackageError>) -> Error {
    Error::new(
        AppError::InvalidPackage { errors },
        "could not publish a package: its check found errors",
    )
}

/// Maps the error of a create request, where a conflict can only mean that the name is taken.
fn map_create_error(cluster: &Cluster, name: &str, error: WriteError) -> Error {
    match error {
        WriteError::Conflict { .. } => check_failed(vec![already_exists(name)]).with_source(error),
        error => map_write_error(cluster, name, error),
    }
}
