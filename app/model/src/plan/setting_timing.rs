//! Checks that members stay in the quorum while their `tickTime` differs, that `initLimit` leaves
//! enough time to sync, and that the limits of session timeouts fit together.

use crate::{
    actions::settings::{
        SettingChange, SettingKey, SettingRisk, SettingValues, SettingsFact, SettingsSource,
    },
    plan::{Guard, GuardFact},
};

/// The rate at which a member with a slow disk syncs from the leader.
const SYNC_BYTES_PER_MS: u64 = 10_000;

/// Checks the timeouts that result from applying `changes` to the current `values`.
pub fn check_timing(
    source: SettingsSource,
    values: &SettingValues,
    changes: &[SettingChange],
    data_bytes: Option<u64>,
) -> Vec<Guard> {
    let touches = |key| changes.iter().any(|change| change.key == key);
    let old_value =
        |key| parse_number(values.get(&key).map(String::as_str).or(source.default(key)));
    let new_value = |key| match changes.iter().find(|change| change.key == key) {
        Some(change) => parse_number(change.after.as_deref().or(source.default(key))),
        None => old_value(key),
    };
    let tick = new_value(SettingKey::TickTime);
    let sync = new_value(SettingKey::SyncLimit);
    let init = new_value(SettingKey::InitLimit);
    let mut guards = Vec::new();
    if touches(SettingKey::TickTime)
        && let (Some(old_tick), Some(tick), Some(sync)) =
            (old_value(SettingKey::TickTime), tick, sync)
    {
        guards.extend(check_tick(old_tick, tick, sync));
    }
    if (touches(SettingKey::TickTime) || touches(SettingKey::InitLimit))
        && let (Some(tick), Some(init), Some(bytes)) = (tick, init, data_bytes)
    {
        guards.extend(check_init_limit(tick * init, bytes));
    }
    // An operator has limits of its own, which aren't among the values.
    if source.supports(SettingKey::MaxSessionTimeout)
        && let (Some(old), Some(new)) = (session_limits(old_value), session_limits(new_value))
    {
        guards.extend(check_session_limits(old, new, touches(SettingKey::MaxSessionTimeout)));
    }
    guards
}

/// Requires twice the ping interval as a margin. The leader pings every half of its own tick, and a
/// follower times out after its own tick times `syncLimit`.
fn check_tick(old_tick: u64, tick: u64, sync_limit: u64) -> Option<Guard> {
    if tick * sync_limit >= old_tick {
        return None;
    }
    let min = old_tick.div_ceil(sync_limit.max(1)) as u32;
    Some(Guard::blocks(SettingsFact::TickTooShort { from: old_tick as u32, to: tick as u32, min }))
}

fn check_init_limit(given_ms: u64, data_bytes: u64) -> Option<Guard> {
    let needed_ms = data_bytes / SYNC_BYTES_PER_MS;
    if given_ms >= needed_ms {
        return None;
    }
    Some(Guard::warns(SettingsFact::InitLimitShort {
        given_s: (given_ms / 1000) as u32,
        needed_s: (needed_ms / 1000) as u32,
    }))
}

/// The shortest and the longest session timeout.
#[derive(Clone, Copy)]
struct SessionLimits {
    min_ms: u32,
    max_ms: u32,
}

/// Returns the limits in effect. Unset, they are 2 and 20 ticks.
fn session_limits(value: impl Fn(SettingKey) -> Option<u64>) -> Option<SessionLimits> {
    let tick = value(SettingKey::TickTime)?;
    let limit = |key, ticks| u32::try_from(value(key).unwrap_or(tick.saturating_mul(ticks))).ok();
    Some(SessionLimits {
        min_ms: limit(SettingKey::MinSessionTimeout, 2)?,
        max_ms: limit(SettingKey::MaxSessionTimeout, 20)?,
    })
}

/// A maximum that only follows `tickTime` gets no warning here, because that change has its own.
fn check_session_limits(old: SessionLimits, new: SessionLimits, sets_max: bool) -> Option<Guard> {
    let SessionLimits { min_ms, max_ms } = new;
    if min_ms > max_ms {
        return Some(Guard::blocks(GuardFact::Setting(SettingRisk::SessionTimeoutsCross {
            min_ms,
            max_ms,
        })));
    }
    (sets_max && max_ms < old.max_ms)
        .then(|| Guard::warns(GuardFact::Setting(SettingRisk::SessionsShortened { max_ms })))
}

