use super::*;
use crate::{EnsembleName, Timestamp, access::Scope};

const GI: u64 = 1 << 30;

fn name(name: &str) -> EnsembleName {
    EnsembleName::new("alpha", "shop", name)
}

fn team() -> Scope {
    Scope::Namespace("alpha".into(), "shop".into())
}

/// Returns the size of members with one CPU and a 10 GiB volume each.
fn size(members: u16, memory_gi: u64) -> Allocation {
    Allocation {
        members: Some(members),
        member_cpu_milli: 1000,
        member_memory_bytes: memory_gi * GI,
        storage_bytes: u64::from(members) * 10 * GI,
    }
}

/// Builds a claim in a team that has the ensemble `a`, and the kept volumes of `deleted`.
fn claim(ensemble: &str, target: Allocation, resource: Resource, limit: u64) -> CapacityClaim {
    let mut ceilings = Ceilings::default();
    ceilings.set(resource, Some(limit));
    let observed = Allocations::default().with([
        (name("a"), size(3, 2)),
        (name("deleted"), Allocation { storage_bytes: 30 * GI, ..Allocation::default() }),
        (EnsembleName::new("alpha", "other-team", "a"), size(9, 9)),
    ]);
    CapacityClaim {
        ensemble: name(ensemble),
        target,
        ceilings: vec![(team(), ceilings)],
        observed,
        observed_at: Timestamp::from_ms(0),
        unknown: vec![],
    }
}

#[test]
fn claim_counts_each_ensemble_once() {
    use Resource::{Ensembles, Members, Memory, Storage};
    let exceeded = |needed, available| Err(CeilingResult::Exceeded { needed, available });
    let cases = [
        ("exactly full", claim("b", size(3, 2), Members, 6), None, Ok(())),
        ("one too many", claim("b", size(3, 2), Members, 5), None, exceeded(3, 2)),
        (
            "reserved for another",
            claim("b", size(3, 2), Members, 6),
            Some(("c", size(1, 2))),
            exceeded(3, 2),
        ),
        ("own reservation", claim("b", size(3, 2), Members, 6), Some(("b", size(3, 2))), Ok(())),
        (
            "ceiling lowered after approval",
            claim("b", size(3, 2), Members, 5),
            Some(("b", size(3, 2))),
            exceeded(3, 2),
        ),
        (
            "reserved and observed",
            claim("b", size(3, 2), Members, 6),
            Some(("a", size(3, 2))),
            Ok(()),
        ),
        ("kept volumes are no ensemble", claim("b", size(3, 2), Ensembles, 2), None, Ok(())),
        (
            "kept volumes are storage",
            claim("b", size(1, 2), Storage, 65 * GI),
            None,
            exceeded(10 * GI, 5 * GI),
        ),
        ("kept volumes reused", claim("deleted", size(3, 2), Storage, 60 * GI), None, Ok(())),
        ("shrinking over the ceiling", claim("a", size(1, 2), Members, 0), None, Ok(())),
        ("another resource grows", claim("a", size(3, 4), Members, 0), None, Ok(())),
        (
            "more and larger members",
            claim("a", size(5, 2), Memory, 19 * GI),
            Some(("a", size(3, 4))),
            exceeded(4 * GI, 3 * GI),
        ),
    ];
    for (case, claim, reserved, expected) in cases {
        let reservations =
            reserved.into_iter().map(|(ensemble, size)| (name(ensemble), size)).collect();
        assert_eq!(
            claim.admit(reservations).map_err(|refused| refused.0.result),
            expected,
            "{case}"
        );
    }
}

#[test]
fn unknown_use_blocks_only_growth() {
    let admit = |members| {
        CapacityClaim {
            unknown: vec![team()],
            ..claim("a", size(members, 2), Resource::Members, 99)
        }
        .admit(vec![])
    };
    assert_eq!(admit(5).unwrap_err().0.result, CeilingResult::Unknown);
    assert_eq!(admit(1), Ok(()));
}

#[test]
fn wider_ceiling_counts_other_teams() {
    let mut claim = claim("b", size(3, 2), Resource::Members, 6);
    claim.ceilings.push((Scope::Everything, Ceilings { members: Some(14), ..Ceilings::default() }));
    assert_eq!(claim.admit(vec![]).unwrap_err().0.scope, Scope::Everything);
}
