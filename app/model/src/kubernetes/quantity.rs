//! Parses Kubernetes quantities (`500m`, `1.5`, `512Mi`, `2G`, `1e9`) as the API server does. No
//! amount is silently rounded away.

use std::fmt;

/// An amount in thousandths of its unit: of a core for CPU, of a byte for memory and storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Quantity(u128);

/// Formats as whole units, or else as thousandths, so that YAML can't misread the value.
impl fmt::Display for Quantity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0.is_multiple_of(1000) {
            write!(f, "{}", self.0 / 1000)
        } else {
            write!(f, "{}m", self.0)
        }
    }
}

impl Quantity {
    pub const fn from_units(units: u64) -> Self {
        Self(units as u128 * 1000)
    }

    pub const fn from_milli(thousandths: u64) -> Self {
        Self(thousandths as u128)
    }

    pub const fn from_mib(mib: u64) -> Self {
        Self::from_units(mib << 20)
    }

    /// Returns thousandths of the unit.
    pub const fn milli(self) -> u128 {
        self.0
    }

    /// Returns whole units, rounded up.
    pub const fn units(self) -> u64 {
        let units = self.0.div_ceil(1000);
        if units > u64::MAX as u128 { u64::MAX } else { units as u64 }
    }

    /// Returns whole MiB, rounded down.
    pub const fn mib(self) -> u64 {
        (self.0 / 1000 / (1 << 20)) as u64
    }

    /// Parses a quantity. Returns `None` if the API server would reject it, or if it is negative or
    /// too large.
    pub fn parse(text: &str) -> Option<Self> {
        let end = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
        let (number, suffix) = text.split_at(end);
        let (integer, fraction) = number.split_once('.').unwrap_or((number, ""));
        if integer.len() + fraction.len() == 0 || fraction.contains('.') || number.len() > 18 {
            return None;
        }
        let digits = integer
            .bytes()
            .chain(fraction.bytes())
            .fold(0_u128, |value, digit| value * 10 + u128::from(digit - b'0'));
        let scale = 10_u128.pow(fraction.len() as u32);
        // Like Kubernetes, round up anything finer than a thousandth.
        Some(Self((digits.checked_mul(factor(suffix)?)?).div_ceil(scale)))
    }
}

const fn binary(power: u32) -> u128 {
    1000 << (10 * power)
}

const fn decimal(power: u32) -> u128 {
    1000 * 1000_u128.pow(power)
}

/// Returns the suffix's multiplier, in thousandths.
fn factor(suffix: &str) -> Option<u128> {
    Some(match suffix {
        "m" => 1,
        "" => 1000,
        "k" => decimal(1),
        "M" => decimal(2),
        "G" => decimal(3),
        "T" => decimal(4),
        "P" => decimal(5),
        "E" => decimal(6),
        "Ki" => binary(1),
        "Mi" => binary(2),
        "Gi" => binary(3),
        "Ti" => binary(4),
        "Pi" => binary(5),
        "Ei" => binary(6),
        _ => {
            let exponent: u32 = suffix.strip_prefix(['e', 'E'])?.parse().ok()?;
            if exponent > 18 {
                return None;
            }
            1000 * 10_u128.pow(exponent)
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parse_matches_kubernetes() {
        for (text, milli) in [
            ("500m", 500),
            ("1", 1000),
            ("0.1", 100),
            (".5", 500),
            ("1.", 1000),
            ("0.0001", 1),
            ("2k", 2_000_000),
            ("1Ki", 1_024_000),
            ("1.5Gi", 1_610_612_736_000),
            ("1e3", 1_000_000),
            ("1E3", 1_000_000),
            ("0", 0),
        ] {
            assert_eq!(Quantity::parse(text), Some(Quantity(milli)), "{text}");
        }
        assert_eq!(Quantity::parse("512Mi").unwrap().mib(), 512);
        assert_eq!(
            ["1.5k", "1m", "99999999999999999E"].map(|text| Quantity::parse(text).unwrap().units()),
            [1500, 1, u64::MAX]
        );
    }

    #[test]
    fn invalid_quantity_is_rejected() {
        for text in [
            "",
            ".",
            "Gi",
            "1GB",
            "1 Gi",
            "-1Gi",
            "+1",
            "1..5",
            "1.2.3",
            "1gi",
            "1e",
            "1e99",
            "1e-3",
            "٣",
            "9999999999999999999Gi",
            "1KI",
            "NaN",
        ] {
            assert_eq!(Quantity::parse(text), None, "{text}");
        }
    }
}
