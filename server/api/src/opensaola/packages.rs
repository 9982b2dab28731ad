//! Endpoints to publish and change OpenSaola packages.

use axum::{
    Json,
    extract::Request,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use menagerie_core::error::Error;
use menagerie_model::{error::AppError, opensaola::PackageAction};
use menagerie_service::opensaola::{self, ChangeOutcome, Confirmation, MAX_UPLOAD_BYTES};
use menagerie_wire::{ConfirmPackage, PackageChange, PackageChangeKind, PackageCheck};
use serde::Deserialize;
use utoipa::{IntoParams, ToSchema};

use crate::{
    actions::change_options::DryRunParams,
    caller::Caller,
    extract::{ApiJson, ApiPath, ApiQuery, read_bytes},
    problem::ApiError,
};

/// The path parameter that identifies a Kubernetes cluster.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct ClusterPath {
    /// The cluster's name in Menagerie's configuration.
    #[param(example = "alpha")]
    pub(crate) cluster: String,
}

/// The path parameters that identify a package and an action on it.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct PackageActionPath {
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
pub struct PublishParams {
    /// Return the validation result without publishing.
    #[serde(default)]
    #[param(nullable = false)]
    dry_run: bool,
    /// The reason for the audit log; at most 500 characters. Optional in a dry run.
    #[serde(default)]
    #[param(nullable = false, example = "CHG-1050: the newest package")]
    reason: String,
    /// The package to be replaced, as reported by a dry run. If set, the request fails unless it
    /// replaces exactly that package.
    #[param(nullable = false, example = "zookeeper-1.3.1-1.0.0")]
    replaces: Option<String>,
}

/// A binary archive. Generated clients send it as a file.
#[derive(ToSchema)]
#[schema(value_type = String, format = Binary)]
pub struct Archive(
    #[expect(dead_code, reason = "only for the OpenAPI document; the body is read as a stream")]
    Vec<u8>,
);

/// Publishes a package: a tar archive of at most 4 MiB, optionally compressed with gzip or zstd.
///
/// The whole archive is validated before it is passed to OpenSaola. The request returns once the
/// package is enabled, or after 30 s.
#[utoipa::path(
    post,
    path = "/clusters/{cluster}/packages",
    tag = "clusters",
    operation_id = "publishPackage",
    params(ClusterPath, PublishParams),
    request_body(
        content = inline(Archive),
        content_type = "application/octet-stream",
        description = "The archive."
    ),
    responses(
        (
            status = 200,
            body = PackageCheck,
            description = "The validation result, with `dryRun=true`."
        ),
        (status = 201, body = PackageChange, description = "The package is enabled."),
        (
            status = 202,
            body = PackageChange,
            description = "The package was written, but OpenSaola has not responded yet."
        )
    )
)]
pub(crate) async fn publish(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<ClusterPath>,
    ApiQuery(params): ApiQuery<PublishParams>,
    request: Request,
) -> Result<Response, ApiError> {
    services.opensaola().authorize_publish(&cx, &path.cluster)?;
    let archive = read_bytes(request, MAX_UPLOAD_BYTES).await?;
    if params.dry_run {
        return Ok(Json(PackageCheck::from(
            services.opensaola().check_package(&cx, &path.cluster, archive).await?.check,
        ))
        .into_response());
    }
    let (check, outcome) = services
        .opensaola()
        .publish_package(&cx, &path.cluster, archive, &params.reason, params.replaces.as_deref())
        .await?;
    let response = PackageChange::new(
        &path.cluster,
        &check.name,
        PackageChangeKind::Publish,
        outcome == ChangeOutcome::Done,
    );
    Ok((status_code(outcome, StatusCode::CREATED), Json(response)).into_response())
}

/// Enables, disables, removes or heals a package.
///
/// - `enable` has OpenSaola install it, which first uninstalls the currently enabled package.
/// - `disable` has OpenSaola remove the objects that it installed.
/// - `remove` deletes it.
/// - `heal` deletes a package that failed to install and enables the previous one.
///
/// A package that is still referenced cannot be disabled or removed.
#[utoipa::path(
    post,
    path = "/clusters/{cluster}/packages/{package}/{deed}",
    tag = "clusters",
    operation_id = "changePackage",
    params(PackageActionPath, DryRunParams),
    request_body = ConfirmPackage,
    responses(
        (
            status = 200,
            body = PackageChange,
            description = "The result, or the plan with `dryRun=true`."
        ),
        (
            status = 202,
            body = PackageChange,
            description = "The change was written, but OpenSaola has not responded yet."
        )
    )
)]
pub(crate) async fn change(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<PackageActionPath>,
    ApiQuery(params): ApiQuery<DryRunParams>,
    ApiJson(body): ApiJson<ConfirmPackage>,
) -> Result<Response, ApiError> {
    let unknown_action =
        || Error::new(AppError::NoPage, format!("unknown package action `{}`", path.deed));
    let action = path.deed.parse::<PackageAction>().map_err(|_| unknown_action())?;
    let request =
        opensaola::PackageRequest { cluster: &path.cluster, package: &path.package, action };
    if params.dry_run {
        return Ok(Json(PackageChange::from(
            services.opensaola().plan_package(&cx, request).await?,
        ))
        .into_response());
    }
    let confirmation = Confirmation {
        reason: &body.reason,
        reviewed_version: body.plan.as_deref(),
        typed_name: None,
    };
    let outcome = services.opensaola().change_package(&cx, request, confirmation).await?;
    let response = PackageChange::new(
        &path.cluster,
        &path.package,
        PackageChangeKind::Action(action),
        outcome == ChangeOutcome::Done,
    );
    Ok((status_code(outcome, StatusCode::OK), Json(response)).into_response())
}

pub(crate) const fn status_code(outcome: ChangeOutcome, on_success: StatusCode) -> StatusCode {
    match outcome {
        ChangeOutcome::Done => on_success,
        ChangeOutcome::Pending => StatusCode::ACCEPTED,
    }
}
