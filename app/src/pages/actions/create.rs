//! The page that creates an ensemble: a form with a summary next to it, then a review of every
//! object. The whole form is in the URL, and contains no secrets.

mod drivers;
mod errors;
mod form;
mod presets;
mod sizes;

use leptos::prelude::*;
use menagerie_model::{
    IntoEnumIterator,
    actions::{create::Preset, size::SizeError},
    ensemble::driver::DriverKind,
    form_field::Field,
};
use menagerie_routes as routes;
use menagerie_routes::FormError;
use menagerie_view::checkbox;
use menagerie_view::{
    actions::{
        create::{CreateForm, preset::CUSTOM_SIZE},
        pages::CreatePage,
    },
    fleet::FleetQuery,
};

use self::{form::FormFields, sizes::healthy_bar};
use crate::{
    components::{
        Confirming, LargeQuorumBar, PageTitle, PlanForm, PlanView, create_kinds, use_confirming,
    },
    i18n::{messages, punctuation},
    server_fns,
    state::{subscribe_layout, use_query},
    ui::{Empty, FormErrorNote, IconName, Loaded, Panel, next_step},
};

pub(crate) use self::{errors::ErrorSummary, form::field_error};

#[component]
pub fn Create() -> impl IntoView {
    let text = &messages().create;
    let form = use_query::<CreateForm>();
    let page = server_fns::page_resource(move || form.get(), server_fns::get_create);
    let confirming = use_confirming(page);
    let body = move |page: CreatePage| view! { <Body page confirming /> };
    view! {
        <PageTitle text=text.title />
        <Loaded
            resource=page
            now=|page: &CreatePage| page.plan.as_ref().map(|plan| plan.planned_at)
            view=body
        />
    }
}

#[component]
fn Body(page: CreatePage, confirming: Confirming) -> impl IntoView {
    let text = &messages().create;
    if page.offer.clusters.is_empty() {
        subscribe_layout();
        return view! {
            <section class="panel">
                <Empty icon=IconName::Fleet title=text.no_cluster detail=text.no_cluster_detail>
                    {next_step(&routes::settings(), messages().shell.settings)}
                </Empty>
            </section>
        }
        .into_any();
    }
    match page.plan {
        Some(plan) => {
            let edit = CreateForm { review: false, ..page.form.clone() };
            let plan_form = PlanForm {
                confirm_name: None,
                action: routes::create(&CreateForm::default()),
                replan: routes::create(&page.form),
                cancel: routes::create(&edit),
                hidden: hidden_fields(&page.form),
            };
            view! { <PlanView plan plan_form confirming /> }.into_any()
        }
        None => view! { <EditForm page form_error=confirming.error() /> }.into_any(),
    }
}

#[component]
fn EditForm(page: CreatePage, form_error: FormError) -> impl IntoView {
    let text = &messages().create;
    subscribe_layout();
    let mut page = page;
    // A preset hides these fields, so their errors could be neither seen nor corrected.
    if page.errors.iter().any(|error| {
        matches!(
            error.field,
            Field::Members | Field::Cpu | Field::Memory | Field::HeapMb | Field::Storage
        )
    }) {
        page.form.preset = CUSTOM_SIZE.into();
    }
    view! {
        <div class="view create-page">
            <h1>{text.title}</h1>
            {create_kinds(false, &page.form.namespace)}
            <FormErrorNote error=form_error />
            <ErrorSummary errors=page.errors.clone() />
            <form
                class="cols"
                method="get"
                action=routes::create(&CreateForm::default()).to_string()
            >
                <input type="hidden" name="review" value="yes" />
                <input type="hidden" name="kept" value=checkbox::value(page.form.reuse_volumes) />
                <div class="stack gap">
                    <FormFields page=page.clone() />
                </div>
                <aside class="stack gap review">
                    <CreateSummary form=page.form />
                    <div class="row">
                        <button class="btn primary">{text.review}</button>
                        <a class="btn plain" href=routes::fleet(&FleetQuery::default()).to_string()>
                            {messages().plan.cancel}
                        </a>
                    </div>
                    <p class="dim small">{text.review_next}</p>
                </aside>
            </form>
        </div>
    }
}

