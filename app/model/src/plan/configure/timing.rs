//! Checks that members stay in the quorum while their `tickTime` differs, and that `initLimit` leaves enough time to sync.

use crate::{
    action::setting::{SettingChange, SettingKey, SettingsHome, Values},
    plan::{Guard, GuardFact},
};

/// The rate at which a member with a slow disk syncs from the leader.
const BYTES_PER_MS: u64 = 10_000;

/// Checks the timeouts that result from applying `changes` to the current `values`.
pub fn timing(home: SettingsHome, values: &Values, changes: &[SettingChange], data: Option<u64>) -> Vec<Guard> {
    let touches = |key| changes.iter().any(|change| change.key == key);
    let now = |key| number(values.get(&key).map(String::as_str).or(home.default(key)));
    let then = |key| match changes.iter().find(|change| change.key == key) {
        Some(change) => number(change.after.as_deref().or(home.default(key))),
        None => now(key),
    };
    let [tick, sync, init] = [SettingKey::TickTime, SettingKey::SyncLimit, SettingKey::InitLimit].map(then);
    let falls_out = now(SettingKey::TickTime).zip(tick).zip(sync).and_then(|((old, tick), sync)| {
        // The leader pings every half of its own tick, and a follower times out after its own tick times syncLimit. Require twice the ping
        // interval as a margin.
        (touches(SettingKey::TickTime) && tick * sync < old).then(|| GuardFact::TickFallsOut {
            from: old as u32,
            to: tick as u32,
            least: old.div_ceil(sync.max(1)) as u32,
        })
    });
    let is_touched = touches(SettingKey::TickTime) || touches(SettingKey::InitLimit);
    let too_short = tick.zip(init).zip(data).filter(|_| is_touched).and_then(|((tick, init), data)| {
        let (given_ms, needed_ms) = (tick * init, data / BYTES_PER_MS);
        (given_ms < needed_ms)
            .then_some(GuardFact::InitLimitShort { given_s: (given_ms / 1000) as u32, needed_s: (needed_ms / 1000) as u32 })
    });
    falls_out.map(Guard::blocks).into_iter().chain(too_short.map(Guard::warns)).collect()
}

fn number(text: Option<&str>) -> Option<u64> {
    text?.trim().parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn change(key: SettingKey, before: &str, after: &str) -> SettingChange {
        SettingChange { key, before: Some(before.into()), after: Some(after.into()) }
    }

    fn of(tick: &str, sync: &str, changes: &[SettingChange], data: u64) -> Vec<Guard> {
        let values =
            Values::from([(SettingKey::TickTime, tick.into()), (SettingKey::SyncLimit, sync.into()), (SettingKey::InitLimit, "10".into())]);
        timing(SettingsHome::ConfigMap, &values, changes, Some(data))
    }

    #[test]
    fn short_tick_is_blocked_with_safe_minimum() {
        for (from, sync, to, least) in [
            ("2000", "2", "500", Some(1000)),
            ("2000", "2", "1000", None),
            ("60000", "10", "2000", Some(6000)),
            ("2000", "10", "200", None),
        ] {
            let guards = of(from, sync, &[change(SettingKey::TickTime, from, to)], 0);
            let told = guards.iter().find_map(|guard| match guard.fact {
                GuardFact::TickFallsOut { least, .. } => Some((guard.outcome, least)),
                _ => None,
            });
            assert_eq!(told, least.map(|least| (crate::plan::GuardOutcome::Blocks, least)), "{from} to {to}");
        }
        assert_eq!(of("2000", "10", &[change(SettingKey::SnapCount, "1", "2")], u64::MAX), [], "unchanged settings aren't checked");
    }

    #[test]
    fn short_init_limit_warns() {
        let short = of("2000", "10", &[change(SettingKey::InitLimit, "10", "1")], 300_000_000);
        assert_eq!(short, [Guard::warns(GuardFact::InitLimitShort { given_s: 2, needed_s: 30 })]);
        assert_eq!(of("2000", "10", &[change(SettingKey::InitLimit, "10", "20")], 300_000_000), []);
    }
}
