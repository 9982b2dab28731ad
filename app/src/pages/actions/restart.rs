//! The plan for a restart, with a choice of method. Nothing changes until the user submits the
//! form.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, MyId,
    actions::restart::{RestartBy, RestartMethod},
    ensemble::driver::DriverKind,
    error::AppError,
    form_field::InvalidField,
    plan::GuardFact,
};
use menagerie_routes as routes;
use menagerie_view::actions::{input::RestartForm, pages::RestartPage};

use crate::{
    adaptations::{erased, reactive},
    components::{PageTitle, PlanForm, PlanView, use_confirming},
    i18n::{messages, punctuation},
    server_fns,
    state::{use_ensemble_name, use_query},
    ui::{Icon, IconName, Loaded, Problem},
};

#[component]
pub fn Restart() -> impl IntoView {
    let name = use_ensemble_name();
    let query = use_query::<RestartForm>();
    let body = move || {
        let form = query.get();
        match form.member() {
            Ok(member) => erased(view! { <RestartPlan by=form.method() member /> }),
            Err(InvalidField { field, error }) => {
                erased(view! { <Problem error=AppError::Invalid { field, error } /> })
            }
        }
    };
    view! {
        <PageTitle text=move || format!("{} {}", messages().shell.restart, name.get().name) />
        {reactive(body)}
    }
}

#[component]
fn RestartPlan(by: RestartBy, member: Option<MyId>) -> impl IntoView {
    let name = use_ensemble_name();
    let page = server_fns::page_resource(
        move || name.get(),
        move |name| server_fns::get_restart(name, by, member),
    );
    let confirming = use_confirming(page);
    let body = move |RestartPage { driver, plan, methods }: RestartPage| {
        let (url, hidden) = match member {
            Some(myid) => {
                (routes::restart_member(&plan.ensemble, myid), ("member", myid.to_string()))
            }
            None => (routes::restart_by(&plan.ensemble, by), ("by", by.into_str().to_owned())),
        };
        let plan_form = PlanForm::new(&plan, url, vec![hidden]);
        let methods =
            if plan.blocker().is_some_and(GuardFact::is_permanent) { Vec::new() } else { methods };
        let choice = view! { <MethodChoice name=plan.ensemble.clone() driver by methods /> };
        view! {
            <PlanView plan plan_form confirming>
                {choice}
            </PlanView>
        }
    };
    view! { <Loaded resource=page now=|page: &RestartPage| Some(page.plan.planned_at) view=body /> }
}

/// The restart methods, each with its limitations or the reason why it would have no effect.
/// Renders nothing if there is only one.
#[component]
fn MethodChoice(
    name: EnsembleName,
    driver: DriverKind,
    by: RestartBy,
    methods: Vec<RestartMethod>,
) -> impl IntoView {
    let text = &messages().restart;
    let (selected, _) = describe(by, driver);
    (methods.len() > 1).then(|| {
        let cards = methods
            .into_iter()
            .map(|method| view! { <MethodOption method driver selected=by /> })
            .collect_view();
        view! {
            <details class="command" open=by != RestartBy::Menagerie>
                <summary>
                    <Icon name=IconName::Right />
                    {text.method}
                    {punctuation().colon}
                    {selected}
                </summary>
                <form class="stack" method="get" action=routes::restart(&name).to_string()>
                    <fieldset>
                        <legend class="vh">{text.method}</legend>
                        <div class="pick">{cards}</div>
                    </fieldset>
                    <p class="hint">{text.method_note}</p>
                    <div class="row">
                        <button class="btn">{messages().plan.review}</button>
                    </div>
                </form>
            </details>
        }
    })
}

/// Returns a method's name and limitations.
fn describe(by: RestartBy, driver: DriverKind) -> (&'static str, &'static str) {
    let text = &messages().restart;
    match by {
        RestartBy::Menagerie => (text.server, text.server_hint),
        RestartBy::Owner => ((text.owner)(driver), (text.owner_hint)(driver)),
        RestartBy::Annotation => (text.annotation, text.annotation_hint),
    }
}

#[component]
fn MethodOption(method: RestartMethod, driver: DriverKind, selected: RestartBy) -> impl IntoView {
    let text = &messages().restart;
    let (title, limits) = describe(method.by, driver);
    let detail = match method.blocker.as_ref() {
        Some(reason) => (text.unavailable)(reason),
        None => limits.to_owned(),
    };
    view! {
        <label>
            <b>
                <input
                    type="radio"
                    name="by"
                    value=method.by.into_str()
                    disabled=method.blocker.is_some()
                    checked=method.by == selected
                />
                {title}
            </b>
            <span class="soft small">{detail}</span>
        </label>
    }
}
