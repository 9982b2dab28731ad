//! The fields of all forms, and their validation errors. Labels and messages are in the catalogue.

use serde::{Deserialize, Serialize};

use crate::{
    access::{PemError, Role},
    actions::{
        bulk::{BulkError, BulkField},
        create::platform::MissingPrerequisite,
        pod_template::{PodFieldError, PodKey},
        security::{SecurityFact, SecurityField},
        settings::{SettingError, SettingKey},
        size::SizeError,
    },
    addresses::AddressError,
    alerts::receiver::ReceiverError,
    clusters::ConnectionError,
    ensemble::driver::DriverKind,
    kubernetes::node::NodeFit,
    name::LabelError,
    self_service::{
        onboarding::OnboardingError,
        policy::{PolicyError, PolicyField},
    },
    tenants::TenantField,
    znodes::change::{QuotaLimit, ZnodeInputError},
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
    /// The ID of one member.
    Member,
    Version,
    Cpu,
    Memory,
    HeapMb,
    Storage,
    StorageClass,
    Volumes,
    NetworkPolicy,
    /// The settings of a new ensemble, as lines.
    Settings,
    Metrics,
    Observers,
    Reason,
    /// When a change should start.
    StartAt,
    /// The reason to skip windows and freezes.
    Emergency,
    Account,
    /// An OpenID Connect group.
    Group,
    Kind,
    Role,
    Scope,
    Days,
    /// The interval between backups.
    EveryHours,
    EveryDays,
    /// The number of backups to keep.
    Keep,
    /// How long a role lasts.
    Duration,
    Password,
    /// Certificates in PEM, and a key.
    Certificates,
    /// The users that a credential applies to.
    UsedFor,
    /// An uploaded file.
    Archive,
    /// The number of operator pods.
    Topology,
    /// The registry of an operator's image.
    Repository,
    /// The project within the registry.
    Project,
    /// The namespace that an operator watches.
    Watch,
    /// The path of a znode.
    Path,
    /// A destination path.
    To,
    /// The data of a znode.
    Data,
    /// The ACL of a znode.
    Acl,
    /// The create mode of a znode.
    Mode,
    /// A time to live.
    Ttl,
    /// The transaction that created a znode.
    Czxid,
    /// The number of children deleted at once.
    Batch,
    /// The age that children must have to be deleted.
    OlderThan,
    /// The pattern that the names of children must match to be deleted.
    NamePattern,
    /// The number of the newest children that stay.
    KeepNewest,
    /// The number of znodes that were seen in a subtree.
    Count,
    /// An alert rule.
    Rule,
    /// A label selector for ensembles.
    Labels,
    /// The threshold of an alert rule.
    Limit,
    /// How long a rule's condition must hold.
    Seconds,
    /// A receiver's URL.
    Url,
    /// A receiver's signing key or token.
    Secret,
    /// The topics that a receiver subscribes to.
    Topics,
    Severity,
    Language,
    /// A host that receivers may use.
    Host,
    /// The addresses that a receiver sends e-mail to.
    Recipients,
    /// An account's e-mail address.
    Email,
    /// How long alerts are muted.
    Hours,
    /// The accounts and groups that get a role in a new team.
    Grantees(Role),
    /// A quota limit.
    Quota(QuotaLimit),
    /// A ZooKeeper setting.
    Setting(SettingKey),
    /// A field of the pod template.
    Pod(PodKey),
    Policy(PolicyField),
    ApiServer,
    CertificateAuthority,
    BearerToken,
    ConnectString,
    AddressGroup,
    AdminPort,
    AllowedAddress,
    Bulk(BulkField),
    Security(SecurityField),
    Tenant(TenantField),
}

