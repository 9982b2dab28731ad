//! The name and colour that a member has on every page. Both follow its ID, which outlives its pod.

use leptos::prelude::*;
use menagerie_model::MyId;

use crate::i18n::messages;

const CLASSES: [&str; 9] =
    ["hue-9", "hue-1", "hue-2", "hue-3", "hue-4", "hue-5", "hue-6", "hue-7", "hue-8"];

/// Returns the class that sets the CSS variable `--member` to the member's colour.
pub fn member_class(myid: MyId) -> &'static str {
    CLASSES[usize::from(myid) % CLASSES.len()]
}

/// Renders "Member 2" after a dot of its colour. `pod` becomes the tooltip.
#[component]
pub fn MemberName(myid: MyId, #[prop(optional, into)] pod: String) -> impl IntoView {
    let title = (!pod.is_empty()).then_some(pod);
    view! {
        <span class=format!("member-name {}", member_class(myid)) title=title>
            {(messages().timeline.member)(myid)}
        </span>
    }
}
