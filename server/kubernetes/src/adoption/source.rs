//! Reads the configuration with which the original image starts its server.

use std::collections::BTreeMap;

use k8s_openapi::api::core::v1::EnvVar;
use menagerie_core::observed::Directories;
use menagerie_model::actions::adoption::{AdoptionFact, ImageFamily, Refusal};

use super::settings::{self, Settings};
use crate::{
    custom::HEAP_VAR,
    flags,
    image_config::{
        family::{self, Traits},
        pod::OriginalPod,
        read_config_file,
        script::{IDENTITY_VARS, Script},
    },
};

/// Variables that only matter to the original's scripts and command-line client.
const IGNORED_VARS: [&str; 10] = [
    "BITNAMI_DEBUG",
    "ALLOW_ANONYMOUS_LOGIN",
    "ALLOW_EMPTY_PASSWORD",
    "POD_NAME",
    "MYID_OFFSET",
    "ZOO_HC_TIMEOUT",
    "ZOO_LOG_DIR",
    "ZOO_CLIENT_USER",
    "ZOO_CLIENT_PASSWORD",
    "ZOO_CLIENT_PASSWORD_FILE",
];
/// Bitnami's variables for SASL, each with its name in `adopted.sh`.
const CLIENT_AUTH_VARS: [(&str, &str); 2] =
    [("ZOO_SERVER_USERS", "SASL_USERS"), ("ZOO_SERVER_PASSWORDS", "SASL_PASSWORDS")];
const QUORUM_AUTH_VARS: [(&str, &str); 4] = [
    ("ZOO_QUORUM_SERVER_USERS", "QUORUM_USERS"),
    ("ZOO_QUORUM_SERVER_PASSWORDS", "QUORUM_PASSWORDS"),
    ("ZOO_QUORUM_LEARNER_USER", "LEARNER_USER"),
    ("ZOO_QUORUM_LEARNER_PASSWORD", "LEARNER_PASSWORD"),
];

pub(super) struct Source {
    pub family: ImageFamily,
    pub directories: Directories,
    pub settings: Settings,
    pub jvm_flags: Vec<String>,
    pub heap_mb: u32,
    /// The variables that the new container gets.
    pub variables: Vec<EnvVar>,
    pub script: Script,
    /// The mounted files that settings and flags name.
    pub needed_files: Vec<String>,
    pub carried_over: Vec<String>,
    pub left_behind: Vec<String>,
}

impl Source {
    pub fn read(pod: &OriginalPod) -> Result<Self, AdoptionFact> {
        let family = family::recognize(pod).ok_or_else(|| {
            Refusal::UnknownImage.of(pod.server.image.as_deref().unwrap_or_default())
        })?;
        let traits = family::traits(family);
        let script = Script::read(pod, traits);
        let file = read_config_file(pod, family)?;
        let mut reader =
            Reader { unread: pod.variables()?, settings: Settings::new(), carried: Vec::new() };
        reader.read_settings(family)?;
        if let Some(text) = file {
            // Both entrypoints leave an existing file alone, and Bitnami's then sets up no SASL
            // users either.
            reader.settings = settings::parse(text)?;
            reader.carried.clear();
        }
        let (heap_mb, jvm_flags) = reader.read_jvm(family, file.is_some())?;
        let left_behind = reader.read_rest(traits)?;

        let mut directory = |key: &str| {
            reader.settings.remove(key).map(|path| path.trim_end_matches('/').to_owned())
        };
        let data = directory("dataDir").ok_or_else(|| Refusal::Unreadable.of("dataDir"))?;
        let log = directory("dataLogDir").unwrap_or_else(|| data.clone());
        script.check(traits, &[&data, &log, &format!("{data}/myid")])?;
        if file.is_none() && !script.runs_entrypoint {
            return Err(Refusal::Unreadable.of(format!("{}/zoo.cfg", traits.config_dir)));
        }
        let files = reader.carried.iter().filter(|variable| variable.name.ends_with("_FILE"));
        Ok(Self {
            family,
            directories: Directories { data, log },
            settings: reader.settings,
            jvm_flags,
            heap_mb,
            script,
            needed_files: files.filter_map(|variable| variable.value.clone()).collect(),
            carried_over: vec![format!("-Xmx{heap_mb}m")],
            variables: reader.carried,
            left_behind,
        })
    }
}

/// Takes variables one by one, so that the ones that nothing has read remain.
struct Reader {
    unread: BTreeMap<String, EnvVar>,
    settings: Settings,
    carried: Vec<EnvVar>,
}

