//! A server's counters of what its clients do.

/// Counts of a period, or rates.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Activity {
    /// The requests that this member answered by itself, pings included.
    pub reads: u64,
    /// The znodes that were created, written or deleted. Every member counts those of the whole
    /// ensemble.
    pub writes: u64,
    /// The size of their paths and data.
    pub written_bytes: u64,
    /// The requests to this member for a session, new or resumed, also those that it refused.
    pub connects: u64,
    /// The sessions that this member has expired. In an ensemble, the leader does that.
    pub expiries: u64,
}

impl Activity {
    /// Returns `None` if the counters were reset meanwhile.
    pub fn since(self, earlier: Self) -> Option<Self> {
        Some(Self {
            reads: self.reads.checked_sub(earlier.reads)?,
            writes: self.writes.checked_sub(earlier.writes)?,
            written_bytes: self.written_bytes.checked_sub(earlier.written_bytes)?,
            connects: self.connects.checked_sub(earlier.connects)?,
            expiries: self.expiries.checked_sub(earlier.expiries)?,
        })
    }

    /// Converts counts to tenths per second. Rounds up, so that a single event shows.
    pub fn per_second(self, elapsed_ms: i64) -> Option<Self> {
        let elapsed_ms = u64::try_from(elapsed_ms).ok().filter(|ms| *ms > 0)?;
        let rate = |count: u64| count.saturating_mul(10_000).div_ceil(elapsed_ms);
        Some(Self {
            reads: rate(self.reads),
            writes: rate(self.writes),
            written_bytes: rate(self.written_bytes),
            connects: rate(self.connects),
            expiries: rate(self.expiries),
        })
    }
}

/// The counters of a top-level znode and everything below it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PathCounters {
    /// The znode's name.
    pub name: String,
    /// Only reads of existing znodes count, and there are no connects.
    pub activity: Activity,
    /// The writes that a quota in it has rejected. Only the leader counts them, from 3.8 on.
    pub quota_rejections: u64,
}

/// Counters whose change is a reason to look closer. They are 0 if the server doesn't report them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Signals {
    /// The connections that were closed at once, as by `maxClientCnxns`.
    pub rejected_connections: u64,
    /// The writes below `/zookeeper`, where the quotas are.
    pub quota_edits: u64,
    pub quota_rejections: u64,
}
