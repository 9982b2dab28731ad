//! Groups the findings of many ensembles by kind.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use menagerie_model::{EnsembleName, EnsembleStatus, Health, ensemble::finding::Finding};
use menagerie_view::fleet::findings::{FindingGroup, FindingRow, MAX_ROWS_PER_KIND};

/// Groups the open findings that pass `include`. Sorts the groups by severity, then by the number
/// of affected ensembles.
pub fn group_by_kind(
    statuses: &[Arc<EnsembleStatus>],
    include: impl Fn(&EnsembleName, &Finding) -> bool,
    can_accept: impl Fn(&EnsembleName) -> bool,
) -> Vec<FindingGroup> {
    let mut kinds: BTreeMap<&str, (Health, FindingGroup)> = BTreeMap::new();
    for status in statuses {
        let open = status
            .findings
            .iter()
            .filter(|finding| is_open(status, finding) && include(&status.name, finding));
        let mut counted_kinds = BTreeSet::new();
        for finding in open {
            let empty = FindingGroup { rows: Vec::new(), ensembles: 0 };
            let (severity, group) =
                kinds.entry(finding.kind()).or_insert((finding.severity(), empty));
            *severity = (*severity).min(finding.severity());
            group.ensembles += u32::from(counted_kinds.insert(finding.kind()));
            if group.rows.len() < MAX_ROWS_PER_KIND {
                let can_accept = finding.can_be_accepted() && can_accept(&status.name);
                group.rows.push(FindingRow {
                    ensemble: status.name.clone(),
                    finding: finding.clone(),
                    can_accept,
                    remedies: Vec::new(),
                });
            }
        }
    }
    let mut groups: Vec<_> = kinds.into_values().collect();
    groups.sort_by_key(|(severity, group)| (*severity, Reverse(group.ensembles)));
    groups.into_iter().map(|(_, group)| group).collect()
}

/// Excludes findings that are expected: a stopped ensemble, and the side effects of a running
/// change.
fn is_open(status: &EnsembleStatus, finding: &Finding) -> bool {
    !matches!(finding, Finding::Stopped { .. }) && !status.is_expected(finding)
}

#[cfg(test)]
mod tests {
    use menagerie_state::projection::fixtures::ensemble;

    use super::*;

    fn fleet() -> Vec<Arc<EnsembleStatus>> {
        let three = |name: &str| ensemble(name).voters(3).leader(1);
        [three("a").down(3), ensemble("b").voters(1).leader(1), ensemble("c").voters(1).leader(1)]
            .map(|fixture| Arc::new(fixture.status()))
            .into()
    }

    #[test]
    fn groups_are_sorted_by_severity_and_count_ensembles() {
        let groups = group_by_kind(&fleet(), |_, _| true, |name| name.name != "c");
        let counts: Vec<_> =
            groups.iter().map(|group| (group.rows[0].finding.kind(), group.ensembles)).collect();
        assert_eq!(counts[0], ("member_down", 1));
        assert!(counts.contains(&("single_member", 2)), "{counts:?}");
        let single =
            groups.iter().find(|group| group.rows[0].finding.kind() == "single_member").unwrap();
        assert_eq!(single.rows.iter().map(|row| row.can_accept).collect::<Vec<_>>(), [true, false]);
        let down = &groups[0].rows[0];
        assert!(!down.can_accept, "a member_down finding can't be accepted");
        let filtered =
            group_by_kind(&fleet(), |_, finding| finding.kind() != "single_member", |_| true);
        assert!(filtered.iter().all(|group| group.rows[0].finding.kind() != "single_member"));
    }

    #[test]
    fn ensemble_beyond_the_row_limit_counts_once() {
        let with_findings_twice = |number| {
            let mut status = ensemble(&format!("zk-{number}")).voters(1).leader(1).status();
            status.findings.extend_from_within(..);
            Arc::new(status)
        };
        let statuses: Vec<_> = (0..MAX_ROWS_PER_KIND).map(with_findings_twice).collect();
        let groups = group_by_kind(&statuses, |_, _| true, |_| true);
        assert_eq!(groups[0].ensembles as usize, statuses.len());
    }
}
