//! The request to create an ensemble.

use menagerie_model::actions::create::Preset;
use menagerie_view::actions::{
    create::{CreateForm, REQUIRED},
    security::form::SecurityForm,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A request to create an ensemble. Omitted fields have the same defaults as in the web UI.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(
    example = json!({
        "cluster": "alpha",
        "namespace": "orders",
        "name": "zk-new",
        "members": 3,
        "version": "3.9.4",
        "cpu": "250m",
        "memory": "512Mi",
        "heapMb": 256,
        "storage": "1Gi",
        "storageClass": null,
        "reason": "CHG-1044: a queue for the shop"
    })
)]
pub struct NewEnsemble {
    /// `stateful_set` (the default), `open_saola`, `pravega` or `stackable`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "stateful_set")]
    pub driver: Option<String>,
    #[schema(example = "alpha")]
    pub cluster: String,
    #[schema(example = "orders")]
    pub namespace: String,
    #[schema(example = "zk-new")]
    pub name: String,
    /// The number of voters: 1, 3, 5, 7 or 9.
    #[schema(example = 3)]
    pub members: u16,
    #[schema(example = "3.9.4")]
    pub version: String,
    /// `development` (for 1 member) or `production` (for 3). Supplies `cpu`, `memory`, `heapMb` and
    /// `storage` where they are left out. For `stateful_set`, `production` also supplies `tls`,
    /// `memberSasl`, `metrics` and `zoneSpread`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "production")]
    pub preset: Option<Preset>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "250m")]
    pub cpu: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "512Mi")]
    pub memory: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = 256)]
    pub heap_mb: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "1Gi")]
    pub storage: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub storage_class: Option<String>,
    /// The volume policy: `retain` (the default), `delete`, or `ephemeral` (pravega only).
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "retain")]
    pub volumes: Option<String>,
    /// Whether a NetworkPolicy restricts all non-client ports to the members and Menagerie.
    /// Defaults to true for `stateful_set`. The other drivers get none, and their plan warns if
    /// this is true.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = true)]
    pub network_policy: Option<bool>,
    /// Required node labels as `key=value`, one per line.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "disk=ssd")]
    pub node_selector: Option<String>,
    /// Tolerated node taints in kubectl syntax, one per line.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "dedicated=zk:NoSchedule")]
    pub tolerations: Option<String>,
    /// `off`, `preferred`, `preferred_hostname`, `preferred_zone`, `required_hostname` or
    /// `required_zone`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "required_hostname")]
    pub anti_affinity: Option<String>,
    /// Pod labels as `key=value`, one per line.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "team=orders")]
    pub labels: Option<String>,
    /// Pod annotations as `key=value`, one per line.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub annotations: Option<String>,
    /// `ERROR`, `WARN`, `INFO`, `DEBUG` or `TRACE`. This and the following fields up to `addUsers`
    /// are for `stateful_set` only.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "INFO")]
    pub log_level: Option<String>,
    /// `text` or `json`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "json")]
    pub log_format: Option<String>,
    /// Options that tune the JVM, separated by white space.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "-XX:MaxGCPauseMillis=50")]
    pub jvm_options: Option<String>,
    /// Label selectors that a node must meet, one per line.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "topology.kubernetes.io/zone in (a,b,c)")]
    pub node_affinity: Option<String>,
    /// `off`, `preferred` or `required`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "preferred")]
    pub zone_spread: Option<String>,
    /// The CPU limit of each member. This and the next four default to what a policy sets.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "2")]
    pub cpu_limit: Option<String>,
    /// Names of Secrets, one per line.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "registry")]
    pub image_pull_secrets: Option<String>,
    /// A PriorityClass that a policy lists.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "databases")]
    pub priority_class: Option<String>,
    /// A ServiceAccount that a policy lists.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "zookeeper")]
    pub service_account: Option<String>,
    /// `off` or `on`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "on")]
    pub read_only_root: Option<String>,
    /// Settings as `key=value`, one per line.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "jute.maxbuffer=4194304")]
    pub settings: Option<String>,
    /// Whether members run ZooKeeper's Prometheus provider.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = true)]
    pub metrics: Option<bool>,
    /// For `stateful_set`: members that don't vote, in addition to `members`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = 0)]
    pub observers: Option<u16>,
    /// `off`, or the source of the members' certificate: `menagerie`, `secret/NAME`, `issuer/NAME`
    /// or `cluster-issuer/NAME`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "menagerie")]
    pub tls: Option<String>,
    /// Whether the plaintext client port is open beside the TLS port. Defaults to true.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = true)]
    pub plaintext: Option<bool>,
    /// Whether members authenticate each other.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = true)]
    pub member_sasl: Option<bool>,
    /// Whether clients without SASL are refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = false)]
    pub require_sasl: Option<bool>,
    /// SASL users to give a generated password, separated by commas.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "solr,kafka")]
    pub add_users: Option<String>,
    /// Reuse the volumes and data left by a deleted ensemble of the same name. See `listObjects`.
    #[serde(default, skip_serializing_if = "crate::is_default")]
    #[schema(example = false)]
    pub take_over: bool,
    #[serde(default)]
    #[schema(example = "CHG-1044: a queue for the shop", nullable = false)]
    pub reason: String,
    pub plan: Option<String>,
}