/// Returns all entered values, for the confirmation form to submit.
fn hidden_fields(form: &CreateForm) -> Vec<(&'static str, String)> {
    let form = form.clone();
    vec![
        ("driver", form.driver),
        ("cluster", form.cluster),
        ("namespace", form.namespace),
        ("name", form.name),
        ("members", form.members),
        ("version", form.version),
        ("cpu", form.cpu),
        ("memory", form.memory),
        ("heap_mb", form.heap_mb),
        ("storage", form.storage),
        ("storage_class", form.storage_class),
        ("volumes", form.volumes),
        ("networkPolicy", form.network_policy),
        ("nodeSelector", form.node_selector),
        ("tolerations", form.tolerations),
        ("antiAffinity", form.anti_affinity),
        ("labels", form.labels),
        ("annotations", form.annotations),
        ("logLevel", form.log_level),
        ("logFormat", form.log_format),
        ("jvmOptions", form.jvm_options),
        ("nodeAffinity", form.node_affinity),
        ("zoneSpread", form.zone_spread),
        ("cpuLimit", form.cpu_limit),
        ("imagePullSecrets", form.image_pull_secrets),
        ("priorityClass", form.priority_class),
        ("serviceAccount", form.service_account),
        ("readOnlyRoot", form.read_only_root),
        ("settings", form.settings),
        ("metrics", form.metrics),
        ("observers", form.observers),
        ("tls", form.tls),
        ("tlsName", form.tls_name),
        ("plaintext", form.plaintext),
        ("memberSasl", form.member_sasl),
        ("requireSasl", form.require_sasl),
        ("addUsers", form.add_users),
        ("kept", checkbox::value(form.reuse_volumes).to_owned()),
        ("review", checkbox::value(form.review).to_owned()),
    ]
}

/// Renders the failures that a size tolerates and the resources that it uses. The style sheet shows
/// only the selected size.
fn size_totals(key: &'static str, form: &CreateForm) -> AnyView {
    let text = &messages().create;
    let totals = SizeError::check(&form.members).ok().map(|n| {
        view! {
            <figure class="tl">
                <LargeQuorumBar bar=healthy_bar(n) />
            </figure>
            <p>
                <strong>{(text.fault_tolerance)(n)}</strong>
                {punctuation().space}
                <span class="soft">{(text.write_cost)(n)}</span>
            </p>
            <dl class="kv num">
                <dt>{text.cpu}</dt>
                <dd>{(text.times)(n, &form.cpu)}</dd>
                <dt>{text.memory}</dt>
                <dd>{(text.times)(n, &form.memory)}</dd>
                <dt>{text.volumes}</dt>
                <dd>{(text.times)(n, &form.storage)}</dd>
            </dl>
        }
    });
    view! {
        <div class="stack" data-size=key>
            {totals}
        </div>
    }
    .into_any()
}

/// A summary of the selected size, and of the objects that the submitted driver creates.
#[component]
fn CreateSummary(form: CreateForm) -> impl IntoView {
    let text = &messages().create;
    let presets = Preset::iter()
        .map(|preset| size_totals(preset.into_str(), &CreateForm::default().with_preset(preset)));
    let totals = presets.chain([size_totals(CUSTOM_SIZE, &form)]).collect_view();
    let driver = form.driver.trim().parse::<DriverKind>().unwrap_or_default();
    let objects =
        (text.object_list)(driver).iter().map(|object| view! { <li>{*object}</li> }).collect_view();
    view! {
        <Panel id="facts" title=text.requirements note=text.requirements_note>
            <div class="body stack">
                {totals} <div>
                    <strong>{text.objects}</strong>
                    <ul class="made soft small">{objects}</ul>
                </div>
            </div>
        </Panel>
    }
}
