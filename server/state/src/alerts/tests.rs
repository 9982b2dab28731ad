use std::{sync::Arc, time::Duration};

use menagerie_model::{
    EnsembleStatus, Underway,
    access::Scope,
    alert::{Alert, Evidence, InForce, Rule, Threshold},
    ensemble::finding::Finding,
    fleet::ClusterState,
    kubernetes::selector::Labels,
    timestamp::{DAY, HOUR},
};

use super::*;
use crate::ensembles::{Example, ensemble};

fn three() -> Example {
    ensemble("orders").voters(3).leader(1)
}

/// A tracker that is updated every second, and a receiver that accepts everything.
#[derive(Default)]
struct Night {
    tracker: Tracker,
    seconds: u64,
    /// The offset of the wall clock.
    jump_ms: i64,
    thresholds: Vec<Threshold>,
    is_cut_off: bool,
}

impl Night {
    fn pass(&mut self, seconds: u64, status: &EnsembleStatus) {
        let on = Scope::Ensemble(status.name.clone());
        for _ in 0..seconds {
            self.seconds += 1;
            let wall = status.since.plus_ms(self.seconds.cast_signed() * 1_000 + self.jump_ms);
            let signs = Rule::ALL.into_iter().filter(|rule| rule.is_of_ensemble()).map(|rule| {
                let in_force = rule.in_force(&self.thresholds, &on, &Labels::from([("tier".into(), "test".into())]));
                (rule, in_force, of_ensemble(rule, in_force, status, self.is_cut_off, wall))
            });
            self.tracker.look(&on, signs, Now { wall, steady: Duration::from_secs(self.seconds) });
        }
    }

    /// Advances time and returns the notifications sent: `+rule` for firing, `-rule` for resolved.
    fn told(&mut self, seconds: u64, status: &EnsembleStatus) -> String {
        self.pass(seconds, status);
        let due = self.tracker.due("pager", |_| true, |_| true);
        self.tracker.sent("pager", &due, status.since);
        said(&due)
    }
}

fn said(alerts: &[Alert]) -> String {
    alerts.iter().map(|alert| format!("{}{}", if alert.resolved_at.is_some() { '-' } else { '+' }, alert.rule.key())).collect()
}

#[test]
fn incident_notifies_once_with_worst_rule() {
    let (mut night, whole, hurt, lost) = (Night::default(), three().status(), three().down(3).status(), three().down(3).down(1).status());
    assert_eq!(night.told(50, &hurt), "", "a short outage must not alert");
    assert_eq!(night.told(1, &whole) + &night.told(60, &hurt), "");
    assert_eq!(night.told(1, &hurt), "+at_risk");
    assert_eq!(night.told(3_600, &hurt), "");
    assert_eq!(night.told(16, &lost), "+no_quorum");
    assert_eq!(night.told(16, &hurt), "-no_quorum");
    assert_eq!(night.told(50, &whole) + &night.told(5, &hurt) + &night.told(60, &whole), "", "a flapping alert must not resolve");
    assert_eq!(night.told(1, &whole), "-at_risk");
    assert_eq!(night.told(3_600, &whole), "");
    let both = night.tracker.changed();
    night.tracker.adopt(&[]);
    assert_eq!(night.tracker.alerts().count(), 2, "alerts must be retained until stored");
    night.tracker.stored(&both);
    night.tracker.adopt(&[]);
    assert!(night.tracker.subjects().is_empty());
}

#[test]
fn later_cause_updates_evidence_without_resending() {
    let (mut night, hurt) = (Night::default(), three().down(3).status());
    assert_eq!(night.told(61, &hurt), "+at_risk");
    for member in &hurt.members {
        let later = Finding::MemberUnreachable { myid: member.myid, pod: member.pod.clone(), since: None };
        assert_eq!(night.told(1, &EnsembleStatus { findings: vec![later.clone()], ..hurt.clone() }), "");
        assert_eq!(night.tracker.changed()[0].evidence, Evidence::Finding(later));
    }
}

#[test]
fn flapping_alerts_once_and_maintenance_never() {
    let (mut night, hurt, lost) = (Night::default(), three().down(3).status(), three().down(3).down(1).status());
    assert_eq!(night.told(3_600, &EnsembleStatus { underway: Some(Underway::Restarting), ..hurt.clone() }), "");
    let told: String = (0..20).map(|_| night.told(10, &lost) + &night.told(3, &hurt)).collect();
    assert_eq!(told, "+at_risk");
}

