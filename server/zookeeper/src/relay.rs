//! A loopback relay that each session goes through. It does only what zookeeper-client 0.11.2
//! can't, and forwards everything else unchanged. Sessions, pings, timeouts, logins and chroots are
//! the library's. It has no hook for another transport or codec, hence the relay.
//!
//! The library can't:
//!
//! - **Tell null data from empty data, or write it**, because its data is a `&[u8]`. In a request,
//!   the relay turns a random placeholder into null. In a reply with null data, it sets the stat's
//!   data length to -1.
//! - **Limit a reply.** It buffers a frame of any size and then copies it, and the sizes of znodes
//!   are unknown before a multi-read. The relay omits data beyond a [`DataBudget`], but the stat
//!   keeps its length. Child names beyond the budget become empty, and so does a large ACL in a
//!   read that is [marked](mark_if_small).
//! - **Stream a list of children.** It only returns a `Vec<String>`: see [`listing`].
//! - **Read an ACL with a character above U+FFFF.** ZooKeeper writes that as two surrogates, which
//!   the library refuses as invalid UTF-8. The relay converts them.
//! - **Wait for the session before it logs in.** It sends its SASL token right behind the connect
//!   request, and a Netty server may answer the token first. The relay holds it back.
//! - **Close a session that has other owners.** It has no `close`, and closes only when the last
//!   clone is dropped. [`Relay::cut`] disconnects them all.

mod acl;
mod frame;
mod listing;

use std::{
    collections::HashMap,
    io,
    net::{Ipv4Addr, SocketAddr},
    sync::{Arc, LazyLock},
    time::Duration,
};

use parking_lot::Mutex;
use regex::bytes::{NoExpand, Regex};
use tokio::{
    io::{
        AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader, BufWriter, copy_buf, sink,
    },
    net::{TcpListener, TcpStream},
    time::timeout,
};
use tokio_util::{sync::CancellationToken, task::AbortOnDropHandle};
use zookeeper_client::Stat;

pub use self::acl::mark_if_small;
use self::{
    frame::Frame,
    listing::{Listings, OnName},
};

/// Operation codes of `ZooDefs.OpCode`.
const GET_DATA: i32 = 4;
const GET_ACL: i32 = 6;
const GET_CHILDREN: i32 = 8;
const GET_CHILDREN_AND_STAT: i32 = 12;
const MULTI_READ: i32 = 22;
const ERROR: i32 = -1;
/// The length that jute writes for null.
const NULL: i32 = -1;
/// A reply starts with xid, zxid and error code.
const REPLY_HEADER_BYTES: usize = 16;
const STAT_BYTES: usize = 68;
/// Far larger than any request that Menagerie sends.
const MAX_REQUEST_BYTES: usize = 32 << 20;
const BUFFER_BYTES: usize = 64 << 10;
/// Longer than any client waits. Until the server replies, the relay doesn't notice that its client
/// has left.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(30);
/// The data limit for one reply. Only its first znode can exceed it.
pub const MAX_REPLY_DATA_BYTES: usize = 1 << 20;

static PLACEHOLDER: LazyLock<String> = LazyLock::new(|| hex::encode(rand::random::<[u8; 16]>()));
/// Matches the placeholder and its length prefix of 32.
static ENCODED_PLACEHOLDER: LazyLock<Result<Regex, regex::Error>> =
    LazyLock::new(|| Regex::new(&format!(r"\x00\x00\x00\x20{}", *PLACEHOLDER)));

/// Returns the bytes to give the library for this data.
pub fn to_wire(data: Option<&[u8]>) -> &[u8] {
    data.unwrap_or(PLACEHOLDER.as_bytes())
}

/// Returns the data that the library read; `None` for null.
pub fn from_wire(data: Vec<u8>, stat: &Stat) -> Option<Vec<u8>> {
    (stat.data_length != NULL).then_some(data)
}

/// Returns whether the relay omitted this znode's data from the reply.
pub const fn is_omitted(data: &[u8], stat: &Stat) -> bool {
    data.is_empty() && stat.data_length > 0
}

