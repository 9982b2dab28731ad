//! The upper bound for serving a response on this machine: an axum handler that writes the same bytes from memory.

use axum::{
    Router,
    body::Bytes,
    http::{HeaderValue, header},
    response::IntoResponse,
    routing::get,
};
use tokio::net::TcpListener;

use crate::BenchResult;

/// Serves `body` until the runtime shuts down, and returns the URL.
pub async fn serve(body: Bytes, content_type: HeaderValue) -> BenchResult<String> {
    let listener = TcpListener::bind(("127.0.0.1", 0)).await?;
    let url = format!("http://{}/", listener.local_addr()?);
    let handler = move || {
        let body = body.clone();
        let content_type = content_type.clone();
        async move { ([(header::CONTENT_TYPE, content_type)], body).into_response() }
    };
    tokio::spawn(async move { axum::serve(listener, Router::new().route("/", get(handler))).await });
    Ok(url)
}
