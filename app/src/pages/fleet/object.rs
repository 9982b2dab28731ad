//! The confirmation page for removing leftover volumes, hiding a workload that isn't ZooKeeper, or
//! showing a hidden one.

use leptos::prelude::*;
use leptos_router::hooks::use_params_map;
use menagerie_routes as routes;
use menagerie_view::fleet::{
    object_action::ObjectAction,
    objects::{ObjectPlan, ObjectQuery},
};

use crate::{
    adaptations::reactive,
    components::{PageTitle, PolicyChecks, ReasonField, SubmitFields, submit_label},
    i18n::messages,
    server_fns,
    state::use_form_error,
    ui::{FormErrorNote, Loaded, Panel},
};

#[component]
pub fn Object() -> impl IntoView {
    let params = use_params_map();
    let param = move |key: &str| params.with(|params| params.get(key).unwrap_or_default());
    let query = Memo::new(move |_| ObjectQuery {
        cluster: param("cluster"),
        namespace: param("namespace"),
        name: param("name"),
        action: param("deed"),
    });
    let plan = server_fns::page_resource(move || query.get(), server_fns::plan_object);
    let form_error = use_form_error();
    view! {
        <PageTitle text=move || query.with(title) />
        <div class="view">
            <header class="row">
                <h1>{move || query.with(title)}</h1>
            </header>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded resource=plan now=|_: &ObjectPlan| None view=|plan| view! { <Body plan /> } />
        </div>
    }
}

fn title(query: &ObjectQuery) -> String {
    let action = query.action.parse::<ObjectAction>().ok();
    match action {
        Some(action) => (messages().objects.action_title)(action, &query.name),
        None => messages().shell.not_found.to_owned(),
    }
}

#[component]
fn Body(plan: ObjectPlan) -> impl IntoView {
    let text = &messages().objects;
    let objects = plan
        .objects
        .iter()
        .map(|object| view! { <li class="mono">{object.clone()}</li> })
        .collect_view();
    let is_removal = plan.action == ObjectAction::Remove;
    let name_field = is_removal.then(|| {
        view! {
            <div class="field">
                <label for="typed">{(text.confirm_name)(&plan.ensemble.name)}</label>
                <input
                    class="in mono"
                    id="typed"
                    name="typed"
                    required=""
                    autocomplete="off"
                    spellcheck="false"
                />
            </div>
        }
    });
    let class = if is_removal { "btn danger" } else { "btn primary" };
    let submit_fields =
        plan.policy.clone().map(|decision| view! { <SubmitFields decision=Some(decision) /> });
    let label = submit_label(plan.policy.as_ref(), (text.action_label)(plan.action));
    view! {
        <PolicyChecks decision=plan.policy.clone() />
        <Panel id="writes" title=text.changes note=plan.ensemble.to_string()>
            <p class="body">{(text.action_detail)(plan.action)}</p>
            <ul class="body">{objects}</ul>
            <form
                class="body stack tight"
                method="post"
                action=routes::object(&plan.ensemble, plan.action).to_string()
            >
                <ReasonField />
                {name_field}
                {submit_fields}
                <div class="row">
                    <button class=class>{label}</button>
                    <a class="btn plain" data-key="Escape" href=routes::objects().to_string()>
                        {messages().plan.cancel}
                    </a>
                </div>
            </form>
        </Panel>
    }
}
