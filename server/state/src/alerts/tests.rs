use std::{sync::Arc, time::Duration};

use menagerie_model::{
    EnsembleStatus, IntoEnumIterator, Maintenance,
    access::Scope,
    alerts::{Alert, Evidence, Rule, RuleSettings, Threshold},
    clusters::ClusterState,
    ensemble::finding::Finding,
    kubernetes::selector::Labels,
    timestamp::{DAY, HOUR},
};

use super::*;
use crate::projection::fixtures::{EnsembleFixture, ensemble};

fn three_voters() -> EnsembleFixture {
    ensemble("orders").voters(3).leader(1)
}

/// A tracker that is updated every second, and a receiver that accepts everything.
#[derive(Default)]
struct Harness {
    tracker: Tracker,
    seconds: u64,
    /// The offset of the wall clock.
    jump_ms: i64,
    thresholds: Vec<Threshold>,
    has_cluster_alert: bool,
}

impl Harness {
    fn advance(&mut self, seconds: u64, status: &EnsembleStatus) {
        let scope = Scope::Ensemble(status.name.clone());
        for _ in 0..seconds {
            self.seconds += 1;
            let wall = status.since.plus_ms(self.seconds.cast_signed() * 1_000 + self.jump_ms);
            let evaluations = Rule::iter().filter(|rule| rule.is_ensemble_rule()).map(|rule| {
                let settings = rule.effective_settings(
                    &self.thresholds,
                    &scope,
                    &Labels::from([("tier".into(), "test".into())]),
                );
                (
                    rule,
                    settings,
                    evaluate_ensemble(rule, settings, status, self.has_cluster_alert, wall),
                )
            });
            self.tracker.update(
                &scope,
                evaluations,
                Now { wall, monotonic: Duration::from_secs(self.seconds) },
            );
        }
    }

    /// Advances time and returns the notifications sent: `+rule` for firing, `-rule` for resolved.
    fn sent(&mut self, seconds: u64, status: &EnsembleStatus) -> String {
        self.advance(seconds, status);
        let due = self.tracker.due("pager", |_| true, |_| true);
        self.tracker.mark_sent("pager", &due, status.since);
        summary(&due)
    }
}

fn summary(alerts: &[Alert]) -> String {
    alerts
        .iter()
        .map(|alert| {
            format!("{}{}", if alert.resolved_at.is_some() { '-' } else { '+' }, alert.rule.key())
        })
        .collect()
}

#[test]
fn incident_notifies_once_with_worst_rule() {
    let mut harness = Harness::default();
    let healthy = three_voters().status();
    let at_risk = three_voters().down(3).status();
    let no_quorum = three_voters().down(3).down(1).status();
    assert_eq!(harness.sent(50, &at_risk), "", "a short outage must not alert");
    assert_eq!(harness.sent(1, &healthy) + &harness.sent(60, &at_risk), "");
    assert_eq!(harness.sent(1, &at_risk), "+at_risk");
    assert_eq!(harness.sent(3_600, &at_risk), "");
    assert_eq!(harness.sent(16, &no_quorum), "+no_quorum");
    assert_eq!(harness.sent(16, &at_risk), "-no_quorum");
    assert_eq!(
        harness.sent(50, &healthy) + &harness.sent(5, &at_risk) + &harness.sent(60, &healthy),
        "",
        "a flapping alert must not resolve"
    );
    assert_eq!(harness.sent(1, &healthy), "-at_risk");
    assert_eq!(harness.sent(3_600, &healthy), "");
    let both = harness.tracker.changed();
    harness.tracker.adopt(&[]);
    assert_eq!(harness.tracker.alerts().count(), 2, "alerts must be retained until stored");
    harness.tracker.mark_stored(&both);
    harness.tracker.adopt(&[]);
    assert!(harness.tracker.subjects().is_empty());
}

#[test]
fn later_cause_updates_evidence_without_resending() {
    let mut harness = Harness::default();
    let at_risk = three_voters().down(3).status();
    assert_eq!(harness.sent(61, &at_risk), "+at_risk");
    for member in &at_risk.members {
        let later =
            Finding::MemberUnreachable { myid: member.myid, pod: member.pod.clone(), since: None };
        assert_eq!(
            harness.sent(1, &EnsembleStatus { findings: vec![later.clone()], ..at_risk.clone() }),
            ""
        );
        assert_eq!(harness.tracker.changed()[0].evidence, Evidence::Finding(later));
    }
}

#[test]
fn flapping_alerts_once_and_maintenance_never() {
    let mut harness = Harness::default();
    let at_risk = three_voters().down(3).status();
    let no_quorum = three_voters().down(3).down(1).status();
    assert_eq!(
        harness.sent(
            3_600,
            &EnsembleStatus { maintenance: Some(Maintenance::Restarting), ..at_risk.clone() }
        ),
        ""
    );
    let sent: String =
        (0..20).map(|_| harness.sent(10, &no_quorum) + &harness.sent(3, &at_risk)).collect();
    assert_eq!(sent, "+at_risk");
}

