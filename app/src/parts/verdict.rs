//! The panel at the top of a page: a headline, its explanation and the quorum bar.

use leptos::prelude::*;
use menagerie_model::Strip;

use super::LargeStrip;
use crate::ui::{Mark, Shape};

/// The panel. `explanation` follows the headline, and `footer` spans the panel's width.
#[component]
pub fn VerdictPanel(
    shape: Shape,
    #[prop(optional)] spin: bool,
    headline: String,
    strip: Option<Strip>,
    #[prop(into)] say: ViewFn,
    #[prop(into)] below: ViewFn,
) -> impl IntoView {
    view! {
        <section class="verdict panel" data-s=shape.key() aria-labelledby="verdict">
            <div class="say">
                <h2 id="verdict"><Mark shape spin/>{headline}</h2>
                {say.run()}
            </div>
            {strip.map(|strip| view! { <figure class="tally"><LargeStrip strip/></figure> })}
            {below.run()}
        </section>
    }
}
