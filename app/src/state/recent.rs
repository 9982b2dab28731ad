//! Recently viewed ensembles, for the search page. They are kept in local storage and never leave
//! the browser.

use menagerie_model::EnsembleName;

#[cfg(feature = "hydrate")]
const STORAGE_KEY: &str = "recent";
#[cfg(feature = "hydrate")]
const MAX_RECENT: usize = 8;

/// Returns the recently viewed ensembles, newest first.
#[cfg(feature = "hydrate")]
pub fn recent() -> Vec<EnsembleName> {
    let stored = storage()
        .and_then(|storage| storage.get_item(STORAGE_KEY).ok().flatten())
        .unwrap_or_default();
    stored.lines().filter_map(parse_name).collect()
}

/// Moves an ensemble to the front of the list.
#[cfg(feature = "hydrate")]
pub fn remember(name: &EnsembleName) {
    let others = recent().into_iter().filter(|other| other != name);
    let names: Vec<String> = std::iter::once(name.clone())
        .chain(others)
        .take(MAX_RECENT)
        .map(|name| name.to_string())
        .collect();
    // If storage fails, there are simply no recent ensembles.
    let _ = storage().map(|storage| storage.set_item(STORAGE_KEY, &names.join("\n")));
}

#[cfg(feature = "hydrate")]
fn storage() -> Option<web_sys::Storage> {
    leptos::prelude::window().local_storage().ok().flatten()
}

#[cfg(feature = "hydrate")]
fn parse_name(line: &str) -> Option<EnsembleName> {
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
