//! Endpoints to export subtrees as JSON Lines, and to upload and import znodes.

use std::time::Duration;

use axum::{
    Json,
    body::{Body, Bytes},
    http::{StatusCode, header},
    response::{IntoResponse, Response},
};
use futures::{
    StreamExt,
    stream::{self, BoxStream},
};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName,
    error::AppError,
    form_field::Field,
    znodes::{
        ZnodePath,
        change::{ImportFileError, ZnodeInputError},
    },
};
use menagerie_service::{
    Services,
    znodes::{ImportOptions, ImportSource, Outcome, parse_substitute_acl},
};
use menagerie_wire::{ChangeRequest, ImportZnodes, ZnodeRecord, ZnodeUpload, ZnodesImported};
use serde::Deserialize;
use tokio::time::timeout;
use tracing::error;
use utoipa::IntoParams;

use super::{
    convert::{describe_import, invalid_field, parse_counter, parse_znode},
    results::respond,
};
use crate::{
    actions::change_options::{ChangeParams, LongChangeParams, WaitParams},
    caller::{Caller, EnsemblePath},
    extract::{ApiJson, ApiQuery},
    problem::ApiError,
};

/// An upload that sends nothing for this long has failed.
const IDLE_TIMEOUT: Duration = Duration::from_secs(60);
/// A parsed znode takes many times the size of a short path, so a request with more than this many
/// goes through an upload.
const MAX_HELD_ZNODES: usize = 10_000;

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

/// The destination of an upload.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct UploadParams {
    /// The `under` that the import will have. Znodes that go below `znodes.secret` are then stored
    /// as secrets.
    #[param(nullable = false)]
    under: Option<String>,
}

/// Checks a file, and keeps its znodes for `importZnodes`.
///
/// The body is an export of Menagerie, ZooNavigator, zk-shell or zkui, which may be gzipped. Only
/// its account can use the upload, for a day or until an operation has imported it. An idempotency
/// key is ignored.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/uploads",
    tag = "znodes",
    operation_id = "uploadZnodes",
    params(EnsemblePath, UploadParams),
    request_body(content = String, content_type = "application/octet-stream"),
    responses((status = 201, body = ZnodeUpload))
)]
pub(crate) async fn upload(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<UploadParams>,
    body: Body,
) -> Result<(StatusCode, Json<ZnodeUpload>), ApiError> {
    let to = parse_under(params.under.as_deref())?;
    let content = read_chunks(body, IDLE_TIMEOUT);
    let stored = services.znodes().upload_file(&cx, &name, content, to).await?;
    let id = stored.id.to_string();
    Ok((
        StatusCode::CREATED,
        Json(ZnodeUpload { id, znodes: stored.znodes, skipped: stored.skipped }),
    ))
}

/// Yields a body, and fails if it breaks off or stalls.
fn read_chunks(body: Body, idle_timeout: Duration) -> BoxStream<'static, Result<Bytes>> {
    let chunks = stream::try_unfold(body.into_data_stream(), move |mut chunks| async move {
        match timeout(idle_timeout, chunks.next()).await {
            Ok(Some(Ok(chunk))) => Ok(Some((chunk, chunks))),
            Ok(None) => Ok(None),
            Ok(Some(Err(error))) => Err(cut_off().with_source(error)),
            Err(elapsed) => Err(cut_off().with_source(elapsed)),
        }
    });
    chunks.boxed()
}

fn cut_off() -> Error {
    invalid_field(Field::Data, ZnodeInputError::File(ImportFileError::Damaged))
}

