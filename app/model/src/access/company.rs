//! The company's sign-in: rules by which groups there become roles here, and who came in that way.

use serde::{Deserialize, Serialize};

use super::{AccountId, Binding};
use crate::Timestamp;

/// In place of a group: everybody who comes in that way.
pub const EVERYBODY: &str = "*";

/// A rule's id: a UUID.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct GroupRuleId(pub String);

/// The members of a group get a role on a part of the fleet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupRule {
    /// Its id.
    pub id: GroupRuleId,
    /// The group as the provider writes it, or [`EVERYBODY`].
    pub group: String,
    /// What its members get.
    pub binding: Binding,
    /// Whether it counts. One that does not is there to be looked at first.
    pub in_force: bool,
    /// Whether the one who looks may change it.
    pub removable: bool,
}

impl GroupRule {
    /// Whether somebody with these groups is meant.
    pub fn meets(&self, groups: &[String]) -> bool {
        self.group == EVERYBODY || groups.contains(&self.group)
    }
}

/// Somebody who came in by the company's sign-in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CompanyPerson {
    /// Their account here.
    pub account: AccountId,
    /// Its name.
    pub name: String,
    /// Their groups there.
    pub groups: Vec<String>,
    /// All that the provider claims of them, as JSON.
    pub claims: String,
    /// When it said so last.
    pub seen_at: Timestamp,
}

/// The provider, as it is configured and as it was found the last time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Provider {
    /// Its address.
    pub issuer: String,
    /// The claim that groups are read from.
    pub groups_claim: String,
    /// Why it could not be used the last time.
    pub trouble: Option<String>,
}

/// What is typed to add a rule.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct GroupRuleForm {
    /// A group, or [`EVERYBODY`].
    pub group: String,
    /// A role's word.
    pub role: String,
    /// A scope.
    pub scope: String,
}

/// What the URL asks for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct CompanyQuery {
    /// Part of a name or of a group; empty for all.
    pub q: String,
}

/// The page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CompanyPage {
    /// None where the configuration names none.
    pub provider: Option<Provider>,
    /// Rules within the part of whoever looks, by group.
    pub rules: Vec<GroupRule>,
    /// At most 50, the last ones first; nobody for an administrator of a part, because claims are personal.
    pub people: Vec<CompanyPerson>,
    /// People who match.
    pub matched: u32,
    /// Parts of the fleet to choose from.
    pub scopes: Vec<String>,
    /// Whether whoever looks is an administrator of everything.
    pub can_manage: bool,
    /// The server's clock when this was made.
    pub now: Timestamp,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::access::{Role, Scope};

    #[test]
    fn a_rule_means_the_whole_name_of_a_group_or_everybody() {
        let rule = |group: &str| GroupRule {
            id: GroupRuleId(String::new()),
            group: group.into(),
            binding: Binding { role: Role::Viewer, scope: Scope::Everything },
            in_force: true,
            removable: false,
        };
        let groups = ["ops".to_owned(), "dev".to_owned()];
        assert!(rule("ops").meets(&groups) && rule("*").meets(&groups) && rule("*").meets(&[]));
        assert!(!rule("op").meets(&groups) && !rule("Ops").meets(&groups) && !rule("ops").meets(&[]));
    }
}
