use std::{borrow::Cow, rc::Rc};

use super::object::{END, Known, NULL, REFERENCE, Reader, STRING};

const CLASS: u8 = 0x72;
/// Types of fields that hold objects and arrays.
const OBJECTS: [u8; 2] = *b"L[";
/// Classes that extend each other.
const DEEPEST: usize = 32;

/// A class as the stream describes it.
pub struct Class<'a> {
    /// With its package; an array's begins with `[`.
    pub name: Cow<'a, str>,
    /// How its objects are written.
    pub flags: u8,
    /// Type and name of each.
    pub fields: Vec<(u8, Cow<'a, str>)>,
    /// What it extends.
    pub parent: Option<Rc<Class<'a>>>,
    /// How many it extends in all.
    height: usize,
}

impl Class<'_> {
    /// The type of the one value that an object of `java.lang` stands for, like `Long`.
    pub fn boxed(&self) -> Option<u8> {
        match self.fields.as_slice() {
            [(kind, field)] if field == "value" && self.name.starts_with("java.lang.") && !OBJECTS.contains(kind) => Some(*kind),
            _ => None,
        }
    }

    /// The name as it is in a program: `int[]` for `[I`.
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
    /// A class, described here or before.
    pub fn class(&mut self) -> Option<Rc<Class<'a>>> {
        self.extended(0)?
    }

    /// A class that so many extend, or none.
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
