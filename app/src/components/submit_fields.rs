//! The part of a confirmation form that says whether the change will wait, and offers a start time
//! and the emergency override.

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::self_service::policy::{PolicyDecision, PolicyFact, Timing};
use menagerie_routes::SubmitForm;

use crate::{
    adaptations::{erased, textarea_text},
    i18n::messages,
    state::use_query,
    ui::{Icon, IconName, Note, Shape},
};

const UTC: &str = "UTC";

/// The input of [`SubmitFields`], kept outside of the form.
#[derive(Clone, Copy)]
struct SubmitInput(RwSignal<SubmitForm>);

/// Keeps the input while the page plans again. Otherwise a refreshed plan would lose its start
/// time, and run at once.
pub fn provide_submit_input() {
    provide_context(SubmitInput(input_from_url()));
}

/// Returns the page's input, which starts as that of the rejected form in the URL.
pub fn use_submit_input() -> RwSignal<SubmitForm> {
    use_context::<SubmitInput>().map_or_else(input_from_url, |input| input.0)
}

fn input_from_url() -> RwSignal<SubmitForm> {
    RwSignal::new(use_query::<SubmitForm>().get_untracked())
}

/// Returns the text of the submit button: `label`, unless the button only asks for approval.
pub fn submit_label(decision: Option<&PolicyDecision>, label: impl Into<String>) -> String {
    if decision.is_some_and(PolicyDecision::needs_approval) {
        messages().request.submit.to_owned()
    } else {
        label.into()
    }
}

/// The notices and the fields of a [`SubmitForm`]. A field that has input is never collapsed.
#[component]
pub fn SubmitFields(
    decision: Option<PolicyDecision>,
    /// The input of a rejected form that isn't in the URL.
    #[prop(optional)]
    entered: Option<SubmitForm>,
    /// Whether only an emergency can start the change, at any time.
    #[prop(optional)]
    needs_emergency: bool,
) -> impl IntoView {
    let text = &messages().request;
    let decision = decision.unwrap_or_default();
    let input = entered.map_or_else(use_submit_input, RwSignal::new);
    let Explained { title, detail } = text.needs_approval;
    let approval =
        decision.needs_approval().then(|| view! { <Note shape=Shape::Warn title detail /> });
    let wait = match decision.timing() {
        Timing::Open => None,
        Timing::WaitsUntil(opening) => Some((text.waits)(Some(opening))),
        Timing::NoOpening => Some((text.waits)(None)),
    };
    let emergency =
        (wait.is_some() || needs_emergency).then(|| emergency_field(input, needs_emergency));
    erased(view! {
        {approval}
        {wait.map(|Explained { title, detail }| view! { <Note shape=Shape::Wait title detail /> })}
        {start_fields(input, time_zones(&decision, &input.get_untracked().start_zone))}
        {emergency}
    })
}

/// Returns the zones to offer, the selected one first: the user's earlier choice, those of the
/// maintenance windows, and UTC.
fn time_zones(decision: &PolicyDecision, entered: &str) -> Vec<String> {
    let window_zones = decision.checks.iter().filter_map(|check| match &check.fact {
        PolicyFact::Window { time_zone, .. } => Some(time_zone.as_str()),
        _ => None,
    });
    let mut zones = Vec::new();
    for zone in [entered].into_iter().chain(window_zones).chain([UTC]).map(str::to_owned) {
        if !zone.is_empty() && !zones.contains(&zone) {
            zones.push(zone);
        }
    }
    zones
}

fn start_fields(input: RwSignal<SubmitForm>, zones: Vec<String>) -> impl IntoView {
    let text = &messages().request;
    let start_at = input.get_untracked().start_at;
    let is_open = !start_at.is_empty();
    view! {
        <details class="submit-option" open=is_open>
            <summary>
                <Icon name=IconName::Right />
                {text.schedule}
            </summary>
            <div class="field">
                <label for="start_at">{text.start_at}</label>
                <input
                    class="in"
                    type="datetime-local"
                    id="start_at"
                    name="start_at"
                    value=start_at
                    aria-describedby="start_at-note"
                    on:input:target=move |ev| {
                        input.update(|input| input.start_at = ev.target().value())
                    }
                />
                <p class="hint" id="start_at-note">
                    {text.start_at_hint}
                </p>
            </div>
            <div class="field">
                <label for="start_zone">{text.time_zone}</label>
                <select
                    class="in"
                    id="start_zone"
                    name="start_zone"
                    on:change:target=move |ev| {
                        input.update(|input| input.start_zone = ev.target().value())
                    }
                >
                    {zones.into_iter().map(|zone| view! { <option>{zone}</option> }).collect_view()}
                </select>
            </div>
        </details>
    }
}

fn emergency_field(input: RwSignal<SubmitForm>, is_required: bool) -> impl IntoView {
    let text = &messages().request;
    let reason = input.get_untracked().emergency;
    let is_open = is_required || !reason.is_empty();
    view! {
        <details class="submit-option" open=is_open>
            <summary>
                <Icon name=IconName::Right />
                {text.emergency}
            </summary>
            <div class="field">
                <label for="emergency">{text.emergency_reason}</label>
                <textarea
                    class="in"
                    id="emergency"
                    name="emergency"
                    required=is_required
                    rows="2"
                    maxlength="500"
                    aria-describedby="emergency-note"
                    on:input:target=move |ev| {
                        input.update(|input| input.emergency = ev.target().value())
                    }
                >
                    {textarea_text(&reason)}
                </textarea>
                <p class="hint" id="emergency-note">
                    {text.emergency_hint}
                </p>
            </div>
        </details>
    }
}
