//! The form that confirms a plan with its fingerprint and a reason. It is a plain form, so it works
//! without scripts. A blocked plan has no form, and an outdated plan's can't be submitted.

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    actions::{intent::Intent, sharing::SharingFact},
    plan::{Plan, PlanVerdict},
};

use super::{PlanForm, command::CurlCommand};
use crate::{
    adaptations::textarea_text,
    components::{SubmitFields, submit_label},
    i18n::messages,
};

/// Names and values of hidden inputs.
pub type HiddenFields = Vec<(&'static str, String)>;

/// The maximum length of a stored reason.
const MAX_REASON_LEN: &str = "500";

/// The form or, for a blocked plan, only a link back.
#[component]
pub fn Confirm(
    plan: Plan,
    plan_form: PlanForm,
    reason: RwSignal<String>,
    is_outdated: Signal<bool>,
) -> impl IntoView {
    let text = &messages().plan;
    let PlanForm { action, cancel: cancel_url, mut hidden, confirm_name, .. } = plan_form;
    if plan.verdict == PlanVerdict::Blocked {
        return Either::Left(view! {
            <p>
                <a class="btn" data-key="Escape" href=cancel_url.to_string()>
                    {(text.back)(&plan.intent)}
                </a>
            </p>
        });
    }
    let awaits_settings =
        plan.awaits_deployment() && matches!(plan.intent, Intent::Configure { .. });
    let submit = submit_label(
        plan.policy.as_ref(),
        if awaits_settings { text.await_settings.into() } else { (text.submit)(&plan.intent) },
    );
    let cancel = (text.leave)(&plan.intent);
    let deletes_data = plan.intent.action().descriptor().deletes_data;
    let hint = if matches!(plan.intent, Intent::Replace { .. }) {
        messages().replace.confirm_name_hint
    } else {
        messages().delete.name_hint
    };
    let needs_emergency = plan.sharing_facts().any(SharingFact::needs_emergency);
    let command = view! { <CurlCommand plan=plan.clone() reason /> };
    hidden.push(("seen", plan.observed_version));
    let hidden = hidden
        .into_iter()
        .map(|(name, value)| view! { <input type="hidden" name=name value=value /> })
        .collect_view();
    Either::Right(view! {
        <form class="panel ask" method="post" action=action.to_string() aria-labelledby="ask">
            <header>
                <h2 id="ask">{text.confirm}</h2>
            </header>
            <div class="body stack">
                {hidden} <input type="hidden" name="fingerprint" value=plan.fingerprint />
                <div class="field">
                    <label for="reason">{text.reason}</label>
                    <textarea
                        class="in"
                        id="reason"
                        name="reason"
                        rows="2"
                        required=""
                        maxlength=MAX_REASON_LEN
                        aria-describedby="reason-note"
                        on:input:target=move |ev| reason.set(ev.target().value())
                    >
                        {textarea_text(&reason.get_untracked())}
                    </textarea>
                    <p class="hint" id="reason-note">
                        {text.reason_hint}
                    </p>
                </div> {confirm_name.map(|name| view! { <ConfirmName name hint /> })}
                <SubmitFields decision=plan.policy needs_emergency /> <div class="row">
                    <button
                        class="btn primary"
                        class:danger=deletes_data
                        disabled=is_outdated
                        aria-describedby=move || is_outdated.get().then_some("sum")
                    >
                        {submit}
                    </button>
                    <a class="btn plain" data-key="Escape" href=cancel_url.to_string()>
                        {cancel}
                    </a>
                </div> {command}
            </div>
        </form>
    })
}

/// A field for typing a name, so that an irreversible action takes more than one click.
#[component]
fn ConfirmName(name: String, hint: &'static str) -> impl IntoView {
    let text = &messages().delete;
    view! {
        <div class="field">
            <label for="typed">{(text.name)(&name)}</label>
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
                {hint}
            </p>
        </div>
    }
}
