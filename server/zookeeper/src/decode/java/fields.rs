use std::iter::successors;

use super::{
    super::{
        lines::quote_if_empty,
        message::Hex,
        number::{MaybeTimestamp, millis_from_bytes},
    },
    class::Class,
    object::{BLOCK, END, Reader},
    source::Source,
};

/// The class has a `writeObject` method, which can write more than its fields.
const WRITE_METHOD: u8 = 1;
const SERIALIZABLE: u8 = 2;
const EXTERNALIZABLE: u8 = 4;
/// Externalizable data is written in length-prefixed blocks.
const BLOCK_DATA: u8 = 8;

impl<'a> Reader<'a> {
    /// Reads an object's fields, starting with those of the topmost superclass.
    pub fn read_fields(&mut self, depth: usize, class: &Class<'a>) -> Option<()> {
        let classes: Vec<&Class> =
            successors(Some(class), |class| class.parent.as_deref()).collect();
        for class in classes.into_iter().rev() {
            if class.flags & SERIALIZABLE != 0 {
                class.fields.iter().try_for_each(|(kind, name)| {
                    self.read_element(depth, &format!("{name}: "), *kind)
                })?;
            }
            match class.flags & (EXTERNALIZABLE | BLOCK_DATA | WRITE_METHOD) {
                0 => {}
                EXTERNALIZABLE => return None,
                _ => self.read_custom_data(depth, class)?,
            }
        }
        Some(())
    }

    /// Reads the data that a class's own serialisation code wrote. Skips the size that Java
    /// collections start with, because it is evident from the elements.
    fn read_custom_data(&mut self, depth: usize, class: &Class) -> Option<()> {
        let is_collection = class.name.starts_with("java.util.") && class.name != "java.util.Date";
        while !self.source.skip_if(END) {
            if is_collection && self.source.skip_if(BLOCK) {
                let length = self.source.read_byte()?;
                self.source.take(length.into())?;
            } else {
                self.read_value(depth, "")?;
            }
        }
        Some(())
    }

    /// Reads an array's elements. A byte array is rendered as one hex value.
    pub fn read_elements(&mut self, depth: usize, kind: u8) -> Option<()> {
        let count = self.source.read_int()?;
        if kind == b'B' {
            let bytes = self.source.take(count)?;
            self.lines.add(depth, format_args!("{}", Hex(bytes)));
            return Some(());
        }
        (0..count).try_for_each(|_| self.read_element(depth, "", kind))
    }

    /// Reads one value with the type code `kind`.
    pub fn read_element(&mut self, depth: usize, name: &str, kind: u8) -> Option<()> {
        (!self.lines.is_full()).then_some(())?;
        let source = &mut self.source;
        let value = match kind {
            b'L' | b'[' => return self.read_value(depth, name),
            b'B' => i8::from_be_bytes(source.read_array()?).to_string(),
            b'C' => char::from_u32(u16::from_be_bytes(source.read_array()?).into())
                .unwrap_or_default()
                .to_string(),
            b'D' => f64::from_be_bytes(source.read_array()?).to_string(),
            b'F' => f32::from_be_bytes(source.read_array()?).to_string(),
            b'I' => i32::from_be_bytes(source.read_array()?).to_string(),
            b'J' => MaybeTimestamp(i64::from_be_bytes(source.read_array()?)).to_string(),
            b'S' => i16::from_be_bytes(source.read_array()?).to_string(),
            b'Z' => (source.read_byte()? != 0).to_string(),
            _ => return None,
        };
        self.lines.add(depth, format_args!("{name}{value}"));
        Some(())
    }

    /// Renders a block of raw data as a string, a timestamp or, failing that, hex.
    pub fn render_block(&mut self, depth: usize, bytes: &'a [u8]) {
        let mut source = Source(bytes);
        match (source.read_string(), millis_from_bytes(bytes)) {
            (Some(text), _) if source.0.is_empty() => {
                self.lines.add(depth, format_args!("{}", quote_if_empty(&text)))
            }
            (_, Some(time)) => self.lines.add(depth, format_args!("{}", MaybeTimestamp(time))),
            _ => self.lines.add(depth, format_args!("{}", Hex(bytes))),
        }
    }
}
