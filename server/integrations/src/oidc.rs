//! OpenID Connect client: starts sign-ins, handles the callback and renews sessions. Permissions
//! are decided elsewhere.

mod claims;
mod error;
mod token;

use std::{
    sync::{
        Arc,
        atomic::{AtomicU16, Ordering},
    },
    time::Duration,
};

use futures::future::BoxFuture;
use menagerie_core::{
    cipher::Cipher,
    clock::Clock,
    config::{Config, ConfigError, OidcConfig},
    error::LogError,
    tls::http_client,
};
use openidconnect::{
    AsyncHttpClient, AuthorizationCode, ClientId, ClientSecret, CsrfToken, EndpointMaybeSet,
    EndpointNotSet, EndpointSet, HttpRequest, HttpResponse, IssuerUrl, Nonce, PkceCodeChallenge,
    PkceCodeVerifier, ProviderMetadataWithLogout, RedirectUrl, RefreshToken, Scope,
    core::{CoreAuthenticationFlow, CoreClient},
};
use parking_lot::Mutex;
use reqwest::redirect::Policy;
use secrecy::{ExposeSecret, SecretString};
use serde::{Deserialize, Serialize};

pub use self::{claims::OidcIdentity, error::OidcError};

/// Time allowed between the redirect to the provider and the callback.
const SIGN_IN_TIMEOUT_MS: i64 = 600_000;
/// A longer ID token is left out of the cookie: proxies accept 4 kB of headers, and encryption adds
/// a third.
const MAX_HINT_BYTES: usize = 1_800;
/// How long a sign-out waits for the provider.
const REVOKE_TIMEOUT: Duration = Duration::from_secs(3);

/// Scopes for names, groups and a refresh token.
const DEFAULT_SCOPES: [&str; 4] = ["profile", "email", "groups", "offline_access"];

type Client = CoreClient<
    EndpointSet,
    EndpointNotSet,
    EndpointNotSet,
    EndpointNotSet,
    EndpointMaybeSet,
    EndpointMaybeSet,
>;

/// The configured OpenID Connect provider.
#[derive(Debug)]
pub struct OidcProvider {
    config: OidcConfig,
    /// Menagerie's external URL, including the base path.
    public_url: String,
    secret: SecretString,
    cipher: Cipher,
    http: Transport,
    clock: Clock,
    /// The cached discovery document and signing keys.
    metadata: Mutex<Option<Arc<ProviderMetadataWithLogout>>>,
    last_failure: Mutex<Option<String>>,
}

/// State that the browser holds, encrypted, between the redirect and the callback.
#[derive(Serialize, Deserialize)]
struct PendingSignIn {
    state: String,
    nonce: String,
    verifier: String,
    next: String,
    at: i64,
}

/// The query parameters of the callback.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct CallbackParams {
    code: String,
    state: String,
    error: Option<String>,
    error_description: Option<String>,
}

/// The tokens needed to renew and end a session at the provider.
#[derive(Serialize, Deserialize)]
struct SessionTokens {
    refresh: Option<String>,
    id_token: String,
}

impl OidcProvider {
    /// Creates the provider if one is configured, without contacting it.
    pub fn from_config(config: &Config, clock: Clock) -> Result<Option<Self>, ConfigError> {
        let Some(oidc) = config.oidc.clone() else { return Ok(None) };
        let secret = oidc.read_secret()?;
        Ok(Some(Self {
            public_url: format!("{}{}", config.origin(), config.base_path()),
            cipher: Cipher::from_secret(&secret),
            http: Transport::default(),
            metadata: Mutex::default(),
            last_failure: Mutex::default(),
            config: oidc,
            secret,
            clock,
        }))
    }

    pub const fn config(&self) -> &OidcConfig {
        &self.config
    }

    /// Returns the reason if the provider was unusable at the last request.
    pub fn last_failure(&self) -> Option<String> {
        self.last_failure.lock().clone()
    }

    /// Returns the authorisation URL, and the encrypted state that the browser must present at the
    /// callback.
    pub async fn start_sign_in(&self, next: &str) -> Result<(String, String), OidcError> {
        let provider = self.metadata().await?;
        let client = self.client(&provider)?;
        let (challenge, verifier) = PkceCodeChallenge::new_random_sha256();
        let scopes = self.scopes(&provider);
        let request = client.authorize_url(
            CoreAuthenticationFlow::AuthorizationCode,
            CsrfToken::new_random,
            Nonce::new_random,
        );
        let (url, state, nonce) = request.add_scopes(scopes).set_pkce_challenge(challenge).url();
        let pending = PendingSignIn {
            state: state.into_secret(),
            nonce: nonce.secret().clone(),
            verifier: verifier.into_secret(),
            next: next.to_owned(),
            at: self.clock.now().ms(),
        };
        Ok((url.into(), self.cipher.encrypt(&pending)))
    }

