use std::borrow::Cow;

/// A cursor over bytes. Length prefixes are checked against the remaining input.
pub struct Source<'a>(pub &'a [u8]);

impl<'a> Source<'a> {
    pub fn take(&mut self, count: usize) -> Option<&'a [u8]> {
        let (taken, rest) = self.0.split_at_checked(count)?;
        self.0 = rest;
        Some(taken)
    }

    pub fn read_array<const N: usize>(&mut self) -> Option<[u8; N]> {
        self.take(N)?.try_into().ok()
    }

    pub fn read_byte(&mut self) -> Option<u8> {
        self.read_array().map(u8::from_be_bytes)
    }

    /// Reads a two-byte length.
    pub fn read_short(&mut self) -> Option<usize> {
        self.read_array().map(|bytes| u16::from_be_bytes(bytes).into())
    }

    /// Reads a four-byte length.
    pub fn read_int(&mut self) -> Option<usize> {
        self.read_array().map(|bytes| u32::from_be_bytes(bytes) as usize)
    }

    /// Reads a string with a two-byte length prefix. Characters outside the Basic Multilingual
    /// Plane become replacement characters, because Java writes modified UTF-8.
    pub fn read_string(&mut self) -> Option<Cow<'a, str>> {
        let length = self.read_short()?;
        self.take(length).map(String::from_utf8_lossy)
    }

    /// Reads a string with an eight-byte length prefix.
    pub fn read_long_string(&mut self) -> Option<Cow<'a, str>> {
        let length = self.read_array().map(u64::from_be_bytes)?;
        self.take(usize::try_from(length).ok()?).map(String::from_utf8_lossy)
    }

    /// Consumes the next byte if it equals `byte`, and returns whether it did.
    pub fn skip_if(&mut self, byte: u8) -> bool {
        let rest = self.0.strip_prefix(&[byte]);
        self.0 = rest.unwrap_or(self.0);
        rest.is_some()
    }
}
