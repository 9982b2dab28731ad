use menagerie_model::{
    access::{PemFault, TlsFault, Verb},
    action::{
        create::{Field, FieldFault, platform::PlatformLack},
        pod_template::PodKey,
        setting::SettingFault,
        size::SizeFault,
    },
    error::AppError,
    name::LabelFault,
    znode::{MAX_PATH_BYTES, MAX_PATH_DEPTH, PathFault},
};
use menagerie_routes::Returned;

use super::{
    super::problem::{Problems, Said},
    backups,
    configure::CONFIGURE,
    guard::GUARDS,
    node, operator, package_fault,
    pod_template::POD_TEMPLATE,
    publish,
    znode_change::{self, ZNODE_CHANGE},
};
use crate::time::Span;

pub const PROBLEMS: Problems = Problems {
    of,
    returned,
    sign_in: "Sign in",
    try_again: "Try again",
    see_operation: "See the running operation",
    open_parent: "Open its parent",
    request: "Request",
    fault,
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
        Field::Account => "Account",
        Field::Group => "Group",
        Field::Kind => "Kind",
        Field::Role => "Role",
        Field::Scope => "Scope",
        Field::Days => "Days",
        Field::Password => "Password",
        Field::Certificates => "Certificates",
        Field::UsedFor => "Used for",
        Field::Rule => "Rule",
        Field::Labels => "Labels",
        Field::Limit => "Limit",
        Field::Seconds => "Seconds",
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
        Field::Pod(key) => (POD_TEMPLATE.label)(key),
    },
};

fn of(error: &AppError) -> Said {
    let (what, so) = said(error);
    Said { what, so }
}

/// Describes a rejected form from the error kind in the URL. Further details are on the page that the user was redirected to.
fn returned(returned: &Returned) -> Option<Said> {
    let number = |text: &str| text.parse().unwrap_or(0);
    let both = |what: &str, so: &str| Some(Said { what: what.into(), so: so.into() });
    let error = match returned.problem.as_str() {
        "" => return None,
        "sign_in_refused" => AppError::SignInRefused { tries_left: number(&returned.tries).try_into().unwrap_or(0) },
        "sign_in_slowed" => AppError::SignInSlowed { wait_s: number(&returned.wait) },
        "sign_in_insecure" => AppError::SignInInsecure,
        "nobody_yet" => AppError::NobodyYet,
        "company_fails" => AppError::CompanyFails,
        "company_refused" => AppError::CompanyRefused { said: returned.said.clone() },
        "sign_in_forgotten" => AppError::SignInForgotten,
        "account_disabled" => AppError::AccountDisabled,
        "token_refused" => AppError::TokenRefused,
        "plan_outdated" => AppError::PlanOutdated,
        "busy" => {
            return both("Not started: another operation is running on this ensemble.", "Wait until it has finished.");
        }
        "not_now" => AppError::NotNow,
        "cannot_record" => AppError::CannotRecord,
        "internal" => AppError::Internal { request_id: returned.request.clone() },
        "signed_out" => AppError::SignedOut,
        "blocked" => return both("Blocked by a failed check.", "See the checks below."),
        "invalid" => {
            if let Some((field, fault)) = returned.invalid() {
                return Some(of(&AppError::Invalid { field, fault }));
            }
            return both("The form is incomplete.", "Enter a reason of at most 500 characters, and correct the marked fields.");
        }
        "forbidden" => return both("You don't have permission to do this.", "Ask an administrator for a role that allows it."),
        "last_admin" => AppError::LastAdmin,
        "wrong_password" => AppError::WrongPassword,
        "platform_refused" => AppError::PlatformRefused { said: returned.said.clone() },
        "kubernetes_refused" => AppError::KubernetesRefused { said: returned.said.clone() },
        "operator_blocked" | "no_operator" => {
            return both("This can't be done to the operator now.", "Its state has changed. Reload the page.");
        }
        "package_blocked" | "package_faults" | "no_package" | "no_cluster" => {
            return both("This can't be done to the package now.", "Its state has changed. Reload the page.");
        }
        "too_large" => AppError::TooLarge,
        "backup_blocked" => returned.backup().map_or(AppError::BadRequest, |obstacle| AppError::BackupBlocked { obstacle }),
        "znode_blocked" => match returned.znode() {
            Some((path, obstacle)) => AppError::ZnodeBlocked { path, obstacle },
            None => AppError::BadRequest,
        },
        "no_account" => AppError::NoAccount,
        "no_such_grant" => AppError::NoSuchGrant,
        "cluster_silent" => {
            return both("The cluster does not respond.", "Its API server can't be reached. Other clusters are not affected.");
        }
        "no_ensemble" => return both("The ensemble no longer exists.", "It was deleted after the plan was made."),
        _ => AppError::BadRequest,
    };
    Some(of(&error))
}

