//! Parses connect strings as people paste them.

use std::{
    fmt,
    net::{Ipv4Addr, Ipv6Addr},
    num::NonZeroU16,
    str::FromStr,
};

use menagerie_model::{
    addresses::{AddressError, MAX_HOSTS},
    znodes::ZnodePath,
};

pub const DEFAULT_PORT: u16 = 2181;
const SCHEMES: [&str; 2] = ["zookeeper://", "zk://"];
const MAX_NAME_LEN: usize = 253;
const MAX_CHROOT_LEN: usize = 1_000;
/// How much of a wrong part an error repeats.
const MAX_QUOTE_CHARS: usize = 60;

/// The servers that a client tries, and the znode that it takes for the root.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConnectString {
    /// Never empty, and without repetitions.
    pub hosts: Vec<HostPort>,
    pub chroot: Option<ZnodePath>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostPort {
    /// A name in lower case, or an IP address without brackets.
    pub host: String,
    pub port: u16,
}

impl FromStr for ConnectString {
    type Err = AddressError;

    fn from_str(text: &str) -> Result<Self, AddressError> {
        // First, so that no other error quotes a password.
        if text.contains('@') {
            return Err(AddressError::HasLogin);
        }
        // Dubbo names further servers in a parameter.
        let text = text.trim().trim_matches(['"', '\'']).replace("?backup=", ",");
        let mut hosts = Vec::new();
        let mut chroot = None;
        for entry in text.split(is_separator).filter(|entry| !entry.is_empty()) {
            let entry = strip_scheme(entry);
            let (server, path) = entry.split_at(entry.find('/').unwrap_or(entry.len()));
            let path = parse_chroot(path)?;
            // It may be repeated after each host, but a host after it could also be the rest of a
            // path.
            if chroot.is_some() && chroot != path {
                return Err(AddressError::BadChroot);
            }
            chroot = path;
            if server.is_empty() {
                continue;
            }
            let host = parse_server(server)?;
            if !hosts.contains(&host) {
                hosts.push(host);
            }
            if hosts.len() > MAX_HOSTS.into() {
                return Err(AddressError::TooManyHosts);
            }
        }
        if hosts.is_empty() { Err(AddressError::NoHost) } else { Ok(Self { hosts, chroot }) }
    }
}

fn is_separator(c: char) -> bool {
    matches!(c, ',' | ';' | '，') || c.is_whitespace()
}

fn strip_scheme(entry: &str) -> &str {
    for scheme in SCHEMES {
        if let Some((start, rest)) = entry.split_at_checked(scheme.len())
            && start.eq_ignore_ascii_case(scheme)
        {
            return rest;
        }
    }
    entry
}

fn parse_chroot(path: &str) -> Result<Option<ZnodePath>, AddressError> {
    match path.trim_end_matches('/') {
        "" => Ok(None),
        path if path.len() > MAX_CHROOT_LEN || path.contains("//") => Err(AddressError::BadChroot),
        path => ZnodePath::parse(path).map(Some).map_err(|_| AddressError::BadChroot),
    }
}

fn parse_server(text: &str) -> Result<HostPort, AddressError> {
    let (host, port) = split_port(text);
    let host = normalize_host(host).ok_or_else(|| AddressError::NotAHost(quote(text)))?;
    let port = match port {
        Some(port) => {
            port.parse::<NonZeroU16>().map_err(|_| AddressError::NotAPort(quote(port)))?.get()
        }
        None => DEFAULT_PORT,
    };
    Ok(HostPort { host, port })
}

fn quote(part: &str) -> String {
    part.chars().take(MAX_QUOTE_CHARS).collect()
}

/// Like ZooKeeper's client, takes the end of `::1:2181` for a port. It does so only if the rest is
/// an address and the port has four digits.
fn split_port(text: &str) -> (&str, Option<&str>) {
    let Some((host, port)) = text.rsplit_once(':') else { return (text, None) };
    let is_bare_ipv6 = host.contains(':') && !host.ends_with(']');
    let ends_in_port =
        port.len() >= 4 && port.parse::<u16>().is_ok() && host.parse::<Ipv6Addr>().is_ok();
    if is_bare_ipv6 && !ends_in_port { (text, None) } else { (host, Some(port)) }
}

