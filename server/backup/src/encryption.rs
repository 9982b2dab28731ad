//! Encrypts a file as a stream, with AES-256-GCM in the STREAM construction.
//!
//! The header has a random salt, from which HKDF-SHA-256 derives the file's key, and a value that
//! identifies the secret. Each chunk's nonce is its number and whether it is the last, so chunks
//! can't be dropped, reordered or cut off unnoticed.

use std::io::{self, Cursor, Read, Write};

use ring::{
    aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey},
    hkdf::{HKDF_SHA256, Prk, Salt},
    rand::{SecureRandom, SystemRandom},
};

use crate::Error;

const MAGIC: &[u8; 16] = b"menagerie-enc-1\n";
const SALT_BYTES: usize = 32;
const KEY_ID_BYTES: usize = 32;
/// The last chunk is shorter, and may be empty.
const CHUNK_BYTES: usize = 64 << 10;
const TAG_BYTES: usize = 16;
/// HKDF doesn't slow down guessing, so a secret must be random and not a password.
const MIN_SECRET_CHARS: usize = 32;

/// The secrets for backup files. The first encrypts, and each decrypts. Without any, files are
/// written unencrypted.
#[derive(Clone, Default)]
pub struct Keys(Vec<String>);

impl Keys {
    /// Reads one secret per line.
    pub fn parse(text: &str) -> Result<Self, String> {
        let lines = text
            .trim_start_matches('\u{feff}')
            .lines()
            .map(str::trim)
            .filter(|line| !line.is_empty());
        let secrets: Vec<String> = lines.map(str::to_owned).collect();
        if secrets.is_empty()
            || secrets.iter().any(|secret| secret.chars().count() < MIN_SECRET_CHARS)
        {
            return Err(format!(
                "needs at least {MIN_SECRET_CHARS} random characters in each line, as from \
                 `openssl rand -base64 32`"
            ));
        }
        Ok(Self(secrets))
    }

    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

struct FileKey {
    key: LessSafeKey,
    id: [u8; KEY_ID_BYTES],
    chunks: u64,
}

impl FileKey {
    fn derive(secret: &str, salt: &[u8]) -> io::Result<Self> {
        let failed = |_| io::Error::other("could not derive a key");
        let material: Prk = Salt::new(HKDF_SHA256, salt).extract(secret.as_bytes());
        let key = UnboundKey::from(material.expand(&[b"key"], &AES_256_GCM).map_err(failed)?);
        let mut id = [0; KEY_ID_BYTES];
        material
            .expand(&[b"id"], HKDF_SHA256)
            .and_then(|expanded| expanded.fill(&mut id))
            .map_err(failed)?;
        Ok(Self { key: LessSafeKey::new(key), id, chunks: 0 })
    }

    fn next_nonce(&mut self, is_last: bool) -> Nonce {
        let mut nonce = [0; NONCE_LEN];
        nonce[3..11].copy_from_slice(&self.chunks.to_be_bytes());
        nonce[11] = is_last.into();
        self.chunks += 1;
        Nonce::assume_unique_for_key(nonce)
    }
}

/// A writer that encrypts if there is a key. The file is unreadable without [`Self::finish`].
pub struct Encryptor<W> {
    target: W,
    key: Option<FileKey>,
    chunk: Vec<u8>,
}

impl<W: Write> Encryptor<W> {
    pub fn new(mut target: W, keys: &Keys) -> io::Result<Self> {
        let Some(secret) = keys.0.first() else {
            return Ok(Self { target, key: None, chunk: Vec::new() });
        };
        let mut salt = [0; SALT_BYTES];
        SystemRandom::new()
            .fill(&mut salt)
            .map_err(|_| io::Error::other("could not get random numbers"))?;
        let key = FileKey::derive(secret, &salt)?;
        target.write_all(&[&MAGIC[..], &salt, &key.id].concat())?;
        Ok(Self { target, key: Some(key), chunk: Vec::with_capacity(CHUNK_BYTES + TAG_BYTES) })
    }

    pub const fn get_mut(&mut self) -> &mut W {
        &mut self.target
    }

