//! Checks the syntax of Go templates: every action is closed and every block has its `end`. Only
//! OpenSaola can evaluate them.

use menagerie_model::opensaola::TemplateError;

const BLOCKS: [&str; 5] = ["if", "range", "with", "define", "block"];
/// The number of characters quoted from an unclosed action.
const EXCERPT_LEN: usize = 40;

/// Returns the first syntax error.
pub fn find_error(text: &str) -> Option<TemplateError> {
    let mut open: Vec<&str> = Vec::new();
    let mut rest = text;
    while let Some((_, after)) = rest.split_once("{{") {
        let Some(length) = action_len(after) else {
            return Some(TemplateError::Open { text: after.chars().take(EXCERPT_LEN).collect() });
        };
        let action = after[..length].trim_start_matches('-').trim_start();
        let keyword = action.split(|c: char| !c.is_ascii_alphabetic()).next().unwrap_or_default();
        match keyword {
            block if BLOCKS.contains(&block) => open.push(block),
            "end" if open.pop().is_none() => {
                return Some(TemplateError::Stray { keyword: keyword.to_owned() });
            }
            "else" if open.is_empty() => {
                return Some(TemplateError::Stray { keyword: keyword.to_owned() });
            }
            _ => {}
        }
        rest = &after[length + 2..];
    }
    open.pop().map(|keyword| TemplateError::NoEnd { keyword: keyword.to_owned() })
}

/// Returns the offset of an action's closing braces, skipping any in strings and comments.
fn action_len(action: &str) -> Option<usize> {
    let bytes = action.as_bytes();
    let comment = action.trim_start_matches('-').trim_start();
    let mut at = if comment.starts_with("/*") { action.find("*/")? + 2 } else { 0 };
    while at < bytes.len() {
        match bytes[at] {
            b'}' if bytes.get(at + 1) == Some(&b'}') => return Some(at),
            b'`' => at += 1 + action[at + 1..].find('`')? + 1,
            quote @ (b'"' | b'\'') => at = skip_quoted(bytes, at + 1, quote)?,
            _ => at += 1,
        }
    }
    None
}

/// Returns the offset after the closing quote.
fn skip_quoted(bytes: &[u8], from: usize, quote: u8) -> Option<usize> {
    let mut at = from;
    while let Some(&byte) = bytes.get(at) {
        match byte {
            b'\\' => at += 2,
            b'\n' => return None,
            byte if byte == quote => return Some(at + 1),
            _ => at += 1,
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn valid_templates_pass() {
        for text in [
            "",
            "no template } at all }}",
            "{{ .Necessary.version }}",
            r#"{{ if eq .Necessary.version "3.7.1" }}3.7.1-2{{ else if eq .x "3.7.2" }}3.7.2{{ end }}"#,
            "{{- range .a }}{{- with .b }}{{ toYaml . | nindent 8 }}{{- end }}{{ end -}}",
            "{{`{{ $labels.instance }}`}}",
            r#"{{ "}}" }}{{ "\"}}" }}"#,
            "{{/* a comment with {{ and 'quotes */}}{{- /* another }} */ -}}",
            "{{ $x := 1 }}{{ template \"t\" }}{{ ending }}",
        ] {
            assert_eq!(find_error(text), None, "{text}");
        }
    }

    #[test]
    fn unbalanced_templates_are_reported() {
        let stray = |keyword: &str| Some(TemplateError::Stray { keyword: keyword.into() });
        let no_end = |keyword: &str| Some(TemplateError::NoEnd { keyword: keyword.into() });
        assert_eq!(find_error("a {{ .x"), Some(TemplateError::Open { text: " .x".into() }));
        assert!(matches!(find_error("{{ \"a }}"), Some(TemplateError::Open { .. })));
        assert!(matches!(find_error("{{ `a }}"), Some(TemplateError::Open { .. })));
        assert_eq!(find_error("{{ if .x }}"), no_end("if"));
        assert_eq!(find_error("{{ if .x }}{{ range .y }}{{ end }}"), no_end("if"));
        assert_eq!(find_error("{{ end }}"), stray("end"));
        assert_eq!(find_error("{{ if .x }}{{ end }}{{ else }}"), stray("else"));
    }
}