/// Returns whether the relay omitted names from this list of children.
pub fn has_omitted_names(names: &[String]) -> bool {
    names.iter().any(String::is_empty)
}

/// The data allowance of one reply. The first znode always fits, so a reader that retries makes
/// progress.
#[derive(Default)]
pub struct DataBudget {
    used_bytes: usize,
}

impl DataBudget {
    /// Takes data of this length from the budget, if it fits.
    pub fn try_take(&mut self, length: i32) -> bool {
        let bytes = usize::try_from(length).unwrap_or(0);
        let fits =
            bytes == 0 || self.used_bytes == 0 || self.used_bytes + bytes <= MAX_REPLY_DATA_BYTES;
        if fits {
            self.used_bytes += bytes;
        }
        fits
    }
}

/// A loopback listener that forwards to one server. Open connections outlive it, so that a client
/// can still close its session.
pub struct Relay {
    pub address: SocketAddr,
    pub listings: Arc<Listings>,
    /// Closes its connections, and each later one. The listener stays, so that the client can't
    /// reconnect to another relay on its port.
    pub cut: CancellationToken,
    _accept_task: AbortOnDropHandle<()>,
}

impl Relay {
    pub async fn open(server: SocketAddr) -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let address = listener.local_addr()?;
        let listings = Arc::<Listings>::default();
        let shared = listings.clone();
        let cut = CancellationToken::new();
        let on_cut = cut.clone();
        let accept_task = tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                // The client learns of a failure as it would without the relay: its connection
                // closes.
                tokio::spawn(on_cut.clone().run_until_cancelled_owned(relay(
                    client,
                    server,
                    shared.clone(),
                )));
            }
        });
        Ok(Self { address, listings, cut, _accept_task: AbortOnDropHandle::new(accept_task) })
    }
}

/// A request whose reply the relay changes.
enum PendingRead {
    /// A read with this operation code, whose reply must fit a [`DataBudget`].
    Limited(i32),
    Listing(OnName),
    Acl {
        is_marked: bool,
    },
}

/// The reads that await a reply, by xid.
type PendingReads = Mutex<HashMap<i32, PendingRead>>;

async fn relay(
    mut client: TcpStream,
    server: SocketAddr,
    listings: Arc<Listings>,
) -> io::Result<()> {
    let mut server = TcpStream::connect(server).await?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    timeout(HANDSHAKE_TIMEOUT, forward_connect_request(&mut client, &mut server)).await??;
    let (from_client, to_client) = client.split();
    let (from_server, to_server) = server.split();
    let pending = PendingReads::default();
    let from_client = BufReader::with_capacity(BUFFER_BYTES, from_client);
    let from_server = BufReader::with_capacity(BUFFER_BYTES, from_server);
    tokio::select! {
        result = forward_requests(from_client, to_server, &pending, &listings) => result,
        result = forward_replies(from_server, to_client, &pending) => result,
    }
}

/// Forwards the request that opens the session, and waits until its reply begins.
async fn forward_connect_request(client: &mut TcpStream, server: &mut TcpStream) -> io::Result<()> {
    let request = read_request(client).await?;
    server.write_all(&[&(request.len() as u32).to_be_bytes()[..], &request].concat()).await?;
    server.peek(&mut [0]).await.map(drop)
}

async fn read_request(from: &mut (impl AsyncRead + Unpin)) -> io::Result<Vec<u8>> {
    let length = from.read_u32().await? as usize;
    if length > MAX_REQUEST_BYTES {
        return Err(io::ErrorKind::InvalidData.into());
    }
    let mut request = vec![0; length];
    from.read_exact(&mut request).await?;
    Ok(request)
}

