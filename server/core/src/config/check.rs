//! Validates the configuration after deserialisation. Every error names the key.

use http::Uri;
use menagerie_model::{
    action::create::platform,
    ensemble::driver::DriverKind,
    name::{LabelFault, check_label},
};
use secrecy::{ExposeSecret, SecretString};

use super::{Config, FirstAdminConfig, oidc};

#[derive(Debug, thiserror::Error)]
pub enum ConfigError {
    /// A key is missing, unknown or of the wrong type. `location` names the key, if any, and its source (the file or the environment).
    #[error("configuration{at}: {why}")]
    Shape { at: String, why: String },
    /// A value has the right type but is invalid.
    #[error("configuration key `{key}`: {why}")]
    Value { key: String, why: String },
}

impl From<figment::Error> for ConfigError {
    fn from(error: figment::Error) -> Self {
        let key = if error.path.is_empty() { String::new() } else { format!(" key `{}`", error.path.join(".")) };
        let place = |metadata: &figment::Metadata| metadata.source.as_ref().map_or_else(|| metadata.name.to_string(), ToString::to_string);
        let from = error.metadata.as_ref().map_or_else(String::new, |metadata| format!(" in {}", place(metadata)));
        Self::Shape { at: key + &from, why: error.kind.to_string() }
    }
}

pub(super) fn wrong(key: impl Into<String>, why: impl Into<String>) -> ConfigError {
    ConfigError::Value { key: key.into(), why: why.into() }
}

fn said(fault: LabelFault) -> String {
    match fault {
        LabelFault::Empty => "it is empty".into(),
        LabelFault::TooLong { limit } => format!("it is longer than {limit} characters"),
        LabelFault::Character(c) => format!("`{c}` is not one of a–z, 0–9 and `-`"),
        LabelFault::Edge => "it starts or ends with `-`".into(),
        LabelFault::LetterFirst => "it does not start with a letter".into(),
    }
}

/// Shorter encryption keys could be guessed.
const SHORTEST_KEY: usize = 32;

impl Config {
    pub(super) fn check_database(&self) -> Result<(), ConfigError> {
        match self.database_url.expose_secret().starts_with("postgres") {
            true => Ok(()),
            false => Err(wrong("database_url", "must start with postgres://")),
        }
    }

    /// Returns the path prefix of `public_url`; empty if Menagerie is served at the root.
    pub fn base(&self) -> String {
        let url = self.public_url.as_ref().and_then(|url| url.parse::<Uri>().ok());
        url.map_or_else(String::new, |url| url.path().trim_end_matches('/').to_owned())
    }

    /// Returns the external scheme, host and port, without a trailing slash.
    ///
    /// Falls back to the listen address, using `localhost` in place of an unspecified IP.
    pub fn address(&self) -> String {
        let own = || match self.listen.ip().is_unspecified() {
            true => format!("http://localhost:{}", self.listen.port()),
            false => format!("http://{}", self.listen),
        };
        self.public_url.as_ref().map_or_else(own, |url| url.trim_end_matches('/').trim_end_matches(&self.base()).to_owned())
    }

    fn check_public_url(&self) -> Result<(), ConfigError> {
        let Some(text) = &self.public_url else { return Ok(()) };
        let url = text.parse::<Uri>().ok().filter(|url| url.host().is_some() && url.query().is_none());
        let is_plain =
            |path: &str| path.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/-_.~".contains(&byte)) && !path.contains("//");
        match url.filter(|url| matches!(url.scheme_str(), Some("http" | "https")) && is_plain(url.path())) {
            Some(_) => Ok(()),
            None => Err(wrong("public_url", format!("`{text}` is not a URL like https://tools.example/menagerie/"))),
        }
    }

