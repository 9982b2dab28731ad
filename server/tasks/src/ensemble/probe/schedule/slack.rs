//! The extra delay between polls of calm ensembles. It grows with the fleet, so that polling costs
//! the same for 1,000 to 4,000 members.

use std::time::Duration;

use menagerie_core::config::ProbeConfig;

/// The fleet size up to which all members are polled at the usual intervals.
const SMALL_FLEET_MEMBERS: f64 = 1_000.0;
/// The limit on stretching the `mntr` interval. The timeline treats a response as valid for only
/// three intervals.
const MAX_MNTR_FACTOR: f64 = 2.0;

/// The time added to the usual intervals.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Slack {
    pub srvr: Duration,
    pub mntr: Duration,
}

impl Slack {
    pub fn for_fleet(config: &ProbeConfig, members: usize) -> Self {
        let max_factor = config.calm_interval_ms as f64 / config.srvr_interval_ms as f64;
        let factor = (members as f64 / SMALL_FLEET_MEMBERS).min(max_factor).max(1.0);
        let extra =
            |interval_ms, factor: f64| Duration::from_millis(interval_ms).mul_f64(factor - 1.0);
        Self {
            srvr: extra(config.srvr_interval_ms, factor),
            mntr: extra(config.mntr_interval_ms, factor.min(MAX_MNTR_FACTOR)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slack_grows_with_fleet_up_to_calm_interval() {
        let seconds = |config: &ProbeConfig, members| {
            let slack = Slack::for_fleet(config, members);
            (slack.srvr.as_secs_f64(), slack.mntr.as_secs_f64())
        };
        let usual = ProbeConfig::default();
        assert_eq!(
            [0, 1_000, 1_500, 50_000].map(|members| seconds(&usual, members)),
            [(0.0, 0.0), (0.0, 0.0), (1.0, 7.5), (6.0, 15.0)]
        );
        for config in [
            ProbeConfig { calm_interval_ms: 0, ..usual.clone() },
            ProbeConfig { srvr_interval_ms: 10_000, ..usual },
        ] {
            assert_eq!(seconds(&config, 50_000), (0.0, 0.0));
        }
    }
}
