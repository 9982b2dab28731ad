//! Converts the strings in a reply to `getACL` to UTF-8, and leaves out a large ACL on request.

use std::io;

use menagerie_model::znodes::join_surrogates;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, Take, copy, sink};

use super::{PLACEHOLDER, REPLY_HEADER_BYTES, STAT_BYTES, int_at};

/// The limit on the reply to a marked request.
const MAX_SMALL_BYTES: u64 = 8 << 10;

/// Returns the path for a request whose ACL comes back empty if it is large. It can't be the root,
/// because a chroot would leave a slash at its end.
pub fn mark_if_small(path: &str) -> String {
    [path, &PLACEHOLDER].concat()
}

/// Takes the mark off a request, and returns whether it had one.
pub fn unmark(request: &mut Vec<u8>) -> bool {
    // The path follows the xid, the operation and its length, and ends the request.
    let Some(path) = request.get(12..) else { return false };
    let Some(path) = path.strip_suffix(PLACEHOLDER.as_bytes()) else { return false };
    let length = path.len();
    request[8..12].copy_from_slice(&(length as u32).to_be_bytes());
    request.truncate(12 + length);
    true
}

/// Forwards the reply. `from` holds everything after the xid.
pub async fn forward_reply(
    xid: i32,
    mut from: Take<impl AsyncRead + Unpin>,
    to: &mut (impl AsyncWrite + Unpin),
    is_marked: bool,
) -> io::Result<()> {
    let body = if is_marked && from.limit() > MAX_SMALL_BYTES {
        // The zxid and the error code stay. The count of entries and the stat are zero.
        let mut body = vec![0; REPLY_HEADER_BYTES + STAT_BYTES];
        from.read_exact(&mut body[..REPLY_HEADER_BYTES - 4]).await?;
        copy(&mut from, &mut sink()).await?;
        body
    } else {
        let mut body = vec![0; from.limit() as usize];
        from.read_exact(&mut body).await?;
        // A refusal has no entries, and a malformed reply is for the library to report.
        convert(&body).unwrap_or(body)
    };
    to.write_u32(body.len() as u32 + 4).await?;
    to.write_i32(xid).await?;
    to.write_all(&body).await
}

/// Returns `None` unless the body has a whole list of entries.
fn convert(body: &[u8]) -> Option<Vec<u8>> {
    let count = int_at(body, REPLY_HEADER_BYTES - 4)?;
    let (start, mut rest) = body.split_at(REPLY_HEADER_BYTES);
    let mut converted = Vec::with_capacity(body.len());
    converted.extend_from_slice(start);
    for _ in 0..count {
        let (permissions, scheme_and_id) = rest.split_at_checked(4)?;
        converted.extend_from_slice(permissions);
        let id = convert_string(scheme_and_id, &mut converted)?;
        rest = convert_string(id, &mut converted)?;
    }
    converted.extend_from_slice(rest);
    Some(converted)
}

/// Appends the string at the start of `bytes`, and returns what follows it. Null becomes empty.
fn convert_string<'a>(bytes: &'a [u8], converted: &mut Vec<u8>) -> Option<&'a [u8]> {
    let (length, rest) = bytes.split_first_chunk()?;
    let (text, rest) =
        rest.split_at_checked(usize::try_from(i32::from_be_bytes(*length)).unwrap_or(0))?;
    let text = join_surrogates(text);
    converted.extend((text.len() as u32).to_be_bytes());
    converted.extend(text.bytes());
    Some(rest)
}
