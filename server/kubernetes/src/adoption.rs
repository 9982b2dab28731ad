//! Converts a StatefulSet that Menagerie didn't create into one of its own.
//!
//! `source` reads how the original starts its server, `settings` and `template` build the
//! equivalent, and `write` moves the StatefulSet through the stages.
//!
//! # Invariants
//!
//! - No file is moved: volumes stay mounted where they are, for the same user.
//! - Whatever could change how the server starts is either understood or refused.
//! - No Secret's data is read, and a refusal names variables and flags without their values.

mod release;
mod settings;
mod source;
mod template;
#[cfg(test)]
mod tests;
mod write;

use k8s_openapi::api::core::v1::Container;
use menagerie_core::observed::Directories;
use menagerie_model::{
    EnsembleName, MyId,
    actions::adoption::{AdoptionFact, PodManagement, Refusal},
    plan::{DiffLine, step::PlannedConversion},
};
use serde_json::Value;
use sha2::{Digest, Sha256};

use self::source::Source;
use crate::{
    Cluster, WriteError,
    bundle::adopted::AdoptedBundle,
    image_config::{
        family,
        pod::{ConfigMaps, OriginalPod},
    },
    template_diff::diff_lines,
};
pub use write::{LiveSet, Transition};

/// The variable with the Service through which members find each other.
pub(crate) const SERVICE_VAR: &str = "HEADLESS_SERVICE";
/// The variable that keeps `reconfigEnabled` off in the first round.
const STATIC_LIST_VAR: &str = "STATIC_SERVER_LIST";
/// The volume with Menagerie's ConfigMap.
const CONFIG_VOLUME: &str = "menagerie-config";
/// The largest size to which an ensemble can be scaled.
const MAX_MEMBERS: MyId = 9;
/// A session's ID has one byte for its server, so higher IDs can collide.
const MAX_SERVER_ID: MyId = 255;

/// The configuration that the running members report.
#[derive(Clone, Debug, Default)]
pub struct Running {
    /// Each server's ID and line in `/zookeeper/config`, by ID. A standalone server has none.
    pub servers: Vec<(MyId, String)>,
    /// Whether that list has a version, which it gets from a leader with `reconfigEnabled`.
    pub is_versioned: bool,
    /// Empty if neither `conf` nor the AdminServer is available.
    pub directories: Vec<Directories>,
}

/// Everything that the first step of an adoption writes.
pub struct Conversion {
    pub facts: Vec<AdoptionFact>,
    pub has_second_round: bool,
    image: String,
    template: Value,
    bundle: AdoptedBundle,
    /// The headless Service, if it doesn't yet publish pods that aren't Ready.
    service_to_patch: Option<String>,
}

impl Conversion {
    /// Hashes what the members will start with.
    pub fn digest(&self) -> String {
        hex::encode(
            Sha256::new()
                .chain_update(self.template.to_string())
                .chain_update(&self.bundle.zoo_cfg)
                .finalize(),
        )
    }

    pub fn planned(&self, live: &LiveSet) -> PlannedConversion {
        let EnsembleName { namespace, name, .. } = &self.bundle.ensemble;
        let mut writes = self.bundle.writes();
        if let Some(service) = &self.service_to_patch {
            let line = DiffLine::Added("publishNotReadyAddresses: true".into());
            writes.push((format!("Service {namespace}/{service}"), vec![line]));
        }
        let mut lines = vec![DiffLine::Added("updateStrategy.type: OnDelete".into())];
        lines.extend(diff_lines(
            &without_commands(&live.spec["template"]),
            &without_commands(&self.template),
            |name| format!(".{name}"),
        ));
        writes.push((format!("StatefulSet {namespace}/{name}"), lines));
        PlannedConversion { image: self.image.clone(), digest: self.digest(), writes }
    }
}

