//! The warning about sequence counters that aren't carried over.

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::znodes::{ZnodePath, escape_invisible};

use crate::{
    i18n::messages,
    ui::{Note, Shape},
};

const MAX_LISTED: usize = 20;

/// Renders a warning that lists the first few of `count` parents. Returns `None` if `count` is
/// zero.
pub fn counters_behind(parents: &[ZnodePath], count: u64) -> Option<AnyView> {
    let listed: Vec<String> =
        parents.iter().take(MAX_LISTED).map(|parent| escape_invisible(parent.as_str())).collect();
    let Explained { title, detail } = (messages().znode_change.counters_reset)(
        &listed.join(", "),
        count.saturating_sub(listed.len() as u64),
    );
    (count > 0).then(|| view! { <Note shape=Shape::Warn title detail /> }.into_any())
}