fn parse_number(text: Option<&str>) -> Option<u64> {
    text?.trim().parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::actions::settings::zoo_cfg;

    fn change(key: SettingKey, before: &str, after: &str) -> SettingChange {
        SettingChange { key, before: Some(before.into()), after: Some(after.into()) }
    }

    fn check(tick: &str, sync: &str, changes: &[SettingChange], data_bytes: u64) -> Vec<Guard> {
        let values = SettingValues::from([
            (SettingKey::TickTime, tick.into()),
            (SettingKey::SyncLimit, sync.into()),
            (SettingKey::InitLimit, "10".into()),
        ]);
        check_timing(SettingsSource::ConfigMap, &values, changes, Some(data_bytes))
    }

    #[test]
    fn short_tick_is_blocked_with_safe_minimum() {
        for (from, sync, to, min) in [
            ("2000", "2", "500", Some(1000)),
            ("2000", "2", "1000", None),
            ("60000", "10", "2000", Some(6000)),
            ("2000", "10", "200", None),
        ] {
            let guards = check(from, sync, &[change(SettingKey::TickTime, from, to)], 0);
            let actual = guards.iter().find_map(|guard| match guard.fact {
                GuardFact::Settings(SettingsFact::TickTooShort { min, .. }) => {
                    Some((guard.outcome, min))
                }
                _ => None,
            });
            assert_eq!(
                actual,
                min.map(|min| (crate::plan::GuardOutcome::Blocks, min)),
                "{from} to {to}"
            );
        }
        assert_eq!(
            check("2000", "10", &[change(SettingKey::SnapCount, "1", "2")], u64::MAX),
            [],
            "unchanged settings aren't checked"
        );
    }

    #[test]
    fn session_limits_must_fit_together_and_with_tick() {
        use SettingKey::{MaxSessionTimeout as Max, MinSessionTimeout as Min, TickTime};
        let cross = |min_ms, max_ms| {
            vec![Guard::blocks(GuardFact::Setting(SettingRisk::SessionTimeoutsCross {
                min_ms,
                max_ms,
            }))]
        };
        let shortened = |max_ms| {
            vec![Guard::warns(GuardFact::Setting(SettingRisk::SessionsShortened { max_ms }))]
        };
        for (current, changes, expected) in [
            ("", vec![(Min, Some("40000"))], vec![]),
            ("", vec![(Min, Some("40001"))], cross(40_001, 40_000)),
            ("", vec![(Min, Some("60000")), (Max, Some("90000"))], vec![]),
            ("", vec![(Max, Some("3000"))], cross(4_000, 3_000)),
            ("", vec![(Max, Some("30000"))], shortened(30_000)),
            ("maxSessionTimeout=90000", vec![(Max, None)], shortened(40_000)),
            (
                "minSessionTimeout=30000\nmaxSessionTimeout=-1",
                vec![(TickTime, Some("1000"))],
                cross(30_000, 20_000),
            ),
            ("", vec![(TickTime, Some("1000"))], vec![]),
        ] {
            let values = zoo_cfg::read(&format!("tickTime=2000\nsyncLimit=5\n{current}"));
            let change = |(key, after): (SettingKey, Option<&str>)| SettingChange {
                key,
                before: values.get(&key).cloned(),
                after: after.map(str::to_owned),
            };
            let changes: Vec<_> = changes.into_iter().map(change).collect();
            assert_eq!(
                check_timing(SettingsSource::ConfigMap, &values, &changes, None),
                expected,
                "{current} {changes:?}"
            );
        }
    }

    #[test]
    fn short_init_limit_warns() {
        let short = check("2000", "10", &[change(SettingKey::InitLimit, "10", "1")], 300_000_000);
        assert_eq!(
            short,
            [Guard::warns(SettingsFact::InitLimitShort { given_s: 2, needed_s: 30 })]
        );
        assert_eq!(
            check("2000", "10", &[change(SettingKey::InitLimit, "10", "20")], 300_000_000),
            []
        );
    }
}
