//! JSON that isn't one znode per line: Menagerie's export as an array or as indented objects, and
//! the exports of ZooNavigator and zk-shell.
//!
//! Whatever lists znodes is streamed, and only one znode at a time becomes a `Value`.

use std::{
    cell::{Cell, OnceCell},
    fmt,
    io::{self, Read},
    vec,
};

use menagerie_model::znodes::change::{ImportFileError, ZnodeInputError};
use serde::de::{self, DeserializeSeed, MapAccess, SeqAccess, Visitor};
use serde_json::{Deserializer, Map, Value};

use super::{
    Limits, Line, Marks, Result, at_line,
    json::{ParsedSize, from_zk_shell, from_zoonavigator},
    shorten,
    tree::{Position, Tree},
};

const UNKNOWN: ZnodeInputError = ZnodeInputError::File(ImportFileError::Unknown);

/// Reads one JSON value, or several in a row.
pub fn read(
    lines: impl Iterator<Item = Result<Line>>,
    limits: Limits,
    tree: &mut Tree,
) -> Result<()> {
    let shared = Shared::default();
    let text =
        Text { lines, limits, shared: &shared, line: 1, line_feeds: 0, rest: Default::default() };
    let mut deserializer = Deserializer::from_reader(text);
    let mut entries = Entries { tree, shared: &shared, marks: Marks::default(), count: 0 };
    // `end` fails while a value follows, and consumes none of it.
    while deserializer.end().is_err() {
        if let Err(error) = entries.deserialize(&mut deserializer) {
            return Err(entries.explain(&error));
        }
    }
    entries.marks.check_end()
}

/// What the text and the visitor share, with serde_json between them.
#[derive(Default)]
struct Shared {
    /// The size of what has been read of the current znode.
    size: Cell<ParsedSize>,
    /// The first failure, which serde_json's errors can't carry.
    failure: OnceCell<ZnodeInputError>,
}

/// The lines as bytes. Comments become empty lines, so that serde_json counts the file's lines.
struct Text<'a, L> {
    lines: L,
    limits: Limits,
    shared: &'a Shared,
    line: u32,
    /// The number of line feeds that precede `rest`.
    line_feeds: u32,
    rest: vec::IntoIter<u8>,
}

impl<L: Iterator<Item = Result<Line>>> Text<'_, L> {
    fn read_byte(&mut self) -> Result<Option<u8>> {
        loop {
            if self.line_feeds > 0 {
                self.line_feeds -= 1;
                return Ok(Some(b'\n'));
            }
            if let Some(byte) = self.rest.next() {
                let mut size = self.shared.size.get();
                size.add(byte);
                self.shared.size.set(size);
                size.check(self.limits).map_err(|error| at_line(self.line, error))?;
                return Ok(Some(byte));
            }
            let Some(line) = self.lines.next().transpose()? else { return Ok(None) };
            self.line_feeds = line.number - self.line;
            self.line = line.number;
            self.rest = line.text.into_bytes().into_iter();
        }
    }
}

impl<L: Iterator<Item = Result<Line>>> Read for Text<'_, L> {
    /// Reads one byte, as serde_json does, so that `size` never runs ahead of the visitor.
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let Some(first) = buffer.first_mut() else { return Ok(0) };
        if self.shared.failure.get().is_none() {
            match self.read_byte() {
                Ok(Some(byte)) => {
                    *first = byte;
                    return Ok(1);
                }
                Ok(None) => return Ok(0),
                Err(error) => self.shared.failure.get_or_init(|| error),
            };
        }
        Err(io::ErrorKind::InvalidData.into())
    }
}

/// Adds the znodes in a value recursively. serde_json limits the depth.
struct Entries<'a, 't> {
    tree: &'a mut Tree<'t>,
    shared: &'a Shared,
    marks: Marks,
    count: u32,
}

impl Entries<'_, '_> {
    fn add<E: de::Error>(
        &mut self,
        znode: Result<Value>,
        replaces_since: Option<Position>,
    ) -> Result<(), E> {
        znode
            .and_then(|znode| self.marks.remove_from(znode))
            .and_then(|znode| self.tree.insert(&znode, replaces_since))
            .map_err(|error| self.fail(error))?;
        self.count = self.count.saturating_add(1);
        self.shared.size.take();
        Ok(())
    }