impl Field {
    /// Returns the field's name in forms.
    pub const fn key(self) -> &'static str {
        match self {
            Field::Driver => "driver",
            Field::Cluster => "cluster",
            Field::Namespace => "namespace",
            Field::Name => "name",
            Field::Members => "members",
            Field::Member => "member",
            Field::Version => "version",
            Field::Cpu => "cpu",
            Field::Memory => "memory",
            Field::HeapMb => "heap_mb",
            Field::Storage => "storage",
            Field::StorageClass => "storage_class",
            Field::Volumes => "volumes",
            Field::NetworkPolicy => "networkPolicy",
            Field::Settings => "settings",
            Field::Metrics => "metrics",
            Field::Observers => "observers",
            Field::Reason => "reason",
            Field::StartAt => "startAt",
            Field::Emergency => "emergency",
            Field::Account => "account",
            Field::Grantees(role) => role.into_str(),
            Field::Group => "group",
            Field::Kind => "kind",
            Field::Role => "role",
            Field::Scope => "scope",
            Field::Duration => "duration",
            Field::Days => "days",
            Field::EveryHours => "everyHours",
            Field::EveryDays => "everyDays",
            Field::Keep => "keep",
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
            Field::OlderThan => "olderThan",
            Field::NamePattern => "namePattern",
            Field::KeepNewest => "keepNewest",
            Field::Count => "count",
            Field::Czxid => "czxid",
            Field::Rule => "rule",
            Field::Labels => "labels",
            Field::Limit => "limit",
            Field::Seconds => "seconds",
            Field::Url => "url",
            Field::Secret => "secret",
            Field::Topics => "topics",
            Field::Severity => "severity",
            Field::Language => "language",
            Field::Host => "host",
            Field::Recipients => "to",
            Field::Email => "address",
            Field::Hours => "hours",
            Field::Quota(limit) => limit.into_str(),
            Field::Setting(key) => key.key(),
            Field::Pod(key) => key.into_str(),
            Field::Bulk(field) => field.into_str(),
            Field::Security(field) => field.into_str(),
            Field::ApiServer => "server",
            Field::CertificateAuthority => "certificateAuthority",
            Field::BearerToken => "token",
            Field::ConnectString => "connectString",
            Field::AddressGroup => "group",
            Field::AdminPort => "adminPort",
            Field::AllowedAddress => "pattern",
            Field::Policy(field) => field.into_str(),
            Field::Tenant(field) => field.into_str(),
        }
    }
}

/// A form field and its validation error.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvalidField {
    pub field: Field,
    #[serde(rename = "fault")]
    pub error: FieldError,
}

