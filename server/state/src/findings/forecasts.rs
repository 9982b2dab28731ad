//! Forecasts problems from current trends. Each is reported once, for the worst member, when it
//! passes the limit of its alert rule.

use menagerie_model::{Member, Timestamp, alerts::Rule, ensemble::finding::Finding};

use crate::projection::MemberView;

/// Returns the forecasts, most urgent first.
pub fn check(views: &[MemberView<'_>], now: Timestamp) -> impl Iterator<Item = Finding> {
    [Rule::VolumeFills, Rule::Certificate, Rule::Connections, Rule::Clock].into_iter().filter_map(
        move |rule| {
            let (gauge, limit) = rule.gauge().zip(rule.limit())?;
            let (member, value) = gauge.worst(views.iter().map(|view| &view.member), now)?;
            gauge.is_worse(value, limit.into()).then(|| finding(rule, member)).flatten()
        },
    )
}

fn finding(rule: Rule, member: &Member) -> Option<Finding> {
    let pod = member.pod.clone();
    let diagnostics = &member.diagnostics;
    Some(match rule {
        Rule::VolumeFills => {
            let growth = diagnostics.usage.growth?;
            let free_mb = growth.free / 1_000_000;
            let per_day_mb = growth.per_day.div_ceil(1_000_000);
            Finding::VolumeFills {
                pod,
                free_mb,
                per_day_mb,
                days: (growth.days_until_full().ceil() as u32).max(1),
            }
        }
        Rule::Certificate => Finding::CertificateExpiry { pod, at: diagnostics.certificate?.until },
        Rule::Connections => Finding::ConnectionsNearLimit {
            pod,
            connections: diagnostics.connections?.busiest,
            limit: diagnostics.connections?.limit,
        },
        _ => Finding::ClockDiffers { pod, seconds: diagnostics.clock_offset_s? },
    })
}

#[cfg(test)]
mod tests {
    use menagerie_model::{
        Health,
        ensemble::diagnostics::{ConnectionUsage, Diagnostics, Usage, Validity, VolumeGrowth},
        timestamp::{DAY, HOUR},
    };

    use super::*;
    use crate::projection::fixtures::ensemble;

    fn finding_kinds(diagnostics: impl FnOnce(Timestamp) -> Diagnostics) -> Vec<&'static str> {
        let fixture = ensemble("orders").voters(3).leader(1).srvr(2, |srvr| srvr.connections = 200);
        let status = fixture.clone().diagnostics(2, diagnostics(fixture.status().since)).status();
        assert_eq!(status.health, Health::Healthy);
        status.findings.iter().map(Finding::kind).collect()
    }

    #[test]
    fn forecast_starts_at_limit_without_changing_health() {
        let growing =
            |free| Usage { growth: Some(VolumeGrowth { free, per_day: 100 }), ..Usage::default() };
        let near = |step: u32, now: Timestamp| Diagnostics {
            clock_offset_s: Some(-5 - step.cast_signed()),
            connections: Some(ConnectionUsage { total: 199, busiest: 48 + step, limit: 60 }),
            certificate: Some(Validity {
                from: now.plus_ms(-76 * DAY),
                until: now.plus_ms(14 * DAY - i64::from(step)),
            }),
            usage: growing(700 - u64::from(step)),
            ..Diagnostics::default()
        };
        assert_eq!(finding_kinds(|now| near(0, now)), [""; 0]);
        assert_eq!(
            finding_kinds(|now| near(1, now)),
            ["volume_fills", "certificate_ends", "connections_near_limit", "clock_differs"]
        );
    }

    #[test]
    fn short_lived_certificate_warns_only_when_overdue() {
        let with_hours_left = |hours: i64| {
            finding_kinds(|now| {
                let until = now.plus_ms(hours * HOUR);
                Diagnostics {
                    certificate: Some(Validity { from: until.plus_ms(-DAY), until }),
                    ..Diagnostics::default()
                }
            })
        };
        assert_eq!(
            [with_hours_left(8).len(), with_hours_left(5).len(), with_hours_left(-1).len()],
            [0, 1, 1]
        );
    }
}
