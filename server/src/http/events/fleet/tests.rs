use menagerie_model::{
    Health, Timestamp,
    ensemble::{driver::DriverKind, quorum::QuorumBar},
};
use menagerie_view::fleet::Tally;
use proptest::{collection::vec, prelude::*, test_runner::RngSeed};

use super::*;

fn row(index: usize, health: Health, clients: u32) -> FleetRow {
    FleetRow {
        name: EnsembleName::new("alpha", "shop", format!("zk{index}")),
        health,
        since: Timestamp::from_ms(0),
        maintenance: None,
        quorum_bar: QuorumBar {
            needed: 2,
            voters: Vec::new(),
            observers: Vec::new(),
            by_weight: None,
        },
        survives: None,
        lag: None,
        driver: DriverKind::StatefulSet,
        version: None,
        znodes: None,
        clients: Some(clients),
        summary: Default::default(),
        operation: None,
    }
}

fn page(ensembles: u32, rows: Vec<FleetRow>) -> Shared<FleetPage> {
    Shared::new(FleetPage {
        tally: Tally { all: ensembles, ..Tally::default() },
        clusters: Vec::new(),
        facets: Default::default(),
        rows,
        matched: 0,
        page: 1,
        nearest: None,
        operations_unknown: false,
        has_role: true,
        can_create: false,
        can_change: false,
        now: Timestamp::from_ms(0),
    })
}

fn sent_rows(update: Option<Shared<FleetUpdate>>) -> Vec<String> {
    let Some(FleetUpdate::Rows { rows, .. }) = update.as_deref() else { panic!("{update:?}") };
    rows.iter().map(|row| row.name.name.clone()).collect()
}

#[test]
fn update_is_shared_only_between_the_same_pages() {
    let recent = RecentUpdates::default();
    let between = |from, to| recent.between(from, to, Compare::Everything);
    let [before, after, after_again, after_for_another_user] =
        [1, 2, 2, 7].map(|ensembles| page(ensembles, Vec::new()));
    let update = between(Some(&before), &after).unwrap();
    assert!(update.ptr_eq(&between(Some(&before), &after).unwrap()));

    let other = between(Some(&before), &after_for_another_user).unwrap();
    assert!(matches!(&*other, FleetUpdate::Rows { tally, .. } if tally.all == 7));
    assert!(
        matches!(*between(None, &after).unwrap(), FleetUpdate::Full(_)),
        "a new stream starts with a snapshot"
    );
    assert!(between(Some(&after_again), &after).is_none());
}

#[test]
fn old_updates_are_dropped() {
    let recent = RecentUpdates::default();
    for ensembles in 0..100 {
        recent.between(None, &page(ensembles, Vec::new()), Compare::Everything);
    }
    assert_eq!(recent.0.lock().len(), MAX_RECENT_UPDATES);
}

#[test]
fn change_is_sent_without_the_counters_of_other_rows() {
    let recent = RecentUpdates::default();
    let mut sent =
        Sent::showing(&page(2, vec![row(0, Health::Healthy, 5), row(1, Health::Healthy, 5)]));
    let after = page(2, vec![row(0, Health::Healthy, 6), row(1, Health::AtRisk, 5)]);
    assert_eq!(sent_rows(sent.update_changes(&recent, &after)), ["zk1"]);
    assert!(sent_rows(sent.update_everything(&recent, &after)).contains(&"zk0".to_owned()));
    assert!(sent.update_everything(&recent, &after).is_none());
}

#[test]
fn new_reason_is_a_change_but_its_age_is_not() {
    let with = |summary: &str| FleetRow {
        summary: [summary.into(), String::new()],
        ..row(0, Health::AtRisk, 5)
    };
    assert!(!differs_beyond_counters(
        &with("Member 2 is down for 9 s."),
        &with("Member 2 is down for 11 s.")
    ));
    assert!(differs_beyond_counters(
        &with("Member 2 is down for 9 s."),
        &with("Member 2 is starting.")
    ));
}

/// Applies an update as a browser does.
fn apply(shown: &mut FleetPage, update: &FleetUpdate) {
    match update {
        FleetUpdate::Full(page) => shown.clone_from(page),
        FleetUpdate::Rows { rows, tally, .. } => {
            shown.tally = tally.clone();
            for row in rows {
                *shown.rows.iter_mut().find(|shown| shown.name == row.name).unwrap() = row.clone();
            }
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(39), failure_persistence: None, ..ProptestConfig::default() })]

    /// Few distinct values, so that rows and totals often change back.
    #[test]
    fn browser_shows_every_change_at_once_and_every_counter_when_due(
        steps in vec((0..2_u32, vec((any::<bool>(), 0..2_u32), 1..3), any::<bool>()), 1..30),
    ) {
        let recent = RecentUpdates::default();
        let mut sent = Sent::default();
        let mut shown = (*page(9, Vec::new())).clone();
        for (ensembles, rows, are_counters_due) in steps {
            let to_row = |(index, (is_healthy, clients))| row(index, if is_healthy { Health::Healthy } else { Health::AtRisk }, clients);
            let page = page(ensembles, rows.into_iter().enumerate().map(to_row).collect());
            let update = if are_counters_due { sent.update_everything(&recent, &page) } else { sent.update_changes(&recent, &page) };
            if let Some(update) = update {
                apply(&mut shown, &update);
            }
            let visible = |page: &FleetPage| {
                let rows: Vec<_> = page.rows.iter().map(|row| (row.health, if are_counters_due { row.clients } else { None })).collect();
                (page.tally.all, rows)
            };
            prop_assert_eq!(visible(&shown), visible(&page));
        }
    }
}
