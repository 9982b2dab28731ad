//! Assets embedded in the binary: always the styles, fonts, logo and manual, and the scripts if the
//! build had them (see `build.rs`).

use std::{
    borrow::Cow,
    collections::{BTreeMap, btree_map::Entry},
    io::Read,
    sync::LazyLock,
};

use axum::{
    body::Bytes,
    http::{HeaderMap, StatusCode, Uri, header},
    response::{IntoResponse, Response},
};
use flate2::bufread::GzDecoder;
use parking_lot::Mutex;
use rust_embed::{Embed, EmbeddedFile};
use sha2::{Digest, Sha256};

use crate::http::help::Manual;

#[derive(Embed)]
#[folder = "$CARGO_MANIFEST_DIR/../style"]
struct Style;

#[derive(Embed)]
#[folder = "$MENAGERIE_PAGE_INSIDE"]
#[allow_missing = true]
struct Scripts;

/// The encodings and suffixes of files that were precompressed at build time, smallest first.
const ENCODINGS: [(&str, &str); 2] = [("br", ".br"), ("gzip", ".gz")];

/// All style sheets, concatenated in the order in which `main.css` imports them.
static STYLE: LazyLock<File> = LazyLock::new(|| {
    let text = |path: &str| {
        Style::get(path)
            .map_or_else(String::new, |file| String::from_utf8_lossy(&file.data).into_owned())
    };
    let parts = text("main.css");
    let parts =
        parts.lines().filter_map(|line| line.strip_prefix("@import \"")?.strip_suffix("\";"));
    let css: String = parts.map(text).collect();
    File { hash: Sha256::digest(&css).into(), bytes: css.into() }
});

#[derive(Clone)]
struct File {
    bytes: Bytes,
    hash: [u8; 32],
}

impl From<EmbeddedFile> for File {
    fn from(file: EmbeddedFile) -> Self {
        let bytes = match file.data {
            Cow::Borrowed(data) => Bytes::from_static(data),
            Cow::Owned(data) => data.into(),
        };
        Self { bytes, hash: file.metadata.sha256_hash() }
    }
}

/// Returns whether a file is embedded. `path` is its URL path without the leading slash.
pub fn contains(path: &str) -> bool {
    find_stored(path, find).is_some()
}

/// Finds a file or, if only that is embedded, its gzipped form. The flag is set for the latter.
fn find_stored(path: &str, find: fn(&str) -> Option<File>) -> Option<(File, bool)> {
    find(path).map(|file| (file, false)).or_else(|| Some((find(&format!("{path}.gz"))?, true)))
}

fn find(path: &str) -> Option<File> {
    if let Some(file) = path.strip_prefix("manual/") {
        return Manual::get(file).map(File::from);
    }
    match path.strip_prefix("pkg/") {
        Some("menagerie.css") => Some(STYLE.clone()),
        Some(script) => Scripts::get(script).map(File::from),
        None => Style::get(&format!("assets/{path}")).map(File::from),
    }
}

/// Serves a file, or responds with 304 if the client's ETag matches.
pub(crate) async fn serve(uri: Uri, headers: HeaderMap) -> Response {
    respond(uri.path().trim_start_matches('/'), &headers, find)
}

fn respond(path: &str, headers: &HeaderMap, find: fn(&str) -> Option<File>) -> Response {
    let Some((stored, is_gzipped)) = find_stored(path, find) else {
        return StatusCode::NOT_FOUND.into_response();
    };
    let tag = format!("W/\"{}\"", hex::encode(&stored.hash[..16]));
    let client_tags = headers.get(header::IF_NONE_MATCH).and_then(|tags| tags.to_str().ok());
    let is_cached = client_tags
        .is_some_and(|tags| tags.split(',').any(|client_tags| client_tags.trim() == tag));
    let common = [(header::VARY, "accept-encoding".to_owned()), (header::ETAG, tag)];
    if is_cached {
        return (StatusCode::NOT_MODIFIED, common).into_response();
    }
    let type_header = [(header::CONTENT_TYPE, content_type(path))];
    let accepted = ENCODINGS.iter().filter(|(encoding, _)| accepts(headers, encoding));
    let compressed = accepted
        .filter_map(|(encoding, suffix)| Some((encoding, find(&format!("{path}{suffix}"))?)))
        .next();
    match compressed {
        Some((encoding, file)) => {
            (common, type_header, [(header::CONTENT_ENCODING, *encoding)], file.bytes)
                .into_response()
        }
        None if is_gzipped => {
            gunzip(&stored).map(|bytes| (common, type_header, bytes)).into_response()
        }
        None => (common, type_header, stored.bytes).into_response(),
    }
}

