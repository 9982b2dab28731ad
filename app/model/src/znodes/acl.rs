//! ACL entries in the notation of zkCli: `digest:ann:hash:cdrwa`.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use super::ZnodePath;

/// One entry of an ACL.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Acl {
    /// world, auth, digest, ip, sasl or x509.
    pub scheme: String,
    /// The identity. Digests are masked before they are shown to users.
    pub id: String,
    pub read: bool,
    pub write: bool,
    pub create: bool,
    pub delete: bool,
    pub admin: bool,
}

/// A permission that an ACL grants. Those to create and delete are the parent's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AclPermission {
    #[default]
    Read,
    Write,
    Create,
    Delete,
    Admin,
}

impl AclPermission {
    pub const fn is_read(&self) -> bool {
        matches!(self, Self::Read)
    }

    /// Returns the znode whose ACL must grant this permission for a request to `path`.
    pub fn checked_at(self, path: &ZnodePath) -> ZnodePath {
        match (self, path.parent()) {
            (Self::Create | Self::Delete, Some(parent)) => parent,
            _ => path.clone(),
        }
    }
}

/// A malformed ACL entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ParseAclError;

/// The placeholder for a masked digest.
const MASK: &str = ":x";
/// Sizes of SHA-1, the default, and of the stronger hashes that
/// `DigestAuthenticationProvider.digestAlg` can name.
const HASH_BYTES: [usize; 5] = [20, 28, 32, 48, 64];

impl Acl {
    /// Masks the digest, from which the password could be brute-forced. ZooKeeper does the same for
    /// readers without ADMIN.
    #[must_use]
    pub fn masked(mut self) -> Self {
        if self.scheme == "digest"
            && let Some((user, _)) = self.id.split_once(':')
        {
            self.id = format!("{user}{MASK}");
        }
        self
    }

    pub fn is_masked(&self) -> bool {
        self.scheme == "digest" && self.id.find(':').is_some_and(|colon| &self.id[colon..] == MASK)
    }

    /// Returns whether this digest entry holds something other than a hash, usually a password. No
    /// client can ever match it.
    pub fn has_invalid_digest(&self) -> bool {
        self.scheme == "digest"
            && !self.is_masked()
            && !self.id.split_once(':').is_some_and(|(_, hash)| is_hash(hash))
    }

    /// Returns whether an entry has a password in place of a digest, and no valid entry has the
    /// right to repair that.
    pub fn is_administered_by_password(acl: &[Self]) -> bool {
        acl.iter().any(Self::has_invalid_digest)
            && acl.iter().all(|entry| !entry.admin || entry.has_invalid_digest())
    }
}

fn is_hash(text: &str) -> bool {
    let digits = text.trim_end_matches('=');
    let is_base64 = text.len().is_multiple_of(4)
        && digits.bytes().all(|c| c.is_ascii_alphanumeric() || b"+/".contains(&c));
    // A generated password such as that of `openssl rand -hex 32`. No real hash has only these
    // characters.
    let is_hex = digits.bytes().all(|c| c.is_ascii_hexdigit());
    is_base64 && !is_hex && HASH_BYTES.contains(&(digits.len() * 3 / 4))
}

impl fmt::Display for Acl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}:", self.scheme, self.id)?;
        let granted = [
            (self.create, "c"),
            (self.delete, "d"),
            (self.read, "r"),
            (self.write, "w"),
            (self.admin, "a"),
        ];
        granted
            .into_iter()
            .filter(|(granted, _)| *granted)
            .try_for_each(|(_, letter)| f.write_str(letter))
    }
}

impl FromStr for Acl {
    type Err = ParseAclError;

    fn from_str(text: &str) -> Result<Self, ParseAclError> {
        let (scheme, rest) = text.split_once(':').ok_or(ParseAclError)?;
        let (id, letters) = rest.rsplit_once(':').ok_or(ParseAclError)?;
        let is_valid = letters.chars().all(|letter| "cdrwa".contains(letter));
        if scheme.is_empty() || !is_valid || (id.is_empty() && scheme == "world") {
            return Err(ParseAclError);
        }
        Ok(Self {
            scheme: scheme.to_owned(),
            id: id.to_owned(),
            read: letters.contains('r'),
            write: letters.contains('w'),
            create: letters.contains('c'),
            delete: letters.contains('d'),
            admin: letters.contains('a'),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entry_round_trips_through_text() {
        for text in [
            "world:anyone:cdrwa",
            "digest:ann:xQJmxLMiHGwaqBvst5y6rkB6HQs=:rw",
            "auth::cdrwa",
            "ip:10.0.0.0/8:r",
            "x509:CN=a:b:r",
            "world:anyone:",
        ] {
            assert_eq!(text.parse::<Acl>().unwrap().to_string(), text);
        }
        for text in ["", "world", "world:anyone", "world:anyone:x", ":anyone:r", "world::r"] {
            assert_eq!(text.parse::<Acl>(), Err(ParseAclError), "{text}");
        }
    }

    #[test]
    fn only_digests_are_masked() {
        let masked = |text: &str| text.parse::<Acl>().unwrap().masked();
        assert_eq!(
            masked("digest:ann:xQJmxLMiHGwaqBvst5y6rkB6HQs=:r").to_string(),
            "digest:ann:x:r"
        );
        assert!(masked("digest:ann:abc:r").is_masked() && !masked("ip:10.0.0.0/8:r").is_masked());
    }
}
