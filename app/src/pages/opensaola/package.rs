//! The confirmation page for a change to a package: its effect, the planned writes, and anything
//! that blocks it.

use leptos::{either::Either, prelude::*};
use leptos_router::hooks::use_params_map;
use menagerie_model::opensaola::{PackageAction, PackagePlan};
use menagerie_routes as routes;
use menagerie_view::opensaola::PackageQuery;

use crate::{
    adaptations::reactive,
    components::{PageTitle, ReasonField},
    i18n::messages,
    server_fns,
    state::use_form_error,
    ui::{FormErrorNote, Loaded, Note, Panel, Shape},
};

#[component]
pub fn Package() -> impl IntoView {
    let params = use_params_map();
    let param = move |key: &str| params.with(|params| params.get(key).unwrap_or_default());
    let query = Memo::new(move |_| PackageQuery {
        cluster: param("cluster"),
        package: param("package"),
        action: param("deed"),
    });
    let plan = server_fns::page_resource(move || query.get(), server_fns::plan_package);
    let form_error = use_form_error();
    view! {
        <PageTitle text=move || query.with(title) />
        <div class="view">
            <header class="row">
                <h1>{move || query.with(title)}</h1>
            </header>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded resource=plan now=|_: &PackagePlan| None view=|plan| view! { <Body plan /> } />
        </div>
    }
}

fn title(query: &PackageQuery) -> String {
    let action = query.action.parse::<PackageAction>().ok();
    match action {
        Some(action) => (messages().publish.action.title)(action, &query.package),
        None => messages().shell.not_found.to_owned(),
    }
}

#[component]
fn Body(plan: PackagePlan) -> impl IntoView {
    let text = &messages().publish.action;
    let writes = plan
        .writes
        .iter()
        .map(|write| view! { <li class="mono">{(text.write)(write)}</li> })
        .collect_view();
    let replaces =
        plan.replaces.as_ref().map(|old| view! { <p class="body soft">{(text.replaces)(old)}</p> });
    let confirm = match &plan.blocker {
        Some(blocker) => Either::Left(view! {
            <div class="body stack tight">
                <Note shape=Shape::Down title=text.blocked detail=(text.blocker)(blocker) />
                <p>
                    <a class="btn" data-key="Escape" href=routes::packages().to_string()>
                        {text.back}
                    </a>
                </p>
            </div>
        }),
        None => Either::Right(view! { <ConfirmForm plan=plan.clone() /> }),
    };
    view! {
        <Panel id="writes" title=text.writes note=plan.namespace.clone()>
            <p class="body">{(text.detail)(plan.action)}</p>
            {replaces}
            <ol class="body">{writes}</ol>
            {confirm}
        </Panel>
    }
}

#[component]
fn ConfirmForm(plan: PackagePlan) -> impl IntoView {
    let text = &messages().publish.action;
    let action = routes::package(&plan.cluster, &plan.package, plan.action).to_string();
    let name_field = (plan.action == PackageAction::Remove).then(|| {
        view! {
            <div class="field">
                <label for="typed">{(text.confirm_name)(&plan.package)}</label>
                <input
                    class="in mono"
                    id="typed"
                    name="typed"
                    required=""
                    autocomplete="off"
                    spellcheck="false"
                    aria-describedby="typed-note"
                />
                <p class="hint" id="typed-note">
                    {text.confirm_name_hint}
                </p>
            </div>
        }
    });
    let class = if plan.action.is_destructive() { "btn danger" } else { "btn primary" };
    view! {
        <form class="body stack tight" method="post" action=action>
            <input type="hidden" name="seen" value=plan.resource_version />
            <ReasonField />
            {name_field}
            <div class="row">
                <button class=class>{(text.label)(plan.action)}</button>
                <a class="btn plain" data-key="Escape" href=routes::packages().to_string()>
                    {text.back}
                </a>
            </div>
        </form>
    }
}