impl NewEnsemble {
    pub fn to_form(&self) -> CreateForm {
        let defaults = self
            .preset
            .map_or_else(CreateForm::default, |preset| CreateForm::default().with_preset(preset));
        let or_default = |value: &Option<String>, default: String| value.clone().unwrap_or(default);
        let form = CreateForm {
            driver: or_default(&self.driver, defaults.driver),
            cluster: self.cluster.clone(),
            namespace: self.namespace.clone(),
            name: self.name.clone(),
            members: self.members.to_string(),
            version: self.version.clone(),
            cpu: or_default(&self.cpu, defaults.cpu),
            memory: or_default(&self.memory, defaults.memory),
            heap_mb: self.heap_mb.map_or(defaults.heap_mb, |mb| mb.to_string()),
            storage: or_default(&self.storage, defaults.storage),
            storage_class: or_default(&self.storage_class, defaults.storage_class),
            volumes: or_default(&self.volumes, defaults.volumes),
            network_policy: self.network_policy.map_or(defaults.network_policy, |is_enabled| {
                if is_enabled { REQUIRED } else { "no" }.into()
            }),
            node_selector: or_default(&self.node_selector, defaults.node_selector),
            tolerations: or_default(&self.tolerations, defaults.tolerations),
            anti_affinity: or_default(&self.anti_affinity, defaults.anti_affinity),
            labels: or_default(&self.labels, defaults.labels),
            annotations: or_default(&self.annotations, defaults.annotations),
            log_level: or_default(&self.log_level, defaults.log_level),
            log_format: or_default(&self.log_format, defaults.log_format),
            jvm_options: or_default(&self.jvm_options, defaults.jvm_options),
            node_affinity: or_default(&self.node_affinity, defaults.node_affinity),
            zone_spread: or_default(&self.zone_spread, defaults.zone_spread),
            cpu_limit: or_default(&self.cpu_limit, defaults.cpu_limit),
            image_pull_secrets: or_default(&self.image_pull_secrets, defaults.image_pull_secrets),
            priority_class: or_default(&self.priority_class, defaults.priority_class),
            service_account: or_default(&self.service_account, defaults.service_account),
            read_only_root: or_default(&self.read_only_root, defaults.read_only_root),
            settings: or_default(&self.settings, defaults.settings),
            tls: or_default(&self.tls, defaults.tls),
            add_users: or_default(&self.add_users, defaults.add_users),
            metrics: SecurityForm::flag(self.metrics),
            observers: self.observers.map(|count| count.to_string()).unwrap_or_default(),
            plaintext: SecurityForm::flag(self.plaintext),
            member_sasl: SecurityForm::flag(self.member_sasl),
            require_sasl: SecurityForm::flag(self.require_sasl),
            tls_name: String::new(),
            reuse_volumes: self.take_over,
            preset: String::new(),
            review: true,
        };
        self.preset.into_iter().fold(form, CreateForm::with_features_of)
    }
}
