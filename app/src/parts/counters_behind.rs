//! The warning about sequence counters that aren't carried over.

use leptos::prelude::*;
use menagerie_model::znode::{ZnodePath, visible};

use crate::{
    i18n::words,
    ui::{Note, Shape},
};

const NAMED: usize = 20;

/// Renders a warning that lists the first few of `count` parents. Returns `None` if `count` is zero.
pub fn counters_behind(parents: &[ZnodePath], count: u64) -> Option<AnyView> {
    let named: Vec<String> = parents.iter().take(NAMED).map(|parent| visible(parent.as_str())).collect();
    let [what, so] = (words().znode_change.counters_behind)(&named.join(", "), count.saturating_sub(named.len() as u64));
    (count > 0).then(|| view! { <Note shape=Shape::Warn what so/> }.into_any())
}
