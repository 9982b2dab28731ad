//! Reads and patches an ensemble's settings.
//!
//! They are fetched on demand from the object that declares them. A patch changes only the given
//! settings, with the resource version as a precondition. A ConfigMap is changed only if Menagerie
//! created it.

use k8s_openapi::api::{apps::v1::StatefulSet, core::v1::ConfigMap};
use kube::{
    Api,
    api::{DynamicObject, Patch},
};
use menagerie_model::{
    IntoEnumIterator, Timestamp, Uid,
    actions::settings::{
        SettingChange, SettingKey, SettingUnit, SettingValues, SettingsObject, SettingsSource,
        start_config_map, zoo_cfg,
    },
    ensemble::driver::DriverKind,
};
use serde_json::{Map, Value, json};

use super::{WriteError, patch_params, with_timeout};
use crate::{
    Cluster,
    bundle::config_map::{
        SCRIPT_KEY, TRIAL_KEY_PREFIX, add_max_buffer, add_trials, defaults_to_utf8,
        passes_max_buffer, trial_key,
    },
    flags, mark,
    merge_patch::nest,
};

/// The ConfigMap key that holds the members' settings.
const ZOO_CFG: &str = "zoo.cfg";

/// Settings just fetched from the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LiveSettings {
    pub uid: Uid,
    pub resource_version: String,
    pub values: SettingValues,
    /// The full `zoo.cfg` if the source is a ConfigMap, and otherwise empty.
    text: String,
    /// The start script in that ConfigMap.
    script: String,
    /// Its keys with settings that a single pod is trying.
    trial_keys: Vec<String>,
}

impl LiveSettings {
    fn from_config_map(map: ConfigMap) -> Self {
        let mut data = map.data.unwrap_or_default();
        let [text, script] = [ZOO_CFG, SCRIPT_KEY].map(|key| data.remove(key).unwrap_or_default());
        let mut values = zoo_cfg::read(&text);
        if !passes_max_buffer(&script) {
            // The line has no effect.
            values.remove(&SettingKey::MaxBuffer);
        }
        Self {
            uid: map.metadata.uid.unwrap_or_default().into(),
            resource_version: map.metadata.resource_version.unwrap_or_default(),
            values,
            text,
            script,
            trial_keys: data.into_keys().filter(|key| key.starts_with(TRIAL_KEY_PREFIX)).collect(),
        }
    }

    pub fn has_applied(&self, changes: &[SettingChange], source: SettingsSource) -> bool {
        changes.iter().all(|change| change.is_applied(&self.values, source))
    }

    /// Returns whether the start script passes these changes on, or can be made to.
    pub fn can_apply(&self, changes: &[SettingChange]) -> bool {
        !self.needs_new_script(changes) || add_max_buffer(&self.script).is_some()
    }

    /// Returns whether the start script lets one pod have settings of its own, or can be made to.
    pub fn can_try_on_one_pod(&self) -> bool {
        add_trials(&self.script).is_some()
    }

    pub fn has_trial_of(&self, pod: &str) -> bool {
        self.trial_keys.contains(&trial_key(pod))
    }

    fn needs_new_script(&self, changes: &[SettingChange]) -> bool {
        changes.iter().any(|change| change.key == SettingKey::MaxBuffer && change.after.is_some())
            && !passes_max_buffer(&self.script)
    }
}

impl Cluster {
    /// Fetches the settings. Returns `None` if the object doesn't exist, or is a ConfigMap that
    /// Menagerie didn't create.
    pub async fn settings(
        &self,
        namespace: &str,
        object: &SettingsObject,
    ) -> Result<Option<LiveSettings>, WriteError> {
        if object.source == SettingsSource::ConfigMap {
            let live = self
                .config_map(namespace, &object.config_map)
                .await?
                .filter(|map| mark::is_managed(&map.metadata));
            return Ok(live.map(LiveSettings::from_config_map));
        }
        let live = with_timeout(
            object.title(),
            self.settings_api(namespace, object.source).get_opt(&object.name),
        )
        .await?;
        Ok(live.map(|live| LiveSettings {
            values: parse_fields(object.source, &live.data),
            uid: live.metadata.uid.unwrap_or_default().into(),
            resource_version: live.metadata.resource_version.unwrap_or_default(),
            text: String::new(),
            script: String::new(),
            trial_keys: Vec::new(),
        }))
    }

