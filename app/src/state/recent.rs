//! Ensembles that this browser showed last, for the search. The browser keeps them, and nobody else learns them.

use menagerie_model::EnsembleName;

/// The store of the browser, and how many it keeps.
#[cfg(feature = "hydrate")]
const STORE: &str = "recent";
#[cfg(feature = "hydrate")]
const KEPT: usize = 8;

/// The newest first.
#[cfg(feature = "hydrate")]
pub fn recent() -> Vec<EnsembleName> {
    let kept = store().and_then(|store| store.get_item(STORE).ok().flatten()).unwrap_or_default();
    kept.lines().filter_map(named).collect()
}

/// Puts one first.
#[cfg(feature = "hydrate")]
pub fn remember(name: &EnsembleName) {
    let others = recent().into_iter().filter(|other| other != name);
    let all: Vec<String> = std::iter::once(name.clone()).chain(others).take(KEPT).map(|name| name.to_string()).collect();
    // A browser that keeps nothing has no recent ensembles.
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

/// The server keeps none.
#[cfg(not(feature = "hydrate"))]
pub const fn recent() -> Vec<EnsembleName> {
    Vec::new()
}

/// The server keeps none.
#[cfg(not(feature = "hydrate"))]
pub const fn remember(_name: &EnsembleName) {}
