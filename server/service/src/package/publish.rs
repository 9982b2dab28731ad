//! Publishes packages. An archive reaches OpenSaola only after it passes every check.

use std::sync::Arc;

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{Cluster, WriteError};
use menagerie_model::{
    audit::AuditAction,
    error::AppError,
    package::{PackageCheck, PackageFault, PackageState, PackageWrong, PublishPage, Replaced, Reviewed},
};
use serde_json::json;

use super::{
    Settled, UPLOAD,
    check::{self, Checked},
    deed, refused, settle,
};
use crate::{Services, recorded::Change};

impl Services {
    /// Loads the publish page.
    pub fn get_publish(&self, cx: &OpContext, cluster: &str) -> Result<PublishPage> {
        let cluster = self.with_platform(cx, cluster)?;
        let namespace = cluster.packages().namespace;
        Ok(PublishPage { cluster: cluster.name().to_owned(), namespace, most: UPLOAD, reviewed: None })
    }

    /// Checks that the caller may publish to the cluster. Call this before reading the upload.
    pub fn may_publish(&self, cx: &OpContext, cluster: &str) -> Result<()> {
        self.with_platform(cx, cluster).map(drop)
    }

    /// Checks an archive without writing anything.
    pub async fn check_package(&self, cx: &OpContext, cluster: &str, archive: Vec<u8>) -> Result<Reviewed> {
        let Checked { check, archive, .. } = checked(self.with_platform(cx, cluster)?, archive).await?;
        let archive = if check.faults.is_empty() { URL_SAFE_NO_PAD.encode(archive) } else { String::new() };
        Ok(Reviewed { check, archive })
    }

    /// Publishes an archive. `expected` names the package that the user agreed to replace, and `None` accepts whichever is enabled.
    pub async fn publish_package(
        self: &Arc<Self>,
        cx: &OpContext,
        cluster: &str,
        archive: Vec<u8>,
        (reason, seen): (&str, Option<&str>),
    ) -> Result<(PackageCheck, Settled)> {
        let asked = self.clean(cx, cluster, archive, seen).await;
        let name = asked.as_ref().map_or("", |(_, checked)| checked.check.name.as_str());
        let about = json!({"cluster": cluster, "package": name});
        let refusal = Change { action: AuditAction::PublishPackage, reason, ensemble: None, about };
        let (cluster, Checked { check, archive, .. }) = self.refusal_recorded(cx, &refusal, asked).await?;
        let replaces = check.replaces.as_ref().map(|replaced| &replaced.name);
        let about =
            json!({"cluster": cluster.name(), "package": check.name, "bytes": check.packed, "sha256": check.sha256, "replaces": replaces});
        let sent = check.clone();
        let act = async move {
            let known = cluster.packages().packages;
            let failed: Vec<&str> = known.iter().filter(|row| row.is_retried).map(|row| row.name.as_str()).collect();
            deed::take_back(&cluster, &failed).await?;
            cluster.create_package(&sent, archive).await.map_err(|error| taken(&cluster, &sent.name, error))?;
            settle::installed(&cluster, &sent.name).await
        };
        let settled = self.recorded(cx, &Change { about, ..refusal }, act).await?;
        Ok((check, settled))
    }

    /// Checks that the archive has no errors and would replace the `expected` package.
    async fn clean(&self, cx: &OpContext, cluster: &str, archive: Vec<u8>, seen: Option<&str>) -> Result<(Arc<Cluster>, Checked)> {
        let cluster = self.with_platform(cx, cluster)?.clone();
        let checked = checked(&cluster, archive).await?;
        if !checked.check.faults.is_empty() {
            return Err(unclean(checked.check.faults));
        }
        let replaces = checked.check.replaces.as_ref().map_or("", |replaced| replaced.name.as_str());
        if seen.is_some_and(|seen| seen != replaces) {
            return Err(Error::new(AppError::PlanOutdated, "could not publish a package: the enabled package has changed"));
        }
        Ok((cluster, checked))
    }
}

/// Checks the archive, both in isolation and against the cluster's packages.
async fn checked(cluster: &Cluster, archive: Vec<u8>) -> Result<Checked> {
    // Unpacking and parsing take tens of milliseconds of CPU time.
    let checking = tokio::task::spawn_blocking(move || check::check(&archive)).await;
    let mut checked = checking.map_err(|error| Error::internal("could not check a package").because(error))?;
    let known = cluster.packages().packages;
    let Checked { check, baselines, .. } = &mut checked;
    check.cluster = cluster.name().to_owned();
    if known.iter().any(|row| row.name == check.name && row.state != PackageState::Gone) {
        check.faults.push(exists(&check.name));
    }
    let enabled = known.into_iter().find(|row| row.state == PackageState::Enabled && row.name != check.name);
    check.replaces = enabled.map(|row| Replaced {
        name: row.name,
        users: row.users,
        lacks: cluster.baselines().into_iter().filter(|baseline| !baselines.contains(baseline)).collect(),
    });
    Ok(checked)
}

fn exists(name: &str) -> PackageFault {
    PackageFault { file: "metadata.yaml".into(), wrong: PackageWrong::Exists { name: name.to_owned() } }
}

fn unclean(faults: Vec<PackageFault>) -> Error {
    Error::new(AppError::PackageFaults { faults }, "could not publish a package: its check found errors")
}

/// Maps the error of a create request, where a conflict can only mean that the name is taken.
fn taken(cluster: &Cluster, name: &str, error: WriteError) -> Error {
    match error {
        WriteError::Conflict { .. } => unclean(vec![exists(name)]).because(error),
        error => refused(cluster, name, error),
    }
}
