//! Tests the findings for recorded responses of real members, using the production parsers and
//! aggregation.

use menagerie_core::observed::{Mode, ProbeOutcome, Startup};
use menagerie_i18n::ENGLISH;
use menagerie_model::{
    EnsembleStatus, Health,
    ensemble::{
        finding::{Finding, SkippedBy},
        member::Source,
    },
};
use menagerie_state::projection::fixtures::{EnsembleFixture, ensemble};
use menagerie_zookeeper::{mntr, srvr};

const SRVR: &str = include_str!("../../../../zookeeper/src/fixtures/3.9.4-leader.srvr.txt");
const MNTR: &str = include_str!("../../../../zookeeper/src/fixtures/3.9.4-leader.mntr.txt");
const SRVR_3_8: &str = include_str!("../../../../zookeeper/src/fixtures/3.8.0-leader.srvr.txt");
const MNTR_3_8: &str = include_str!("../../../../zookeeper/src/fixtures/3.8.0-leader.mntr.txt");

/// Builds three members that all report one leader's recorded values. `source` is the origin of the
/// `mntr` response.
fn three_members((srvr, mntr): (&str, &str), source: Source, startup: Startup) -> EnsembleFixture {
    let Ok(srvr::Reply::Serving(Mode::Leader, srvr)) = srvr::parse(srvr) else { panic!("{srvr}") };
    let Ok(mntr::Reply::Mntr(mntr)) = mntr::parse(mntr) else { panic!("{mntr}") };
    let mut fixture = ensemble("orders").voters(3).startup(startup);
    for (myid, mode) in [(1, Mode::Leader), (2, Mode::Follower), (3, Mode::Follower)] {
        let outcome = ProbeOutcome::Serving { mode, srvr: srvr.clone() };
        fixture = fixture.responds(myid, outcome).mntr(myid, (*mntr).clone(), source);
    }
    fixture
}

/// Appends the finding that the recorded release always causes.
fn with_release(mut findings: Vec<Finding>) -> Vec<Finding> {
    findings.push(Finding::ReleaseVulnerable { version: "3.9.4".into(), is_packaged: false });
    findings
}

fn status(startup: Startup) -> EnsembleStatus {
    three_members((SRVR, MNTR), Source::Mntr, startup).status()
}

#[test]
fn heap_use_warns_above_third_and_degrades_above_half() {
    // 214 MiB of paths and data, and 57 MiB for 200,020 znodes.
    let heap_pressure = |heap_mb| vec![Finding::HeapPressure { data_mb: 271, heap_mb }];
    for (heap_mb, health, findings) in [
        (None, Health::Healthy, vec![]),
        (Some(815), Health::Healthy, vec![]),
        (Some(814), Health::Healthy, heap_pressure(814)),
        (Some(542), Health::Healthy, heap_pressure(542)),
        (Some(541), Health::Degraded, heap_pressure(541)),
    ] {
        let status = status(Startup { heap_mb, ..Startup::default() });
        assert_eq!(
            (status.health, status.is_low_on_heap()),
            (health, health == Health::Degraded),
            "{heap_mb:?}"
        );
        assert_eq!(status.findings, with_release(findings), "{heap_mb:?}");
        let verdict = (ENGLISH.verdict)(&status, status.since);
        assert_eq!(
            verdict.advice == "raise the heap in the pod template.",
            health == Health::Degraded,
            "{}",
            verdict.advice
        );
    }
}

#[test]
fn epoch_end_is_reported_at_ninety_percent() {
    for (zxid, findings) in [
        ("0x100030d70", vec![]),
        ("0x1e6666666", vec![]),
        ("0x1e6666667", vec![Finding::ZxidRollover { percent: 90 }]),
        ("0x1fffffff0", vec![Finding::ZxidRollover { percent: 99 }]),
    ] {
        let srvr = SRVR.replace("0x100030d70", zxid);
        let status = three_members((&srvr, MNTR), Source::Mntr, Startup::default()).status();
        assert_eq!(
            (status.health, status.findings),
            (Health::Healthy, with_release(findings)),
            "{zxid}"
        );
    }
}

#[test]
fn skipped_acls_are_reported_without_degrading() {
    for by in [SkippedBy::Operator, SkippedBy::Settings] {
        let status = status(Startup { acls_skipped: Some(by), ..Startup::default() });
        assert_eq!(
            (status.health, status.findings),
            (Health::Healthy, with_release(vec![Finding::AclsSkipped { by }]))
        );
    }
}

#[test]
fn open_snapshots_need_reachable_admin_server() {
    let startup = |snapshots_open| Startup { snapshots_open, ..Startup::default() };
    let is_reported = |fixture: EnsembleFixture| {
        let status = fixture.status();
        assert_eq!(status.health, Health::Healthy);
        status.findings.contains(&Finding::SnapshotsOpen { port: 8080 })
    };
    let newer = (SRVR, MNTR);
    let older = (SRVR_3_8, MNTR_3_8);
    assert!(
        is_reported(three_members(newer, Source::Mntr, startup(true))),
        "the AdminServer reported the voting view"
    );
    assert!(
        is_reported(
            three_members(newer, Source::AdminServer, startup(true)).without_admin_server()
        ),
        "the AdminServer reported the metrics"
    );
    assert!(
        !is_reported(three_members(newer, Source::Mntr, startup(true)).without_admin_server()),
        "the AdminServer never responded"
    );
    assert!(
        !is_reported(three_members(newer, Source::AdminServer, startup(false))),
        "the commands may be disabled"
    );
    assert!(
        !is_reported(three_members(older, Source::AdminServer, startup(true))),
        "3.8 has no such commands"
    );
}
