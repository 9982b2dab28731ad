//! What can be wrong with a form, field by field. The words for it stand in the catalogue.

use serde::{Deserialize, Serialize};

use super::platform::PlatformLack;
use crate::{
    access::PemFault,
    action::{
        pod_template::{PodFault, PodKey},
        setting::{SettingFault, SettingKey},
        size::SizeFault,
    },
    ensemble::driver::DriverKind,
    kubernetes::node::NodeFit,
    name::LabelFault,
    znode::change::{QuotaLimit, ZnodeFault},
};

/// A field of a form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Field {
    Driver,
    Cluster,
    Namespace,
    Name,
    Members,
    Version,
    Cpu,
    Memory,
    HeapMb,
    Storage,
    StorageClass,
    Volumes,
    NetworkPolicy,
    Reason,
    Account,
    /// A group of the company's sign-in.
    Group,
    Kind,
    Role,
    Scope,
    Days,
    Password,
    /// Certificates in PEM, and a key.
    Certificates,
    /// For whom a credential is used.
    UsedFor,
    /// An uploaded file.
    Archive,
    /// How many pods an operator has.
    Topology,
    /// The registry of an operator's image.
    Repository,
    /// The project in it.
    Project,
    /// The namespace whose ensembles an operator runs.
    Watch,
    /// The path of a znode.
    Path,
    /// Another path, where something goes.
    To,
    /// What a znode holds.
    Data,
    /// Who may do what to a znode.
    Acl,
    /// How a znode lives.
    Mode,
    /// A time to live.
    Ttl,
    /// The transaction that created a znode.
    Czxid,
    /// How many children are deleted at once.
    Batch,
    /// A rule of alerts.
    Rule,
    /// A selector of ensembles.
    Labels,
    /// The limit of a rule.
    Limit,
    /// For how long a rule must hold.
    Seconds,
    /// For how long alerts are muted.
    Hours,
    /// A limit of a quota.
    Quota(QuotaLimit),
    /// A setting of ZooKeeper.
    Setting(SettingKey),
    /// A field of the pod template.
    Pod(PodKey),
}

impl Field {
    /// The field's name in forms.
    pub const fn key(self) -> &'static str {
        match self {
            Field::Driver => "driver",
            Field::Cluster => "cluster",
            Field::Namespace => "namespace",
            Field::Name => "name",
            Field::Members => "members",
            Field::Version => "version",
            Field::Cpu => "cpu",
            Field::Memory => "memory",
            Field::HeapMb => "heap_mb",
            Field::Storage => "storage",
            Field::StorageClass => "storage_class",
            Field::Volumes => "volumes",
            Field::NetworkPolicy => "networkPolicy",
            Field::Reason => "reason",
            Field::Account => "account",
            Field::Group => "group",
            Field::Kind => "kind",
            Field::Role => "role",
            Field::Scope => "scope",
            Field::Days => "days",
            Field::Password => "password",
            Field::Certificates => "certificates",
            Field::UsedFor => "used_for",
            Field::Archive => "archive",
            Field::Topology => "topology",
            Field::Repository => "repository",
            Field::Project => "project",
            Field::Watch => "watch",
            Field::Path => "path",
            Field::To => "to",
            Field::Data => "data",
            Field::Acl => "acl",
            Field::Mode => "mode",
            Field::Ttl => "ttl",
            Field::Batch => "batch",
            Field::Czxid => "czxid",
            Field::Rule => "rule",
            Field::Labels => "labels",
            Field::Limit => "limit",
            Field::Seconds => "seconds",
            Field::Hours => "hours",
            Field::Quota(limit) => limit.key(),
            Field::Setting(key) => key.key(),
            Field::Pod(key) => key.key(),
        }
    }
}

/// What is wrong with one field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateFault {
    /// The field.
    pub field: Field,
    /// What is wrong.
    pub fault: FieldFault,
}

/// What is wrong.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FieldFault {
    /// Nothing was typed.
    Missing,
    /// Kubernetes refuses such a name.
    Label(LabelFault),
    /// The cluster does not serve the objects of this driver: its operator is not installed there.
    NoOperator { driver: DriverKind },
    /// OpenSaola cannot make ensembles on the cluster yet.
    Platform { lacks: PlatformLack },
    /// OpenSaola's templates would read it as a number, as a truth value or as nothing.
    NotText { value: String },
    /// No registry or no project of a container image.
    NotAnImagePart { value: String },
    /// Not one of those offered.
    NotOffered { value: String },
    /// Not an odd number from 1 to 9.
    Members(SizeFault),
    /// Not a Kubernetes quantity.
    NotAQuantity { value: String },
    /// Below what a member needs.
    TooSmall { least: String },
    /// Heap leaves too little of the memory limit; the most that fits, in MiB.
    HeapTooLarge { most_mb: u64 },
    /// Not a whole number.
    NotANumber { value: String },
    /// Not a scope.
    NotAScope { value: String },
    /// No such cluster is configured; what was probably meant.
    NoSuchCluster { value: String, near: Option<String> },
    /// Out of the bounds.
    OutOfBounds { least: u16, most: u16 },
    /// Shorter than is safe.
    TooShort { least: u16 },
    /// A colon, which ends a name.
    NoColon,
    /// Not a selector of labels.
    NotASelector,
    /// A limit for a rule that has no number.
    NoLimit,
    /// A rule of a cluster or of Menagerie itself, for less than that.
    RuleIsWider,
    /// A path, where only whole ensembles count.
    WholeEnsembles,
    /// No key is configured that could encrypt it.
    NoEncryptionKey,
    /// Certificates that cannot be used.
    Pem(PemFault),
    /// Longer than is kept.
    TooLong { limit: u16 },
    /// There are this many already, which is the limit.
    TooMany { limit: u16 },
    /// Taken by an object in that namespace.
    Taken { by: String },
    /// Taken by what an earlier ensemble of the name left, as kubectl takes it.
    LeftBehind { namespace: String, objects: Vec<String> },
    /// Taken by volumes that an earlier ensemble of the name left.
    VolumesKept { volumes: u16 },
    /// The volumes that shall be taken over belonged to so many members; nothing where they are not whole.
    KeptMembers { members: Option<u16> },
    /// Servers that are run this way would not find the data on them.
    KeptByOthers,
    /// No node of the cluster could take a pod.
    NoNode { fit: NodeFit },
    /// Members must be apart, and there are fewer places than members.
    TooFewPlaces { members: u16, places: u16, zones: bool },
    /// The roles do not reach there.
    NotGranted,
    /// The panel looks after another namespace of the cluster, and after no more.
    OtherNamespace { only: String },
    /// Not the name that had to be typed.
    NotTheName { name: String },
    /// A setting of ZooKeeper would have a value that it must not have.
    Setting(SettingFault),
    /// A field of the pod template would have a value that it must not have.
    Pod(PodFault),
    /// What is typed about a znode cannot be so.
    Znode(ZnodeFault),
}
