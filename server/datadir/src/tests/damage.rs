//! Files that are cut or changed at any byte.

use proptest::{prelude::*, sample::Index, test_runner::RngSeed};

use super::*;

/// Returns a log, and the offsets at which its records start, with the end of the last one.
pub fn log_with_offsets(file: &Path) -> (Vec<u8>, Vec<usize>) {
    let bytes = fs::read(file).unwrap();
    let next = |start: &usize| {
        let length = u32::from_be_bytes(bytes[start + 8..start + 12].try_into().unwrap()) as usize;
        (length > 0).then_some(start + 12 + length + 1)
    };
    let offsets = std::iter::successors(Some(16), next).collect();
    (bytes, offsets)
}

fn first_log() -> (Vec<u8>, Vec<usize>) {
    log_with_offsets(&files(&recording("3.9.4"), "log.")[0])
}

/// Returns the plain, the gzip or the snappy snapshot.
fn snapshot(compression: usize) -> Vec<u8> {
    fs::read(&files(&recording("3.9.4"), "snapshot.")[1 + compression]).unwrap()
}

#[test]
fn zeros_in_place_of_a_record_do_not_end_the_log() {
    let (mut bytes, offsets) = first_log();
    bytes[offsets[5]..offsets[6]].fill(0);
    assert_eq!(
        read_log(&bytes).unwrap_err().to_string(),
        format!("invalid zeros between records at byte {}", offsets[5])
    );
}

#[test]
fn log_is_not_taken_for_a_snapshot() {
    assert_eq!(
        read_snapshot(&first_log().0).unwrap_err().to_string(),
        "invalid magic number at byte 0"
    );
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(41), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn unfinished_record_is_reported_at_its_start(at: Index, is_padded: bool) {
        let (mut bytes, offsets) = first_log();
        let cut = 16 + at.index(offsets.last().unwrap() - 16);
        let whole = offsets.partition_point(|offset| *offset <= cut) - 1;
        let has_begun = bytes[offsets[whole]..cut].iter().any(|byte| *byte != 0);
        if is_padded { bytes[cut..].fill(0) } else { bytes.truncate(cut) }
        match read_log(&bytes) {
            Ok(transactions) => prop_assert_eq!((transactions.len(), has_begun), (whole, false)),
            Err(error) => prop_assert!(matches!(
                error.kind,
                ErrorKind::Truncated
            ) && error.offset == offsets[whole] as u64, "{error}"),
        }
    }

    #[test]
    fn changed_record_is_damage_and_never_an_unfinished_write(record: Index, at: Index, in_prefix: bool, bit in 0..8_u8) {
        let (mut bytes, offsets) = first_log();
        let record = record.index(offsets.len() - 1);
        let length = if in_prefix { 12 } else { offsets[record + 1] - offsets[record] };
        bytes[offsets[record] + at.index(length)] ^= 1_u8 << bit;
        let error = read_log(&bytes).unwrap_err();
        prop_assert!(!matches!(
            error.kind,
            ErrorKind::Truncated
        ) && error.offset == offsets[record] as u64, "{error}");
    }

    /// Only the optional endings can be missing unnoticed.
    #[test]
    fn cut_snapshot_is_an_error_or_has_every_znode(compression in 0..3_usize, at: Index) {
        let bytes = snapshot(compression);
        let cut = at.index(bytes.len());
        match read_snapshot(&bytes[..cut]) {
            Ok(znodes) => prop_assert_eq!(znodes, read_snapshot(&bytes).unwrap()),
            Err(error) if compression == 0 => prop_assert!(matches!(
                error.kind,
                ErrorKind::Truncated
            ) && error.offset <= cut as u64),
            Err(_) => {}
        }
    }

    /// The header of a compressed file has bytes without meaning.
    #[test]
    fn changed_snapshot_is_an_error_or_has_the_same_znodes(compression in 0..3_usize, at: Index, bit in 0..8_u8) {
        let mut bytes = snapshot(compression);
        *at.get_mut(&mut bytes) ^= 1_u8 << bit;
        if let Ok(znodes) = read_snapshot(&bytes) {
            prop_assert!(compression > 0);
            prop_assert_eq!(znodes, read_snapshot(&snapshot(compression)).unwrap());
        }
    }
}