impl Reader {
    /// Takes a variable's value. As in the images, an empty one counts as unset.
    fn take(&mut self, name: &str) -> Result<Option<String>, AdoptionFact> {
        let Some(variable) = self.unread.remove(name) else { return Ok(None) };
        let value = variable.value.unwrap_or_default();
        if variable.value_from.is_some() || value.contains("$(") {
            return Err(Refusal::Unreadable.of(name));
        }
        match value.trim() {
            "" => Ok(None),
            value => Ok(Some(value.to_owned())),
        }
    }

    fn take_switch(&mut self, name: &str) -> Result<Option<bool>, AdoptionFact> {
        Ok(self
            .take(name)?
            .map(|value| ["1", "yes", "true"].contains(&value.to_ascii_lowercase().as_str())))
    }

    fn take_heap(&mut self, name: &str) -> Result<Option<u32>, AdoptionFact> {
        self.take(name)?
            .map(|value| value.parse().map_err(|_| Refusal::Unsupported.of(name)))
            .transpose()
    }

    fn set(&mut self, key: &str, value: &str) {
        self.settings.insert(key.to_owned(), value.to_owned());
    }

    fn read_settings(&mut self, family: ImageFamily) -> Result<(), AdoptionFact> {
        let traits = family::traits(family);
        traits.fixed.iter().for_each(|(key, value)| self.set(key, value));
        for (name, key, default) in traits.settings {
            match self.take(name)? {
                Some(value) => self.set(key, &value),
                None if !default.is_empty() => self.set(key, default),
                None => {}
            }
        }
        match family {
            ImageFamily::Official => {
                let extra = self.take(flags::EXTRA_CONFIG_VAR)?.unwrap_or_default();
                self.settings.extend(settings::parse(&extra.replace(char::is_whitespace, "\n"))?);
                Ok(())
            }
            ImageFamily::Bitnami => self.read_bitnami(),
            ImageFamily::Confluent => Ok(()),
        }
    }

    fn read_bitnami(&mut self) -> Result<(), AdoptionFact> {
        for name in ["ZOO_TLS_CLIENT_ENABLE", "ZOO_TLS_QUORUM_ENABLE"] {
            if self.take_switch(name)? == Some(true) {
                return Err(Refusal::Tls.of(name));
            }
        }
        for (name, key) in [
            ("ZOO_RECONFIG_ENABLED", "reconfigEnabled"),
            ("ZOO_ENABLE_ADMIN_SERVER", "admin.enableServer"),
            ("ZOO_FIPS_MODE", "fips-mode"),
        ] {
            if let Some(is_on) = self.take_switch(name)? {
                self.set(key, &is_on.to_string());
            }
        }
        let metrics_port = self.take("ZOO_PROMETHEUS_METRICS_PORT_NUMBER")?;
        if self.take_switch("ZOO_ENABLE_PROMETHEUS_METRICS")? == Some(true) {
            self.set(
                "metricsProvider.className",
                "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
            );
            self.set("metricsProvider.httpPort", metrics_port.as_deref().unwrap_or("7000"));
        }
        let has_client_sasl = self.carry_credentials("ZOO_ENABLE_AUTH", &CLIENT_AUTH_VARS)?;
        if has_client_sasl {
            self.set(
                "authProvider.1",
                "org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
            );
        }
        let has_member_sasl =
            self.carry_credentials("ZOO_ENABLE_QUORUM_AUTH", &QUORUM_AUTH_VARS)?;
        if has_member_sasl {
            for key in ["enableSasl", "learnerRequireSasl", "serverRequireSasl"] {
                self.set(&format!("quorum.auth.{key}"), "true");
            }
        }
        if has_client_sasl || has_member_sasl {
            // The default forbids DIGEST-MD5: between members from 3.9.4 on, and for clients after
            // 3.9.5.
            self.set("fips-mode", "false");
        }
        let suffixes: Vec<String> = self
            .unread
            .keys()
            .filter_map(|name| name.strip_prefix("ZOO_CFG_"))
            .map(str::to_owned)
            .collect();
        for suffix in suffixes {
            if let Some(value) = self.take(&format!("ZOO_CFG_{suffix}"))? {
                self.set(&suffix.replace('_', "."), &value);
            }
        }
        Ok(())
    }