    pub(super) fn check(&self) -> Result<(), ConfigError> {
        self.check_database()?;
        self.check_public_url()?;
        if self.clusters.is_empty() {
            return Err(wrong("clusters", "name at least one Kubernetes cluster"));
        }
        if self.metrics_listen == Some(self.listen) {
            return Err(wrong("metrics_listen", "must differ from `listen`"));
        }
        for (i, cluster) in self.clusters.iter().enumerate() {
            let key = format!("clusters[{i}].name");
            check_label(&cluster.name, 63)
                .map_err(|fault| wrong(&key, format!("`{}` is not an RFC 1123 label: {}", cluster.name, said(fault))))?;
            if self.clusters[..i].iter().any(|other| other.name == cluster.name) {
                return Err(wrong(key, format!("`{}` is named twice", cluster.name)));
            }
            let namespaces = [("namespace", cluster.namespace.as_ref()), ("opensaola_namespace", Some(&cluster.opensaola_namespace))];
            for (key, name) in namespaces.into_iter().filter_map(|(key, name)| Some((key, name?))) {
                check_label(name, 63).map_err(|fault| {
                    let why = format!("`{name}` is not a valid namespace name: {}", said(fault));
                    wrong(format!("clusters[{i}].{key}"), why)
                })?;
            }
        }
        if self.versions.is_empty() {
            return Err(wrong("versions", "offer at least one version"));
        }
        for (i, offered) in self.versions.iter().enumerate().filter(|(_, offered)| offered.driver == DriverKind::OpenSaola) {
            if platform::repository(&offered.version, &offered.image).is_none() {
                let why = "OpenSaola's package only supports REGISTRY/PROJECT/zookeeper:3.7.2 for version 3.7.2 and …/zookeeper:3.7.1-2 for 3.7.1";
                return Err(wrong(format!("versions[{i}].image"), format!("`{}`: {why}", offered.image)));
            }
        }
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
                return Err(wrong(key, "must be above zero"));
            }
        }
        self.oidc.as_ref().map_or(Ok(()), |oidc| oidc.check(self))?;
        self.backup.check()?;
        self.alerts.check()?;
        self.check_prometheus()?;
        self.read_encryption_key()?;
        self.first_admin.as_ref().map_or(Ok(()), FirstAdminConfig::check)
    }
}

impl Config {
    /// Reads the key that encrypts passwords in Postgres, if one is configured. Rejects a key that is short enough to guess.
    pub fn read_encryption_key(&self) -> Result<Option<SecretString>, ConfigError> {
        let (itself, file) = (self.encryption_key.as_ref(), self.encryption_key_file.as_deref());
        if itself.is_none() && file.is_none() {
            return Ok(None);
        }
        oidc::one_of("encryption_key", itself, file)?;
        let key = oidc::read("encryption_key", itself, file)?;
        if key.expose_secret().len() < SHORTEST_KEY {
            return Err(wrong(
                "encryption_key",
                format!("must have at least {SHORTEST_KEY} characters: `openssl rand -base64 32` generates one"),
            ));
        }
        Ok(Some(key))
    }
}

impl FirstAdminConfig {
    fn check(&self) -> Result<(), ConfigError> {
        oidc::one_of("first_admin.password", self.password.as_ref(), self.password_file.as_deref())
    }

