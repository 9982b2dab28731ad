//! The writes of a period, as the transaction logs have them.

use std::{
    iter::Sum,
    ops::{Add, AddAssign, Sub},
};

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoStaticStr, VariantArray};

use crate::Timestamp;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct WriteCount {
    /// The size of the paths and the data.
    pub bytes: u64,
    /// Each operation of a `multi` counts.
    pub writes: u64,
}

impl Add for WriteCount {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self { bytes: self.bytes + other.bytes, writes: self.writes + other.writes }
    }
}

impl AddAssign for WriteCount {
    fn add_assign(&mut self, other: Self) {
        *self = *self + other;
    }
}

impl Sub for WriteCount {
    type Output = Self;

    fn sub(self, other: Self) -> Self {
        Self {
            bytes: self.bytes.saturating_sub(other.bytes),
            writes: self.writes.saturating_sub(other.writes),
        }
    }
}

impl Sum for WriteCount {
    fn sum<I: Iterator<Item = Self>>(counts: I) -> Self {
        counts.fold(Self::default(), Add::add)
    }
}

#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumIter, VariantArray, IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
pub enum WriteKind {
    Create,
    SetData,
    /// Also of an ephemeral znode, by the end of its session.
    Delete,
    SetAcl,
    /// A request that the leader has logged as failed. It has no path.
    Failed,
}

/// The writes to a znode and everything below it, or to all siblings whose names fit a pattern.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WrittenPath {
    /// In a pattern, `*` stands for numbers and IDs.
    pub path: String,
    /// One of the names, if the last is a pattern.
    pub example: Option<String>,
    pub count: WriteCount,
}

/// A part of a period whose writes weren't read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogGap {
    pub from: Timestamp,
    pub to: Timestamp,
    pub cause: GapCause,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum GapCause {
    /// It wasn't shipped, and the member's logs don't have it.
    NoLog,
    /// It wasn't shipped, and Menagerie may not run commands in the members' pods.
    NoPermission,
    /// It wasn't shipped, and no member serves and reports where its logs are.
    NoMember,
    Unreadable,
}
