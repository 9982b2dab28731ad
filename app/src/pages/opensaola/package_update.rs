//! An ensemble's current package and the enabled one, with a form that updates it or reverts a
//! stuck update.

use leptos::{either::Either, prelude::*};
use menagerie_model::opensaola::PackageUpdate as UpdatePlan;
use menagerie_routes as routes;

use crate::{
    adaptations::reactive,
    components::{PageTitle, PolicyChecks, ReasonField, SubmitFields, submit_label},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_form_error},
    ui::{FormErrorNote, Loaded, Note, Panel, Shape},
};

#[component]
pub fn PackageUpdate() -> impl IntoView {
    let name = use_ensemble_name();
    let title = move || name.with(|name| (messages().publish.update.title)(&name.name));
    let update = server_fns::page_resource(move || name.get(), server_fns::plan_package_update);
    let form_error = use_form_error();
    view! {
        <PageTitle text=title />
        <div class="view">
            <h2 class="page-title">{title}</h2>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded
                resource=update
                now=|_: &UpdatePlan| None
                view=|update| view! { <Body update /> }
            />
        </div>
    }
}

#[component]
fn Body(update: UpdatePlan) -> impl IntoView {
    let text = &messages().publish.update;
    let cancel_url = routes::ensemble(&update.ensemble).to_string();
    let requested = update.pending_version.clone().map(|requested| {
        view! {
            <dt>{text.requested}</dt>
            <dd class="mono">{requested}</dd>
        }
    });
    let message = update.message.clone().map(|message| {
        view! {
            <dt>{text.platform_message}</dt>
            <dd>{message}</dd>
        }
    });
    let confirm = match &update.blocker {
        Some(blocker) => Either::Left(view! {
            <Note
                shape=Shape::Stopped
                title=messages().publish.action.blocked
                detail=(messages().publish.action.blocker)(blocker)
            />
            <p>
                <a class="btn" data-key="Escape" href=cancel_url>
                    {text.leave}
                </a>
            </p>
        }),
        None => Either::Right(view! { <ConfirmForm update=update.clone() cancel_url /> }),
    };
    view! {
        <PolicyChecks decision=update.policy.clone() />
        <Panel id="package" title=text.breadcrumb>
            <dl class="kv body">
                <dt>{text.from}</dt>
                <dd class="mono">{update.from}</dd>
                <dt>{text.to}</dt>
                <dd class="mono">{update.to}</dd>
                {requested}
                {message}
            </dl>
            <div class="body stack tight">{confirm}</div>
        </Panel>
    }
}

#[component]
fn ConfirmForm(update: UpdatePlan, cancel_url: String) -> impl IntoView {
    let text = &messages().publish.update;
    let is_revert = update.is_pending();
    let (description, submit) =
        if is_revert { (text.revert_detail, text.revert) } else { (text.detail, text.submit) };
    let submit = submit_label(update.policy.as_ref(), submit);
    let submit_fields =
        update.policy.clone().map(|decision| view! { <SubmitFields decision=Some(decision) /> });
    view! {
        <form
            class="stack tight"
            method="post"
            action=routes::package_update(&update.ensemble).to_string()
        >
            <p class="soft">{description}</p>
            <input type="hidden" name="seen" value=update.observed_version />
            {is_revert.then(|| view! { <input type="hidden" name="back" value="yes" /> })}
            <ReasonField />
            {submit_fields}
            <div class="row">
                <button class="btn primary">{submit}</button>
                <a class="btn plain" data-key="Escape" href=cancel_url>
                    {text.leave}
                </a>
            </div>
        </form>
    }
}
