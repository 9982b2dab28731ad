//! Decodes percent-encoded URLs, which Dubbo and others use as znode names. Renders the base URL,
//! then one parameter per line.

use std::net::IpAddr;

use super::{
    lines::Lines,
    number::{MaybeTimestamp, parse_millis},
};
use crate::decode::as_text;

/// Decodes a URL in the znode's data.
pub fn decode_data(_: &str, bytes: &[u8]) -> Option<String> {
    render(as_text(bytes)?.trim())
}

/// Decodes a URL in the znode's name, if the data is empty or an IP address, which Curator writes
/// by default.
pub fn decode_name(path: &str, bytes: &[u8]) -> Option<String> {
    as_text(bytes).filter(|text| text.is_empty() || text.parse::<IpAddr>().is_ok())?;
    render(path.rsplit('/').next()?)
}

fn render(encoded: &str) -> Option<String> {
    let (scheme, _) =
        encoded.split_once("%3A%2F%2F").or_else(|| encoded.split_once("%3a%2f%2f"))?;
    scheme
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || b"+-.".contains(&byte))
        .then_some(())?;
    let url = percent_decode(encoded)?;
    let (base, parameters) = url.split_once('?').unwrap_or((&url, ""));
    let mut lines = Lines::default();
    lines.add(0, format_args!("{base}"));
    for parameter in parameters.split('&').filter(|parameter| !parameter.is_empty()) {
        // Values may be double-encoded.
        let (name, value) = parameter.split_once('=').unwrap_or((parameter, ""));
        match parse_millis(value) {
            Some(time) => lines.add(1, format_args!("{name}: {}", MaybeTimestamp(time))),
            None => lines.add(
                1,
                format_args!("{name}: {}", percent_decode(value).as_deref().unwrap_or(value)),
            ),
        }
    }
    lines.into_text(true)
}

/// Resolves percent escapes. Returns `None` for an invalid escape or invalid UTF-8.
pub fn percent_decode(encoded: &str) -> Option<String> {
    let mut bytes = Vec::with_capacity(encoded.len());
    let mut parts = encoded.split('%');
    bytes.extend(parts.next()?.bytes());
    for part in parts {
        let (code, rest) = part
            .split_at_checked(2)
            .filter(|(code, _)| code.bytes().all(|byte| byte.is_ascii_hexdigit()))?;
        bytes.push(u8::from_str_radix(code, 16).ok()?);
        bytes.extend(rest.bytes());
    }
    String::from_utf8(bytes).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    const PROVIDER: &str = "dubbo%3A%2F%2F10.0.0.7%3A20880%2Fcom.example.Orders%3Fapplication%3Dshop%26methods%3Dfind%2Csave%26timestamp%3D1700000000000";
    const EXPECTED: &str = "dubbo://10.0.0.7:20880/com.example.Orders\n  application: shop\n  \
        methods: find,save\n  timestamp: 1700000000000 (2023-11-14 22:13:20 UTC)\n";

    #[test]
    fn provider_shows_base_url_and_parameters() {
        let path = format!("/dubbo/com.example.Orders/providers/{PROVIDER}");
        for default_data in [&b""[..], b"10.0.0.7"] {
            assert_eq!(decode_name(&path, default_data).as_deref(), Some(EXPECTED));
        }
        assert_eq!(decode_name(&path, b"{}"), None, "real data takes precedence over the name");
        assert_eq!(decode_data("/a", PROVIDER.as_bytes()).as_deref(), Some(EXPECTED));
    }

    #[test]
    fn other_text_is_not_decoded() {
        for other in [
            "http://a/b?c=d",
            "a%20b",
            "a%3A%2F%2Fb%2",
            "a%3A%2F%2F%ff",
            "a b%3A%2F%2F",
            "100%",
            "",
        ] {
            assert_eq!(decode_data("/a", other.as_bytes()), None, "{other}");
        }
    }
}
