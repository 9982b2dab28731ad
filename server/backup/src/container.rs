//! The file of a backup or a segment: a gzipped tar archive, encrypted if there is a key.
//!
//! It holds `manifest.json`, the logs in `version-2`, a backup's snapshot, and `SHA256SUMS`, in
//! this order. The logs come first, so that a reader knows their changes when the snapshot streams
//! past.

use std::{
    io::{self, Read, Write},
    ops::ControlFlow,
};

use flate2::{Compression, read::GzDecoder, write::GzEncoder};
use menagerie_datadir::FileName;
use menagerie_model::{Timestamp, Uid, Zxid};
use ring::digest::{Context, SHA256};
use serde::{Deserialize, Serialize};

use crate::{
    Error, Keys,
    encryption::{Encryptor, decrypt},
};

const MANIFEST: &str = "manifest.json";
const CHECKSUMS: &str = "SHA256SUMS";
const FOLDER: &str = "version-2/";
const FORMAT: u32 = 1;
const MAX_MANIFEST_BYTES: u64 = 64 << 10;
/// Leaves room for 40,000 logs.
const MAX_CHECKSUMS_BYTES: usize = 4 << 20;
/// Nearly the fastest level. The fastest one of zlib-rs uses only fixed codes, which compress much
/// worse.
const LEVEL: Compression = Compression::new(2);

/// The origin of a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Manifest {
    pub format: u32,
    /// `cluster/namespace/name`.
    pub ensemble: String,
    pub ensemble_uid: Uid,
    /// The pod that the files are from.
    pub member: String,
    pub taken_at: Timestamp,
    /// The zxid after which the logs begin: the start of the snapshot, or the end of the previous
    /// segment.
    pub after: Zxid,
    /// Whether the file is a backup, rather than a segment.
    pub has_snapshot: bool,
    /// Whether the logs were copied to their end, so that the last writes may never have been
    /// committed. Earlier releases didn't record it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_of_stopped_server: bool,
    /// Set when the file is read.
    #[serde(skip)]
    pub is_encrypted: bool,
}

impl Manifest {
    /// Describes a file that is yet to be written. Writing it fills in the rest.
    pub const fn new(
        ensemble: String,
        ensemble_uid: Uid,
        member: String,
        taken_at: Timestamp,
    ) -> Self {
        Self {
            format: FORMAT,
            ensemble,
            ensemble_uid,
            member,
            taken_at,
            after: Zxid(0),
            has_snapshot: false,
            is_of_stopped_server: false,
            is_encrypted: false,
        }
    }
}

pub struct Writer<W: Write> {
    archive: tar::Builder<GzEncoder<Encryptor<W>>>,
    taken_at: Timestamp,
    checksums: String,
}

impl<W: Write> Writer<W> {
    pub fn new(target: W, keys: &Keys, manifest: &Manifest) -> io::Result<Self> {
        let archive = tar::Builder::new(GzEncoder::new(Encryptor::new(target, keys)?, LEVEL));
        let mut writer = Self { archive, taken_at: manifest.taken_at, checksums: String::new() };
        let json = serde_json::to_vec_pretty(manifest)?;
        writer.append(MANIFEST, json.len() as u64, json.as_slice())?;
        Ok(writer)
    }

    /// Adds one of ZooKeeper's files, which must have at least this size.
    pub fn add(&mut self, name: &str, bytes: u64, content: impl Read) -> io::Result<()> {
        self.append(&format!("{FOLDER}{name}"), bytes, content)
    }

    pub fn finish(mut self) -> io::Result<()> {
        let checksums = std::mem::take(&mut self.checksums);
        self.append(CHECKSUMS, checksums.len() as u64, checksums.as_bytes())?;
        self.archive.into_inner()?.finish()?.finish().map(drop)
    }

    fn append(&mut self, path: &str, bytes: u64, content: impl Read) -> io::Result<()> {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes);
        header.set_mode(0o600);
        header.set_mtime((self.taken_at.ms() / 1000).try_into().unwrap_or(0));
        let mut content = Hashing::new(content.take(bytes));
        self.archive.append_data(&mut header, path, &mut content)?;
        if content.source.limit() > 0 {
            return Err(io::Error::other(format!("{path} became shorter while it was read")));
        }
        self.checksums += &checksum_line(content.context, path);
        Ok(())
    }
}