/// Imports znodes, parents first. Existing znodes keep their data unless `replace` is set.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/import",
    tag = "znodes",
    operation_id = "importZnodes",
    params(EnsemblePath, ChangeParams, WaitParams),
    request_body = ImportZnodes,
    responses(
        (
            status = 200,
            body = ZnodesImported,
            description = "The result, or a preview with `dryRun=true`."
        ),
        (
            status = 202,
            body = ChangeRequest,
            description = "The change was filed as a request. Only with `wait`, the body can \
                instead be the `Operation` that is still running."
        )
    )
)]
pub(crate) async fn import(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<LongChangeParams>,
    ApiJson(body): ApiJson<ImportZnodes>,
) -> Result<Response, ApiError> {
    let cx = params.apply(cx)?;
    let has_znodes =
        body.upload.is_some() || body.znodes.as_ref().is_some_and(|znodes| !znodes.is_empty());
    // The counters follow the znodes, so this request must see their end.
    let may_end_early = cx.submit.accepts_request() || params.wait().is_some();
    if may_end_early && has_znodes && !body.counters.is_empty() {
        let reason = "one request can't hold both `znodes` and `counters`; set `sequence` on each \
            znode instead";
        return Err(bad_parameter("counters", reason).into());
    }
    let options = ImportOptions {
        to: parse_under(body.under.as_deref())?,
        substitute: parse_substitute_acl(&body.substitute_acl.join("\n"))?,
        replace: body.replace,
        only: None,
        without_undo: body.without_undo,
        reason: &body.reason,
        wait: params.wait(),
    };
    let counters = body.counters.into_iter().map(parse_counter).collect::<Result<Vec<_>>>()?;
    let source = match (body.znodes, body.upload) {
        (Some(znodes), None) => {
            to_source(&services, &cx, &name, znodes, options.to.clone()).await?
        }
        (None, Some(id)) => {
            ImportSource::Upload(services.znodes().get_upload(&cx, &name, &id).await?)
        }
        _ => return Err(bad_parameter("znodes", "give either `znodes` or `upload`").into()),
    };
    let outcome = if params.dry_run {
        Outcome::Done(services.znodes().preview_import(&cx, &name, source, options).await?)
    } else {
        services.znodes().import_znodes(&cx, &name, source, options).await?
    };
    let mut imported = match outcome {
        Outcome::Done(imported) => imported,
        open => return respond(&services, &cx, open.map(describe_import)).await,
    };
    let advanced = services
        .znodes()
        .import_counters(&cx, &name, counters, &body.reason, params.dry_run, params.wait())
        .await?;
    let outcome = advanced.map(|behind| {
        imported.counters_behind.extend(behind);
        describe_import(imported)
    });
    respond(&services, &cx, outcome).await
}

async fn to_source(
    services: &Services,
    cx: &RequestContext,
    name: &EnsembleName,
    znodes: Vec<ZnodeRecord>,
    to: Option<ZnodePath>,
) -> Result<ImportSource> {
    if znodes.len() <= MAX_HELD_ZNODES {
        let records = znodes.into_iter().map(|znode| parse_znode(&znode));
        return Ok(ImportSource::Records(records.collect::<Result<_>>()?));
    }
    let lines = stream::iter(znodes).map(to_line).boxed();
    Ok(ImportSource::Upload(services.znodes().upload_file(cx, name, lines, to).await?))
}

/// Turns a znode into a line of a file. Fails as it would in a small request.
fn to_line(znode: ZnodeRecord) -> Result<Bytes> {
    parse_znode(&znode)?;
    let text = znode.text.filter(|_| znode.base64.is_none());
    let mut line = serde_json::to_vec(&ZnodeRecord { text, first: false, last: false, ..znode })
        .map_err(|error| Error::internal("could not encode a znode").with_source(error))?;
    line.push(b'\n');
    Ok(line.into())
}

fn parse_under(under: Option<&str>) -> Result<Option<ZnodePath>> {
    let parsed = under.map(ZnodePath::parse_input).transpose();
    parsed.map_err(|error| invalid_field(Field::Path, ZnodeInputError::Path(error)))
}

fn bad_parameter(name: &str, reason: &str) -> Error {
    let kind = AppError::BadParameter { name: name.into(), reason: reason.into() };
    Error::new(kind, "could not read an import")
}

#[cfg(test)]
mod tests {
    use std::io;

    use super::*;

    #[tokio::test]
    async fn upload_fails_if_it_stalls_or_breaks_off() {
        let broken = stream::iter([Err(io::Error::other("reset"))]).boxed();
        for rest in [stream::pending::<io::Result<&str>>().boxed(), broken] {
            let body = Body::from_stream(stream::iter([Ok("a")]).chain(rest));
            let mut chunks = read_chunks(body, Duration::from_millis(5));
            assert!(chunks.next().await.is_some_and(|chunk| chunk.is_ok()));
            assert!(chunks.next().await.is_some_and(|chunk| chunk.is_err()));
        }
    }
}