fn said(error: &AppError) -> (String, String) {
    let both = |what: &str, so: &str| (what.to_owned(), so.to_owned());
    match error {
        AppError::SignedOut => both("You are signed out.", "Your session has ended. Sign in to continue."),
        AppError::SignInRefused { tries_left } => (
            "Wrong name or password.".into(),
            match tries_left {
                0 => "Wait before you try again.".into(),
                1 => "1 attempt left.".into(),
                n => format!("{n} attempts left."),
            },
        ),
        AppError::SignInSlowed { wait_s } => {
            ("Too many attempts.".into(), format!("Wait {}, then try again.", (super::time::TIME.span)(Span::of(i64::from(*wait_s)))))
        }
        AppError::Forbidden { verb } => {
            (format!("You don't have permission to {}.", verb_word(*verb)), "Ask an administrator for a role that allows it.".into())
        }
        AppError::SignInInsecure => both(
            "Signing in requires HTTPS.",
            "Browsers don't keep the session over plain HTTP. Open Menagerie by https://, or by `kubectl port-forward` on localhost. For a trial without TLS, set session.secure_cookie = false.",
        ),
        AppError::CompanyFails => both(
            "Company sign-in is not working at the moment.",
            "See Menagerie's log for the reason. Accounts with a password can still sign in.",
        ),
        AppError::CompanyRefused { said } => ("Sign-in refused.".into(), said.clone()),
        AppError::SignInForgotten => both("The sign-in expired or was started in another browser.", "Sign in again."),
        AppError::AccountDisabled => both("This account is disabled.", "An administrator can enable it."),
        AppError::NobodyYet => both(
            "There are no accounts yet.",
            "Create the first administrator with the link in Menagerie's log. It is valid for one day; a restart creates a new one.",
        ),
        AppError::Starting => {
            both("Menagerie is starting.", "Try again in a few seconds. If this persists, its database does not respond.")
        }
        AppError::TokenRefused => both("Invalid token.", "It is unknown, expired or revoked."),
        AppError::NoAccount => both("Account not found.", "Check the address."),
        AppError::NoSuchGrant => both("It no longer exists.", "It has already been removed."),
        AppError::LastAdmin => both("This is the last administrator.", "Make someone else an administrator of everything first."),
        AppError::WrongPassword => both("Wrong password.", "Enter your current password."),
        AppError::NoEnsemble { name } => (
            format!("Ensemble {}/{} not found on {}.", name.namespace, name.name, name.cluster),
            "It may have been deleted; check the address.".into(),
        ),
        AppError::NoOperation { id } => (format!("Operation {id} not found."), "Check the address.".into()),
        AppError::NoCluster { cluster } => (format!("Cluster {cluster} not found."), "Check the address.".into()),
        AppError::NoPackage { package } => (format!("Package {package} not found."), "It may have been removed; check the address.".into()),
        AppError::NoOperator { operator } => {
            (format!("MiddlewareOperator {operator} not found."), "It may have been removed; check the address.".into())
        }
        AppError::PackageFaults { faults } => (
            format!("Not published: {} found.", super::count(faults.len() as u64, "error", "errors")),
            faults.iter().map(|fault| format!("{}: {}", fault.file, package_fault::wrong(&fault.wrong))).collect::<Vec<_>>().join(" "),
        ),
        AppError::ZnodeBlocked { path, obstacle } => znode_change::obstacle(path, *obstacle),
        AppError::BackupBlocked { obstacle } => backups::obstacle(*obstacle),
        AppError::PackageBlocked { obstacle } => ("This can't be done to the package now.".into(), publish::obstacle(obstacle)),
        AppError::OperatorBlocked { obstacle } => ("This can't be done to the operator now.".into(), operator::obstacle(obstacle)),
        AppError::PlatformRefused { said } => ("OpenSaola reported an error.".into(), said.clone()),
        AppError::KubernetesRefused { said } => (
            "Kubernetes rejected the request.".into(),
            format!("{said}. Required roles: deploy/kubernetes/packages.yaml for packages, operators.yaml for operators."),
        ),
        AppError::NoPage => both("Page not found.", "Check the address; the item may have been deleted."),
        AppError::NoZnode { path } => (format!("Znode {path} not found."), "It may have been deleted.".into()),
        AppError::NoObject { object } => {
            (format!("This ensemble has no {object}."), "It may have been deleted or recreated; check the address.".into())
        }
        AppError::PanelForbidden { permission } => (
            "Menagerie lacks permission to read it.".into(),
            format!("Its ServiceAccount needs {permission}; see deploy/kubernetes/read.yaml."),
        ),
        AppError::BadPath { path, fault } => (format!("{path} is not a valid znode path."), path_fault(*fault)),
        AppError::ZnodeDenied { path } => (
            format!("The ACL of {path} doesn't allow Menagerie to read it."),
            "An administrator can add a credential that may, under Access, ZooKeeper credentials.".into(),
        ),
        AppError::Invalid { field, fault: wrong } => (format!("{}: {}", (PROBLEMS.field)(*field), fault(*field, wrong)), String::new()),
        AppError::PlanOutdated => {
            both("Not started: the ensemble changed after this plan was made.", "This is the updated plan. Review and confirm it.")
        }
        AppError::Busy { .. } => both("Not started: another operation is running on this ensemble.", "Wait until it has finished."),
        AppError::Blocked { fact } => ("Blocked by a failed check.".into(), (GUARDS.fact)(fact)),
        AppError::NotNow => both("Too late: the operation has already moved on.", "Its page shows the current step."),
        AppError::CannotRecord => {
            both("The database does not respond.", "Nothing was changed, because changes can't be recorded. You can still view ensembles.")
        }
        AppError::ClusterSilent { cluster } => {
            (format!("{cluster} does not respond."), "Its API server can't be reached. Other clusters are not affected.".into())
        }
        AppError::EnsembleSilent { name } => {
            (format!("No member of {}/{} responds.", name.namespace, name.name), "Its znodes can't be read until one does.".into())
        }
        AppError::EnsembleRefuses { name } => (
            format!("{}/{} requires sign-in, and Menagerie has no credential that it accepts.", name.namespace, name.name),
            "An administrator can add, correct or confirm a credential under Access, ZooKeeper credentials. SASL uses DIGEST-MD5, which releases after 3.9.5 accept only with fips-mode=false.".into(),
        ),
        AppError::EnsembleTls { name, fault } => {
            let name = format!("{}/{}", name.namespace, name.name);
            let what = match fault {
                TlsFault::NoCertificates => format!("{name} accepts only TLS connections."),
                TlsFault::Untrusted => format!("The certificate of {name} is not signed by a CA that Menagerie trusts."),
                TlsFault::Expired => format!("The certificate of {name} has expired or is not valid yet."),
                TlsFault::Refused => format!("{name} rejects Menagerie's client certificate, or requires one."),
            };
            let so = match fault {
                TlsFault::Expired => "Its members need a new one.",
                _ => "An administrator can add TLS certificates under Access, ZooKeeper credentials.",
            };
            (what, so.into())
        }
        AppError::Unreachable => both("Menagerie does not respond.", "This page shows earlier data. Try again in a moment."),
        AppError::BadParameter { name, why } => (format!("Invalid parameter `{name}`."), why.clone()),
        AppError::BadCursor => both("Invalid cursor for this list.", "Start without a cursor, with the same filters."),
        AppError::KeyReused => {
            both("This Idempotency-Key was already used for another request.", "A key belongs to one request for 24 hours.")
        }
        AppError::Changed => both("It has changed in the meantime.", "Reload and review it."),
        AppError::TooFast { wait_s } => ("Too many requests.".into(), format!("Wait {wait_s} s.")),
        AppError::TooManyStreams { most } => {
            (format!("This account already has {most} open event streams."), "Close one of them, or a page, then try again.".into())
        }
        AppError::NoMethod => both("Method not allowed.", "See the Allow header."),
        AppError::NoJson => both("The body must be JSON.", "Send it with the header Content-Type: application/json."),
        AppError::TooLarge => {
            both("The request body is too large.", "The limit is 4 MiB for packages, 3 MB for znodes and 64 KiB for everything else.")
        }
        AppError::NoArchive => both("The body must be an archive.", "Send it with the header Content-Type: application/octet-stream."),
        AppError::BadRequest => both("Invalid request.", "It was not sent by one of Menagerie's forms."),
        AppError::Internal { request_id } => (
            "Internal error.".into(),
            if request_id.is_empty() { "Nothing was changed.".into() } else { format!("See request {request_id} in the log.") },
        ),
    }
}

