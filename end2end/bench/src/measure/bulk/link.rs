//! A link that adds a delay to each round trip, and doesn't limit the bandwidth.

use std::{io, net::SocketAddr, time::Duration};

use tokio::{
    io::{AsyncReadExt, AsyncWriteExt, copy},
    net::{TcpListener, TcpStream},
    sync::mpsc,
    time::{Instant, sleep_until},
};

const BUFFER_BYTES: usize = 256 << 10;

/// Forwards connections to `server` until the process ends. Returns the address to connect to.
pub async fn start(server: SocketAddr, delay: Duration) -> io::Result<SocketAddr> {
    let listener = TcpListener::bind((server.ip(), 0)).await?;
    let address = listener.local_addr()?;
    tokio::spawn(async move {
        while let Ok((client, _)) = listener.accept().await {
            // An error closes the connection, which its client reports.
            tokio::spawn(forward(client, server, delay));
        }
    });
    Ok(address)
}

async fn forward(mut client: TcpStream, server: SocketAddr, delay: Duration) -> io::Result<()> {
    let mut server = TcpStream::connect(server).await?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    let (mut from_client, mut to_client) = client.split();
    let (mut from_server, mut to_server) = server.split();
    let (sender, mut replies) = mpsc::unbounded_channel::<(Instant, Vec<u8>)>();
    let send = async {
        copy(&mut from_client, &mut to_server).await?;
        to_server.shutdown().await
    };
    let receive = async move {
        let mut buffer = vec![0; BUFFER_BYTES];
        // A reset ends it too, so that the replies before it are still delivered.
        while let Ok(length @ 1..) = from_server.read(&mut buffer).await {
            let reply = (Instant::now() + delay, buffer[..length].to_vec());
            sender.send(reply).map_err(io::Error::other)?;
        }
        io::Result::Ok(())
    };
    let deliver = async {
        while let Some((due, bytes)) = replies.recv().await {
            sleep_until(due).await;
            to_client.write_all(&bytes).await?;
        }
        to_client.shutdown().await
    };
    tokio::try_join!(send, receive, deliver).map(drop)
}
