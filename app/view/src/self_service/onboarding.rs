//! Onboarding a team: the roles of its users and groups in a scope, together with that scope's
//! first policy.

use menagerie_model::{
    IntoEnumIterator,
    access::{Role, Scope, Verb},
    actions::create::Preset,
    form_field::{Field, FieldError, InvalidField},
    self_service::{
        onboarding::OnboardingError,
        policy::{Policy, PolicyAction, PolicyError, PolicyField, Rule, StoredPolicy},
    },
};
use serde::{Deserialize, Serialize};

use crate::{
    access::one_time_secret::OneTimeSecret,
    self_service::{
        policy_form::{FormState, PolicyForm},
        policy_preview::PolicyPreview,
    },
};

/// The most roles that one onboarding grants. Each new account costs a password hash.
pub const MAX_GRANTS: usize = 50;
/// The name of the checkbox for [`NewTeam::create_accounts`].
pub const CREATE_ACCOUNTS: &str = "create_accounts";
/// The roles that most teams need. The form collapses the fields of the others.
pub const COMMON_ROLES: [Role; 3] = [Role::Operator, Role::Approver, Role::Editor];
pub const OTHER_ROLES: [Role; Role::ALL.len() - COMMON_ROLES.len()] =
    [Role::Viewer, Role::Admin, Role::Auditor];

const GROUP_PREFIX: &str = "group:";
const MAX_ACCOUNT_CHARS: u16 = 100;
const MAX_GROUP_CHARS: u16 = 300;

/// A team to onboard. Its name and scope are those of the policy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewTeam {
    pub policy: Policy,
    pub grants: Vec<Grant>,
    /// Whether an unknown name becomes a new user. If not, it is an error.
    pub create_accounts: bool,
}

impl NewTeam {
    /// Returns the errors that show without looking up accounts, other than those of any policy.
    pub fn errors(&self) -> Vec<InvalidField> {
        let mut errors = Vec::new();
        if self.policy.team.trim().is_empty() {
            errors.push(PolicyField::Team.invalid(FieldError::Missing));
        }
        if self.grants.is_empty() {
            errors.push(InvalidField {
                field: Field::Grantees(Role::Operator),
                error: OnboardingError::NoGrants.into(),
            });
        }
        errors.extend(
            self.grants.get(MAX_GRANTS).map(|grant| grant.invalid(OnboardingError::TooManyGrants)),
        );
        errors.extend(
            self.grants.iter().find_map(|grant| Some(grant.invalid(grant.grantee.error()?))),
        );
        errors
    }

    /// Returns whether the policy asks for approvals that none of the granted roles can give.
    pub fn lacks_approver(&self) -> bool {
        let needs_approval =
            PolicyAction::iter().any(|action| self.policy.rule(action) == Rule::NeedsApproval);
        needs_approval && !self.grants.iter().any(|grant| grant.role.may(Verb::Approve))
    }
}

/// A role in the team's scope.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grant {
    pub grantee: Grantee,
    pub role: Role,
}

impl Grant {
    pub fn invalid(&self, error: impl Into<FieldError>) -> InvalidField {
        InvalidField { field: Field::Grantees(self.role), error: error.into() }
    }
}

/// The name of an account or of an OIDC group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Grantee {
    Account(String),
    Group(String),
}

impl Grantee {
    /// Reads `NAME` or `group:NAME`.
    pub fn parse(text: &str) -> Self {
        let text = text.trim();
        match text.split_at_checked(GROUP_PREFIX.len()) {
            Some((prefix, name)) if prefix.eq_ignore_ascii_case(GROUP_PREFIX) => {
                Self::Group(name.trim().to_owned())
            }
            _ => Self::Account(text.to_owned()),
        }
    }

    /// Returns the reason why the name can't be stored.
    pub fn error(&self) -> Option<FieldError> {
        let (name, limit) = match self {
            Self::Account(name) => (name, MAX_ACCOUNT_CHARS),
            Self::Group(name) => (name, MAX_GROUP_CHARS),
        };
        match name.chars().count() {
            0 => Some(OnboardingError::EmptyName.into()),
            length if length > usize::from(limit) => Some(FieldError::TooLong { limit }),
            _ => name.contains(char::is_control).then(|| PolicyError::ControlCharacter.into()),
        }
    }
}

