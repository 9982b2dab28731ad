//! Configuration of OpenID Connect sign-in.

use std::path::{Path, PathBuf};

use http::Uri;
use secrecy::SecretString;
use serde::Deserialize;

use super::{Config, ConfigError, validate::invalid};

/// The provider and the claims to read.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OidcConfig {
    /// The issuer URL as the provider reports it, such as `https://login.example/realms/ops`.
    /// Discovery appends `/.well-known/openid-configuration`.
    pub issuer: String,
    /// The client registered with the redirect URI `PUBLIC_URL/login/company/back`.
    pub client_id: String,
    /// A one-line file with the client secret.
    #[serde(default)]
    pub client_secret_file: Option<PathBuf>,
    /// Inline alternative to `client_secret_file`, intended for the environment.
    #[serde(default)]
    pub client_secret: Option<SecretString>,
    /// The provider's name on the sign-in button, such as `Acme`.
    #[serde(default = "name")]
    pub name: String,
    /// Scopes to request besides `openid`. If empty, those of `profile`, `email`, `groups` and
    /// `offline_access` (not with Keycloak) that the provider offers are requested.
    #[serde(default)]
    pub scopes: Vec<String>,
    /// The claim that lists groups. It may be nested: `realm_access.roles`.
    #[serde(default = "groups_claim")]
    pub groups_claim: String,
    /// The claim that names a new account.
    #[serde(default = "name_claim")]
    pub name_claim: String,
    /// Interval at which a user's identity is refreshed. Group changes and removed users take
    /// effect within this time.
    #[serde(default = "renew_s")]
    pub renew_s: u32,
    /// How long roles from groups stay valid after the last sign-in or renewal. Also applies to
    /// tokens.
    #[serde(default = "groups_valid_hours")]
    pub groups_valid_hours: u16,
}

fn name() -> String {
    "your company".into()
}

fn groups_claim() -> String {
    "groups".into()
}

fn name_claim() -> String {
    "preferred_username".into()
}

const fn renew_s() -> u32 {
    600
}

const fn groups_valid_hours() -> u16 {
    24
}

impl OidcConfig {
    pub(super) fn validate(&self, config: &Config) -> Result<(), ConfigError> {
        let host_of = |text: &str| {
            text.parse::<Uri>()
                .ok()
                .filter(|uri| uri.scheme().is_some())
                .and_then(|uri| uri.host().map(str::to_owned))
        };
        if host_of(&self.issuer).is_none() {
            return Err(invalid(
                "oidc.issuer",
                format!("`{}` is not a URL like https://login.example", self.issuer),
            ));
        }
        if self.client_id.trim().is_empty() {
            return Err(invalid("oidc.client_id", "is empty"));
        }
        if self.renew_s == 0 {
            return Err(invalid("oidc.renew_s", "must be above zero"));
        }
        if self.groups_valid_hours == 0 {
            return Err(invalid("oidc.groups_valid_hours", "must be above zero"));
        }
        let Some(url) = &config.public_url else {
            return Err(invalid(
                "public_url",
                "is required by `oidc`: the provider redirects users to it",
            ));
        };
        let is_loopback = host_of(url)
            .is_some_and(|host| host == "localhost" || host.starts_with("127.") || host == "[::1]");
        if config.session.secure_cookie && url.starts_with("http:") && !is_loopback {
            return Err(invalid(
                "public_url",
                "begins with http://, where browsers do not keep a session. For a trial without \
                 TLS set `session.secure_cookie = false`",
            ));
        }
        require_one_source(
            "oidc.client_secret",
            self.client_secret.as_ref(),
            self.client_secret_file.as_deref(),
        )
    }

    pub fn read_secret(&self) -> Result<SecretString, ConfigError> {
        read_secret(
            "oidc.client_secret",
            self.client_secret.as_ref(),
            self.client_secret_file.as_deref(),
        )
    }
}

/// Checks that a secret is set either inline or as a file, but not both.
pub(super) fn require_one_source(
    key: &str,
    inline: Option<&SecretString>,
    file: Option<&Path>,
) -> Result<(), ConfigError> {
    match (inline, file) {
        (None, None) => Err(invalid(
            format!("{key}_file"),
            format!("give a file, or the secret itself as `{key}`"),
        )),
        (Some(_), Some(_)) => Err(invalid(key, format!("conflicts with `{key}_file`"))),
        _ => Ok(()),
    }
}

/// Reads an inline or file-based secret. Fails if the file is unreadable or empty.
pub(super) fn read_secret(
    key: &str,
    inline: Option<&SecretString>,
    file: Option<&Path>,
) -> Result<SecretString, ConfigError> {
    let text = match (inline, file) {
        (Some(secret), _) => return Ok(secret.clone()),
        (None, Some(file)) => std::fs::read_to_string(file).map_err(|error| {
            invalid(format!("{key}_file"), format!("could not read {}: {error}", file.display()))
        })?,
        (None, None) => String::new(),
    };
    match text.trim() {
        "" => Err(invalid(format!("{key}_file"), "is empty")),
        secret => Ok(secret.into()),
    }
}
