//! Finds each setting's value and place in a pod template.
//!
//! The sources are read from the weakest to the strongest: JVM flags, the image's variables, and
//! its extra lines. A mounted `zoo.cfg` replaces the last two.

use std::collections::BTreeMap;

use k8s_openapi::api::{apps::v1::StatefulSet, core::v1::EnvVar};
use menagerie_model::{
    IntoEnumIterator,
    actions::{
        adoption::{AdoptionFact, ImageFamily, Refusal},
        settings::{SettingKey, SettingsSource},
    },
    plan::deployed_settings::DeployedSettings,
};
use sha2::{Digest, Sha256};

use crate::{
    flags::EXTRA_CONFIG_VAR,
    image_config::{
        family,
        pod::{ConfigMaps, OriginalPod},
        read_config_file,
        script::Script,
    },
};

const SOURCE: SettingsSource = SettingsSource::Deployer;
pub(super) const FILE: &str = "zoo.cfg";
/// The prefix of the variables that Bitnami's image turns into lines.
const LINE_VAR_PREFIX: &str = "ZOO_CFG_";

/// The place from which a setting reaches the server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Place {
    /// A variable of its own.
    Variable(String),
    /// One word in this variable.
    Word(String),
    /// A line of the mounted `zoo.cfg`.
    File,
}

pub(super) struct TemplateSettings {
    pub family: ImageFamily,
    pub container: String,
    pub found: BTreeMap<SettingKey, (Place, String)>,
    /// The entries that aren't settings, by file or variable. They may hold secrets.
    pub others: BTreeMap<String, Vec<String>>,
    /// The ConfigMaps with the file or with variables.
    pub config_maps: Vec<String>,
    has_file: bool,
}

type Variables = BTreeMap<String, EnvVar>;

impl TemplateSettings {
    pub fn read(set: &StatefulSet, maps: &ConfigMaps) -> Result<Self, AdoptionFact> {
        let pod = OriginalPod::new(set, maps)?;
        let family = family::recognize(&pod).ok_or_else(|| {
            Refusal::UnknownImage.of(pod.server.image.as_deref().unwrap_or_default())
        })?;
        let file = read_config_file(&pod, family)?;
        let mut variables = pod.variables()?;
        check_script(&pod, family, file, &variables)?;
        let mut settings = Self {
            family,
            container: pod.server.name.clone(),
            found: BTreeMap::new(),
            others: BTreeMap::new(),
            config_maps: config_maps(&pod, maps, file),
            has_file: file.is_some(),
        };
        for name in family::traits(family).flag_vars {
            settings.read_words(name, &mut variables)?;
        }
        match file {
            Some(text) => {
                lines(text).for_each(|line| settings.add(FILE, Place::File, line, parse_line(line)))
            }
            None => settings.read_variables(&mut variables)?,
        }
        // A change in a ConfigMap doesn't show in the template.
        for variable in variables
            .values()
            .filter(|variable| !pod.server.env.iter().flatten().any(|inline| inline == *variable))
        {
            let entry =
                format!("{}={}", variable.name, variable.value.as_deref().unwrap_or_default());
            settings.others.entry("envFrom".into()).or_default().push(entry);
        }
        match settings.found.iter().find(|(_, (_, value))| value.contains("$(")) {
            Some((key, _)) => Err(Refusal::Unreadable.of(key.key())),
            None => Ok(settings),
        }
    }

    pub fn summary(&self) -> DeployedSettings {
        let value = |key: SettingKey| {
            let value =
                self.found.get(&key).map(|(_, value)| value.as_str()).or(SOURCE.default(key))?;
            Some((key, key.normalize(value)))
        };
        DeployedSettings {
            values: SettingKey::iter()
                .filter(|key| SOURCE.supports(*key))
                .filter_map(value)
                .collect(),
            others: self
                .others
                .iter()
                .map(|(name, entries)| (name.clone(), hash(entries)))
                .collect(),
        }
    }

    /// Returns where the setting is, or where it would take effect.
    pub fn place(&self, key: SettingKey) -> Place {
        if let Some((place, _)) = self.found.get(&key) {
            return place.clone();
        }
        let own_variable = family::traits(self.family)
            .settings
            .iter()
            .find(|(_, setting, _)| *setting == key.key());
        match (own_variable, self.family) {
            _ if self.has_file && key != SettingKey::MaxBuffer => Place::File,
            (Some((name, ..)), _) => Place::Variable((*name).into()),
            (None, ImageFamily::Confluent) => Place::Word("KAFKA_OPTS".into()),
            (None, _) if flag_name(key).is_some() => Place::Word("JVMFLAGS".into()),
            (None, ImageFamily::Official) => Place::Word(EXTRA_CONFIG_VAR.into()),
            (None, ImageFamily::Bitnami) => Place::Variable(line_variable(key)),
        }
    }

    fn read_variables(&mut self, variables: &mut Variables) -> Result<(), AdoptionFact> {
        for (name, setting, default) in family::traits(self.family).settings {
            let Some(key) = line_key(setting) else { continue };
            // Bitnami's image writes a line for each of its variables, set or not, and a line wins
            // over a flag.
            if self.family == ImageFamily::Bitnami {
                self.found.remove(&key);
            }
            let value = take(variables, name)?
                .or_else(|| (!default.is_empty()).then(|| (*default).to_owned()));
            self.found.extend(value.map(|value| (key, (Place::Variable((*name).into()), value))));
        }
        match self.family {
            ImageFamily::Official => self.read_words(EXTRA_CONFIG_VAR, variables)?,
            ImageFamily::Bitnami => {
                for key in SettingKey::iter().filter_map(|key| line_key(key.key())) {
                    let name = line_variable(key);
                    self.found.extend(
                        take(variables, &name)?.map(|value| (key, (Place::Variable(name), value))),
                    );
                }
            }
            ImageFamily::Confluent => {}
        }
        Ok(())
    }

