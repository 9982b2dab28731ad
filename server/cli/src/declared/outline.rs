//! Maps between the paths of a YAML file's fields, such as `policies[0].ceilings.cpu`, and their
//! positions.

use std::collections::HashMap;

use serde_saphyr::granit_parser::{Event, Parser};

/// No declared field is deeper or longer. The limits bound the memory that any other file takes.
const MAX_DEPTH: usize = 8;
const MAX_KEY_CHARS: usize = 80;
const MAX_FIELDS: usize = 250_000;

/// A line and a column, both counted from 1.
pub type Position = (u64, u64);

/// The keys and list items of a file, in order, up to its first syntax error.
pub struct Outline(Vec<(Position, String)>);

/// An open collection.
enum Parent {
    List {
        path: String,
    },
    /// `value_path` is set between a key and its value.
    Map {
        path: String,
        value_path: Option<String>,
    },
}

impl Outline {
    pub fn new(text: &str) -> Self {
        let mut fields = Vec::new();
        let mut parents = Vec::new();
        // By path, so that a list continues in the file's next document.
        let mut lengths = HashMap::<String, usize>::new();
        for (event, span) in Parser::new_from_str(text).map_while(Result::ok) {
            if parents.len() > MAX_DEPTH || fields.len() >= MAX_FIELDS {
                break;
            }
            let key = match &event {
                Event::Scalar { value, .. } => value.chars().take(MAX_KEY_CHARS).collect(),
                Event::Alias { .. } | Event::SequenceStart { .. } | Event::MappingStart { .. } => {
                    String::new()
                }
                Event::SequenceEnd { .. } | Event::MappingEnd { .. } => {
                    parents.pop();
                    continue;
                }
                _ => continue,
            };
            let mut record = |path: String| {
                fields
                    .push(((span.start.line() as u64, span.start.col() as u64 + 1), path.clone()));
                path
            };
            let path = match parents.last_mut() {
                None => String::new(),
                Some(Parent::List { path }) => {
                    let length = lengths.entry(path.clone()).or_default();
                    *length += 1;
                    record(format!("{path}[{}]", *length - 1))
                }
                Some(Parent::Map { path, value_path }) => match value_path.take() {
                    Some(path) => path,
                    None => value_path
                        .insert(record(if path.is_empty() { key } else { format!("{path}.{key}") }))
                        .clone(),
                },
            };
            match event {
                Event::SequenceStart { .. } => parents.push(Parent::List { path }),
                Event::MappingStart { .. } => parents.push(Parent::Map { path, value_path: None }),
                _ => {}
            }
        }
        Self(fields)
    }

    /// Returns the line of a field or, if the file leaves it out, of its closest parent.
    pub fn line_of(&self, path: &str) -> u64 {
        let mut ancestors = std::iter::successors(Some(path), |path| {
            path.rfind(['.', '[']).map(|end| &path[..end])
        });
        ancestors
            .find_map(|path| self.0.iter().find(|(_, field)| field == path))
            .map_or(1, |((line, _), _)| *line)
    }

    /// Returns the last field that starts at or before a position.
    pub fn field_at(&self, position: Position) -> Option<&str> {
        self.0.iter().rfind(|(start, _)| *start <= position).map(|(_, path)| path.as_str())
    }
}
