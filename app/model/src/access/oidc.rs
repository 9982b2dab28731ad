//! OpenID Connect sign-in: the rules that map the provider's groups to roles, and the users who
//! signed in through it.

use serde::{Deserialize, Serialize};

use super::{AccountId, Binding};
use crate::Timestamp;

/// The wildcard group, which matches every OIDC user, including those without groups.
pub const ANY_GROUP: &str = "*";

/// A group rule's UUID.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct GroupRuleId(pub String);

/// A rule that grants the members of a group a role on a scope.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupRule {
    pub id: GroupRuleId,
    /// The group's name as the provider sends it, or [`ANY_GROUP`].
    pub group: String,
    /// The binding that the group's members receive.
    pub binding: Binding,
    /// Whether the rule takes effect. Otherwise it is on trial, so that its effect can be reviewed
    /// first.
    #[serde(rename = "in_force")]
    pub enforced: bool,
    /// Whether the viewer may change the rule.
    pub removable: bool,
}

impl GroupRule {
    /// Returns whether the rule applies to a user with these groups.
    pub fn matches(&self, groups: &[String]) -> bool {
        self.group == ANY_GROUP || groups.contains(&self.group)
    }
}

/// A user who signed in through OIDC.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OidcUser {
    pub account: AccountId,
    /// The account's name.
    pub name: String,
    /// The user's groups at the provider.
    pub groups: Vec<String>,
    /// All of the user's claims, as JSON.
    pub claims: String,
    /// The time at which the provider last sent these claims.
    pub seen_at: Timestamp,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::access::{Role, Scope};

    #[test]
    fn rule_matches_exact_group_or_wildcard() {
        let rule = |group: &str| GroupRule {
            id: GroupRuleId(String::new()),
            group: group.into(),
            binding: Binding { role: Role::Viewer, scope: Scope::Everything },
            enforced: true,
            removable: false,
        };
        let groups = ["ops".to_owned(), "dev".to_owned()];
        assert!(
            rule("ops").matches(&groups) && rule("*").matches(&groups) && rule("*").matches(&[])
        );
        assert!(
            !rule("op").matches(&groups)
                && !rule("Ops").matches(&groups)
                && !rule("ops").matches(&[])
        );
    }
}
