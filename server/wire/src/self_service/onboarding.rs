//! Onboarding a team.

use std::collections::BTreeMap;

use menagerie_model::{
    access::Role,
    form_field::{Field, FieldError, InvalidField},
};
use menagerie_view::self_service::onboarding::{self, Grant, Grantee};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Policy, PolicyPreview, StoredPolicy, language::messages};

/// A request to onboard a team. Its name and scope are those of the policy.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(
    example = json!({
        "policy": {
            "scope": "alpha/orders",
            "team": "Checkout",
            "rules": {"delete": "needs_approval"}
        },
        "roles": {"operator": ["group:checkout"], "approver": ["mei"]}
    })
)]
pub struct NewTeam {
    pub policy: Policy,
    /// For each role, the names of accounts, or `group:NAME` for OIDC groups. 1 to 50 in all.
    pub roles: BTreeMap<String, Vec<String>>,
    /// Create a user for each name that has no account. It takes an administrator of everything.
    #[serde(default)]
    pub create_accounts: bool,
    /// Recorded in the audit.
    #[serde(default)]
    pub reason: String,
}

impl NewTeam {
    /// Fails with the first malformed field.
    pub fn parse(&self) -> Result<onboarding::NewTeam, InvalidField> {
        let mut grants = Vec::new();
        for (key, names) in &self.roles {
            let role = key.parse::<Role>().map_err(|_| InvalidField {
                field: Field::Role,
                error: FieldError::NotOffered { value: key.clone() },
            })?;
            grants.extend(names.iter().map(|name| Grant { grantee: Grantee::parse(name), role }));
        }
        Ok(onboarding::NewTeam {
            policy: self.policy.clone().parse()?,
            grants,
            create_accounts: self.create_accounts,
        })
    }
}

/// What onboarding a team would do.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "newAccounts": ["mei"],
        "warnings": [],
        "preview": {
            "policy": {"scope": "alpha/orders", "team": "Checkout"},
            "revision": 0,
            "unchanged": false,
            "differences": [],
            "effects": [],
            "requests": []
        }
    })
)]
pub struct TeamPreview {
    pub preview: PolicyPreview,
    /// The users that would be created.
    pub new_accounts: Vec<String>,
    pub warnings: Vec<String>,
}

impl From<onboarding::TeamPreview> for TeamPreview {
    fn from(team: onboarding::TeamPreview) -> Self {
        let warnings = team
            .warnings
            .into_iter()
            .map(messages().onboarding.warning)
            .map(str::to_owned)
            .collect();
        Self { preview: team.policy.into(), new_accounts: team.new_accounts, warnings }
    }
}

/// A team that was just onboarded.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "passwords": {"mei": "x7Qa-example"},
        "stored": {
            "policy": {"scope": "alpha/orders", "team": "Checkout"},
            "revision": 7,
            "updatedBy": "admin",
            "updatedAt": "2027-01-04T09:00:00Z"
        }
    })
)]
pub struct OnboardedTeam {
    pub stored: StoredPolicy,
    /// The password of each new user. Returned only once: null in a replay.
    pub passwords: Option<BTreeMap<String, String>>,
}

impl From<onboarding::OnboardedTeam> for OnboardedTeam {
    fn from(team: onboarding::OnboardedTeam) -> Self {
        let passwords =
            team.passwords.into_iter().map(|password| (password.name, password.secret)).collect();
        Self { stored: team.policy.into(), passwords: Some(passwords) }
    }
}