    fn read_words(&mut self, name: &str, variables: &mut Variables) -> Result<(), AdoptionFact> {
        for word in take(variables, name)?.unwrap_or_default().split_whitespace() {
            self.add(
                name,
                Place::Word(name.into()),
                word,
                if name == EXTRA_CONFIG_VAR { parse_line(word) } else { parse_flag(word) },
            );
        }
        Ok(())
    }

    fn add(&mut self, name: &str, place: Place, entry: &str, setting: Option<(SettingKey, &str)>) {
        if let Some((key, value)) = setting {
            self.found.insert(key, (place, value.to_owned()));
        } else {
            self.others.entry(name.into()).or_default().push(entry.into());
        }
    }
}

/// Returns the JVM flag of a setting that ZooKeeper reads from a system property.
pub(super) fn flag_name(key: SettingKey) -> Option<String> {
    match key {
        SettingKey::MaxBuffer => Some(format!("-D{}", key.key())),
        SettingKey::SnapCount
        | SettingKey::GlobalOutstandingLimit
        | SettingKey::PreAllocSize
        | SettingKey::CommitLogCount
        | SettingKey::Whitelist
        | SettingKey::EnforceQuota
        | SettingKey::ExtendedTypes => Some(format!("-Dzookeeper.{}", key.key())),
        _ => None,
    }
}

fn config_maps(pod: &OriginalPod, maps: &ConfigMaps, file: Option<&str>) -> Vec<String> {
    let whole = pod
        .server
        .env_from
        .iter()
        .flatten()
        .filter_map(|source| Some(&source.config_map_ref.as_ref()?.name));
    let by_key = pod.server.env.iter().flatten().filter_map(|variable| {
        Some(&variable.value_from.as_ref()?.config_map_key_ref.as_ref()?.name)
    });
    let with_variables: Vec<&String> = whole.chain(by_key).collect();
    let used = maps.iter().filter(|(name, data)| {
        with_variables.contains(name) || data.values().any(|text| Some(text.as_str()) == file)
    });
    used.map(|(name, _)| name.clone()).collect()
}

/// Refuses a start script that could change the settings.
fn check_script(
    pod: &OriginalPod,
    family: ImageFamily,
    file: Option<&str>,
    variables: &Variables,
) -> Result<(), AdoptionFact> {
    let traits = family::traits(family);
    let script = Script::read(pod, traits);
    if file.is_none() && !script.runs_entrypoint {
        return Err(Refusal::Unreadable.of(format!("{}/{FILE}", traits.config_dir)));
    }
    let value_of = |name: &str| variables.get(name).and_then(|variable| variable.value.as_deref());
    let from_variables = traits
        .settings
        .iter()
        .map(|(name, key, default)| (*key, value_of(name).unwrap_or(default)));
    let entries = lines(file.unwrap_or_default())
        .filter_map(split_line)
        .chain(traits.fixed.iter().copied())
        .chain(from_variables);
    let directories = entries
        .filter(|(key, _)| ["dataDir", "dataLogDir"].contains(key))
        .map(|(_, path)| path.trim_end_matches('/'));
    let paths: Vec<String> =
        directories.flat_map(|path| [path.to_owned(), format!("{path}/myid")]).collect();
    script.check(traits, &Vec::from_iter(paths.iter().map(String::as_str)))
}

/// Removes a variable and returns its value. As in the images, an empty one counts as unset.
fn take(variables: &mut Variables, name: &str) -> Result<Option<String>, AdoptionFact> {
    match variables.remove(name) {
        Some(variable) if variable.value_from.is_some() => Err(Refusal::Unreadable.of(name)),
        variable => Ok(variable
            .and_then(|variable| variable.value)
            .filter(|value| !value.trim().is_empty())),
    }
}

fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with(['#', '!']))
}

/// Splits a line of Java properties, whose key ends at `=`, `:` or white space.
fn split_line(line: &str) -> Option<(&str, &str)> {
    const SEPARATORS: [char; 4] = ['=', ':', ' ', '\t'];
    line.split_once(SEPARATORS).map(|(key, value)| (key, value.trim_start_matches(SEPARATORS)))
}

fn parse_line(line: &str) -> Option<(SettingKey, &str)> {
    split_line(line).and_then(|(key, value)| Some((line_key(key)?, value)))
}

/// ZooKeeper ignores `jute.maxbuffer` in its file.
fn line_key(name: &str) -> Option<SettingKey> {
    SettingKey::from_key(name).filter(|key| SOURCE.supports(*key) && *key != SettingKey::MaxBuffer)
}

fn line_variable(key: SettingKey) -> String {
    format!("{LINE_VAR_PREFIX}{}", key.key().replace('.', "_"))
}

fn parse_flag(word: &str) -> Option<(SettingKey, &str)> {
    let (name, value) = word.split_once('=')?;
    Some((SettingKey::iter().find(|key| flag_name(*key).as_deref() == Some(name))?, value))
}

/// Hashes entries for a plan, which viewers read. Values that may be secret are left out, or they
/// could be guessed from the hash.
fn hash(entries: &[String]) -> String {
    let mut hasher = Sha256::new();
    for entry in entries {
        let is_secret = ["pass", "secret", "digest", "token", "key"]
            .iter()
            .any(|word| entry.to_ascii_lowercase().contains(word));
        match split_line(entry) {
            Some((name, _)) if is_secret => hasher.update(name),
            _ => hasher.update(entry),
        }
        hasher.update("\n");
    }
    hex::encode(&hasher.finalize()[..4])
}
