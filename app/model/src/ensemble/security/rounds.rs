//! Splits a change of TLS and SASL into rounds of restarts, so that old and new members can always
//! form a quorum.

use std::cmp::Ordering;

use super::{Enforcement, Overlap, Security, SecurityState, Tls};

impl SecurityState {
    /// Returns the template of each round that leads to `target`, which must be
    /// [completed](Security::completed).
    ///
    /// An unfinished round is finished first only if the next one couldn't connect to the pods that
    /// it left behind.
    pub fn rounds_to(&self, target: &Security) -> Vec<Security> {
        // A single member has no peers, and each of its restarts is an outage.
        if self.pods.len() == 1 {
            return Vec::from_iter(
                self.all().any(|security| security != target).then(|| target.clone()),
            );
        }
        let mut rounds = Vec::new();
        let mut current = self.template.clone();
        while current != *target {
            current = current.next_round(target);
            rounds.push(current.clone());
        }
        let is_rolled_out = self.pods.values().all(|pod| *pod == self.template);
        if !is_rolled_out && !rounds.first().is_some_and(|first| self.can_restart_with(first)) {
            rounds.insert(0, self.template.clone());
        }
        rounds
    }

    /// Returns whether a member that restarts with `next` can connect to all the others.
    pub fn can_restart_with(&self, next: &Security) -> bool {
        self.pods.len() == 1 || self.all().all(|security| security.is_compatible(next))
    }
}

impl Security {
    /// Returns the configuration at which a change that passes through this one would end, if it
    /// was turning things on.
    #[must_use]
    pub fn completed(&self) -> Self {
        let mut completed = self.clone();
        if let Some(tls) = &mut completed.tls {
            tls.members = Enforcement::Required;
            tls.certificates.other = None;
        }
        if self.member_sasl != Enforcement::Off {
            completed.member_sasl = Enforcement::Required;
        }
        if let Some(newer) = self.super_user.other.filter(|other| *other > self.super_user.current)
        {
            completed.super_user = Overlap { current: newer, other: Some(self.super_user.current) };
        }
        completed
    }

    fn next_round(&self, target: &Self) -> Self {
        Self {
            tls: next_tls(self.tls.as_ref(), target.tls.as_ref()),
            member_sasl: self.member_sasl.towards(target.member_sasl),
            super_user: self.super_user.towards(&target.super_user),
            ..target.clone()
        }
    }

    fn is_compatible(&self, other: &Self) -> bool {
        let is_tls_compatible = match (&self.tls, &other.tls) {
            (Some(left), Some(right)) => left.certificates.is_compatible(&right.certificates),
            // The server list of a member without TLS may name the plaintext port, which the other
            // would then bind.
            _ => self.allows_plaintext() && other.allows_plaintext(),
        };
        is_tls_compatible
            && self.member_tls().is_compatible(other.member_tls())
            && self.member_sasl.is_compatible(other.member_sasl)
            && self.super_user.is_compatible(&other.super_user)
    }
}

fn next_tls(current: Option<&Tls>, target: Option<&Tls>) -> Option<Tls> {
    match (current, target) {
        (None, None) => None,
        (None, Some(target)) => {
            Some(Tls { members: Enforcement::Accepted, allows_plaintext: true, ..target.clone() })
        }
        (Some(current), None)
            if current.members == Enforcement::Accepted && current.allows_plaintext =>
        {
            None
        }
        (Some(current), None) => {
            let members = current.members.towards(Enforcement::Accepted);
            Some(Tls { members, allows_plaintext: true, ..current.clone() })
        }
        (Some(current), Some(target)) => Some(Tls {
            certificates: current.certificates.towards(&target.certificates),
            members: current.members.towards(target.members),
            allows_plaintext: target.allows_plaintext,
        }),
    }
}

impl Enforcement {
    fn towards(self, target: Self) -> Self {
        match (self.cmp(&target), self) {
            (Ordering::Equal, _) => self,
            (Ordering::Less, Self::Off) | (Ordering::Greater, Self::Used) => Self::Accepted,
            (Ordering::Less, Self::Accepted) | (Ordering::Greater, Self::Required) => Self::Used,
            (Ordering::Less, _) => Self::Required,
            (Ordering::Greater, _) => Self::Off,
        }
    }

    fn is_compatible(self, other: Self) -> bool {
        self.towards(other) == other
    }
}

impl<T: Clone + PartialEq> Overlap<T> {
    /// First accepts the target's credential, then uses it, and only then drops the old one.
    fn towards(&self, target: &Self) -> Self {
        if self.current == target.current {
            target.clone()
        } else if self.accepts(&target.current) {
            Self { current: target.current.clone(), other: Some(self.current.clone()) }
        } else {
            Self { current: self.current.clone(), other: Some(target.current.clone()) }
        }
    }

