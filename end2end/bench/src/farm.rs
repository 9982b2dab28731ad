//! Simulates every member of the fleet, each at its own address in 127.64.0.0/13.
//!
//! The client port serves four-letter commands and sessions. The AdminServer keeps connections
//! open, as Jetty does.

mod responses;

use std::{io, net::SocketAddr, sync::Arc};

use responses::Responses;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{TcpListener, TcpSocket, TcpStream},
};

use crate::{
    BenchResult,
    fleet::{ADMIN_PORT, CLIENT_PORT, Member},
};

const EXISTS: [u8; 4] = 3_i32.to_be_bytes();
const GET_DATA: [u8; 4] = 4_i32.to_be_bytes();
const SYNC: [u8; 4] = 9_i32.to_be_bytes();
const STAT: [u8; 68] = [0; 68];

/// Serves until the process is killed.
pub async fn serve(with_admin_servers: bool) -> BenchResult {
    let file_limit = getrlimit(Resource::Nofile);
    setrlimit(Resource::Nofile, Rlimit { current: file_limit.maximum, ..file_limit })?;
    let clients = listen(CLIENT_PORT)?;
    let admins = with_admin_servers.then(|| listen(ADMIN_PORT)).transpose()?;
    let responses = Arc::new(Responses::new());
    println!("the farm is listening");
    loop {
        let (stream, is_admin) = tokio::select! {
            accepted = clients.accept() => (accepted?.0, false),
            Some(accepted) = async { Some(admins.as_ref()?.accept().await) } => (accepted?.0, true),
        };
        let SocketAddr::V4(address) = stream.local_addr()? else { continue };
        let Some(member) = Member::from_address(*address.ip()) else { continue };
        let responses = responses.clone();
        tokio::spawn(async move {
            // Clients may disconnect before they get the response.
            let _ = if is_admin {
                serve_admin(&responses, member, stream).await
            } else {
                serve_client(&responses, member, stream).await
            };
        });
    }
}

fn listen(port: u16) -> io::Result<TcpListener> {
    let socket = TcpSocket::new_v4()?;
    socket.set_reuseaddr(true)?;
    socket.bind(([0, 0, 0, 0], port).into())?;
    socket.listen(4_096)
}

async fn serve_client(
    responses: &Responses,
    member: Member,
    mut stream: TcpStream,
) -> io::Result<()> {
    let mut prefix = [0; 4];
    stream.read_exact(&mut prefix).await?;
    if prefix[0] == 0 {
        return serve_session(
            stream,
            u32::from_be_bytes(prefix),
            &responses::config(member.ensemble),
        )
        .await;
    }
    stream.write_all(responses.four_letter(member, &prefix).as_bytes()).await?;
    stream.shutdown().await
}

/// Serves an AdminServer connection. Requests are short enough to arrive in one read.
async fn serve_admin(
    responses: &Responses,
    member: Member,
    mut stream: TcpStream,
) -> io::Result<()> {
    let mut request = [0; 256];
    while let read @ 1.. = stream.read(&mut request).await? {
        let request = String::from_utf8_lossy(&request[..read]);
        let body = responses.admin(member, request.split([' ', '/']).nth(3).unwrap_or_default());
        let response = format!(
            "HTTP/1.1 200 OK\r\ncontent-type: application/json\r\ncontent-length: {}\r\n\r\n{body}",
            body.len()
        );
        stream.write_all(response.as_bytes()).await?;
    }
    Ok(())
}

/// Serves just enough of ZooKeeper's protocol for the canary, and for a client that reads the
/// configuration.
///
/// `length` is the size of the client's connect request. Every `getData` returns `text`.
async fn serve_session(mut stream: TcpStream, length: u32, text: &str) -> io::Result<()> {
    receive(&mut stream, length).await?;
    let version = [0; 4];
    let timeout_ms = 6_000_i32.to_be_bytes();
    let session = 1_i64.to_be_bytes();
    let password = frame(&[0; 16]);
    let read_only = [0];
    stream
        .write_all(&frame(&[&version[..], &timeout_ms, &session, &password, &read_only].concat()))
        .await?;
    loop {
        let length = stream.read_u32().await?;
        let request = receive(&mut stream, length).await?;
        let Some((xid, rest)) = request.split_at_checked(4) else { return Ok(()) };
        let zxid = 1_i64.to_be_bytes();
        let error = [0; 4];
        let body = match rest.first_chunk() {
            Some(&EXISTS) => STAT.to_vec(),
            Some(&GET_DATA) => [&frame(text.as_bytes())[..], &STAT].concat(),
            Some(&SYNC) => frame(b"/"),
            _ => Vec::new(),
        };
        stream.write_all(&frame(&[xid, &zxid, &error, &body].concat())).await?;
    }
}

async fn receive(stream: &mut TcpStream, length: u32) -> io::Result<Vec<u8>> {
    let mut packet = Vec::new();
    stream.take(length.into()).read_to_end(&mut packet).await.map(|_| packet)
}

fn frame(bytes: &[u8]) -> Vec<u8> {
    [&(bytes.len() as u32).to_be_bytes(), bytes].concat()
}