    /// Keeps the error, and returns one that stops serde_json.
    fn fail<E: de::Error>(&self, error: ZnodeInputError) -> E {
        self.shared.failure.get_or_init(|| self.at_entry(error));
        E::custom("invalid znode")
    }

    fn at_entry(&self, error: ZnodeInputError) -> ZnodeInputError {
        ZnodeInputError::Entry { number: self.count.saturating_add(1), error: Box::new(error) }
    }

    fn explain(&self, error: &serde_json::Error) -> ZnodeInputError {
        if let Some(failure) = self.shared.failure.get() {
            return failure.clone();
        }
        // The value is neither an array nor an object.
        if error.is_data() {
            return self.at_entry(UNKNOWN);
        }
        ZnodeInputError::Json {
            line: error.line().try_into().unwrap_or(u32::MAX),
            column: error.column().try_into().unwrap_or(u32::MAX),
        }
    }

    /// Reads an object of zk-shell, whose keys are paths. The last of two equal keys counts.
    fn read_paths<'de, A: MapAccess<'de>>(
        &mut self,
        first: String,
        mut map: A,
    ) -> Result<(), A::Error> {
        let start = self.tree.position();
        let mut key = Some(first);
        while let Some(path) = key {
            if !path.starts_with('/') {
                return Err(self.fail(UNKNOWN));
            }
            self.add(from_zk_shell(&path, map.next_value()?), Some(start))?;
            key = map.next_key()?;
        }
        Ok(())
    }

    /// Reads an object of Menagerie, which has a `path`, or one of ZooNavigator, where `h` is a
    /// znode and `t` lists its children.
    fn read_fields<'de, A: MapAccess<'de>>(
        &mut self,
        first: String,
        mut map: A,
    ) -> Result<(), A::Error> {
        let mut fields = Map::new();
        let mut has_head = false;
        let mut key = Some(first);
        while let Some(name) = key {
            if name == "t" && !fields.contains_key("path") {
                // No data may stay in memory while the children are read.
                has_head |= self.add_head(fields)?;
                map.next_value_seed(&mut *self)?;
                fields = Map::from_iter([(name, Value::Null)]);
            } else {
                fields.insert(name, map.next_value()?);
            }
            key = map.next_key()?;
        }
        if fields.contains_key("path") {
            return self.add(Ok(fields.into()), None);
        }
        if !has_head && !fields.contains_key("h") {
            return Err(self.fail(UNKNOWN));
        }
        self.add_head(fields).map(drop)
    }

    /// Adds the znode in `h`, and returns whether there is one. Fails on an unknown key, which may
    /// hold znodes that would be lost.
    fn add_head<E: de::Error>(&mut self, mut fields: Map<String, Value>) -> Result<bool, E> {
        if let Some(key) = fields.keys().find(|key| !matches!(key.as_str(), "h" | "t")) {
            let error = ImportFileError::UnknownKey { key: shorten(key) };
            return Err(self.fail(ZnodeInputError::File(error)));
        }
        let Some(head) = fields.remove("h") else { return Ok(false) };
        self.add(from_zoonavigator(head), None)?;
        Ok(true)
    }
}

impl<'de> DeserializeSeed<'de> for &mut Entries<'_, '_> {
    type Value = ();

    fn deserialize<D: de::Deserializer<'de>>(self, value: D) -> Result<(), D::Error> {
        value.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for &mut Entries<'_, '_> {
    type Value = ();

    fn expecting(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str("an array or an object")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<(), A::Error> {
        self.shared.size.take();
        while items.next_element_seed(&mut *self)?.is_some() {}
        Ok(())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        self.shared.size.take();
        match map.next_key::<String>()? {
            None => Ok(()),
            Some(key) if key.starts_with('/') => self.read_paths(key, map),
            Some(key) => self.read_fields(key, map),
        }
    }
}
