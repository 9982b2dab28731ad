use std::iter::successors;

use super::{
    super::{
        lines::visible,
        message::Hex,
        number::{Timed, millis_in},
    },
    class::Class,
    object::{BLOCK, END, Reader},
    source::Source,
};

/// A class that writes more than its fields.
const WRITES: u8 = 1;
const SERIALIZABLE: u8 = 2;
const EXTERNALIZABLE: u8 = 4;
/// Externalizable, in blocks that say their length.
const IN_BLOCKS: u8 = 8;

impl<'a> Reader<'a> {
    /// The fields of an object, those of the class that all others extend first.
    pub fn fields(&mut self, depth: usize, class: &Class<'a>) -> Option<()> {
        let classes: Vec<&Class> = successors(Some(class), |class| class.parent.as_deref()).collect();
        for class in classes.into_iter().rev() {
            if class.flags & SERIALIZABLE != 0 {
                class.fields.iter().try_for_each(|(kind, name)| self.element(depth, &format!("{name}: "), *kind))?;
            }
            match class.flags & (EXTERNALIZABLE | IN_BLOCKS | WRITES) {
                0 => {}
                EXTERNALIZABLE => return None,
                _ => self.more(depth, class)?,
            }
        }
        Some(())
    }

    /// What a class writes by itself. Java's collections begin with how many they hold, which their elements tell as well.
    fn more(&mut self, depth: usize, class: &Class) -> Option<()> {
        let counts = class.name.starts_with("java.util.") && class.name != "java.util.Date";
        while !self.source.skip(END) {
            if counts && self.source.skip(BLOCK) {
                let length = self.source.byte()?;
                self.source.take(length.into())?;
            } else {
                self.value(depth, "")?;
            }
        }
        Some(())
    }

    /// The elements of an array. Bytes are one value.
    pub fn elements(&mut self, depth: usize, kind: u8) -> Option<()> {
        let count = self.source.int()?;
        if kind == b'B' {
            let bytes = self.source.take(count)?;
            self.lines.add(depth, format_args!("{}", Hex(bytes)));
            return Some(());
        }
        (0..count).try_for_each(|_| self.element(depth, "", kind))
    }

    /// One value of a type that is known.
    pub fn element(&mut self, depth: usize, name: &str, kind: u8) -> Option<()> {
        (!self.lines.is_full()).then_some(())?;
        let source = &mut self.source;
        let value = match kind {
            b'L' | b'[' => return self.value(depth, name),
            b'B' => i8::from_be_bytes(source.array()?).to_string(),
            b'C' => char::from_u32(u16::from_be_bytes(source.array()?).into()).unwrap_or_default().to_string(),
            b'D' => f64::from_be_bytes(source.array()?).to_string(),
            b'F' => f32::from_be_bytes(source.array()?).to_string(),
            b'I' => i32::from_be_bytes(source.array()?).to_string(),
            b'J' => Timed(i64::from_be_bytes(source.array()?)).to_string(),
            b'S' => i16::from_be_bytes(source.array()?).to_string(),
            b'Z' => (source.byte()? != 0).to_string(),
            _ => return None,
        };
        self.lines.add(depth, format_args!("{name}{value}"));
        Some(())
    }

    /// Bytes that a program wrote by itself: a text, a time, or else hex.
    pub fn block(&mut self, depth: usize, bytes: &'a [u8]) {
        let mut source = Source(bytes);
        match (source.text().filter(|_| source.0.is_empty()), millis_in(bytes)) {
            (Some(text), _) => self.lines.add(depth, format_args!("{}", visible(&text))),
            (_, Some(time)) => self.lines.add(depth, format_args!("{}", Timed(time))),
            _ => self.lines.add(depth, format_args!("{}", Hex(bytes))),
        }
    }
}
