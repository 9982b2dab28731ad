//! Znodes from a file. It is uploaded once: what was checked goes on as text within the page, so that it can be confirmed at any replica and without scripts.

use std::{
    collections::HashSet,
    str::{self, Utf8Error},
    sync::Arc,
};

use app::{
    model::{
        EnsembleName,
        create::{Field, FieldFault},
        page::ImportFound,
        znode::ZnodePath,
        znode_change::ZnodeFault,
    },
    routes,
};
use axum::{
    Extension,
    body::Body,
    extract::{Path, Request, State},
    http::Method,
    response::{IntoResponse, Redirect, Response},
};

use super::znodes::show_changed;
use crate::{
    context::OpContext,
    error::{Error, Result},
    http::{AppState, api, multipart, problem, ui},
    service::{
        Services,
        znode::{FILE, Imported, Record, invalid},
    },
};

/// What both forms of the page send.
#[derive(Default)]
struct Sent {
    lines: String,
    to: String,
    replace: bool,
    /// Only with what was checked before.
    reason: Option<String>,
    chosen: HashSet<ZnodePath>,
    only_chosen: bool,
}

/// Checks a file, or imports one that was checked.
pub async fn import_znodes(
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
            (Some(reason), true) => services.import_chosen(&cx, &name, (records, &sent.chosen), reason).await.map(|()| None),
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
    let Sent { lines, to, replace, .. } = sent;
    let (rows, is_all) = services.compare_file(cx, name, &records).await?;
    let Imported { created, replaced, same, conflicts, counters_behind, .. } =
        services.import_znodes(cx, name, records, (replace, "", true)).await?;
    Ok(ImportFound { lines, to, replace, created, replaced, same, conflicts, counters_behind, rows, is_all })
}

async fn read(request: Request) -> Result<Sent> {
    let mut sent = Sent::default();
    for (name, bytes) in multipart::fields(request).await? {
        let text = || String::from_utf8_lossy(&bytes).into_owned();
        match name.as_str() {
            "file" | "lines" => sent.lines = str::from_utf8(&bytes).map_err(|error| no_text(&bytes, error))?.to_owned(),
            "to" => sent.to = text(),
            "replace" => sent.replace = true,
            "on" => sent.chosen.extend(ZnodePath::parse_input(&text())),
            "only" => sent.only_chosen = true,
            "reason" => sent.reason = Some(text()),
            _ => {}
        }
    }
    match sent.lines.len() {
        0 => Err(wrong(FieldFault::Missing)),
        length if length > FILE => Err(wrong(FieldFault::Znode(ZnodeFault::TooLong { bytes: length as u64, most: FILE as u64 }))),
        _ => Ok(sent),
    }
}

/// The znodes of the lines, below another path where one is given.
fn records(sent: &Sent) -> Result<Vec<Record>> {
    let mut records = api::records(&sent.lines)?;
    if !sent.to.is_empty() {
        let to = ZnodePath::parse_input(&sent.to).map_err(|fault| invalid((Field::To, FieldFault::Znode(ZnodeFault::Path(fault)))))?;
        let from = records.first().map_or_else(ZnodePath::root, |record| record.path.clone());
        for record in &mut records {
            record.path = record.path.moved(&from, &to).unwrap_or_else(|| record.path.clone());
        }
    }
    Ok(records)
}

fn wrong(fault: FieldFault) -> Error {
    invalid((Field::Data, fault))
}

fn no_text(bytes: &[u8], error: Utf8Error) -> Error {
    let line = bytes[..error.valid_up_to()].iter().filter(|byte| **byte == b'\n').count() as u32 + 1;
    wrong(FieldFault::Znode(ZnodeFault::Line { line, fault: None })).because(error)
}
