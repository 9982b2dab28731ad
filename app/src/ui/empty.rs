//! The empty state of a list or page.

use leptos::prelude::*;

use super::{Icon, IconName};

/// Explains why there is nothing to show. The children are buttons or links for the next step.
#[component]
pub fn Empty(
    icon: IconName,
    #[prop(into)] title: String,
    #[prop(into)] detail: String,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    view! {
        <div class="void">
            <Icon name=icon/>
            <h2>{title}</h2>
            <p>{detail}</p>
            {children.map(|children| view! { <div class="row">{children()}</div> })}
        </div>
    }
}
