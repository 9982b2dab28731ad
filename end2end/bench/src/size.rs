//! The size and duration of a run.

use std::{sync::OnceLock, time::Duration};

/// The parameters that differ between a full run and a smoke run.
#[derive(Debug)]
pub struct Size {
    pub ensembles: u16,
    pub ensembles_by_address: u16,
    pub tenants: usize,
    /// The number of children of each of the two wide znodes.
    pub wide_znodes: [usize; 2],
    /// The fan-out at each depth of the tree. It has many small subtrees, like Kafka's topics.
    pub tree: [usize; 3],
    pub imported_znodes: usize,
    /// The sizes of the tree that is backed up, in ascending order.
    pub backed_up_znodes: [usize; 2],
    /// The sessions that are open while Clients is, each with 200 watches.
    pub sessions: usize,
    pub analysed_transactions: usize,
    /// The number of lines that `bench.sh` logs. With ZooKeeper's own, they must fit the 100,000
    /// that Menagerie reads.
    pub log_lines: usize,
    pub streams: usize,
    pub deleted_pods: usize,
    pub past_requests: usize,
    /// The speed of the browser's link.
    pub link_bits_per_s: u32,
    /// The length of one round of load, in seconds.
    pub load_s: u16,
    /// The number of runs for each side of a comparison. With five, the ratios of one build
    /// differed by a third.
    pub load_rounds: usize,
    /// The time after which every ensemble's configuration has been read and the memory used at
    /// startup is released.
    pub settle: Duration,
    /// How long the idle server is measured. History is written once a minute.
    pub idle: Duration,
}

const FULL: Size = Size {
    ensembles: 1_000,
    ensembles_by_address: 200,
    tenants: 50,
    wide_znodes: [20_000, 300_000],
    tree: [500, 57, 6],
    imported_znodes: 100_000,
    backed_up_znodes: [200_000, 2_000_000],
    sessions: 5_000,
    analysed_transactions: 10_000_000,
    log_lines: 99_000,
    streams: 200,
    deleted_pods: 40,
    past_requests: 100_000,
    link_bits_per_s: 1_600_000,
    load_s: 4,
    load_rounds: 15,
    settle: Duration::from_secs(150),
    idle: Duration::from_secs(60),
};

/// Just enough to show that every measurement still works.
const SMOKE: Size = Size {
    ensembles: 12,
    ensembles_by_address: 3,
    tenants: 3,
    wide_znodes: [300, 2_000],
    tree: [4, 57, 6],
    imported_znodes: 1_500,
    backed_up_znodes: [1_000, 2_000],
    sessions: 110,
    analysed_transactions: 20_000,
    log_lines: 2_000,
    streams: 5,
    deleted_pods: 3,
    past_requests: 500,
    link_bits_per_s: 1_000_000_000,
    load_s: 1,
    load_rounds: 5,
    settle: Duration::ZERO,
    idle: Duration::from_secs(3),
};

static IS_SMOKE: OnceLock<()> = OnceLock::new();

/// Makes this process a smoke run.
pub fn enable_smoke() {
    IS_SMOKE.get_or_init(|| ());
}

/// Returns the size of this run.
pub fn size() -> &'static Size {
    if IS_SMOKE.get().is_some() { &SMOKE } else { &FULL }
}
