//! HTTP POST for receivers. Redirects are not followed.

use std::{
    error::Error,
    net::SocketAddr,
    sync::{Arc, LazyLock},
    time::Duration,
};

use menagerie_core::{config::ReceiverConfig, tls::http_client};
use menagerie_model::alerts::{
    DeliveryError,
    receiver::{AllowedHost, Network, ReceiverError},
};
use reqwest::{
    Client, ClientBuilder, RequestBuilder, Url,
    dns::{Addrs, Name, Resolve, Resolving},
    header::CONTENT_TYPE,
    redirect::Policy,
};
use serde_json::Value;
use tokio::{net::lookup_host, time::timeout};

const MAX_BODY_BYTES: usize = 16 << 10;
const BODY_TIMEOUT: Duration = Duration::from_secs(2);

/// For receivers from the configuration file. Uses the environment's proxies.
static TRUSTED_CLIENT: LazyLock<Option<Client>> = LazyLock::new(|| builder().build().ok());
static PUBLIC_CLIENT: LazyLock<Option<Client>> =
    LazyLock::new(|| restricted_client(Network::Public));
static INTERNAL_CLIENT: LazyLock<Option<Client>> =
    LazyLock::new(|| restricted_client(Network::Private));

/// Messages are too rare to justify pooling connections.
fn builder() -> ClientBuilder {
    http_client().redirect(Policy::none()).pool_max_idle_per_host(0)
}

/// Uses no proxy, which would resolve the name itself.
fn restricted_client(network: Network) -> Option<Client> {
    builder().no_proxy().dns_resolver(Arc::new(CheckedResolver(network))).build().ok()
}

/// Checks the very addresses that the client connects to, so that a DNS record can't change in
/// between.
struct CheckedResolver(Network);

#[derive(Debug, thiserror::Error)]
#[error("the host resolves to an address that isn't allowed")]
struct AddressNotAllowed;

impl Resolve for CheckedResolver {
    fn resolve(&self, name: Name) -> Resolving {
        Box::pin(resolve_within(self.0, name))
    }
}

async fn resolve_within(
    network: Network,
    name: Name,
) -> Result<Addrs, Box<dyn Error + Send + Sync>> {
    let addresses: Vec<SocketAddr> = lookup_host((name.as_str(), 0)).await?.collect();
    if !network.admits(addresses.iter().map(SocketAddr::ip)) {
        return Err(AddressNotAllowed.into());
    }
    Ok(Box::new(addresses.into_iter()))
}

/// Checks a console receiver's URL without resolving it. Returns its `host[:port]`, and the network
/// that it may resolve to.
pub fn check_url(allowed: &[AllowedHost], url: &str) -> Result<(String, Network), ReceiverError> {
    let url = Url::parse(url)
        .ok()
        .filter(|url| ["http", "https"].contains(&url.scheme()))
        .ok_or(ReceiverError::NotAUrl)?;
    let host = url.host_str().ok_or(ReceiverError::NotAUrl)?;
    let host = url.port().map_or_else(|| host.to_owned(), |port| format!("{host}:{port}"));
    let network = AllowedHost::check(allowed, &host, url.scheme() == "https")?;
    Ok((host, network))
}

/// Builds a POST request with a JSON body. Fails if the receiver isn't allowed to use the URL.
pub(super) fn post(
    receiver: &ReceiverConfig,
    url: Url,
    json: String,
) -> Result<RequestBuilder, DeliveryError> {
    // An IP address bypasses the resolver, so `check_url` checks it.
    let client =
        match receiver.allowed_hosts.as_ref().map(|allowed| check_url(allowed, url.as_str())) {
            None => &TRUSTED_CLIENT,
            Some(Ok((_, Network::Public))) => &PUBLIC_CLIENT,
            Some(Ok(_)) => &INTERNAL_CLIENT,
            Some(Err(_)) => return Err(DeliveryError::HostNotAllowed),
        };
    let client = Option::as_ref(client).ok_or(DeliveryError::Misconfigured)?;
    Ok(client.post(url).header(CONTENT_TYPE, "application/json").body(json))
}