    /// Handles the callback, and returns the user's identity and the page to redirect to. Rejects a
    /// sign-in that this browser didn't start.
    pub async fn finish_sign_in(
        &self,
        cookie: &str,
        params: CallbackParams,
    ) -> Result<(OidcIdentity, String), OidcError> {
        let age = |pending: &PendingSignIn| self.clock.now().ms() - pending.at;
        let pending = self
            .cipher
            .decrypt(cookie)
            .filter(|pending: &PendingSignIn| {
                pending.state == params.state && age(pending) < SIGN_IN_TIMEOUT_MS
            })
            .ok_or(OidcError::InvalidState)?;
        if let Some(error) = params.error {
            return Err(OidcError::Refused(params.error_description.unwrap_or(error)));
        }
        let client = self.client(&*self.metadata().await?)?;
        let request = client
            .exchange_code(AuthorizationCode::new(params.code))
            .map_err(OidcError::invalid_response)?;
        let response = request
            .set_pkce_verifier(PkceCodeVerifier::new(pending.verifier))
            .request_async(&self.http)
            .await;
        let identity = self.identify(&self.track_failure(response)?, Some(&pending.nonce)).await?;
        Ok((identity, pending.next))
    }

    /// Refreshes a user's identity from the session's encrypted tokens.
    pub async fn renew(&self, tokens: &str) -> Result<OidcIdentity, OidcError> {
        let tokens: SessionTokens = self.cipher.decrypt(tokens).ok_or(OidcError::InvalidState)?;
        let refresh = RefreshToken::new(tokens.refresh.ok_or(OidcError::InvalidState)?);
        let client = self.client(&*self.metadata().await?)?;
        let request =
            client.exchange_refresh_token(&refresh).map_err(OidcError::invalid_response)?;
        let http = self.http.fork();
        let response = self.track_failure(
            request
                .request_async(&http)
                .await
                .map_err(|error| OidcError::from_renewal(error, http.last_status())),
        )?;
        self.identify_renewed(&response, tokens.id_token, refresh).await
    }

    /// Revokes the refresh token if the provider supports it. Returns the input for `logout_url`,
    /// small enough for a cookie.
    pub async fn sign_out(&self, tokens: &str) -> Option<String> {
        let SessionTokens { refresh, id_token } = self.cipher.decrypt(tokens)?;
        if let Some(refresh) = refresh
            && !matches!(
                tokio::time::timeout(REVOKE_TIMEOUT, self.revoke(&refresh)).await,
                Ok(Ok(()))
            )
        {
            tracing::warn!("could not revoke a refresh token at the OIDC provider");
        }
        Some(self.cipher.encrypt(&SessionTokens {
            refresh: None,
            id_token: if id_token.len() > MAX_HINT_BYTES { String::new() } else { id_token },
        }))
    }

    /// Revokes a token (RFC 7009). Reads the discovery document itself, because the library's
    /// metadata lacks the endpoint.
    async fn revoke(&self, refresh: &str) -> reqwest::Result<()> {
        let discovery = format!(
            "{}/.well-known/openid-configuration",
            self.config.issuer.trim_end_matches('/')
        );
        let metadata: serde_json::Value =
            self.http.client.get(discovery).send().await?.json().await?;
        let Some(endpoint) = metadata["revocation_endpoint"].as_str() else { return Ok(()) };
        let form = [
            ("token", refresh),
            ("token_type_hint", "refresh_token"),
            ("client_id", &self.config.client_id),
            ("client_secret", self.secret.expose_secret()),
        ];
        self.http.client.post(endpoint).form(&form).send().await?.error_for_status().map(drop)
    }

    /// Returns the URL that ends the session at the provider, if it supports that.
    pub async fn logout_url(&self, tokens: &str) -> Option<String> {
        let tokens: SessionTokens = self.cipher.decrypt(tokens)?;
        let provider = self
            .metadata()
            .await
            .ok_or_warn("could not discover the provider's URL for signing out")?;
        token::end_session_url(
            &provider,
            &self.config.client_id,
            &tokens.id_token,
            &format!("{}/login", self.public_url),
        )
    }

