//! One line of a plan's checks.

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::plan::GuardOutcome;

use crate::{
    adaptations::erased,
    i18n::punctuation,
    ui::{Mark, Shape},
};

pub const fn outcome_shape(outcome: GuardOutcome) -> Shape {
    match outcome {
        GuardOutcome::Blocks => Shape::Down,
        GuardOutcome::Warns => Shape::Warn,
        GuardOutcome::Passes => Shape::Ok,
    }
}

/// Renders an item of a list with the class `guards`. `link` has a URL and its label.
pub fn check_row(
    shape: Shape,
    Explained { title, detail }: Explained<String>,
    link: Option<(String, &'static str)>,
) -> AnyView {
    let link = link.map(|(href, label)| {
        view! {
            {punctuation().space}
            <a href=href>{label}</a>
        }
    });
    erased(view! {
        <li>
            <span data-s=shape.into_str()>
                <Mark shape />
            </span>
            <p>
                <b>{title}</b>
                {punctuation().space}
                <span class="soft">{detail}</span>
                {link}
            </p>
        </li>
    })
}