/// One of ZooKeeper's files in an archive.
pub struct Entry<'a> {
    pub manifest: &'a Manifest,
    /// Has no folder, and is the name of a snapshot or a log.
    pub name: &'a str,
    pub kind: FileName,
    pub content: &'a mut dyn Read,
}

/// Reads only the start of a file.
pub fn read_manifest(source: impl Read, keys: &Keys) -> Result<Manifest, Error> {
    read(source, keys, |_| Ok(ControlFlow::Break(())))
}

/// Visits ZooKeeper's files. Unless `visit` breaks off, the checksums are verified at the end.
pub fn read(
    source: impl Read,
    keys: &Keys,
    mut visit: impl FnMut(Entry<'_>) -> Result<ControlFlow<()>, Error>,
) -> Result<Manifest, Error> {
    let (plain, is_encrypted) = decrypt(source, keys)?;
    let mut archive = tar::Archive::new(GzDecoder::new(plain));
    // Raw entries aren't preceded by long names, which the library would hold in memory whatever
    // their size.
    let mut entries = archive.entries()?.raw(true);
    let mut next = || -> Result<_, Error> {
        let entry =
            entries.next().ok_or_else(|| Error::Format(format!("it lacks {CHECKSUMS}")))??;
        Ok((String::from_utf8_lossy(&entry.path_bytes()).into_owned(), Hashing::new(entry)))
    };
    let (_, mut content) = next()?;
    let manifest =
        Manifest { is_encrypted, ..parse_manifest(content.by_ref().take(MAX_MANIFEST_BYTES))? };
    let mut checksums = checksum_line(content.context, MANIFEST);
    loop {
        let (path, mut content) = next()?;
        if path == CHECKSUMS {
            let mut stored = Vec::new();
            content.take(MAX_CHECKSUMS_BYTES as u64).read_to_end(&mut stored)?;
            if stored != checksums.as_bytes() {
                return Err(Error::Format(format!("its files don't match {CHECKSUMS}")));
            }
            break;
        }
        let name = path.strip_prefix(FOLDER).unwrap_or_default();
        let kind = if checksums.len() < MAX_CHECKSUMS_BYTES { FileName::parse(name) } else { None };
        let kind =
            kind.ok_or_else(|| Error::Format(format!("it has the unexpected file {path:?}")))?;
        if visit(Entry { manifest: &manifest, name, kind, content: &mut content })?.is_break() {
            return Ok(manifest);
        }
        io::copy(&mut content, &mut io::sink())?;
        checksums += &checksum_line(content.context, &path);
    }
    // The checks of gzip and of the encryption are at the very end.
    let mut rest = archive.into_inner();
    io::copy(&mut rest, &mut io::sink())?;
    io::copy(&mut rest.into_inner(), &mut io::sink())?;
    Ok(manifest)
}

fn parse_manifest(mut content: impl Read) -> Result<Manifest, Error> {
    let mut json = Vec::new();
    content.read_to_end(&mut json)?;
    match serde_json::from_slice::<Manifest>(&json) {
        Ok(manifest) if manifest.format == FORMAT => Ok(manifest),
        Ok(manifest) => Err(Error::Format(format!(
            "its format {} needs a newer release of Menagerie",
            manifest.format
        ))),
        Err(_) => Err(Error::Format(format!("it doesn't begin with {MANIFEST}"))),
    }
}

/// Returns a line as `sha256sum` prints it.
pub fn checksum_line(context: Context, path: &str) -> String {
    format!("{}  {path}\n", hex::encode(context.finish()))
}

struct Hashing<R> {
    source: R,
    context: Context,
}

impl<R> Hashing<R> {
    fn new(source: R) -> Self {
        Self { source, context: Context::new(&SHA256) }
    }
}

impl<R: Read> Read for Hashing<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let length = self.source.read(buffer)?;
        self.context.update(&buffer[..length]);
        Ok(length)
    }
}
