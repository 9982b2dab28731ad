//! Simulates every member of the fleet, each at its own address in 127.64.0.0/13.
//!
//! The client port serves four-letter commands and sessions. The AdminServer keeps connections open, as Jetty does.

mod answers;
mod session;

use std::{io, net::SocketAddr, sync::Arc};

use answers::Answers;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{TcpListener, TcpSocket, TcpStream},
};

use crate::{
    Outcome,
    fleet::{ADMIN_PORT, CLIENT_PORT, Member},
};

/// Serves until the process is killed.
pub async fn serve(with_admin_servers: bool) -> Outcome {
    let files = getrlimit(Resource::Nofile);
    setrlimit(Resource::Nofile, Rlimit { current: files.maximum, ..files })?;
    let (clients, admins) = (listen(CLIENT_PORT)?, with_admin_servers.then(|| listen(ADMIN_PORT)).transpose()?);
    let answers = Arc::new(Answers::new());
    println!("the farm is listening");
    loop {
        let (stream, is_admin) = tokio::select! {
            accepted = clients.accept() => (accepted?.0, false),
            Some(accepted) = async { Some(admins.as_ref()?.accept().await) } => (accepted?.0, true),
        };
        let SocketAddr::V4(address) = stream.local_addr()? else { continue };
        let Some(member) = Member::at(*address.ip()) else { continue };
        let answers = answers.clone();
        tokio::spawn(async move {
            // Clients may disconnect before they get the response.
            let _ = if is_admin { admin(&answers, member, stream).await } else { client(&answers, member, stream).await };
        });
    }
}

fn listen(port: u16) -> io::Result<TcpListener> {
    let socket = TcpSocket::new_v4()?;
    socket.set_reuseaddr(true)?;
    socket.bind(([0, 0, 0, 0], port).into())?;
    socket.listen(4_096)
}

async fn client(answers: &Answers, member: Member, mut stream: TcpStream) -> io::Result<()> {
    let mut word = [0; 4];
    stream.read_exact(&mut word).await?;
    if word[0] == 0 {
        return session::serve(stream, u32::from_be_bytes(word), &answers::config(member.ensemble)).await;
    }
    stream.write_all(answers.word(member, &word).as_bytes()).await?;
    stream.shutdown().await
}

/// Serves an AdminServer connection. Requests are short enough to arrive in one read.
async fn admin(answers: &Answers, member: Member, mut stream: TcpStream) -> io::Result<()> {
    let mut request = [0; 256];
    while let read @ 1.. = stream.read(&mut request).await? {
        let request = String::from_utf8_lossy(&request[..read]);
        let body = answers.command(member, request.split([' ', '/']).nth(3).unwrap_or_default());
        let answer = format!("HTTP/1.1 200 OK\r\ncontent-type: application/json\r\ncontent-length: {}\r\n\r\n{body}", body.len());
        stream.write_all(answer.as_bytes()).await?;
    }
    Ok(())
}
