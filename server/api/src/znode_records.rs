//! Endpoints to export subtrees as JSON Lines and to import them in batches.

use std::sync::Arc;

use axum::{
    Extension, Json,
    body::Body as Bytes,
    extract::State,
    http::header,
    response::{IntoResponse, Response},
};
use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{
    action::create::Field,
    znode::change::{FileFault, ZnodeFault},
};
use menagerie_service::{
    Services,
    znode::{Record, substitute_acl, substitute_hidden_digests},
};
use serde::Deserialize;
use tracing::error;
use utoipa::IntoParams;

use super::{
    ensembles::Address,
    extract::{Asked, Body, Named},
    mode::Mode,
    wire::{ImportZnodes, ZnodeCounter, ZnodeRecord, ZnodesImported, wrong},
};
use crate::problem::Refusal;

/// The subtree to export, and the position to resume from.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Tree {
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
/// If a read fails, the connection is aborted. Resume with `after`.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/znode/export", tag = "znodes", operation_id = "exportZnodes", params(Address, Tree),
    responses((status = 200, content_type = "text/plain", body = String)))]
pub(super) async fn export(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(tree): Asked<Tree>,
) -> Result<Response, Refusal> {
    let mut export = services.export_znodes(&cx, &address.into(), &tree.path, &tree.after).await?;
    // Read the first batch before sending anything, so that a failure can still become an error response.
    let first = export.next(&services, &cx).await?.unwrap_or_default();
    let pieces = async_stream::stream! {
        let text = |records: Vec<Record>| records.iter().map(Record::line).collect::<String>();
        yield Ok::<_, Error>(text(first));
        while let Some(piece) = export.next(&services, &cx).await.transpose() {
            match piece {
                Ok(records) => yield Ok(text(records)),
                Err(refused) => {
                    error!(request.id = cx.request_id, error = refused.chain(), "could not finish a znode export");
                    yield Err(refused);
                    break;
                }
            }
        }
    };
    let headers =
        [(header::CONTENT_TYPE, "text/plain; charset=utf-8"), (header::CONTENT_DISPOSITION, "attachment; filename=\"znodes.jsonl\"")];
    Ok((headers, Bytes::from_stream(pieces)).into_response())
}

/// Parses one znode of an imported file.
pub fn record(znode: serde_json::Value) -> Result<Record> {
    let unknown = |error| wrong(Field::Data, ZnodeFault::File(FileFault::Unknown)).because(error);
    serde_json::from_value::<ZnodeRecord>(znode).map_err(unknown)?.read()
}

/// Imports znodes, parents first. Existing znodes keep their data unless `replace` is set.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/znode/import", tag = "znodes", operation_id = "importZnodes", params(Address, Mode),
    request_body = ImportZnodes, responses((status = 200, body = ZnodesImported, description = "The result, or a preview with `dryRun=true`.")))]
pub(super) async fn import(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    Body(body): Body<ImportZnodes>,
) -> Result<Json<ZnodesImported>, Refusal> {
    let mut records = body.znodes.into_iter().map(ZnodeRecord::read).collect::<Result<Vec<_>>>()?;
    substitute_hidden_digests(&mut records, &substitute_acl(&body.substitute_acl.join("\n"))?)?;
    let wanted = (body.replace, body.reason.as_str(), mode.dry_run);
    let counters = body.counters.into_iter().map(ZnodeCounter::read).collect::<Result<Vec<_>>>()?;
    let name = address.into();
    let mut imported = services.import_znodes(&cx, &name, records, wanted).await?;
    imported.counters_behind.extend(services.import_counters(&cx, &name, counters, &body.reason, mode.dry_run).await?);
    Ok(Json(imported.into()))
}
