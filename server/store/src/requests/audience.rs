//! The index keys by which a user's requests are found, however many others there are.

use std::collections::BTreeSet;

use menagerie_model::{
    Verb, access::Scope, requests::Subject, self_service::policy::enclosing_scopes,
};
use uuid::Uuid;

use super::StoredRequest;

/// A reason to see the requests within a scope.
#[derive(Clone, Copy, Debug)]
pub enum Audience {
    /// Having the verb that a request's subject names for viewing.
    Verb(Verb),
    /// Having requested the change to an ensemble.
    Requester(Uuid),
    /// Having requested the role.
    Grantee(Uuid),
}

impl Audience {
    /// Returns the stored key, which ignores the scope's znode path.
    pub(super) fn key(self, scope: &Scope) -> String {
        let scope = scope.ensembles();
        match self {
            Self::Verb(verb) => format!("{} {scope}", verb.into_str()),
            Self::Requester(account) => format!("by:{} {scope}", account.simple()),
            Self::Grantee(account) => format!("for:{} {scope}", account.simple()),
        }
    }
}

/// Returns the keys of a request's audiences in every enclosing scope.
pub(super) fn keys(stored: &StoredRequest) -> Vec<String> {
    let subject = &stored.request.subject;
    let account = stored.requester.account;
    let own = if matches!(subject, Subject::Role(_)) {
        Audience::Grantee(account)
    } else {
        Audience::Requester(account)
    };
    let targets = match subject.bulk() {
        Some(bulk) => bulk.ensembles().cloned().map(Scope::Ensemble).collect(),
        None => vec![stored.request.scope.ensembles().clone()],
    };
    let enclosing = targets.iter().flat_map(enclosing_scopes);
    let keys: BTreeSet<_> = enclosing
        .flat_map(|scope| [Audience::Verb(subject.view_verb()).key(&scope), own.key(&scope)])
        .collect();
    keys.into_iter().collect()
}

/// Returns a scope's znode path with a trailing slash, so that a subtree is a prefix.
pub(super) fn path_prefix(scope: &Scope) -> String {
    scope.path().map_or_else(|| "/".to_owned(), |path| format!("{path}/"))
}