    /// Fetches the settings in the ConfigMap that members read. Returns `None` if it doesn't exist.
    pub async fn rendered_settings(
        &self,
        namespace: &str,
        object: &SettingsObject,
    ) -> Result<Option<SettingValues>, WriteError> {
        let map = self.config_map(namespace, &object.config_map).await?;
        let map =
            map.filter(|map| map.data.as_ref().is_some_and(|data| data.contains_key(ZOO_CFG)));
        Ok(map.map(|map| LiveSettings::from_config_map(map).values))
    }

    /// Checks whether `zoo.cfg` leaves the AdminServer's snapshot or restore command enabled; these
    /// copy or replace the entire database. Returns `None` if Menagerie created no such ConfigMap.
    pub async fn has_open_snapshots(
        &self,
        namespace: &str,
        object: &SettingsObject,
    ) -> Result<Option<bool>, WriteError> {
        let map = self
            .config_map(namespace, &object.config_map)
            .await?
            .filter(|map| mark::is_managed(&map.metadata));
        let text = map.map(|map| map.data.unwrap_or_default().remove(ZOO_CFG).unwrap_or_default());
        Ok(text.map(|text| are_snapshots_open(&text)))
    }

    /// Checks whether the `zoo.cfg` that members read turns FIPS mode off.
    pub async fn is_fips_mode_off(
        &self,
        namespace: &str,
        object: &SettingsObject,
    ) -> Result<bool, WriteError> {
        let map = self.config_map(namespace, &object.config_map).await?;
        Ok(map
            .and_then(|map| map.data?.remove(ZOO_CFG))
            .is_some_and(|text| turns_fips_mode_off(&text)))
    }

    /// Checks whether the start script of one of Menagerie's own ensembles makes UTF-8 the default
    /// encoding.
    pub async fn defaults_to_utf8(
        &self,
        namespace: &str,
        stateful_set: &str,
    ) -> Result<bool, WriteError> {
        let map = self.config_map(namespace, &start_config_map(stateful_set)).await?;
        Ok(map.and_then(|map| map.data).is_some_and(|data| defaults_to_utf8(&data)))
    }

    /// Applies the changes if the resource version still matches. An older start script learns
    /// `jute.maxbuffer` in the same write.
    pub async fn write_settings(
        &self,
        namespace: &str,
        object: &SettingsObject,
        live: &LiveSettings,
        changes: &[SettingChange],
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let mut patch = build_patch(object.source, &live.text, changes);
        if live.needs_new_script(changes)
            && let Some(script) = add_max_buffer(&live.script)
        {
            patch["data"][SCRIPT_KEY] = script.into();
        }
        // They would override what is written here.
        for key in &live.trial_keys {
            patch["data"][key] = Value::Null;
        }
        patch["metadata"] = json!({"resourceVersion": live.resource_version});
        if object.source == SettingsSource::ConfigMap {
            return self.patch_config_map(namespace, object, patch, dry_run).await;
        }
        let api = self.settings_api(namespace, object.source);
        with_timeout(
            object.title(),
            api.patch_metadata(&object.name, &patch_params(dry_run), &Patch::Merge(patch)),
        )
        .await
        .map(drop)
    }

    /// Writes the changed settings for one pod, if the resource version still matches. An older
    /// start script learns to read them.
    pub async fn write_trial_settings(
        &self,
        namespace: &str,
        object: &SettingsObject,
        live: &LiveSettings,
        changes: &[SettingChange],
        pod: &str,
    ) -> Result<(), WriteError> {
        let script =
            if live.needs_new_script(changes) { add_max_buffer(&live.script) } else { None };
        let script = script.as_deref().unwrap_or(&live.script);
        let script = add_trials(script).unwrap_or_else(|| script.to_owned());
        let data = json!({SCRIPT_KEY: script, trial_key(pod): change_zoo_cfg(&live.text, changes)});
        self.patch_config_map(
            namespace,
            object,
            json!({"metadata": {"resourceVersion": live.resource_version}, "data": data}),
            false,
        )
        .await
    }

    /// Removes what [`Self::write_trial_settings`] has written for this pod, if anything.
    pub async fn remove_trial_settings(
        &self,
        namespace: &str,
        object: &SettingsObject,
        pod: &str,
    ) -> Result<(), WriteError> {
        self.patch_config_map(namespace, object, json!({"data": {trial_key(pod): null}}), false)
            .await
    }

