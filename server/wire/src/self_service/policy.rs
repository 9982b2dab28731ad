//! Policies. A policy that was read can be saved as it is, which changes nothing.

mod preview;

use std::collections::BTreeMap;

use menagerie_model::{
    IntoEnumIterator,
    actions::create::Preset,
    form_field::{FieldError, InvalidField},
    self_service::{
        capacity::{self, Resource},
        policy::{self, PodAllowLists, PolicyField},
    },
};
use menagerie_view::self_service::policy_form::{
    parse_ceiling, parse_choice, parse_entries, parse_rule, parse_scope,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Time, is_default};

pub use preview::{PolicyDifference, PolicyPreview};

/// The rules of one scope. A field that is absent restricts nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(
    example = json!({
        "scope": "alpha/orders",
        "team": "Checkout",
        "contact": "#platform",
        "presets": ["production"],
        "versions": ["3.9"],
        "ceilings": {"ensembles": 3, "memory": "36Gi"},
        "rules": {"restart": "needs_approval"},
        "timeZone": "Europe/Berlin",
        "windows": ["Mon-Thu 22:00-02:00"],
        "freezes": ["2027-12-20..2028-01-03 Holidays"]
    })
)]
pub struct Policy {
    /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/ensemble`.
    pub scope: String,
    /// The name of the team that works in the scope.
    #[serde(default, skip_serializing_if = "is_default")]
    pub team: String,
    /// Whom to ask about the rules.
    #[serde(default, skip_serializing_if = "is_default")]
    pub contact: String,
    /// The sizes that can be created: `development` or `production`. With any listed, a custom size
    /// at least needs approval.
    #[serde(default, skip_serializing_if = "is_default")]
    pub presets: Vec<String>,
    /// The versions (`3.9.4`) or series (`3.9`) that can be installed. Empty allows all.
    #[serde(default, skip_serializing_if = "is_default")]
    pub versions: Vec<String>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub ceilings: PolicyCeilings,
    #[serde(default, skip_serializing_if = "is_default")]
    pub pods: PolicyPods,
    /// The values that new `stateful_set` ensembles get unless they have their own, for `cpuLimit`,
    /// `imagePullSecrets` (separated by commas), `priorityClass`, `serviceAccount` and
    /// `readOnlyRoot`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub pod_defaults: BTreeMap<String, String>,
    /// `free`, `needs_approval` or `forbidden` for each of `create`, `custom_size`, `scale`,
    /// `restart`, `configure`, `pod_template`, `upgrade`, `stop`, `start`, `repair`, `replace`,
    /// `delete`, `znode_write`, `znode_delete` and `restore`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub rules: BTreeMap<String, String>,
    /// The IANA time zone of windows and freezes. The default is UTC.
    #[serde(default, skip_serializing_if = "is_default")]
    pub time_zone: String,
    /// Weekly maintenance windows, such as `Mon-Thu 22:00-02:00`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub windows: Vec<String>,
    /// Periods without changes, such as `2027-12-20..2028-01-03 Holidays`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub freezes: Vec<String>,
    /// Turns on the backups of each ensemble: `scheduled`, or `continuous` to ship logs too.
    #[serde(default, skip_serializing_if = "is_default")]
    pub backups: String,
    /// `optional` lets znodes be changed without a reason, unless another policy says `required`.
    /// By default they need one.
    #[serde(default, skip_serializing_if = "is_default")]
    pub znode_reasons: String,
}

/// The most that a scope can use. CPU, memory and storage are Kubernetes quantities.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({
        "ensembles": 3,
        "members": 9,
        "cpu": "18",
        "memory": "36Gi",
        "storage": "500Gi"
    })
)]
pub struct PolicyCeilings {
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub ensembles: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub members: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub cpu: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub memory: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub storage: Option<String>,
}

/// What teams can add to pods, as `key`, `key=value` or `prefix*`. An absent list allows all, and
/// an empty one allows none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(example = json!({"tolerations": [], "labels": ["team=checkout", "example.com/*"]}))]
pub struct PolicyPods {
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub tolerations: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub node_selectors: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub labels: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub annotations: Option<Vec<String>>,
    /// Plain names. Only those that a policy lists can be used.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub service_accounts: Option<Vec<String>>,
    /// Like `serviceAccounts`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub priority_classes: Option<Vec<String>>,
}

impl From<policy::Policy> for Policy {
    fn from(policy: policy::Policy) -> Self {
        let ceilings = policy.ceilings;
        let quantity =
            |resource: Resource| ceilings.get(resource).map(|limit| resource.format(limit));
        let PodAllowLists {
            tolerations,
            node_selectors,
            labels,
            annotations,
            service_accounts,
            priority_classes,
        } = policy.pods;
        Self {
            scope: policy.scope.to_string(),
            team: policy.team,
            contact: policy.contact,
            presets: policy.presets.iter().map(|preset| preset.into_str().to_owned()).collect(),
            versions: policy.versions,
            ceilings: PolicyCeilings {
                ensembles: ceilings.ensembles,
                members: ceilings.members,
                cpu: quantity(Resource::Cpu),
                memory: quantity(Resource::Memory),
                storage: quantity(Resource::Storage),
            },
            pods: PolicyPods {
                tolerations,
                node_selectors,
                labels,
                annotations,
                service_accounts,
                priority_classes,
            },
            pod_defaults: policy
                .pod_defaults
                .iter()
                .filter_map(|line| line.split_once('='))
                .map(|(field, value)| (field.into(), value.into()))
                .collect(),
            rules: policy
                .rules
                .iter()
                .map(|(action, rule)| (action.into_str().to_owned(), rule.into_str().to_owned()))
                .collect(),
            time_zone: policy.time_zone,
            windows: policy.windows.iter().map(ToString::to_string).collect(),
            freezes: policy.freezes.iter().map(ToString::to_string).collect(),
            znode_reasons: policy
                .znode_reasons
                .map(|rule| rule.into_str().to_owned())
                .unwrap_or_default(),
            backups: policy.backups.map(|mode| mode.into_str().to_owned()).unwrap_or_default(),
        }
    }
}

impl Policy {
    /// Fails with the first malformed field.
    pub fn parse(self) -> Result<policy::Policy, InvalidField> {
        let PolicyPods {
            tolerations,
            node_selectors,
            labels,
            annotations,
            service_accounts,
            priority_classes,
        } = self.pods;
        Ok(policy::Policy {
            scope: parse_scope(&self.scope)?,
            team: self.team,
            contact: self.contact,
            presets: self.presets.into_iter().map(parse_preset).collect::<Result<_, _>>()?,
            versions: self.versions,
            ceilings: capacity::Ceilings {
                ensembles: self.ceilings.ensembles,
                members: self.ceilings.members,
                cpu_milli: parse_ceiling(Resource::Cpu, self.ceilings.cpu.as_deref())?,
                memory_bytes: parse_ceiling(Resource::Memory, self.ceilings.memory.as_deref())?,
                storage_bytes: parse_ceiling(Resource::Storage, self.ceilings.storage.as_deref())?,
            },
            pods: PodAllowLists {
                tolerations,
                node_selectors,
                labels,
                annotations,
                service_accounts,
                priority_classes,
            },
            pod_defaults: self
                .pod_defaults
                .iter()
                .map(|(field, value)| format!("{field}={value}"))
                .collect(),
            rules: self
                .rules
                .iter()
                .map(|(action, rule)| parse_rule(action, rule))
                .collect::<Result<_, _>>()?,
            time_zone: self.time_zone,
            windows: parse_entries(PolicyField::Windows, self.windows)?,
            freezes: parse_entries(PolicyField::Freezes, self.freezes)?,
            backups: parse_choice(PolicyField::Backups, &self.backups)?,
            znode_reasons: parse_choice(PolicyField::ZnodeReasons, &self.znode_reasons)?,
        })
    }

    /// Returns where a form's field is in the JSON.
    pub const fn path_of(field: PolicyField) -> &'static str {
        match field {
            PolicyField::MaxEnsembles => "ceilings.ensembles",
            PolicyField::MaxMembers => "ceilings.members",
            PolicyField::MaxCpu => "ceilings.cpu",
            PolicyField::MaxMemory => "ceilings.memory",
            PolicyField::MaxStorage => "ceilings.storage",
            PolicyField::Tolerations => "pods.tolerations",
            PolicyField::NodeSelectors => "pods.nodeSelectors",
            PolicyField::Labels => "pods.labels",
            PolicyField::Annotations => "pods.annotations",
            PolicyField::ServiceAccounts => "pods.serviceAccounts",
            PolicyField::PriorityClasses => "pods.priorityClasses",
            PolicyField::PodDefaults => "podDefaults",
            PolicyField::TimeZone => "timeZone",
            PolicyField::ZnodeReasons => "znodeReasons",
            _ => field.into_str(),
        }
    }
}

fn parse_preset(key: String) -> Result<Preset, InvalidField> {
    let preset = Preset::iter().find(|preset| preset.into_str() == key);
    preset.ok_or_else(|| PolicyField::Presets.invalid(FieldError::NotOffered { value: key }))
}

/// A policy as it was last saved.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "policy": {"scope": "alpha/orders", "timeZone": "UTC"},
        "revision": 7,
        "updatedBy": "mei",
        "updatedAt": "2027-01-04T09:00:00Z"
    })
)]
pub struct StoredPolicy {
    pub policy: Policy,
    /// Changes whenever the policy does.
    pub revision: i64,
    pub updated_by: String,
    #[schema(value_type = String, format = DateTime)]
    pub updated_at: Time,
}

impl From<policy::StoredPolicy> for StoredPolicy {
    fn from(stored: policy::StoredPolicy) -> Self {
        Self {
            policy: stored.policy.into(),
            revision: stored.revision,
            updated_by: stored.updated_by,
            updated_at: stored.updated_at.into(),
        }
    }
}

/// A request to create or replace a policy.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({
        "policy": {"scope": "alpha/orders", "rules": {"delete": "forbidden"}},
        "revision": 7,
        "reason": "CHG-1042"
    })
)]
pub struct SavePolicy {
    pub policy: Policy,
    /// Save only if this is the stored revision. 0 stands for no policy.
    pub revision: Option<i64>,
    /// Recorded in the audit.
    #[serde(default)]
    pub reason: String,
}
