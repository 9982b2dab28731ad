//! Renders JSON as an indented outline. No field is hidden: a decoder only chooses what shares a
//! line, and adds notes.

use std::fmt::{Display, Formatter, Result};

use super::{
    json::Json,
    lines::{Lines, quote_if_empty},
    number::{MaybeTimestamp, parse_millis},
};

/// The layout of a field.
pub enum Style {
    /// One line per field for an object, and a single line for any other value.
    Plain,
    /// A single line, even for an object.
    Row,
    /// Followed by the date, if the value is a millisecond timestamp.
    Time,
    /// Followed by a note in parentheses.
    Note(String),
}

/// A callback that picks a style from a field's key path and value.
type StyleFn<'a> = &'a dyn Fn(&[&str], &Json) -> Style;

/// Renders all fields of an object.
pub fn render_outline(object: &Json, style: StyleFn) -> Option<String> {
    let mut lines = Lines::default();
    write(&mut lines, &mut Vec::new(), object, style);
    lines.into_text(true)
}

fn write<'a>(lines: &mut Lines, names: &mut Vec<&'a str>, object: &'a Json, style: StyleFn) {
    let depth = names.len();
    let mut fields: Vec<_> = object.fields().iter().collect();
    // Numbered fields, such as Kafka's partitions, are stored in hash map order.
    fields.sort_by_key(|(name, _)| name.parse::<u64>().ok());
    for (name, value) in fields {
        if lines.is_full() {
            return;
        }
        names.push(name);
        let name = quote_if_empty(name);
        let field_style = style(names, value);
        let note =
            if let Style::Note(note) = &field_style { format!(" ({note})") } else { String::new() };
        if let (Style::Time, Some(time)) = (&field_style, value.text().and_then(parse_millis)) {
            lines.add(depth, format_args!("{name}: {}", MaybeTimestamp(time)));
        } else if matches!(field_style, Style::Row) || value.fields().is_empty() {
            lines.add(depth, format_args!("{name}: {}{note}", Row(value)));
        } else {
            lines.add(depth, format_args!("{name}{note}"));
            write(lines, names, value, style);
        }
        names.pop();
    }
}

/// A value displayed on one line.
struct Row<'a>(&'a Json);

impl Display for Row<'_> {
    fn fmt(&self, f: &mut Formatter) -> Result {
        let comma = |index| if index == 0 { "" } else { ", " };
        match self.0 {
            Json::Text(text) if text == "null" || text.contains(", ") => write!(f, "{text:?}"),
            Json::Literal(text) | Json::Text(text) => f.write_str(quote_if_empty(text)),
            Json::List(items) => {
                f.write_str("[")?;
                items
                    .iter()
                    .enumerate()
                    .try_for_each(|(index, item)| write!(f, "{}{}", comma(index), Row(item)))?;
                f.write_str("]")
            }
            Json::Object(fields) => {
                f.write_str("{")?;
                for (index, (name, value)) in fields.iter().enumerate() {
                    write!(f, "{}{}: {}", comma(index), quote_if_empty(name), Row(value))?;
                }
                f.write_str("}")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn outline_keeps_empty_and_duplicate_fields() {
        let json = Json::parse_with_fields(
            br#"{"a":{},"a":null,"":"","b":{"c":[1.0,-2,"x, y","null",{"d":true}]}}"#,
            &[],
        )
        .unwrap();
        let expected =
            "a: {}\na: null\n\"\": \"\"\nb\n  c: [1.0, -2, \"x, y\", \"null\", {d: true}]\n";
        assert_eq!(render_outline(&json, &|_, _| Style::Time).as_deref(), Some(expected));
    }
}
