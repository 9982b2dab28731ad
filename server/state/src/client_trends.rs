//! Follows the clients' load on one ensemble, to notice a jump, and growth that will fill the heap.
//! It only reads existing polls.
//!
//! # Invariants
//!
//! - Load that merely moves between members, as in a restart, is neither a jump nor growth.
//! - A forecast reaches only as far ahead as the growth so far supports.

use std::collections::VecDeque;

use menagerie_model::{
    EnsembleStatus, IntoEnumIterator, Member, Timestamp, VariantArray,
    ensemble::{
        activity::Activity,
        client_problem::{ClientProblem, Growing, LoadKind},
        heap,
        member::Mntr,
    },
    timestamp::HOUR,
};

/// The completed periods that are kept. Seven hours of growth support a forecast of a week.
const MAX_PERIODS: usize = 44;
/// The periods whose peak is the usual load, and the newer ones that are left out. So a jump is
/// reported for one or two periods.
const USUAL_PERIODS: usize = 6;
const JUMP_PERIODS: usize = 1;
const JUMP_FACTOR: u32 = 5;
/// Growth counts if it has gone on through this many equal parts of its time.
const MIN_RISES: usize = 4;
/// How many times further a forecast may reach than the growth has lasted.
const FORECAST_FACTOR: f64 = 24.0;

type Figures<const N: usize> = [Option<u32>; N];
const LOAD_KINDS: usize = LoadKind::VARIANTS.len();
const GROWING: [Growing; 3] = [Growing::Watches, Growing::Sessions, Growing::Tree];

#[derive(Debug, Default)]
pub struct ClientTrends {
    /// When the current period began.
    began_at: Option<Timestamp>,
    /// The highest load of each period, the current one last.
    peaks: VecDeque<Figures<LOAD_KINDS>>,
    /// The lowest size of each period, likewise. Watches and sessions are those of all members, and
    /// the tree is in kB.
    floors: VecDeque<Figures<{ GROWING.len() }>>,
}

impl ClientTrends {
    /// Adds the ensemble's current figures. Only call it while all members serve.
    pub fn record(&mut self, status: &EnsembleStatus, period_ms: i64, now: Timestamp) {
        self.add(
            std::array::from_fn(|index| load(status, LoadKind::VARIANTS[index])),
            GROWING.map(|of| size(status, of)),
            period_ms,
            now,
        );
    }

    fn add(
        &mut self,
        loads: Figures<LOAD_KINDS>,
        sizes: Figures<{ GROWING.len() }>,
        period_ms: i64,
        now: Timestamp,
    ) {
        match self.began_at.map(|began_at| (now.ms() - began_at.ms()).div_euclid(period_ms)) {
            Some(0) => {}
            Some(1) => {
                self.began_at = self.began_at.map(|began_at| began_at.plus_ms(period_ms));
                self.begin_period();
            }
            // After a gap, the periods would no longer be evenly spaced.
            _ => {
                *self = Self { began_at: Some(now), ..Self::default() };
                self.begin_period();
            }
        }
        for (peak, load) in self.peaks.back_mut().into_iter().flatten().zip(loads) {
            *peak = load.max(*peak);
        }
        for (floor, size) in self.floors.back_mut().into_iter().flatten().zip(sizes) {
            *floor = floor.iter().chain(&size).min().copied();
        }
    }

    fn begin_period(&mut self) {
        if self.peaks.len() > USUAL_PERIODS + JUMP_PERIODS {
            self.peaks.pop_front();
        }
        if self.floors.len() > MAX_PERIODS {
            self.floors.pop_front();
        }
        self.peaks.push_back([None; LOAD_KINDS]);
        self.floors.push_back([None; GROWING.len()]);
    }

    /// Returns the first kind of load that is far above its usual peak now.
    pub fn jump(&self, status: &EnsembleStatus) -> Option<ClientProblem> {
        LoadKind::iter().find_map(|kind| self.jump_to(kind, load(status, kind)?))
    }

