//! The key by which failed sign-ins and unauthenticated requests are rate-limited.
//!
//! An IPv6 customer owns a whole /64 network, and must not get a separate allowance for each address.

use std::net::{IpAddr, Ipv6Addr};

/// Returns the address, or its /64 network for IPv6.
pub fn rate_limit_key(origin: &str) -> String {
    match origin.parse::<IpAddr>().map(|address| address.to_canonical()) {
        Ok(IpAddr::V6(address)) => Ipv6Addr::from(u128::from(address) & !u128::from(u64::MAX)).to_string(),
        Ok(address) => address.to_string(),
        Err(_) => origin.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::rate_limit_key;

    #[test]
    fn ipv6_network_counts_as_one_origin() {
        assert_eq!(rate_limit_key("2001:db8::1"), rate_limit_key("2001:db8::ffff:2"));
        assert_ne!(rate_limit_key("2001:db8::1"), rate_limit_key("2001:db8:0:1::1"));
        assert_eq!(rate_limit_key("::ffff:203.0.113.9"), "203.0.113.9");
    }
}
