use menagerie_model::{
    access::{PemError, TlsError, Verb},
    actions::{
        bulk::{BulkError, BulkField},
        create::platform::MissingPrerequisite,
        pod_template::PodKey,
        settings::SettingError,
        size::SizeError,
    },
    error::AppError,
    form_field::{Field, FieldError},
    name::LabelError,
    plan::GuardFact,
    self_service::request_state::{ApprovalRefusal, RequestState},
    znodes::{MAX_PATH_BYTES, MAX_PATH_DEPTH, PathError},
};
use menagerie_routes::FormError;
use menagerie_view::requests::bulk::form::MAX_ENSEMBLES;

use super::{
    super::problem::{ProblemMessages, ProblemText, Rejection, delete_command},
    backups,
    clusters::CLUSTERS,
    configure::CONFIGURE,
    guard::GUARDS,
    node, operator, package_error,
    pod_template::POD_TEMPLATE,
    policy::POLICY,
    publish, security,
    znode_change::{self, ZNODE_CHANGE},
};
use crate::time::Span;

pub const PROBLEMS: ProblemMessages = ProblemMessages {
    describe,
    form_error,
    sign_in: "Sign in",
    see_operation: "See the running operation",
    open_parent: "Open its parent",
    request: "Request",
    token_limited: |role| format!("This token is limited to the role {}. Use a token with another role of its account.", role.key()),
    field_error,
    field: |field| match field {
        Field::Driver => "Driver",
        Field::Cluster => "Cluster",
        Field::Namespace => "Namespace",
        Field::Name => "Name",
        Field::Members => "Members",
        Field::Version => "ZooKeeper version",
        Field::Cpu => "CPU",
        Field::Memory => "Memory limit",
        Field::HeapMb => "Heap",
        Field::Storage => "Volume",
        Field::StorageClass => "Storage class",
        Field::NetworkPolicy => "Network access",
        Field::Volumes => "Data",
        Field::Reason => "Reason",
        Field::StartAt => "Start time",
        Field::Emergency => "Emergency reason",
        Field::Account => "Account",
        Field::Grantees(role) => super::onboarding::grantees(role),
        Field::Group => "Group",
        Field::Kind => "Kind",
        Field::Role => "Role",
        Field::Scope => "Scope",
        Field::Duration => "Duration",
        Field::EveryHours => "Interval in hours",
        Field::EveryDays => "Interval in days",
        Field::Keep => "Number to keep",
        Field::Days => "Days",
        Field::Password => "Password",
        Field::Certificates => "Certificates",
        Field::UsedFor => "Used for",
        Field::Rule => "Rule",
        Field::Labels => "Labels",
        Field::Limit => "Limit",
        Field::Seconds => "Seconds",
        Field::Url => "URL",
        Field::Secret => "Secret",
        Field::Topics => "Topics",
        Field::Severity => "Severity",
        Field::Language => "Message language",
        Field::Host => "Host",
        Field::Hours => "Hours",
        Field::Archive => "Archive",
        Field::Topology => "Topology",
        Field::Repository => "Registry",
        Field::Project => "Project",
        Field::Watch => "Watched namespace",
        Field::Path => "Path",
        Field::To => "New path",
        Field::Data => "Data",
        Field::Acl => "ACL",
        Field::Mode => "Mode",
        Field::Czxid => "Creating transaction",
        Field::Batch => "Batch size",
        Field::Ttl => "Time to live",
        Field::Quota(limit) => (ZNODE_CHANGE.limit)(limit),
        Field::Setting(key) => key.key(),
        Field::ApiServer => CLUSTERS.server,
        Field::CertificateAuthority => CLUSTERS.authority,
        Field::BearerToken => CLUSTERS.token,
        Field::Policy(field) => (POLICY.field)(field),
        Field::Bulk(BulkField::Ensembles) => "Ensembles",
        Field::Bulk(BulkField::Action) => "Action",
        Field::Bulk(BulkField::Settings) => "Settings",
        Field::Bulk(BulkField::Canary) => "Canary",
        Field::Bulk(BulkField::Concurrency) => "At a time",
        Field::Pod(key) => (POD_TEMPLATE.label)(key),
        Field::Security(field) => security::label(field),
        Field::Settings => "Settings",
        Field::Metrics => "Metrics",
        Field::Observers => "Observers",
    },
};