    /// Checks that discovery works, to validate a configuration.
    pub async fn check(&self) -> Result<(), OidcError> {
        self.discover().await.map(drop)
    }

    /// Returns the scopes to request. The defaults are limited to those advertised, because some
    /// providers reject unknown scopes.
    fn scopes(&self, provider: &ProviderMetadataWithLogout) -> Vec<Scope> {
        let supported = |scope: &Scope| {
            provider.scopes_supported().is_none_or(|supported| supported.contains(scope))
        };
        // Keycloak renews sessions without `offline_access`. With it, Keycloak rejects users who
        // lack that role, and signing out there doesn't end the Menagerie session.
        let is_keycloak = provider
            .authorization_endpoint()
            .url()
            .path()
            .ends_with("/protocol/openid-connect/auth");
        let defaults =
            DEFAULT_SCOPES.into_iter().filter(|scope| !(is_keycloak && *scope == "offline_access"));
        match self.config.scopes.as_slice() {
            [] => defaults.map(|scope| Scope::new(scope.into())).filter(supported).collect(),
            scopes => scopes.iter().cloned().map(Scope::new).collect(),
        }
    }

    fn client(&self, provider: &ProviderMetadataWithLogout) -> Result<Client, OidcError> {
        let secret = ClientSecret::new(self.secret.expose_secret().to_owned());
        let redirect_url = RedirectUrl::new(format!("{}/login/company/back", self.public_url))
            .map_err(OidcError::invalid_response)?;
        let client = CoreClient::from_provider_metadata(
            provider.clone(),
            ClientId::new(self.config.client_id.clone()),
            Some(secret),
        );
        Ok(client.set_redirect_uri(redirect_url))
    }

    async fn metadata(&self) -> Result<Arc<ProviderMetadataWithLogout>, OidcError> {
        let metadata = self.metadata.lock().clone();
        match metadata {
            Some(metadata) => Ok(metadata),
            None => self.discover().await,
        }
    }

    /// Fetches and caches the discovery document and the current signing keys.
    async fn discover(&self) -> Result<Arc<ProviderMetadataWithLogout>, OidcError> {
        let issuer =
            IssuerUrl::new(self.config.issuer.clone()).map_err(OidcError::invalid_response)?;
        let metadata = ProviderMetadataWithLogout::discover_async(issuer, &self.http).await;
        let metadata = Arc::new(self.track_failure(metadata)?);
        *self.metadata.lock() = Some(metadata.clone());
        Ok(metadata)
    }

    /// Updates `last_failure` from a result. A refused user doesn't count as a provider failure.
    fn track_failure<T>(&self, result: Result<T, impl Into<OidcError>>) -> Result<T, OidcError> {
        let result = result.map_err(Into::into);
        let failure = result
            .as_ref()
            .err()
            .filter(|error| !matches!(error, OidcError::Refused(_)))
            .map(ToString::to_string);
        *self.last_failure.lock() = failure;
        result
    }
}

/// Timeout of one request. A user is waiting in the browser.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

/// The HTTP client for the provider. It doesn't follow redirects, because a response from another
/// host can't be trusted.
#[derive(Debug)]
struct Transport {
    client: reqwest::Client,
    /// Recorded because the library's errors omit the status.
    last_status: Arc<AtomicU16>,
}

impl Transport {
    /// Returns a copy that tracks `last_status` separately.
    fn fork(&self) -> Self {
        Self { client: self.client.clone(), last_status: Arc::default() }
    }

    fn last_status(&self) -> u16 {
        self.last_status.load(Ordering::Relaxed)
    }
}

impl Default for Transport {
    /// Uses the environment's proxies and certificates.
    fn default() -> Self {
        let client = http_client().redirect(Policy::none()).timeout(REQUEST_TIMEOUT).build();
        Self { client: client.unwrap_or_default(), last_status: Arc::default() }
    }
}

impl<'a> AsyncHttpClient<'a> for Transport {
    type Error = reqwest::Error;
    type Future = BoxFuture<'static, reqwest::Result<HttpResponse>>;

    fn call(&'a self, request: HttpRequest) -> Self::Future {
        let client = self.client.clone();
        let last_status = self.last_status.clone();
        Box::pin(async move {
            let upstream = client.execute(request.try_into()?).await?;
            let status = upstream.status();
            let headers = upstream.headers().clone();
            last_status.store(status.as_u16(), Ordering::Relaxed);
            let mut response = HttpResponse::new(upstream.bytes().await?.to_vec());
            *response.status_mut() = status;
            *response.headers_mut() = headers;
            Ok(response)
        })
    }
}
