//! The layout of the simulated fleet.
//!
//! Everything is derived from an ensemble's number, and the number from a member's IP address, so
//! the farm needs no configuration.

use std::net::Ipv4Addr;

use crate::size::size;

/// The client and AdminServer ports differ from ZooKeeper's defaults, which a real server on this
/// machine may be using.
pub const CLIENT_PORT: u16 = 12_181;
pub const ADMIN_PORT: u16 = 18_080;

/// The number of ensembles that share the second octet of their addresses.
const ENSEMBLES_PER_NETWORK: u16 = 200;
const FIRST_NETWORK: u16 = 64;

/// An ensemble, identified by its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ensemble(pub u16);

impl Ensemble {
    pub fn all() -> impl Iterator<Item = Self> {
        (0..size().ensembles).map(Self)
    }

    /// Returns those that only the farm has, outside Kubernetes.
    pub fn by_address() -> impl Iterator<Item = Self> {
        (0..size().ensembles_by_address).map(|index| Self(size().ensembles + index))
    }

    pub fn is_by_address(self) -> bool {
        self.0 >= size().ensembles
    }

    /// Returns the member count. It cycles through 5, 3 and 7, so 1,000 ensembles have 5,000
    /// members.
    pub const fn size(self) -> u8 {
        [5, 3, 7][self.0 as usize % 3]
    }

    /// Returns the namespace. The full fleet has 20 ensembles in each.
    pub fn namespace(self) -> String {
        format!("team-{:02}", self.0 % 50)
    }

    pub fn name(self) -> String {
        format!("zk-{:04}", self.0)
    }

    pub const fn version(self) -> &'static str {
        ["3.9.4", "3.8.4", "3.9.4", "3.7.2"][self.0 as usize % 4]
    }

    pub const fn leader(self) -> u8 {
        (self.0 % self.size() as u16) as u8
    }

    /// Returns the first three octets of the members' addresses. The fourth is the ordinal.
    pub fn network(self) -> String {
        format!(
            "127.{}.{}",
            FIRST_NETWORK + self.0 / ENSEMBLES_PER_NETWORK,
            self.0 % ENSEMBLES_PER_NETWORK
        )
    }

    /// Returns the role of the unhealthy member, if any: 2% of ensembles have one that isn't
    /// serving, and 1% have one that lags.
    const fn unhealthy_role(self) -> Option<Role> {
        match self.0 % 100 {
            7 | 57 => Some(Role::NotServing),
            3 => Some(Role::Lagging),
            _ => None,
        }
    }

    pub const fn is_healthy(self) -> bool {
        self.unhealthy_role().is_none()
    }
}

/// The behaviour of a simulated member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Leader,
    Follower,
    Lagging,
    NotServing,
}

#[derive(Clone, Copy, Debug)]
pub struct Member {
    pub ensemble: Ensemble,
    pub ordinal: u8,
}

impl Member {
    pub fn from_address(address: Ipv4Addr) -> Option<Self> {
        let [127, network, index, ordinal] = address.octets() else { return None };
        let number = u16::from(network).checked_sub(FIRST_NETWORK)? * ENSEMBLES_PER_NETWORK
            + u16::from(index);
        let ensemble = Ensemble(number);
        (number < size().ensembles + size().ensembles_by_address && ordinal < ensemble.size())
            .then_some(Self { ensemble, ordinal })
    }

    pub fn role(self) -> Role {
        let leader = self.ensemble.leader();
        if self.ordinal == leader {
            return Role::Leader;
        }
        let is_after_leader = self.ordinal == (leader + 1) % self.ensemble.size();
        match self.ensemble.unhealthy_role() {
            Some(role) if is_after_leader => role,
            _ => Role::Follower,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fleet_has_5000_members() {
        assert_eq!(Ensemble::all().map(|ensemble| u32::from(ensemble.size())).sum::<u32>(), 5_000);
    }

    #[test]
    fn addresses_map_to_members_with_one_leader() {
        for ensemble in Ensemble::all() {
            let member = |ordinal: u8| {
                Member::from_address(format!("{}.{ordinal}", ensemble.network()).parse().unwrap())
                    .unwrap()
            };
            let roles: Vec<_> = (0..ensemble.size())
                .map(|ordinal| (member(ordinal).ensemble, member(ordinal).role()))
                .collect();
            assert!(roles.iter().all(|(parent, _)| *parent == ensemble));
            assert_eq!(roles.iter().filter(|(_, role)| *role == Role::Leader).count(), 1);
            assert_eq!(
                roles.iter().all(|(_, role)| matches!(role, Role::Leader | Role::Follower)),
                ensemble.is_healthy()
            );
        }
        assert!(Member::from_address(Ipv4Addr::LOCALHOST).is_none());
    }
}
