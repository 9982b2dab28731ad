//! Request bodies of ensemble actions. Each has a reason for the audit log and an optional plan
//! fingerprint.

pub(crate) mod create;
pub(crate) mod plan;
pub(crate) mod pod_template;
pub(crate) mod security;
pub(crate) mod settings;

use std::collections::BTreeMap;

use menagerie_model::actions::restart::RestartBy;
use serde::{Deserialize, Serialize};
use utoipa::{PartialSchema, ToSchema, openapi::OneOfBuilder};

/// The confirmation of an action.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"reason": "CHG-1042: new certificates", "plan": "3f1c9a"}))]
pub struct Confirm {
    /// The reason for the audit log; at most 500 characters. Optional in a dry run.
    #[serde(default)]
    #[schema(example = "CHG-1042: new certificates", nullable = false)]
    pub reason: String,
    /// The `fingerprint` from a dry run. If set, the request fails if the plan has changed. A plan
    /// with `losses` requires it.
    pub plan: Option<String>,
}

/// A request to change the number of voters or observers.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"members": 5, "reason": "CHG-1043: third zone", "plan": "3f1c9a"}))]
pub struct ScaleTo {
    /// The number of voters: 1, 3, 5, 7 or 9.
    #[schema(example = 5)]
    pub members: u16,
    /// The number of observers, for Menagerie's own ensembles; at most 9 together with the voters.
    /// Left out, it is kept.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = 0)]
    pub observers: Option<u16>,
    #[serde(default)]
    #[schema(example = "CHG-1043: third zone", nullable = false)]
    pub reason: String,
    pub plan: Option<String>,
}

/// A request to replace a lost member.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"member": 2, "reason": "INC-207: node-7 is gone", "plan": "3f1c9a"}))]
pub struct ReplaceMember {
    /// The member's `myid`.
    #[schema(example = 2)]
    pub member: u16,
    #[serde(default)]
    #[schema(example = "INC-207: node-7 is gone", nullable = false)]
    pub reason: String,
    pub plan: Option<String>,
}

/// A request to expand one volume of every member.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({
        "storage": "20Gi",
        "log": false,
        "reason": "INC-212: the disks are full",
        "plan": "3f1c9a"
    })
)]
pub struct ExpandVolumes {
    /// The new size of each volume, as a Kubernetes quantity. Larger volumes stay as they are.
    #[schema(example = "20Gi")]
    pub storage: String,
    /// Expand the separate volumes of the transaction log instead of the data volumes.
    #[serde(default)]
    pub log: bool,
    #[serde(default)]
    #[schema(example = "INC-212: the disks are full", nullable = false)]
    pub reason: String,
    pub plan: Option<String>,
}

/// With `inline`, utoipa would describe the field in a second schema of the type `object`, which no
/// string matches.
fn restart_method_schema() -> OneOfBuilder {
    OneOfBuilder::new()
        .item(RestartStrategy::schema())
        .description(Some("The restart method. Defaults to `panel`."))
}

/// A request to restart all members, or one.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({"by": "panel", "reason": "CHG-1042: new certificates", "plan": "3f1c9a"})
)]
pub struct Restart {
    #[serde(default)]
    #[schema(schema_with = restart_method_schema)]
    pub by: RestartStrategy,
    /// The `myid` of the only member to restart. Requires the method `panel`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 2)]
    pub member: Option<u16>,
    #[serde(default)]
    #[schema(example = "CHG-1042: new certificates", nullable = false)]
    pub reason: String,
    pub plan: Option<String>,
}

/// The restart method.
///
/// - `panel`: Menagerie restarts one pod at a time, leader last.
/// - `owner`: the ensemble's operator or controller restarts the pods, through its own trigger.
/// - `annotation`: like `owner`, but triggered by a pod annotation. Only OpenSaola has this in
///   addition to its own trigger.
#[derive(Clone, Copy, Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = By)]
pub enum RestartStrategy {
    #[default]
    Panel,
    Owner,
    Annotation,
}

impl From<RestartStrategy> for RestartBy {
    fn from(by: RestartStrategy) -> Self {
        match by {
            RestartStrategy::Panel => RestartBy::Menagerie,
            RestartStrategy::Owner => RestartBy::Owner,
            RestartStrategy::Annotation => RestartBy::Annotation,
        }
    }
}

/// A request to delete an ensemble.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({
        "volumes": false,
        "reason": "CHG-1045: moved to another cluster",
        "plan": "3f1c9a"
    })
)]
pub struct Delete {
    /// Also delete the members' volumes and all their data. By default they are kept.
    #[serde(default)]
    #[schema(example = false, nullable = false)]
    pub volumes: bool,
    #[serde(default)]
    #[schema(example = "CHG-1045: moved to another cluster", nullable = false)]
    pub reason: String,
    pub plan: Option<String>,
}

/// A request to change the ZooKeeper version.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({
        "version": "3.9.4",
        "reason": "CHG-1045: the newest release",
        "plan": "3f1c9a"
    })
)]
pub struct UpgradeTo {
    /// One of the versions available for the ensemble's driver.
    #[schema(example = "3.9.4")]
    pub version: String,
    #[serde(default)]
    #[schema(example = "CHG-1045: the newest release", nullable = false)]
    pub reason: String,
    pub plan: Option<String>,
}

/// A request to change settings.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({
        "settings": {"syncLimit": "12", "maxClientCnxns": null},
        "later": false,
        "reason": "CHG-1046: slow disks",
        "plan": "3f1c9a"
    })
)]
pub struct Configure {
    /// New values by `zoo.cfg` key; `null` restores the default. Omitted settings are unchanged.
    /// JSON numbers and booleans are accepted too.
    #[schema(value_type = BTreeMap<String, Option<String>>)]
    pub settings: BTreeMap<String, SettingValue>,
    /// Write the settings without restarting members.
    #[serde(default)]
    #[schema(example = false, nullable = false)]
    pub later: bool,
    #[serde(default)]
    #[schema(example = "CHG-1046: slow disks", nullable = false)]
    pub reason: String,
    pub plan: Option<String>,
}

/// The JSON types that a setting accepts.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
pub enum SettingValue {
    Number(i64),
    Boolean(bool),
    /// A number as a string, or the value of `4lw.commands.whitelist`.
    Text(String),
    /// `null`.
    Default,
}

/// A request to change the pod template.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({
        "fields": {
            "cpu": "500m",
            "heapMb": "512",
            "labels": "team=orders\ntier=1",
            "tolerations": "dedicated=zk:NoSchedule"
        },
        "reason": "CHG-1051: more heap",
        "plan": "3f1c9a"
    })
)]
pub struct ChangePodTemplate {
    /// New values by field key. Omitted fields are unchanged.
    ///
    /// A multi-line field is replaced as a whole, and `null` clears it. Lines may also be sent as
    /// an array, key-value pairs as an object, and numbers as JSON numbers.
    #[schema(value_type = BTreeMap<String, Option<String>>)]
    pub fields: BTreeMap<String, FieldValue>,
    #[serde(default)]
    #[schema(example = "CHG-1051: more heap", nullable = false)]
    pub reason: String,
    pub plan: Option<String>,
}

/// The JSON types that a field accepts.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
pub enum FieldValue {
    Number(i64),
    Text(String),
    List(Vec<String>),
    Pairs(BTreeMap<String, String>),
    Nothing,
}
