//! Scopes as query parameters. A row is visible if any scope covers it. `Scope::Everything` also
//! covers rows that belong to no ensemble.

use menagerie_model::access::Scope;

/// Three arrays of equal length, for `unnest`. Parts that a scope lacks are null.
#[derive(Debug)]
pub(super) struct ScopeColumns {
    pub clusters: Vec<Option<String>>,
    pub namespaces: Vec<Option<String>>,
    pub ensembles: Vec<Option<String>>,
}

impl ScopeColumns {
    pub(super) fn new(scopes: &[Scope]) -> Self {
        let column = |part: usize| {
            scopes.iter().map(|scope| scope.parts()[part].map(str::to_owned)).collect()
        };
        Self { clusters: column(0), namespaces: column(1), ensembles: column(2) }
    }
}