    pub fn finish(mut self) -> io::Result<W> {
        self.seal(true)?;
        self.target.flush()?;
        Ok(self.target)
    }

    fn seal(&mut self, is_last: bool) -> io::Result<()> {
        let Some(key) = &mut self.key else { return Ok(()) };
        let nonce = key.next_nonce(is_last);
        key.key
            .seal_in_place_append_tag(nonce, Aad::empty(), &mut self.chunk)
            .map_err(|_| io::Error::other("could not encrypt"))?;
        let written = self.target.write_all(&self.chunk);
        self.chunk.clear();
        written
    }
}

impl<W: Write> Write for Encryptor<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.key.is_none() {
            return self.target.write(bytes);
        }
        let length = bytes.len().min(CHUNK_BYTES - self.chunk.len());
        self.chunk.extend_from_slice(&bytes[..length]);
        if self.chunk.len() == CHUNK_BYTES {
            self.seal(false)?;
        }
        Ok(length)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.target.flush()
    }
}

/// Returns a file's plain bytes, and whether it was encrypted.
pub fn decrypt<'a>(
    mut source: impl Read + 'a,
    keys: &Keys,
) -> Result<(Box<dyn Read + 'a>, bool), Error> {
    let mut start = Vec::new();
    source.by_ref().take(MAGIC.len() as u64).read_to_end(&mut start)?;
    if start != MAGIC {
        return Ok((Box::new(Cursor::new(start).chain(source)), false));
    }
    start.resize(ChunkDecryptor::HEADER_BYTES, 0);
    source.read_exact(&mut start[MAGIC.len()..])?;
    let chunks = ChunkDecryptor::new(&start, keys)?;
    Ok((Box::new(Decryptor { source, chunks, chunk: Cursor::default(), has_ended: false }), true))
}

/// Decrypts a file whose chunks the caller reads, which needn't block a thread.
pub struct ChunkDecryptor(FileKey);

impl ChunkDecryptor {
    pub const HEADER_BYTES: usize = MAGIC.len() + SALT_BYTES + KEY_ID_BYTES;
    /// The stored size of each chunk but the last.
    pub const CHUNK_BYTES: usize = CHUNK_BYTES + TAG_BYTES;

    /// Chooses the key for the file that begins with `header`.
    pub fn new(header: &[u8], keys: &Keys) -> Result<Self, Error> {
        let fields = header.strip_prefix(MAGIC).and_then(|rest| rest.split_at_checked(SALT_BYTES));
        let (salt, id) = fields.ok_or_else(|| io::Error::other("the file isn't encrypted"))?;
        for secret in &keys.0 {
            let key = FileKey::derive(secret, salt)?;
            if key.id == id {
                return Ok(Self(key));
            }
        }
        Err(Error::UnknownKey)
    }

    /// Decrypts the next chunk in place, and returns whether it was the last.
    pub fn decrypt(&mut self, chunk: &mut Vec<u8>) -> io::Result<bool> {
        let is_last = chunk.len() < Self::CHUNK_BYTES;
        let nonce = self.0.next_nonce(is_last);
        let plain = self.0.key.open_in_place(nonce, Aad::empty(), chunk);
        let length =
            plain.map_err(|_| io::Error::other("the encrypted file is damaged or cut off"))?.len();
        chunk.truncate(length);
        Ok(is_last)
    }
}

struct Decryptor<R> {
    source: R,
    chunks: ChunkDecryptor,
    chunk: Cursor<Vec<u8>>,
    has_ended: bool,
}

impl<R: Read> Read for Decryptor<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.chunk.position() == self.chunk.get_ref().len() as u64 && !self.has_ended {
            let mut chunk = std::mem::take(&mut self.chunk).into_inner();
            chunk.clear();
            self.source
                .by_ref()
                .take(ChunkDecryptor::CHUNK_BYTES as u64)
                .read_to_end(&mut chunk)?;
            self.has_ended = self.chunks.decrypt(&mut chunk)?;
            self.chunk = Cursor::new(chunk);
        }
        self.chunk.read(buffer)
    }
}