impl Cluster {
    /// Works out how a StatefulSet would run `image` under Menagerie. The inner error is the reason
    /// why it can't.
    pub async fn convert(
        &self,
        live: &LiveSet,
        running: &Running,
        image: &str,
    ) -> Result<Result<Conversion, AdoptionFact>, WriteError> {
        let EnsembleName { namespace, name, .. } = &live.name;
        let (_, map_names) = live.references();
        let maps = self.fetch_config_maps(namespace, map_names).await?;
        let assigns_uids = self.assigns_uids(namespace).await;
        let mut conversion = match convert(live, &maps, running, image, assigns_uids) {
            Ok(conversion) => conversion,
            Err(refusal) => return Ok(Err(refusal)),
        };
        let service = live.pod_management().service;
        match self.publishes_unready_pods(live).await? {
            Some(publishes) => conversion.service_to_patch = (!publishes).then_some(service),
            None if live.replicas() == 1 => conversion.bundle.needs_headless_service = true,
            None => return Ok(Err(Refusal::ServerList.of(format!("Service {service}")))),
        }
        conversion.bundle.needs_budget = self.count_budgets(namespace, name) == 0;
        if let Some(object) = self.taken_name(&conversion.bundle).await? {
            return Ok(Err(Refusal::NameTaken.of(object)));
        }
        conversion.facts.extend(self.check_released(live).await?);
        Ok(Ok(conversion))
    }

    /// Returns the fields that Menagerie's template needs, if the StatefulSet has others.
    pub async fn needed_pod_management(
        &self,
        live: &LiveSet,
    ) -> Result<Option<PodManagement>, WriteError> {
        let current = live.pod_management();
        let keeps_service =
            live.replicas() > 1 || self.publishes_unready_pods(live).await?.is_some();
        let service = if keeps_service {
            current.service.clone()
        } else {
            format!("{}-headless", live.name.name)
        };
        let needed = PodManagement { policy: "Parallel".into(), service };
        if needed == current { Ok(None) } else { Ok(Some(needed)) }
    }
}

/// Removes the command lines of containers, probes and hooks, which may hold passwords.
fn without_commands(value: &Value) -> Value {
    match value {
        Value::Object(fields) => {
            let kept = fields
                .iter()
                .filter(|(key, _)| !["command", "args", "httpHeaders"].contains(&key.as_str()));
            kept.map(|(key, value)| (key.clone(), without_commands(value))).collect()
        }
        Value::Array(items) => items.iter().map(without_commands).collect(),
        other => other.clone(),
    }
}

fn convert(
    live: &LiveSet,
    maps: &ConfigMaps,
    running: &Running,
    image: &str,
    assigns_uids: bool,
) -> Result<Conversion, AdoptionFact> {
    let pod = OriginalPod::new(&live.set, maps)?;
    let mut source = Source::read(&pod)?;
    let first_id = check_server_list(live, running, &source)?;
    let mut facts = Vec::from_iter(place_directories(live, &pod, running, &mut source)?);
    let has_second_round = live.replicas() > 1 && !running.is_versioned;
    let zoo_cfg = settings::convert(&pod, &mut source)?;
    let template = template::build(
        live,
        &pod,
        &mut source,
        &template::Target { image, first_id, has_second_round, assigns_uids },
    )?;
    let Source { family, directories, carried_over, left_behind, .. } = source;
    facts.push(AdoptionFact::Layout {
        family,
        data_dir: directories.data,
        log_dir: directories.log,
    });
    facts.push(AdoptionFact::CarriedOver { names: carried_over });
    if !left_behind.is_empty() {
        facts.push(AdoptionFact::LeftBehind { names: left_behind });
    }
    let selector = pod.set.selector.match_labels.clone().unwrap_or_default();
    let bundle = AdoptedBundle {
        ensemble: live.name.clone(),
        zoo_cfg,
        selector,
        needs_headless_service: false,
        needs_budget: false,
    };
    Ok(Conversion {
        facts,
        has_second_round,
        image: image.to_owned(),
        template,
        bundle,
        service_to_patch: None,
    })
}

