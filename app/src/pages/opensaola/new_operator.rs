//! The page that creates an operator: a form, then a review of the planned writes. The whole form
//! is in the URL, and contains no secrets.

use leptos::{either::Either, prelude::*};
use leptos_router::hooks::use_params_map;
use menagerie_model::{
    IntoEnumIterator,
    form_field::Field as FieldName,
    opensaola::operator::{OperatorPlan, Topology, parse_watch_namespaces},
};
use menagerie_routes as routes;
use menagerie_view::checkbox;
use menagerie_view::opensaola::operator::{OperatorPage, check::OperatorForm};

use super::operator::OperatorPlanView;
use crate::{
    adaptations::reactive,
    components::{PageTitle, ReasonField},
    i18n::messages,
    pages::actions::create::{ErrorSummary, field_error},
    server_fns,
    state::{use_form_error, use_query},
    ui::{Field, FormErrorNote, Loaded, Mark, Panel, Shape},
};

#[component]
pub fn NewOperator() -> impl IntoView {
    let text = &messages().operator;
    let params = use_params_map();
    let query = use_query::<OperatorForm>();
    let cluster =
        Memo::new(move |_| params.with(|params| params.get("cluster").unwrap_or_default()));
    let form = move || OperatorForm { cluster: cluster.get(), ..query.get() };
    let page = server_fns::page_resource(form, server_fns::get_operator);
    let form_error = use_form_error();
    view! {
        <PageTitle text=move || (text.title)(&cluster.get()) />
        <div class="view create-page">
            <header class="row">
                <h1>{move || (text.title)(&cluster.get())}</h1>
            </header>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded resource=page now=|_: &OperatorPage| None view=|page| view! { <Body page /> } />
        </div>
    }
}

#[component]
fn Body(page: OperatorPage) -> impl IntoView {
    match page.plan.clone() {
        Some(plan) => Either::Left(view! { <Review form=page.form plan /> }),
        None => Either::Right(view! { <EditForm page /> }),
    }
}

#[component]
fn EditForm(page: OperatorPage) -> impl IntoView {
    let text = &messages().operator;
    let action = routes::new_operator(&OperatorForm {
        cluster: page.form.cluster.clone(),
        ..OperatorForm::default()
    })
    .to_string();
    view! {
        <ErrorSummary errors=page.errors.clone() />
        <form class="stack gap" method="get" action=action>
            <input type="hidden" name="review" value="yes" />
            <FormFields page />
            <div class="row">
                <button class="btn primary">{text.review}</button>
                <a class="btn plain" data-key="Escape" href=routes::packages().to_string()>
                    {messages().publish.action.back}
                </a>
                <span class="dim small">{text.review_next}</span>
            </div>
        </form>
    }
}

/// The fields of a new operator, each with its validation error.
#[component]
fn FormFields(page: OperatorPage) -> impl IntoView {
    let text = &messages().operator;
    let label = messages().problem.field;
    let OperatorPage { namespaces, form, errors, .. } = page;
    let namespace_error = field_error(&errors, FieldName::Namespace);
    let name_error = field_error(&errors, FieldName::Name);
    let watch_error = field_error(&errors, FieldName::Watch);
    let topology_error = field_error(&errors, FieldName::Topology);
    let repository_error = field_error(&errors, FieldName::Repository);
    let project_error = field_error(&errors, FieldName::Project);
    let selected = form.topology.trim().to_owned();
    let options = Topology::iter()
        .map(|topology| {
            let checked = selected == topology.into_str();
            view! { <TopologyOption topology checked /> }
        })
        .collect_view();
    let topology_error = topology_error.map(|message| {
        view! {
            <p class="err" id="topology-err">
                <Mark shape=Shape::Down />
                <span>{message}</span>
            </p>
        }
    });
    view! {
        <Panel id="place" title=text.location>
            <div class="body g3">
                <Field
                    name="namespace"
                    label=label(FieldName::Namespace)
                    value=form.namespace
                    list=namespaces.clone()
                    hint=text.namespace_hint
                    error=namespace_error
                />
                <Field
                    name="name"
                    label=label(FieldName::Name)
                    value=form.name
                    hint=text.name_hint
                    error=name_error
                />
                <Field
                    name="watch"
                    label=label(FieldName::Watch)
                    value=form.watch
                    list=namespaces
                    placeholder=text.watch_all
                    hint=text.watch_hint
                    error=watch_error
                />
            </div>
        </Panel>
        <Panel id="topology-panel" title=label(FieldName::Topology) note=text.topology_note>
            <fieldset class="field body" id="topology" aria-describedby="topology-err">
                <legend class="vh">{label(FieldName::Topology)}</legend>
                <div class="pick p3">{options}</div>
                {topology_error}
            </fieldset>
        </Panel>
        <Panel id="image" title=text.image note=text.image_note>
            <div class="body g3">
                <Field
                    name="repository"
                    label=label(FieldName::Repository)
                    value=form.repository
                    hint=text.repository_hint
                    error=repository_error
                />
                <Field
                    name="project"
                    label=label(FieldName::Project)
                    value=form.project
                    hint=text.project_hint
                    error=project_error
                />
            </div>
        </Panel>
    }
}

