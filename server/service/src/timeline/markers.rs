//! Chooses the events that are marked on the charts.

use std::collections::HashSet;

use menagerie_model::{
    Timestamp,
    operations::OperationRow,
    timeline::{Entry, Event, Marker, series::Series},
};

/// Returns the operations that get a band: those on the members.
pub(super) fn operations_in(entries: &[Entry]) -> Vec<OperationRow> {
    entries
        .iter()
        .filter_map(|(_, event)| match event {
            Event::Operation(row) if !row.action.is_data() => Some(row.clone()),
            _ => None,
        })
        .collect()
}

/// Returns the first event for each marker and point of `series`, oldest first. The band of an
/// operation stands for the changes during it.
pub(super) fn marked_entries(
    entries: &[Entry],
    operations: &[OperationRow],
    series: &Series,
) -> Vec<Entry> {
    let mut taken = HashSet::new();
    let mut marked = Vec::new();
    for (at, event) in entries.iter().rev() {
        let Some(marker) = event.marker() else { continue };
        let is_shown = marker == Marker::Fault || !is_in_band(operations, *at);
        if is_shown && taken.insert((marker, series.point(*at))) {
            marked.push((*at, event.clone()));
        }
    }
    marked
}

fn is_in_band(operations: &[OperationRow], at: Timestamp) -> bool {
    operations.iter().any(|row| {
        row.requested_at.floor_to_second() <= at && row.ended_at.is_none_or(|end| at <= end)
    })
}

#[cfg(test)]
mod tests {
    use menagerie_model::{
        EnsembleName, OperationId,
        actions::{ActionKind, data::DataAction},
        operations::OperationState,
        timeline::MemberEvent,
        timestamp::{HOUR, MINUTE},
    };

    use super::*;

    #[test]
    fn operation_hides_the_markers_of_its_changes_but_not_of_faults() {
        let at = |minute: i64| Timestamp::from_ms(minute * MINUTE);
        let member = |minute, event| (at(minute), Event::Member { pod: "zk-0".into(), event });
        let restart = OperationRow {
            id: OperationId("1".into()),
            ensemble: EnsembleName::new("alpha", "orders", "zk"),
            action: ActionKind::Restart,
            sizes: None,
            state: OperationState::Succeeded,
            done: 1,
            steps: 1,
            requested_by: "mei".into(),
            requested_at: at(10).plus_ms(500),
            ended_at: Some(at(20)),
        };
        let clean_up =
            OperationRow { action: ActionKind::Data(DataAction::ClearZnode), ..restart.clone() };
        assert_eq!(operations_in(&[(at(10), Event::Operation(clean_up))]), []);
        let entries = [
            member(21, MemberEvent::PodDeleted),
            member(15, MemberEvent::Restarted(None)),
            member(12, MemberEvent::PodDeleted),
            (at(10), Event::Operation(restart)),
        ];
        let marked =
            marked_entries(&entries, &operations_in(&entries), &Series::new(at(0), HOUR, MINUTE));
        assert_eq!(marked.into_iter().map(|(time, _)| time).collect::<Vec<_>>(), [at(15), at(21)]);
    }
}
