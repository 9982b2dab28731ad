//! Forecasts problems from current trends. Each is reported once, for the worst member, when it passes the limit of its alert rule.

use menagerie_model::{Member, Timestamp, alert::Rule, ensemble::finding::Finding};

use crate::projection::Sight;

/// Returns the forecasts, most urgent first.
pub fn of(sights: &[Sight<'_>], now: Timestamp) -> impl Iterator<Item = Finding> {
    [Rule::VolumeFills, Rule::Certificate, Rule::Connections, Rule::Clock].into_iter().filter_map(move |rule| {
        let (gauge, limit) = rule.gauge().zip(rule.limit())?;
        let (member, value) = gauge.worst(sights.iter().map(|sight| &sight.member), now)?;
        gauge.is_beyond(value, limit.into()).then(|| finding(rule, member)).flatten()
    })
}

fn finding(rule: Rule, member: &Member) -> Option<Finding> {
    let (pod, survey) = (member.pod.clone(), &member.survey);
    Some(match rule {
        Rule::VolumeFills => {
            let filling = survey.usage.filling?;
            let (free_mb, per_day_mb) = (filling.free / 1_000_000, filling.per_day.div_ceil(1_000_000));
            Finding::VolumeFills { pod, free_mb, per_day_mb, days: (filling.days().ceil() as u32).max(1) }
        }
        Rule::Certificate => Finding::CertificateEnds { pod, at: survey.certificate?.until },
        Rule::Connections => Finding::ConnectionsNearLimit { pod, connections: survey.crowd?.busiest, limit: survey.crowd?.limit },
        _ => Finding::ClockDiffers { pod, seconds: survey.clock_offset_s? },
    })
}

#[cfg(test)]
mod tests {
    use menagerie_model::{
        Health,
        ensemble::survey::{Crowd, Filling, Survey, Usage, Validity},
        timestamp::{DAY, HOUR},
    };

    use super::*;
    use crate::ensembles::ensemble;

    fn found(survey: impl FnOnce(Timestamp) -> Survey) -> Vec<&'static str> {
        let three = ensemble("orders").voters(3).leader(1).srvr(2, |srvr| srvr.connections = 200);
        let status = three.clone().surveyed(2, survey(three.status().since)).status();
        assert_eq!(status.health, Health::Serves);
        status.findings.iter().map(Finding::kind).collect()
    }

    #[test]
    fn forecast_starts_at_limit_without_changing_health() {
        let filling = |free| Usage { filling: Some(Filling { free, per_day: 100 }), ..Usage::default() };
        let near = |step: u32, now: Timestamp| Survey {
            clock_offset_s: Some(-5 - step.cast_signed()),
            crowd: Some(Crowd { all: 199, busiest: 48 + step, limit: 60 }),
            certificate: Some(Validity { from: now.plus_ms(-76 * DAY), until: now.plus_ms(14 * DAY - i64::from(step)) }),
            usage: filling(700 - u64::from(step)),
            ..Survey::default()
        };
        assert_eq!(found(|now| near(0, now)), [""; 0]);
        assert_eq!(found(|now| near(1, now)), ["volume_fills", "certificate_ends", "connections_near_limit", "clock_differs"]);
    }

    #[test]
    fn short_lived_certificate_warns_only_when_overdue() {
        let with = |hours: i64| {
            found(|now| {
                let until = now.plus_ms(hours * HOUR);
                Survey { certificate: Some(Validity { from: until.plus_ms(-DAY), until }), ..Survey::default() }
            })
        };
        assert_eq!([with(8).len(), with(5).len(), with(-1).len()], [0, 1, 1]);
    }
}
