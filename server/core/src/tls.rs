//! The cryptography of TLS connections, and the settings that all HTTP clients share.

use std::sync::{Arc, LazyLock};

use reqwest::{Client, ClientBuilder};
use rustls::{ClientConfig, ConfigBuilder, RootCertStore, WantsVerifier, crypto::CryptoProvider};

static SYSTEM_TRUST: LazyLock<ClientConfig> = LazyLock::new(|| {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
    client_config().with_root_certificates(roots).with_no_client_auth()
});

/// Starts the configuration of a client. Its provider is ring, because `deny.toml` keeps any other
/// out of the build.
#[expect(deprecated, reason = "kube and lettre choose their provider in the same way")]
pub fn client_config() -> ConfigBuilder<ClientConfig, WantsVerifier> {
    ClientConfig::builder()
}

/// Returns the provider of [`client_config`].
pub fn provider() -> Arc<CryptoProvider> {
    client_config().crypto_provider().clone()
}

/// Returns a builder of an HTTP client that trusts the system's certificates.
///
/// With reqwest's own settings, a machine without any would get no client at all, not even for
/// plain HTTP.
#[expect(clippy::disallowed_methods, reason = "every other client starts from this one")]
pub fn http_client() -> ClientBuilder {
    Client::builder().tls_backend_preconfigured(SYSTEM_TRUST.clone())
}
