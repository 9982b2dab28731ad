//! Streams lists of children to the caller, bypassing the client library, which would hold three
//! copies of each list.
//!
//! The caller requests the children of a random path, its [`Ticket`]. The relay sends the real path
//! instead, passes the names in the reply to the caller's [`NameSink`] as they arrive, and gives
//! the library the real stat.

use std::{collections::HashMap, io, sync::Arc};

use parking_lot::Mutex;
use tokio::io::{AsyncBufRead, AsyncBufReadExt, AsyncReadExt, AsyncWrite, AsyncWriteExt, Take};

use super::{BUFFER_BYTES, MAX_REQUEST_BYTES, REPLY_HEADER_BYTES, STAT_BYTES, int_at};
use crate::name_list::NameSink;

/// A callback that passes a name to a sink.
pub type OnName = Box<dyn FnMut(&str) + Send>;

/// The real path and the sink of each ticket whose request has not been sent yet.
#[derive(Default)]
pub struct Listings(Mutex<HashMap<String, (String, OnName)>>);

/// A placeholder path that identifies one listing.
pub struct Ticket<'a, S> {
    pub path: String,
    sink: Arc<Mutex<Option<S>>>,
    listings: &'a Listings,
}

impl Listings {
    pub fn register<S: NameSink>(&self, parent: &str, sink: S) -> Ticket<'_, S> {
        let path = format!("/{:032x}", rand::random::<u128>());
        let sink = Arc::new(Mutex::new(Some(sink)));
        let shared = sink.clone();
        let on_name = move |name: &str| {
            if let Some(sink) = shared.lock().as_mut() {
                sink.add(name);
            }
        };
        self.0.lock().insert(path.clone(), (parent.to_owned(), Box::new(on_name)));
        Ticket { path, sink, listings: self }
    }

    /// Puts the real path into a `getChildren2` request, if it names a ticket.
    pub fn redeem(&self, request: &mut Vec<u8>) -> Option<OnName> {
        // The xid and the operation come first.
        let path_end = 12 + usize::try_from(int_at(request, 8)?).ok()?;
        let (parent, on_name) =
            self.0.lock().remove(str::from_utf8(request.get(12..path_end)?).ok()?)?;
        request.splice(
            8..path_end,
            (parent.len() as u32).to_be_bytes().into_iter().chain(parent.bytes()),
        );
        Some(on_name)
    }
}

impl<S> Ticket<'_, S> {
    /// Takes the sink back, once the library has the reply.
    pub fn into_sink(self) -> Option<S> {
        self.sink.lock().take()
    }
}

impl<S> Drop for Ticket<'_, S> {
    fn drop(&mut self) {
        self.listings.0.lock().remove(&self.path);
        self.sink.lock().take();
    }
}

/// Forwards the reply to a ticket's request. `from` holds everything after the xid.
///
/// The library drops a connection that stays idle, so instead of the names it receives one empty
/// name for each buffer that has arrived.
pub async fn forward_reply(
    xid: i32,
    mut from: Take<impl AsyncBufRead + Unpin>,
    to: &mut (impl AsyncWrite + Unpin),
    mut on_name: OnName,
) -> io::Result<()> {
    let mut header = [0; REPLY_HEADER_BYTES - 4];
    from.read_exact(&mut header).await?;
    let is_error = from.limit() == 0;
    let buffers_left = |from: &Take<_>| from.limit() as usize / BUFFER_BYTES;
    let mut fillers = buffers_left(&from);
    let body_bytes = if is_error { 0 } else { 4 + 4 * fillers + STAT_BYTES };
    to.write_u32((REPLY_HEADER_BYTES + body_bytes) as u32).await?;
    to.write_i32(xid).await?;
    to.write_all(&header).await?;
    if is_error {
        return Ok(());
    }
    to.write_u32(fillers as u32).await?;
    let mut names_left = from.read_i32().await?;
    while names_left > 0 {
        names_left -= read_buffered_names(&mut from, names_left, &mut on_name).await?;
        while fillers > buffers_left(&from) {
            fillers -= 1;
            to.write_i32(0).await?;
            to.flush().await?;
        }
    }
    if from.limit() != STAT_BYTES as u64 {
        return Err(io::ErrorKind::InvalidData.into());
    }
    let mut stat = [0; STAT_BYTES];
    from.read_exact(&mut stat).await?;
    to.write_all(&stat).await
}

/// Reads the names that are buffered, at least one and at most `max`, and returns their number.
async fn read_buffered_names(
    from: &mut (impl AsyncBufRead + Unpin),
    max: i32,
    on_name: &mut OnName,
) -> io::Result<i32> {
    let buffered = from.fill_buf().await?;
    let mut rest = buffered;
    let mut count = 0;
    while count < max
        && let Some((length, tail)) = rest.split_first_chunk()
        && let Some((name, tail)) = tail.split_at_checked(u32::from_be_bytes(*length) as usize)
    {
        on_name(str::from_utf8(name).map_err(io::Error::other)?);
        rest = tail;
        count += 1;
    }
    let consumed = buffered.len() - rest.len();
    from.consume(consumed);
    if count == 0 {
        on_name(&read_string(from).await?);
    }
    Ok(count.max(1))
}

/// Reads a string that may continue beyond the buffer.
async fn read_string(from: &mut (impl AsyncBufRead + Unpin)) -> io::Result<String> {
    let length = from.read_u32().await? as usize;
    if length > MAX_REQUEST_BYTES {
        return Err(io::ErrorKind::InvalidData.into());
    }
    let mut bytes = vec![0; length];
    from.read_exact(&mut bytes).await?;
    String::from_utf8(bytes).map_err(io::Error::other)
}
