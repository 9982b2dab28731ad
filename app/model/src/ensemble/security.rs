//! The TLS and SASL configuration of Menagerie's own ensembles, and the rounds of restarts that
//! lead from one to another.
//!
//! A pod template and each of its pods carry one [`Security`]. It names Secrets, and holds none.
//!
//! # Invariants
//!
//! - The members of two consecutive rounds can connect to each other, in both directions.

mod rounds;

use std::{collections::BTreeMap, fmt};

use serde::{Deserialize, Serialize};

use crate::tenants::is_tenant_user;

/// The client port that speaks TLS.
pub const TLS_PORT: u16 = 2281;
/// The name under which the passwords of the super-user, Menagerie and the members are rotated
/// together.
pub const SUPER_USER: &str = "super";
/// The SASL user as which Menagerie connects where SASL is required. It has no rights of its own.
pub const MENAGERIE_USER: &str = "menagerie";

/// How one member encrypts and authenticates. The default is neither.
///
/// Unknown fields are an error, so that a replica never overwrites what a later release has
/// configured.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Security {
    pub tls: Option<Tls>,
    /// SASL between members.
    pub member_sasl: Enforcement,
    /// The clients' SASL users.
    pub users: BTreeMap<String, Overlap<Generation>>,
    /// Whether clients without SASL are refused.
    pub requires_sasl: bool,
    /// Also the generation of Menagerie's and the members' SASL passwords.
    pub super_user: Overlap<Generation>,
    /// Whether the member keeps tenants apart: it enforces quotas, and has no client addresses in
    /// its server list. Implies `requires_sasl`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_shared: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Tls {
    /// The source of the member's certificate, and a second one whose CA it trusts too.
    pub certificates: Overlap<CertificateSource>,
    /// TLS between members. Never `Off`.
    pub members: Enforcement,
    /// Whether the plaintext client port is reachable from outside the pod.
    pub allows_plaintext: bool,
}

/// How far a member applies a protocol to its peers. Neighbouring levels can connect to each other.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(rename_all = "snake_case")]
pub enum Enforcement {
    #[default]
    Off,
    /// It accepts the protocol, but connects without it.
    Accepted,
    /// It connects with the protocol, but also accepts peers without it.
    Used,
    Required,
}

/// A credential in use, and another that is accepted too.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Overlap<T> {
    pub current: T,
    pub other: Option<T>,
}

/// Numbers the passwords of one user, from one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Generation(pub u16);

/// Where the members' certificate comes from.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CertificateSource {
    /// A CA that Menagerie creates for this ensemble.
    Menagerie,
    Secret(String),
    /// A cert-manager `Issuer`.
    Issuer(String),
    ClusterIssuer(String),
}

/// The configurations that an ensemble's template and pods have.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SecurityState {
    pub template: Security,
    /// By pod name.
    pub pods: BTreeMap<String, Security>,
    /// Whether one of them couldn't be parsed, and has the default in its place.
    pub is_unreadable: bool,
}

impl Security {
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    pub fn allows_plaintext(&self) -> bool {
        self.tls.as_ref().is_none_or(|tls| tls.allows_plaintext)
    }

    pub fn member_tls(&self) -> Enforcement {
        self.tls.as_ref().map_or(Enforcement::Off, |tls| tls.members)
    }

    pub fn has_client_sasl(&self) -> bool {
        self.requires_sasl || !self.users.is_empty()
    }

    pub fn has_tenant_logins(&self) -> bool {
        self.users.keys().any(|user| is_tenant_user(user))
    }

    pub fn has_sasl(&self) -> bool {
        self.has_client_sasl() || self.member_sasl != Enforcement::Off
    }

    /// Returns the source of the certificate that the member presents.
    pub fn certificate_source(&self) -> Option<&CertificateSource> {
        self.tls.as_ref().map(|tls| &tls.certificates.current)
    }

    /// Returns every source whose CA the member trusts.
    pub fn trusted_sources(&self) -> impl Iterator<Item = &CertificateSource> {
        self.tls.iter().flat_map(|tls| tls.certificates.all())
    }

    /// Returns each valid password of the clients' users.
    pub fn passwords(&self) -> impl Iterator<Item = (&str, Generation)> {
        self.users.iter().flat_map(|(user, passwords)| {
            passwords.all().map(move |generation| (user.as_str(), *generation))
        })
    }
}

