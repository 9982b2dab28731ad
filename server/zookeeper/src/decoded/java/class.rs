use std::{borrow::Cow, rc::Rc};

use super::object::{END, Known, NULL, REFERENCE, Reader, STRING};

const CLASS: u8 = 0x72;
/// The type codes of object and array fields.
const OBJECTS: [u8; 2] = *b"L[";
/// The maximum length of an inheritance chain.
const DEEPEST: usize = 32;

/// A class descriptor.
pub struct Class<'a> {
    /// The fully qualified name. Array classes start with `[`.
    pub name: Cow<'a, str>,
    /// The `SC_*` flags, which specify how instances are serialised.
    pub flags: u8,
    /// The type code and name of each field.
    pub fields: Vec<(u8, Cow<'a, str>)>,
    /// The superclass.
    pub parent: Option<Rc<Class<'a>>>,
    /// The number of superclasses.
    height: usize,
}

impl Class<'_> {
    /// Returns the primitive's type code if this is a `java.lang` wrapper class, such as `Long`.
    pub fn boxed(&self) -> Option<u8> {
        match self.fields.as_slice() {
            [(kind, field)] if field == "value" && self.name.starts_with("java.lang.") && !OBJECTS.contains(kind) => Some(*kind),
            _ => None,
        }
    }

    /// Returns the name as written in Java source: `int[]` for `[I`.
    pub fn title(&self) -> Cow<'_, str> {
        let of = self.name.trim_start_matches('[');
        let element = match of {
            _ if of.len() == self.name.len() => return Cow::Borrowed(of),
            "B" => "byte",
            "C" => "char",
            "D" => "double",
            "F" => "float",
            "I" => "int",
            "J" => "long",
            "S" => "short",
            "Z" => "boolean",
            _ => of.trim_start_matches('L').trim_end_matches(';'),
        };
        Cow::Owned(format!("{element}{}", "[]".repeat(self.name.len() - of.len())))
    }
}

impl<'a> Reader<'a> {
    /// Reads a class descriptor, or a reference to an earlier one.
    pub fn class(&mut self) -> Option<Rc<Class<'a>>> {
        self.extended(0)?
    }

    /// Reads the class `depth` levels up an inheritance chain. Returns `Some(None)` at the end of the chain, and `None` for invalid input.
    fn extended(&mut self, by: usize) -> Option<Option<Rc<Class<'a>>>> {
        match self.source.byte()? {
            NULL => Some(None),
            REFERENCE => match self.referred()? {
                Known::Class(class) => Some(Some(class.clone())),
                _ => None,
            },
            CLASS if by < DEEPEST => self.described(by).map(Some),
            _ => None,
        }
    }

    fn described(&mut self, by: usize) -> Option<Rc<Class<'a>>> {
        let name = self.source.text()?;
        self.source.take(8)?;
        let place = self.remember(Known::Named(name.clone()))?;
        let (flags, count) = (self.source.byte()?, self.source.short()?);
        let fields = (0..count).map(|_| self.field()).collect::<Option<_>>()?;
        self.source.skip(END).then_some(())?;
        let parent = self.extended(by + 1)?;
        let height = parent.as_ref().map_or(0, |parent| parent.height + 1);
        let class = (height < DEEPEST).then(|| Rc::new(Class { name, flags, fields, parent, height }))?;
        self.known[place] = Known::Class(class.clone());
        Some(class)
    }

    fn field(&mut self) -> Option<(u8, Cow<'a, str>)> {
        let (kind, name) = (self.source.byte()?, self.source.text()?);
        if OBJECTS.contains(&kind) {
            match self.source.byte()? {
                STRING => {
                    let of = self.source.text()?;
                    self.remember(Known::Named(of))?;
                }
                REFERENCE => drop(self.referred()?),
                _ => return None,
            }
        }
        Some((kind, name))
    }
}