async fn forward_requests(
    mut from: BufReader<impl AsyncRead + Unpin>,
    to: impl AsyncWrite + Unpin,
    pending: &PendingReads,
    listings: &Listings,
) -> io::Result<()> {
    let mut to = BufWriter::with_capacity(BUFFER_BYTES, to);
    let placeholder = ENCODED_PLACEHOLDER.as_ref().map_err(io::Error::other)?;
    loop {
        let mut request = read_request(&mut from).await?;
        let read = match int_at(&request, 4) {
            Some(operation @ (GET_DATA | GET_CHILDREN | MULTI_READ)) => {
                Some(PendingRead::Limited(operation))
            }
            Some(GET_ACL) => Some(PendingRead::Acl { is_marked: acl::unmark(&mut request) }),
            Some(GET_CHILDREN_AND_STAT) => listings.redeem(&mut request).map(PendingRead::Listing),
            _ => None,
        };
        if let (Some(xid), Some(read)) = (int_at(&request, 0), read) {
            pending.lock().insert(xid, read);
        }
        let request = placeholder.replace_all(&request, NoExpand(&NULL.to_be_bytes()));
        to.write_u32(request.len() as u32).await?;
        to.write_all(&request).await?;
        if !has_complete_frame(from.buffer()) {
            to.flush().await?;
        }
    }
}

async fn forward_replies(
    mut from: BufReader<impl AsyncRead + Unpin>,
    to: impl AsyncWrite + Unpin,
    pending: &PendingReads,
) -> io::Result<()> {
    let mut to = BufWriter::with_capacity(BUFFER_BYTES, to);
    loop {
        let length = from.read_u32().await?;
        let xid = from.read_i32().await?;
        let mut body = (&mut from).take(u64::from(length.saturating_sub(4)));
        let read = pending.lock().remove(&xid);
        match read {
            Some(PendingRead::Listing(on_name)) => {
                listing::forward_reply(xid, body, &mut to, on_name).await?
            }
            Some(PendingRead::Acl { is_marked }) if length as usize <= MAX_REQUEST_BYTES => {
                acl::forward_reply(xid, body, &mut to, is_marked).await?
            }
            Some(PendingRead::Limited(operation))
                if operation != GET_DATA && length as usize > MAX_REPLY_DATA_BYTES =>
            {
                // The length comes first, and is known only at the end.
                let mut shortened = xid.to_be_bytes().to_vec();
                Frame { from: &mut body, to: &mut shortened }.forward_limited(operation).await?;
                // When ZooKeeper 3.9.7 refuses a multi-read as too large, it still sends the 64 MB
                // that it has read.
                copy_buf(&mut body, &mut sink()).await?;
                to.write_u32(shortened.len() as u32).await?;
                to.write_all(&shortened).await?;
            }
            read => {
                to.write_u32(length).await?;
                to.write_i32(xid).await?;
                let mut frame = Frame { from: body, to: &mut to };
                if let Some(PendingRead::Limited(operation)) = read {
                    frame.forward_limited(operation).await?;
                }
                frame.forward(u64::MAX).await?;
            }
        }
        if !has_complete_frame(from.buffer()) {
            to.flush().await?;
        }
    }
}

fn int_at(bytes: &[u8], offset: usize) -> Option<i32> {
    bytes.get(offset..)?.first_chunk().copied().map(i32::from_be_bytes)
}