fn describe(error: &AppError) -> ProblemText {
    let (message, advice) = message_and_advice(error);
    ProblemText { message, advice }
}

/// Describes a rejected form from the error kind in the URL. Further details are on the page that the user was redirected to.
fn form_error(form: &FormError) -> Option<ProblemText> {
    let (message, advice) = match Rejection::parse(form)? {
        Rejection::Error(error) => return Some(describe(&error)),
        Rejection::Busy => ("Not started: another operation is running on this ensemble.", "Wait until it has finished."),
        Rejection::Blocked => ("Blocked by a failed check.", "See the checks below."),
        Rejection::Incomplete => ("The form is incomplete.", "Enter a reason of at most 500 characters, and correct the marked fields."),
        Rejection::Forbidden => ("You don't have permission to do this.", "Ask an administrator for a role that allows it."),
        Rejection::OperatorChanged => ("This can't be done to the operator now.", "Its state has changed. Reload the page."),
        Rejection::PackageChanged => ("This can't be done to the package now.", "Its state has changed. Reload the page."),
        Rejection::ClusterUnreachable => {
            ("The cluster does not respond.", "Its API server can't be reached. Other clusters are not affected.")
        }
        Rejection::EnsembleGone => ("The ensemble no longer exists.", "It was deleted after the plan was made."),
    };
    Some(ProblemText { message: message.into(), advice: advice.into() })
}

