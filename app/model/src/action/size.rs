//! Validates a requested number of voters, regardless of the current size.

use serde::{Deserialize, Serialize};

/// The allowed sizes. Every write waits for a majority, so more voters make writes slower, not safer.
pub const SIZES: [u16; 5] = [1, 3, 5, 7, 9];
const MOST: u16 = SIZES[SIZES.len() - 1];

/// The reason that a number of voters is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SizeFault {
    NotANumber,
    /// Zero or below.
    TooFew,
    /// More than nine.
    TooMany,
    /// An even number tolerates no more failures than the odd number below it.
    Even,
    /// The ensemble already has this size.
    Same,
}

impl SizeFault {
    /// Returns the error for this number of voters, if any.
    pub const fn of(voters: u16) -> Option<SizeFault> {
        match voters {
            0 => Some(SizeFault::TooFew),
            _ if voters > MOST => Some(SizeFault::TooMany),
            _ if voters.is_multiple_of(2) => Some(SizeFault::Even),
            _ => None,
        }
    }

    /// Parses and validates a number of voters from user input.
    pub fn check(typed: &str) -> Result<u16, SizeFault> {
        let typed = typed.trim();
        let digits = typed.strip_prefix(['-', '+']).unwrap_or(typed);
        if digits.is_empty() || !digits.bytes().all(|b| b.is_ascii_digit()) {
            return Err(SizeFault::NotANumber);
        }
        if typed.starts_with('-') {
            return Err(SizeFault::TooFew);
        }
        // A number that overflows counts as too many.
        let voters = digits.parse().unwrap_or(u16::MAX);
        Self::of(voters).map_or(Ok(voters), Err)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_odd_sizes_up_to_nine_are_valid() {
        for voters in ["1", "3", "5", "7", "9", " 5 ", "+3", "03"] {
            assert!(SizeFault::check(voters).is_ok(), "{voters}");
        }
        for (typed, fault) in [
            ("", SizeFault::NotANumber),
            ("three", SizeFault::NotANumber),
            ("3.0", SizeFault::NotANumber),
            ("-", SizeFault::NotANumber),
            ("٣", SizeFault::NotANumber),
            ("0", SizeFault::TooFew),
            ("-3", SizeFault::TooFew),
            ("-0", SizeFault::TooFew),
            ("2", SizeFault::Even),
            ("6", SizeFault::Even),
            ("8", SizeFault::Even),
            ("10", SizeFault::TooMany),
            ("11", SizeFault::TooMany),
            ("99999999999999999999", SizeFault::TooMany),
        ] {
            assert_eq!(SizeFault::check(typed), Err(fault), "{typed}");
        }
    }
}
