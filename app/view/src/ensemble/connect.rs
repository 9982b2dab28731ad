//! How clients connect to an ensemble, with example programs.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoStaticStr};

/// The local address of the port-forward command.
pub const FORWARDED_ADDRESS: &str = "localhost:2181";

/// The known requirements of an ensemble's client port.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClientAccess {
    /// The pods' client port.
    pub port: u16,
    /// `host:port` of a Service that leads to that port.
    pub service: Option<String>,
    /// A connect string that names each member.
    pub members: Option<String>,
    /// Whether that port speaks TLS.
    pub requires_tls: bool,
    /// A second port for clients that choose TLS.
    pub optional_tls_port: Option<u16>,
    /// How Menagerie authenticates for the viewer. The members don't report what they require.
    pub authentication: Authentication,
    /// Set if Menagerie has given the members TLS. They then need no client certificate.
    pub own_tls: Option<OwnTls>,
    /// The Secrets with the current password of each SASL user that Menagerie has created.
    pub user_secrets: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnTls {
    /// A command that saves the CA's certificate as `ca.pem`.
    pub ca_command: String,
    pub allows_plaintext: bool,
}

impl ClientAccess {
    /// Returns the connect string to recommend. A Service outlives scaling, but others'
    /// certificates usually name the members.
    pub fn connect_string(&self) -> Option<&str> {
        let service = self.service.as_deref();
        let members = self.members.as_deref();
        if self.requires_tls && self.own_tls.is_none() {
            members.or(service)
        } else {
            service.or(members)
        }
    }
}

/// Builds a connect string from the hosts of a server list. Returns `None` unless all are DNS names
/// that other pods can resolve.
///
/// The list comes from the ensemble, and the result is pasted into shells, so no other character
/// may pass.
pub fn member_connect_string(hosts: &[String], namespace: &str, port: u16) -> Option<String> {
    if hosts.is_empty() || !hosts.iter().all(|host| is_dns_name(host)) {
        return None;
    }
    let mut addresses = Vec::new();
    for host in hosts {
        if is_short_name(host) {
            addresses.push(format!("{host}.{namespace}.svc:{port}"));
        } else {
            addresses.push(format!("{host}:{port}"));
        }
    }
    Some(addresses.join(","))
}

fn is_dns_name(host: &str) -> bool {
    host.starts_with(|first: char| first.is_ascii_alphabetic())
        && host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-.".contains(&byte))
        && host != "localhost"
}

/// Returns whether the host is `service`, or `pod.service` where the pod's name ends in its
/// ordinal. Those resolve only within their namespace.
fn is_short_name(host: &str) -> bool {
    let Some((first, rest)) = host.split_once('.') else { return true };
    let is_pod = first.rsplit_once('-').is_some_and(|(_, ordinal)| ordinal.parse::<u16>().is_ok());
    is_pod && !rest.contains('.')
}

/// How a client proves its identity with a password.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    EnumIter,
    IntoStaticStr,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Authentication {
    #[default]
    #[strum(serialize = "none")]
    Anonymous,
    Digest,
    /// SASL with DIGEST-MD5.
    Sasl,
}

/// An example program for one client library.
#[derive(Clone, Copy, Debug)]
pub struct Snippet {
    pub name: &'static str,
    /// A line that starts with `[condition]` is only for that transport or authentication. `mtls`
    /// is TLS with a client certificate.
    template: &'static str,
}

impl Snippet {
    pub const ALL: [Self; 5] = [
        Self { name: "Java", template: include_str!("connect/java.txt") },
        Self { name: "Python", template: include_str!("connect/python.txt") },
        Self { name: "Go", template: include_str!("connect/go.txt") },
        Self { name: "zkCli", template: include_str!("connect/zkcli.txt") },
        Self { name: "Kafka", template: include_str!("connect/kafka.txt") },
    ];

    /// Returns the program, or `None` if the library can't authenticate in that way.
    pub fn code(self, access: &ClientAccess, authentication: Authentication) -> Option<String> {
        let transport = if access.requires_tls { "tls" } else { "plain" };
        let has_client_certificate = access.requires_tls && access.own_tls.is_none();
        let mut is_supported = authentication == Authentication::Anonymous;
        let mut lines = Vec::new();
        for line in self.template.lines() {
            let (condition, code) = line
                .strip_prefix('[')
                .and_then(|rest| rest.split_once(']'))
                .unwrap_or((transport, line));
            is_supported |= condition == authentication.into_str();
            if condition == transport
                || condition == authentication.into_str()
                || condition == "mtls" && has_client_certificate
            {
                lines.push(code);
            }
        }
        is_supported.then(|| {
            lines
                .join("\n")
                .replace("{hosts}", access.connect_string().unwrap_or(FORWARDED_ADDRESS))
        })
    }
}

/// The URL parameters that select an example.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ConnectQuery {
    /// The name of a [`Snippet`].
    pub client: String,
    /// The key of an [`Authentication`].
    pub auth: String,
}

#[cfg(test)]
mod tests {
    use menagerie_model::IntoEnumIterator;

    use super::*;

    #[test]
    fn member_hosts_are_qualified_or_refused() {
        for (host, expected) in [
            ("zk-0.zk", Some("zk-0.zk.shop.svc:2181")),
            ("zk-a", Some("zk-a.shop.svc:2181")),
            ("zk-a.shop", Some("zk-a.shop:2181")),
            ("zk-0.zk.shop.svc.cluster.local", Some("zk-0.zk.shop.svc.cluster.local:2181")),
            ("0.0.0.0", None),
            ("localhost", None),
            ("zk$(id)", None),
        ] {
            assert_eq!(
                member_connect_string(&[host.into()], "shop", 2181).as_deref(),
                expected,
                "{host}"
            );
        }
        assert_eq!(member_connect_string(&[], "shop", 2181), None);
    }

    #[test]
    fn snippets_follow_transport_and_authentication() {
        for (requires_tls, address) in [(false, "service:1"), (true, "a:1,b:1")] {
            let access = ClientAccess {
                service: Some("service:1".into()),
                members: Some("a:1,b:1".into()),
                requires_tls,
                ..ClientAccess::default()
            };
            for snippet in Snippet::ALL {
                for authentication in Authentication::iter() {
                    let code = snippet.code(&access, authentication);
                    let unsupported =
                        [("Go", Authentication::Sasl), ("Kafka", Authentication::Digest)];
                    assert_eq!(
                        code.is_none(),
                        unsupported.contains(&(snippet.name, authentication))
                    );
                    let Some(code) = code else { continue };
                    assert!(code.contains(address) && !code.contains("\n["), "{code}");
                    assert_eq!(code.contains("ca.pem"), requires_tls, "{code}");
                    assert_eq!(
                        code.contains("PASSWORD"),
                        authentication != Authentication::Anonymous,
                        "{code}"
                    );
                }
            }
        }
    }
}