#[component]
fn TopologyOption(topology: Topology, checked: bool) -> impl IntoView {
    let text = &messages().operator;
    view! {
        <label>
            <b>
                <input type="radio" name="topology" value=topology.into_str() checked=checked />
                {(text.topology)(topology)}
            </b>
            <span class="soft small">{(text.topology_hint)(topology)}</span>
            <span class="dim small mono">{topology.baseline()}</span>
        </label>
    }
}

#[component]
fn Review(form: OperatorForm, plan: OperatorPlan) -> impl IntoView {
    let text = messages();
    let edit = routes::new_operator(&OperatorForm { review: false, ..form.clone() }).to_string();
    let action = routes::new_operator(&OperatorForm {
        cluster: form.cluster.clone(),
        ..OperatorForm::default()
    })
    .to_string();
    let summary = view! { <FormSummary form=form.clone() /> };
    let back = view! {
        <a class="btn plain" data-key="Escape" href=edit>
            {text.operator.edit}
        </a>
    };
    let confirm = if plan.blocker.is_some() {
        Either::Left(view! { <p class="body">{back}</p> })
    } else {
        let hidden = hidden_fields(form)
            .into_iter()
            .map(|(name, value)| view! { <input type="hidden" name=name value=value /> })
            .collect_view();
        let observed_version = plan.observed_version.clone();
        Either::Right(view! {
            <form class="body stack tight" method="post" action=action>
                <input type="hidden" name="seen" value=observed_version />
                {hidden}
                <ReasonField />
                <div class="row">
                    <button class="btn primary">{(text.operator.action_label)(plan.action)}</button>
                    {back}
                </div>
            </form>
        })
    };
    view! { <OperatorPlanView plan>{summary}{confirm}</OperatorPlanView> }
}

/// The settings that result from the form.
#[component]
fn FormSummary(form: OperatorForm) -> impl IntoView {
    let text = messages();
    let topology = form.topology.trim().parse::<Topology>().ok().map(text.operator.topology);
    let watched = parse_watch_namespaces(&form.watch);
    let image = format!("{}/{}/zookeeper-operator", form.repository.trim(), form.project.trim());
    view! {
        <dl class="kv body">
            <dt>{(text.problem.field)(FieldName::Topology)}</dt>
            <dd>{topology}</dd>
            <dt>{text.operator.image}</dt>
            <dd class="mono">{image}</dd>
            <dt>{text.operator.watches}</dt>
            <dd>{(text.operator.watched)(&watched)}</dd>
        </dl>
    }
}

/// Returns all entered values, for the confirmation form to submit.
fn hidden_fields(form: OperatorForm) -> [(&'static str, String); 7] {
    [
        ("namespace", form.namespace),
        ("name", form.name),
        ("topology", form.topology),
        ("repository", form.repository),
        ("project", form.project),
        ("watch", form.watch),
        ("review", checkbox::value(form.review).to_owned()),
    ]
}
