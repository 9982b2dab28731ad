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
const MISSED: i64 = 3;

#[derive(Default)]
pub(super) struct Recording {
    ensembles: HashMap<EnsembleName, (Recorder, Sampler)>,
    /// The status table's revision at the last sample, and the point of the series that it filled.
    looked: Option<(Revision, Timestamp)>,
    pub new: Outbox,
}

impl Recording {
    pub fn look(&mut self, services: &Services) {
        let now = services.clock.now();
        let stale = now.plus_ms(services.config.probe.mntr_interval_ms.cast_signed().saturating_mul(-MISSED));
        let point = now.floor(Sampler::STEP_MS);
        let before = self.looked.replace((services.present.board.revision(), point));
        let seen = before.filter(|(_, filled)| *filled == point).map_or(0, |(revision, _)| revision);
        let news: Vec<_> = services.present.board.look(|rows| rows.filter(|row| row.updated > seen).cloned().collect());
        for row in news {
            let name = &row.status.name;
            let Some(((recorder, sampler), observed)) = self.ensembles.get_mut(name).zip(services.present.observed(name)) else { continue };
            self.new.rows.extend(recorder.new_state(&row.status, &observed, now).map(|state| TimelineRow::state(name, &state)));
            self.new.rows.extend(recorder.new_events(&row.status).into_iter().map(|event| TimelineRow::event(name, event)));
            self.new.add_minute(name, sampler.sample(&row.status, now, stale));
        }
    }

    /// Stops recording ensembles that aren't in `names`, which must be sorted. Returns those not yet being recorded.
    pub fn keep_only(&mut self, names: &[EnsembleName]) -> Vec<EnsembleName> {
        for (name, (_, sampler)) in self.ensembles.extract_if(|name, _| names.binary_search(name).is_err()) {
            self.new.add_minute(&name, sampler.end());
        }
        names.iter().filter(|name| !self.ensembles.contains_key(name)).cloned().collect()
    }

    pub fn begin(&mut self, names: Vec<EnsembleName>, mut last: HashMap<EnsembleName, PastState>) {
        self.looked = None;
        for name in names {
            let recorder = Recorder::after(last.remove(&name));
            self.ensembles.insert(name, (recorder, Sampler::default()));
        }
    }
}
