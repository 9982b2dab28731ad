//! Requests to change an ensemble's TLS and SASL, and what their plans report.
//! `docs/ensembles/security.md` describes the procedure.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::{
    ensemble::security::{
        CertificateSource, Enforcement, Generation, Overlap, SUPER_USER, Security, Tls,
    },
    tenants::is_tenant_user,
};

/// The limit on an ensemble's SASL users. Each password is one more Secret that every member
/// mounts.
pub const MAX_USERS: u16 = 100;

/// A validated request. Whatever it leaves out stays as it is, so an empty one finishes an
/// unfinished change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SecurityChange {
    pub tls: Option<TlsChoice>,
    pub allows_plaintext: Option<bool>,
    pub member_sasl: Option<bool>,
    pub requires_sasl: Option<bool>,
    pub add_users: Vec<String>,
    pub remove_users: Vec<String>,
    /// The users that get a second, new password.
    pub rotate: Vec<String>,
    /// The users whose older password ends.
    pub retire: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TlsChoice {
    Off,
    On(CertificateSource),
}

impl SecurityChange {
    /// Returns the configuration that this change asks for, or why there is none.
    pub fn apply_to(&self, current: &Security) -> Result<Security, SecurityFact> {
        let mut target = current.completed();
        match &self.tls {
            Some(TlsChoice::Off) => target.tls = None,
            Some(TlsChoice::On(source)) => {
                let certificates = Overlap::only(source.clone());
                target.tls = Some(Tls {
                    certificates,
                    members: Enforcement::Required,
                    allows_plaintext: current.allows_plaintext(),
                });
            }
            None => {}
        }
        match (&mut target.tls, self.allows_plaintext) {
            (Some(tls), Some(is_allowed)) => tls.allows_plaintext = is_allowed,
            (None, Some(false)) => return Err(SecurityFact::PlaintextNeeded),
            _ => {}
        }
        if let Some(is_on) = self.member_sasl {
            target.member_sasl = if is_on { Enforcement::Required } else { Enforcement::Off };
        }
        target.requires_sasl = self.requires_sasl.unwrap_or(current.requires_sasl);
        self.change_users(current, &mut target)?;
        // An ensemble can have tenants' logins without being isolated. Only requiring SASL or
        // adding such a login isolates it, because an unrelated change, such as a rotation, must
        // not lock out the clients that don't use SASL.
        let begins_sharing = self.requires_sasl == Some(true)
            || self
                .add_users
                .iter()
                .any(|user| is_tenant_user(user) && !current.users.contains_key(user));
        target.is_shared = target.has_tenant_logins() && (current.is_shared || begins_sharing);
        if target.is_shared && self.requires_sasl == Some(false) {
            return Err(SecurityFact::TenantsNeedIsolation);
        }
        target.requires_sasl |= target.is_shared;
        match target.users.len() {
            0 if target.requires_sasl => Err(SecurityFact::NoUsers),
            count if count > MAX_USERS.into() => {
                Err(SecurityFact::TooManyUsers { limit: MAX_USERS })
            }
            _ => Ok(target),
        }
    }

    /// Returns whether a client or a peer that `current` refuses could connect afterwards, or could
    /// do so under a new identity.
    pub fn widens_access(&self, current: &Security) -> bool {
        // A new password goes to those who could read the old one.
        let Self {
            tls,
            allows_plaintext,
            member_sasl,
            requires_sasl,
            add_users,
            remove_users: _,
            rotate: _,
            retire: _,
        } = self;
        let changes_trust = match (tls, current.certificate_source()) {
            (None, _)
            | (Some(TlsChoice::Off | TlsChoice::On(CertificateSource::Menagerie)), None) => false,
            (Some(TlsChoice::Off), Some(_)) => true,
            (Some(TlsChoice::On(source)), trusted) => Some(source) != trusted,
        };
        changes_trust
            || (*allows_plaintext == Some(true) && !current.allows_plaintext())
            || (*member_sasl == Some(false) && current.member_sasl != Enforcement::Off)
            || (*requires_sasl == Some(false) && current.requires_sasl)
            || add_users.iter().any(|user| !current.users.contains_key(user))
    }

    fn change_users(&self, current: &Security, target: &mut Security) -> Result<(), SecurityFact> {
        target.users.retain(|user, _| !self.remove_users.contains(user));
        for user in &self.add_users {
            target.users.entry(user.clone()).or_default();
        }
        for user in &self.retire {
            passwords_of(target, user)?.other = None;
        }
        // Completing an interrupted rotation has issued the new password already.
        let is_rotating = current.super_user.current != target.super_user.current;
        for user in self.rotate.iter().filter(|user| !(is_rotating && *user == SUPER_USER)) {
            let passwords = passwords_of(target, user)?;
            let next =
                if passwords.other.is_none() { passwords.current.0.checked_add(1) } else { None };
            let next = next.ok_or_else(|| SecurityFact::RetireFirst { user: user.clone() })?;
            *passwords = Overlap { current: Generation(next), other: Some(passwords.current) };
        }
        Ok(())
    }
}

