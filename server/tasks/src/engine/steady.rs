//! How long "steady" is. A member that was cut off calls itself a follower, and its leader counts it, until `syncLimit` ticks are over.

use menagerie_model::action::setting::{SettingKey, SettingsObject, Values};

use super::run::Run;

impl Run<'_> {
    /// As long as is wanted, and no less than ZooKeeper needs to notice, where the settings of the ensemble can be read.
    pub async fn steady(&mut self, wanted_s: u16) -> u16 {
        if wanted_s == 0 {
            return 0;
        }
        if self.notices_after_s.is_none() {
            self.notices_after_s = self.read_sync_limit().await;
        }
        wanted_s.max(self.notices_after_s.unwrap_or(0))
    }

    /// One try: what the panel may not read, or nobody keeps where it can be found, is not known.
    async fn read_sync_limit(&self) -> Option<u16> {
        let cluster = self.cluster().ok()?;
        let status = self.services.present.board.find(&self.name)?.status;
        let set = self.services.present.observed(&self.name)?.stateful_set.clone()?;
        let object = SettingsObject::of(&status, &set)?;
        let values = cluster.settings_to_read(&self.name.namespace, &object).await.ok().flatten();
        Some(values.and_then(|values| seconds(&values, |key| object.home.default(key))).unwrap_or(0))
    }
}

/// `syncLimit` ticks, in whole seconds.
fn seconds(values: &Values, default: impl Fn(SettingKey) -> Option<&'static str>) -> Option<u16> {
    let number = |key| values.get(&key).map(String::as_str).or_else(|| default(key))?.trim().parse::<u64>().ok();
    let ms = number(SettingKey::TickTime)?.checked_mul(number(SettingKey::SyncLimit)?)?;
    u16::try_from(ms.div_ceil(1_000)).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steady_is_as_long_as_a_silent_member_may_go_unnoticed() {
        let values = |pairs: &[(SettingKey, &str)]| pairs.iter().map(|(key, value)| (*key, (*value).to_owned())).collect::<Values>();
        let both = values(&[(SettingKey::TickTime, "2000"), (SettingKey::SyncLimit, "10")]);
        assert_eq!(seconds(&both, |_| None), Some(20));
        assert_eq!(seconds(&values(&[(SettingKey::SyncLimit, "5")]), |_| Some("2500")), Some(13));
        assert_eq!(seconds(&values(&[]), |_| None), None, "what nobody says is not known");
    }
}
