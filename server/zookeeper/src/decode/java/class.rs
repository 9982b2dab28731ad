use std::{borrow::Cow, rc::Rc};

use super::object::{END, NULL, REFERENCE, Reader, Referent, STRING};

const CLASS_DESC: u8 = 0x72;
/// The type codes of object and array fields.
const OBJECT_TYPES: [u8; 2] = *b"L[";
/// The maximum length of an inheritance chain.
const MAX_DEPTH: usize = 32;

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
    ancestors: usize,
}

impl Class<'_> {
    /// Returns the primitive's type code if this is a `java.lang` wrapper class, such as `Long`.
    pub fn boxed_type(&self) -> Option<u8> {
        match self.fields.as_slice() {
            [(kind, field)]
                if field == "value"
                    && self.name.starts_with("java.lang.")
                    && !OBJECT_TYPES.contains(kind) =>
            {
                Some(*kind)
            }
            _ => None,
        }
    }

    /// Returns the name as written in Java source: `int[]` for `[I`.
    pub fn display_name(&self) -> Cow<'_, str> {
        let base = self.name.trim_start_matches('[');
        let element = match base {
            _ if base.len() == self.name.len() => return Cow::Borrowed(base),
            "B" => "byte",
            "C" => "char",
            "D" => "double",
            "F" => "float",
            "I" => "int",
            "J" => "long",
            "S" => "short",
            "Z" => "boolean",
            _ => base.trim_start_matches('L').trim_end_matches(';'),
        };
        Cow::Owned(format!("{element}{}", "[]".repeat(self.name.len() - base.len())))
    }
}

impl<'a> Reader<'a> {
    /// Reads a class descriptor, or a reference to an earlier one.
    pub fn read_class(&mut self) -> Option<Rc<Class<'a>>> {
        self.read_optional_class(0)?
    }

    /// Reads the class `depth` levels up an inheritance chain. Returns `Some(None)` at the end of
    /// the chain, and `None` for invalid input.
    fn read_optional_class(&mut self, depth: usize) -> Option<Option<Rc<Class<'a>>>> {
        match self.source.read_byte()? {
            NULL => Some(None),
            REFERENCE => match self.read_reference()? {
                Referent::Class(class) => Some(Some(class.clone())),
                _ => None,
            },
            CLASS_DESC if depth < MAX_DEPTH => self.read_descriptor(depth).map(Some),
            _ => None,
        }
    }

    fn read_descriptor(&mut self, depth: usize) -> Option<Rc<Class<'a>>> {
        let name = self.source.read_string()?;
        // Skip the `serialVersionUID`.
        self.source.take(8)?;
        let handle = self.register(Referent::Named(name.clone()))?;
        let flags = self.source.read_byte()?;
        let count = self.source.read_short()?;
        let fields = (0..count).map(|_| self.read_field()).collect::<Option<_>>()?;
        if !self.source.skip_if(END) {
            return None;
        }
        let parent = self.read_optional_class(depth + 1)?;
        let ancestors = parent.as_ref().map_or(0, |parent| parent.ancestors + 1);
        if ancestors >= MAX_DEPTH {
            return None;
        }
        let class = Rc::new(Class { name, flags, fields, parent, ancestors });
        self.handles[handle] = Referent::Class(class.clone());
        Some(class)
    }

    fn read_field(&mut self) -> Option<(u8, Cow<'a, str>)> {
        let kind = self.source.read_byte()?;
        let name = self.source.read_string()?;
        if OBJECT_TYPES.contains(&kind) {
            match self.source.read_byte()? {
                STRING => {
                    let type_name = self.source.read_string()?;
                    self.register(Referent::Named(type_name))?;
                }
                REFERENCE => drop(self.read_reference()?),
                _ => return None,
            }
        }
        Some((kind, name))
    }
}
