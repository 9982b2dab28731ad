//! The form's validation errors, as links to their fields. The summary takes the focus, so users don't have to look for it.

use leptos::prelude::*;
use menagerie_model::action::create::CreateFault;

use crate::{
    i18n::words,
    ui::{Mark, Shape},
};

/// The error summary. Renders nothing if there are no errors.
#[component]
pub fn Faults(faults: Vec<CreateFault>) -> impl IntoView {
    let w = words();
    let summary = NodeRef::<leptos::html::Div>::new();
    Effect::new(move |_| {
        if let Some(summary) = summary.get() {
            // If focusing fails, the summary is still at the top of the form.
            let _ = summary.focus();
        }
    });
    (!faults.is_empty()).then(|| {
        let title = (w.create.faults)(faults.len() as u64);
        let links = faults.into_iter().map(|CreateFault { field, fault }| {
            let text = format!("{}: {}", (w.problem.field)(field), (w.problem.fault)(field, &fault));
            view! { <li><a href=format!("#{}", field.key()) rel="external">{text}</a></li> }
        });
        view! {
            <div class="note" data-s="down" role="alert" tabindex="-1" aria-labelledby="faults" node_ref=summary>
                <Mark shape=Shape::Down/>
                <div>
                    <strong id="faults">{title}</strong>
                    <ul class="errs">{links.collect_view()}</ul>
                </div>
            </div>
        }
    })
}