fn passwords_of<'a>(
    security: &'a mut Security,
    user: &str,
) -> Result<&'a mut Overlap<Generation>, SecurityFact> {
    if user == SUPER_USER {
        return Ok(&mut security.super_user);
    }
    security.users.get_mut(user).ok_or_else(|| SecurityFact::UnknownUser { user: user.to_owned() })
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "phase", rename_all = "snake_case")]
pub enum SecurityStep {
    /// Create the passwords and certificates that `to` needs, and write it to the template, which
    /// must have `from`.
    BeginRound { number: u8, of: u8, from: Box<Security>, to: Box<Security> },
    /// Set the ACLs of `/` and `/zookeeper/quota` in a shared ensemble, so that tenants can't
    /// create children there.
    CloseRoot,
    /// Delete the passwords and certificates that only these configurations use.
    CleanUp { earlier: Vec<Security> },
    /// Keep the old and a new password in a Secret, write one of them to the `Middleware`, and wait
    /// for what its operator does.
    WritePassword { restores: bool },
    /// Delete that Secret.
    EndRotation,
}

/// The result of one guard of a change to TLS or SASL.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SecurityFact {
    /// The ensemble isn't one of Menagerie's own.
    Unsupported,
    /// The annotation is damaged, or from a later release.
    Unreadable,
    NoChange,
    Rounds {
        count: u8,
    },
    /// Without TLS, the plaintext port is the only one.
    PlaintextNeeded,
    /// SASL would be required of clients that have no user.
    NoUsers,
    TooManyUsers {
        limit: u16,
    },
    UnknownUser {
        user: String,
    },
    /// The user has two valid passwords already.
    RetireFirst {
        user: String,
    },
    /// The Secret of this tenant may still have the password that would be retired.
    TenantSecretOutdated {
        tenant: String,
    },
    /// The change would stop a shared ensemble from requiring SASL or from enforcing quotas.
    TenantsNeedIsolation,
    /// Connected clients can't have moved to something that the ensemble doesn't offer yet.
    ClientsCannotHaveMoved,
    PlaintextCloses,
    TlsPortCloses,
    SaslBecomesRequired,
    /// These logins are no longer accepted.
    PasswordsEnd {
        logins: Vec<String>,
    },
    AuthorityChanges,
    /// Any certificate of a shared CA would let its holder join as a member.
    SharedAuthority,
    /// A NetworkPolicy that Menagerie doesn't own may close the TLS port.
    ForeignPolicy,
    StartScriptUnknown,
    /// The ensemble has TLS or SASL settings that Menagerie didn't write.
    ConfiguredElsewhere {
        setting: String,
    },
    NoCertManager,
    Certificate {
        secret: String,
        problem: CertificateProblem,
    },
    /// Clients that verify host names would reject the certificate at these addresses.
    NamesMissing {
        names: Vec<String>,
    },
    /// OpenSaola's package has a parameter for one user's password, and for nothing else.
    PlatformOnly,
    /// These members didn't accept the password in the `Middleware`, so a new one couldn't be
    /// verified.
    PasswordNotAccepted {
        pods: Vec<String>,
    },
    /// Each member accepts only one password at a time.
    NoOverlap,
    /// No member serves with the password of an unfinished rotation, so the previous one is
    /// restored.
    RestoresPassword,
    FinishRotationFirst,
}

/// Why members couldn't use the certificate in a Secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CertificateProblem {
    /// It doesn't exist, or has no `tls.crt`.
    NoSecret,
    /// cert-manager hasn't issued it, and gives this reason.
    NotIssued(String),
    /// This key of the Secret is missing, or isn't PEM.
    Missing(String),
    /// The private key is neither RSA nor ECDSA, or belongs to another certificate.
    WrongKey,
    NotValidNow,
    /// `ca.crt` didn't issue it.
    Untrusted,
    /// Its extended key usage lacks server or client authentication.
    WrongUsage,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "camelCase")]
#[strum(serialize_all = "camelCase", const_into_str)]
pub enum SecurityField {
    Tls,
    TlsName,
    Plaintext,
    MemberSasl,
    RequireSasl,
    AddUsers,
    RemoveUsers,
    Rotate,
    Retire,
}

impl TlsChoice {
    /// Returns the value of the field `tls`.
    pub fn key(&self) -> String {
        match self {
            Self::Off => "off".into(),
            Self::On(source) => source.to_string(),
        }
    }
}

/// Returns the only change that the package has a parameter for.
pub fn rotation() -> SecurityChange {
    SecurityChange { rotate: vec![SUPER_USER.into()], ..SecurityChange::default() }
}

/// Returns the name of the Secret that holds both passwords during a rotation.
pub fn rotation_secret(middleware: &str) -> String {
    format!("{middleware}-password-rotation")
}