#[test]
fn gauge_alert_resolves_only_well_below_limit() {
    let (mut night, waiting) = (Night::default(), |requests| three().srvr(2, |srvr| srvr.outstanding = requests).status());
    assert_eq!(night.told(600, &waiting(10)), "");
    assert_eq!(night.told(61, &waiting(11)), "+outstanding_requests");
    assert_eq!(night.told(600, &waiting(10)) + &night.told(600, &waiting(11)), "");
    assert_eq!(night.told(61, &waiting(9)), "-outstanding_requests");
}

#[test]
fn cluster_alert_inhibits_unreachable_ensemble_alert() {
    let unknown = three().unreachable(1).unreachable(2).unreachable(3).status();
    let mut night = Night { is_cut_off: true, ..Night::default() };
    assert_eq!(night.told(61, &three().down(3).status()), "+at_risk");
    assert_eq!(night.told(3_600, &unknown), "");
    night.is_cut_off = false;
    assert_eq!(night.told(1, &unknown), "+unreachable");

    let (unknown, whole) = (Arc::new(unknown), Arc::new(three().status()));
    let cluster = ClusterState { name: "alpha".into(), ensembles: 3, silent_since: None, no_access: None, ready: true, forbidden: vec![] };
    let holding = |cluster: &ClusterState, statuses: &[&Arc<EnsembleStatus>]| {
        of_cluster(cluster, statuses).map(|(_, sign)| sign == Sign::plain(true))
    };
    assert_eq!(holding(&cluster, &[&unknown, &unknown, &whole]), [false, true]);
    assert_eq!(holding(&cluster, &[&unknown, &unknown, &whole, &whole]), [false, false]);
    assert_eq!(holding(&ClusterState { silent_since: Some(whole.since), ..cluster }, &[&unknown, &unknown]), [true, false]);
}

#[test]
fn clock_jump_neither_fires_nor_delays_alert() {
    let (mut night, hurt) = (Night::default(), three().down(3).status());
    night.pass(30, &hurt);
    night.jump_ms = HOUR;
    assert_eq!(night.told(15, &hurt), "");
    night.jump_ms = -DAY;
    assert_eq!(night.told(16, &hurt), "+at_risk");
}

#[test]
fn narrowest_threshold_wins_and_disabled_rule_is_ignored() {
    let set = |on: &str, labels: &str, rule, for_s, is_off| {
        let (on, labels) = (on.parse().unwrap(), labels.parse().unwrap());
        Threshold { id: String::new(), on, labels, rule, set: InForce { limit: None, for_s, is_off }, by: "mei".into() }
    };
    let thresholds = vec![
        set("*", "", Rule::AtRisk, 1, true),
        set("alpha", "tier=test", Rule::MemberDown, 20, false),
        set("alpha", "", Rule::MemberDown, 5, false),
        set("*", "tier=test", Rule::MemberDown, 5, false),
        set("alpha/prod", "tier=live", Rule::MemberDown, 5, false),
        set("alpha/shop", "", Rule::MemberDown, 5, false),
    ];
    let (mut night, hurt) = (Night { thresholds, ..Night::default() }, three().down(3).status());
    assert_eq!([night.told(20, &hurt), night.told(1, &hurt)], ["", "+member_down"]);
}

#[test]
fn resolution_goes_only_to_possibly_notified_receivers() {
    let (mut night, whole, hurt) = (Night::default(), three().status(), three().down(3).status());
    night.pass(61, &hurt);
    assert_eq!(said(&night.tracker.due("muted", |_| false, |_| true)) + &said(&night.tracker.due("asleep", |_| true, |_| false)), "");
    assert_eq!(said(&night.tracker.due("slow", |_| true, |_| true)), "+at_risk");

    let mut successor = Night::default();
    successor.tracker.adopt(&night.tracker.changed());
    assert_eq!(said(&successor.tracker.due("slow", |_| true, |_| true)), "+at_risk", "an unconfirmed alert must be due again");
    assert_eq!(successor.told(600, &hurt), "+at_risk");
    successor.pass(61, &whole);
    assert_eq!(["muted", "asleep", "slow"].map(|name| said(&successor.tracker.due(name, |_| true, |_| true))), ["", "", "-at_risk"]);
    successor.tracker.give_up(whole.since.plus_ms(2 * DAY));
    assert!(successor.tracker.alerts().all(Alert::is_settled));
}

#[test]
fn alert_is_due_again_after_a_failed_repeat() {
    let (mut night, hurt) = (Night::default(), three().down(3).status());
    assert_eq!(night.told(61, &hurt), "+at_risk");
    let firing: Vec<Alert> = night.tracker.alerts().cloned().collect();
    night.tracker.not_repeated("another receiver", &firing);
    assert_eq!(night.told(1, &hurt), "");
    night.tracker.not_repeated("pager", &firing);
    assert_eq!(night.told(1, &hurt), "+at_risk");
    assert_eq!(night.told(600, &hurt), "");
}
