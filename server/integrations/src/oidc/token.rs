//! Verifies the signature, audience and expiry of ID tokens. Providers rotate their keys, so an
//! unknown key triggers one more discovery.

use std::{collections::HashMap, str::FromStr as _};

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use chrono::{DateTime, Utc};
use openidconnect::{
    AdditionalClaims, ClaimsVerificationError, ClientId, LogoutRequest, Nonce,
    OAuth2TokenResponse as _, PostLogoutRedirectUrl, ProviderMetadataWithLogout, RefreshToken,
    SubjectIdentifier, TokenResponse as _, UserInfoClaims,
    core::{CoreGenderClaim, CoreIdToken, CoreTokenResponse},
};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use tracing::warn;

use super::{Client, OidcError, OidcIdentity, OidcProvider, SessionTokens, claims};

/// Allowed clock skew between the provider and this replica.
const LEEWAY_MS: i64 = 60_000;

/// Non-standard claims.
#[derive(Debug, Serialize, Deserialize)]
struct ExtraClaims {
    #[serde(flatten)]
    claims: HashMap<String, Value>,
}

impl AdditionalClaims for ExtraClaims {}

impl OidcProvider {
    /// Verifies a token response and returns the user's identity.
    pub(super) async fn identify(
        &self,
        response: &CoreTokenResponse,
        nonce: Option<&str>,
    ) -> Result<OidcIdentity, OidcError> {
        let token = response.id_token().ok_or_else(|| {
            OidcError::InvalidResponse(
                "the provider sends no ID token: is `openid` a scope of the client?".into(),
            )
        })?;
        let client = self.client(&*self.metadata().await?)?;
        let subject = match self.verify_id_token(&client, token, nonce) {
            Err(ClaimsVerificationError::SignatureVerification(_)) => {
                let client = self.client(&*self.discover().await?)?;
                self.verify_id_token(&client, token, nonce)
            }
            verified => verified,
        };
        let subject = self.track_failure(subject)?;
        let mut claims = raw_claims(token);
        let groups_missing = claims::claim(&claims, &self.config.groups_claim).is_none();
        if groups_missing
            && claims
                .get("_claim_names")
                .is_some_and(|names| names.get(&self.config.groups_claim).is_some())
        {
            let cause = format!(
                "{} has too many groups for a token, and so has none here. Use application roles: \
                 groups_claim = \"roles\"",
                claims::name(&claims, &self.config)
            );
            warn!("{cause}");
            drop(self.track_failure::<()>(Err(OidcError::InvalidResponse(cause))));
        } else if groups_missing || claims::claim(&claims, &self.config.name_claim).is_none() {
            // Many providers keep tokens small and serve the other claims from the user info
            // endpoint.
            match self.fetch_user_info(&client, response, &subject).await {
                Ok(user_info) => claims = user_info.into_iter().chain(claims).collect(),
                // A failed user info request must not remove the groups during a renewal.
                Err(error) if groups_missing && nonce.is_none() => {
                    return Err(self.without_user_info(&error, response, token.to_string()));
                }
                Err(error) => warn!("could not fetch user info from the OIDC provider: {error}"),
            }
        }
        Ok(self.build_identity(&subject, claims, response, token.to_string()))
    }

    fn without_user_info(
        &self,
        error: &OidcError,
        response: &CoreTokenResponse,
        id_token: String,
    ) -> OidcError {
        let refresh = response.refresh_token().map(|token| token.secret().clone());
        OidcError::NoUserInfo {
            encrypted_tokens: self.cipher.encrypt(&SessionTokens { refresh, id_token }),
            cause: error.to_string(),
        }
    }

    fn build_identity(
        &self,
        subject: &SubjectIdentifier,
        claims: Map<String, Value>,
        response: &CoreTokenResponse,
        id_token: String,
    ) -> OidcIdentity {
        let refresh = response.refresh_token().map(|token| token.secret().clone());
        OidcIdentity {
            issuer: self.config.issuer.clone(),
            subject: subject.to_string(),
            name: claims::name(&claims, &self.config),
            groups: claims::groups(&claims, &self.config),
            claims,
            is_renewable: refresh.is_some(),
            encrypted_tokens: self.cipher.encrypt(&SessionTokens { refresh, id_token }),
        }
    }