    fn jump_to(&self, of: LoadKind, to: u32) -> Option<ClientProblem> {
        let from = self
            .peaks
            .iter()
            .rev()
            .skip(1 + JUMP_PERIODS)
            .filter_map(|peaks| peaks[of as usize])
            .max()?;
        let threshold = from.saturating_mul(JUMP_FACTOR).max(noticeable_load(of));
        (to >= threshold).then_some(ClientProblem::Jump { of, from, to })
    }

    /// Returns the growth that fills a heap first. It takes the worst case, in which one member
    /// gets all that is added.
    pub fn growth(&self, status: &EnsembleStatus, period_ms: i64) -> Option<ClientProblem> {
        let free_bytes = status.members.iter().filter_map(free_heap).min()?;
        let forecasts =
            GROWING.into_iter().filter_map(|of| self.forecast(of, free_bytes, period_ms));
        forecasts.min_by_key(|(hours_left, _)| *hours_left).map(|(_, growth)| growth)
    }

    fn forecast(
        &self,
        of: Growing,
        free_bytes: u64,
        period_ms: i64,
    ) -> Option<(u32, ClientProblem)> {
        let floors: Vec<u32> =
            self.floors.iter().rev().skip(1).map_while(|floors| floors[of as usize]).collect();
        // The longest time through which it has risen at a steady pace. One step up is no growth.
        let (periods, rise) =
            (1..=floors.len().checked_sub(1)? / MIN_RISES).rev().find_map(|stride| {
                let rises: Vec<u32> = (0..MIN_RISES)
                    .map(|part| floors[part * stride].saturating_sub(floors[(part + 1) * stride]))
                    .collect();
                let total: u64 = rises.iter().copied().map(u64::from).sum();
                let is_steady = total > 0
                    && rises.iter().all(|rise| u64::from(*rise) * 2 * MIN_RISES as u64 >= total);
                is_steady.then_some((stride * MIN_RISES, total))
            })?;
        let hours = (periods as i64 * period_ms) as f64 / HOUR as f64;
        let (bytes_each, shown_each) = match of {
            Growing::Watches => (heap::BYTES_PER_WATCH, 1),
            Growing::Sessions => (heap::BYTES_PER_SESSION, 1),
            Growing::Tree => (1_000, 1_000),
        };
        let hours_left = free_bytes as f64 / (rise * bytes_each) as f64 * hours;
        if hours_left > hours * FORECAST_FACTOR {
            return None;
        }
        let hours_left = (hours_left.ceil() as u32).max(1);
        Some((
            hours_left,
            ClientProblem::Growth {
                of,
                per_hour: ((rise * shown_each) as f64 / hours) as u64,
                hours_left,
            },
        ))
    }
}

/// Returns the load below which no ensemble notices it.
const fn noticeable_load(kind: LoadKind) -> u32 {
    match kind {
        LoadKind::Writes => 100,
        LoadKind::WrittenBytes => 100_000,
        LoadKind::Reads => 1_000,
        LoadKind::NewSessions => 5,
        LoadKind::Watches => 10_000,
        LoadKind::Ephemerals => 1_000,
    }
}

fn mntr(member: &Member) -> Option<&Mntr> {
    member.current_srvr().and(member.mntr.as_ref()).map(|mntr| &mntr.value)
}

fn rate(member: &Member, counter: fn(Activity) -> u64) -> Option<u64> {
    Some(counter(mntr(member)?.load.rates?))
}

fn total_rate(status: &EnsembleStatus, counter: fn(Activity) -> u64) -> Option<u64> {
    status.members.iter().map(|member| rate(member, counter)).sum()
}

