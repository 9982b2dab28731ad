//! The page and the form handler for importing znodes from a file or a backup.
//!
//! Either becomes an upload, whose ID the forms pass on. A form leads to a URL with all its input,
//! with two exceptions, in which the response is the page. ACL entries that come with a file may
//! hold digests. The ticks of a refused confirmation may be too many for a URL.

mod form;

use std::time::Duration;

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
};
use menagerie_i18n::Messages;
use menagerie_model::{
    EnsembleName,
    error::AppError,
    form_field::{Field, FieldError},
    znodes::{
        PathError, ZnodePath,
        change::{ImportFileError, ZnodeBlocker, ZnodeInputError},
    },
};
use menagerie_routes as routes;
use menagerie_service::{
    Services,
    znodes::{
        ImportDifferences, ImportOptions, ImportSource, Outcome, Upload, invalid,
        parse_substitute_acl,
    },
};
use menagerie_view::{
    backups::restore::BringBackQuery,
    znodes::{
        change::reply::RejectionCause,
        import::{ImportPage, ImportPreview, ImportProblem, ImportRejection},
    },
};

use self::form::ImportForm;
use super::{
    OPERATION_WAIT, redirect_to_operation, redirect_to_request, redirect_to_znode, reply_rejected,
    wants_reply,
};
use crate::http::{AppState, forms::submit::submit_context, language, ui};

const PREVIEW_TIMEOUT: Duration = Duration::from_secs(30);

/// The input from which the page is rendered.
#[derive(Clone, Debug)]
pub struct PostedImport {
    pub query: BringBackQuery,
    pub rejection: Option<ImportRejection>,
}

/// Stores a file and leads to its preview, or imports an upload. A script that sends the file gets
/// the upload's ID instead.
pub(crate) async fn import_znodes(
    State(state): State<AppState>,
    Extension(cx): Extension<RequestContext>,
    EnsemblePath(name): EnsemblePath,
    Query(url): Query<BringBackQuery>,
    request: Request,
) -> Response {
    let (mut parts, body) = request.into_parts();
    let mut form = ImportForm::new(url);
    let request = Request::from_parts(parts.clone(), body);
    let problem = match Box::pin(submit(&state.services, &cx, &name, &mut form, request)).await {
        Ok(Some(response)) => return response,
        Ok(None) => None,
        Err(error) => Some(problem::log(error, &cx.request_id)),
    };
    let ImportForm { query, reason, selected, without_undo, submit, .. } = form;
    if wants_reply(&parts.headers) {
        return match problem {
            Some(error) => reply_rejected(&parts.headers, &error, RejectionCause::Other, None),
            None => query.upload.into_response(),
        };
    }
    let reason = reason.unwrap_or_default();
    let has_refused_ticks = problem.is_some() && (without_undo || !selected.is_empty());
    if has_refused_ticks || (query.is_file() && !query.acl.is_empty()) {
        let routes::SubmitForm { start_at, start_zone, emergency } = submit;
        let text = Messages::for_language(language::from_headers(&parts.headers));
        let rejection = problem.map(|error| ImportRejection {
            problem: describe(text, &error),
            selected,
            without_undo,
            reason,
            start_at,
            start_zone,
            emergency,
        });
        parts.method = Method::GET;
        parts.extensions.insert(PostedImport { query, rejection });
        return ui::render(State(state), Request::from_parts(parts, Body::empty())).await;
    }
    let page = routes::bring_back(&name, &query);
    let page = match problem {
        Some(error) => submit.append_to(page.with_problem(&error, &reason)),
        None => page.to_string(),
    };
    Redirect::to(&page).into_response()
}

/// Reads the form, and imports if it is the confirmation. Otherwise it returns `None`.
async fn submit(
    services: &Services,
    cx: &RequestContext,
    name: &EnsembleName,
    form: &mut ImportForm,
    request: Request,
) -> Result<Option<Response>> {
    services.znodes().import_limit(cx, name)?;
    form.read(services, cx, name, request).await?;
    if form.query.upload.is_empty() {
        return Err(invalid((Field::Data, FieldError::Missing)));
    }
    let Some(reason) = form.reason.as_deref() else { return Ok(None) };
    let upload = services.znodes().get_upload(cx, name, &form.query.upload).await?;
    let options = ImportOptions {
        only: if form.only_selected { Some(parse_selection(&form.selected)?) } else { None },
        without_undo: form.without_undo,
        reason,
        ..parse_options(&form.query, OPERATION_WAIT)?
    };
    let first = options.to.clone().unwrap_or_else(|| upload.first.clone());
    let cx = submit_context(cx, &form.submit)?;
    let source = ImportSource::Upload(upload);
    Ok(Some(match services.znodes().import_znodes(&cx, name, source, options).await? {
        Outcome::Done(imported) => redirect_to_znode(name, &first, &imported.counters_behind),
        Outcome::Running(id) => redirect_to_operation(&id),
        Outcome::Requested(id) => redirect_to_request(&id),
    }))
}

