//! Suggests scopes for forms, and corrections for mistyped ones.

use std::collections::BTreeSet;

use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{
    access::{Scope, Verb},
    action::create::{Field, FieldFault},
};

use super::{super::operation::invalid, Services};

/// The length of the browser's autocomplete list. Scopes that are not in it can still be entered.
const OFFERED: usize = 500;

impl Services {
    /// Returns the scopes throughout which the caller has `verb`, widest first.
    pub(crate) fn scopes_for(&self, cx: &OpContext, verb: Verb) -> Vec<String> {
        let rights = cx.rights();
        let clusters = self.config.clusters.iter().map(|cluster| Scope::Cluster(cluster.name.clone()));
        let within = self
            .present
            .names()
            .into_iter()
            .flat_map(|name| [Scope::Namespace(name.cluster.clone(), name.namespace.clone()), Scope::Ensemble(name)]);
        let all = std::iter::once(Scope::Everything).chain(clusters).chain(within);
        let seen = all.filter(|scope| rights.may_within(verb, scope));
        let sorted: BTreeSet<_> = seen.map(|scope| (scope.parts().into_iter().flatten().count(), scope.to_string())).collect();
        sorted.into_iter().map(|(_, text)| text).take(OFFERED).collect()
    }

    /// Rejects a scope from a form if its cluster is not configured. Usually the user has entered a namespace without its cluster.
    ///
    /// API clients are exempt, so that they can bind roles for a future cluster.
    pub fn check_typed_scope(&self, cx: &OpContext, typed: &str) -> Result<()> {
        let Ok(scope) = typed.parse::<Scope>() else { return Ok(()) };
        let [Some(cluster), ..] = scope.parts() else { return Ok(()) };
        if self.config.clusters.iter().any(|known| known.name == cluster) {
            return Ok(());
        }
        let rights = cx.rights();
        let namesake = self.present.names().into_iter().find(|name| name.namespace == cluster && rights.may(Verb::View, name));
        let near = namesake.map(|name| format!("{}/{scope}", name.cluster));
        Err(invalid(Field::Scope, FieldFault::NoSuchCluster { value: cluster.to_owned(), near }))
    }
}