    async fn patch_config_map(
        &self,
        namespace: &str,
        object: &SettingsObject,
        patch: Value,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), namespace);
        with_timeout(
            object.title(),
            maps.patch_metadata(&object.name, &patch_params(dry_run), &Patch::Merge(patch)),
        )
        .await
        .map(drop)
    }

    /// Records the time of the write on the topmost resource. Members that started earlier still
    /// have the old settings.
    pub async fn record_settings_written(
        &self,
        namespace: &str,
        object: &SettingsObject,
        stateful_set: &str,
        at: Timestamp,
    ) -> Result<(), WriteError> {
        if object.source == SettingsSource::ConfigMap {
            return self.record_settings_deployed(namespace, stateful_set, at).await;
        }
        let api = self.settings_api(namespace, object.source);
        with_timeout(
            object.title(),
            api.patch_metadata(&object.name, &patch_params(false), &written_at(at)),
        )
        .await
        .map(drop)
    }

    /// Records on a StatefulSet when its members' ConfigMap got new settings.
    pub async fn record_settings_deployed(
        &self,
        namespace: &str,
        name: &str,
        at: Timestamp,
    ) -> Result<(), WriteError> {
        let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
        with_timeout(
            format!("StatefulSet {name}"),
            sets.patch_metadata(name, &patch_params(false), &written_at(at)),
        )
        .await
        .map(drop)
    }

    async fn config_map(
        &self,
        namespace: &str,
        name: &str,
    ) -> Result<Option<ConfigMap>, WriteError> {
        let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), namespace);
        with_timeout(format!("ConfigMap {name}"), maps.get_opt(name)).await
    }

    fn settings_api(&self, namespace: &str, source: SettingsSource) -> Api<DynamicObject> {
        self.owners_api(
            namespace,
            if source == SettingsSource::OpenSaola {
                DriverKind::OpenSaola
            } else {
                DriverKind::Pravega
            },
        )
    }
}

fn written_at(at: Timestamp) -> Patch<Value> {
    Patch::Merge(json!({"metadata": {"annotations": {mark::SETTINGS_WRITTEN: at.rfc3339()}}}))
}

fn are_snapshots_open(zoo_cfg: &str) -> bool {
    !flags::are_snapshots_disabled(
        without_spaces(zoo_cfg).iter().filter_map(|line| flags::parse_setting(line)),
    )
}

fn turns_fips_mode_off(zoo_cfg: &str) -> bool {
    let lines = without_spaces(zoo_cfg);
    let last = lines
        .iter()
        .filter_map(|line| flags::parse_setting(line))
        .rfind(|(key, _)| *key == flags::FIPS_MODE);
    last.is_some_and(|(_, value)| value.eq_ignore_ascii_case("false"))
}

fn without_spaces(zoo_cfg: &str) -> Vec<String> {
    zoo_cfg.lines().map(|line| line.split_whitespace().collect()).collect()
}

/// Reads the settings in a custom resource, where values may be numbers, booleans or strings.
fn parse_fields(source: SettingsSource, object: &Value) -> SettingValues {
    let config = source.path().iter().try_fold(object, |value, key| value.get(key));
    let value = |key: SettingKey| {
        let field = config?.get(source.field(key)?)?;
        let text = field
            .as_str()
            .map(str::to_owned)
            .or_else(|| (field.is_i64() || field.is_boolean()).then(|| field.to_string()))?;
        Some((key, text))
    };
    SettingKey::iter().filter_map(value).collect()
}

fn change_zoo_cfg(text: &str, changes: &[SettingChange]) -> String {
    changes.iter().fold(text.to_owned(), |text, change| {
        zoo_cfg::set(&text, change.key, change.desired_value(SettingsSource::ConfigMap))
    })
}

/// Builds a patch with only these changes. Operators need JSON numbers and booleans; input
/// validation has already rejected values that don't parse.
fn build_patch(source: SettingsSource, text: &str, changes: &[SettingChange]) -> Value {
    let leaf = match source {
        SettingsSource::ConfigMap => Value::String(change_zoo_cfg(text, changes)),
        SettingsSource::Deployer => return json!({}),
        SettingsSource::Pravega | SettingsSource::OpenSaola => {
            let to_field = |change: &SettingChange| {
                let desired = change.desired_value(source)?;
                let value = match change.key.setting().unit {
                    SettingUnit::YesOrNo => json!(desired),
                    SettingUnit::TrueOrFalse => json!(desired.parse::<bool>().ok()?),
                    _ => json!(desired.parse::<u32>().ok()?),
                };
                Some((source.field(change.key)?.to_owned(), value))
            };
            Value::Object(changes.iter().filter_map(to_field).collect::<Map<_, _>>())
        }
    };
    nest(source.path(), leaf)
}

#[cfg(test)]
mod tests;
