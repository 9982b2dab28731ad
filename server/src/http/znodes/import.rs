//! The form handler for importing znodes from a file or a backup.
//!
//! The file is uploaded once. The preview page embeds its content as text, so the import can be
//! confirmed on any replica and without scripts.

use std::collections::HashSet;

use axum::{
    Extension,
    body::Body,
    extract::{Query, Request, State},
    http::Method,
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::{caller::EnsemblePath, problem};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
    import_file::{self, Limits},
};
use menagerie_model::{
    EnsembleName,
    form_field::{Field, FieldError},
    znodes::{
        ZnodePath,
        change::{ImportFileError, ZnodeInputError},
    },
};
use menagerie_routes as routes;
use menagerie_service::{
    Services,
    znodes::{
        ImportOptions, ImportSummary, MAX_IMPORT_FILE_BYTES, Record, invalid, parse_substitute_acl,
        substitute_hidden_digests,
    },
};
use menagerie_view::{
    backups::restore::BringBackQuery, requests::page::Submitted, znodes::import::ImportPreview,
};

use super::{redirect_to_request, redirect_to_znode};
use crate::http::{AppState, forms::submit::submit_context, multipart, ui};

const MAX_LISTED_SKIPPED: usize = 10;

/// The fields of the upload form and the confirmation form.
#[derive(Default)]
struct ImportForm {
    /// The file as JSON lines.
    lines: String,
    skipped: Vec<String>,
    to: String,
    /// Entries that replace hidden digests.
    acl: String,
    replace: bool,
    /// Set only by the confirmation form.
    reason: Option<String>,
    selected: HashSet<ZnodePath>,
    only_selected: bool,
    submit: routes::SubmitForm,
}

/// Previews an uploaded file, or imports one that was previewed.
pub(crate) async fn import_znodes(
    State(state): State<AppState>,
    Extension(cx): Extension<RequestContext>,
    EnsemblePath(name): EnsemblePath,
    Query(subtree): Query<BringBackQuery>,
    request: Request,
) -> Response {
    let (mut parts, body) = request.into_parts();
    let mut reason = String::new();
    let response = async {
        state.services.znodes().open_import(&cx, &name)?;
        let form = read_form(Request::from_parts(parts.clone(), body)).await?;
        form.reason.as_deref().unwrap_or_default().clone_into(&mut reason);
        let records = parse_records(&form)?;
        let first = records.first().map_or_else(ZnodePath::root, |record| record.path.clone());
        let services = &state.services;
        if form.reason.is_none() {
            let preview = preview_import(services, &cx, &name, records, form).await?;
            parts.method = Method::GET;
            parts.extensions.insert(preview);
            return Ok(
                ui::render(State(state.clone()), Request::from_parts(parts, Body::empty())).await
            );
        }
        let cx = submit_context(&cx, &form.submit)?;
        let submitted = if form.only_selected {
            services.znodes().import_selected(&cx, &name, records, &form.selected, &reason).await?
        } else {
            services
                .znodes()
                .import_znodes(
                    &cx,
                    &name,
                    records,
                    ImportOptions { replace: form.replace, reason: &reason, dry_run: false },
                )
                .await?
        };
        Ok(match submitted {
            Submitted::Started(imported) => {
                redirect_to_znode(&name, &first, &imported.counters_behind)
            }
            Submitted::Requested(id) => redirect_to_request(&id),
        })
    };
    let response: Result<Response> = response.await;
    response.unwrap_or_else(|error| {
        // A subtree is previewed again, so that the user can retry.
        let page = routes::bring_back(&name, &subtree)
            .with_problem(&problem::log(error, &cx.request_id), &reason);
        Redirect::to(&page).into_response()
    })
}

/// Previews the import of a subtree from a backup.
pub(crate) async fn preview_bring_back(
    services: &Services,
    cx: &RequestContext,
    name: &EnsembleName,
    subtree: BringBackQuery,
) -> Result<ImportPreview> {
    let lines = services.backups().read_backed_up_subtree(cx, name, &subtree).await?;
    let mut form = ImportForm {
        to: subtree.to.trim().to_owned(),
        acl: subtree.acl,
        replace: subtree.replace,
        ..ImportForm::default()
    };
    read_file(lines.as_bytes(), &mut form)
        .map_err(|error| invalid_data(FieldError::Znode(error)))?;
    preview_import(services, cx, name, parse_records(&form)?, form).await
}

