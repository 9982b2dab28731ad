//! Renders JSON as an indented outline. No field is hidden: a decoder only chooses what shares a line, and adds notes.

use std::fmt::{Display, Formatter, Result};

use super::{
    json::Json,
    lines::{Lines, visible},
    number::{Timed, millis},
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
type Choose<'a> = &'a dyn Fn(&[&str], &Json) -> Style;

/// Renders all fields of an object.
pub fn outline(object: &Json, style: Choose) -> Option<String> {
    let mut lines = Lines::default();
    write(&mut lines, &mut Vec::new(), object, style);
    lines.into_text(true)
}

fn write<'a>(lines: &mut Lines, names: &mut Vec<&'a str>, object: &'a Json, style: Choose) {
    let depth = names.len();
    let mut fields: Vec<_> = object.fields().iter().collect();
    // Numbered fields, such as Kafka's partitions, are stored in hash map order.
    fields.sort_by_key(|(name, _)| name.parse::<u64>().ok());
    for (name, value) in fields {
        if lines.is_full() {
            return;
        }
        names.push(name);
        let (name, chosen) = (visible(name), style(names, value));
        let note = if let Style::Note(note) = &chosen { format!(" ({note})") } else { String::new() };
        if let (Style::Time, Some(time)) = (&chosen, value.text().and_then(millis)) {
            lines.add(depth, format_args!("{name}: {}", Timed(time)));
        } else if matches!(chosen, Style::Row) || value.fields().is_empty() {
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
    fn fmt(&self, to: &mut Formatter) -> Result {
        let comma = |place| if place == 0 { "" } else { ", " };
        match self.0 {
            Json::Text(text) if text == "null" || text.contains(", ") => write!(to, "{text:?}"),
            Json::Word(text) | Json::Text(text) => to.write_str(visible(text)),
            Json::List(items) => {
                to.write_str("[")?;
                items.iter().enumerate().try_for_each(|(place, item)| write!(to, "{}{}", comma(place), Row(item)))?;
                to.write_str("]")
            }
            Json::Object(fields) => {
                to.write_str("{")?;
                for (place, (name, value)) in fields.iter().enumerate() {
                    write!(to, "{}{}: {}", comma(place), visible(name), Row(value))?;
                }
                to.write_str("}")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn outline_keeps_empty_and_duplicate_fields() {
        let json = Json::with(br#"{"a":{},"a":null,"":"","b":{"c":[1.0,-2,"x, y","null",{"d":true}]}}"#, &[]).unwrap();
        let told = "a: {}\na: null\n\"\": \"\"\nb\n  c: [1.0, -2, \"x, y\", \"null\", {d: true}]\n";
        assert_eq!(outline(&json, &|_, _| Style::Time).as_deref(), Some(told));
    }
}
