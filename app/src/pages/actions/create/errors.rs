//! The form's validation errors, as links to their fields. The summary takes the focus, so users
//! don't have to look for it.

use leptos::prelude::*;
use menagerie_model::form_field::InvalidField;

use crate::{
    i18n::{messages, punctuation},
    ui::{Mark, Shape},
};

/// The error summary. Renders nothing if there are no errors.
#[component]
pub fn ErrorSummary(errors: Vec<InvalidField>) -> impl IntoView {
    let text = messages();
    let summary = NodeRef::<leptos::html::Div>::new();
    Effect::new(move |_| {
        if let Some(summary) = summary.get() {
            // If focusing fails, the summary is still at the top of the form.
            let _ = summary.focus();
        }
    });
    (!errors.is_empty()).then(|| {
        let title = (text.create.errors)(errors.len() as u64);
        let links = errors.into_iter().map(|InvalidField { field, error }| {
            let message = format!(
                "{}{}{}",
                (text.problem.field)(field),
                punctuation().colon,
                (text.problem.field_error)(field, &error)
            );
            view! {
                <li>
                    <a href=format!("#{}", field.key()) rel="external">
                        {message}
                    </a>
                </li>
            }
        });
        view! {
            <div
                class="note"
                data-s="down"
                role="alert"
                tabindex="-1"
                aria-labelledby="faults"
                node_ref=summary
            >
                <Mark shape=Shape::Down />
                <div>
                    <strong id="faults">{title}</strong>
                    <ul class="errs">{links.collect_view()}</ul>
                </div>
            </div>
        }
    })
}
