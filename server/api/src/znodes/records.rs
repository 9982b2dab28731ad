//! Endpoints to export subtrees as JSON Lines and to import them in batches.

use axum::{
    Json,
    body::Body,
    http::header,
    response::{IntoResponse, Response},
};
use menagerie_core::error::{Error, Result};
use menagerie_model::{
    error::AppError,
    form_field::Field,
    znodes::change::{ImportFileError, ZnodeInputError},
};
use menagerie_service::znodes::{
    ImportOptions, Record, parse_substitute_acl, substitute_hidden_digests,
};
use menagerie_view::requests::page::Submitted;
use menagerie_wire::{ChangeRequest, ImportZnodes, ZnodesImported};
use serde::Deserialize;
use tracing::error;
use utoipa::IntoParams;

use super::convert::{describe_import, invalid_field, parse_counter, parse_znode};
use crate::{
    actions::change_options::ChangeParams,
    caller::{Caller, EnsemblePath},
    extract::{ApiJson, ApiQuery},
    problem::ApiError,
    requests::respond_requested,
};

/// The subtree to export, and the position to resume from.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ExportParams {
    /// The subtree's root.
    #[serde(default)]
    #[param(nullable = false)]
    path: String,
    /// The last path received, to resume an interrupted export.
    #[serde(default)]
    #[param(nullable = false)]
    after: String,
}

/// Exports a subtree without its ephemeral znodes, one `ZnodeRecord` per line, parents first.
///
/// It is whole only if its last line has `last`. If a read fails, the connection is aborted. Resume
/// with `after`: the response then continues the export, or names what stops it.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/export",
    tag = "znodes",
    operation_id = "exportZnodes",
    params(EnsemblePath, ExportParams),
    responses((status = 200, content_type = "text/plain", body = String))
)]
pub(crate) async fn export(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ExportParams>,
) -> Result<Response, ApiError> {
    let mut export =
        services.znodes().export_znodes(&cx, &name, &params.path, &params.after).await?;
    // Read the first batch before sending anything, so that a failure can still become an error
    // response.
    let first = export.next_lines(services.znodes(), &cx).await?.unwrap_or_default();
    let chunks = async_stream::stream! {
        yield Ok::<_, Error>(first);
        while let Some(batch) = export.next_lines(services.znodes(), &cx).await.transpose() {
            match batch {
                Ok(lines) => yield Ok(lines),
                Err(error) => {
                    error!(
                        request.id = cx.request_id,
                        error = error.chain(),
                        "could not finish a znode export"
                    );
                    yield Err(error);
                    break;
                }
            }
        }
    };
    let headers = [
        (header::CONTENT_TYPE, "text/plain; charset=utf-8"),
        (header::CONTENT_DISPOSITION, "attachment; filename=\"znodes.jsonl\""),
    ];
    Ok((headers, Body::from_stream(chunks)).into_response())
}

/// Parses one znode of an imported file.
pub fn parse_record(znode: serde_json::Value) -> Result<Record> {
    let unknown_format = |error| {
        invalid_field(Field::Data, ZnodeInputError::File(ImportFileError::Unknown))
            .with_source(error)
    };
    parse_znode(serde_json::from_value(znode).map_err(unknown_format)?)
}

/// Imports znodes, parents first. Existing znodes keep their data unless `replace` is set.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/import",
    tag = "znodes",
    operation_id = "importZnodes",
    params(EnsemblePath, ChangeParams),
    request_body = ImportZnodes,
    responses(
        (
            status = 200,
            body = ZnodesImported,
            description = "The result, or a preview with `dryRun=true`."
        ),
        (status = 202, body = ChangeRequest, description = "The change was filed as a request.")
    )
)]
pub(crate) async fn import(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    ApiJson(body): ApiJson<ImportZnodes>,
) -> Result<Response, ApiError> {
    let cx = params.apply(cx)?;
    if cx.submit.accepts_request() && !body.znodes.is_empty() && !body.counters.is_empty() {
        let reason = "one request can't hold both `znodes` and `counters`; set `sequence` on each \
            znode instead"
            .into();
        return Err(Error::new(
            AppError::BadParameter { name: "counters".into(), reason },
            "could not request an import",
        )
        .into());
    }
    let mut records = body.znodes.into_iter().map(parse_znode).collect::<Result<Vec<_>>>()?;
    substitute_hidden_digests(
        &mut records,
        &parse_substitute_acl(&body.substitute_acl.join("\n"))?,
    )?;
    let options =
        ImportOptions { replace: body.replace, reason: &body.reason, dry_run: params.dry_run };
    let counters = body.counters.into_iter().map(parse_counter).collect::<Result<Vec<_>>>()?;
    let mut imported = match services.znodes().import_znodes(&cx, &name, records, options).await? {
        Submitted::Started(imported) => imported,
        Submitted::Requested(id) => return respond_requested(&services, &cx, &id).await,
    };
    match services
        .znodes()
        .import_counters(&cx, &name, counters, &body.reason, params.dry_run)
        .await?
    {
        Submitted::Started(behind) => imported.counters_behind.extend(behind),
        Submitted::Requested(id) => return respond_requested(&services, &cx, &id).await,
    }
    Ok(Json(describe_import(imported)).into_response())
}
