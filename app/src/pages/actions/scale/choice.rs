//! The available sizes, with the failures that each tolerates, and the number of observers.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleStatus, QuorumBar, VoterState,
    actions::{
        ActionKind,
        size::{MAX_SIZE, SIZES, SizeError},
    },
    ensemble::driver::ScalingMethod,
    error::AppError,
    form_field::{Field, FieldError},
};
use menagerie_routes as routes;
use menagerie_view::ensemble::page::EnsembleSummary;

use crate::{
    adaptations::erased,
    components::{QuorumBarView, blocked_action},
    i18n::messages,
    server_fns,
    state::use_ensemble_name,
    ui::{self, Choice, Loaded, Note, Panel, Shape},
};

/// The choice of size, below an error if `input` is neither empty nor a valid size.
#[component]
pub fn SizeChoice(input: String) -> impl IntoView {
    let name = use_ensemble_name();
    let page = server_fns::page_resource(move || name.get(), server_fns::get_ensemble_summary);
    let body = move |page: EnsembleSummary| view! { <Sizes page input=input.clone() /> };
    view! { <Loaded resource=page now=|page: &EnsembleSummary| Some(page.now) view=body /> }
}

#[component]
fn Sizes(page: EnsembleSummary, input: String) -> impl IntoView {
    let text = &messages().plan;
    let name = page.status.name.clone();
    let current = page.status.quorum.voters;
    if let Some(fact) = page.blocker(ActionKind::Scale) {
        return blocked_action(&name, ActionKind::Scale, fact, None);
    }
    let error_note = if input.is_empty() {
        None
    } else {
        SizeError::check(&input).err().map(|size_error| {
            let error =
                AppError::Invalid { field: Field::Members, error: FieldError::Members(size_error) };
            let message = (messages().problem.describe)(&error);
            view! { <Note shape=Shape::Down title=message.message detail=message.advice /> }
        })
    };
    let sizes = SIZES.into_iter().map(|size| view! { <SizeOption size current /> }).collect_view();
    view! {
        <h2 class="page-title">{(text.action_title)(ActionKind::Scale)}</h2>
        {error_note}
        <Panel id="sizes" title=text.choose_size note=text.choose_size_note>
            <form class="body stack" method="get" action=routes::scale(&name, "").to_string()>
                <fieldset>
                    <legend class="vh">{text.choose_size}</legend>
                    <div class="pick">{sizes}</div>
                </fieldset>
                <div class="row">
                    <button class="btn primary">{text.review}</button>
                    <a class="btn plain" data-key="Escape" href=routes::ensemble(&name).to_string()>
                        {text.cancel}
                    </a>
                </div>
            </form>
        </Panel>
        {(page.status.scaling == ScalingMethod::Menagerie).then(|| observers_form(&page.status))}
    }
    .into_any()
}

fn observers_form(status: &EnsembleStatus) -> AnyView {
    let text = &messages().plan;
    let label = (messages().problem.field)(Field::Observers);
    let voters = status.quorum.voters;
    let choice = |count: u16| Choice { value: count.to_string(), label: count.to_string() };
    let choices: Vec<Choice> = (0..=MAX_SIZE.saturating_sub(voters)).map(choice).collect();
    let value = status.quorum_bar.observers.len().to_string();
    let action = routes::scale(&status.name, "").to_string();
    erased(view! {
        <Panel id="observer-count" title=label>
            <form class="body stack" method="get" action=action>
                <div class="g3">
                    <ui::Field name="observers" label value choices hint=text.observers_hint />
                </div>
                <div class="row">
                    <button class="btn">{text.change_observers}</button>
                </div>
            </form>
        </Panel>
    })
}

/// A size's radio button and quorum bar.
#[component]
fn SizeOption(size: u16, current: u16) -> impl IntoView {
    let text = &messages().plan;
    let mut cells = vec![VoterState::Follower; usize::from(size)];
    cells[0] = VoterState::Leader;
    let proposed = if current < 3 {
        3
    } else if current < 5 {
        5
    } else {
        3
    };
    view! {
        <label>
            <b>
                <input
                    type="radio"
                    name="to"
                    value=size.to_string()
                    required=""
                    disabled=size == current
                    checked=size == proposed
                />
                {(text.voters)(size)}
            </b>
            <QuorumBarView bar=QuorumBar::new(cells, vec![]) />
            <span class="soft small">{(text.size_note)(size, current)}</span>
        </label>
    }
}