    /// Renames the variables with users and passwords if `switch` is on, and returns whether it is.
    /// They keep referring to their Secrets.
    fn carry_credentials(
        &mut self,
        switch: &str,
        names: &[(&str, &str)],
    ) -> Result<bool, AdoptionFact> {
        let is_on = self.take_switch(switch)? == Some(true);
        for (old, new) in names {
            let mut rename = |suffix: &str| {
                Some(EnvVar {
                    name: format!("{new}{suffix}"),
                    ..self.unread.remove(&format!("{old}{suffix}"))?
                })
            };
            let file = if old.contains("PASSWORD") { rename("_FILE") } else { None };
            let variable = file.or(rename("")).filter(|variable| {
                !variable.value.as_ref().is_some_and(|value| value.contains("$("))
            });
            if is_on {
                self.carried.push(variable.ok_or_else(|| Refusal::Unreadable.of(*old))?);
            }
        }
        Ok(is_on)
    }

    /// Returns the heap in MiB, and all JVM flags.
    fn read_jvm(
        &mut self,
        family: ImageFamily,
        has_config_file: bool,
    ) -> Result<(u32, Vec<String>), AdoptionFact> {
        let traits = family::traits(family);
        let mut jvm_flags = Vec::new();
        if family == ImageFamily::Confluent
            && let Some(port) = self.take("KAFKA_JMX_PORT")?
        {
            // The chart's exporter connects to it.
            let is_open = !self.unread.contains_key("KAFKA_JMX_OPTS");
            let open: &[&str] = if is_open { &["authenticate=false", "ssl=false"] } else { &[] };
            let options = open
                .iter()
                .map(ToString::to_string)
                .chain([format!("port={port}"), format!("rmi.port={port}")]);
            jvm_flags
                .extend(options.map(|option| format!("-Dcom.sun.management.jmxremote.{option}")));
        }
        for name in traits.flag_vars {
            let value = self.take(name)?.unwrap_or_default();
            let hides_heap =
                *name == "KAFKA_HEAP_OPTS" && !value.is_empty() && !value.contains("-Xmx");
            if hides_heap || value.contains(['"', '\'', '\\', '$']) {
                return Err(Refusal::Unsupported.of(*name));
            }
            jvm_flags.extend(value.split_whitespace().map(str::to_owned));
        }
        let from_flags = jvm_flags
            .iter()
            .rev()
            .find_map(|flag| flags::parse_heap(flag))
            .and_then(flags::parse_mib);
        let mut heap_mb = from_flags.or(self.take_heap(HEAP_VAR)?);
        if family == ImageFamily::Bitnami {
            let size = self.take_heap("ZOO_HEAP_SIZE")?;
            if has_config_file {
                // Bitnami's image then sets no heap, which leaves the default of `zkServer.sh`.
                heap_mb = heap_mb.or(Some(family::traits(ImageFamily::Official).heap_mb));
            } else if jvm_flags
                .iter()
                .filter(|flag| flag.starts_with("-Xms") || flag.starts_with("-Xmx"))
                .count()
                < 2
            {
                // It appends its own heap size, unless the flags have both `-Xms` and `-Xmx`.
                heap_mb = size;
            }
        }
        Ok((heap_mb.unwrap_or(traits.heap_mb), jvm_flags))
    }

    /// Carries over the log level and the locale, and returns the names of the variables that mean
    /// nothing to the server.
    fn read_rest(&mut self, traits: &Traits) -> Result<Vec<String>, AdoptionFact> {
        if let Some(level) = self.take(traits.log_level_var)? {
            let value = level.split(',').next().map(str::to_ascii_uppercase);
            self.carried.push(EnvVar { name: "LOG_LEVEL".into(), value, value_from: None });
        }
        self.carried.extend(
            ["TZ", "LANG", "LC_ALL"].into_iter().filter_map(|name| self.unread.remove(name)),
        );
        self.unread.retain(|name, _| {
            !IGNORED_VARS.iter().chain(&IDENTITY_VARS).any(|ignored| ignored == name)
        });
        match self.unread.keys().find(|name| {
            name.starts_with(traits.prefix)
                || ["CLASSPATH", "BASH_ENV", "EXTRA_ARGS"].contains(&name.as_str())
        }) {
            Some(name) if name.contains("SSL") || name.contains("SECURE") => {
                Err(Refusal::Tls.of(name))
            }
            Some(name) => Err(Refusal::Unsupported.of(name)),
            None => Ok(self.unread.keys().map(|name| format!("env {name}")).collect()),
        }
    }
}
