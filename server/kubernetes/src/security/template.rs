//! Renders a [`Security`] into a pod template: variables for `Launcher.java`, one volume with the
//! credentials, and the TLS port.

use base64::{Engine as _, engine::general_purpose::STANDARD};
use menagerie_model::{
    ensemble::security::{
        CertificateSource, Enforcement, Generation, MENAGERIE_USER, SUPER_USER, Security, TLS_PORT,
    },
    plan::DiffLine,
};
use serde_json::{Value, json};

use super::{
    authority::member_key_secret,
    dependency::{MEMBERS_KEY, PASSWORD_KEY, internal_secret},
};
use crate::{bundle::secret::DIGEST_KEY, driver::pod_template::read::CONTAINER, mark};

/// The variables that exist only with TLS or SASL.
pub(super) const VARIABLES: [&str; 6] = [
    "LAUNCHER",
    "SECURITY_DIR",
    "SECURITY_SETTINGS",
    "MEMBER_LOGIN",
    "OTHER_SUPER_DIGEST",
    "HAS_TENANTS",
];
const VOLUME: &str = "menagerie-security";
const DIRECTORY: &str = "/menagerie-security";
const PORT_NAME: &str = "secure-client";

/// Each name, source and class. Compiled with
/// `javac --release 8 -g:none -cp 'ZOOKEEPER/lib/*' *.java`.
pub(super) const CLASSES: [(&str, &str, &[u8]); 3] = [
    ("Launcher", include_str!("Launcher.java"), include_bytes!("Launcher.class")),
    ("KeyStores", include_str!("KeyStores.java"), include_bytes!("KeyStores.class")),
    ("SuperDigests", include_str!("SuperDigests.java"), include_bytes!("SuperDigests.class")),
];

/// Adds the launcher to a ConfigMap or a patch of one. Members don't read the sources, which
/// document the classes.
pub(crate) fn add_classes(config_map: &mut Value) {
    for (name, source, class) in CLASSES {
        config_map["data"][format!("{name}.java")] = json!(source);
        config_map["binaryData"][format!("{name}.class")] = json!(STANDARD.encode(class));
    }
}

/// Replaces the template's configuration. The result is meant for a merge patch, in which a null
/// annotation is a removed one.
pub(crate) fn apply(template: &mut Value, ensemble: &str, security: &Security) {
    template["metadata"]["annotations"][mark::SECURITY] =
        json!((!security.is_default()).then(|| json!(security).to_string()));
    let sources = volume_sources(ensemble, security);
    let volume =
        (!sources.is_empty()).then(|| json!({"name": VOLUME, "projected": {"sources": sources}}));
    let mount =
        volume.as_ref().map(|_| json!({"name": VOLUME, "mountPath": DIRECTORY, "readOnly": true}));
    replace_named(&mut template["spec"]["volumes"], &[VOLUME], volume);
    let mut containers = template["spec"]["containers"].as_array_mut().into_iter().flatten();
    let Some(server) = containers.find(|container| container["name"] == CONTAINER) else { return };
    replace_named(&mut server["volumeMounts"], &[VOLUME], mount);
    replace_named(
        &mut server["ports"],
        &[PORT_NAME],
        security.tls.as_ref().map(|_| json!({"name": PORT_NAME, "containerPort": TLS_PORT})),
    );
    replace_named(&mut server["env"], &VARIABLES, variables(ensemble, security));
    for variable in server["env"]
        .as_array_mut()
        .into_iter()
        .flatten()
        .filter(|variable| variable["name"] == "SUPER_DIGEST")
    {
        variable["valueFrom"] = super_digest(ensemble, security.super_user.current);
    }
}

fn replace_named(list: &mut Value, names: &[&str], entries: impl IntoIterator<Item = Value>) {
    let others = list
        .as_array()
        .into_iter()
        .flatten()
        .filter(|entry| !names.iter().any(|name| entry["name"] == *name));
    *list = others.cloned().chain(entries).collect();
}

