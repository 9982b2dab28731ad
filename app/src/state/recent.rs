//! Recently viewed ensembles, for the search page. They are kept in local storage and never leave the browser.

use menagerie_model::EnsembleName;

#[cfg(feature = "hydrate")]
const STORE: &str = "recent";
#[cfg(feature = "hydrate")]
const KEPT: usize = 8;

/// Returns the recently viewed ensembles, newest first.
#[cfg(feature = "hydrate")]
pub fn recent() -> Vec<EnsembleName> {
    let kept = store().and_then(|store| store.get_item(STORE).ok().flatten()).unwrap_or_default();
    kept.lines().filter_map(named).collect()
}

/// Moves an ensemble to the front of the list.
#[cfg(feature = "hydrate")]
pub fn remember(name: &EnsembleName) {
    let others = recent().into_iter().filter(|other| other != name);
    let all: Vec<String> = std::iter::once(name.clone()).chain(others).take(KEPT).map(|name| name.to_string()).collect();
    // If storage fails, there are simply no recent ensembles.
    let _ = store().map(|store| store.set_item(STORE, &all.join("\n")));
}

#[cfg(feature = "hydrate")]
fn store() -> Option<web_sys::Storage> {
    leptos::prelude::window().local_storage().ok().flatten()
}

#[cfg(feature = "hydrate")]
fn named(line: &str) -> Option<EnsembleName> {
    let mut parts = line.splitn(3, '/');
    Some(EnsembleName::new(parts.next()?, parts.next()?, parts.next()?))
}

/// Returns an empty list on the server.
#[cfg(not(feature = "hydrate"))]
pub const fn recent() -> Vec<EnsembleName> {
    Vec::new()
}

/// Does nothing on the server.
#[cfg(not(feature = "hydrate"))]
pub const fn remember(_name: &EnsembleName) {}
