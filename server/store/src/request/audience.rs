//! The index keys by which a user's requests are found, however many others there are.

use menagerie_model::{Verb, access::Scope};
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
            Self::Verb(verb) => format!("{} {scope}", verb.key()),
            Self::Requester(account) => format!("by:{} {scope}", account.simple()),
            Self::Grantee(account) => format!("for:{} {scope}", account.simple()),
        }
    }
}

/// Returns the keys of a request's audiences in every enclosing scope.
pub(super) fn keys(stored: &StoredRequest) -> Vec<String> {
    let subject = &stored.request.subject;
    let account = stored.requester.account;
    let own = if subject.ensemble().is_some() { Audience::Requester(account) } else { Audience::Grantee(account) };
    let parts = stored.request.scope.parts();
    let enclosing = (0..=parts.iter().flatten().count()).filter_map(|depth| {
        let part = |index: usize| parts[index].filter(|_| index < depth).map(str::to_owned);
        Scope::from_parts(part(0), part(1), part(2)).ok()
    });
    enclosing.flat_map(|scope| [Audience::Verb(subject.view_verb()).key(&scope), own.key(&scope)]).collect()
}

/// Returns a scope's znode path with a trailing slash, so that a subtree is a prefix.
pub(super) fn path_prefix(scope: &Scope) -> String {
    scope.path().map_or_else(|| "/".to_owned(), |path| format!("{path}/"))
}