fn variables(ensemble: &str, security: &Security) -> Vec<Value> {
    if security.is_default() {
        return Vec::new();
    }
    let [launcher, directory, settings_name, member, other_digest, has_tenants] = VARIABLES;
    let settings: String =
        settings(security).iter().flat_map(|line| [line.as_str(), "\n"]).collect();
    let mut variables = vec![
        json!({"name": launcher, "value": "Launcher"}),
        json!({"name": directory, "value": DIRECTORY}),
        json!({"name": settings_name, "value": settings}),
        json!({"name": member, "value": member_login(security.super_user.current)}),
    ];
    if security.is_shared {
        variables.push(json!({"name": has_tenants, "value": "true"}));
    }
    if let Some(other) = security.super_user.other {
        variables.push(json!({"name": other_digest, "valueFrom": super_digest(ensemble, other)}));
    }
    variables
}

fn super_digest(ensemble: &str, generation: Generation) -> Value {
    json!({"secretKeyRef": {"name": generation.secret(ensemble, SUPER_USER), "key": DIGEST_KEY}})
}

fn member_login(generation: Generation) -> String {
    format!("member-{}", generation.0)
}

/// Returns the lines that the launcher appends to `zoo.cfg`.
fn settings(security: &Security) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let mut set = |key: &str, value: &dyn std::fmt::Display| lines.push(format!("{key}={value}"));
    if let Some(tls) = &security.tls {
        set("serverCnxnFactory", &"org.apache.zookeeper.server.NettyServerCnxnFactory");
        set("secureClientPort", &TLS_PORT);
        set("ssl.clientAuth", &"want");
        // Some releases otherwise accept only TLS 1.3, and Kafka offers only 1.2 by default.
        set("ssl.enabledProtocols", &"TLSv1.3,TLSv1.2");
        set("client.certReload", &true);
        set("sslQuorum", &(tls.members >= Enforcement::Used));
        set("portUnification", &(tls.members < Enforcement::Required));
        set("sslQuorumReloadCertFiles", &true);
        // It needs a reverse lookup of the peer, which for a pod returns any of its Services, or
        // nothing yet.
        set("ssl.quorum.hostnameVerification", &false);
        if !tls.allows_plaintext {
            // The probes still use the port.
            set("clientPortAddress", &"127.0.0.1");
        }
    }
    if security.has_sasl() {
        // FIPS mode refuses DIGEST-MD5.
        set("fips-mode", &false);
    }
    if security.member_sasl != Enforcement::Off {
        set("quorum.auth.enableSasl", &true);
        set("quorum.auth.learnerRequireSasl", &(security.member_sasl >= Enforcement::Used));
        set("quorum.auth.serverRequireSasl", &(security.member_sasl == Enforcement::Required));
    }
    if security.has_client_sasl() {
        set("authProvider.sasl", &"org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
        // These two map the login `app@2` to the ID `app`.
        set("security.auth_to_local", &"RULE:[1:$1]");
        set("kerberos.removeRealmFromPrincipal", &true);
        set("sessionRequireClientSASLAuth", &security.requires_sasl);
    }
    if security.is_shared {
        set("enforceQuota", &true);
    }
    if security.super_user.other.is_some() {
        set("authProvider.superDigests", &"SuperDigests");
    }
    lines
}

/// One key of a Secret or ConfigMap, and its file in the volume.
struct Mounted {
    /// The field of a volume projection: `secret` or `configMap`.
    kind: &'static str,
    object: String,
    key: &'static str,
    path: String,
}

impl Mounted {
    const fn secret(object: String, key: &'static str, path: String) -> Self {
        Self { kind: "secret", object, key, path }
    }

    fn certificate(
        ensemble: &str,
        source: &CertificateSource,
        key: &'static str,
        path: &str,
    ) -> Self {
        let kind = if *source == CertificateSource::Menagerie { "configMap" } else { "secret" };
        Self { kind, object: source.object_name(ensemble), key, path: path.into() }
    }

    fn into_volume_source(self) -> Value {
        json!({self.kind: {"name": self.object, "items": [{"key": self.key, "path": self.path}]}})
    }
}

