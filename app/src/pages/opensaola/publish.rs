//! The page that publishes a package. The upload is validated first, and exactly what was validated
//! is published. It uses plain forms, so it works without scripts.

mod report;

use leptos::{either::Either, prelude::*};
use leptos_router::hooks::use_params_map;
use menagerie_model::form_field::Field as FieldName;
use menagerie_routes as routes;
use menagerie_view::opensaola::{CheckedUpload, PublishPage};

use self::report::Report;
use crate::{
    adaptations::reactive,
    components::{PageTitle, ReasonField},
    i18n::messages,
    server_fns,
    state::use_form_error,
    ui::{FormErrorNote, Loaded, Panel},
};

#[component]
pub fn Publish() -> impl IntoView {
    let text = &messages().publish;
    let params = use_params_map();
    let cluster =
        Memo::new(move |_| params.with(|params| params.get("cluster").unwrap_or_default()));
    let page = server_fns::page_resource(move || cluster.get(), server_fns::get_publish);
    let form_error = use_form_error();
    view! {
        <PageTitle text=move || (text.title)(&cluster.get()) />
        <div class="view">
            <header class="row">
                <h1>{move || (text.title)(&cluster.get())}</h1>
            </header>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded resource=page now=|_: &PublishPage| None view=|page| view! { <Body page /> } />
        </div>
    }
}

#[component]
fn Body(page: PublishPage) -> impl IntoView {
    let report = page.upload.clone().map(|upload| {
        let confirm = (!upload.archive.is_empty())
            .then(|| view! { <ConfirmForm cluster=page.cluster.clone() upload=upload.clone() /> });
        view! {
            <Report check=upload.check />
            {confirm}
        }
    });
    view! {
        {report}
        <Upload page />
    }
}

#[component]
fn Upload(page: PublishPage) -> impl IntoView {
    let text = &messages().publish;
    let invalid = use_form_error()
        .with_untracked(|form_error| form_error.invalid_field())
        .filter(|(field, _)| *field == FieldName::Archive);
    let hint = match invalid {
        Some((field, error)) => Either::Left(view! {
            <p class="err" id="archive-note">
                {(messages().problem.field_error)(field, &error)}
            </p>
        }),
        None => Either::Right(view! {
            <p class="hint" id="archive-note">
                {(text.file_hint)(page.max_bytes)}
            </p>
        }),
    };
    view! {
        <Panel id="upload" title=text.file note=(text.note)(&page.namespace)>
            <form
                class="body stack tight"
                method="post"
                enctype="multipart/form-data"
                action=routes::publish(&page.cluster).to_string()
            >
                <div class="field">
                    <label for="archive">{text.file}</label>
                    <input
                        class="in"
                        type="file"
                        id="archive"
                        name="archive"
                        required=""
                        accept=".tar,.gz,.tgz,.zst"
                        aria-describedby="archive-note"
                    />
                    {hint}
                </div>
                <div class="row">
                    <button class="btn primary">{text.submit}</button>
                    <a class="btn plain" data-key="Escape" href=routes::packages().to_string()>
                        {text.action.back}
                    </a>
                </div>
            </form>
        </Panel>
    }
}

/// The form that publishes. It submits the validated archive as text, with the name of the package
/// that the review said it would replace.
#[component]
fn ConfirmForm(cluster: String, upload: CheckedUpload) -> impl IntoView {
    let text = &messages().publish;
    let replaces = upload.check.replaces.map(|replaced| replaced.name).unwrap_or_default();
    view! {
        <Panel id="ask" title=text.confirm>
            <form
                class="body stack tight"
                method="post"
                enctype="multipart/form-data"
                action=routes::publish(&cluster).to_string()
            >
                <input type="hidden" name="kept" value=upload.archive />
                <input type="hidden" name="replaces" value=replaces />
                <ReasonField />
                <div class="row">
                    <button class="btn primary">{text.publish}</button>
                </div>
            </form>
        </Panel>
    }
}