pub const fn verb_word(verb: Verb) -> &'static str {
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
        Verb::LogRead => "read logs",
    }
}

pub fn path_fault(fault: PathFault) -> String {
    match fault {
        PathFault::NotAbsolute => "It must start with “/”.".into(),
        PathFault::TrailingSlash => "It must not end with “/”.".into(),
        PathFault::EmptyOrRelativePart => "No part of it may be empty, “.” or “..”.".into(),
        PathFault::TooLong => format!("It may have at most {MAX_PATH_DEPTH} levels and {MAX_PATH_BYTES} bytes."),
        PathFault::Character(c) => format!("ZooKeeper refuses the character U+{:04X}.", u32::from(c)),
    }
}

fn fault(field: Field, fault: &FieldFault) -> String {
    match fault {
        FieldFault::Setting(wrong) => setting_fault(field, wrong),
        FieldFault::TooMany { limit } => format!("You have {limit} already, which is the limit. Remove one first."),
        FieldFault::Znode(wrong) => znode_change::fault(wrong),
        FieldFault::Pod(wrong) => (POD_TEMPLATE.fault)(wrong),
        FieldFault::Missing if field == Field::Reason => "Enter a reason; the audit log keeps it.".into(),
        FieldFault::Missing => "Required.".into(),
        FieldFault::Label(LabelFault::Empty) => "Required.".into(),
        FieldFault::Label(LabelFault::TooLong { limit }) => format!("At most {limit} characters."),
        FieldFault::Label(LabelFault::Character(c)) => format!("“{c}” is not allowed; use a–z, 0–9 and “-”."),
        FieldFault::Label(LabelFault::LetterFirst) => "Start with a letter.".into(),
        FieldFault::Label(LabelFault::Edge) => "Start and end with a letter or a digit.".into(),
        FieldFault::NoOperator { .. } => "Its operator is not installed on that cluster.".into(),
        FieldFault::Platform { lacks: PlatformLack::Platform } => "OpenSaola is not installed on that cluster.".into(),
        FieldFault::Platform { lacks: PlatformLack::Package } => {
            "No ZooKeeper package is enabled on that cluster. Publish one first.".into()
        }
        FieldFault::Platform { lacks: PlatformLack::Operator } => {
            "No MiddlewareOperator for ZooKeeper is ready on that cluster. Create one first.".into()
        }
        FieldFault::NotText { value } => {
            format!("OpenSaola would read “{value}” as a number or boolean. Start with a letter, and avoid words like “true” or “no”.")
        }
        FieldFault::NotAnImagePart { value } if field == Field::Repository => {
            format!("“{value}” is not a registry. Enter a host, optionally with a port, e.g. registry.example:443.")
        }
        FieldFault::NotAnImagePart { value } => {
            format!("“{value}” is not a valid project. Use a–z, 0–9, “.”, “_” and “-”, with “/” between parts.")
        }
        FieldFault::NotOffered { value } if value.is_empty() => "Choose one.".into(),
        FieldFault::NotOffered { value } => format!("“{value}” is not available."),
        FieldFault::Members(size) => size_fault(*size).into(),
        FieldFault::NotAQuantity { value } => format!("“{value}” is not a Kubernetes quantity, e.g. {}.", example(field)),
        FieldFault::TooSmall { least } => format!("A member needs at least {least}."),
        FieldFault::HeapTooLarge { most_mb } => format!("The JVM needs memory beyond its heap. Use at most {most_mb} MiB."),
        FieldFault::NotANumber { value } => format!("“{value}” is not a whole number."),
        FieldFault::NotAScope { value } => {
            format!("“{value}” is not a scope. Use *, cluster, cluster/namespace or cluster/namespace/ensemble.")
        }
        FieldFault::NoSuchCluster { value, near: Some(near) } => format!("There is no cluster “{value}”. Did you mean {near}?"),
        FieldFault::NoSuchCluster { value, near: None } => format!("There is no cluster “{value}”."),
        FieldFault::OutOfBounds { least, most } => format!("Between {least} and {most}."),
        FieldFault::TooShort { least } => format!("At least {least} characters."),
        FieldFault::NotASelector => "Write labels like team=orders,tier!=test.".into(),
        FieldFault::NoLimit => "This rule has no number. Leave the limit empty.".into(),
        FieldFault::RuleIsWider => {
            "This rule applies to a whole cluster, or to Menagerie itself. Widen the scope and use no labels.".into()
        }
        FieldFault::NoColon => "“:” is not allowed in a name.".into(),
        FieldFault::WholeEnsembles => "A credential is for whole ensembles. Leave out the path.".into(),
        FieldFault::NoEncryptionKey => "Menagerie has no key to encrypt it with. Set `encryption_key_file` in its configuration.".into(),
        FieldFault::Pem(wrong) => match wrong {
            PemFault::NoAuthority => "The CA's certificate is missing. Paste it as PEM, with its BEGIN and END lines.",
            PemFault::EncryptedKey => "The key has a password. Remove it first, for example with `openssl pkey`.",
            PemFault::BadKey => "The key can't be read. It must be a PEM key of type RSA, EC or Ed25519.",
            PemFault::OtherKey => "The client certificate for this key is missing.",
        }
        .into(),
        FieldFault::TooLong { limit } => format!("At most {limit} characters."),
        FieldFault::NotTheName { name } => format!("The name does not match. Type “{name}”."),
        FieldFault::NotGranted => "You don't have permission there.".into(),
        FieldFault::OtherNamespace { only } => format!("On this cluster, Menagerie manages only the namespace `{only}`."),
        FieldFault::NoNode { fit } => node::fit(fit),
        FieldFault::TooFewPlaces { members, places, zones } => node::places(*members, Some(*places), *zones),
        FieldFault::LeftBehind { namespace, objects } => format!(
            "An earlier ensemble of this name left {}. Choose another name, or delete them with their data: kubectl delete --ignore-not-found -n \
             {namespace} {}",
            super::count(objects.len() as u64, "object", "objects"),
            objects.join(" ")
        ),
        FieldFault::VolumesKept { volumes } => format!(
            "A deleted ensemble of this name left {}. Choose another name, or reuse or delete them on the page Other objects.",
            super::count(*volumes, "volume", "volumes")
        ),
        FieldFault::KeptMembers { members: Some(members) } => {
            format!("The kept volumes need {}.", super::count(*members, "member", "members"))
        }
        FieldFault::KeptMembers { members: None } => "The kept volumes are incomplete and can't be reused.".into(),
        FieldFault::KeptByOthers => "The kept volumes were written by servers that are run another way.".into(),
        FieldFault::Taken { by } => format!("{by} already has this name. Choose another."),
    }
}

fn setting_fault(field: Field, wrong: &SettingFault) -> String {
    match field {
        Field::Setting(key) => (CONFIGURE.fault)(key, wrong),
        _ => String::new(),
    }
}

pub const fn size_fault(fault: SizeFault) -> &'static str {
    match fault {
        SizeFault::NotANumber => "Not a valid number of voters. Choose 1, 3, 5, 7 or 9.",
        SizeFault::TooFew => "An ensemble has at least 1 voter. Choose 1, 3, 5, 7 or 9.",
        SizeFault::TooMany => "More than 9 voters make writes slower, not safer. Choose 1, 3, 5, 7 or 9.",
        SizeFault::Even => "An even number tolerates no more failures than one voter less. Choose 1, 3, 5, 7 or 9.",
        SizeFault::Same => "Already that size.",
    }
}

const fn example(field: Field) -> &'static str {
    match field {
        Field::Cpu | Field::Pod(PodKey::Cpu) => "500m or 2",
        _ => "512Mi or 10Gi",
    }
}