#[test]
fn gauge_alert_resolves_only_well_below_limit() {
    let mut harness = Harness::default();
    let waiting = |requests| three_voters().srvr(2, |srvr| srvr.outstanding = requests).status();
    assert_eq!(harness.sent(600, &waiting(10)), "");
    assert_eq!(harness.sent(61, &waiting(11)), "+outstanding_requests");
    assert_eq!(harness.sent(600, &waiting(10)) + &harness.sent(600, &waiting(11)), "");
    assert_eq!(harness.sent(61, &waiting(9)), "-outstanding_requests");
}

#[test]
fn cluster_alert_inhibits_unreachable_ensemble_alert() {
    let unknown = three_voters().unreachable(1).unreachable(2).unreachable(3).status();
    let mut harness = Harness { has_cluster_alert: true, ..Harness::default() };
    assert_eq!(harness.sent(61, &three_voters().down(3).status()), "+at_risk");
    assert_eq!(harness.sent(3_600, &unknown), "");
    harness.has_cluster_alert = false;
    assert_eq!(harness.sent(1, &unknown), "+unreachable");

    let unknown = Arc::new(unknown);
    let healthy = Arc::new(three_voters().status());
    let cluster = ClusterState {
        name: "alpha".into(),
        ensembles: 3,
        unreachable_since: None,
        no_access: None,
        ready: true,
        forbidden: vec![],
    };
    let active_rules = |cluster: &ClusterState, statuses: &[&Arc<EnsembleStatus>]| {
        evaluate_cluster(cluster, statuses)
            .map(|(_, evaluation)| evaluation == Evaluation::from_bool(true))
    };
    assert_eq!(active_rules(&cluster, &[&unknown, &unknown, &healthy]), [false, true]);
    assert_eq!(active_rules(&cluster, &[&unknown, &unknown, &healthy, &healthy]), [false, false]);
    assert_eq!(
        active_rules(
            &ClusterState { unreachable_since: Some(healthy.since), ..cluster },
            &[&unknown, &unknown]
        ),
        [true, false]
    );
}

#[test]
fn clock_jump_neither_fires_nor_delays_alert() {
    let mut harness = Harness::default();
    let at_risk = three_voters().down(3).status();
    harness.advance(30, &at_risk);
    harness.jump_ms = HOUR;
    assert_eq!(harness.sent(15, &at_risk), "");
    harness.jump_ms = -DAY;
    assert_eq!(harness.sent(16, &at_risk), "+at_risk");
}

#[test]
fn narrowest_threshold_wins_and_disabled_rule_is_ignored() {
    let threshold = |scope: &str, labels: &str, rule, for_s, is_off| {
        let scope = scope.parse().unwrap();
        let labels = labels.parse().unwrap();
        Threshold {
            id: String::new(),
            scope,
            labels,
            rule,
            settings: RuleSettings { limit: None, for_s, is_off },
            by: "mei".into(),
        }
    };
    let thresholds = vec![
        threshold("*", "", Rule::AtRisk, 1, true),
        threshold("alpha", "tier=test", Rule::MemberDown, 20, false),
        threshold("alpha", "", Rule::MemberDown, 5, false),
        threshold("*", "tier=test", Rule::MemberDown, 5, false),
        threshold("alpha/prod", "tier=live", Rule::MemberDown, 5, false),
        threshold("alpha/shop", "", Rule::MemberDown, 5, false),
    ];
    let mut harness = Harness { thresholds, ..Harness::default() };
    let at_risk = three_voters().down(3).status();
    assert_eq!([harness.sent(20, &at_risk), harness.sent(1, &at_risk)], ["", "+member_down"]);
}

#[test]
fn resolution_goes_only_to_possibly_notified_receivers() {
    let mut harness = Harness::default();
    let healthy = three_voters().status();
    let at_risk = three_voters().down(3).status();
    harness.advance(61, &at_risk);
    assert_eq!(
        summary(&harness.tracker.due("muted", |_| false, |_| true))
            + &summary(&harness.tracker.due("asleep", |_| true, |_| false)),
        ""
    );
    assert_eq!(summary(&harness.tracker.due("slow", |_| true, |_| true)), "+at_risk");

    let mut successor = Harness::default();
    successor.tracker.adopt(&harness.tracker.changed());
    assert_eq!(
        summary(&successor.tracker.due("slow", |_| true, |_| true)),
        "+at_risk",
        "an unconfirmed alert must be due again"
    );
    assert_eq!(successor.sent(600, &at_risk), "+at_risk");
    successor.advance(61, &healthy);
    assert_eq!(
        ["muted", "asleep", "slow"].map(|name| summary(&successor.tracker.due(
            name,
            |_| true,
            |_| true
        ))),
        ["", "", "-at_risk"]
    );
    successor.tracker.expire_undelivered(healthy.since.plus_ms(2 * DAY));
    assert!(successor.tracker.alerts().all(Alert::is_settled));
}

#[test]
fn alert_is_due_again_after_a_failed_repeat() {
    let mut harness = Harness::default();
    let at_risk = three_voters().down(3).status();
    assert_eq!(harness.sent(61, &at_risk), "+at_risk");
    let firing: Vec<Alert> = harness.tracker.alerts().cloned().collect();
    harness.tracker.mark_repeat_failed("another receiver", &firing);
    assert_eq!(harness.sent(1, &at_risk), "");
    harness.tracker.mark_repeat_failed("pager", &firing);
    assert_eq!(harness.sent(1, &at_risk), "+at_risk");
    assert_eq!(harness.sent(600, &at_risk), "");
}
