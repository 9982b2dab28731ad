//! Rules that grant roles to OIDC groups.

use menagerie_model::access::{self, Role};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A rule that grants the members of an OIDC group a role within a scope.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "id": "0199c0de-0000-7000-8000-000000000005",
        "group": "zk-operators",
        "role": "operator",
        "scope": "alpha/orders",
        "inForce": true
    })
)]
pub struct GroupRule {
    pub id: String,
    /// The group's name at the identity provider. `*` matches all OIDC users.
    pub group: String,
    /// `viewer`, `editor`, `operator`, `approver`, `admin` or `auditor`.
    #[schema(value_type = String)]
    pub role: Role,
    /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/ensemble`.
    pub scope: String,
    /// Whether the rule is enforced. If not, its effect is only previewed.
    pub in_force: bool,
}

impl From<access::GroupRule> for GroupRule {
    fn from(rule: access::GroupRule) -> Self {
        let access::GroupRule { id, group, binding, enforced: in_force, .. } = rule;
        Self { id: id.0, group, role: binding.role, scope: binding.scope.to_string(), in_force }
    }
}

/// A request to add a group rule.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"group": "zk-operators", "role": "operator", "scope": "alpha/orders"}))]
pub struct NewGroupRule {
    #[schema(example = "zk-operators", min_length = 1, max_length = 300)]
    pub group: String,
    #[schema(example = "operator")]
    pub role: String,
    #[schema(example = "alpha/orders")]
    pub scope: String,
}

/// The ID of a new resource.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"id": "0199c0de-0000-7000-8000-000000000005"}))]
pub struct Created {
    pub id: String,
}
