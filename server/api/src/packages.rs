//! Endpoints to publish and change OpenSaola packages.

use std::sync::Arc;

use axum::{
    Extension, Json,
    extract::{Request, State},
    http::StatusCode,
    response::{IntoResponse, Response},
};
use menagerie_core::{context::OpContext, error::Error};
use menagerie_model::{error::AppError, package::PackageDeed};
use menagerie_service::{
    Services, package,
    package::{Confirmed, Settled, UPLOAD},
};
use serde::Deserialize;
use utoipa::{IntoParams, ToSchema};

use super::{
    extract::{Asked, Body, Named, bytes},
    mode::Mode,
    wire::{PackageChange, PackageCheck},
};
use crate::problem::Refusal;

/// The path parameter that identifies a Kubernetes cluster.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct Where {
    /// The cluster's name in Menagerie's configuration.
    #[param(example = "alpha")]
    pub(super) cluster: String,
}

/// The path parameters that identify a package and an action on it.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct Address {
    /// The cluster's name in Menagerie's configuration.
    #[param(example = "alpha")]
    cluster: String,
    /// The name of the package and of its Secret.
    #[param(example = "zookeeper-1.3.1-1.0.0")]
    package: String,
    /// `enable`, `disable`, `remove` or `heal`.
    #[param(example = "disable")]
    deed: String,
}

/// Options for publishing a package.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[into_params(parameter_in = Query)]
pub struct Publishing {
    /// Return the validation result without publishing.
    #[serde(default)]
    #[param(nullable = false)]
    dry_run: bool,
    /// The reason for the audit log; at most 500 characters. Optional in a dry run.
    #[serde(default)]
    #[param(nullable = false, example = "CHG-1050: the newest package")]
    reason: String,
    /// The package to be replaced, as reported by a dry run. If set, the request fails unless it replaces exactly that package.
    #[param(nullable = false, example = "zookeeper-1.3.1-1.0.0")]
    replaces: Option<String>,
}

/// The confirmation of a change to a package or an operator.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"reason": "CHG-1051: replaced by a newer one", "plan": "84213"}))]
pub struct ConfirmPackage {
    /// The reason for the audit log; at most 500 characters. Optional in a dry run.
    #[serde(default)]
    #[schema(example = "CHG-1051: replaced by a newer one", nullable = false)]
    pub(super) reason: String,
    /// The `plan` value from a dry run. If set, the request fails if the plan has changed.
    pub(super) plan: Option<String>,
}

/// A binary archive. Generated clients send it as a file.
#[derive(ToSchema)]
#[schema(value_type = String, format = Binary)]
pub struct Archive(#[expect(dead_code, reason = "only for the OpenAPI document; the body is read as a stream")] Vec<u8>);

/// Publishes a package: a tar archive of at most 4 MiB, optionally compressed with gzip or zstd.
///
/// The whole archive is validated before it is passed to OpenSaola. The request returns once the package is enabled, or after 30 s.
#[utoipa::path(post, path = "/clusters/{cluster}/packages", tag = "clusters", operation_id = "publishPackage", params(Where, Publishing),
    request_body(content = inline(Archive), content_type = "application/octet-stream", description = "The archive."),
    responses((status = 200, body = PackageCheck, description = "The validation result, with `dryRun=true`."),
        (status = 201, body = PackageChange, description = "The package is enabled."),
        (status = 202, body = PackageChange, description = "The package was written, but OpenSaola has not responded yet.")))]
pub(super) async fn publish(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(place): Named<Where>,
    Asked(how): Asked<Publishing>,
    request: Request,
) -> Result<Response, Refusal> {
    services.may_publish(&cx, &place.cluster)?;
    let archive = bytes(request, UPLOAD).await?;
    if how.dry_run {
        return Ok(Json(PackageCheck::from(services.check_package(&cx, &place.cluster, archive).await?.check)).into_response());
    }
    let confirmed = (how.reason.as_str(), how.replaces.as_deref());
    let (check, settled) = services.publish_package(&cx, &place.cluster, archive, confirmed).await?;
    let answer = PackageChange::of(&place.cluster, &check.name, "publish", settled == Settled::Done);
    Ok((status(settled, StatusCode::CREATED), Json(answer)).into_response())
}

/// Enables, disables, removes or heals a package.
///
/// - `enable` has OpenSaola install it, which first uninstalls the currently enabled package.
/// - `disable` has OpenSaola remove the objects that it installed.
/// - `remove` deletes it.
/// - `heal` deletes a package that failed to install and enables the previous one.
///
/// A package that is still referenced cannot be disabled or removed.
#[utoipa::path(post, path = "/clusters/{cluster}/packages/{package}/{deed}", tag = "clusters", operation_id = "changePackage",
    params(Address, Mode), request_body = ConfirmPackage,
    responses((status = 200, body = PackageChange, description = "The result, or the plan with `dryRun=true`."),
        (status = 202, body = PackageChange, description = "The change was written, but OpenSaola has not responded yet.")))]
pub(super) async fn change(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    Body(confirm): Body<ConfirmPackage>,
) -> Result<Response, Refusal> {
    let none = || Error::new(AppError::NoPage, format!("unknown package action `{}`", address.deed));
    let deed = PackageDeed::from_key(&address.deed).ok_or_else(none)?;
    let asked = package::Asked { cluster: &address.cluster, package: &address.package, deed };
    if mode.dry_run {
        return Ok(Json(PackageChange::from(services.plan_package(&cx, asked).await?)).into_response());
    }
    let confirmed = Confirmed { reason: &confirm.reason, seen: confirm.plan.as_deref(), typed: None };
    let settled = services.change_package(&cx, asked, confirmed).await?;
    let answer = PackageChange::of(&address.cluster, &address.package, deed.key(), settled == Settled::Done);
    Ok((status(settled, StatusCode::OK), Json(answer)).into_response())
}

pub(super) const fn status(settled: Settled, done: StatusCode) -> StatusCode {
    match settled {
        Settled::Done => done,
        Settled::Waiting => StatusCode::ACCEPTED,
    }
}
