//! The permissions to see a request and to act on it.

use menagerie_model::{
    IntoEnumIterator, Role, Verb,
    access::{Binding, Rights, Scope},
    error::AppError,
    requests::{ChangeRequest, Subject},
    self_service::request_state::{ApprovalRefusal, RequestState},
};
use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr, VariantArray};

/// An account's permissions and its relation to a request.
#[derive(Clone, Debug)]
pub struct Caller {
    pub rights: Rights,
    pub is_requester: bool,
    pub is_person: bool,
    /// Whether one person controls both this account and the requester's.
    pub shares_control: bool,
}

/// The actions that the viewer can take on a request now.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestAbilities {
    pub actions: Vec<RequestAction>,
    /// Why the viewer can't approve, although their role would allow it.
    pub refusal: Option<ApprovalRefusal>,
}

impl Caller {
    /// Returns whether the caller may know of the request. A requester who has lost sight of an
    /// ensemble loses sight of its requests.
    pub fn may_view(&self, request: &ChangeRequest) -> bool {
        match (&request.subject, request.subject.ensemble()) {
            (Subject::Role(role), _) if self.is_requester => {
                is_within_limit(&self.rights, &role.scope)
            }
            (_, Some(name)) if self.is_requester => self.rights.may(Verb::View, name),
            (subject, _) => subject.is_granted(&self.rights, subject.view_verb()),
        }
    }

    /// Checks an action: first visibility, then the role, then the state, then the rule of two
    /// people.
    pub fn check(&self, action: RequestAction, request: &ChangeRequest) -> Result<(), AppError> {
        if !self.may_view(request) {
            return Err(AppError::NoRequest { id: request.id.0.clone() });
        }
        if action == RequestAction::Withdraw && !self.is_requester {
            return Err(AppError::NotRequester);
        }
        let missing = match action {
            RequestAction::Withdraw | RequestAction::Override if self.is_requester => {
                match &request.subject {
                    Subject::Role(role) => {
                        (!may_request_role(&self.rights, &role.scope)).then_some(Verb::Admin)
                    }
                    subject => subject.missing_verb(&self.rights),
                }
            }
            _ => {
                let verb = request.subject.approve_verb();
                (!request.subject.is_granted(&self.rights, verb)).then_some(verb)
            }
        };
        if let Some(verb) = missing {
            return Err(AppError::Forbidden { verb });
        }
        if !action.applies_to(request.state) {
            return Err(AppError::WrongRequestState { state: request.state });
        }
        match self.approval_refusal() {
            Some(refusal) if action == RequestAction::Approve => {
                Err(AppError::ApprovalRefused { refusal })
            }
            _ => Ok(()),
        }
    }

    pub fn abilities(&self, request: &ChangeRequest) -> RequestAbilities {
        // Requesters withdraw their own requests.
        let offered = RequestAction::iter()
            .filter(|action| !(self.is_requester && *action == RequestAction::Decline));
        let refusal = match self.check(RequestAction::Approve, request) {
            Err(AppError::ApprovalRefused { refusal }) => Some(refusal),
            _ => None,
        };
        RequestAbilities {
            actions: offered.filter(|action| self.check(*action, request).is_ok()).collect(),
            refusal,
        }
    }

    const fn approval_refusal(&self) -> Option<ApprovalRefusal> {
        if self.is_requester {
            Some(ApprovalRefusal::OwnRequest)
        } else if !self.is_person {
            Some(ApprovalRefusal::ServiceAccount)
        } else if self.shares_control {
            Some(ApprovalRefusal::SharedControl)
        } else {
            None
        }
    }
}

/// Returns whether a caller may file or withdraw the account's requests for roles in a scope.
///
/// A session may. A token must reach the scope, and doesn't speak for the account if it was
/// narrowed there. It has only one role, so of unrelated roles, such as operator and editor, either
/// is enough.
pub fn may_request_role(rights: &Rights, scope: &Scope) -> bool {
    let Some(limit) = rights.limit() else { return true };
    let in_scope = |binding: &Binding| {
        Some(Binding { role: binding.role, scope: binding.scope.intersect(scope)? })
    };
    let held: Vec<Binding> = rights.bindings().iter().filter_map(in_scope).collect();
    let has_highest_role = held.iter().any(|binding| binding.role == limit.role)
        && !held.iter().any(|binding| outranks(binding.role, limit.role));
    is_within_limit(rights, scope)
        && (has_highest_role || held.iter().all(|binding| rights.includes(binding)))
}

/// Returns whether `role` grants all that `other` does and more, or makes changes while `other`
/// only reads.
fn outranks(role: Role, other: Role) -> bool {
    let is_read_only = |role: Role| matches!(role, Role::Viewer | Role::Auditor);
    let grants_more = role != other && Verb::iter().all(|verb| role.may(verb) || !other.may(verb));
    grants_more || (is_read_only(other) && !is_read_only(role))
}

fn is_within_limit(rights: &Rights, scope: &Scope) -> bool {
    rights.limit().is_none_or(|limit| limit.scope.contains(scope))
}

/// An action on an open request.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum RequestAction {
    Approve,
    /// Refuses a pending request, or stops an approved one before its start.
    Decline,
    Withdraw,
    /// Starts an approved request now, regardless of its time, windows and freezes.
    Override,
}

impl RequestAction {
    pub const fn applies_to(self, state: RequestState) -> bool {
        match self {
            Self::Approve => matches!(state, RequestState::Pending),
            Self::Override => matches!(state, RequestState::Approved),
            Self::Decline | Self::Withdraw => state.is_open(),
        }
    }

    pub const fn needs_reason(self) -> bool {
        matches!(self, Self::Decline | Self::Override)
    }
}

#[cfg(test)]
mod tests;