    fn is_compatible(&self, other: &Self) -> bool {
        self.accepts(&other.current) && other.accepts(&self.current)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;

    use super::{
        super::{CertificateSource, Generation},
        Enforcement::{Off, Required, Used},
        *,
    };

    fn with_tls(source: CertificateSource, allows_plaintext: bool) -> Security {
        Security {
            tls: Some(Tls {
                certificates: Overlap::only(source),
                members: Required,
                allows_plaintext,
            }),
            ..Security::default()
        }
    }

    fn state(template: &Security, pods: &[Security]) -> SecurityState {
        let pods = pods
            .iter()
            .enumerate()
            .map(|(ordinal, pod)| (format!("zk-{ordinal}"), pod.clone()))
            .collect();
        SecurityState { template: template.clone(), pods, is_unreadable: false }
    }

    /// Returns whether ZooKeeper accepts a connection between two members, stated without the code
    /// under test.
    fn connects(from: &Security, to: &Security) -> bool {
        let agree = |from: Enforcement, to: Enforcement| {
            if from >= Used { to != Off } else { to != Required }
        };
        let trusts = |verifier: &Security, peer: &Security| {
            verifier.trusted_sources().any(|ca| Some(ca) == peer.certificate_source())
        };
        let knows_password =
            to.super_user.all().any(|generation| *generation == from.super_user.current);
        agree(from.member_tls(), to.member_tls())
            && agree(from.member_sasl, to.member_sasl)
            && (from.member_tls() < Used || trusts(from, to) && trusts(to, from))
            && knows_password
            && (to.allows_plaintext() || from.tls.is_some())
    }

    /// Aborts at every restart, and continues from there to every target. Three members stand for
    /// any number.
    #[test]
    fn members_stay_connected_whatever_is_aborted_and_requested_next() {
        let secret = |name: &str| CertificateSource::Secret(name.into());
        let tls = [
            Security::default(),
            with_tls(secret("a"), true),
            with_tls(secret("b"), false),
            with_tls(secret("c"), true),
        ];
        let rotated = Overlap { current: Generation(2), other: Some(Generation(1)) };
        let passwords = [Overlap::default(), rotated, Overlap::only(Generation(2))];
        let with_sasl = |security: &Security| {
            [Off, Required].map(|member_sasl| Security { member_sasl, ..security.clone() })
        };
        let with_password = |super_user: &Overlap<Generation>| {
            [Off, Required].map(|member_sasl| Security {
                member_sasl,
                super_user: super_user.clone(),
                ..Security::default()
            })
        };
        // The product of all three has too many states for a unit test.
        for targets in [
            tls.to_vec(),
            tls[..2].iter().flat_map(with_sasl).collect(),
            passwords.iter().flat_map(with_password).collect(),
        ] {
            let start = (Security::default(), [(); 3].map(|()| Security::default()));
            let mut seen = HashSet::from([start.clone()]);
            let mut queue = vec![start];
            while let Some((template, pods)) = queue.pop() {
                for target in &targets {
                    let mut pods = pods.clone();
                    let mut last = template.clone();
                    for round in state(&template, &pods).rounds_to(target) {
                        assert!(
                            state(&last, &pods).can_restart_with(&round),
                            "the engine would refuse {round:?}"
                        );
                        for restarted in 0..=pods.len() {
                            pods[..restarted].fill(round.clone());
                            assert!(
                                pods.iter().all(|from| pods.iter().all(|to| connects(from, to))),
                                "{pods:#?}"
                            );
                            // The pod in the middle adds no pair that the other two lack, unless
                            // all three differ.
                            if restarted != 2 && seen.insert((round.clone(), pods.clone())) {
                                queue.push((round.clone(), pods.clone()));
                            }
                        }
                        last = round;
                    }
                    assert!(last == *target && pods.iter().all(|pod| pod == target));
                }
            }
            assert!(seen.len() > 100, "only {} states", seen.len());
        }
    }

    #[test]
    fn changes_take_as_few_rounds_as_they_need() {
        let plain = Security::default();
        let tls = with_tls(CertificateSource::Menagerie, true);
        let users =
            Security { users: [("app".into(), Overlap::default())].into(), ..plain.clone() };
        for (from, to, members, rounds) in [
            (&plain, plain.clone(), 3, 0),
            (&plain, users.clone(), 3, 1),
            (
                &plain,
                Security { member_sasl: Required, users: users.users.clone(), ..tls.clone() },
                3,
                3,
            ),
            (&tls, with_tls(CertificateSource::Menagerie, false), 3, 1),
            (&tls, with_tls(CertificateSource::Issuer("corp".into()), true), 3, 3),
            (&tls, plain.clone(), 3, 3),
            (&plain, tls.clone(), 1, 1),
        ] {
            assert_eq!(
                state(from, &vec![from.clone(); members]).rounds_to(&to).len(),
                rounds,
                "{from:?} to {to:?}"
            );
        }
    }

    #[test]
    fn half_closed_plaintext_port_reopens_without_closing_further() {
        let [open, closed] = [true, false]
            .map(|allows_plaintext| with_tls(CertificateSource::Menagerie, allows_plaintext));
        assert_eq!(
            state(&closed, &[closed.clone(), open.clone(), open.clone()]).rounds_to(&open),
            [open]
        );
    }
}
