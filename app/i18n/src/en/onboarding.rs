//! English messages of the form that onboards a team.

use menagerie_model::{access::Role, self_service::onboarding::OnboardingError};
use menagerie_view::self_service::onboarding::{MAX_GRANTS, TeamWarning};

use crate::onboarding::OnboardingMessages;

pub const ONBOARDING: OnboardingMessages = OnboardingMessages {
    title: "Onboard a team",
    intro: "Name the team, its scope and its users. The rest is optional, and you review everything before it is saved.",
    people: ["Users and groups", "one on each line: an account's name, or group:NAME for an OIDC group"],
    role_hint,
    more_roles: "More roles",
    create_accounts: "Create a user with a password for each name that has no account",
    new_account: |name| format!("{name} (new user)"),
    group: |name| format!("{name} (OIDC group, enforced at once)"),
    warning,
    submit: |team| format!("Onboard {team}"),
    done: |team| format!("{team} is onboarded."),
    done_hint: "Its roles and its policy are in force.",
    passwords: ["Passwords", "They are shown only once. New users must change theirs before they can approve each other's requests."],
    open_team: "Open the team's page",
};

pub const fn grantees(role: Role) -> &'static str {
    match role {
        Role::Operator => "Operators",
        Role::Approver => "Approvers",
        Role::Editor => "Editors",
        Role::Viewer => "Viewers",
        Role::Admin => "Administrators",
        Role::Auditor => "Auditors",
    }
}

const fn role_hint(role: Role) -> &'static str {
    match role {
        Role::Operator => "Create and change ensembles.",
        Role::Approver => "Approve the requests of others.",
        Role::Editor => "Change znodes.",
        Role::Viewer => "Read ensembles and znodes.",
        Role::Admin => "Operate, approve and grant roles in the scope.",
        Role::Auditor => "Read the audit.",
    }
}

const fn warning(warning: TeamWarning) -> &'static str {
    match warning {
        TeamWarning::NoApprover => "No approver is listed, so requests go to the scope's existing approvers and administrators.",
        TeamWarning::GroupsWithoutOidc => "Groups get their roles only once OIDC sign-in is configured.",
        TeamWarning::AllOidcUsers => "The group * gives its role to every user who signs in through OIDC.",
    }
}

pub fn error(error: &OnboardingError) -> String {
    match error {
        OnboardingError::PolicyExists => "This scope already has a policy. Edit it under Policies, and add roles under Access.".into(),
        OnboardingError::NoGrants => "Name at least one user or group, in any role.".into(),
        OnboardingError::TooManyGrants => {
            format!("At most {MAX_GRANTS} roles can be granted at once. Use a group, or add the rest under Access.")
        }
        OnboardingError::EmptyName => "An entry has no name.".into(),
        OnboardingError::UnknownAccount { name } => {
            format!("There is no account “{name}”. Check the spelling, or have it created. OIDC users get one at their first sign-in.")
        }
        OnboardingError::DisabledAccount { name } => format!("The account “{name}” is disabled. Enable it first."),
        OnboardingError::ServiceAccountApprover { name } => format!("“{name}” is a service account, and only people can approve."),
    }
}
