//! The fields for the number of members, with the failures that each size tolerates, and for the
//! version.

use leptos::prelude::*;
use menagerie_model::{
    QuorumBar, VoterState, actions::size::SIZES, form_field::Field as FieldName,
};
use menagerie_view::actions::pages::CreatePage;

use super::form::field_error;
use crate::{
    components::QuorumBarView,
    i18n::messages,
    ui::{Choice, Field, Mark, Shape},
};

/// Builds the quorum bar of `size` healthy voters.
pub fn healthy_bar(size: u16) -> QuorumBar {
    let mut cells = vec![VoterState::Follower; usize::from(size)];
    if let Some(first) = cells.first_mut() {
        *first = VoterState::Leader;
    }
    QuorumBar::new(cells, vec![])
}

#[component]
pub fn Sizes(page: CreatePage) -> impl IntoView {
    let text = messages();
    let members = page.form.members.trim().to_owned();
    let options =
        SIZES.map(|size| view! { <SizeOption size checked=members == size.to_string() /> });
    let error = field_error(&page.errors, FieldName::Members);
    let error = error.map(|message| {
        view! {
            <p class="err" id="members-err">
                <Mark shape=Shape::Down />
                <span>{message}</span>
            </p>
        }
    });
    let mut versions: Vec<Choice> = Vec::new();
    for offer in &page.offer.versions {
        // Two drivers may offer images of the same version.
        if versions.iter().all(|choice| choice.value != offer.version) {
            versions.push(Choice { value: offer.version.clone(), label: offer.version.clone() });
        }
    }
    view! {
        <p class="dim by-preset">{text.create.set_by_preset}</p>
        <fieldset class="field" id="members" data-size="custom" aria-describedby="members-err">
            <legend>{text.create.members}</legend>
            <div class="pick p5">{options.into_iter().collect_view()}</div>
            {error}
        </fieldset>
        <div class="g3">
            <Field
                name="version"
                label=(text.problem.field)(FieldName::Version)
                value=page.form.version
                choices=versions
                error=field_error(&page.errors, FieldName::Version)
            />
        </div>
    }
}

#[component]
fn SizeOption(size: u16, checked: bool) -> impl IntoView {
    let text = &messages().plan;
    view! {
        <label>
            <b>
                <input type="radio" name="members" value=size.to_string() checked=checked />
                {(text.voters)(size)}
            </b>
            <QuorumBarView bar=healthy_bar(size) />
            <span class="soft small">{(text.size_note)(size, 0)}</span>
        </label>
    }
}