async fn preview_import(
    services: &Services,
    cx: &RequestContext,
    name: &EnsembleName,
    records: Vec<Record>,
    form: ImportForm,
) -> Result<ImportPreview> {
    let ImportForm { lines, skipped, to, acl, replace, .. } = form;
    let (rows, is_complete) = services.znodes().compare_file(cx, name, &records).await?;
    let ImportSummary { created, replaced, unchanged, conflicts, counters_behind, .. } = services
        .znodes()
        .import_znodes(cx, name, records, ImportOptions { replace, reason: "", dry_run: true })
        .await?
        .started()
        .unwrap_or_default();
    let policy = services.znodes().import_decision(cx, name).await?;
    Ok(ImportPreview {
        lines,
        to,
        acl,
        replace,
        created,
        replaced,
        same: unchanged,
        conflicts,
        counters_behind,
        skipped,
        rows,
        is_complete,
        reason_prompt: services.znodes().reason_prompt(cx, name, policy.as_ref()).await,
        policy,
    })
}

async fn read_form(request: Request) -> Result<ImportForm> {
    let mut form = ImportForm::default();
    for (name, bytes) in multipart::fields(request).await? {
        let text = || String::from_utf8_lossy(&bytes).into_owned();
        match name.as_str() {
            "file" | "lines" => read_file(&bytes, &mut form)
                .map_err(|error| invalid_data(FieldError::Znode(error)))?,
            "to" => form.to = text(),
            "acl" => form.acl = text(),
            "replace" => form.replace = true,
            "on" => form.selected.extend(ZnodePath::parse_input(&text())),
            "only" => form.only_selected = true,
            "reason" => form.reason = Some(text()),
            "start_at" => form.submit.start_at = text(),
            "start_zone" => form.submit.start_zone = text(),
            "emergency" => form.submit.emergency = text(),
            _ => {}
        }
    }
    if form.lines.is_empty() { Err(invalid_data(FieldError::Missing)) } else { Ok(form) }
}

fn read_file(bytes: &[u8], form: &mut ImportForm) -> std::result::Result<(), ZnodeInputError> {
    // The confirmation form sends the lines back with CRLF, so allow for growth.
    let file = import_file::read(
        bytes,
        Limits { in_memory: MAX_IMPORT_FILE_BYTES, total: 2 * MAX_IMPORT_FILE_BYTES as u64 },
    )?;
    form.skipped = file.skipped.into_iter().take(MAX_LISTED_SKIPPED).collect();
    for znode in file.znodes {
        form.lines.extend([znode?.to_string().as_str(), "\n"]);
        if form.lines.len() > MAX_IMPORT_FILE_BYTES {
            return Err(ZnodeInputError::File(ImportFileError::TooLarge {
                max: MAX_IMPORT_FILE_BYTES as u64,
            }));
        }
    }
    Ok(())
}

/// Parses the lines into records, and moves them below the target path if one is given.
fn parse_records(form: &ImportForm) -> Result<Vec<Record>> {
    let mut records = form
        .lines
        .lines()
        .map(|line| menagerie_api::parse_record(line.parse().unwrap_or_default()))
        .collect::<Result<Vec<_>>>()?;
    substitute_hidden_digests(&mut records, &parse_substitute_acl(&form.acl)?)?;
    if !form.to.is_empty() {
        let to = ZnodePath::parse_input(&form.to).map_err(|error| {
            invalid((Field::To, FieldError::Znode(ZnodeInputError::Path(error))))
        })?;
        let from = records.first().map_or_else(ZnodePath::root, |record| record.path.clone());
        for record in &mut records {
            let outside = || ImportFileError::Outside {
                path: record.path.as_str().chars().take(100).collect(),
            };
            record.path = record
                .path
                .rebase(&from, &to)
                .ok_or_else(|| invalid_data(FieldError::Znode(ZnodeInputError::File(outside()))))?;
        }
    }
    Ok(records)
}

fn invalid_data(error: FieldError) -> Error {
    invalid((Field::Data, error))
}