/// The reason that a field's value is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FieldError {
    /// The field is empty.
    Missing,
    /// The start time has passed, or is too far ahead.
    StartOutOfRange {
        max_days: u16,
    },
    /// An emergency was combined with a later start.
    ScheduledEmergency,
    /// Not a valid Kubernetes name.
    Label(LabelError),
    /// The driver's operator isn't installed, so the cluster doesn't serve its resource types.
    NoOperator {
        driver: DriverKind,
    },
    /// OpenSaola cannot create ensembles on the cluster yet.
    Platform {
        #[serde(rename = "lacks")]
        missing: MissingPrerequisite,
    },
    /// OpenSaola's templates would parse the value as a number, a boolean or null.
    NotText {
        value: String,
    },
    /// Not a valid image registry or project.
    NotAnImagePart {
        value: String,
    },
    /// Not one of the available options.
    NotOffered {
        value: String,
    },
    /// Not an odd number from 1 to 9.
    Members(SizeError),
    /// Not a Kubernetes quantity.
    NotAQuantity {
        value: String,
    },
    /// Less than a member needs.
    TooSmall {
        #[serde(rename = "least")]
        min: String,
    },
    /// The heap leaves too little of the memory limit free. `max_mb` is the largest heap that fits,
    /// in MiB.
    HeapTooLarge {
        #[serde(rename = "most_mb")]
        max_mb: u64,
    },
    /// Not a whole number.
    NotANumber {
        value: String,
    },
    NotAScope {
        value: String,
    },
    /// No cluster of this name is configured.
    NoSuchCluster {
        value: String,
        #[serde(rename = "near")]
        suggestion: Option<String>,
    },
    OutOfBounds {
        #[serde(rename = "least")]
        min: u16,
        #[serde(rename = "most")]
        max: u16,
    },
    /// Too short to be secure.
    TooShort {
        #[serde(rename = "least")]
        min: u16,
    },
    /// The repetition of a new password differs from it.
    NotRepeated,
    /// The new password is the old one.
    Unchanged,
    /// The name contains a colon, which would end it.
    NoColon,
    /// Not a date and time without a zone.
    NotALocalTime {
        value: String,
    },
    /// A clock change skips or repeats the local time.
    AmbiguousLocalTime,
    Onboarding(OnboardingError),
    /// Not a label selector.
    NotASelector,
    /// A threshold was given for a rule that has none.
    NoLimit,
    /// The rule concerns a cluster or Menagerie itself, but the scope is narrower.
    #[serde(rename = "RuleIsWider")]
    ScopeTooNarrow,
    /// The scope has a znode path, but only entire ensembles are allowed.
    #[serde(rename = "WholeEnsembles")]
    PathNotAllowed,
    /// No encryption key is configured.
    NoEncryptionKey,
    /// Invalid input for a receiver or an allowed host.
    Receiver(ReceiverError),
    /// Unusable certificates.
    Pem(PemError),
    /// Too long to store.
    TooLong {
        limit: u16,
    },
    /// The maximum number already exists.
    TooMany {
        limit: u16,
    },
    /// An object in the namespace already has the name.
    Taken {
        by: String,
    },
    /// An earlier ensemble of this name left objects behind. `objects` is in kubectl syntax.
    LeftBehind {
        namespace: String,
        objects: Vec<String>,
    },
    /// An earlier ensemble of this name left volumes behind.
    #[serde(rename = "VolumesKept")]
    VolumesRetained {
        volumes: u16,
    },
    /// The volumes to reuse belonged to an ensemble of `members` members. `None` if some volumes
    /// are missing.
    #[serde(rename = "KeptMembers")]
    RetainedSizeMismatch {
        members: Option<u16>,
    },
    /// Servers run by this driver wouldn't find the data on the retained volumes.
    #[serde(rename = "KeptByOthers")]
    RetainedDriverMismatch,
    /// No node in the cluster can run the pod.
    NoNode {
        fit: NodeFit,
    },
    /// Anti-affinity is required, but there are fewer nodes or zones than members.
    #[serde(rename = "TooFewPlaces")]
    TooFewTopologyDomains {
        members: u16,
        #[serde(rename = "places")]
        available: u16,
        zones: bool,
    },
    /// The user's roles don't cover the target.
    NotGranted,
    /// The user's permanent roles already include the requested one.
    AlreadyGranted,
    /// Not a valid duration of a role.
    NotADuration,
    /// Menagerie is restricted to another namespace of this cluster.
    OtherNamespace {
        only: String,
    },
    /// The confirmation doesn't match the expected name.
    #[serde(rename = "NotTheName")]
    NameMismatch {
        name: String,
    },
    /// Invalid value for a ZooKeeper setting.
    Setting(SettingError),
    /// The same, in a field with several settings.
    InSetting {
        key: SettingKey,
        error: SettingError,
    },
    /// Invalid value for a pod template field.
    Pod(PodFieldError),
    /// Invalid value for a field of a policy.
    Policy(PolicyError),
    Connection(ConnectionError),
    Address(AddressError),
    /// Invalid selection for a bulk change.
    Bulk(BulkError),
    /// Invalid input for a znode.
    Znode(ZnodeInputError),
    /// The name belongs to ZooKeeper or Menagerie.
    Reserved {
        value: String,
    },
    /// The same request adds and removes the user.
    AlsoRemoved {
        value: String,
    },
    /// Only ensembles that Menagerie runs itself have the feature.
    NeedsOwnDriver,
    AtMost {
        limit: u16,
    },
    /// The other fields contradict this one.
    Security(SecurityFact),
}

impl BulkField {
    pub const fn invalid(self, error: FieldError) -> InvalidField {
        InvalidField { field: Field::Bulk(self), error }
    }
}

impl From<BulkError> for InvalidField {
    fn from(error: BulkError) -> Self {
        BulkField::Ensembles.invalid(FieldError::Bulk(error))
    }
}

impl From<OnboardingError> for FieldError {
    fn from(error: OnboardingError) -> Self {
        Self::Onboarding(error)
    }
}

impl PolicyField {
    pub fn invalid(self, error: impl Into<FieldError>) -> InvalidField {
        InvalidField { field: Field::Policy(self), error: error.into() }
    }
}

impl From<PolicyError> for FieldError {
    fn from(error: PolicyError) -> Self {
        Self::Policy(error)
    }
}
