//! The files that `menagerie apply` reads and `menagerie get` writes, and their JSON Schema.

use std::collections::BTreeMap;

use menagerie_model::actions::create::Preset;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use utoipa::{PartialSchema, ToSchema};

use crate::{Policy, is_default};

/// What should exist in Menagerie. Whatever isn't listed stays as it is.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Declarations {
    /// Each replaces the whole policy of its scope.
    #[serde(default, skip_serializing_if = "is_default")]
    pub policies: Vec<Policy>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub bindings: Vec<Binding>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub receivers: Vec<Receiver>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub ensembles: Vec<Ensemble>,
    /// Ensembles outside Kubernetes. Their hosts must be on the allowed list already.
    #[serde(default, skip_serializing_if = "is_default")]
    pub addresses: Vec<EnsembleAddress>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub backups: Vec<Backups>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub schedules: Vec<Schedule>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub moves: Vec<DeclaredMove>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub shared: Vec<DeclaredSharing>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub tenants: Vec<DeclaredTenant>,
}

/// The terms on which an ensemble takes tenants. An absent number gets its default.
///
/// Applying it restarts the members once if they have no spare login.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct DeclaredSharing {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// Namespaces of its cluster, or `*` for all.
    pub teams: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub default_znodes: Option<u64>,
    /// A Kubernetes quantity, like `maxBytes`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub default_bytes: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_znodes: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_bytes: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub spare_logins: Option<u16>,
}

/// A tenant. Limits that are absent keep their values.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct DeclaredTenant {
    /// `cluster/namespace/name`, with or without `tenant_` before the name.
    pub name: String,
    /// It can't be changed later, like `path`.
    pub shared_ensemble: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub znodes: Option<u64>,
    /// A Kubernetes quantity.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bytes: Option<String>,
    /// The chroot. Only an administrator of the shared ensemble may choose it. If it exists, its
    /// znodes become the tenant's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
}

