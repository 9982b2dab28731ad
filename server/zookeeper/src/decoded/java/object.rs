use std::{borrow::Cow, rc::Rc};

use super::{
    super::lines::{Lines, visible},
    class::Class,
    source::Source,
};

pub const NULL: u8 = 0x70;
pub const REFERENCE: u8 = 0x71;
const OBJECT: u8 = 0x73;
pub const STRING: u8 = 0x74;
const ARRAY: u8 = 0x75;
const CLASS: u8 = 0x76;
pub const BLOCK: u8 = 0x77;
pub const END: u8 = 0x78;
const RESET: u8 = 0x79;
const LONG_BLOCK: u8 = 0x7a;
const LONG_STRING: u8 = 0x7c;
const ENUM: u8 = 0x7e;

/// The first handle that a stream assigns.
const FIRST: usize = 0x7e_0000;
/// The maximum nesting depth of objects.
const DEEPEST: usize = 16;
const MOST: usize = 20_000;

/// The target of a back-reference.
pub enum Known<'a> {
    Class(Rc<Class<'a>>),
    /// A string, or the name of an object's class.
    Named(Cow<'a, str>),
}

/// A parser that renders a stream's contents as it reads them.
pub struct Reader<'a> {
    pub source: Source<'a>,
    pub known: Vec<Known<'a>>,
    pub lines: Lines,
}

impl<'a> Reader<'a> {
    /// Creates a reader for the bytes after the stream header.
    pub fn of(bytes: &'a [u8]) -> Self {
        Self { source: Source(bytes), known: Vec::new(), lines: Lines::default() }
    }

    /// Reads to the end of the stream. Returns `None` if it has to stop early.
    pub fn all(&mut self) -> Option<()> {
        while !self.source.0.is_empty() {
            self.value(0, "")?;
        }
        Some(())
    }

    /// Registers a target for later references, and returns its index.
    pub fn remember(&mut self, known: Known<'a>) -> Option<usize> {
        (self.known.len() < MOST).then(|| self.known.push(known))?;
        Some(self.known.len() - 1)
    }

    /// Reads a handle and resolves it.
    pub fn referred(&mut self) -> Option<&Known<'a>> {
        let place = self.source.int()?.checked_sub(FIRST)?;
        self.known.get(place)
    }

    /// Reads a value, and renders it on a line that starts with `name`.
    pub fn value(&mut self, depth: usize, name: &str) -> Option<()> {
        (depth < DEEPEST && !self.lines.is_full()).then_some(())?;
        match self.source.byte()? {
            NULL => self.lines.add(depth, format_args!("{name}null")),
            REFERENCE => {
                let text = match self.referred()? {
                    Known::Class(class) => class.name.clone(),
                    Known::Named(text) => text.clone(),
                };
                self.lines.add(depth, format_args!("{name}{}", visible(&text)));
            }
            tag @ (STRING | LONG_STRING) => {
                let text = if tag == STRING { self.source.text()? } else { self.source.long_text()? };
                self.lines.add(depth, format_args!("{name}{}", visible(&text)));
                self.remember(Known::Named(text))?;
            }
            OBJECT => {
                let class = self.class()?;
                if let Some(kind) = class.boxed() {
                    self.remember(Known::Named(class.name.clone()))?;
                    return self.element(depth, name, kind);
                }
                self.begin(depth, name, &class)?;
                self.fields(depth + 1, &class)?;
            }
            CLASS => {
                let class = self.class()?;
                self.begin(depth, name, &class)?;
            }
            RESET => self.known.clear(),
            ARRAY => {
                let class = self.class()?;
                self.begin(depth, name, &class)?;
                self.elements(depth + 1, *class.name.as_bytes().get(1)?)?;
            }
            ENUM => {
                let class = self.class()?;
                self.remember(Known::Named(class.name.clone()))?;
                self.source.0.first().filter(|tag| [STRING, REFERENCE].contains(tag))?;
                self.value(depth, name)?;
            }
            tag @ (BLOCK | LONG_BLOCK) => {
                let length = if tag == BLOCK { self.source.byte()?.into() } else { self.source.int()? };
                let block = self.source.take(length)?;
                self.block(depth, block);
            }
            _ => return None,
        }
        Some(())
    }

    fn begin(&mut self, depth: usize, name: &str, class: &Class<'a>) -> Option<()> {
        self.lines.add(depth, format_args!("{name}{}", class.title()));
        self.remember(Known::Named(class.name.clone())).map(drop)
    }
}
