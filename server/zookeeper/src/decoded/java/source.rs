use std::borrow::Cow;

/// Bytes that are read one after the other. Lengths that they claim are checked against what is there.
pub struct Source<'a>(pub &'a [u8]);

impl<'a> Source<'a> {
    /// So many bytes.
    pub fn take(&mut self, count: usize) -> Option<&'a [u8]> {
        let (taken, rest) = self.0.split_at_checked(count)?;
        self.0 = rest;
        Some(taken)
    }

    /// A number's bytes.
    pub fn array<const N: usize>(&mut self) -> Option<[u8; N]> {
        self.take(N)?.try_into().ok()
    }

    /// One byte.
    pub fn byte(&mut self) -> Option<u8> {
        self.array().map(u8::from_be_bytes)
    }

    /// A length of two bytes.
    pub fn short(&mut self) -> Option<usize> {
        self.array().map(|bytes| u16::from_be_bytes(bytes).into())
    }

    /// A length of four bytes.
    pub fn int(&mut self) -> Option<usize> {
        self.array().map(|bytes| u32::from_be_bytes(bytes) as usize)
    }

    /// Text after its length. Java writes characters beyond the first plane in its own way; those are replaced.
    pub fn text(&mut self) -> Option<Cow<'a, str>> {
        let length = self.short()?;
        self.take(length).map(String::from_utf8_lossy)
    }

    /// The same with a length of eight bytes.
    pub fn long_text(&mut self) -> Option<Cow<'a, str>> {
        let length = self.array().map(u64::from_be_bytes)?;
        self.take(usize::try_from(length).ok()?).map(String::from_utf8_lossy)
    }

    /// Takes the next byte if it is this one.
    pub fn skip(&mut self, byte: u8) -> bool {
        let rest = self.0.strip_prefix(&[byte]);
        self.0 = rest.unwrap_or(self.0);
        rest.is_some()
    }
}
