//! Indents JSON without parsing it, which preserves key order, duplicate keys and every digit of a
//! number. Only whitespace between tokens changes, so the page shows what is stored.

/// Formats JSON with one member or element per line. The text may be truncated.
pub fn json(text: &str) -> String {
    let mut out = String::with_capacity(text.len() * 2);
    let mut depth = 0_usize;
    let mut chars = text.chars().peekable();
    let mut in_string = false;
    let mut escaped = false;
    while let Some(c) = chars.next() {
        if in_string {
            out.push(c);
            in_string = escaped || c != '"';
            escaped = !escaped && c == '\\';
            continue;
        }
        match c {
            '{' | '[' => {
                while chars.next_if(|c| c.is_whitespace()).is_some() {}
                out.push(c);
                if let Some(end) = chars.next_if(|c| matches!(c, '}' | ']')) {
                    out.push(end);
                } else {
                    depth += 1;
                    new_line(&mut out, depth);
                }
            }
            '}' | ']' => {
                depth = depth.saturating_sub(1);
                new_line(&mut out, depth);
                out.push(c);
            }
            ',' => {
                out.push(c);
                new_line(&mut out, depth);
            }
            ':' => out.push_str(": "),
            c if c.is_whitespace() => {}
            c => {
                in_string = c == '"';
                out.push(c);
            }
        }
    }
    out
}

/// The maximum indentation level, so that a few brackets can't expand to megabytes of spaces.
const MAX_INDENT_DEPTH: usize = 20;

fn new_line(out: &mut String, depth: usize) {
    out.push('\n');
    out.extend(std::iter::repeat_n("  ", depth.min(MAX_INDENT_DEPTH)));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn indents_members_in_original_order() {
        let text = r#"{"z":1,"a":[true,{}],"s":"x, {y} \" :"}"#;
        assert_eq!(
            json(text),
            "{\n  \"z\": 1,\n  \"a\": [\n    true,\n    {}\n  ],\n  \"s\": \"x, {y} \\\" :\"\n}"
        );
    }

    #[test]
    fn preserves_digits_and_duplicate_keys() {
        assert_eq!(
            json(r#"{ "a" : 12345678901234567890.10 , "a" : 1e400 }"#),
            "{\n  \"a\": 12345678901234567890.10,\n  \"a\": 1e400\n}"
        );
    }

    #[test]
    fn deep_nesting_gives_bounded_output() {
        assert!(json(&"[".repeat(1_000_000)).len() < 45_000_000);
    }
}
