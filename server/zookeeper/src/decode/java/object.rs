use std::{borrow::Cow, rc::Rc};

use super::{
    super::lines::{Lines, quote_if_empty},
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
const BASE_HANDLE: usize = 0x7e_0000;
/// The maximum nesting depth of objects.
const MAX_DEPTH: usize = 16;
const MAX_HANDLES: usize = 20_000;

/// The target of a back-reference.
pub enum Referent<'a> {
    Class(Rc<Class<'a>>),
    /// A string, or the name of an object's class.
    Named(Cow<'a, str>),
}

/// A parser that renders a stream's contents as it reads them.
pub struct Reader<'a> {
    pub source: Source<'a>,
    pub handles: Vec<Referent<'a>>,
    pub lines: Lines,
}

impl<'a> Reader<'a> {
    /// Creates a reader for the bytes after the stream header.
    pub fn new(bytes: &'a [u8]) -> Self {
        Self { source: Source(bytes), handles: Vec::new(), lines: Lines::default() }
    }

    /// Reads to the end of the stream. Returns `None` if it has to stop early.
    pub fn read_all(&mut self) -> Option<()> {
        while !self.source.0.is_empty() {
            self.read_value(0, "")?;
        }
        Some(())
    }

    /// Registers a target for later references, and returns its index.
    pub fn register(&mut self, referent: Referent<'a>) -> Option<usize> {
        if self.handles.len() >= MAX_HANDLES {
            return None;
        }
        self.handles.push(referent);
        Some(self.handles.len() - 1)
    }

    /// Reads a handle and resolves it.
    pub fn read_reference(&mut self) -> Option<&Referent<'a>> {
        let index = self.source.read_int()?.checked_sub(BASE_HANDLE)?;
        self.handles.get(index)
    }

    /// Reads a value, and renders it on a line that starts with `name`.
    pub fn read_value(&mut self, depth: usize, name: &str) -> Option<()> {
        if depth >= MAX_DEPTH || self.lines.is_full() {
            return None;
        }
        match self.source.read_byte()? {
            NULL => self.lines.add(depth, format_args!("{name}null")),
            REFERENCE => {
                let text = match self.read_reference()? {
                    Referent::Class(class) => class.name.clone(),
                    Referent::Named(text) => text.clone(),
                };
                self.lines.add(depth, format_args!("{name}{}", quote_if_empty(&text)));
            }
            tag @ (STRING | LONG_STRING) => {
                let text = if tag == STRING {
                    self.source.read_string()?
                } else {
                    self.source.read_long_string()?
                };
                self.lines.add(depth, format_args!("{name}{}", quote_if_empty(&text)));
                self.register(Referent::Named(text))?;
            }
            OBJECT => {
                let class = self.read_class()?;
                if let Some(kind) = class.boxed_type() {
                    self.register(Referent::Named(class.name.clone()))?;
                    return self.read_element(depth, name, kind);
                }
                self.begin_object(depth, name, &class)?;
                self.read_fields(depth + 1, &class)?;
            }
            CLASS => {
                let class = self.read_class()?;
                self.begin_object(depth, name, &class)?;
            }
            RESET => self.handles.clear(),
            ARRAY => {
                let class = self.read_class()?;
                self.begin_object(depth, name, &class)?;
                self.read_elements(depth + 1, *class.name.as_bytes().get(1)?)?;
            }
            ENUM => {
                let class = self.read_class()?;
                self.register(Referent::Named(class.name.clone()))?;
                if !matches!(self.source.0.first(), Some(&(STRING | REFERENCE))) {
                    return None;
                }
                self.read_value(depth, name)?;
            }
            tag @ (BLOCK | LONG_BLOCK) => {
                let length = if tag == BLOCK {
                    self.source.read_byte()?.into()
                } else {
                    self.source.read_int()?
                };
                let block = self.source.take(length)?;
                self.render_block(depth, block);
            }
            _ => return None,
        }
        Some(())
    }

    fn begin_object(&mut self, depth: usize, name: &str, class: &Class<'a>) -> Option<()> {
        self.lines.add(depth, format_args!("{name}{}", class.display_name()));
        self.register(Referent::Named(class.name.clone())).map(drop)
    }
}