/// Decompresses a file for a client that doesn't accept gzip. Every browser does, but a proxy may
/// remove the header.
///
/// The result is kept, because these requests need no sign-in, and each slow client would hold its
/// own copy.
fn gunzip(file: &File) -> Result<Bytes, StatusCode> {
    static DECOMPRESSED: Mutex<BTreeMap<[u8; 32], Bytes>> = Mutex::new(BTreeMap::new());
    match DECOMPRESSED.lock().entry(file.hash) {
        Entry::Occupied(entry) => Ok(entry.get().clone()),
        Entry::Vacant(entry) => {
            let mut bytes = Vec::new();
            GzDecoder::new(&*file.bytes)
                .read_to_end(&mut bytes)
                .map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)?;
            Ok(entry.insert(bytes.into()).clone())
        }
    }
}

fn accepts(headers: &HeaderMap, encoding: &str) -> bool {
    let accepted = headers
        .get(header::ACCEPT_ENCODING)
        .and_then(|encodings| encodings.to_str().ok())
        .unwrap_or_default();
    accepted.split(',').any(|entry| {
        let (name, weight) = entry.split_once(';').unwrap_or((entry, ""));
        name.trim() == encoding && weight.trim() != "q=0"
    })
}

fn content_type(path: &str) -> &'static str {
    match path.rsplit('.').next() {
        Some("js") => "text/javascript",
        Some("wasm") => "application/wasm",
        Some("css") => "text/css",
        Some("json") => "application/json",
        Some("png") => "image/png",
        Some("jpg" | "jpeg") => "image/jpeg",
        Some("webp") => "image/webp",
        Some("svg") => "image/svg+xml",
        Some("woff2") => "font/woff2",
        _ => "text/plain",
    }
}

#[cfg(test)]
mod tests {
    use flate2::{Compression, bufread::GzEncoder};

    use super::*;

    fn only_gzipped(path: &str) -> Option<File> {
        let mut bytes = Vec::new();
        GzEncoder::new(&b"module"[..], Compression::default()).read_to_end(&mut bytes).unwrap();
        (path == "pkg/a.wasm.gz").then(|| File { bytes: bytes.into(), hash: [0; 32] })
    }

    #[tokio::test]
    async fn gzipped_file_is_served_to_every_client() {
        let gzipped = only_gzipped("pkg/a.wasm.gz").unwrap().bytes;
        for (accepted, encoding, body) in
            [("br, gzip", Some("gzip"), gzipped), ("identity", None, "module".into())]
        {
            let headers =
                HeaderMap::from_iter([(header::ACCEPT_ENCODING, accepted.parse().unwrap())]);
            let response = respond("pkg/a.wasm", &headers, only_gzipped);
            assert_eq!(response.headers()[header::CONTENT_TYPE], "application/wasm");
            assert_eq!(
                response
                    .headers()
                    .get(header::CONTENT_ENCODING)
                    .map(|value| value.to_str().unwrap()),
                encoding
            );
            assert_eq!(axum::body::to_bytes(response.into_body(), 100).await.unwrap(), body);
        }
    }

    #[test]
    fn clients_share_one_decompressed_copy() {
        let file = only_gzipped("pkg/a.wasm.gz").unwrap();
        let first = gunzip(&file).unwrap();
        assert_eq!(gunzip(&file).unwrap().as_ptr(), first.as_ptr());
    }
}
