//! Determines how long conditions must hold to count as steady. A partitioned member reports itself as a follower, and the leader counts
//! it, for up to `syncLimit` ticks.

use menagerie_model::action::setting::{SettingKey, SettingsObject, Values};

use super::run::Run;

impl Run<'_> {
    /// Returns `requested_s`, raised to the time that ZooKeeper needs to notice a partition if the ensemble's settings are readable. Zero
    /// stays zero.
    pub async fn steady(&mut self, wanted_s: u16) -> u16 {
        if wanted_s == 0 {
            return 0;
        }
        if self.notices_after_s.is_none() {
            self.notices_after_s = self.read_sync_limit().await;
        }
        wanted_s.max(self.notices_after_s.unwrap_or(0))
    }

    /// Reads the sync limit in seconds, without retrying. It stays unknown if Menagerie can't find the settings or lacks permission to read
    /// them.
    async fn read_sync_limit(&self) -> Option<u16> {
        let cluster = self.cluster().ok()?;
        let status = self.services.present.board.find(&self.name)?.status;
        let set = self.services.present.observed(&self.name)?.stateful_set.clone()?;
        let object = SettingsObject::of(&status, &set)?;
        let values = cluster.settings_to_read(&self.name.namespace, &object).await.ok().flatten();
        Some(values.and_then(|values| seconds(&values, |key| object.home.default(key))).unwrap_or(0))
    }
}

/// Converts `syncLimit` ticks to seconds, rounding up.
fn seconds(values: &Values, default: impl Fn(SettingKey) -> Option<&'static str>) -> Option<u16> {
    let number = |key| values.get(&key).map(String::as_str).or_else(|| default(key))?.trim().parse::<u64>().ok();
    let ms = number(SettingKey::TickTime)?.checked_mul(number(SettingKey::SyncLimit)?)?;
    u16::try_from(ms.div_ceil(1_000)).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sync_limit_converts_ticks_to_seconds() {
        let values = |pairs: &[(SettingKey, &str)]| pairs.iter().map(|(key, value)| (*key, (*value).to_owned())).collect::<Values>();
        let both = values(&[(SettingKey::TickTime, "2000"), (SettingKey::SyncLimit, "10")]);
        assert_eq!(seconds(&both, |_| None), Some(20));
        assert_eq!(seconds(&values(&[(SettingKey::SyncLimit, "5")]), |_| Some("2500")), Some(13));
        assert_eq!(seconds(&values(&[]), |_| None), None, "unknown without values or defaults");
    }
}
