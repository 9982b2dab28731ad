//! Validates the configuration after deserialisation. Every error names the key.

use http::Uri;
use menagerie_model::{
    actions::create::platform,
    ensemble::driver::DriverKind,
    name::{LabelError, check_label},
};
use secrecy::{ExposeSecret, SecretString};

use super::{Config, FirstAdminConfig, oidc};

#[derive(Debug, thiserror::Error)]
pub enum ConfigError {
    /// A key is missing, unknown or of the wrong type. `location` names the key, if any, and its
    /// source (the file or the environment).
    #[error("configuration{location}: {reason}")]
    Deserialize { location: String, reason: String },
    /// A value has the right type but is invalid.
    #[error("configuration key `{key}`: {reason}")]
    Value { key: String, reason: String },
}

impl From<figment::Error> for ConfigError {
    fn from(error: figment::Error) -> Self {
        let key = if error.path.is_empty() {
            String::new()
        } else {
            format!(" key `{}`", error.path.join("."))
        };
        let sources =
            Vec::from_iter(error.origins().iter().map(|origin| source_name(&origin.metadata)));
        let source = if sources.is_empty() {
            String::new()
        } else {
            format!(" in {}", sources.join(" and "))
        };
        Self::Deserialize { location: key + &source, reason: error.kind.to_string() }
    }
}

fn source_name(metadata: &figment::Metadata) -> String {
    match &metadata.source {
        Some(source) => source.to_string(),
        None => metadata.name.to_string(),
    }
}

pub(super) fn invalid(key: impl Into<String>, reason: impl Into<String>) -> ConfigError {
    ConfigError::Value { key: key.into(), reason: reason.into() }
}

fn describe_label_error(error: LabelError) -> String {
    match error {
        LabelError::Empty => "it is empty".into(),
        LabelError::TooLong { limit } => format!("it is longer than {limit} characters"),
        LabelError::Character(c) => format!("`{c}` is not one of a–z, 0–9 and `-`"),
        LabelError::LeadingOrTrailingHyphen => "it starts or ends with `-`".into(),
        LabelError::LetterFirst => "it does not start with a letter".into(),
    }
}

fn is_public_url(url: &Uri) -> bool {
    let is_web = matches!(url.scheme_str(), Some("http" | "https")) && url.host().is_some();
    let path = url.path();
    let has_plain_path = !path.contains("//")
        && path.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/-_.~".contains(&byte));
    is_web && has_plain_path && url.query().is_none()
}

/// Shorter encryption keys could be guessed.
const MIN_KEY_LENGTH: usize = 32;

impl Config {
    pub(super) fn validate_database(&self) -> Result<(), ConfigError> {
        if self.database_connections < super::MIN_DATABASE_CONNECTIONS {
            return Err(invalid(
                "database_connections",
                format!("must be at least {}", super::MIN_DATABASE_CONNECTIONS),
            ));
        }
        if !self.database_url.expose_secret().starts_with("postgres") {
            return Err(invalid("database_url", "must start with postgres://"));
        }
        Ok(())
    }

    /// Returns the path prefix of `public_url`; empty if Menagerie is served at the root.
    pub fn base_path(&self) -> String {
        let url = self.public_url.as_ref().and_then(|url| url.parse::<Uri>().ok());
        url.map_or_else(String::new, |url| url.path().trim_end_matches('/').to_owned())
    }

    /// Returns the external scheme, host and port, without a trailing slash.
    ///
    /// Falls back to the listen address, using `localhost` in place of an unspecified IP.
    pub fn origin(&self) -> String {
        match &self.public_url {
            Some(url) => url.trim_end_matches('/').trim_end_matches(&self.base_path()).to_owned(),
            None if self.listen.ip().is_unspecified() => {
                format!("http://localhost:{}", self.listen.port())
            }
            None => format!("http://{}", self.listen),
        }
    }

    fn validate_public_url(&self) -> Result<(), ConfigError> {
        let Some(text) = &self.public_url else { return Ok(()) };
        if text.parse::<Uri>().is_ok_and(|url| is_public_url(&url)) {
            return Ok(());
        }
        Err(invalid(
            "public_url",
            format!("`{text}` is not a URL like https://tools.example/menagerie/"),
        ))
    }

    pub(super) fn validate(&self) -> Result<(), ConfigError> {
        self.validate_database()?;
        self.validate_public_url()?;
        if self.metrics_listen == Some(self.listen) {
            return Err(invalid("metrics_listen", "must differ from `listen`"));
        }
        self.validate_clusters()?;
        self.validate_versions()?;
        self.validate_above_zero()?;
        if let Some(oidc) = &self.oidc {
            oidc.validate(self)?;
        }
        self.backup.validate()?;
        self.alerts.validate()?;
        if let Some(mail) = &self.mail {
            mail.validate()?;
        }
        self.validate_prometheus()?;
        self.read_encryption_key()?;
        self.first_admin.as_ref().map_or(Ok(()), FirstAdminConfig::validate)
    }

