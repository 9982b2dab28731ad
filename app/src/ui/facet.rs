//! The menu of a list's filter. Its choices are links, so it works without scripts.

use leptos::prelude::*;

use super::{Icon, IconName};
use crate::i18n::messages;

/// Renders the filter's chip, which shows the label of the `selected` choice and opens the `links`.
pub fn facet_menu<V: IntoView + 'static>(
    name: &'static str,
    selected: Option<&str>,
    links: V,
) -> impl IntoView + use<V> {
    let (class, icon, title) = match selected {
        Some(label) => ("chip on", IconName::Down, (messages().fleet.facet.selected)(name, label)),
        None => ("chip", IconName::Plus, name.to_owned()),
    };
    view! {
        <details class="facet" name="facet">
            <summary class=class>
                <Icon name=icon />
                {title}
            </summary>
            <div class="float menu">{links}</div>
        </details>
    }
}
