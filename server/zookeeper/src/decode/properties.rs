//! Decodes Java properties like `Properties.load`: drops comments, joins continuation lines and
//! resolves escapes.

use super::lines::{Lines, quote_if_empty};
use crate::decode::{as_text, is_json};

const WHITESPACE: [char; 2] = [' ', '\t'];

/// Renders one line per entry.
///
/// Almost any text is a valid properties file. So the znode must either be named `*.properties`, or
/// contain only `key=value` lines: at least two, and one with a dotted key.
pub fn decode(path: &str, bytes: &[u8]) -> Option<String> {
    let text = as_text(bytes).filter(|text| !is_json(text))?.replace("\r\n", "\n");
    let has_extension = path.ends_with(".properties");
    let mut lines = Lines::default();
    let mut count = 0;
    let mut has_dot = false;
    for entry in entries(&text) {
        let (key, rest) = split_key(&entry);
        let is_plain = rest.starts_with('=')
            && key.chars().all(|char| char.is_alphanumeric() || "._-[]".contains(char));
        (has_extension || is_plain).then_some(())?;
        let value = rest.strip_prefix(['=', ':']).unwrap_or(rest).trim_start_matches(WHITESPACE);
        lines.add(
            0,
            format_args!(
                "{} = {}",
                quote_if_empty(&unescape(key)?),
                quote_if_empty(&unescape(value)?)
            ),
        );
        count += 1;
        has_dot |= key.contains('.');
    }
    if has_extension || (count > 1 && has_dot) { lines.into_text(true) } else { None }
}

/// Returns the logical lines. A line that ends in an odd number of backslashes continues on the
/// next.
fn entries(text: &str) -> impl Iterator<Item = String> {
    let mut rest = text.split(['\n', '\r']).map(|line| line.trim_start_matches(WHITESPACE));
    std::iter::from_fn(move || {
        let mut line =
            rest.find(|line| !matches!(*line, "" | "\\") && !line.starts_with(['#', '!']))?;
        let mut entry = String::new();
        while (line.len() - line.trim_end_matches('\\').len()) % 2 == 1 {
            entry.push_str(line.strip_suffix('\\')?);
            line = rest.next().unwrap_or_default();
        }
        Some(entry + line)
    })
}

/// Splits an entry into its key and the rest, without the whitespace between them.
fn split_key(entry: &str) -> (&str, &str) {
    let mut is_escaped = false;
    let end = entry.find(|char| {
        let is_separator = !is_escaped && matches!(char, '=' | ':' | ' ' | '\t');
        is_escaped = !is_escaped && char == '\\';
        is_separator
    });
    let (key, rest) = entry.split_at(end.unwrap_or(entry.len()));
    (key, rest.trim_start_matches(WHITESPACE))
}

fn unescape(text: &str) -> Option<String> {
    let mut units = Vec::new();
    let mut chars = text.chars();
    while let Some(first) = chars.next() {
        let is_escape = first == '\\';
        match (is_escape, if is_escape { chars.next()? } else { first }) {
            (true, 'u') => units.push(
                (0..4)
                    .try_fold(0, |unit, _| Some(unit << 4 | chars.next()?.to_digit(16)? as u16))?,
            ),
            (true, 't') => units.push(0x09),
            (true, 'n') => units.push(0x0a),
            (true, 'f') => units.push(0x0c),
            // `Lines` drops carriage returns, but one in a value matters, so leave it escaped.
            (true, 'r') => units.extend("\\r".encode_utf16()),
            (_, char) => units.extend_from_slice(char.encode_utf16(&mut [0; 2])),
        }
    }
    String::from_utf16(&units).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Written by Java 17.
    #[test]
    fn escapes_are_resolved() {
        let text = decode("/a", include_bytes!("fixtures/java.properties")).unwrap();
        let mut lines: Vec<_> = text.lines().collect();
        lines.sort_unstable();
        assert_eq!(
            lines,
            [
                "db.url = jdbc:postgresql://db:5432/shop?ssl=true",
                "dir = C:\\temp\\",
                "greeting = 你好😀"
            ]
        );
    }

    #[test]
    fn entries_continue_but_comments_do_not() {
        let text = b"! note\\\na\\ b : 1,\\\r\n   #2\rc 3\\t4\nd\ne==\\";
        assert_eq!(
            decode("/a.properties", text).as_deref(),
            Some("a b = 1,#2\nc = 3\t4\nd = \"\"\ne = =\n")
        );
    }

    #[test]
    fn other_text_is_not_decoded() {
        for other in [
            "a.b=1",
            "A=1\nB=2",
            "a.b: 1\nc: 2",
            "[a]\nb.c=1\nd=2",
            "a.b=\\u12\nc=1",
            "two words",
            "",
        ] {
            assert_eq!(decode("/a", other.as_bytes()), None, "{other}");
        }
        assert_eq!(decode("/a.properties", br#"{"a":1}"#), None);
    }
}