impl PolicyForm {
    /// Returns the form for a new team. It suggests that presets are free, and that whatever ends
    /// the service needs a second person.
    pub fn for_new_team(scope: &str) -> Self {
        let rules = [PolicyAction::CustomSize, PolicyAction::Stop, PolicyAction::Delete]
            .map(|action| (action, Rule::NeedsApproval));
        let policy = Policy {
            presets: Preset::iter().collect(),
            rules: rules.into(),
            ..Policy::new(Scope::Everything)
        };
        let mut form = Self::new(&policy, StoredPolicy::ABSENT);
        form.set(Field::Scope.key(), scope);
        form
    }

    /// Reads the team. Each role has a field with one grantee on each line.
    pub fn team(&self, policy: Policy) -> NewTeam {
        let grants = |role: Role| {
            self.lines(role.into_str())
                .map(move |line| Grant { grantee: Grantee::parse(line), role })
        };
        NewTeam {
            policy,
            grants: Role::ALL.into_iter().flat_map(grants).collect(),
            create_accounts: self.is_checked(CREATE_ACCOUNTS),
        }
    }
}

/// The changes that onboarding a team would make.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TeamPreview {
    pub policy: PolicyPreview,
    /// Without repetitions, and with each account's name as it is stored.
    pub grants: Vec<Grant>,
    pub new_accounts: Vec<String>,
    pub warnings: Vec<TeamWarning>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TeamWarning {
    NoApprover,
    /// Groups are named, but OIDC isn't configured.
    GroupsWithoutOidc,
    /// The group `*` gives a role to every OIDC user.
    AllOidcUsers,
}

/// A team that was just onboarded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OnboardedTeam {
    pub policy: StoredPolicy,
    /// The passwords of the new users.
    pub passwords: Vec<OneTimeSecret>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OnboardingPage {
    pub state: FormState,
    pub can_create_accounts: bool,
    pub stage: OnboardingStage,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum OnboardingStage {
    Edit,
    Review(Box<TeamPreview>),
    Done(Box<OnboardedTeam>),
}

#[cfg(test)]
mod tests {
    use super::*;

    fn team(role: Role, grantees: &str) -> NewTeam {
        let mut form = PolicyForm::for_new_team("");
        form.set("team", "Checkout");
        form.set(role.into_str(), grantees);
        form.team(form.parse(Scope::Everything).0)
    }

    #[test]
    fn each_line_names_one_grantee() {
        let grants = team(Role::Viewer, " Lin, Mei \r\n\r\nGroup: cn=ops,dc=example\na林梅").grants;
        let grantees: Vec<_> = grants.into_iter().map(|grant| grant.grantee).collect();
        assert_eq!(
            grantees,
            [
                Grantee::Account("Lin, Mei".into()),
                Grantee::Group("cn=ops,dc=example".into()),
                Grantee::Account("a林梅".into())
            ]
        );
    }

    #[test]
    fn invalid_grantees_name_their_role() {
        for (grantees, error) in [
            (String::new(), OnboardingError::NoGrants.into()),
            ("group:".into(), OnboardingError::EmptyName.into()),
            ("a\tb".into(), PolicyError::ControlCharacter.into()),
            ("x".repeat(101), FieldError::TooLong { limit: 100 }),
            ("x\n".repeat(MAX_GRANTS + 1), OnboardingError::TooManyGrants.into()),
        ] {
            assert_eq!(
                team(Role::Operator, &grantees).errors(),
                [InvalidField { field: Field::Grantees(Role::Operator), error }]
            );
        }
    }

    #[test]
    fn suggested_policy_needs_approver_or_admin() {
        assert_eq!(
            [Role::Operator, Role::Approver, Role::Admin]
                .map(|role| team(role, "mei").lacks_approver()),
            [true, false, false]
        );
    }
}