    fn validate_clusters(&self) -> Result<(), ConfigError> {
        for (i, cluster) in self.clusters.iter().enumerate() {
            let key = format!("clusters[{i}].name");
            check_label(&cluster.name, 63).map_err(|error| {
                invalid(
                    &key,
                    format!(
                        "`{}` is not an RFC 1123 label: {}",
                        cluster.name,
                        describe_label_error(error)
                    ),
                )
            })?;
            if self.clusters[..i].iter().any(|other| other.name == cluster.name) {
                return Err(invalid(key, format!("`{}` is named twice", cluster.name)));
            }
            for (key, name) in
                [("domain", &cluster.domain), ("issuers.group", &cluster.issuers.group)]
            {
                if !menagerie_model::kubernetes::pod::is_domain(name) {
                    return Err(invalid(
                        format!("clusters[{i}].{key}"),
                        format!("`{name}` is not a DNS name in lowercase, without a final dot"),
                    ));
                }
            }
            let namespaces = [
                ("namespace", cluster.namespace.as_ref()),
                ("opensaola_namespace", Some(&cluster.opensaola_namespace)),
            ];
            for (key, name) in namespaces.into_iter().filter_map(|(key, name)| Some((key, name?))) {
                check_label(name, 63).map_err(|error| {
                    let reason = format!(
                        "`{name}` is not a valid namespace name: {}",
                        describe_label_error(error)
                    );
                    invalid(format!("clusters[{i}].{key}"), reason)
                })?;
            }
        }
        Ok(())
    }

    fn validate_versions(&self) -> Result<(), ConfigError> {
        if self.versions.is_empty() {
            return Err(invalid("versions", "offer at least one version"));
        }
        for (i, offer) in self.versions.iter().enumerate() {
            if offer.driver == DriverKind::OpenSaola
                && platform::repository(&offer.version, &offer.image).is_none()
            {
                let reason = "OpenSaola's package only supports REGISTRY/PROJECT/zookeeper:3.7.2 \
                    for version 3.7.2 and …/zookeeper:3.7.1-2 for 3.7.1";
                return Err(invalid(
                    format!("versions[{i}].image"),
                    format!("`{}`: {reason}", offer.image),
                ));
            }
        }
        Ok(())
    }

    fn validate_above_zero(&self) -> Result<(), ConfigError> {
        for (key, value) in [
            ("probe.srvr_interval_ms", self.probe.srvr_interval_ms),
            ("probe.mntr_interval_ms", self.probe.mntr_interval_ms),
            ("probe.timeout_ms", self.probe.timeout_ms),
            ("probe.concurrency", self.probe.concurrency as u64),
            ("operation.lease_s", u64::from(self.operation.lease_s)),
            ("limits.per_second", u64::from(self.limits.per_second)),
            ("limits.burst", u64::from(self.limits.burst)),
            ("limits.streams", u64::from(self.limits.streams)),
            ("limits.stalled_s", u64::from(self.limits.stalled_s)),
            ("session.idle_minutes", u64::from(self.session.idle_minutes)),
            ("session.longest_hours", u64::from(self.session.longest_hours)),
            ("backup.every_hours", u64::from(self.backup.every_hours)),
            ("backup.keep", u64::from(self.backup.keep)),
        ] {
            if value == 0 {
                return Err(invalid(key, "must be above zero"));
            }
        }
        Ok(())
    }

    /// Reads the key that encrypts passwords in Postgres, if one is configured. Rejects a key that
    /// is short enough to guess.
    pub fn read_encryption_key(&self) -> Result<Option<SecretString>, ConfigError> {
        let inline = self.encryption_key.as_ref();
        let file = self.encryption_key_file.as_deref();
        if inline.is_none() && file.is_none() {
            return Ok(None);
        }
        oidc::require_one_source("encryption_key", inline, file)?;
        let key = oidc::read_secret("encryption_key", inline, file)?;
        if key.expose_secret().len() < MIN_KEY_LENGTH {
            return Err(invalid(
                "encryption_key",
                format!(
                    "must have at least {MIN_KEY_LENGTH} characters: `openssl rand -base64 32` \
                     generates one"
                ),
            ));
        }
        Ok(Some(key))
    }
}

impl FirstAdminConfig {
    fn validate(&self) -> Result<(), ConfigError> {
        oidc::require_one_source(
            "first_admin.password",
            self.password.as_ref(),
            self.password_file.as_deref(),
        )
    }

