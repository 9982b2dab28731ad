//! Formats numbers, sizes and latencies for display.

/// Formats a number with thousands separators: `1,842`.
pub fn thousands(value: u64) -> String {
    let digits = value.to_string();
    let mut out = String::with_capacity(digits.len() + digits.len() / 3);
    for (i, digit) in digits.chars().enumerate() {
        if i > 0 && (digits.len() - i).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

/// Formats a number with the form of its noun that has this index, or else with the last form.
pub(crate) fn with_noun(n: u64, forms: &[&str], index: usize) -> String {
    let noun = forms.get(index).or(forms.last()).copied().unwrap_or_default();
    format!("{} {noun}", thousands(n))
}

/// Formats a size in decimal (SI) units: `214 bytes`, `9.1 MB`.
pub fn bytes(value: u64) -> String {
    match value {
        1 => "1 byte".into(),
        0..=999 => format!("{value} bytes"),
        1_000..=999_999 => format!("{} kB", decimals(value as f64 / 1e3)),
        1_000_000..=999_999_999 => format!("{} MB", decimals(value as f64 / 1e6)),
        _ => format!("{} GB", decimals(value as f64 / 1e9)),
    }
}

/// Formats a value with one decimal place below ten, and none from ten up.
pub fn decimals(value: f64) -> String {
    if value < 9.95 { format!("{value:.1}") } else { thousands(value.round() as u64) }
}

/// Formats a number per second: `0.4/s`, `1,200/s`.
pub fn rate(per_second: f64) -> String {
    if per_second < 0.05 { "0/s".into() } else { format!("{}/s", decimals(per_second)) }
}

/// Formats a latency in milliseconds, with more decimal places for small values.
pub fn latency(ms: f64) -> String {
    if ms < 0.005 {
        "0".into()
    } else if ms < 0.95 {
        format!("{ms:.2}")
    } else {
        decimals(ms)
    }
}