impl<T: PartialEq> Overlap<T> {
    pub const fn only(current: T) -> Self {
        Self { current, other: None }
    }

    pub fn all(&self) -> impl Iterator<Item = &T> {
        [&self.current].into_iter().chain(&self.other)
    }

    pub fn accepts(&self, value: &T) -> bool {
        self.all().any(|accepted| accepted == value)
    }
}

impl Generation {
    pub const FIRST: Self = Self(1);

    /// Returns the SASL user name that goes with this password.
    ///
    /// DIGEST-MD5 allows one password per name. Members drop the suffix as they would a Kerberos
    /// realm, so ACLs see only `user`.
    pub fn login(self, user: &str) -> String {
        if self == Self::FIRST { user.to_owned() } else { format!("{user}@{}", self.0) }
    }

    /// Returns the Secret with this password of a user, or of the super-user.
    pub fn secret(self, ensemble: &str, user: &str) -> String {
        match (user, self) {
            (SUPER_USER, Self::FIRST) => format!("{ensemble}-super"),
            (SUPER_USER, _) => format!("{ensemble}-super-{}", self.0),
            _ => format!("{ensemble}-user-{user}-{}", self.0),
        }
    }
}

impl Default for Generation {
    fn default() -> Self {
        Self::FIRST
    }
}

impl CertificateSource {
    pub const fn kind(&self) -> &'static str {
        match self {
            Self::Menagerie => "menagerie",
            Self::Secret(_) => "secret",
            Self::Issuer(_) => "issuer",
            Self::ClusterIssuer(_) => "cluster-issuer",
        }
    }

    /// Returns the name of the Secret or issuer.
    pub fn name(&self) -> Option<&str> {
        match self {
            Self::Menagerie => None,
            Self::Secret(name) | Self::Issuer(name) | Self::ClusterIssuer(name) => Some(name),
        }
    }

    /// Returns the object with the keys `tls.crt` and `ca.crt`: a ConfigMap for Menagerie's CA, and
    /// otherwise a Secret.
    pub fn object_name(&self, ensemble: &str) -> String {
        match self {
            Self::Menagerie => format!("{ensemble}-certificates"),
            Self::Secret(name) => name.clone(),
            Self::Issuer(name) | Self::ClusterIssuer(name) => {
                format!("{ensemble}-{}-{name}", self.kind())
            }
        }
    }

    /// Returns a command that saves the CA's certificate as `ca.pem`.
    pub fn ca_command(&self, namespace: &str, ensemble: &str) -> String {
        let (kind, decode) =
            if *self == Self::Menagerie { ("configmap", "") } else { ("secret", " | base64 -d") };
        format!(
            r"kubectl -n {namespace} get {kind} {} -o jsonpath='{{.data.ca\.crt}}'{decode} >ca.pem",
            self.object_name(ensemble)
        )
    }
}

/// Formats the source as forms and REST accept it: `menagerie` or `secret/NAME`, for example.
impl fmt::Display for CertificateSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.name() {
            Some(name) => write!(f, "{}/{name}", self.kind()),
            None => f.write_str(self.kind()),
        }
    }
}

impl SecurityState {
    /// Returns the template's configuration, then those of the pods.
    pub fn all(&self) -> impl Iterator<Item = &Security> {
        [&self.template].into_iter().chain(self.pods.values())
    }

    /// Returns the newest password of a user that every member accepts.
    pub fn usable_password(&self, user: &str) -> Option<Generation> {
        let is_everywhere = |generation: &Generation| {
            self.all().all(|security| {
                security.users.get(user).is_some_and(|known| known.accepts(generation))
            })
        };
        self.template.users.get(user)?.all().copied().find(is_everywhere)
    }

    /// Returns whether the template and every pod keep tenants apart.
    pub fn is_shared(&self) -> bool {
        self.all().all(|security| security.is_shared)
    }

    /// Returns whether a change was left unfinished, within a round or between two.
    pub fn is_unfinished(&self) -> bool {
        let target = self.template.completed();
        self.all().any(|security| *security != target)
    }
}

/// Returns the Service that leads to [`TLS_PORT`].
pub fn tls_service(ensemble: &str) -> String {
    format!("{ensemble}-tls")
}
