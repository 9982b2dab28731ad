//! A zxid formatted for comparison: leading counter digits that all members share are dimmed.

use leptos::{either::Either, prelude::*};
use menagerie_model::Zxid;

/// The counter's length in hex digits. At most half are dimmed, so that some remain prominent.
const COUNTER_DIGITS: usize = 8;

/// Counts the leading counter digits that all zxids share, up to half of them. Returns 0 if the
/// epochs differ.
pub fn shared_digits(zxids: &[Zxid]) -> usize {
    let Some((first, rest)) = zxids.split_first() else { return 0 };
    if rest.is_empty() || rest.iter().any(|other| other.epoch() != first.epoch()) {
        return 0;
    }
    let first_counter = counter_hex(*first);
    let shared = |other: &Zxid| {
        first_counter.bytes().zip(counter_hex(*other).bytes()).take_while(|(a, b)| a == b).count()
    };
    rest.iter().map(shared).min().unwrap_or(0).min(COUNTER_DIGITS / 2)
}

fn counter_hex(zxid: Zxid) -> String {
    format!("{:08x}", zxid.counter())
}

/// A zxid with its first `shared` counter digits dimmed.
#[component]
pub fn ZxidText(zxid: Zxid, #[prop(optional)] shared: usize) -> impl IntoView {
    if zxid.epoch() == 0 {
        return Either::Left(view! { <span class="mono">{zxid.to_string()}</span> });
    }
    let counter = counter_hex(zxid);
    let (dim, rest) = counter.split_at(shared.min(COUNTER_DIGITS));
    let dim = if dim.is_empty() {
        Either::Left(())
    } else {
        Either::Right(view! { <span class="dim">{dim.to_owned()}</span> })
    };
    let epoch = format!("0x{:x}", zxid.epoch());
    Either::Right(view! { <span class="mono nb">{epoch}{dim}{rest.to_owned()}</span> })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shared_digits_are_capped_and_need_same_epoch() {
        let zxid = |counter: u64| Zxid((0x2a << 32) | counter);
        assert_eq!(shared_digits(&[zxid(0x3f1c7), zxid(0x3ea95)]), 4);
        assert_eq!(shared_digits(&[zxid(0x3f1c7), zxid(0x3f1c7)]), 4);
        assert_eq!(shared_digits(&[zxid(0x1003f1c7), zxid(0x3ea95)]), 0);
        assert_eq!(shared_digits(&[zxid(1), Zxid(1)]), 0);
        assert_eq!(shared_digits(&[zxid(1)]), 0);
    }
}