fn message_and_advice(error: &AppError) -> (String, String) {
    let pair = |summary: &str, advice: &str| (summary.to_owned(), advice.to_owned());
    match error {
        AppError::SignedOut => pair("You are signed out.", "Your session has ended. Sign in to continue."),
        AppError::SignInRefused { tries_left } => (
            "Wrong name or password.".into(),
            match tries_left {
                0 => "Wait before you try again.".into(),
                1 => "1 attempt left.".into(),
                n => format!("{n} attempts left."),
            },
        ),
        AppError::SignInThrottled { wait_s } => {
            ("Too many attempts.".into(), format!("Wait {}, then try again.", (super::time::TIME.span)(Span::from_secs(i64::from(*wait_s)))))
        }
        AppError::Forbidden { verb: Verb::Admin } => pair("This is for administrators.", "Ask an administrator to do it, or for the role."), AppError::Forbidden { verb } => {
            (format!("You don't have permission to {}.", verb_label(*verb)), "Ask an administrator for a role that allows it.".into())
        }
        AppError::SignInInsecure => pair(
            "Signing in requires HTTPS.",
            "Browsers don't keep the session over plain HTTP. Open Menagerie by https://, or by kubectl port-forward on localhost. For a trial without TLS, set session.secure_cookie = false.",
        ),
        AppError::OidcUnavailable => pair(
            "Company sign-in is not working at the moment.",
            "See Menagerie's log for the reason. Accounts with a password can still sign in.",
        ),
        AppError::OidcRefused { message } => ("Sign-in refused.".into(), message.clone()),
        AppError::SignInExpired => pair("The sign-in expired or was started in another browser.", "Sign in again."),
        AppError::AccountDisabled => pair("This account is disabled.", "An administrator can enable it."),
        AppError::SetupRequired => pair(
            "There are no accounts yet.",
            "Create the first administrator with the link in Menagerie's log. It is valid for one day; a restart creates a new one.",
        ),
        AppError::Starting => {
            pair("Menagerie is starting.", "Try again in a few seconds. If this persists, its database does not respond.")
        }
        AppError::TokenRefused => pair("Invalid token.", "It is unknown, expired or revoked."),
        AppError::NoAccount => pair("Account not found.", "Check the address."),
        AppError::NoPolicy => pair("This scope has no policy of its own.", "The policies of wider scopes still apply."),
        AppError::NoSuchGrant => pair("It no longer exists.", "It has already been removed."),
        AppError::TemporaryAdmin => pair("A temporary administrator can't grant access.", "Ask an administrator whose role doesn't expire."),
        AppError::LastAdmin => pair("This is the last administrator.", "Make someone else an administrator of everything first."),
        AppError::WrongPassword => pair("Wrong password.", "Enter your current password."),
        AppError::NoEnsemble { name } => (
            format!("Ensemble {}/{} not found on {}.", name.namespace, name.name, name.cluster),
            "It may have been deleted; check the address.".into(),
        ),
        AppError::ApprovalRequired => pair(
            "Not started: a policy requires the approval of a second person.",
            "File the change as a request. With REST, send it again with ?request=true.",
        ),
        AppError::OutsideWindow { until: Some(until) } => (
            format!("Not started: maintenance windows and freezes next allow this change at {}.", until.format_utc()),
            "Schedule it for the next window, or declare an emergency. With REST, add ?startAt=window or ?emergency=REASON.".into(),
        ),
        AppError::OutsideWindow { until: None } => pair(
            "Not started: the change fits into no maintenance window within a year.",
            "Ask the policy's contact for a window, or declare an emergency. With REST, add ?emergency=REASON.",
        ),
        AppError::NoRequest { .. } => pair("Request not found.", "Check the address. Your roles decide which requests you can see."),
        AppError::WrongRequestState { state } => match state {
            RequestState::Pending => pair("The request hasn't been approved yet.", "An emergency doesn't replace the approval."),
            RequestState::Approved => pair("The request has already been approved.", "Reload it to see when it starts."),
            RequestState::Expired => pair("The request has expired.", "File the change again."),
            _ => pair("The request is no longer open.", "Reload it to see its outcome."),
        },
        AppError::ApprovalRefused { refusal } => match refusal {
            ApprovalRefusal::OwnRequest => pair("You can't approve your own request.", "Send its link to another approver."),
            ApprovalRefusal::SharedControl => pair(
                "One person may control both your account and the requester's, having set a password or issued a token.",
                "Ask an approver whose password the requester never set. New users change their password before they file or approve.",
            ),
            ApprovalRefusal::ServiceAccount => pair("Service accounts can't approve requests.", "Sign in, or use a personal token."),
        },
        AppError::NotRequester => pair("Only the requester can withdraw a request.", "An approver can decline it."),
        AppError::TooManyRequests { max } => {
            (format!("You have {max} open requests, which is the limit."), "Withdraw some, or wait until they are decided.".into())
        }
        AppError::NoOperation { id } => (format!("Operation {id} not found."), "Check the address.".into()),
        AppError::NoCluster { cluster } => (format!("Cluster {cluster} not found."), "Check the address.".into()),
        AppError::NoPackage { package } => (format!("Package {package} not found."), "It may have been removed; check the address.".into()),
        AppError::NoOperator { operator } => {
            (format!("MiddlewareOperator {operator} not found."), "It may have been removed; check the address.".into())
        }
        AppError::InvalidPackage { errors } => (
            format!("Not published: {} found.", super::count(errors.len() as u64, "error", "errors")),
            errors.iter().map(|cause| format!("{}: {}", cause.file, package_error::describe(&cause.kind))).collect::<Vec<_>>().join(" "),
        ),
        AppError::ZnodeBlocked { path, blocker } => znode_change::blocker(path, *blocker),
        AppError::BackupBlocked { blocker } => backups::blocker(*blocker),
        AppError::PackageBlocked { blocker } => ("This can't be done to the package now.".into(), publish::blocker(blocker)),
        AppError::OperatorBlocked { blocker } => ("This can't be done to the operator now.".into(), operator::blocker(blocker)),
        AppError::PlatformRefused { message } => ("OpenSaola reported an error.".into(), message.clone()),
        AppError::KubernetesRefused { message } => (
            "Kubernetes rejected the request.".into(),
            format!("{message}. Required roles: deploy/kubernetes/packages.yaml for packages, operators.yaml for operators."),
        ),
        AppError::NoPage => pair("Page not found.", "Check the address; the item may have been deleted."),
        AppError::NoZnode { path } => (format!("Znode {path} not found."), "It may have been deleted.".into()),
        AppError::NoObject { object } => {
            (format!("This ensemble has no {object}."), "It may have been deleted or recreated; check the address.".into())
        }
        AppError::ServerForbidden { permission } => (
            "Menagerie lacks permission to read it.".into(),
            format!("Its ServiceAccount needs {permission}; see deploy/kubernetes/read.yaml."),
        ),
        AppError::BadPath { path, error: cause } => (format!("{path} is not a valid znode path."), path_error(*cause)),
        AppError::ZnodeDenied { path, permission } => (
            znode_change::denial(path, *permission),
            "An administrator can add a credential that may, under Access, ZooKeeper credentials.".into(),
        ),
        AppError::Invalid { field, error: invalid } => (format!("{}: {}", (PROBLEMS.field)(*field), field_error(*field, invalid)), String::new()),
        AppError::PlanOutdated => {
            pair("Not started: the ensemble changed after this plan was made.", "This is the updated plan. Review and confirm it.")
        }
        AppError::Busy { .. } => pair("Not started: another operation is running on this ensemble.", "Wait until it has finished."),
        AppError::Blocked { fact } if let GuardFact::Policy(check) = &**fact => ("Blocked by a policy.".into(), format!("{} {}", (POLICY.check)(check), (POLICY.check_note)(check))),
        AppError::Blocked { fact } => ("Blocked by a failed check.".into(), (GUARDS.fact)(fact)),
        AppError::InvalidState => pair("Too late: the operation has already moved on.", "Its page shows the current step."),
        AppError::CannotRecord => {
            pair("The database does not respond.", "Nothing was changed, because changes can't be recorded. You can still view ensembles.")
        }
        AppError::ClusterUnreachable { cluster } => {
            (format!("{cluster} does not respond."), "Its API server can't be reached. Other clusters are not affected.".into())
        }
        AppError::EnsembleUnreachable { name } => {
            (format!("Menagerie could not read from {}/{}.", name.namespace, name.name), "Its members are down, or too busy to respond in time. Try again.".into())
        }
        AppError::EnsembleRefuses { name } => (
            format!("{}/{} requires sign-in, and Menagerie has no credential that it accepts.", name.namespace, name.name),
            "An administrator can add, correct or confirm a credential under Access, ZooKeeper credentials. SASL uses DIGEST-MD5, which releases after 3.9.5 accept only with fips-mode=false.".into(),
        ),
        AppError::EnsembleTls { name, error: cause } => {
            let name = format!("{}/{}", name.namespace, name.name);
            let summary = match cause {
                TlsError::NoCertificates => format!("{name} accepts only TLS connections."),
                TlsError::Untrusted => format!("The certificate of {name} is not signed by a CA that Menagerie trusts."),
                TlsError::Expired => format!("The certificate of {name} has expired or is not valid yet."),
                TlsError::Refused => format!("{name} rejects Menagerie's client certificate, or requires one."),
            };
            let advice = match cause {
                TlsError::Expired => "Its members need a new one.",
                _ => "An administrator can add TLS certificates under Access, ZooKeeper credentials.",
            };
            (summary, advice.into())
        }
        AppError::Unreachable => pair("Menagerie does not respond.", "This page shows earlier data. Try again in a moment."),
        AppError::BadParameter { name, reason } => (format!("Invalid parameter `{name}`."), reason.clone()),
        AppError::BadCursor => pair("Invalid cursor for this list.", "Start without a cursor, with the same filters."),
        AppError::KeyReused => {
            pair("This Idempotency-Key was already used for another request.", "A key belongs to one request for 24 hours.")
        }
        AppError::Changed => pair("It has changed in the meantime.", "Reload and review it."),
        AppError::RateLimited { wait_s } => ("Too many requests.".into(), format!("Wait {wait_s} s.")),
        AppError::TooManyStreams { max } => {
            (format!("This account already has {max} open event streams."), "Close one of them, or a page, then try again.".into())
        }
        AppError::NoMethod => pair("Method not allowed.", "See the Allow header."),
        AppError::NoJson => pair("The body must be JSON.", "Send it with the header Content-Type: application/json."),
        AppError::TooLarge => {
            pair("The request body is too large.", "The limit is 4 MiB for packages, 3 MB for znodes and 64 KiB for everything else.")
        }
        AppError::NoArchive => pair("The body must be an archive.", "Send it with the header Content-Type: application/octet-stream."),
        AppError::BadRequest => pair("Invalid request.", "It was not sent by one of Menagerie's forms."),
        AppError::Internal { request_id } => (
            "Internal error.".into(),
            if request_id.is_empty() { "Nothing was changed.".into() } else { format!("See request {request_id} in the log.") },
        ),
    }
}

