//! Suggests names for forms, and corrections for mistyped scopes.

use std::collections::BTreeSet;

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_model::{
    access::{Scope, Verb},
    form_field::{Field, FieldError},
};
use menagerie_view::fleet::search::NameKind;

use super::AccessService;
use crate::{boxed, input::invalid};

/// The length of the browser's autocomplete list. Scopes that are not in it can still be entered.
const MAX_SUGGESTIONS: usize = 5_000;

impl AccessService {
    /// Lists the names that the caller may see. Accounts are listed only for administrators, and
    /// only while Postgres responds.
    #[boxed]
    pub async fn list_names(&self, cx: &RequestContext, kind: NameKind) -> Vec<String> {
        let rights = cx.rights();
        match kind {
            NameKind::Scope => self.scopes_for(cx, Verb::View),
            NameKind::Ensemble => {
                let visible: BTreeSet<_> = self
                    .state
                    .names()
                    .into_iter()
                    .filter(|name| rights.may(Verb::View, name))
                    .collect();
                visible.iter().take(MAX_SUGGESTIONS).map(ToString::to_string).collect()
            }
            NameKind::User if rights.may_somewhere(Verb::Admin) => self
                .store
                .account_names(MAX_SUGGESTIONS as i64)
                .await
                .ok_or_warn("could not list the accounts to suggest")
                .unwrap_or_default(),
            NameKind::User => Vec::new(),
        }
    }

    /// Returns the scopes throughout which the caller has `verb`, widest first.
    pub(crate) fn scopes_for(&self, cx: &RequestContext, verb: Verb) -> Vec<String> {
        let rights = cx.rights();
        let clusters =
            self.clusters.iter().map(|cluster| Scope::Cluster(cluster.name().to_owned()));
        let narrower = self.state.names().into_iter().flat_map(|name| {
            [Scope::Namespace(name.cluster.clone(), name.namespace.clone()), Scope::Ensemble(name)]
        });
        let all = std::iter::once(Scope::Everything).chain(clusters).chain(narrower);
        let permitted = all.filter(|scope| rights.may_within(verb, scope));
        let sorted: BTreeSet<_> = permitted
            .map(|scope| (scope.parts().into_iter().flatten().count(), scope.to_string()))
            .collect();
        sorted.into_iter().map(|(_, text)| text).take(MAX_SUGGESTIONS).collect()
    }

    /// Rejects a scope from a form if its cluster is not configured. Usually the user has entered a
    /// namespace without its cluster.
    ///
    /// API clients are exempt, so that they can bind roles for a future cluster.
    pub fn check_form_scope(&self, cx: &RequestContext, input: &str) -> Result<()> {
        let Ok(scope) = input.parse::<Scope>() else { return Ok(()) };
        let [Some(cluster), ..] = scope.parts() else { return Ok(()) };
        if self.lookup.watches(cluster) {
            return Ok(());
        }
        let rights = cx.rights();
        let in_namespace = self
            .state
            .names()
            .into_iter()
            .find(|name| name.namespace == cluster && rights.may(Verb::View, name));
        let suggestion = in_namespace.map(|name| format!("{}/{scope}", name.cluster));
        Err(invalid(
            Field::Scope,
            FieldError::NoSuchCluster { value: cluster.to_owned(), suggestion },
        ))
    }
}
