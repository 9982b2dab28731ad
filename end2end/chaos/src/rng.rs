//! Deterministic randomness from a single seed.
//!
//! Each decision depends only on the seed, a stream name and a sequence number, so one ensemble's
//! timing doesn't affect another's choices. SplitMix64 is implemented here so that library upgrades
//! can't change what a seed means.

use std::time::Duration;

/// The random number generator for one decision.
#[derive(Clone, Debug)]
pub struct Rng(u64);

impl Rng {
    /// Creates the generator for decision `n` of the named stream.
    pub fn new(seed: u64, stream: &str, n: u32) -> Self {
        let name = stream.bytes().fold(0xcbf2_9ce4_8422_2325, |hash: u64, byte| {
            (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
        });
        let mut rng = Self(seed ^ name ^ (u64::from(n) << 32));
        rng.next_u64();
        rng
    }

    fn next_u64(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// Returns a number in `0..limit`, or 0 if `limit` is 0.
    pub fn below(&mut self, limit: usize) -> usize {
        (self.next_u64() % limit.max(1) as u64) as usize
    }

    /// Returns true with a probability of `chance` percent.
    pub fn percent(&mut self, chance: usize) -> bool {
        self.below(100) < chance
    }

    pub fn seconds(&mut self, min: f64, max: f64) -> Duration {
        let fraction = self.below(1_000) as f64 / 1_000.0;
        Duration::from_secs_f64((max - min).mul_add(fraction, min))
    }

    /// Picks a choice by weight. Returns `None` if the total weight is zero.
    pub fn choose_weighted<T: Clone>(&mut self, choices: &[(u8, T)]) -> Option<T> {
        let sum: usize = choices.iter().map(|(weight, _)| usize::from(*weight)).sum();
        let mut remaining = self.below(sum);
        choices.iter().find_map(|(weight, choice)| {
            match remaining.checked_sub(usize::from(*weight)) {
                Some(rest) => {
                    remaining = rest;
                    None
                }
                None => Some(choice.clone()),
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sequence_depends_on_seed_stream_and_number() {
        let sample = |seed, stream, n| {
            (0..8)
                .scan(Rng::new(seed, stream, n), |rng, _| Some(rng.below(1_000)))
                .collect::<Vec<_>>()
        };
        assert_eq!(sample(7, "own", 1), sample(7, "own", 1));
        assert_ne!(sample(7, "own", 1), sample(8, "own", 1));
        assert_ne!(sample(7, "own", 1), sample(7, "own", 2));
        assert_ne!(sample(7, "own", 1), sample(7, "others", 1));
    }

    #[test]
    fn choices_follow_their_weights() {
        let mut rng = Rng::new(1, "test", 0);
        let samples = (0..1_000)
            .filter_map(|_| rng.choose_weighted(&[(3, 'a'), (0, 'b'), (1, 'c')]))
            .collect::<Vec<_>>();
        let count = |value| samples.iter().filter(|c| **c == value).count();
        assert_eq!((samples.len(), count('b')), (1_000, 0));
        assert!(count('a') > 2 * count('c') && count('c') > 100);
        assert_eq!(rng.choose_weighted::<char>(&[]), None);
    }
}