/// Returns whether the next frame is fully buffered, so that it can share a write with the current
/// one.
fn has_complete_frame(buffered: &[u8]) -> bool {
    int_at(buffered, 0).is_some_and(|length| buffered.len() - 4 >= length.cast_unsigned() as usize)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::name_list::{NameRange, Selection};

    fn ints(values: &[i32]) -> Vec<u8> {
        values.iter().flat_map(|value| value.to_be_bytes()).collect()
    }

    fn frame(parts: &[&[u8]]) -> Vec<u8> {
        let body = parts.concat();
        [ints(&[body.len() as i32]), body].concat()
    }

    #[tokio::test]
    async fn second_request_waits_for_the_session() {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
        let relay = Relay::open(listener.local_addr().unwrap()).await.unwrap();
        let mut client = TcpStream::connect(relay.address).await.unwrap();
        client.write_all(&[frame(&[b"connect"]), frame(&[b"token"])].concat()).await.unwrap();
        let (mut server, _) = listener.accept().await.unwrap();
        assert_eq!(read_request(&mut server).await.unwrap(), b"connect");
        assert!(timeout(Duration::from_millis(100), server.peek(&mut [0])).await.is_err());
        server.write_all(&frame(&[b"session"])).await.unwrap();
        assert_eq!(read_request(&mut server).await.unwrap(), b"token");
        assert_eq!(read_request(&mut client).await.unwrap(), b"session");
    }

    #[tokio::test]
    async fn placeholder_in_a_request_becomes_null() {
        let set_data = |data: &[u8]| frame(&[&ints(&[1, 5, 1]), b"/", data, &ints(&[0])]);
        let sent = set_data(&[&ints(&[32]), to_wire(None)].concat());
        let mut received = Vec::new();
        forward_requests(
            BufReader::new(sent.as_slice()),
            &mut received,
            &PendingReads::default(),
            &Listings::default(),
        )
        .await
        .unwrap_err();
        assert_eq!(received, set_data(&ints(&[NULL])));
    }

    #[tokio::test]
    async fn only_a_large_acl_of_a_marked_request_becomes_empty() {
        let string = |text: &str| [&ints(&[text.len() as i32]), text.as_bytes()].concat();
        let request = |path: &str| frame(&[&ints(&[9, GET_ACL]), &string(path)]);
        let reply = |id: &str| {
            let entry = [ints(&[31]), string("digest"), string(id)].concat();
            frame(&[&ints(&[9, 0, 5, 0, 1]), &entry, &[7; STAT_BYTES]])
        };
        let (small, large) = (reply("user:hash"), reply(&"x".repeat(9_000)));
        let empty = frame(&[&ints(&[9, 0, 5, 0, 0]), &[0; STAT_BYTES]]);
        for (path, sent, expected) in [
            (mark_if_small("/a"), &small, &small),
            (mark_if_small("/a"), &large, &empty),
            ("/a".to_owned(), &large, &large),
        ] {
            let (pending, listings) = (PendingReads::default(), Listings::default());
            let (mut to_server, mut to_client) = (Vec::new(), Vec::new());
            let requests = request(&path);
            let from_client = BufReader::new(requests.as_slice());
            forward_requests(from_client, &mut to_server, &pending, &listings).await.unwrap_err();
            let from_server = BufReader::new(sent.as_slice());
            forward_replies(from_server, &mut to_client, &pending).await.unwrap_err();
            assert_eq!((to_server, &to_client), (request("/a"), expected));
        }
    }

    #[tokio::test]
    async fn listing_reaches_only_the_sink_at_any_chunk_size() {
        let string = |text: &str| [&ints(&[text.len() as i32]), text.as_bytes()].concat();
        let request =
            |path: &str| frame(&[&ints(&[9, GET_CHILDREN_AND_STAT]), &string(path), &[0]]);
        let reply = |names: &[&str]| {
            let list: Vec<u8> = names.iter().flat_map(|name| string(name)).collect();
            frame(&[&ints(&[9, 0, 0, 0, names.len() as i32]), &list, &[7; STAT_BYTES]])
        };
        let sent = reply(&["名字", "b ", "a"]);
        for capacity in 1..=sent.len() {
            let listings = Listings::default();
            let pending = PendingReads::default();
            let ticket = listings.register("/queue", Selection::new(NameRange::default(), 1_000));
            let mut to_server = Vec::new();
            let mut to_client = Vec::new();
            let requests = request(&ticket.path);
            forward_requests(
                BufReader::new(requests.as_slice()),
                &mut to_server,
                &pending,
                &listings,
            )
            .await
            .unwrap_err();
            assert_eq!(to_server, request("/queue"));
            forward_replies(
                BufReader::with_capacity(capacity, sent.as_slice()),
                &mut to_client,
                &pending,
            )
            .await
            .unwrap_err();
            assert_eq!(to_client, reply(&[]), "{capacity}");
            assert!(
                ticket.into_sink().unwrap().finish().iter().eq(["a", "b ", "名字"]),
                "{capacity}"
            );
        }
    }

    #[tokio::test]
    async fn surrogates_in_an_acl_become_utf_8() {
        let string = |text: &[u8]| [&ints(&[text.len() as i32]), text].concat();
        let reply = |id: &[u8]| {
            frame(&[
                &ints(&[9, 0, 0, 0, 1, 31]),
                &string(b"digest"),
                &string(id),
                &[0xed; STAT_BYTES],
            ])
        };
        let refusal = frame(&[&ints(&[9, 0, 0, -102])]);
        for (sent, expected) in [
            (reply(b"\xed\xa1\x82\xed\xbe\xb7:x"), reply("\u{20bb7}:x".as_bytes())),
            (reply("田:x".as_bytes()), reply("田:x".as_bytes())),
            (refusal.clone(), refusal),
        ] {
            let mut received = Vec::new();
            let pending = Mutex::new(HashMap::from([(9, PendingRead::Acl { is_marked: false })]));
            forward_replies(BufReader::new(sent.as_slice()), &mut received, &pending)
                .await
                .unwrap_err();
            assert_eq!(received, expected);
        }
    }

    fn result(operation: i32, body: &[u8]) -> Vec<u8> {
        [&ints(&[operation])[..], &[0], &ints(&[0]), body].concat()
    }

    fn data(data: &[u8], length: i32) -> Vec<u8> {
        result(GET_DATA, &[data, &[7; 52], &ints(&[length]), &[7; 12]].concat())
    }

    #[tokio::test]
    async fn multi_read_omits_data_over_budget_except_first() {
        let reply = |znodes: &[(i32, i32)]| {
            let znode = |&(sent, length): &(i32, i32)| {
                data(&[ints(&[sent]), vec![1; sent as usize]].concat(), length)
            };
            frame(&[
                &ints(&[9, 0, 0, 0]),
                &znodes.iter().flat_map(znode).collect::<Vec<_>>(),
                &ints(&[ERROR]),
                &[1],
                &ints(&[-1]),
            ])
        };
        for (lengths, forwarded) in
            [([600_000, 600_000, 5], [600_000, 0, 5]), ([0, 3_000_000, 5], [0, 3_000_000, 0])]
        {
            let sent =
                [reply(&lengths.map(|length| (length, length))), frame(&[&ints(&[10])])].concat();
            let mut received = Vec::new();
            let pending = Mutex::new(HashMap::from([(9, PendingRead::Limited(MULTI_READ))]));
            forward_replies(BufReader::new(sent.as_slice()), &mut received, &pending)
                .await
                .unwrap_err();
            let expected: Vec<_> = forwarded.into_iter().zip(lengths).collect();
            assert!(received == [reply(&expected), frame(&[&ints(&[10])])].concat(), "{lengths:?}");
        }
    }

    #[tokio::test]
    async fn refused_multi_read_loses_its_large_body() {
        let header = ints(&[9, 0, 0, -8]);
        let next = frame(&[&ints(&[10])]);
        let sent = [frame(&[&header, &vec![1; 2 * MAX_REPLY_DATA_BYTES]]), next.clone()].concat();
        let mut received = Vec::new();
        let pending = Mutex::new(HashMap::from([(9, PendingRead::Limited(MULTI_READ))]));
        forward_replies(BufReader::new(sent.as_slice()), &mut received, &pending)
            .await
            .unwrap_err();
        assert!(received == [frame(&[&header]), next].concat(), "{} bytes", received.len());
    }

    #[tokio::test]
    async fn null_data_changes_only_its_stat_at_any_chunk_size() {
        let reply = |length_of_null: i32| {
            frame(&[
                &ints(&[9, 0, 0, 0]),
                &data(&ints(&[0]), 0),
                &result(GET_CHILDREN, &ints(&[2, 4, NULL, 0])),
                &result(ERROR, &ints(&[-101])),
                &data(&ints(&[NULL]), length_of_null),
                &data(&ints(&[4, NULL]), 4),
                &ints(&[ERROR]),
                &[1],
                &ints(&[-1]),
            ])
        };
        let sent = reply(0);
        for capacity in 1..=sent.len() {
            let mut received = Vec::new();
            let pending = Mutex::new(HashMap::from([(9, PendingRead::Limited(MULTI_READ))]));
            forward_replies(
                BufReader::with_capacity(capacity, sent.as_slice()),
                &mut received,
                &pending,
            )
            .await
            .unwrap_err();
            assert_eq!(received, reply(NULL), "{capacity}");
        }
    }
}
