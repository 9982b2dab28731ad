//! Lists of children that go past the client library, which would hold each list three times.
//!
//! The caller asks the library for the children of a random path, its [`Ticket`]. The relay sends the real path instead, hands the names of the reply
//! to the caller's [`NameSink`] as they arrive, and gives the library an empty list with the real stat.

use std::{
    collections::HashMap,
    io,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use tokio::io::{AsyncBufRead, AsyncBufReadExt, AsyncReadExt};

use super::{MAX_REQUEST_BYTES, int_at};
use crate::zk::name_list::NameSink;

/// Passes a name on to a sink.
pub type OnName = Box<dyn FnMut(&str) + Send>;

/// The real path and the sink of each ticket whose request has not been sent yet.
#[derive(Default)]
pub struct Listings(Mutex<HashMap<String, (String, OnName)>>);

/// A path that stands for one listing.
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
            if let Some(sink) = lock(&shared).as_mut() {
                sink.add(name);
            }
        };
        lock(&self.0).insert(path.clone(), (parent.to_owned(), Box::new(on_name)));
        Ticket { path, sink, listings: self }
    }

    /// Puts the real path into a `getChildren2` request, if it names a ticket.
    pub fn redeem(&self, request: &mut Vec<u8>) -> Option<OnName> {
        // The xid and the operation come first.
        let path_end = 12 + usize::try_from(int_at(request, 8)?).ok()?;
        let (parent, on_name) = lock(&self.0).remove(str::from_utf8(request.get(12..path_end)?).ok()?)?;
        request.splice(8..path_end, (parent.len() as u32).to_be_bytes().into_iter().chain(parent.bytes()));
        Some(on_name)
    }
}

impl<S> Ticket<'_, S> {
    /// Takes the sink back, once the library has the reply.
    pub fn into_sink(self) -> Option<S> {
        lock(&self.sink).take()
    }
}

impl<S> Drop for Ticket<'_, S> {
    fn drop(&mut self) {
        lock(&self.listings.0).remove(&self.path);
        lock(&self.sink).take();
    }
}

/// Reads a jute vector of strings.
pub async fn read_names(from: &mut (impl AsyncBufRead + Unpin), on_name: &mut OnName) -> io::Result<()> {
    let mut left = from.read_i32().await?;
    while left > 0 {
        let buffered = from.fill_buf().await?;
        let mut rest = buffered;
        while left > 0
            && let Some((length, tail)) = rest.split_first_chunk()
            && let Some((name, tail)) = tail.split_at_checked(u32::from_be_bytes(*length) as usize)
        {
            on_name(str::from_utf8(name).map_err(io::Error::other)?);
            rest = tail;
            left -= 1;
        }
        let consumed = buffered.len() - rest.len();
        from.consume(consumed);
        if left > 0 {
            on_name(&read_string(from).await?);
            left -= 1;
        }
    }
    Ok(())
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

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
