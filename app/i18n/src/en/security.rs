use menagerie_model::{
    actions::security::{CertificateProblem, SecurityFact, SecurityField, SecurityStep},
    ensemble::security::CertificateSource,
};

use super::count;
use crate::security::SecurityMessages;

pub const SECURITY: SecurityMessages = SecurityMessages {
    label,
    hint: |field| match field {
        SecurityField::Tls => "For clients on port 2281, and between members.",
        SecurityField::TlsName => "In the ensemble's namespace. A Secret needs tls.crt, tls.key and ca.crt.",
        SecurityField::Plaintext => "Close it once every client uses TLS.",
        SecurityField::MemberSasl => "Keeps other pods from joining as a member.",
        SecurityField::RequireSasl => "Require it once every client has a user.",
        _ => "Names separated by commas. Each gets a generated password in a Secret.",
    },
    choice: |field, value| match (field, value) {
        (_, "") => "As the preset",
        (SecurityField::Tls, "menagerie") => "A CA that Menagerie creates",
        (SecurityField::Tls, "secret") => "A certificate in a Secret",
        (SecurityField::Tls, "issuer") => "A cert-manager Issuer",
        (SecurityField::Tls, "cluster-issuer") => "A cert-manager ClusterIssuer",
        (SecurityField::Plaintext, "yes") => "Open",
        (SecurityField::Plaintext, _) => "Closed",
        (SecurityField::RequireSasl, "yes") => "Required",
        (SecurityField::RequireSasl, _) => "Optional",
        (_, "yes") => "On",
        _ => "Off",
    },
    encryption: "Encryption",
    authentication: "Authentication",
    unfinished: "A change is unfinished.",
    unfinished_note: "The members work together as they are. Finish the change, or choose other values below.",
    finish: "Finish the change",
    expiry: |source, at| match source {
        CertificateSource::Menagerie => format!("The certificate expires at {at}. Menagerie renews it four months earlier."),
        CertificateSource::Secret(name) => {
            format!("The certificate expires at {at}. Update the Secret {name} earlier; no restart is needed.")
        }
        _ => format!("The certificate expires at {at}. cert-manager renews it; no restart is needed."),
    },
    plaintext_clients: "Clients without TLS",
    no_plaintext_clients: "No client is connected to the plaintext port now. Clients that connect only at times, such as jobs, may still need it.",
    unknown_clients: |members| format!("The clients of {members} are unknown."),
    all_clients: "All clients",
    client_columns: ["Client", "Sessions"],
    users: "Users and passwords",
    users_note: "both passwords work until you retire the old one",
    user_columns: ["User", "Login and Secret", "Actions"],
    super_user_note: "With Menagerie's and the members' passwords",
    old_password: "old",
    rotate: "Rotate",
    retire: "Retire old password",
    remove: "Remove",
    platform_user: |user| format!("SASL user {user}"),
    platform_login: |is_accepted| match is_accepted {
        Some(true) => "A member has just accepted the password in the Middleware.",
        Some(false) => {
            "A member has just refused the password in the Middleware. Only the operator that comes with the package sets up SASL."
        }
        None => "No member answered, so it is unknown whether the password in the Middleware works.",
    },
    default_password: "The password is the package's public default.",
    read_password: "Menagerie never shows a password. To read it:",
    use_password: "To have Menagerie sign in as this user, add a super-user credential for exactly this ensemble under Access.",
    unfinished_rotation: "If a member serves with the new password, the others get it too. Otherwise the previous one is restored.",
};

pub const fn label(field: SecurityField) -> &'static str {
    match field {
        SecurityField::Tls => "TLS",
        SecurityField::TlsName => "Name of the Secret or issuer",
        SecurityField::Plaintext => "Plaintext port 2181",
        SecurityField::MemberSasl => "SASL between members",
        SecurityField::RequireSasl => "SASL for clients",
        SecurityField::AddUsers => "New SASL users",
        SecurityField::RemoveUsers => "Users to remove",
        SecurityField::Rotate => "Passwords to rotate",
        SecurityField::Retire => "Passwords to retire",
    }
}

pub fn step(step: &SecurityStep) -> String {
    match step {
        SecurityStep::BeginRound { number, of, .. } => format!("Round {number} of {of}: write the pod template"),
        SecurityStep::CleanUp { .. } => "Delete unused passwords and certificates".into(),
        SecurityStep::WritePassword { restores: false } => "Write the new password to the Middleware".into(),
        SecurityStep::WritePassword { restores: true } => "Restore the previous password in the Middleware".into(),
        SecurityStep::EndRotation => "Delete the Secret with both passwords".into(),
    }
}

pub const fn step_note(step: &SecurityStep) -> &'static str {
    match step {
        SecurityStep::BeginRound { .. } => {
            "Creates the passwords and certificates that it needs. Old and new members can connect to each other."
        }
        SecurityStep::CleanUp { .. } => "Only objects created by Menagerie.",
        SecurityStep::WritePassword { .. } => {
            "The operator may replace the pods itself. Members that then accept the password aren't restarted."
        }
        SecurityStep::EndRotation => "Once every member has accepted a login.",
    }
}