/// Sends the request and returns the start of the response body. Fails unless the status is 2xx.
pub(super) async fn send(request: RequestBuilder) -> Result<Vec<u8>, DeliveryError> {
    let mut response = request.send().await.map_err(|error| classify(&error))?;
    if !response.status().is_success() {
        return Err(DeliveryError::Refused(response.status().as_u16()));
    }
    let mut body = Vec::new();
    // The status counts even if the body can't be read.
    let read = async {
        while body.len() < MAX_BODY_BYTES
            && let Ok(Some(chunk)) = response.chunk().await
        {
            body.extend_from_slice(&chunk);
        }
    };
    timeout(BODY_TIMEOUT, read).await.ok();
    Ok(body)
}

fn classify(error: &reqwest::Error) -> DeliveryError {
    // The error itself contains the URL, but its sources don't.
    let sources = || std::iter::successors(error.source(), |cause| (*cause).source());
    let causes: Vec<String> = sources().map(ToString::to_string).collect();
    tracing::debug!("could not send a message: {}", causes.join(": "));
    match error {
        error if error.is_builder() => DeliveryError::Misconfigured,
        _ if sources().any(|cause| cause.is::<AddressNotAllowed>()) => {
            DeliveryError::AddressNotAllowed
        }
        _ if causes.iter().any(|cause| cause.contains("invalid peer certificate")) => {
            DeliveryError::Certificate
        }
        error if error.is_connect() => DeliveryError::Unreachable,
        _ => DeliveryError::InvalidResponse,
    }
}

/// Fails if the body has one of these keys, with a number other than 0 and 200. A body that isn't
/// JSON has none.
pub(super) fn check_error_code(body: &[u8], keys: &[&str]) -> Result<(), DeliveryError> {
    let response: Value = serde_json::from_slice(body).unwrap_or_default();
    let code =
        keys.iter().find_map(|key| response[key].as_i64().filter(|code| ![0, 200].contains(code)));
    code.map_or(Ok(()), |code| Err(DeliveryError::Rejected(code)))
}

#[cfg(test)]
mod tests {
    use tokio::{
        io::{AsyncBufReadExt, AsyncWriteExt, BufReader},
        net::TcpListener,
    };

    use super::*;

    /// No receiver's client admits loopback by name, so this builds one that does.
    #[tokio::test]
    async fn restricted_client_delivers_to_a_resolved_name() {
        let listener = TcpListener::bind("localhost:0").await.unwrap();
        let url = format!("http://localhost:{}/", listener.local_addr().unwrap().port());
        tokio::spawn(async move {
            let (reader, mut writer) = listener.accept().await.unwrap().0.into_split();
            let mut lines = BufReader::new(reader).lines();
            while lines.next_line().await.unwrap().is_some_and(|line| !line.is_empty()) {}
            writer.write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nok").await.unwrap();
        });
        assert_eq!(
            send(restricted_client(Network::Loopback).unwrap().post(url)).await,
            Ok(b"ok".to_vec())
        );
    }

    #[test]
    fn url_is_judged_by_the_host_that_the_client_would_use() {
        let allowed =
            [AllowedHost { pattern: "hooks.example".parse().unwrap(), is_internal: false }];
        let refused = |host: &str| Err(ReceiverError::HostNotAllowed { host: host.into() });
        for (url, expected) in [
            (
                "https://HOOKS.example:443/a?key=b",
                Ok(("hooks.example".to_owned(), Network::Public)),
            ),
            ("https://hooks.example@other.example/", refused("other.example")),
            (r"https://other.example\@hooks.example/", refused("other.example")),
            ("https://hooks.example:8443/", refused("hooks.example:8443")),
            ("https://0x7f.1/", refused("127.0.0.1")),
            ("ftp://hooks.example/", Err(ReceiverError::NotAUrl)),
            ("hooks.example", Err(ReceiverError::NotAUrl)),
        ] {
            assert_eq!(check_url(&allowed, url), expected, "{url}");
        }
    }
}
