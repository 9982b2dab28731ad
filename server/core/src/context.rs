//! The request context and its authorisation checks. Every service method takes it as its first
//! argument, so every call has an actor.
//!
//! # Invariants
//!
//! - Denied requests are audited where the decision is made.

mod access;
mod denials;

pub use access::{Access, AccessCache, AccountEntry, AuthMethod, TokenEntry};
pub use denials::{Denial, Denials};
use menagerie_model::{
    EnsembleName,
    access::{Rights, Scope, Verb},
    error::AppError,
    requests::SubmitOptions,
    znodes::ZnodePath,
};
use uuid::Uuid;

use crate::error::{Error, Result};

/// The actor, origin and ID of a request.
#[derive(Clone, Debug)]
pub struct RequestContext {
    /// The account's name.
    pub actor: String,
    /// The account's permissions. They are looked up for every check, so open streams see changes
    /// to bindings.
    pub access: Access,
    /// The ID that appears in the log, the response header and the audit log.
    pub request_id: String,
    /// The client's address.
    pub origin: String,
    pub denials: Denials,
    /// When a change should start, and whether it may become a request.
    pub submit: SubmitOptions,
}

impl RequestContext {
    #[must_use]
    pub fn with_submit(&self, submit: SubmitOptions) -> Self {
        Self { submit, ..self.clone() }
    }

    pub fn account(&self) -> Uuid {
        self.access.account()
    }

    /// Returns the actor's current permissions.
    pub fn rights(&self) -> Rights {
        self.access.rights()
    }

    /// Authorises `verb` on an ensemble. Reports "not found" instead of "forbidden" if the actor
    /// can't view it.
    pub fn authorize(&self, verb: Verb, name: &EnsembleName) -> Result<()> {
        let rights = self.rights();
        if rights.may(verb, name) {
            Ok(())
        } else if verb != Verb::Create && !rights.may(Verb::View, name) {
            let not_found = AppError::NoEnsemble { name: name.clone() };
            Err(Error::new(
                not_found,
                format!(
                    "could not show ensemble `{name}` to {}: outside of their scopes",
                    self.actor
                ),
            ))
        } else {
            Err(self.deny(verb, Some(name)))
        }
    }

    /// Authorises `verb` on a znode. Reports "not found" if the actor can't read it.
    pub fn authorize_at(&self, verb: Verb, name: &EnsembleName, path: &ZnodePath) -> Result<()> {
        self.authorize(verb, name)?;
        let rights = self.rights();
        if !rights.may_at(Verb::ZnodeRead, name, path) {
            let message = format!(
                "could not show znode {path} of ensemble `{name}` to {}: outside of their paths",
                self.actor
            );
            return Err(Error::new(AppError::NoZnode { path: path.clone() }, message));
        }
        if rights.may_at(verb, name, path) { Ok(()) } else { Err(self.deny(verb, Some(name))) }
    }

    /// Authorises a request that isn't about a single ensemble. Returns the scopes in which `verb`
    /// is allowed, and fails if there are none.
    pub fn authorize_somewhere(&self, verb: Verb) -> Result<Vec<Scope>> {
        let scopes = self.rights().scopes(verb);
        if scopes.is_empty() { Err(self.deny(verb, None)) } else { Ok(scopes) }
    }

    /// Authorises `verb` within a scope.
    pub fn authorize_within(&self, verb: Verb, scope: &Scope) -> Result<()> {
        if self.rights().may_within(verb, scope) { Ok(()) } else { Err(self.deny(verb, None)) }
    }

    /// Returns whether the actor may grant access within a scope.
    ///
    /// That takes a permanent administrator. A temporary one could otherwise outlast their role
    /// through a binding, a group rule or another account.
    pub fn may_grant(&self, scope: &Scope) -> bool {
        self.access.permanent_rights().may_within(Verb::Admin, scope)
    }

    /// Authorises granting access within a scope. See [`Self::may_grant`].
    pub fn authorize_grant(&self, scope: &Scope) -> Result<()> {
        self.authorize_within(Verb::Admin, scope)?;
        if self.may_grant(scope) {
            return Ok(());
        }
        let denied = self.deny(Verb::Admin, None);
        Err(Error::new(AppError::TemporaryAdmin, "could not grant access with a role that expires")
            .with_source(denied))
    }

    /// Records the denial for the audit log, whichever endpoint was called, and returns the error.
    fn deny(&self, verb: Verb, ensemble: Option<&EnsembleName>) -> Error {
        let denial = Denial {
            actor: self.actor.clone(),
            token: self.access.token().map(str::to_owned),
            verb,
            ensemble: ensemble.cloned(),
            origin: self.origin.clone(),
            request_id: self.request_id.clone(),
        };
        self.denials.record(self.account(), denial);
        Error::forbidden(verb)
    }
}