fn load(status: &EnsembleStatus, kind: LoadKind) -> Option<u32> {
    let leader = status.members.get(usize::from(status.leader?))?;
    let value = match kind {
        LoadKind::Writes => rate(leader, |rates| rates.writes)? / 10,
        LoadKind::WrittenBytes => rate(leader, |rates| rates.written_bytes)? / 10,
        LoadKind::Reads => total_rate(status, |rates| rates.reads)? / 10,
        LoadKind::NewSessions => total_rate(status, |rates| rates.connects)? / 10,
        LoadKind::Watches => return size(status, Growing::Watches),
        LoadKind::Ephemerals => mntr(leader)?.ephemerals?,
    };
    Some(u32::try_from(value).unwrap_or(u32::MAX))
}

fn size(status: &EnsembleStatus, of: Growing) -> Option<u32> {
    let value = match of {
        Growing::Watches => {
            status.members.iter().map(|member| mntr(member)?.watches).sum::<Option<u64>>()?
        }
        Growing::Sessions => status.clients?.into(),
        Growing::Tree => heap::tree_size(status.data_size?, status.znodes?) / 1_000,
    };
    Some(u32::try_from(value).unwrap_or(u32::MAX))
}

/// Estimates the bytes of a member's heap that its znodes, watches and sessions leave.
fn free_heap(member: &Member) -> Option<u64> {
    let mntr = mntr(member)?;
    let tree = heap::tree_size(mntr.data_size?, member.current_srvr()?.value.znodes);
    let clients = mntr
        .watches?
        .saturating_mul(heap::BYTES_PER_WATCH)
        .saturating_add(u64::from(member.clients()?) * heap::BYTES_PER_SESSION);
    Some(
        (u64::from(member.diagnostics.heap_mb?) << 20).saturating_sub(tree).saturating_sub(clients),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    const PERIOD_MS: i64 = HOUR / 6;

    /// Returns the trends after one period for each number, as both the writes and the watches.
    fn trends(values: impl IntoIterator<Item = u32>) -> ClientTrends {
        let mut trends = ClientTrends::default();
        for (period, value) in (0..).zip(values) {
            trends.add(
                [Some(value); LOAD_KINDS],
                [Some(value), None, None],
                PERIOD_MS,
                Timestamp::from_ms(period * PERIOD_MS),
            );
        }
        trends
    }

    #[test]
    fn jump_needs_a_history_a_factor_and_a_noticeable_load() {
        for (history, to, is_jump) in [
            (&[10, 10, 500][..], 500, true),
            (&[10, 500, 500], 500, true),
            (&[10, 500, 500, 500], 500, false),
            (&[10, 500], 500, false),
            (&[150, 10, 10, 500], 500, false),
            (&[1, 1, 99], 99, false),
        ] {
            assert_eq!(
                trends(history.iter().copied()).jump_to(LoadKind::Writes, to).is_some(),
                is_jump,
                "{history:?}"
            );
        }
    }

    #[test]
    fn steady_growth_gives_the_time_until_the_heap_is_full() {
        let leak = trends((0..8).map(|period| period * 100_000));
        let growth =
            ClientProblem::Growth { of: Growing::Watches, per_hour: 600_000, hours_left: 6 };
        assert_eq!(leak.forecast(Growing::Watches, 900_000_000, PERIOD_MS), Some((6, growth)));
    }

    #[test]
    fn step_plateau_and_distant_end_are_no_growth() {
        for values in [
            [0, 1, 2, 900_000, 900_001, 900_002, 0],
            [0, 300_000, 600_000, 900_000, 900_000, 900_000, 0],
            [0, 10, 20, 30, 40, 50, 60],
        ] {
            assert_eq!(
                trends(values).forecast(Growing::Watches, 900_000_000, PERIOD_MS),
                None,
                "{values:?}"
            );
        }
    }

    #[test]
    fn history_is_bounded_and_starts_over_after_a_gap() {
        let mut trends = trends(0..1_000);
        assert_eq!((trends.peaks.len(), trends.floors.len()), (8, 45));
        trends.add([None; LOAD_KINDS], [None; 3], PERIOD_MS, Timestamp::from_ms(0));
        assert_eq!((trends.peaks.len(), trends.floors.len()), (1, 1));
    }
}
