//! A status badge: an icon and a label.

use leptos::prelude::*;

use super::{Mark, Shape};

/// The badge. States that need no attention are muted.
#[component]
pub fn Badge(shape: Shape, #[prop(into)] label: String) -> impl IntoView {
    let is_quiet = matches!(shape, Shape::Ok | Shape::Unknown | Shape::Stopped | Shape::Wait);
    let class = if is_quiet { "state quiet" } else { "state" };
    view! {
        <span class=class data-s=shape.into_str()>
            <Mark shape />
            {label}
        </span>
    }
}
