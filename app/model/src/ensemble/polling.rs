//! What Menagerie's own polls cost an ensemble.

use serde::{Deserialize, Serialize};

/// Requests, the connections that were opened for them, and the bytes of both directions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Traffic {
    /// How many.
    pub requests: u32,
    /// How many of them found no connection that was still open.
    pub connections: u32,
    /// How large together.
    pub bytes: u64,
}

/// Requests of a minute, at most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Budget {
    /// While all members serve and no operation runs.
    pub at_rest: u32,
    /// Whatever happens.
    pub ever: u32,
}

/// A minute of one replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Polling {
    /// In the last whole minute.
    pub used: Traffic,
    /// What it may use.
    pub budget: Budget,
}
