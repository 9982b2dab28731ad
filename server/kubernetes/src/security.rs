//! Gives Menagerie's own ensembles TLS and SASL.
//!
//! The pod template holds the whole configuration, so a repair that restores a template restores it
//! too. Passwords and keys are in Secrets that are never modified, and that Kubernetes deletes with
//! the ensemble's ConfigMap.

mod authority;
mod certificate;
pub(crate) mod dependency;
pub(crate) mod template;

use k8s_openapi::{
    api::{
        apps::v1::StatefulSet,
        core::v1::{ConfigMap, Secret},
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::{Api, api::Patch};
use menagerie_model::{
    EnsembleName, Timestamp, Uid,
    actions::security::SecurityFact,
    ensemble::security::{Generation, MENAGERIE_USER, Security, SecurityState, TLS_PORT},
    plan::DiffLine,
};
use secrecy::SecretString;
use serde_json::json;

use self::dependency::Dependency;
use crate::{
    Cluster, WriteError,
    bundle::config_map::{SCRIPT_KEY, add_launcher},
    driver::{
        pod_template::read::{CONTAINER, is_effective},
        stateful_set::patch::on_delete_strategy,
    },
    mark,
    owned::Parent,
    write::{patch_params, with_timeout},
};

pub use self::dependency::MANAGE_CERTIFICATES;

/// Parts of `zoo.cfg` keys and of the server's variables that show a configuration by someone else.
const TLS_SIGNS: [&str; 4] = ["secureClientPort", "sslQuorum", "ssl.keyStore", "portUnification"];
const SASL_SIGNS: [&str; 6] = [
    "SASL_USERS",
    "QUORUM_USERS",
    "auth.login.config",
    "quorum.auth.",
    "enforce.auth.",
    "sessionRequireClientSASLAuth",
];

/// An ensemble's StatefulSet and ConfigMap, just fetched from the API server.
pub struct LiveSecurity {
    /// The ensemble's UID.
    pub uid: Uid,
    /// The template's configuration, or `None` if it is unreadable.
    pub security: Option<Security>,
    /// Whether new pods get this template, and Kubernetes replaces none by itself.
    pub is_effective: bool,
    parent: Parent,
    set: StatefulSet,
    config_map: ConfigMap,
}

/// Reads the configuration of a template or pod. Returns `None` if it is unreadable.
pub(crate) fn from_metadata(meta: Option<&ObjectMeta>) -> Option<Security> {
    let annotation = meta.and_then(|meta| meta.annotations.as_ref()?.get(mark::SECURITY));
    match annotation {
        Some(text) => serde_json::from_str(text).ok(),
        None => Some(Security::default()),
    }
}

impl LiveSecurity {
    pub fn title(&self) -> String {
        format!("StatefulSet {}", self.parent.ensemble.name)
    }

    /// Returns the headless Service, whose name is part of each member's.
    pub fn headless_service(&self) -> &str {
        &self.parent.headless_service
    }

    /// Lists what in the ensemble's objects stands in the way of `target`.
    pub fn obstacles(&self, target: &Security) -> Vec<SecurityFact> {
        let settings =
            self.file("zoo.cfg").lines().filter(|line| !line.trim_start().starts_with('#'));
        let containers = self
            .set
            .spec
            .iter()
            .flat_map(|spec| &spec.template.spec)
            .flat_map(|pod| &pod.containers);
        let variables = containers
            .filter(|container| container.name == CONTAINER)
            .flat_map(|server| server.env.iter().flatten());
        let variables =
            variables.filter(|variable| !template::VARIABLES.contains(&variable.name.as_str()));
        let texts: Vec<&str> = settings
            .chain(variables.flat_map(|variable| {
                [&variable.name, variable.value.as_deref().unwrap_or_default()]
            }))
            .collect();
        let tls_signs: &[&str] = if target.tls.is_some() { &TLS_SIGNS } else { &[] };
        let sasl_signs: &[&str] = if target.has_sasl() { &SASL_SIGNS } else { &[] };
        let foreign = tls_signs
            .iter()
            .chain(sasl_signs)
            .find(|sign| texts.iter().any(|text| text.contains(**sign)));
        let mut facts = Vec::new();
        if let Some(sign) = foreign {
            facts.push(SecurityFact::ConfiguredElsewhere {
                setting: sign.trim_end_matches('.').into(),
            });
        }
        if add_launcher(self.file(SCRIPT_KEY)).is_none() {
            facts.push(SecurityFact::StartScriptUnknown);
        }
        let opens_port = target.tls.is_some()
            && self.security.as_ref().is_some_and(|current| current.tls.is_none());
        if opens_port && mark::is_adopted(&self.set.metadata) {
            facts.push(SecurityFact::ForeignPolicy);
        }
        facts
    }

    /// Describes the writes of each round, for review. Contains no secrets.
    pub fn writes(
        &self,
        state: &SecurityState,
        rounds: &[Security],
    ) -> Vec<Vec<(String, Vec<DiffLine>)>> {
        let ensemble = &self.parent.ensemble;
        let title = |kind: &str, name: &str| format!("{kind} {}/{name}", ensemble.namespace);
        let mut existing: Vec<Dependency> = state.all().flat_map(Dependency::all_of).collect();
        let mut previous = &state.template;
        let mut writes = Vec::new();
        for round in rounds {
            let new: Vec<Dependency> = Dependency::all_of(round)
                .into_iter()
                .filter(|needed| !existing.contains(needed))
                .collect();
            let mut objects: Vec<_> =
                new.iter().flat_map(|dependency| dependency.describe(&self.parent)).collect();
            if previous.is_default() && !round.is_default() {
                objects.push((
                    title("ConfigMap", &self.parent.config_map_name()),
                    launcher_diff(self.file(SCRIPT_KEY)),
                ));
            }
            objects.push((
                title("StatefulSet", &ensemble.name),
                template::diff(&ensemble.name, previous, round),
            ));
            writes.push(objects);
            existing.extend(new);
            previous = round;
        }
        writes
    }

    fn file(&self, key: &str) -> &str {
        self.config_map.data.as_ref().and_then(|data| data.get(key)).map_or("", String::as_str)
    }
}

fn launcher_diff(script: &str) -> Vec<DiffLine> {
    let patched = add_launcher(script).unwrap_or_default();
    let removed = lines_only_in(script, &patched).map(DiffLine::Removed);
    let classes = template::CLASSES.iter().map(|(name, ..)| format!("{name}.class, {name}.java"));
    let added = lines_only_in(&patched, script).chain(classes).map(DiffLine::Added);
    removed.chain(added).collect()
}

fn lines_only_in(script: &str, other: &str) -> impl Iterator<Item = String> {
    script
        .lines()
        .filter(|line| !other.lines().any(|other| other == *line))
        .map(|line| format!("{SCRIPT_KEY}: {}", line.trim()))
}

impl Cluster {
    /// Fetches the objects that hold an ensemble's configuration. Returns `None` if one is missing
    /// or isn't Menagerie's.
    pub async fn fetch_security(
        &self,
        name: &EnsembleName,
        now: Timestamp,
    ) -> Result<Option<LiveSecurity>, WriteError> {
        let Some((set, config_map)) = self.fetch_own_objects(name).await? else { return Ok(None) };
        let Some(spec) = &set.spec else { return Ok(None) };
        Ok(Some(LiveSecurity {
            uid: self.ensemble_uid(set.metadata.uid.as_deref().unwrap_or_default()),
            security: from_metadata(spec.template.metadata.as_ref()),
            is_effective: is_effective(&set),
            parent: Parent::new(self, name, &set, &config_map, now),
            set,
            config_map,
        }))
    }

    /// Creates what members need in order to start with `next`, and leaves alone what `state` uses
    /// already.
    ///
    /// A password that nothing uses is generated again, so that an interrupted removal can't bring
    /// a revoked one back.
    pub async fn prepare_security(
        &self,
        live: &LiveSecurity,
        state: &SecurityState,
        next: &Security,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let in_use: Vec<Dependency> =
            state.all().chain(&live.security).flat_map(Dependency::all_of).collect();
        for dependency in Dependency::all_of(next).iter().filter(|needed| !in_use.contains(needed))
        {
            if !dry_run && dependency.is_password() {
                self.delete_dependency(&live.parent, dependency).await?;
            }
            self.create_dependency(&live.parent, dependency, dry_run).await?;
        }
        if next.tls.is_some() {
            self.admit_port(&live.parent.ensemble, TLS_PORT, dry_run).await?;
        }
        if next.is_default() { Ok(()) } else { self.write_launcher(live, dry_run).await }
    }

    /// Adds the launcher to the ConfigMap. Members whose template doesn't name it start as before.
    async fn write_launcher(&self, live: &LiveSecurity, dry_run: bool) -> Result<(), WriteError> {
        let name = live.parent.config_map_name();
        let object = format!("ConfigMap {name}");
        let Some(script) = add_launcher(live.file(SCRIPT_KEY)) else {
            let message = format!("{SCRIPT_KEY} starts the server in an unknown way");
            return Err(WriteError::Refused { object, message });
        };
        let mut patch = json!({
            "metadata": {"resourceVersion": live.config_map.metadata.resource_version},
            "data": {SCRIPT_KEY: script},
        });
        template::add_classes(&mut patch);
        let maps: Api<ConfigMap> =
            Api::namespaced(self.client.clone(), &live.parent.ensemble.namespace);
        with_timeout(
            object,
            maps.patch_metadata(&name, &patch_params(dry_run), &Patch::Merge(&patch)),
        )
        .await
        .map(drop)
    }

    /// Writes `next` to the pod template if the resource version still matches.
    pub async fn write_security(
        &self,
        live: &LiveSecurity,
        next: &Security,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let name = &live.parent.ensemble;
        let mut pod_template = json!(live.set.spec.as_ref().map(|spec| &spec.template));
        template::apply(&mut pod_template, &name.name, next);
        let patch = json!({
            "metadata": {"resourceVersion": live.set.metadata.resource_version},
            "spec": {"updateStrategy": on_delete_strategy(), "template": pod_template},
        });
        let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), &name.namespace);
        with_timeout(
            live.title(),
            sets.patch_metadata(&name.name, &patch_params(dry_run), &Patch::Merge(&patch)),
        )
        .await
        .map(drop)
    }

    /// Deletes what only the `earlier` configurations use, and not those of `state`.
    pub async fn delete_unused_security(
        &self,
        live: &LiveSecurity,
        state: &SecurityState,
        earlier: &[Security],
    ) -> Result<(), WriteError> {
        let mut skipped: Vec<Dependency> =
            state.all().chain(&live.security).flat_map(Dependency::all_of).collect();
        for dependency in earlier.iter().flat_map(Dependency::all_of) {
            if skipped.contains(&dependency) {
                continue;
            }
            self.delete_dependency(&live.parent, &dependency).await?;
            // This Secret shows whose retained volumes are, and a takeover reuses it. So it comes
            // back, with an unused password.
            if dependency == Dependency::SuperPassword(Generation::FIRST) {
                self.create_dependency(&live.parent, &dependency, false).await?;
            }
            skipped.push(dependency);
        }
        Ok(())
    }

    /// Reads a SASL password of a user, or Menagerie's own.
    pub async fn read_sasl_password(
        &self,
        name: &EnsembleName,
        user: &str,
        generation: Generation,
    ) -> Result<SecretString, WriteError> {
        let (secret, key) = match user {
            MENAGERIE_USER => (dependency::internal_secret(&name.name, generation), MENAGERIE_USER),
            _ => (generation.secret(&name.name, user), dependency::PASSWORD_KEY),
        };
        self.read_secret_key(&name.namespace, &secret, key).await
    }

    pub(crate) async fn read_secret_key(
        &self,
        namespace: &str,
        secret: &str,
        key: &str,
    ) -> Result<SecretString, WriteError> {
        let secrets: Api<Secret> = Api::namespaced(self.client.clone(), namespace);
        let object = format!("Secret {secret}");
        let existing = with_timeout(object.clone(), secrets.get(secret)).await?;
        let text = existing
            .data
            .and_then(|mut data| data.remove(key))
            .and_then(|bytes| String::from_utf8(bytes.0).ok());
        text.map(SecretString::from).ok_or_else(|| WriteError::Refused {
            object,
            message: format!("it has no key `{key}` with text"),
        })
    }
}