/// Loads the page. A failed preview is a part of it, so that its forms keep the upload.
pub(crate) async fn load_page(
    services: &Services,
    cx: &RequestContext,
    name: &EnsembleName,
    text: &Messages,
    PostedImport { mut query, rejection }: PostedImport,
) -> Result<ImportPage> {
    let max_bytes = services.znodes().import_limit(cx, name)?;
    let (preview, problem) = match preview(services, cx, name, &mut query).await {
        Ok(preview) => (preview, None),
        Err(error) => (None, Some(describe(text, &problem::log(error, &cx.request_id)))),
    };
    Ok(ImportPage { ensemble: name.clone(), max_bytes, query, preview, problem, rejection })
}

fn describe(text: &Messages, error: &AppError) -> ImportProblem {
    let description = (text.problem.describe)(error);
    ImportProblem {
        message: description.message,
        advice: description.advice,
        status: error.status(),
        lacks_undo: matches!(
            error,
            AppError::ZnodeBlocked { blocker: ZnodeBlocker::NoUndo(_), .. }
        ),
    }
}

async fn preview(
    services: &Services,
    cx: &RequestContext,
    name: &EnsembleName,
    query: &mut BringBackQuery,
) -> Result<Option<ImportPreview>> {
    if query.is_file() && query.upload.is_empty() {
        return Ok(None);
    }
    let options = parse_options(query, PREVIEW_TIMEOUT)?;
    let upload = open_upload(services, cx, name, query).await?;
    let skipped = upload.skipped.clone();
    let ImportDifferences { summary, rows, is_complete } =
        services.znodes().compare_upload(cx, name, upload, options).await?;
    let policy = services.znodes().import_decision(cx, name).await?;
    Ok(Some(ImportPreview {
        created: summary.created,
        replaced: summary.replaced,
        same: summary.unchanged,
        conflicts: summary.conflicts,
        is_partial: summary.is_partial,
        no_undo: summary.no_undo,
        counters_behind: summary.counters_behind,
        skipped,
        rows,
        is_complete,
        reason_prompt: services.znodes().reason_prompt(cx, name, policy.as_ref()).await,
        policy,
    }))
}

/// Returns the query's upload. Reads a backup into a new one if that holds something else or has
/// expired, and notes it in the query.
async fn open_upload(
    services: &Services,
    cx: &RequestContext,
    name: &EnsembleName,
    query: &mut BringBackQuery,
) -> Result<Upload> {
    if query.is_file() || query.read == query.source_key() {
        match services.znodes().get_upload(cx, name, &query.upload).await {
            Err(Error { kind: AppError::Invalid { .. }, .. }) => query.upload.clear(),
            found => return found,
        }
    }
    if query.is_file() {
        let expired = ZnodeInputError::File(ImportFileError::Expired);
        return Err(invalid((Field::Data, FieldError::Znode(expired))));
    }
    let upload = services.backups().upload_backed_up_subtree(cx, name, query).await?;
    query.upload = upload.id.to_string();
    query.read = query.source_key();
    Ok(upload)
}

fn parse_options(query: &BringBackQuery, wait: Duration) -> Result<ImportOptions<'static>> {
    let to = if query.is_file() { query.to.as_str() } else { query.to.trim() };
    let to = (!to.is_empty()).then(|| ZnodePath::parse_input(to)).transpose();
    Ok(ImportOptions {
        to: to.map_err(|error| invalid_path(Field::To, error))?,
        substitute: parse_substitute_acl(&query.acl)?,
        replace: query.replace,
        wait: Some(wait),
        ..ImportOptions::default()
    })
}

fn parse_selection(paths: &[String]) -> Result<Vec<ZnodePath>> {
    if paths.is_empty() {
        return Err(invalid((Field::Path, FieldError::Missing)));
    }
    paths
        .iter()
        .map(|path| {
            ZnodePath::parse_exported(path).map_err(|error| invalid_path(Field::Path, error))
        })
        .collect()
}

fn invalid_path(field: Field, error: PathError) -> Error {
    invalid((field, FieldError::Znode(ZnodeInputError::Path(error))))
}
