//! Colours JSON in the viewer, so that reading a znode doesn't download the editor.

use leptos::prelude::*;

/// Longer text stays plain, because each token is an element.
pub const MAX_BYTES: usize = 32 * 1024;

pub fn json(text: &str) -> AnyView {
    let spans: Vec<_> = tokens(text)
        .into_iter()
        .map(|(class, token)| view! { <span class=class>{token.to_owned()}</span> })
        .collect();
    crate::adaptations::erased(spans)
}

/// Splits indented JSON, which may be truncated, into pieces with their CSS classes.
fn tokens(mut text: &str) -> Vec<(&'static str, &str)> {
    let is_punctuation = |c: char| "{}[],: \n".contains(c);
    let mut tokens = Vec::new();
    while !text.is_empty() {
        let (class, end) = if text.starts_with('"') {
            let end = string_end(text);
            (
                if end.is_some_and(|end| text[end..].starts_with(':')) {
                    "json-key"
                } else {
                    "json-string"
                },
                end,
            )
        } else if text.starts_with(is_punctuation) {
            ("", text.find(|c: char| !is_punctuation(c)))
        } else {
            ("json-literal", text.find(is_punctuation))
        };
        let (token, rest) = text.split_at(end.unwrap_or(text.len()));
        tokens.push((class, token));
        text = rest;
    }
    tokens
}

fn string_end(text: &str) -> Option<usize> {
    let mut index = 1;
    loop {
        match text.as_bytes().get(index)? {
            b'"' => return Some(index + 1),
            b'\\' => index += 2,
            _ => index += 1,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_differ_from_values() {
        let coloured: Vec<_> = tokens(r#"{"a\":": ["\\", -1e9]}"#)
            .into_iter()
            .filter(|(class, _)| !class.is_empty())
            .collect();
        assert_eq!(
            coloured,
            [("json-key", r#""a\":""#), ("json-string", r#""\\""#), ("json-literal", "-1e9")]
        );
    }

    #[test]
    fn tokens_add_up_to_any_text() {
        let parts = ["\"", "\\", ":", "键", "1", "\n"];
        for number in 0..parts.len().pow(5) {
            let text = [0, 1, 2, 3, 4]
                .map(|position| parts[number / parts.len().pow(position) % parts.len()])
                .concat();
            assert_eq!(tokens(&text).into_iter().map(|(_, token)| token).collect::<String>(), text);
        }
    }
}
