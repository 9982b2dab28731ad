use proptest::{
    prelude::*,
    test_runner::{Config, RngSeed},
};

use super::*;

fn allow(pattern: &str, is_internal: bool) -> AllowedHost {
    AllowedHost { pattern: pattern.parse().unwrap(), is_internal }
}

#[test]
fn addresses_are_classified_by_where_they_lead() {
    for (network, addresses) in [
        (
            Network::Public,
            "203.0.113.7 172.15.0.1 172.32.0.1 100.128.0.1 2001:db8::1 64:ff9b::203.0.113.7",
        ),
        (
            Network::Private,
            "10.0.0.1 172.16.0.1 172.31.255.255 192.168.1.1 100.64.0.1 198.19.0.1 fd12::1 \
             ::ffff:10.0.0.1",
        ),
        (Network::Loopback, "127.0.0.1 127.9.9.9 ::1 ::ffff:127.0.0.1"),
        (
            Network::Forbidden,
            "0.0.0.0 169.254.169.254 100.100.100.200 168.63.129.16 192.0.0.192 224.0.0.1 \
             255.255.255.255",
        ),
        (
            Network::Forbidden,
            ":: fe80::1 ff02::1 fd00:ec2::254 ::10.0.0.1 ::ffff:169.254.0.1 64:ff9b::169.254.0.1 \
             2002:a00:1:: 2001::1",
        ),
    ] {
        for address in addresses.split(' ') {
            assert_eq!(Network::of(address.parse().unwrap()), network, "{address}");
        }
    }
}

#[test]
fn one_restricted_address_refuses_a_name() {
    let admits = |network: Network, other: &str| {
        network.admits(["203.0.113.7", other].map(|address| address.parse().unwrap()))
    };
    assert!(admits(Network::Public, "2001:db8::1") && admits(Network::Private, "10.0.0.1"));
    assert!(
        !admits(Network::Public, "10.0.0.1")
            && !admits(Network::Private, "127.0.0.1")
            && !admits(Network::Loopback, "fe80::1")
    );
}

#[test]
fn only_listed_hosts_and_ports_pass() {
    let allowed = [
        allow("Hooks.Example", false),
        allow("*.corp.example:8443", true),
        allow("[::1]:9000", true),
        allow("10.0.0.1", false),
    ];
    for (host, is_https, expected) in [
        ("hooks.example", true, Ok(Network::Public)),
        ("hooks.example.:443", true, Ok(Network::Public)),
        ("hooks.example", false, Err(ReceiverError::HttpsRequired)),
        ("a.b.corp.example:8443", false, Ok(Network::Private)),
        ("[::1]:9000", false, Ok(Network::Loopback)),
        ("10.0.0.1", true, Err(ReceiverError::AddressNotAllowed)),
    ] {
        assert_eq!(AllowedHost::check(&allowed, host, is_https), expected, "{host}");
    }
    let unlisted = "hooks.example:22 a.hooks.example hooks.example.test corp.example:8443 \
        xcorp.example:8443 *.corp.example:8443 [::1]";
    for host in unlisted.split(' ') {
        assert_eq!(
            AllowedHost::check(&allowed, host, true),
            Err(ReceiverError::HostNotAllowed { host: host.into() })
        );
    }
}

#[test]
fn forbidden_address_cannot_be_allowed() {
    assert_eq!(allow("169.254.0.1", true).network(), Err(ReceiverError::AddressNotAllowed));
}

#[test]
fn malformed_patterns_are_rejected() {
    for text in [
        "",
        "*",
        "*.",
        "a.*.example",
        "https://a.example",
        "a.example/x",
        "a:0",
        "a:65536",
        "u@a",
        "::1",
        "127.1",
        "*.0.0.1",
        "a..b",
    ] {
        assert_eq!(text.parse::<HostPattern>(), Err(HostPatternError), "{text}");
    }
}

proptest! {
    #![proptest_config(Config { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn accepted_pattern_round_trips(text in r"(\*\.)?([a-cA1.-]{1,8}|\[::[0-9a-f]{0,4}\]|10\.0\.0\.[0-9]{1,3}|\PC{0,6})(:[0-9]{0,5})?") {
        if let Ok(pattern) = text.parse::<HostPattern>() {
            prop_assert_eq!(pattern.to_string().parse::<HostPattern>(), Ok(pattern));
        }
    }
}