pub const fn verb_label(verb: Verb) -> &'static str {
    match verb {
        Verb::View => "view",
        Verb::ZnodeRead => "read znodes",
        Verb::Create => "create",
        Verb::Scale => "scale",
        Verb::Stop => "stop",
        Verb::Start => "start",
        Verb::Delete => "delete",
        Verb::Configure => "configure",
        Verb::Restart => "restart",
        Verb::AuditRead => "read the audit",
        Verb::Admin => "administer",
        Verb::Upgrade => "upgrade",
        Verb::Package => "manage packages",
        Verb::ZnodeWrite => "write znodes",
        Verb::ZnodeDelete => "delete znodes",
        Verb::Approve => "approve requests",
        Verb::LogRead => "read logs",
    }
}

pub fn path_error(error: PathError) -> String {
    match error {
        PathError::NotAbsolute => "It must start with “/”.".into(),
        PathError::TrailingSlash => "It must not end with “/”.".into(),
        PathError::EmptyOrRelativePart => "No part of it may be empty, “.” or “..”.".into(),
        PathError::TooLong => format!("It may have at most {MAX_PATH_DEPTH} levels and {MAX_PATH_BYTES} bytes."),
        PathError::Character(c) => format!("ZooKeeper refuses the character U+{:04X}.", u32::from(c)),
    }
}