/// A permanent role of either an existing account or an OIDC group.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Binding {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub account: Option<String>,
    /// The group's rule is enforced at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// `viewer`, `editor`, `operator`, `approver`, `admin` or `auditor`.
    pub role: String,
    /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/ensemble`, optionally followed by
    /// `:/path`.
    pub scope: String,
}

/// A receiver of alerts and events.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Receiver {
    pub name: String,
    pub scope: String,
    /// `webhook`, `slack`, `dingtalk`, `feishu`, `wecom`, `teams`, `alertmanager` or `email`.
    pub kind: String,
    /// Any of `alerts`, `requests`, `operations` and `audit`.
    pub topics: Vec<String>,
    /// The minimum severity of alerts: `warning` (the default) or `critical`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub severity: String,
    /// Selects the ensembles whose alerts are sent.
    #[serde(default, skip_serializing_if = "is_default")]
    pub labels: String,
    /// `en` (the default) or `zh-Hans`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub language: String,
    /// For `email`, in place of `urlFrom`: its addresses.
    #[serde(default, skip_serializing_if = "is_default")]
    pub to: Vec<String>,
    /// Required for a new receiver of another kind. If it is absent, the stored URL is kept.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub url_from: Option<SecretSource>,
    /// The signing key or token. If it is absent, the stored one is kept unless the URL changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub secret_from: Option<SecretSource>,
}

/// Where the command reads a secret: either `env` or `file`.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct SecretSource {
    /// The name of an environment variable.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub env: Option<String>,
    /// A path, relative to the file that names it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
}

/// A move to begin, unless the source has one into this target that wasn't cancelled. It rehearses,
/// and then waits for a person.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct DeclaredMove {
    /// The source, as `cluster/namespace/name`.
    pub ensemble: String,
    /// An empty ensemble that Menagerie created or adopted.
    pub into: String,
    /// Whether to copy as a client even if the source's files can be read.
    #[serde(default, skip_serializing_if = "is_default")]
    pub with_counters: bool,
}

/// An ensemble outside Kubernetes.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct EnsembleAddress {
    /// `by_address/group/name`.
    pub name: String,
    pub connect_string: String,
    /// Whether its ports speak TLS.
    #[serde(default, skip_serializing_if = "is_default")]
    pub tls: bool,
    /// The port of every member's AdminServer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub admin_port: Option<u16>,
    /// Those that the ensemble lacks are added. A stored secret can't be read, so it is neither
    /// compared nor replaced.
    #[serde(default, skip_serializing_if = "is_default")]
    pub credentials: Vec<EnsembleCredential>,
}

/// A credential whose scope is one ensemble.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct EnsembleCredential {
    /// `digest`, `sasl` or `tls`.
    pub kind: String,
    /// The user name in ZooKeeper, or a name for the certificates.
    pub name: String,
    /// The permission that users must hold for it to be used, such as `znode_read`.
    pub used_for: String,
    /// The password, or the certificates and the key as PEM.
    pub secret_from: SecretSource,
}

/// An ensemble. Fields that are absent keep their values.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Ensemble {
    /// `cluster/namespace/name`.
    pub name: String,
    /// The number of voters. A new ensemble has those of its preset, or else 3.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub members: Option<u16>,
    /// Required for a new ensemble.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub version: Option<String>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub pods: Pods,
    /// Values by `zoo.cfg` key. Null restores the default.
    #[serde(default, skip_serializing_if = "is_default")]
    pub settings: BTreeMap<String, Option<String>>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub on_create: OnCreate,
}

/// The pod template. A list or a map is replaced as a whole.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Pods {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cpu: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub memory: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub heap_mb: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node_selector: Option<BTreeMap<String, String>>,
    /// Such as `dedicated=zk:NoSchedule`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tolerations: Option<Vec<String>>,
    /// `off`, `preferred`, `preferred_hostname`, `preferred_zone`, `required_hostname` or
    /// `required_zone`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub anti_affinity: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub labels: Option<BTreeMap<String, String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub annotations: Option<BTreeMap<String, String>>,
    /// `ERROR`, `WARN`, `INFO`, `DEBUG` or `TRACE`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log_level: Option<String>,
    /// `text` or `json`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log_format: Option<String>,
    /// Such as `-XX:MaxGCPauseMillis=50`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub jvm_options: Option<Vec<String>>,
    /// Such as `topology.kubernetes.io/zone in (a,b)`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node_affinity: Option<Vec<String>>,
    /// `off`, `preferred` or `required`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub zone_spread: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cpu_limit: Option<String>,
    /// Only for OpenSaola: `both`, `stdout`, `files` or `off`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log_collection: Option<String>,
    /// Only for OpenSaola: `failureThreshold`, `initialDelaySeconds`, `periodSeconds` and
    /// `timeoutSeconds`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub liveness_probe: Option<BTreeMap<String, u32>>,
    /// Like `livenessProbe`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub readiness_probe: Option<BTreeMap<String, u32>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub image_pull_secrets: Option<Vec<String>>,
    /// A policy must list it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub priority_class: Option<String>,
    /// A policy must list it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub service_account: Option<String>,
    /// `off` or `on`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub read_only_root: Option<String>,
    /// `http` or `tcp`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub probe_type: Option<String>,
}

/// Choices that can't be changed later. They have no effect on an ensemble that exists.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct OnCreate {
    /// `development` or `production`. Supplies the sizes that are absent.
    #[schema(value_type = Option<String>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub preset: Option<Preset>,
    /// `stateful_set` (the default), `open_saola`, `pravega` or `stackable`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub driver: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub storage: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub storage_class: Option<String>,
    /// `retain` (the default), `delete` or `ephemeral`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub volumes: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub network_policy: Option<bool>,
    /// For `stateful_set`, like the next two: `off`, or the source of the certificate. They
    /// override the preset.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tls: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub member_sasl: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub metrics: Option<bool>,
}

/// An ensemble's own choice of backups.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Backups {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// `scheduled`, `continuous` to ship logs too, or `inherited` for only what the configuration
    /// file and policies turn on.
    pub mode: String,
}

/// An ensemble's backup schedule.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Schedule {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    pub every_hours: u32,
    /// The number of backups to keep.
    pub keep: u32,
}

impl Declarations {
    pub fn json_schema() -> Value {
        let mut definitions = Vec::new();
        <Self as ToSchema>::schemas(&mut definitions);
        let mut schema = json!(<Self as PartialSchema>::schema());
        schema["$schema"] = "https://json-schema.org/draft/2020-12/schema".into();
        schema["$defs"] = json!(BTreeMap::from_iter(definitions));
        adapt_to_files(&mut schema);
        schema.sort_all_objects();
        schema
    }
}

/// Makes OpenAPI's references local, and lets text go without quotes: the command reads `cpu: 2`
/// and `version: 3.10` as they are written.
fn adapt_to_files(schema: &mut Value) {
    match schema {
        Value::Object(fields) => {
            fields.remove("example");
            fields.remove("format");
            fields.remove("propertyNames");
            if let Some(Value::String(reference)) = fields.get_mut("$ref") {
                *reference = reference.replace("components/schemas", "$defs");
            }
            match fields.get_mut("type") {
                Some(kind) if *kind == "string" => *kind = json!(["string", "number", "boolean"]),
                Some(Value::Array(kinds)) if kinds.contains(&json!("string")) => {
                    kinds.extend([json!("number"), json!("boolean")])
                }
                _ => {}
            }
            fields.values_mut().for_each(adapt_to_files);
        }
        Value::Array(items) => items.iter_mut().for_each(adapt_to_files),
        _ => {}
    }
}