fn mounted_files(ensemble: &str, security: &Security) -> Vec<Mounted> {
    let mut files = Vec::new();
    if let Some(tls) = &security.tls {
        let source = &tls.certificates.current;
        let key_secret = if *source == CertificateSource::Menagerie {
            member_key_secret(ensemble)
        } else {
            source.object_name(ensemble)
        };
        files.push(Mounted::secret(key_secret, "tls.key", "tls.key".into()));
        files.extend(
            ["tls.crt", "ca.crt"].map(|key| Mounted::certificate(ensemble, source, key, key)),
        );
        if let Some(other) = &tls.certificates.other {
            files.push(Mounted::certificate(ensemble, other, "ca.crt", "other-ca.crt"));
        }
    }
    for (user, generation) in security.passwords() {
        let path = format!("users/{}", generation.login(user));
        files.push(Mounted::secret(generation.secret(ensemble, user), PASSWORD_KEY, path));
    }
    for &generation in security.super_user.all() {
        let secret = internal_secret(ensemble, generation);
        if security.has_client_sasl() {
            let path = format!("users/{}", generation.login(MENAGERIE_USER));
            files.push(Mounted::secret(secret.clone(), MENAGERIE_USER, path));
        }
        if security.member_sasl != Enforcement::Off {
            let path = format!("members/{}", member_login(generation));
            files.push(Mounted::secret(secret, MEMBERS_KEY, path));
        }
    }
    files
}

fn volume_sources(ensemble: &str, security: &Security) -> Vec<Value> {
    mounted_files(ensemble, security).into_iter().map(Mounted::into_volume_source).collect()
}

/// Describes how the template changes between two configurations.
pub(super) fn diff(ensemble: &str, from: &Security, to: &Security) -> Vec<DiffLine> {
    let before = describe(ensemble, from);
    let after = describe(ensemble, to);
    let removed = before.iter().filter(|line| !after.contains(line)).cloned();
    let added = after.iter().filter(|line| !before.contains(line)).cloned();
    removed.map(DiffLine::Removed).chain(added.map(DiffLine::Added)).collect()
}

fn describe(ensemble: &str, security: &Security) -> Vec<String> {
    let mut lines = settings(security);
    for file in mounted_files(ensemble, security) {
        lines.push(format!("{}: {} {}", file.path, file.kind, file.object));
    }
    let super_secret = security.super_user.current.secret(ensemble, SUPER_USER);
    lines.push(format!("SUPER_DIGEST: secret {super_secret}"));
    lines
}

#[cfg(test)]
mod tests {
    use menagerie_view::actions::security::form::SecurityForm;

    use super::*;

    #[test]
    fn client_port_accepts_tls_1_2() {
        let form = SecurityForm { tls: "menagerie".into(), ..SecurityForm::default() };
        let security = form.to_change().unwrap().apply_to(&Security::default()).unwrap();
        assert!(settings(&security).contains(&"ssl.enabledProtocols=TLSv1.3,TLSv1.2".to_owned()));
    }

    #[test]
    fn turning_everything_off_restores_the_template() {
        let server = json!({
            "name": CONTAINER,
            "env": [
                {"name": "SUPER_DIGEST", "valueFrom": super_digest("zk", Generation::FIRST)},
                {"name": "TZ", "value": "UTC"},
            ],
            "ports": [{"containerPort": 2181}],
            "volumeMounts": [{"name": "data"}],
        });
        let original = json!({
            "metadata": {"annotations": {mark::SECURITY: null}},
            "spec": {"containers": [{"name": "sidecar"}, server], "volumes": [{"name": "config"}]},
        });
        let form = SecurityForm {
            tls: "menagerie".into(),
            add_users: "app".into(),
            rotate: "app super".into(),
            ..SecurityForm::default()
        };
        let security = form.to_change().unwrap().apply_to(&Security::default()).unwrap();

        let mut template = original.clone();
        apply(&mut template, "zk", &security);
        let text = template.to_string();
        assert!(
            ["users/app@2", "users/menagerie@2", "zk-super-2", "zk-certificates"]
                .iter()
                .all(|part| text.contains(part)),
            "{text}"
        );
        apply(&mut template, "zk", &Security::default());
        assert_eq!(template, original);
    }
}
