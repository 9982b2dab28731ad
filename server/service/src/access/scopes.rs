//! Parts of the fleet to choose from, and what was probably meant where a person typed another.

use std::collections::BTreeSet;

use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{
    access::{Scope, Verb},
    action::create::{Field, FieldFault},
};

use super::{super::operation::invalid, Services};

/// A list that a browser offers while one types; a name that is not in it can be typed as well.
const OFFERED: usize = 500;

impl Services {
    /// Parts on all of which whoever asks has a verb: the widest first.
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

    /// Refuses a scope that a person typed where its cluster is none of those that are configured: then it is mostly a namespace without its cluster. A program may
    /// bind roles for a cluster that is still to come.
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