/// Checks that the start script would write the same server list, and returns the first ID.
fn check_server_list(
    live: &LiveSet,
    running: &Running,
    source: &Source,
) -> Result<MyId, AdoptionFact> {
    let members = usize::from(live.replicas());
    let first_id = running.servers.first().map_or(1, |(myid, _)| *myid);
    if running.servers.len().max(1) != members
        || members > MAX_MEMBERS.into()
        || first_id > MAX_SERVER_ID - MAX_MEMBERS
    {
        return Err(Refusal::ServerList.of("/zookeeper/config"));
    }
    if members == 1 {
        return Ok(first_id);
    }
    let enables_reconfig = source
        .settings
        .get("reconfigEnabled")
        .is_some_and(|value| value.eq_ignore_ascii_case("true"));
    if enables_reconfig != running.is_versioned {
        return Err(Refusal::ServerList.of("reconfigEnabled"));
    }
    let service = live.pod_management().service;
    for (ordinal, (myid, line)) in (0..MAX_MEMBERS).zip(&running.servers) {
        let (host, client) = line.split_once(":2888:3888:participant").unwrap_or_default();
        let qualified =
            format!("{}-{ordinal}.{service}.{}.svc.", live.name.name, live.name.namespace);
        let dotted = format!("{host}.");
        let is_pod = host.contains('.')
            && (qualified.starts_with(&dotted) || dotted.starts_with(&qualified));
        let has_client_port = client == ";0.0.0.0:2181";
        // A versioned list replaces the script's. In a static one, each server may name itself by
        // the wildcard address.
        let is_usable = if running.is_versioned {
            is_pod && has_client_port
        } else {
            (is_pod || host == "0.0.0.0") && (has_client_port || client.is_empty())
        };
        if !is_usable || *myid != first_id + ordinal {
            return Err(Refusal::ServerList.of(format!("server.{myid}={line}")));
        }
    }
    Ok(first_id)
}

/// Checks that the data is on claims. A log that is lost with each pod anyway moves to the data
/// volume, if other members have a copy.
fn place_directories(
    live: &LiveSet,
    pod: &OriginalPod,
    running: &Running,
    source: &mut Source,
) -> Result<Option<AdoptionFact>, AdoptionFact> {
    let Directories { data, log } = &source.directories;
    // Some releases report the two in each other's place.
    for reported in &running.directories {
        if ![(data, log), (log, data)].contains(&(&reported.data, &reported.log)) {
            return Err(
                Refusal::DirectoriesDiffer.of(format!("{}, {}", reported.data, reported.log))
            );
        }
    }
    let image_volumes = family::traits(source.family).volumes;
    if !pod.is_on_claim(data, image_volumes) {
        return Err(Refusal::NoVolume.of(data));
    }
    if pod.is_on_claim(log, image_volumes) {
        return Ok(None);
    }
    if live.replicas() < 3 || pod.volume_at(log).is_some_and(|volume| volume.empty_dir.is_none()) {
        return Err(Refusal::NoVolume.of(log));
    }
    // The original refuses logs beside its snapshots. Each attempt gets a new folder, because the
    // logs of an undone one have a gap.
    let meta = &live.set.metadata;
    source.directories.log = format!(
        "{data}/log-{:.8}-{}",
        meta.uid.as_deref().unwrap_or_default(),
        meta.generation.unwrap_or_default()
    );
    // Until now each new pod has emptied the log directory.
    if source.settings.get("autopurge.purgeInterval").is_none_or(|hours| hours == "0") {
        source.settings.insert("autopurge.purgeInterval".into(), "1".into());
    }
    Ok(Some(AdoptionFact::LogMoves))
}

/// Returns whether this is the server's container of an adopted StatefulSet.
pub(crate) fn is_converted(container: &Container) -> bool {
    container.command.iter().flatten().eq(["bash", "/config/start.sh"])
        && container.volume_mounts.iter().flatten().any(|mount| mount.name == CONFIG_VOLUME)
}
