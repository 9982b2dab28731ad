//! A change request: its state, what the change would do now, and the form that decides it. For a
//! bulk change, also its progress.
//!
//! # Invariants
//!
//! - The page never refreshes itself for a viewer who can approve. An approval accepts the warnings
//!   on the page, which must be the ones that the approver read.

mod decide;
mod details;
mod progress;

use std::time::Duration;

use leptos::prelude::*;
use leptos_router::hooks::use_params_map;
use menagerie_model::{
    EnsembleName,
    actions::intent::Intent,
    plan::GuardFact,
    requests::{ChangeRequest, RequestId, Subject},
    self_service::request_state::RequestState,
};
use menagerie_routes as routes;
use menagerie_routes::FormError;
use menagerie_view::requests::{
    bulk::page::BulkProgress,
    page::{Preview, RequestPage},
    permissions::RequestAction,
};

use self::{
    decide::Decide,
    details::{Details, requested_values},
};
use crate::{
    adaptations::erased,
    components::{
        BulkPlanView, DirectChangePreview, PageTitle, PlanPreview, PolicyChecks, request_state,
    },
    i18n::{messages, punctuation},
    server_fns,
    state::{subscribe_layout, use_form_error, use_interval},
    ui::{FormErrorNote, Loaded, Mark, Note, Shape},
};

const POLL_WHILE_STARTING: Duration = Duration::from_secs(1);
/// Each poll plans the change again.
const POLL_WHILE_WAITING: Duration = Duration::from_secs(10);

#[component]
pub fn Request() -> impl IntoView {
    let params = use_params_map();
    let id = move || RequestId(params.with(|params| params.get("id").unwrap_or_default()));
    let form_error = use_form_error();
    let comment = RwSignal::new(form_error.read_untracked().reason.clone());
    let resource = server_fns::page_resource(id, server_fns::get_request);
    subscribe_layout();
    let render = move |(page, progress): (RequestPage, Option<BulkProgress>)| {
        if let Some(interval) = poll_interval(&page) {
            use_interval(interval, move || {
                if !matches!(
                    document().query_selector(
                        ".request-page :is(.diff:hover, :active, \
                         :focus-visible, .submit-option[open])"
                    ),
                    Ok(Some(_))
                ) {
                    resource.refetch();
                }
            });
        }
        body(page, progress, form_error.get_untracked(), comment)
    };
    view! {
        <PageTitle text=messages().request.details />
        <Loaded
            resource
            now=|(page, _): &(RequestPage, Option<BulkProgress>)| Some(page.now)
            view=render
        />
    }
}

fn poll_interval(page: &RequestPage) -> Option<Duration> {
    let request = &page.request;
    if request.is_final() || page.abilities.actions.contains(&RequestAction::Approve) {
        return None;
    }
    let is_due =
        request.emergency.is_some() || request.start.time().is_none_or(|at| at <= page.now);
    let is_starting = request.state != RequestState::Pending && request.cause.is_none() && is_due;
    Some(if is_starting { POLL_WHILE_STARTING } else { POLL_WHILE_WAITING })
}

fn body(
    page: RequestPage,
    progress: Option<BulkProgress>,
    form_error: FormError,
    comment: RwSignal<String>,
) -> impl IntoView {
    let text = &messages().request;
    let RequestPage { request, preview, new_warnings, fingerprint, abilities, now } = page;
    let new_warnings: Vec<_> = match (request.subject.bulk(), &preview) {
        (Some(bulk), Some(Preview::Bulk(plan))) => bulk
            .new_warnings(plan)
            .into_iter()
            .map(|(name, fact)| new_warning(Some(name), fact))
            .collect(),
        _ => new_warnings.into_iter().map(|fact| new_warning(None, fact)).collect(),
    };
    let has_new_warnings = !new_warnings.is_empty();
    let preview = preview.map(|preview| match preview {
        Preview::Plan(plan) => erased(view! { <PlanPreview plan=*plan /> }),
        Preview::Bulk(plan) => erased(view! {
            <PolicyChecks decision=plan.policy() />
            <BulkPlanView plan=*plan />
        }),
        Preview::Direct(preview) => erased(view! { <DirectChangePreview preview=*preview /> }),
        Preview::Unavailable(cause) => erased(
            view! { <Note shape=Shape::Warn title=text.unavailable detail=(text.cause)(&cause) /> },
        ),
    });
    view! {
        <div class="view plan-page request-page">
            {header(&request)} <FormErrorNote error=form_error /> {status(&request)} {new_warnings}
            <div class="cols">
                <div class="stack">
                    {progress.as_ref().and_then(progress::items)}
                    <Details request=request.clone() now /> {requested_values(&request.subject)}
                    {preview}
                </div>
                <aside class="stack">
                    {progress.as_ref().and_then(progress::controls)}
                    <Decide id=request.id.clone() abilities fingerprint has_new_warnings comment />
                </aside>
            </div>
        </div>
    }
}

fn header(request: &ChangeRequest) -> AnyView {
    let scope = (messages().request.target)(request);
    let is_creation =
        matches!(request.subject, Subject::Operation { intent: Intent::Create(_), .. });
    let existing =
        if !is_creation || request.operation.is_some() { request.subject.ensemble() } else { None };
    let target = match existing {
        Some(name) => erased(view! { <a href=routes::ensemble(name).to_string()>{scope}</a> }),
        None => erased(scope),
    };
    erased(view! {
        <header class="row">
            <h1>{(messages().request.subject)(&request.subject)}</h1>
            <span class="soft">{target}</span>
        </header>
    })
}

fn status(request: &ChangeRequest) -> AnyView {
    let text = &messages().request;
    let (shape, label) = request_state(request);
    let is_open_role = request.state.is_open() && matches!(request.subject, Subject::Role(_));
    let cause = request.cause.as_ref().map(|cause| view! { <p>{(text.cause)(cause)}</p> });
    let operation = request.operation.as_ref().map(|id| routes::operation(id).to_string());
    erased(view! {
        <section class="panel sum" data-s=shape.into_str() aria-labelledby="state">
            <div>
                <h2 id="state">
                    <Mark shape />
                    {label}
                </h2>
                {cause}
                <p class="soft">
                    {(text.outlook)(request)} {punctuation().space}
                    {is_open_role.then_some(text.role_note)}
                </p>
            </div>
            {operation
                .map(|href| {
                    view! {
                        <a class="btn primary" href=href>
                            {text.open_operation}
                        </a>
                    }
                })}
        </section>
    })
}

fn new_warning(ensemble: Option<EnsembleName>, fact: GuardFact) -> impl IntoView {
    let text = &messages().plan;
    let prefix = ensemble.map(|name| format!("{name} · ")).unwrap_or_default();
    let detail = prefix
        + &punctuation().join(&[(text.guard)(&fact), (text.guard_note)(&fact).unwrap_or_default()]);
    view! { <Note shape=Shape::Warn title=messages().request.new_warning detail /> }
}
