//! OpenID Connect client: starts sign-ins, handles the callback and renews sessions. Permissions are decided elsewhere.

mod claims;
mod fault;
mod token;
mod wire;

use std::{
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use menagerie_core::{
    clock::Clock,
    config::{Config, ConfigError, OidcConfig},
    seal::Seal,
};
use openidconnect::{
    AuthorizationCode, ClientId, ClientSecret, CsrfToken, EndpointMaybeSet, EndpointNotSet, EndpointSet, IssuerUrl, Nonce,
    PkceCodeChallenge, PkceCodeVerifier, ProviderMetadataWithLogout, RedirectUrl, RefreshToken, Scope,
    core::{CoreAuthenticationFlow, CoreClient},
};
use secrecy::{ExposeSecret, SecretString};
use serde::{Deserialize, Serialize};

use self::wire::Wire;
pub use self::{claims::Arrived, fault::Fault};

/// Time allowed between the redirect to the provider and the callback.
const BEGUN_MS: i64 = 600_000;
/// A longer ID token is left out of the cookie: proxies accept 4 kB of headers, and encryption adds a third.
const MAX_HINT_BYTES: usize = 1_800;
/// How long a sign-out waits for the provider.
const REVOKE_TIMEOUT: Duration = Duration::from_secs(3);

/// Scopes for names, groups and a refresh token.
const USEFUL: [&str; 4] = ["profile", "email", "groups", "offline_access"];

type Client = CoreClient<EndpointSet, EndpointNotSet, EndpointNotSet, EndpointNotSet, EndpointMaybeSet, EndpointMaybeSet>;

/// The configured OpenID Connect provider.
#[derive(Debug)]
pub struct Company {
    config: OidcConfig,
    /// Menagerie's external URL, including the base path.
    home: String,
    secret: SecretString,
    seal: Seal,
    wire: Wire,
    clock: Clock,
    /// The cached discovery document and signing keys.
    known: Mutex<Option<Arc<ProviderMetadataWithLogout>>>,
    trouble: Mutex<Option<String>>,
}

/// State that the browser holds, encrypted, between the redirect and the callback.
#[derive(Serialize, Deserialize)]
struct Begun {
    state: String,
    nonce: String,
    verifier: String,
    next: String,
    at: i64,
}

/// The query parameters of the callback.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Returned {
    code: String,
    state: String,
    error: Option<String>,
    error_description: Option<String>,
}

/// The tokens needed to renew and end a session at the provider.
#[derive(Serialize, Deserialize)]
struct Kept {
    refresh: Option<String>,
    id_token: String,
}

impl Company {
    /// Creates the provider if one is configured, without contacting it.
    pub fn of(config: &Config, clock: Clock) -> Result<Option<Self>, ConfigError> {
        let Some(oidc) = config.oidc.clone() else { return Ok(None) };
        let secret = oidc.read_secret()?;
        Ok(Some(Self {
            home: format!("{}{}", config.address(), config.base()),
            seal: Seal::of(&secret),
            wire: Wire::default(),
            known: Mutex::default(),
            trouble: Mutex::default(),
            config: oidc,
            secret,
            clock,
        }))
    }

    pub const fn config(&self) -> &OidcConfig {
        &self.config
    }