fn field_error(field: Field, error: &FieldError) -> String {
    match error {
        FieldError::Setting(cause) => setting_error(field, cause),
        FieldError::TooMany { limit } => format!("You have {limit} already, which is the limit. Remove one first."),
        FieldError::Znode(cause) => znode_change::describe_error(cause),
        FieldError::Connection(cause) => (CLUSTERS.error)(cause),
        FieldError::Policy(cause) => (POLICY.error)(cause),
        FieldError::Bulk(BulkError::SelectionSize) => format!("Select 1 to {MAX_ENSEMBLES} ensembles."),
        FieldError::Bulk(BulkError::NotAnEnsemble { value }) => format!("“{value}” isn't an ensemble. Enter cluster/namespace/name."),
        FieldError::Bulk(BulkError::Blocked { ensemble }) => {
            format!("The plan for {ensemble} is blocked. Fix what it reports, or leave the ensemble out.")
        }
        FieldError::Bulk(BulkError::NothingToChange) => "Every selected ensemble has this version or these settings already.".into(),
        FieldError::Pod(cause) => (POD_TEMPLATE.error)(cause),
        FieldError::Security(fact) => security::guard(fact),
        FieldError::InSetting { key, error } => format!("{}: {}", key.key(), (CONFIGURE.error)(*key, error)),
        FieldError::Reserved { value } => format!("“{value}” is reserved. Choose another name."),
        FieldError::AlsoRemoved { value } => format!("“{value}” is also to be removed. For a new password, rotate it."),
        FieldError::NeedsOwnDriver => "Only ensembles that Menagerie runs itself support this.".into(),
        FieldError::AtMost { limit } => format!("At most {limit} are possible."),
        FieldError::Missing if field == Field::Reason => "Enter a reason; the audit log keeps it.".into(),
        FieldError::Missing => "Required.".into(),
        FieldError::Label(LabelError::Empty) => "Required.".into(),
        FieldError::Label(LabelError::TooLong { limit }) => format!("At most {limit} characters."),
        FieldError::Label(LabelError::Character(c)) => format!("“{c}” is not allowed; use a–z, 0–9 and “-”."),
        FieldError::Label(LabelError::LetterFirst) => "Start with a letter.".into(),
        FieldError::Label(LabelError::LeadingOrTrailingHyphen) => "Start and end with a letter or a digit.".into(),
        FieldError::NoOperator { .. } => "Its operator is not installed on that cluster.".into(),
        FieldError::Platform { missing: MissingPrerequisite::Platform } => "OpenSaola is not installed on that cluster.".into(),
        FieldError::Platform { missing: MissingPrerequisite::Package } => {
            "No ZooKeeper package is enabled on that cluster. Publish one first.".into()
        }
        FieldError::Platform { missing: MissingPrerequisite::Operator } => {
            "No MiddlewareOperator for ZooKeeper is ready on that cluster. Create one first.".into()
        }
        FieldError::NotText { value } => {
            format!("OpenSaola would read “{value}” as a number or boolean. Start with a letter, and avoid words like “true” or “no”.")
        }
        FieldError::NotAnImagePart { value } if field == Field::Repository => {
            format!("“{value}” is not a registry. Enter a host, optionally with a port, e.g. registry.example:443.")
        }
        FieldError::NotAnImagePart { value } => {
            format!("“{value}” is not a valid project. Use a–z, 0–9, “.”, “_” and “-”, with “/” between parts.")
        }
        FieldError::NotOffered { value } if value.is_empty() => "Choose one.".into(),
        FieldError::NotOffered { value } => format!("“{value}” is not available."),
        FieldError::Members(size) => size_error(*size).into(),
        FieldError::NotAQuantity { value } => format!("“{value}” is not a Kubernetes quantity, e.g. {}.", example(field)),
        FieldError::TooSmall { min } => format!("A member needs at least {min}."),
        FieldError::HeapTooLarge { max_mb } => format!("The JVM needs memory beyond its heap. Use at most {max_mb} MiB."),
        FieldError::NotANumber { value } => format!("“{value}” is not a whole number."),
        FieldError::NotAScope { value } => {
            format!("“{value}” is not a scope. Use *, cluster, cluster/namespace or cluster/namespace/ensemble.")
        }
        FieldError::NoSuchCluster { value, suggestion: Some(suggestion) } => {
            format!("There is no cluster “{value}”. Did you mean {suggestion}?")
        }
        FieldError::NoSuchCluster { value, suggestion: None } => format!("There is no cluster “{value}”."),
        FieldError::OutOfBounds { min, max } => format!("Between {min} and {max}."),
        FieldError::TooShort { min } => format!("At least {min} characters."),
        FieldError::NotASelector => "Write labels like team=orders,tier!=test.".into(),
        FieldError::NoLimit => "This rule has no number. Leave the limit empty.".into(),
        FieldError::ScopeTooNarrow => {
            "This rule applies to a whole cluster, or to Menagerie itself. Widen the scope and use no labels.".into()
        }
        FieldError::NotALocalTime { value } => format!("“{value}” is not a date and time like 2027-01-09T22:00."),
        FieldError::AmbiguousLocalTime => "A clock change skips or repeats this time. Choose another time, or enter it in UTC.".into(),
        FieldError::Receiver(error) => (super::receivers::RECEIVERS.error)(error),
        FieldError::Onboarding(error) => super::onboarding::error(error),
        FieldError::NoColon => "“:” is not allowed in a name.".into(),
        FieldError::PathNotAllowed => "A credential is for whole ensembles. Leave out the path.".into(),
        FieldError::NoEncryptionKey => "Menagerie has no key to encrypt it with. Set encryption_key_file in its configuration.".into(),
        FieldError::Pem(cause) => match cause {
            PemError::NoAuthority => "The CA's certificate is missing. Paste it as PEM, with its BEGIN and END lines.",
            PemError::EncryptedKey => "The key has a password. Remove it first, for example with openssl pkey.",
            PemError::BadKey => "The key can't be read. It must be a PEM key of type RSA, EC or Ed25519.",
            PemError::OtherKey => "The client certificate for this key is missing.",
        }
        .into(),
        FieldError::StartOutOfRange { max_days } => format!("Enter a time in the future, at most {max_days} days ahead."),
        FieldError::ScheduledEmergency => "An emergency can't be scheduled. Remove the emergency reason or the start time.".into(),
        FieldError::TooLong { limit } => format!("At most {limit} characters."),
        FieldError::NameMismatch { name } => format!("The name does not match. Type “{name}”."),
        FieldError::NotADuration => "Enter a duration from 1m to 365d, such as 30m, 2h or 7d.".into(),
        FieldError::AlreadyGranted => "You already have these permissions, and they don't expire.".into(),
        FieldError::NotGranted => "You don't have permission there.".into(),
        FieldError::OtherNamespace { only } => format!("On this cluster, Menagerie manages only the namespace {only}."),
        FieldError::NoNode { fit } => node::fit(fit),
        FieldError::TooFewTopologyDomains { members, available, zones } => node::anti_affinity(*members, Some(*available), *zones),
        FieldError::LeftBehind { namespace, objects } => format!(
            "An earlier ensemble of this name left {}. Choose another name, or delete them with their data: {}",
            super::count(objects.len() as u64, "object", "objects"),
            delete_command(namespace, objects)
        ),
        FieldError::VolumesRetained { volumes } => format!(
            "A deleted ensemble of this name left {}. Choose another name, or reuse or delete them on the page Other objects.",
            super::count(*volumes, "volume", "volumes")
        ),
        FieldError::RetainedSizeMismatch { members: Some(members) } => {
            format!("The kept volumes need {}.", super::count(*members, "member", "members"))
        }
        FieldError::RetainedSizeMismatch { members: None } => "The kept volumes are incomplete and can't be reused.".into(),
        FieldError::RetainedDriverMismatch => "The kept volumes were written by servers that are run another way.".into(),
        FieldError::Taken { by } => format!("{by} already has this name. Choose another."),
    }
}

fn setting_error(field: Field, cause: &SettingError) -> String {
    match field {
        Field::Setting(key) => (CONFIGURE.error)(key, cause),
        _ => String::new(),
    }
}

pub const fn size_error(error: SizeError) -> &'static str {
    match error {
        SizeError::NotANumber => "Not a valid number of voters. Choose 1, 3, 5, 7 or 9.",
        SizeError::TooFew => "An ensemble has at least 1 voter. Choose 1, 3, 5, 7 or 9.",
        SizeError::TooMany => "More than 9 voters make writes slower, not safer. Choose 1, 3, 5, 7 or 9.",
        SizeError::Even => "An even number tolerates no more failures than one voter less. Choose 1, 3, 5, 7 or 9.",
        SizeError::Same => "Already that size.",
    }
}

const fn example(field: Field) -> &'static str {
    match field {
        Field::Cpu | Field::Pod(PodKey::Cpu) => "500m or 2",
        _ => "512Mi or 10Gi",
    }
}