    /// Returns the identity from a refresh response, in which the provider may omit unchanged
    /// tokens.
    pub(super) async fn identify_renewed(
        &self,
        response: &CoreTokenResponse,
        id_token: String,
        refresh: RefreshToken,
    ) -> Result<OidcIdentity, OidcError> {
        let mut response = response.clone();
        if response.refresh_token().is_none() {
            response.set_refresh_token(Some(refresh));
        }
        if response.id_token().is_some() {
            return self.identify(&response, None).await;
        }
        let previous = CoreIdToken::from_str(&id_token).map_err(OidcError::invalid_response)?;
        let mut claims = raw_claims(&previous);
        let subject = SubjectIdentifier::new(
            claims.get("sub").and_then(Value::as_str).unwrap_or_default().to_owned(),
        );
        let client = self.client(&*self.metadata().await?)?;
        claims.extend(
            self.fetch_user_info(&client, &response, &subject)
                .await
                .map_err(|error| self.without_user_info(&error, &response, id_token.clone()))?,
        );
        Ok(self.build_identity(&subject, claims, &response, id_token))
    }

    /// Verifies an ID token and returns its subject.
    fn verify_id_token(
        &self,
        client: &Client,
        token: &CoreIdToken,
        nonce: Option<&str>,
    ) -> Result<SubjectIdentifier, ClaimsVerificationError> {
        let now = DateTime::<Utc>::from_timestamp_millis(self.clock.now().ms() - LEEWAY_MS)
            .unwrap_or_default();
        // Zitadel adds its project to the audience.
        let is_issued_to_us =
            raw_claims(token).get("azp").is_some_and(|party| *party == *self.config.client_id);
        let verifier = client
            .id_token_verifier()
            .set_time_fn(move || now)
            .set_other_audience_verifier_fn(move |_| is_issued_to_us);
        let verify_nonce = |received: Option<&Nonce>| match nonce {
            Some(nonce) if received.is_none_or(|received| received.secret() != nonce) => {
                Err("the token belongs to another request".to_owned())
            }
            _ => Ok(()),
        };
        Ok(token.claims(&verifier, verify_nonce)?.subject().clone())
    }

    /// Fetches the user info claims. Returns none if the provider has no such endpoint.
    async fn fetch_user_info(
        &self,
        client: &Client,
        response: &CoreTokenResponse,
        subject: &SubjectIdentifier,
    ) -> Result<Map<String, Value>, OidcError> {
        let Ok(request) = client.user_info(response.access_token().clone(), Some(subject.clone()))
        else {
            return Ok(Map::new());
        };
        let user_info: Result<UserInfoClaims<ExtraClaims, CoreGenderClaim>, _> =
            request.request_async(&self.http).await;
        serde_json::to_value(user_info.map_err(OidcError::invalid_response)?)
            .and_then(serde_json::from_value)
            .map_err(OidcError::invalid_response)
    }
}

/// Decodes all claims of a token without verifying it.
fn raw_claims(token: &CoreIdToken) -> Map<String, Value> {
    let text = token.to_string();
    let claims = text.split('.').nth(1).and_then(|claims| URL_SAFE_NO_PAD.decode(claims).ok());
    claims.and_then(|claims| serde_json::from_slice(&claims).ok()).unwrap_or_default()
}

/// Builds the provider's logout URL for the session of `id_token`.
pub(super) fn end_session_url(
    provider: &ProviderMetadataWithLogout,
    client: &str,
    id_token: &str,
    redirect_url: &str,
) -> Option<String> {
    let endpoint = provider.additional_metadata().end_session_endpoint.clone()?;
    let redirect_url = PostLogoutRedirectUrl::new(redirect_url.to_owned()).ok()?;
    let request = LogoutRequest::from(endpoint)
        .set_client_id(ClientId::new(client.to_owned()))
        .set_post_logout_redirect_uri(redirect_url);
    let request = match CoreIdToken::from_str(id_token) {
        Ok(hint) => request.set_id_token_hint(&hint),
        Err(_) => request,
    };
    Some(request.http_get_url().into())
}

