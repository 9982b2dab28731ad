//! The ensembles that this replica records.

use std::collections::HashMap;

use menagerie_model::{EnsembleName, Timestamp, ensemble::past::PastState};
use menagerie_service::Services;
use menagerie_state::{
    Revision,
    history::{Recorder, Sampler},
};
use menagerie_store::TimelineRow;

use super::outbox::Outbox;

/// How many polls may be missed before an `mntr` response is stale.
const MAX_MISSED_POLLS: i64 = 3;

#[derive(Default)]
pub(super) struct Recording {
    ensembles: HashMap<EnsembleName, (Recorder, Sampler)>,
    /// The status table's revision at the last sample, and the point of the series that it filled.
    last_sample: Option<(Revision, Timestamp)>,
    pub pending: Outbox,
}

impl Recording {
    pub fn sample(&mut self, services: &Services) {
        let now = services.clock.now();
        let stale_before = now.plus_ms(services.config.probe.mntr_interval_ms.cast_signed().saturating_mul(-MAX_MISSED_POLLS));
        let point = now.floor(Sampler::STEP_MS);
        let previous = self.last_sample.replace((services.state.statuses.revision(), point));
        let seen_revision = previous.filter(|(_, filled)| *filled == point).map_or(0, |(revision, _)| revision);
        let updated: Vec<_> = services.state.statuses.with_rows(|rows| rows.filter(|row| row.updated > seen_revision).cloned().collect());
        for row in updated {
            let name = &row.status.name;
            let Some(((recorder, sampler), observed)) = self.ensembles.get_mut(name).zip(services.state.observed(name)) else { continue };
            self.pending.rows.extend(recorder.new_state(&row.status, &observed, now).map(|state| TimelineRow::state(name, &state)));
            self.pending.rows.extend(recorder.new_events(&row.status).into_iter().map(|event| TimelineRow::event(name, event)));
            self.pending.add_minute(name, sampler.sample(&row.status, now, stale_before));
        }
    }

    /// Stops recording ensembles that aren't in `names`, which must be sorted. Returns those not yet being recorded.
    pub fn retain(&mut self, names: &[EnsembleName]) -> Vec<EnsembleName> {
        for (name, (_, sampler)) in self.ensembles.extract_if(|name, _| names.binary_search(name).is_err()) {
            self.pending.add_minute(&name, sampler.finish());
        }
        names.iter().filter(|name| !self.ensembles.contains_key(name)).cloned().collect()
    }

    pub fn begin(&mut self, names: Vec<EnsembleName>, mut last_states: HashMap<EnsembleName, PastState>) {
        self.last_sample = None;
        for name in names {
            let recorder = Recorder::new(last_states.remove(&name));
            self.ensembles.insert(name, (recorder, Sampler::default()));
        }
    }
}