fn normalize_host(text: &str) -> Option<String> {
    let bare = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')).unwrap_or(text);
    if let Ok(address) = bare.parse::<Ipv6Addr>() {
        return Some(address.to_string());
    }
    let name = text.strip_suffix('.').unwrap_or(text).to_ascii_lowercase();
    let is_numeric = name.chars().all(|c| c.is_ascii_digit() || c == '.');
    let is_valid = if is_numeric {
        name.parse::<Ipv4Addr>().is_ok()
    } else {
        name.len() <= MAX_NAME_LEN && name.split('.').all(is_label)
    };
    is_valid.then_some(name)
}

fn is_label(label: &str) -> bool {
    // Docker Compose gives containers names with underscores.
    !label.is_empty() && label.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '_')
}

impl fmt::Display for HostPort {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { host, port } = self;
        if host.contains(':') { write!(f, "[{host}]:{port}") } else { write!(f, "{host}:{port}") }
    }
}

/// Writes the form that ZooKeeper's own client reads.
impl fmt::Display for ConnectString {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let hosts: Vec<String> = self.hosts.iter().map(ToString::to_string).collect();
        write!(f, "{}{}", hosts.join(","), self.chroot.as_ref().map_or("", ZnodePath::as_str))
    }
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn pasted_forms_are_normalized() {
        for (text, expected) in [
            ("zk1:2181,zk2:2182", "zk1:2181,zk2:2182"),
            (" ZK1.Example.com. , zk2 ,\n", "zk1.example.com:2181,zk2:2181"),
            ("zk1 zk2;zk1:2181", "zk1:2181,zk2:2181"),
            ("\"zk1:2181,zk2:2181/Kafka/a/\"", "zk1:2181,zk2:2181/Kafka/a"),
            ("zk1/solr,zk2/solr", "zk1:2181,zk2:2181/solr"),
            ("zk1 /solr", "zk1:2181/solr"),
            ("zk1:2181/", "zk1:2181"),
            ("zk://10.0.0.1:2181,10.0.0.2/mesos", "10.0.0.1:2181,10.0.0.2:2181/mesos"),
            ("ZooKeeper://a,zookeeper://b", "a:2181,b:2181"),
            ("zookeeper://a:2181?backup=b:2181,c", "a:2181,b:2181,c:2181"),
            (
                "[2001:DB8::1]:2182,[::1],2001:db8::2,::1:2183",
                "[2001:db8::1]:2182,[::1]:2181,[2001:db8::2]:2181,[::1]:2183",
            ),
            ("project_zookeeper_1", "project_zookeeper_1:2181"),
        ] {
            assert_eq!(
                text.parse::<ConnectString>().map(|parsed| parsed.to_string()).as_deref(),
                Ok(expected),
                "{text}"
            );
        }
    }

    #[test]
    fn errors_name_the_wrong_part_but_no_password() {
        let many: Vec<String> = (0..=MAX_HOSTS).map(|n| format!("zk{n}")).collect();
        for (text, expected) in [
            (" , ", AddressError::NoHost),
            ("/kafka", AddressError::NoHost),
            ("zk://app:hunter2@zk1", AddressError::HasLogin),
            ("zk1:0", AddressError::NotAPort("0".into())),
            ("zk1:65536", AddressError::NotAPort("65536".into())),
            ("10.0.0", AddressError::NotAHost("10.0.0".into())),
            ("zk1:2888:3888", AddressError::NotAHost("zk1:2888:3888".into())),
            ("http://zk1", AddressError::BadChroot),
            ("zk1/a,zk2/b", AddressError::BadChroot),
            ("zk1/my app", AddressError::BadChroot),
            (&many.join(","), AddressError::TooManyHosts),
        ] {
            assert_eq!(text.parse::<ConnectString>(), Err(expected), "{text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(76), failure_persistence: None, ..ProptestConfig::with_cases(2_000) })]

        #[test]
        fn normal_form_parses_to_itself(text in r"(zk://|[a-fZ_é.-]{1,3}|[0-9]{1,4}|::|[:,/ \[\]]){1,8}") {
            if let Ok(parsed) = text.parse::<ConnectString>() {
                prop_assert_eq!(parsed.to_string().parse(), Ok(parsed));
            }
        }
    }
}
