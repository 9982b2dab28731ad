//! Form handlers that change znodes.
//!
//! The input may be a megabyte, too much for a URL. A failure therefore renders the page directly,
//! with the input filled in. The explorer posts the same forms in the background, and asks for a
//! [`ZnodeReply`] instead.

pub(super) mod export;
pub(super) mod import;
mod posted_form;

use std::time::Duration;

use axum::{
    Extension, Json,
    body::Body,
    extract::{Request, State},
    http::{HeaderMap, Method, StatusCode, header},
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::{
    caller::{Caller, EnsemblePath, EnsemblePathWith},
    problem::{self, problem},
};
use menagerie_core::{context::RequestContext, error::LogError};
use menagerie_i18n::Messages;
use menagerie_model::{
    EnsembleName, OperationId,
    error::AppError,
    requests::RequestId,
    znodes::{Acl, ZnodePath, change::ZnodeBlocker},
};
use menagerie_routes as routes;
use menagerie_service::znodes::{AppliedChange, Confirmation, Outcome, invalid};
use menagerie_view::znodes::{
    change::{
        action::ZnodeAction,
        form::ZnodeForm,
        reply::{AppliedReply, RejectionCause, ZnodeReply},
    },
    compare::CompareQuery,
    page::ZnodeChangePage,
};

use self::posted_form::{PostedForm, read_form};
use super::forms::{
    form_field,
    submit::{WithSubmit, submit_context},
};
use crate::http::{AppState, language, ui};

/// How long a form waits for an operation, before it leads to the operation's page.
const OPERATION_WAIT: Duration = Duration::from_secs(10);

/// A rejected form and its error, used to render the form's page again.
#[derive(Clone, Debug)]
pub struct RejectedForm {
    pub form: ZnodeForm,
    pub problem: AppError,
}

pub(crate) async fn change_znode(
    State(state): State<AppState>,
    Extension(cx): Extension<RequestContext>,
    EnsemblePathWith(name, action): EnsemblePathWith<String>,
    request: Request,
) -> Response {
    let Ok(action) = action.parse::<ZnodeAction>() else { return problem(&AppError::NoPage) };
    let (mut parts, body) = request.into_parts();
    let PostedForm { mut form, original, login, file } =
        match read_form(Request::from_parts(parts.clone(), body)).await {
            Ok(parsed) => parsed,
            Err(error) => return problem(&problem::log(error, &cx.request_id)),
        };
    if action == ZnodeAction::Clear && form.needs_preview() {
        return Redirect::to(&routes::clear_znode(&name, &form).to_string()).into_response();
    }
    let login = login.to_entry();
    if let Ok(Some(entry)) = &login {
        add_entry(&mut form.acl, entry);
    }
    let changed = async {
        login?;
        let mut edited = form.clone();
        // A dialog takes a newer version once it has shown the other change. An ACL for a whole
        // subtree applies as it was entered.
        let has_newer_version =
            original.get("version").is_some_and(|version| version != form.version);
        if has_newer_version && !form.recursive {
            let blank = ZnodeForm { path: form.path.clone(), ..ZnodeForm::default() };
            let current =
                state.services.znodes().plan_znode_change(&cx, &name, action, blank, None).await?;
            edited = edited.rebase(&original, &current.form);
        }
        let change = edited.to_change(action, file).map_err(invalid)?;
        let needs_undo = form.undoable && !form.without_undo;
        let confirmation = Confirmation {
            reason: &form.reason,
            typed_name: &form.confirmation,
            expected: form.observed().map_err(invalid)?,
            needs_undo,
            without_undo: !needs_undo,
            allows_lockout: form.lockout,
            wait: Some(OPERATION_WAIT),
        };
        let submit = routes::SubmitForm {
            start_at: form.start_at.clone(),
            start_zone: form.start_zone.clone(),
            emergency: form.emergency.clone(),
        };
        state
            .services
            .znodes()
            .change_znode(&submit_context(&cx, &submit)?, &name, &change, confirmation)
            .await
    };
    match changed.await {
        Ok(outcome) if wants_reply(&parts.headers) => reply_accepted(outcome),
        Err(error) if wants_reply(&parts.headers) => {
            let error = problem::log(error, &cx.request_id);
            let cause = RejectionCause::of(&error, &form.path);
            // A dialog keeps its input, and needs the current values to go on. A write gets them
            // with its conflict.
            let needs_current = cause == RejectionCause::Stale && action != ZnodeAction::Write;
            let refusal = if needs_current { None } else { Some(&error) };
            let page = state
                .services
                .znodes()
                .plan_znode_change(&cx, &name, action, form, refusal)
                .await
                .ok_or_debug("could not plan the refused change again");
            reply_rejected(&parts.headers, &error, cause, page)
        }
        Ok(outcome) => redirect_accepted(&name, outcome),
        Err(error) => {
            let rejected = RejectedForm { form, problem: problem::log(error, &cx.request_id) };
            parts.method = Method::GET;
            parts.extensions.insert(rejected);
            ui::render(State(state), Request::from_parts(parts, Body::empty())).await
        }
    }
}

/// Copies the selected znodes from one compared tree to the other.
pub(crate) async fn copy_compared_znodes(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(pairs, submit): WithSubmit<Vec<(String, String)>>,
) -> Response {
    let field = |key| form_field(&pairs, key);
    let query = CompareQuery {
        path: field("path"),
        with: field("with"),
        other: field("other"),
        after: String::new(),
    };
    let selected: Vec<String> = pairs
        .iter()
        .filter(|(name, _)| name == "on")
        .map(|(_, relative_path)| relative_path.clone())
        .collect();
    let page = routes::compare_znodes(&name, &query);
    let reason = field("reason");
    let submitted = async {
        services
            .znodes()
            .copy_compared_znodes(
                &submit_context(&cx, &submit)?,
                &name,
                &query,
                &selected,
                &reason,
                Some(OPERATION_WAIT),
            )
            .await
    };
    match submitted.await {
        Ok(Outcome::Requested(id)) => redirect_to_request(&id),
        Ok(Outcome::Running(id)) => redirect_to_operation(&id),
        Ok(Outcome::Done(imported)) => redirect_with_warning(&page, &imported.counters_behind),
        Err(error) => Redirect::to(
            &submit.append_to(page.with_problem(&problem::log(error, &cx.request_id), &reason)),
        )
        .into_response(),
    }
}

pub(crate) async fn undo_znode_change(
    Caller(services, cx): Caller,
    EnsemblePathWith(name, number): EnsemblePathWith<i64>,
    headers: HeaderMap,
) -> Response {
    let submitted = async {
        services
            .znodes()
            .undo_znode_change(
                &submit_context(&cx, &routes::SubmitForm::default())?,
                &name,
                number,
                Some(OPERATION_WAIT),
            )
            .await
    };
    match submitted.await {
        Ok(outcome) if wants_reply(&headers) => reply_accepted(outcome),
        Err(error) if wants_reply(&headers) => reply_rejected(
            &headers,
            &problem::log(error, &cx.request_id),
            RejectionCause::Other,
            None,
        ),
        Ok(outcome) => redirect_accepted(&name, outcome),
        Err(error) => {
            let kind = problem::log(error, &cx.request_id);
            let path =
                if let AppError::ZnodeBlocked { path, .. } = &kind { path.as_str() } else { "" };
            Redirect::to(&routes::znode(&name, path).with_problem(&kind, "")).into_response()
        }
    }
}

fn wants_reply(headers: &HeaderMap) -> bool {
    headers.get(header::ACCEPT).is_some_and(|accepted| accepted == "application/json")
}

fn redirect_accepted(name: &EnsembleName, outcome: Outcome<AppliedChange>) -> Response {
    match outcome {
        Outcome::Requested(id) => redirect_to_request(&id),
        Outcome::Running(id) => redirect_to_operation(&id),
        Outcome::Done(applied) => {
            redirect_to_znode(name, &applied.next_path, &applied.counters_behind)
        }
    }
}

fn reply_accepted(outcome: Outcome<AppliedChange>) -> Response {
    let reply = match outcome {
        Outcome::Requested(id) => ZnodeReply::Requested(id),
        Outcome::Running(id) => ZnodeReply::Running(id),
        Outcome::Done(applied) => ZnodeReply::Applied(AppliedReply {
            undo: applied.no_undo.is_none().then_some(applied.number),
            path: applied.path,
            next_path: applied.next_path,
            counters_behind: applied.counters_behind,
        }),
    };
    Json(reply).into_response()
}

fn reply_rejected(
    headers: &HeaderMap,
    error: &AppError,
    cause: RejectionCause,
    page: Option<ZnodeChangePage>,
) -> Response {
    let text = (Messages::for_language(language::from_headers(headers)).problem.describe)(error);
    let status = StatusCode::from_u16(error.status()).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    (
        status,
        Json(ZnodeReply::Rejected {
            message: text.message,
            advice: text.advice,
            cause,
            page: page.map(Box::new),
        }),
    )
        .into_response()
}

pub(crate) fn redirect_to_request(id: &RequestId) -> Response {
    Redirect::to(&routes::request(id).to_string()).into_response()
}

fn redirect_to_operation(id: &OperationId) -> Response {
    Redirect::to(&routes::operation(id).to_string()).into_response()
}

/// Redirects to a znode after a change, with a warning if sequence counters were lost.
pub(crate) fn redirect_to_znode(
    name: &EnsembleName,
    path: &ZnodePath,
    counters_behind: &[ZnodePath],
) -> Response {
    redirect_with_warning(&routes::znode(name, path.as_str()), counters_behind)
}

fn redirect_with_warning(page: &routes::Href, counters_behind: &[ZnodePath]) -> Response {
    let Some((first, more)) = counters_behind.split_first() else {
        return Redirect::to(&page.to_string()).into_response();
    };
    let warning = AppError::ZnodeBlocked {
        path: first.clone(),
        blocker: ZnodeBlocker::CountersBehind { more: more.len() as u64 },
    };
    Redirect::to(&page.with_problem(&warning, "")).into_response()
}

/// Puts a digest entry in place of those of the same user, whose earlier passwords would otherwise
/// stay valid.
fn add_entry(acl: &mut String, entry: &Acl) {
    let prefix = format!("digest:{}:", entry.id.split(':').next().unwrap_or_default());
    let line = entry.to_string();
    let others =
        acl.lines().map(str::trim).filter(|other| !other.is_empty() && !other.starts_with(&prefix));
    *acl = others.chain([line.as_str()]).collect::<Vec<_>>().join("\n");
}