    /// Returns the reason if the provider was unusable at the last request.
    pub fn trouble(&self) -> Option<String> {
        self.trouble.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Returns the authorisation URL, and the encrypted state that the browser must present at the callback.
    pub async fn begin(&self, next: &str) -> Result<(String, String), Fault> {
        let provider = self.known().await?;
        let client = self.client(&provider)?;
        let (challenge, verifier) = PkceCodeChallenge::new_random_sha256();
        let scopes = self.scopes(&provider);
        let asked = client.authorize_url(CoreAuthenticationFlow::AuthorizationCode, CsrfToken::new_random, Nonce::new_random);
        let (address, state, nonce) = asked.add_scopes(scopes).set_pkce_challenge(challenge).url();
        let begun = Begun {
            state: state.into_secret(),
            nonce: nonce.secret().clone(),
            verifier: verifier.into_secret(),
            next: next.to_owned(),
            at: self.clock.now().ms(),
        };
        Ok((address.into(), self.seal.close(&begun)))
    }

    /// Handles the callback, and returns the user's identity and the page to redirect to. Rejects a sign-in that this browser didn't start.
    pub async fn arrive(&self, brought: &str, returned: Returned) -> Result<(Arrived, String), Fault> {
        let age = |begun: &Begun| self.clock.now().ms() - begun.at;
        let begun = self
            .seal
            .open(brought)
            .filter(|begun: &Begun| begun.state == returned.state && age(begun) < BEGUN_MS)
            .ok_or(Fault::Forgotten)?;
        if let Some(error) = returned.error {
            return Err(Fault::Refused(returned.error_description.unwrap_or(error)));
        }
        let client = self.client(&*self.known().await?)?;
        let asked = client.exchange_code(AuthorizationCode::new(returned.code)).map_err(Fault::unreadable)?;
        let answer = asked.set_pkce_verifier(PkceCodeVerifier::new(begun.verifier)).request_async(&self.wire).await;
        let arrived = self.read(&self.told(answer)?, Some(&begun.nonce)).await?;
        Ok((arrived, begun.next))
    }

    /// Refreshes a user's identity from the session's encrypted tokens.
    pub async fn renew(&self, kept: &str) -> Result<Arrived, Fault> {
        let kept: Kept = self.seal.open(kept).ok_or(Fault::Forgotten)?;
        let refresh = RefreshToken::new(kept.refresh.ok_or(Fault::Forgotten)?);
        let client = self.client(&*self.known().await?)?;
        let asked = client.exchange_refresh_token(&refresh).map_err(Fault::unreadable)?;
        let wire = self.wire.fork();
        let answer = self.told(asked.request_async(&wire).await.map_err(|error| Fault::of_renewal(error, wire.last_status())))?;
        self.read_again(&answer, kept.id_token, refresh).await
    }

    /// Revokes the refresh token if the provider supports it. Returns the input for `logout_url`, small enough for a cookie.
    pub async fn sign_out(&self, kept: &str) -> Option<String> {
        let Kept { refresh, id_token } = self.seal.open(kept)?;
        if let Some(refresh) = refresh
            && !matches!(tokio::time::timeout(REVOKE_TIMEOUT, self.revoke(&refresh)).await, Ok(Ok(())))
        {
            tracing::warn!("could not revoke a refresh token at the OIDC provider");
        }
        Some(self.seal.close(&Kept { refresh: None, id_token: if id_token.len() > MAX_HINT_BYTES { String::new() } else { id_token } }))
    }

    /// Revokes a token (RFC 7009). Reads the discovery document itself, because the library's metadata lacks the endpoint.
    async fn revoke(&self, refresh: &str) -> reqwest::Result<()> {
        let discovery = format!("{}/.well-known/openid-configuration", self.config.issuer.trim_end_matches('/'));
        let metadata: serde_json::Value = self.wire.client.get(discovery).send().await?.json().await?;
        let Some(endpoint) = metadata["revocation_endpoint"].as_str() else { return Ok(()) };
        let form = [
            ("token", refresh),
            ("token_type_hint", "refresh_token"),
            ("client_id", &self.config.client_id),
            ("client_secret", self.secret.expose_secret()),
        ];
        self.wire.client.post(endpoint).form(&form).send().await?.error_for_status().map(drop)
    }

    /// Returns the URL that ends the session at the provider, if it supports that.
    pub async fn leave(&self, kept: &str) -> Option<String> {
        let kept: Kept = self.seal.open(kept)?;
        let provider = self.known().await.ok()?;
        token::end_of_session(&provider, &self.config.client_id, &kept.id_token, &format!("{}/login", self.home))
    }

    /// Checks that discovery works, to validate a configuration.
    pub async fn reach(&self) -> Result<(), Fault> {
        self.discover().await.map(drop)
    }

    /// Returns the scopes to request. The defaults are limited to those advertised, because some providers reject unknown scopes.
    fn scopes(&self, provider: &ProviderMetadataWithLogout) -> Vec<Scope> {
        let offered = |scope: &Scope| provider.scopes_supported().is_none_or(|offered| offered.contains(scope));
        // Keycloak renews sessions without `offline_access`. With it, Keycloak rejects users who lack that role, and signing out there
        // doesn't end the Menagerie session.
        let is_keycloak = provider.authorization_endpoint().url().path().ends_with("/protocol/openid-connect/auth");
        let useful = USEFUL.into_iter().filter(|scope| !(is_keycloak && *scope == "offline_access"));
        match self.config.scopes.as_slice() {
            [] => useful.map(|scope| Scope::new(scope.into())).filter(offered).collect(),
            scopes => scopes.iter().cloned().map(Scope::new).collect(),
        }
    }

    fn client(&self, provider: &ProviderMetadataWithLogout) -> Result<Client, Fault> {
        let secret = ClientSecret::new(self.secret.expose_secret().to_owned());
        let back = RedirectUrl::new(format!("{}/login/company/back", self.home)).map_err(Fault::unreadable)?;
        let client = CoreClient::from_provider_metadata(provider.clone(), ClientId::new(self.config.client_id.clone()), Some(secret));
        Ok(client.set_redirect_uri(back))
    }

    async fn known(&self) -> Result<Arc<ProviderMetadataWithLogout>, Fault> {
        let known = self.known.lock().unwrap_or_else(PoisonError::into_inner).clone();
        match known {
            Some(known) => Ok(known),
            None => self.discover().await,
        }
    }

    /// Fetches and caches the discovery document and the current signing keys.
    async fn discover(&self) -> Result<Arc<ProviderMetadataWithLogout>, Fault> {
        let issuer = IssuerUrl::new(self.config.issuer.clone()).map_err(Fault::unreadable)?;
        let found = ProviderMetadataWithLogout::discover_async(issuer, &self.wire).await;
        let found = Arc::new(self.told(found)?);
        *self.known.lock().unwrap_or_else(PoisonError::into_inner) = Some(found.clone());
        Ok(found)
    }

    /// Updates `last_failure` from a result. A refused user doesn't count as a provider failure.
    fn told<T>(&self, answer: Result<T, impl Into<Fault>>) -> Result<T, Fault> {
        let answer = answer.map_err(Into::into);
        let trouble = answer.as_ref().err().filter(|fault| !matches!(fault, Fault::Refused(_))).map(ToString::to_string);
        *self.trouble.lock().unwrap_or_else(PoisonError::into_inner) = trouble;
        answer
    }
}