pub fn guard(fact: &SecurityFact) -> String {
    match fact {
        SecurityFact::Unsupported => "Menagerie sets up TLS and SASL only for its own ensembles.".into(),
        SecurityFact::Unreadable => "The annotation menagerie.dev/security is unreadable.".into(),
        SecurityFact::NoChange => "No changes.".into(),
        SecurityFact::Rounds { count: rounds } => format!("The change takes {} of restarts.", count(*rounds, "round", "rounds")),
        SecurityFact::PlaintextNeeded => "Without TLS, the plaintext port must stay open.".into(),
        SecurityFact::NoUsers => "SASL can be required only while there is a user.".into(),
        SecurityFact::TooManyUsers { limit } => format!("An ensemble can have at most {limit} users."),
        SecurityFact::UnknownUser { user } => format!("There is no user {user}."),
        SecurityFact::RetireFirst { user } => format!("{user} has two passwords already."),
        SecurityFact::ClientsCannotHaveMoved => "Every connected client would be locked out.".into(),
        SecurityFact::PlaintextCloses => "Clients that still use the plaintext port lose their sessions.".into(),
        SecurityFact::TlsPortCloses => "Clients that use TLS lose their sessions.".into(),
        SecurityFact::SaslBecomesRequired => "Clients without SASL lose their sessions.".into(),
        SecurityFact::PasswordsEnd { logins } => format!("These logins stop working: {}.", logins.join(", ")),
        SecurityFact::AuthorityChanges => "The members get a certificate from another source.".into(),
        SecurityFact::SharedAuthority => "Any certificate from this CA is enough to join as a member.".into(),
        SecurityFact::ForeignPolicy => "A NetworkPolicy from before the adoption can block port 2281.".into(),
        SecurityFact::StartScriptUnknown => "The start script is missing, or starts the server in an unknown way.".into(),
        SecurityFact::ConfiguredElsewhere { setting } => format!("The ensemble has TLS or SASL settings of its own: {setting}."),
        SecurityFact::NoCertManager => "cert-manager isn't installed in this cluster.".into(),
        SecurityFact::Certificate { secret, problem } => match problem {
            CertificateProblem::NoSecret => format!("There is no Secret {secret} with a tls.crt."),
            CertificateProblem::NotIssued(message) => format!("cert-manager hasn't issued the certificate {secret}: “{message}”"),
            CertificateProblem::Missing(key) => format!("The Secret {secret} has no usable {key}."),
            CertificateProblem::WrongKey => format!("The key in the Secret {secret} doesn't fit its certificate."),
            CertificateProblem::NotValidNow => format!("The certificate in the Secret {secret} has expired, or isn't valid yet."),
            CertificateProblem::Untrusted => format!("The certificate in the Secret {secret} wasn't issued by its ca.crt."),
            CertificateProblem::WrongUsage => format!("The certificate in the Secret {secret} isn't for both servers and clients."),
        },
        SecurityFact::NamesMissing { names } => format!("The certificate doesn't name {}.", names.join(" or ")),
        SecurityFact::PlatformOnly => "OpenSaola's package has a parameter only for the password of its one user.".into(),
        SecurityFact::PasswordNotAccepted { pods } => format!("The password in the Middleware wasn't accepted by {}.", pods.join(", ")),
        SecurityFact::NoOverlap => "The old password stops working on each member as it restarts.".into(),
        SecurityFact::RestoresPassword => "No member serves with the new password, so the previous one is restored.".into(),
        SecurityFact::FinishRotationFirst => "An earlier rotation is unfinished.".into(),
    }
}

pub const fn guard_note(fact: &SecurityFact) -> &'static str {
    match fact {
        SecurityFact::Unsupported => "Adopt a plain or Helm-made StatefulSet first. For an operator's ensemble, change its own object.",
        SecurityFact::Unreadable => "A later release of Menagerie may have written it. Use that release.",
        SecurityFact::Rounds { .. } => "Each restarts the leader last. After an abort you can finish or reverse the change.",
        SecurityFact::RetireFirst { .. } => "Move its clients to the newer password, and retire the old one first.",
        SecurityFact::ClientsCannotHaveMoved => "First turn on TLS or add the users. Move the clients, and then make this change.",
        SecurityFact::PlaintextCloses => "The Security page lists those that are connected now.",
        SecurityFact::SaslBecomesRequired => "Members don't report which clients use SASL. Digest and certificates don't count.",
        SecurityFact::PasswordsEnd { .. } => "Their Secrets are deleted at the end. Clients that still use them lose their sessions.",
        SecurityFact::AuthorityChanges => "If its CA differs, clients must trust both CAs before you start.",
        SecurityFact::SharedAuthority => "Members don't check each other's host names. Turn on SASL between members too.",
        SecurityFact::ForeignPolicy => "Admit the clients and Menagerie to that port before you close the plaintext port.",
        SecurityFact::ConfiguredElsewhere { .. } => "They stay in effect, and Menagerie doesn't combine them with its own.",
        SecurityFact::Certificate { problem: CertificateProblem::NoSecret, .. } => {
            "Create it in the ensemble's namespace. If cert-manager issues it, see the status of the Certificate with that name."
        }
        SecurityFact::Certificate { problem: CertificateProblem::NotIssued(_), .. } => {
            "Check the issuer, and the CertificateRequest that has this name."
        }
        SecurityFact::Certificate { problem: CertificateProblem::WrongUsage, .. } => {
            "Members also present it to each other, so its extended key usage needs serverAuth and clientAuth."
        }
        SecurityFact::Certificate { .. } => "It needs X.509 v3 certificates and an unencrypted RSA or ECDSA key, all as PEM.",
        SecurityFact::NamesMissing { .. } => "Clients that check host names must connect by a name that it has.",
        SecurityFact::PlatformOnly => {
            "TLS, further users and two valid passwords at once would need changes to the platform's closed operator."
        }
        SecurityFact::PasswordNotAccepted { .. } => {
            "Only the operator that comes with the package sets up SASL. If the password was changed by hand, restart the members first."
        }
        SecurityFact::NoOverlap => {
            "The package has only one password. Clients that sign in as this user can lose their sessions, and need the new one."
        }
        SecurityFact::FinishRotationFirst => "Finish it on the Security page, or with a change that has no fields.",
        _ => "",
    }
}
