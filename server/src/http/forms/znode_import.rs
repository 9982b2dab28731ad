//! The form handler for importing znodes from a file.
//!
//! The file is uploaded once. The preview page embeds its content as text, so the import can be confirmed on any replica and without
//! scripts.

use std::{collections::HashSet, sync::Arc};

use axum::{
    Extension,
    body::Body,
    extract::{Path, Request, State},
    http::Method,
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::problem;
use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
    import_file,
    import_file::Limits,
};
use menagerie_model::{
    EnsembleName,
    action::create::{Field, FieldFault},
    znode::{
        ZnodePath,
        change::{FileFault, ZnodeFault},
        import::ImportFound,
    },
};
use menagerie_routes as routes;
use menagerie_service::{
    Services,
    znode::{FILE, Imported, Record, invalid, substitute_acl, substitute_hidden_digests},
};

use super::znodes::show_changed;
use crate::http::{AppState, multipart, ui};

const NAMED_SKIPPED: usize = 10;

/// The fields of the upload form and the confirmation form.
#[derive(Default)]
struct Sent {
    /// The file as JSON lines.
    lines: String,
    skipped: Vec<String>,
    to: String,
    /// Entries that replace hidden digests.
    acl: String,
    replace: bool,
    /// Set only by the confirmation form.
    reason: Option<String>,
    chosen: HashSet<ZnodePath>,
    only_chosen: bool,
}

/// Previews an uploaded file, or imports one that was previewed.
pub(crate) async fn import_znodes(
    State(state): State<AppState>,
    Extension(cx): Extension<OpContext>,
    Path(name): Path<EnsembleName>,
    request: Request,
) -> Response {
    let (mut parts, body) = request.into_parts();
    let mut reason = String::new();
    let mut counters_behind = Vec::new();
    let imported = async {
        state.services.open_import(&cx, &name)?;
        let sent = read(Request::from_parts(parts.clone(), body)).await?;
        sent.reason.as_deref().unwrap_or_default().clone_into(&mut reason);
        let records = records(&sent)?;
        let first = records.first().map_or_else(ZnodePath::root, |record| record.path.clone());
        let services = &state.services;
        let found = match (&sent.reason, sent.only_chosen) {
            (Some(reason), true) => {
                counters_behind = services.import_chosen(&cx, &name, (records, &sent.chosen), reason).await?;
                Ok(None)
            }
            (Some(reason), false) => {
                counters_behind = services.import_znodes(&cx, &name, records, (sent.replace, reason, false)).await?.counters_behind;
                Ok(None)
            }
            (None, _) => check(services, &cx, &name, records, sent).await.map(Some),
        };
        Ok((found?, first))
    };
    match imported.await {
        Ok((None, first)) => show_changed(&name, &first, &counters_behind),
        Ok((Some(found), _)) => {
            parts.method = Method::GET;
            parts.extensions.insert(found);
            ui::render(State(state), Request::from_parts(parts, Body::empty())).await
        }
        Err(error) => {
            let page = routes::import_znodes(&name).with_problem(&problem::log(error, &cx.request_id), &reason);
            Redirect::to(&page).into_response()
        }
    }
}

async fn check(services: &Arc<Services>, cx: &OpContext, name: &EnsembleName, records: Vec<Record>, sent: Sent) -> Result<ImportFound> {
    let Sent { lines, skipped, to, acl, replace, .. } = sent;
    let (rows, is_all) = services.compare_file(cx, name, &records).await?;
    let Imported { created, replaced, same, conflicts, counters_behind, .. } =
        services.import_znodes(cx, name, records, (replace, "", true)).await?;
    Ok(ImportFound { lines, to, acl, replace, created, replaced, same, conflicts, counters_behind, skipped, rows, is_all })
}

async fn read(request: Request) -> Result<Sent> {
    let mut sent = Sent::default();
    for (name, bytes) in multipart::fields(request).await? {
        let text = || String::from_utf8_lossy(&bytes).into_owned();
        match name.as_str() {
            "file" | "lines" => read_file(&bytes, &mut sent).map_err(|fault| wrong(FieldFault::Znode(fault)))?,
            "to" => sent.to = text(),
            "acl" => sent.acl = text(),
            "replace" => sent.replace = true,
            "on" => sent.chosen.extend(ZnodePath::parse_input(&text())),
            "only" => sent.only_chosen = true,
            "reason" => sent.reason = Some(text()),
            _ => {}
        }
    }
    if sent.lines.is_empty() { Err(wrong(FieldFault::Missing)) } else { Ok(sent) }
}

fn read_file(bytes: &[u8], sent: &mut Sent) -> std::result::Result<(), ZnodeFault> {
    // The confirmation form sends the lines back with CRLF, so allow for growth.
    let file = import_file::read(bytes, Limits { in_memory: FILE, total: 2 * FILE as u64 })?;
    sent.skipped = file.skipped.into_iter().take(NAMED_SKIPPED).collect();
    for znode in file.znodes {
        sent.lines.extend([znode?.to_string().as_str(), "\n"]);
        if sent.lines.len() > FILE {
            return Err(ZnodeFault::File(FileFault::TooLarge { most: FILE as u64 }));
        }
    }
    Ok(())
}

/// Parses the lines into records, and moves them below the target path if one is given.
fn records(sent: &Sent) -> Result<Vec<Record>> {
    let mut records = sent.lines.lines().map(|line| menagerie_api::record(line.parse().unwrap_or_default())).collect::<Result<Vec<_>>>()?;
    substitute_hidden_digests(&mut records, &substitute_acl(&sent.acl)?)?;
    if !sent.to.is_empty() {
        let to = ZnodePath::parse_input(&sent.to).map_err(|fault| invalid((Field::To, FieldFault::Znode(ZnodeFault::Path(fault)))))?;
        let from = records.first().map_or_else(ZnodePath::root, |record| record.path.clone());
        for record in &mut records {
            let outside = || FileFault::Outside { path: record.path.as_str().chars().take(100).collect() };
            record.path = record.path.moved(&from, &to).ok_or_else(|| wrong(FieldFault::Znode(ZnodeFault::File(outside()))))?;
        }
    }
    Ok(records)
}

fn wrong(fault: FieldFault) -> Error {
    invalid((Field::Data, fault))
}
