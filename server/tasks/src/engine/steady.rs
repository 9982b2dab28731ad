//! Determines how long conditions must hold to count as steady. A partitioned member reports itself as a follower, and the leader counts
//! it, for up to `syncLimit` ticks.

use menagerie_model::action::setting::{SettingKey, SettingValues, SettingsObject};

use super::run::Run;

impl Run<'_> {
    /// Returns `requested_s`, raised to the time that ZooKeeper needs to notice a partition if the ensemble's settings are readable. Zero
    /// stays zero.
    pub async fn steady_period_s(&mut self, requested_s: u16) -> u16 {
        if requested_s == 0 {
            return 0;
        }
        if self.sync_timeout_s.is_none() {
            self.sync_timeout_s = self.read_sync_limit().await;
        }
        requested_s.max(self.sync_timeout_s.unwrap_or(0))
    }

    /// Reads the sync limit in seconds, without retrying. It stays unknown if Menagerie can't find the settings or lacks permission to read
    /// them.
    async fn read_sync_limit(&self) -> Option<u16> {
        let cluster = self.cluster().ok()?;
        let status = self.services.state.statuses.find(&self.name)?.status;
        let set = self.services.state.observed(&self.name)?.stateful_set.clone()?;
        let object = SettingsObject::for_ensemble(&status, &set)?;
        let values = cluster.rendered_settings(&self.name.namespace, &object).await.ok().flatten();
        Some(values.and_then(|values| sync_limit_s(&values, |key| object.source.default(key))).unwrap_or(0))
    }
}

/// Converts `syncLimit` ticks to seconds, rounding up.
fn sync_limit_s(values: &SettingValues, default: impl Fn(SettingKey) -> Option<&'static str>) -> Option<u16> {
    let number = |key| values.get(&key).map(String::as_str).or_else(|| default(key))?.trim().parse::<u64>().ok();
    let ms = number(SettingKey::TickTime)?.checked_mul(number(SettingKey::SyncLimit)?)?;
    u16::try_from(ms.div_ceil(1_000)).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sync_limit_converts_ticks_to_seconds() {
        let values = |pairs: &[(SettingKey, &str)]| pairs.iter().map(|(key, value)| (*key, (*value).to_owned())).collect::<SettingValues>();
        let both = values(&[(SettingKey::TickTime, "2000"), (SettingKey::SyncLimit, "10")]);
        assert_eq!(sync_limit_s(&both, |_| None), Some(20));
        assert_eq!(sync_limit_s(&values(&[(SettingKey::SyncLimit, "5")]), |_| Some("2500")), Some(13));
        assert_eq!(sync_limit_s(&values(&[]), |_| None), None, "unknown without values or defaults");
    }
}
