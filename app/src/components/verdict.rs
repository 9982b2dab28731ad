//! The panel at the top of a page: a headline, its explanation and the quorum bar.

use leptos::prelude::*;
use menagerie_model::QuorumBar;

use super::LargeQuorumBar;
use crate::ui::{Mark, Shape};

/// The panel. `explanation` follows the headline, and `footer` spans the panel's width.
#[component]
pub fn VerdictPanel(
    shape: Shape,
    #[prop(optional)] spin: bool,
    headline: String,
    bar: Option<QuorumBar>,
    #[prop(into)] explanation: ViewFn,
    #[prop(optional, into)] footer: ViewFn,
) -> impl IntoView {
    view! {
        <section class="verdict panel" data-s=shape.into_str() aria-labelledby="verdict">
            <div class="say">
                <h2 id="verdict">
                    <Mark shape spin />
                    {headline}
                </h2>
                {explanation.run()}
            </div>
            {bar
                .map(|bar| {
                    view! {
                        <figure class="tally">
                            <LargeQuorumBar bar />
                        </figure>
                    }
                })}
            {footer.run()}
        </section>
    }
}