    /// Reads the password. Fails if its file is unreadable or empty.
    pub fn read_password(&self) -> Result<SecretString, ConfigError> {
        oidc::read_secret(
            "first_admin.password",
            self.password.as_ref(),
            self.password_file.as_deref(),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_encryption_key_is_rejected() {
        let config_with = |key: &str| {
            format!("database_url = 'postgres:///m'\n{key}\n[[clusters]]\nname = 'alpha'\n")
        };
        assert!(load(&config_with("encryption_key = '0123456789abcdef0123456789abcdef'")).is_ok());
        assert!(
            load_error(&config_with("encryption_key = 'secret'"))
                .contains("`openssl rand -base64 32`")
        );
        assert!(
            load_error(&config_with("encryption_key_file = '/no/such/file'"))
                .contains("encryption_key_file")
        );
    }

    fn load(toml: &str) -> Result<Config, ConfigError> {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), toml).unwrap();
        Config::load(Some(file.path()), None)
    }

    fn load_error(toml: &str) -> String {
        load(toml).unwrap_err().to_string()
    }

    #[test]
    fn clusters_are_optional() {
        assert!(load("database_url = 'postgres:///m'\n").unwrap().clusters.is_empty());
    }

    #[test]
    fn minimal_file_uses_defaults() {
        let config =
            load("database_url = 'postgres:///m'\n[[clusters]]\nname = 'alpha'\n").unwrap();
        assert_eq!(config.probe.srvr_interval_ms, 2_000);
        assert_eq!(config.listen.port(), 8080);
    }

    #[test]
    fn validation_errors_name_the_key() {
        assert!(
            load_error("database_url = 'x'\n[[clusters]]\nname = 'a'\n").contains("`database_url`")
        );
        assert!(
            load_error("database_url = 'postgres:///m'\n[[clusters]]\nname = 'A_b'\n")
                .contains("`clusters[0].name`")
        );
        assert!(
            load_error("database_url = 'postgres:///m'\nlisen = 1\n[[clusters]]\nname = 'a'\n")
                .contains("lisen")
        );
        let valid = "database_url = 'postgres:///m'\n[[clusters]]\nname = 'a'\n";
        assert!(
            load_error(&format!("database_connections = 3\n{valid}"))
                .contains("`database_connections`: must be at least 4")
        );
        assert!(
            load_error(&format!("metrics_listen = '127.0.0.1:8080'\n{valid}"))
                .contains("`metrics_listen`")
        );
        for url in [
            "tools.example/x",
            "ftp://tools.example",
            "https://tools.example/?a",
            "https://tools.example/a b",
        ] {
            assert!(
                load_error(&format!("public_url = '{url}'\n{valid}")).contains("`public_url`"),
                "{url}"
            );
        }
        assert!(load_error("[[clusters]]\nname = 'a'\n").contains("database_url"));
        assert!(
            load_error(&format!("{valid}opensaola_namespace = 'A'\n"))
                .contains("`clusters[0].opensaola_namespace`")
        );
        assert!(
            load_error(&format!("{valid}namespace = ''\n")).contains("`clusters[0].namespace`")
        );
        let oidc = "[oidc]\nissuer = 'https://login.example'\nclient_id = 'menagerie'\n\
            client_secret = 'x'\n";
        assert!(load_error(&format!("{valid}{oidc}")).contains("`public_url`"));
        assert!(
            load_error(&format!("public_url = 'http://tools.example'\n{valid}{oidc}"))
                .contains("`public_url`")
        );
        assert!(load(&format!("public_url = 'http://localhost:8080'\n{valid}{oidc}")).is_ok());
        let bad_issuer = oidc.replace("https://login.example", "login.example");
        assert!(
            load_error(&format!("public_url = 'https://tools.example'\n{valid}{bad_issuer}"))
                .contains("`oidc.issuer`")
        );
        let two_secrets = format!(
            "public_url = 'https://tools.example'\n{valid}{oidc}client_secret_file = '/x'\n"
        );
        assert!(load_error(&two_secrets).contains("`oidc.client_secret`"));
        let version = "[[versions]]\nversion = '3.9.4'\nimage = 'r/p/zookeeper:3.9.4'\ndriver = \
            'open_saola'\n";
        assert!(load_error(&format!("{valid}{version}")).contains("`versions[0].image`"));
        assert!(
            load_error(
                "database_url = 'postgres:///m'\n[[clusters]]\nname = 'a'\n[probe]\n\
                 concurrency = 0\n"
            )
            .contains("`probe.concurrency`")
        );
    }

    #[test]
    fn public_url_splits_into_origin_and_base_path() {
        for (url, base, origin) in [
            ("https://tools.example/a/menagerie/", "/a/menagerie", "https://tools.example"),
            ("https://menagerie.example", "", "https://menagerie.example"),
        ] {
            let config = load(&format!(
                "public_url = '{url}'\ndatabase_url = 'postgres:///m'\n[[clusters]]\nname = 'a'\n"
            ))
            .unwrap();
            assert_eq!((config.base_path().as_str(), config.origin().as_str()), (base, origin));
        }
    }

    #[test]
    fn debug_output_hides_database_url() {
        let config =
            load("database_url = 'postgres://u:hunter2@h/m'\n[[clusters]]\nname = 'alpha'\n")
                .unwrap();
        assert!(!format!("{config:?}").contains("hunter2"));
    }
}
