//! Compares an ensemble's data size with its heap. A server keeps the entire tree in memory, but
//! reports only the size of paths and data.

/// The ratio of heap to data that leaves enough headroom.
const SAFE_HEAP_RATIO: u64 = 3;
/// Below this ratio of heap to data, the next snapshot or restart can run out of memory.
const MIN_HEAP_RATIO: u64 = 2;
const MIB: u64 = 1024 * 1024;

/// The heap that a znode takes beyond its path and data. Measured on the `DataTree` of 3.7.2 and
/// 3.9.4 with Java 17: 304 to 373 bytes.
const BYTES_PER_ZNODE: u64 = 300;

/// Measured on 3.9.4 with Java 17: 146 bytes on a path that others watch too, and 285 on one of its
/// own.
pub const BYTES_PER_WATCH: u64 = 250;
/// Measured likewise, without TLS: 3,314 bytes.
pub const BYTES_PER_SESSION: u64 = 3_300;

/// Estimates the bytes of heap that a tree takes, from `zk_approximate_data_size` and the number of
/// znodes.
pub const fn tree_size(data_size: u64, znodes: u64) -> u64 {
    data_size.saturating_add(znodes.saturating_mul(BYTES_PER_ZNODE))
}

/// Returns the data size in MiB if it exceeds a third of the heap.
pub fn pressure(data_bytes: u64, heap_mb: u32) -> Option<u32> {
    let data_mb = u32::try_from(data_bytes / MIB).unwrap_or(u32::MAX);
    (data_bytes.saturating_mul(SAFE_HEAP_RATIO) > u64::from(heap_mb) * MIB).then_some(data_mb)
}

/// Returns whether the data uses more than half of the heap. Both are in MiB.
pub const fn is_half_full(data_mb: u32, heap_mb: u32) -> bool {
    data_mb as u64 * MIN_HEAP_RATIO > heap_mb as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn many_small_znodes_cause_heap_pressure() {
        assert_eq!(pressure(tree_size(20 * MIB, 1_000), 256), None);
        assert_eq!(pressure(tree_size(20 * MIB, 500_000), 256), Some(163));
    }

    #[test]
    fn thresholds_are_a_third_and_half_of_heap() {
        for (data_mb, heap_mb, has_pressure, half_full) in [
            (0, 256, false, false),
            (85, 256, false, false),
            (86, 256, true, false),
            (128, 256, true, false),
            (129, 256, true, true),
        ] {
            let actual = pressure(u64::from(data_mb) * MIB, heap_mb);
            assert_eq!(
                (actual, is_half_full(data_mb, heap_mb)),
                (has_pressure.then_some(data_mb), half_full),
                "{data_mb} of {heap_mb}"
            );
        }
    }
}
