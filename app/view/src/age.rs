//! Reads ages as people type them.

/// Parses an age such as `90m` or `7 days` into seconds. `M` is refused, because it may mean
/// months.
pub fn parse_age(text: &str) -> Option<u32> {
    let text = text.trim();
    let (number, unit) = text.split_at(text.find(|c: char| !c.is_ascii_digit())?);
    let unit = unit.trim_start();
    let unit_s = match unit.to_lowercase().as_str() {
        _ if unit == "M" => return None,
        "s" | "sec" | "second" | "seconds" | "秒" => 1,
        "m" | "min" | "minute" | "minutes" | "分钟" => 60,
        "h" | "hour" | "hours" | "小时" => 3_600,
        "d" | "day" | "days" | "天" => 86_400,
        "w" | "week" | "weeks" | "周" => 604_800,
        _ => return None,
    };
    number.parse::<u32>().ok()?.checked_mul(unit_s)
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn age_needs_a_whole_number_and_a_unit() {
        for (text, seconds) in [
            ("90s", 90),
            ("90 min", 5_400),
            ("12H", 43_200),
            ("7 Days", 604_800),
            ("2周", 1_209_600),
        ] {
            assert_eq!(parse_age(text), Some(seconds), "{text}");
        }
        for text in ["7", "d", "-1d", "1.5h", "1h30m", "3M", "3 months", "99999999w"] {
            assert_eq!(parse_age(text), None, "{text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(74), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn random_age_is_refused_or_a_multiple_of_its_number(text in "[0-9]{0,9}(0| |d|min|天|é|-){0,3}") {
            if let Some(seconds) = parse_age(&text) {
                let number: u32 = text.trim_end_matches(|c: char| !c.is_ascii_digit()).parse().unwrap();
                prop_assert!([60, 86_400].iter().any(|unit| number.checked_mul(*unit) == Some(seconds)));
            }
        }
    }
}