    /// Reads the password. Fails if its file is unreadable or empty.
    pub fn read_password(&self) -> Result<SecretString, ConfigError> {
        oidc::read("first_admin.password", self.password.as_ref(), self.password_file.as_deref())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_encryption_key_is_rejected() {
        let with = |key: &str| format!("database_url = 'postgres:///m'\n{key}\n[[clusters]]\nname = 'alpha'\n");
        assert!(load(&with("encryption_key = '0123456789abcdef0123456789abcdef'")).is_ok());
        assert!(message(&with("encryption_key = 'secret'")).contains("`openssl rand -base64 32`"));
        assert!(message(&with("encryption_key_file = '/no/such/file'")).contains("encryption_key_file"));
    }

    fn load(toml: &str) -> Result<Config, ConfigError> {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), toml).unwrap();
        Config::load(Some(file.path()), None)
    }

    fn message(toml: &str) -> String {
        load(toml).unwrap_err().to_string()
    }

    #[test]
    fn minimal_file_uses_defaults() {
        let config = load("database_url = 'postgres:///m'\n[[clusters]]\nname = 'alpha'\n").unwrap();
        assert_eq!(config.probe.srvr_interval_ms, 2_000);
        assert_eq!(config.listen.port(), 8080);
    }

    #[test]
    fn validation_errors_name_the_key() {
        assert!(message("database_url = 'postgres:///m'\nclusters = []\n").contains("`clusters`"));
        assert!(message("database_url = 'x'\n[[clusters]]\nname = 'a'\n").contains("`database_url`"));
        assert!(message("database_url = 'postgres:///m'\n[[clusters]]\nname = 'A_b'\n").contains("`clusters[0].name`"));
        assert!(message("database_url = 'postgres:///m'\nlisen = 1\n[[clusters]]\nname = 'a'\n").contains("lisen"));
        let sound = "database_url = 'postgres:///m'\n[[clusters]]\nname = 'a'\n";
        assert!(message(&format!("metrics_listen = '127.0.0.1:8080'\n{sound}")).contains("`metrics_listen`"));
        for url in ["tools.example/x", "ftp://tools.example", "https://tools.example/?a", "https://tools.example/a b"] {
            assert!(message(&format!("public_url = '{url}'\n{sound}")).contains("`public_url`"), "{url}");
        }
        assert!(message("[[clusters]]\nname = 'a'\n").contains("database_url"));
        assert!(message(&format!("{sound}opensaola_namespace = 'A'\n")).contains("`clusters[0].opensaola_namespace`"));
        assert!(message(&format!("{sound}namespace = ''\n")).contains("`clusters[0].namespace`"));
        let oidc = "[oidc]\nissuer = 'https://login.example'\nclient_id = 'menagerie'\nclient_secret = 'x'\n";
        assert!(message(&format!("{sound}{oidc}")).contains("`public_url`"));
        assert!(message(&format!("public_url = 'http://tools.example'\n{sound}{oidc}")).contains("`public_url`"));
        assert!(load(&format!("public_url = 'http://localhost:8080'\n{sound}{oidc}")).is_ok());
        let wrong = oidc.replace("https://login.example", "login.example");
        assert!(message(&format!("public_url = 'https://tools.example'\n{sound}{wrong}")).contains("`oidc.issuer`"));
        let twice = format!("public_url = 'https://tools.example'\n{sound}{oidc}client_secret_file = '/x'\n");
        assert!(message(&twice).contains("`oidc.client_secret`"));
        let version = "[[versions]]\nversion = '3.9.4'\nimage = 'r/p/zookeeper:3.9.4'\ndriver = 'open_saola'\n";
        assert!(message(&format!("{sound}{version}")).contains("`versions[0].image`"));
        assert!(
            message("database_url = 'postgres:///m'\n[[clusters]]\nname = 'a'\n[probe]\nconcurrency = 0\n").contains("`probe.concurrency`")
        );
    }

    #[test]
    fn public_url_splits_into_origin_and_base_path() {
        for (url, base, address) in [
            ("https://tools.example/a/menagerie/", "/a/menagerie", "https://tools.example"),
            ("https://menagerie.example", "", "https://menagerie.example"),
        ] {
            let config = load(&format!("public_url = '{url}'\ndatabase_url = 'postgres:///m'\n[[clusters]]\nname = 'a'\n")).unwrap();
            assert_eq!((config.base().as_str(), config.address().as_str()), (base, address));
        }
    }

    #[test]
    fn debug_output_hides_database_url() {
        let config = load("database_url = 'postgres://u:hunter2@h/m'\n[[clusters]]\nname = 'alpha'\n").unwrap();
        assert!(!format!("{config:?}").contains("hunter2"));
    }
}