#[cfg(test)]
mod tests {
    use menagerie_core::{clock::Clock, config::Config};
    use openidconnect::{
        Audience, AuthUrl, EmptyAdditionalClaims, IssuerUrl, JsonWebKeyId, JsonWebKeySet,
        JsonWebKeySetUrl, LogoutProviderMetadata, PrivateSigningKey as _, ResponseTypes,
        StandardClaims,
        core::{
            CoreEdDsaPrivateSigningKey, CoreIdTokenClaims, CoreJwsSigningAlgorithm,
            CoreResponseType, CoreSubjectIdentifierType,
        },
    };

    use super::*;

    const ISSUER: &str = "https://login.example";
    /// A key used only by these tests.
    const KEY: &str = "-----BEGIN PRIVATE KEY-----\n\
        MC4CAQAwBQYDK2VwBCIEIEgbxVrL4if0ctrTjLr6QBayeEEux95D1Rxq4lop+qLL\n-----END PRIVATE \
        KEY-----\n";

    fn oidc() -> (OidcProvider, Client) {
        let config = "database_url = 'postgres:///m'\npublic_url = 'https://m.example'\n\
            [[clusters]]\nname = 'a'\n[oidc]\nissuer = 'https://login.example'\nclient_id = \
            'menagerie'\nclient_secret = 'x'\n";
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), config).unwrap();
        let oidc =
            OidcProvider::from_config(&Config::load(Some(file.path()), None).unwrap(), Clock)
                .unwrap()
                .unwrap();
        let url = |path: &str| format!("{ISSUER}{path}");
        let provider = ProviderMetadataWithLogout::new(
            IssuerUrl::new(ISSUER.into()).unwrap(),
            AuthUrl::new(url("/auth")).unwrap(),
            JsonWebKeySetUrl::new(url("/keys")).unwrap(),
            vec![ResponseTypes::new(vec![CoreResponseType::Code])],
            vec![CoreSubjectIdentifierType::Public],
            vec![CoreJwsSigningAlgorithm::EdDsa],
            LogoutProviderMetadata {
                end_session_endpoint: None,
                additional_metadata: Default::default(),
            },
        );
        let provider =
            provider.set_jwks(JsonWebKeySet::new(vec![key("now").as_verification_key()]));
        let client = oidc.client(&provider).unwrap();
        *oidc.metadata.lock() = Some(provider.into());
        (oidc, client)
    }

    fn key(id: &str) -> CoreEdDsaPrivateSigningKey {
        CoreEdDsaPrivateSigningKey::from_ed25519_pem(KEY, Some(JsonWebKeyId::new(id.into())))
            .unwrap()
    }

    /// Creates a token that expired `expired_s` seconds ago.
    fn token(expired_s: i64, audience: &str, signed_by: &str) -> CoreIdToken {
        let expiry = DateTime::from_timestamp(Clock.now().ms() / 1_000 - expired_s, 0).unwrap();
        let user = StandardClaims::new(SubjectIdentifier::new("mei".into()));
        let issuer = IssuerUrl::new(ISSUER.into()).unwrap();
        let claims = CoreIdTokenClaims::new(
            issuer,
            vec![Audience::new(audience.into())],
            expiry,
            expiry,
            user,
            EmptyAdditionalClaims {},
        );
        let claims = claims.set_nonce(Some(Nonce::new("asked".into())));
        CoreIdToken::new(claims, &key(signed_by), CoreJwsSigningAlgorithm::EdDsa, None, None)
            .unwrap()
    }

    /// Signs a valid token for Mei, with these further claims.
    fn sign(mut claims: Value) -> CoreIdToken {
        let now_s = Clock.now().ms() / 1_000;
        for (name, claim) in [
            ("iss", ISSUER.into()),
            ("sub", "mei".into()),
            ("iat", now_s.into()),
            ("exp", Value::from(now_s + 60)),
        ] {
            claims[name] = claim;
        }
        let signed = [r#"{"alg":"EdDSA","kid":"now"}"#.to_owned(), claims.to_string()]
            .map(|part| URL_SAFE_NO_PAD.encode(part))
            .join(".");
        let signature =
            key("now").sign(&CoreJwsSigningAlgorithm::EdDsa, signed.as_bytes()).unwrap();
        CoreIdToken::from_str(&format!("{signed}.{}", URL_SAFE_NO_PAD.encode(signature))).unwrap()
    }

    #[tokio::test]
    async fn entra_group_overage_signs_in_and_is_reported() {
        let (oidc, _) = oidc();
        let read = async |claims| {
            let response = serde_json::json!({
                "access_token": "a",
                "token_type": "Bearer",
                "id_token": sign(claims).to_string(),
            });
            oidc.identify(&serde_json::from_value(response).unwrap(), None).await.unwrap()
        };
        assert_eq!(
            read(serde_json::json!({ "aud": "menagerie", "groups": ["ops"] })).await.groups,
            ["ops"]
        );
        assert_eq!(oidc.last_failure(), None);

        let user = read(serde_json::json!({
            "aud": "menagerie",
            "name": "Mei Lin",
            "_claim_names": { "groups": "src1" },
        }))
        .await;
        assert!(user.groups.is_empty());
        let report = oidc.last_failure().unwrap();
        assert!(
            report.starts_with("Mei Lin has too many groups")
                && report.contains(r#"groups_claim = "roles""#),
            "{report}"
        );
    }

    #[test]
    fn default_scopes_omit_offline_access_for_keycloak() {
        let (oidc, _) = oidc();
        let provider = oidc.metadata.lock().clone().unwrap();
        for (path, expected) in
            [("/auth", true), ("/realms/ops/protocol/openid-connect/auth", false)]
        {
            let provider = (*provider)
                .clone()
                .set_authorization_endpoint(AuthUrl::new(format!("{ISSUER}{path}")).unwrap());
            assert_eq!(
                oidc.scopes(&provider).iter().any(|scope| scope.as_str() == "offline_access"),
                expected,
                "{path}"
            );
        }
    }

    #[test]
    fn tokens_of_auth0_zitadel_and_cognito_are_accepted() {
        let (oidc, client) = oidc();
        let is_accepted = |claims| oidc.verify_id_token(&client, &sign(claims), None).is_ok();
        assert!(is_accepted(serde_json::json!({
            "aud": "menagerie",
            "updated_at": "2026-01-02T03:04:05.678Z",
            "email_verified": "true",
        })));
        assert!(is_accepted(
            serde_json::json!({ "aud": ["menagerie", "project"], "azp": "menagerie" })
        ));
        assert!(!is_accepted(serde_json::json!({ "aud": ["menagerie", "other"], "azp": "other" })));
    }

    #[test]
    fn stored_tokens_of_the_released_format_decrypt() {
        let (oidc, _) = oidc();
        let tokens: SessionTokens = oidc
            .cipher
            .decrypt(
                "AAECAwQFBgcICQoLHUqyR2YYSmGbENasuFKwRApLpLbSKKVHxk2SeAQ7-K9rLbGDV8LUv1SFyqu-9Q",
            )
            .unwrap();
        assert_eq!((tokens.refresh.as_deref(), tokens.id_token.as_str()), (Some("r"), "i"));
    }

    #[tokio::test]
    async fn sign_out_cookie_is_small_for_any_token() {
        let (oidc, _) = oidc();
        for bytes in [100, 1_800, 20_000] {
            let tokens =
                oidc.cipher.encrypt(&SessionTokens { refresh: None, id_token: "a".repeat(bytes) });
            assert!(oidc.sign_out(&tokens).await.unwrap().len() < 2_600);
        }
    }

    #[test]
    fn verification_tolerates_only_clock_skew() {
        let (oidc, client) = oidc();
        let verify = |token: &CoreIdToken, nonce| {
            oidc.verify_id_token(&client, token, Some(nonce)).map(|subject| subject.to_string())
        };
        assert_eq!(
            verify(&token(30, "menagerie", "now"), "asked").unwrap(),
            "mei",
            "the provider's clock is behind"
        );
        assert!(matches!(
            verify(&token(90, "menagerie", "now"), "asked"),
            Err(ClaimsVerificationError::Expired(_))
        ));
        assert!(matches!(
            verify(&token(-60, "menagerie", "now"), "another"),
            Err(ClaimsVerificationError::InvalidNonce(_))
        ));
        assert!(matches!(
            verify(&token(-60, "somebody", "now"), "asked"),
            Err(ClaimsVerificationError::InvalidAudience(_))
        ));
        assert!(matches!(
            verify(&token(-60, "menagerie", "next"), "asked"),
            Err(ClaimsVerificationError::SignatureVerification(_))
        ));
    }
}
