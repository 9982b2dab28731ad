//! Form handlers for policies and for onboarding a team.
//!
//! A review or a rejected form is rendered directly into the response, because a policy is too long
//! for a URL.

use axum::{
    Extension, Form,
    body::Body,
    extract::{Request, State},
    http::{Method, request::Parts},
    response::Response,
};
use menagerie_api::{caller::Caller, problem};
use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{access::Scope, error::AppError};
use menagerie_routes as routes;
use menagerie_service::Services;
use menagerie_view::self_service::{
    onboarding::{OnboardingPage, OnboardingStage},
    policy_form::{FormState, FormStep, PoliciesQuery, PolicyEditorPage, PolicyForm, parse_scope},
};

use super::{
    AppState,
    access::{read_form, redirect, redirect_with_reason},
    ui,
};

/// The page that responds to a submitted form.
#[derive(Clone)]
pub enum SubmittedPage {
    Editor(Box<PolicyEditorPage>),
    Onboarding(Box<OnboardingPage>),
}

/// Reviews or saves a policy.
pub(crate) async fn edit(
    State(app): State<AppState>,
    Extension(cx): Extension<RequestContext>,
    request: Request,
) -> Response {
    let (parts, form) = match read_form(request, &cx).await {
        Ok(parsed) => parsed,
        Err(response) => return response,
    };
    let mut page = match app.services.self_service().policy_form_state(&cx, form) {
        Ok(state) => PolicyEditorPage { state, preview: None },
        Err(error) => return redirect(Err(error), &cx, &policy_list()),
    };
    match submit_policy(&app.services, &cx, &mut page).await {
        Ok(Some(scope)) => return redirect(Ok(()), &cx, &routes::policy(&scope)),
        Ok(None) => {}
        Err(error) => page.state.reject(problem::log(error, &cx.request_id)),
    }
    render(app, parts, SubmittedPage::Editor(Box::new(page))).await
}

/// Returns the policy's scope if it was saved. After another user's change, the edits are applied
/// to that, and reviewed again.
async fn submit_policy(
    services: &Services,
    cx: &RequestContext,
    page: &mut PolicyEditorPage,
) -> Result<Option<Scope>> {
    let state = &mut page.state;
    let step = state.form.step();
    services.self_service().rebase_policy_form(cx, &mut state.form).await;
    let Some(policy) = services.self_service().validate_policy_form(cx, state) else {
        return Ok(None);
    };
    if step == FormStep::Edit {
        return Ok(None);
    }
    if step == FormStep::Save {
        match services
            .self_service()
            .save_policy(cx, policy.clone(), Some(state.form.revision()), state.form.reason())
            .await
        {
            Err(error) if error.kind == AppError::Changed => {}
            result => return result.map(|stored| Some(stored.policy.scope)),
        }
    }
    let preview = services.self_service().preview_policy(cx, policy).await?;
    if preview.revision != state.form.revision() {
        state.reject(AppError::Changed);
    }
    page.preview = Some(preview);
    Ok(None)
}

pub(crate) async fn delete(Caller(services, cx): Caller, Form(form): Form<PolicyForm>) -> Response {
    let scope = match parse_scope(form.scope()) {
        Ok(scope) => scope,
        Err(error) => return redirect(Err(error.into()), &cx, &policy_list()),
    };
    let deleted = services
        .self_service()
        .delete_policy(&cx, &scope, Some(form.revision()), form.reason())
        .await;
    redirect_with_reason(deleted, &cx, &routes::policy(&scope), form.reason())
}

/// Reviews or onboards a team.
pub(crate) async fn onboard(
    State(app): State<AppState>,
    Extension(cx): Extension<RequestContext>,
    request: Request,
) -> Response {
    let (parts, form) = match read_form(request, &cx).await {
        Ok(parsed) => parsed,
        Err(response) => return response,
    };
    let mut page = match app.services.self_service().onboarding_page(&cx, form) {
        Ok(page) => page,
        Err(error) => return redirect(Err(error), &cx, &policy_list()),
    };
    match submit_team(&app.services, &cx, &mut page.state).await {
        Ok(stage) => page.stage = stage,
        Err(error) => page.state.reject(problem::log(error, &cx.request_id)),
    }
    render(app, parts, SubmittedPage::Onboarding(Box::new(page))).await
}

async fn submit_team(
    services: &Services,
    cx: &RequestContext,
    state: &mut FormState,
) -> Result<OnboardingStage> {
    let Some(team) = services.self_service().validate_team_form(cx, state) else {
        return Ok(OnboardingStage::Edit);
    };
    Ok(match state.form.step() {
        FormStep::Edit => OnboardingStage::Edit,
        FormStep::Review => OnboardingStage::Review(Box::new(
            services.self_service().preview_team(cx, &team).await?,
        )),
        FormStep::Save => OnboardingStage::Done(Box::new(
            services.self_service().onboard_team(cx, &team, state.form.reason()).await?,
        )),
    })
}

fn policy_list() -> routes::Href {
    routes::policies(&PoliciesQuery::default())
}

async fn render(app: AppState, mut parts: Parts, page: SubmittedPage) -> Response {
    parts.method = Method::GET;
    parts.extensions.insert(page);
    ui::render(State(app), Request::from_parts(parts, Body::empty())).await
}
