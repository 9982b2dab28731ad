//! Just enough of ZooKeeper's protocol for a client to read the configuration and disconnect.

use std::io;

use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
};

const GET_DATA: [u8; 4] = 4_i32.to_be_bytes();
const STAT: [u8; 68] = [0; 68];

/// Serves one session. `length` is the size of the client's connect request. Every `getData` returns `text`.
pub async fn serve(mut stream: TcpStream, length: u32, text: &str) -> io::Result<()> {
    receive(&mut stream, length).await?;
    let version = [0; 4];
    let timeout_ms = 6_000_i32.to_be_bytes();
    let session = 1_i64.to_be_bytes();
    let password = frame(&[0; 16]);
    let read_only = [0];
    stream.write_all(&frame(&[&version[..], &timeout_ms, &session, &password, &read_only].concat())).await?;
    loop {
        let length = stream.read_u32().await?;
        let request = receive(&mut stream, length).await?;
        let Some((xid, rest)) = request.split_at_checked(4) else { return Ok(()) };
        let zxid = 1_i64.to_be_bytes();
        let error = [0; 4];
        let body = if rest.starts_with(&GET_DATA) { [&frame(text.as_bytes())[..], &STAT].concat() } else { Vec::new() };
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
