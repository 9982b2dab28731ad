//! The ACLs that lock every client out of a chroot while it is saved.
//!
//! A frozen ACL keeps each entry, encoded as a SASL user that can't exist. So a backup gets the
//! real ACLs, and a thaw needs no record.

use crate::znodes::Acl;

/// No user's name can have an underscore.
const FROZEN_PREFIX: &str = "frozen_";

/// Returns an ACL that admits nobody, and from which [`thaw_acl`] gets this one back.
pub fn freeze_acl(acl: Vec<Acl>) -> Vec<Acl> {
    let freeze = |entry: Acl| {
        let id =
            format!("{FROZEN_PREFIX}{}", hex::encode(format!("{}:{}", entry.scheme, entry.id)));
        Acl { scheme: "sasl".into(), id, ..entry }
    };
    thaw_acl(acl).into_iter().map(freeze).collect()
}

/// Returns the ACL that a frozen one stands for, and any other as it is.
pub fn thaw_acl(acl: Vec<Acl>) -> Vec<Acl> {
    acl.into_iter().map(|entry| thaw_entry(&entry).unwrap_or(entry)).collect()
}

pub fn is_frozen(entry: &Acl) -> bool {
    thaw_entry(entry).is_some()
}

fn thaw_entry(entry: &Acl) -> Option<Acl> {
    if entry.scheme != "sasl" {
        return None;
    }
    let digits = entry.id.strip_prefix(FROZEN_PREFIX)?;
    let Ok(Ok(text)) = hex::decode(digits).map(String::from_utf8) else { return None };
    // No stored ACL has `auth`. In one that a tenant has forged, it would become the hashes of the
    // super-user's session.
    let (scheme, id) = text.split_once(':').filter(|(scheme, _)| *scheme != "auth")?;
    Some(Acl { scheme: scheme.into(), id: id.into(), ..entry.clone() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frozen_acl_admits_nobody_and_thaws_to_the_original() {
        let entries = [
            "world:anyone:r",
            "digest:ann:aGFzaA==:cdrwa",
            "ip:fd00::/8:rw",
            "sasl:app@EXAMPLE.COM:a",
        ];
        let acl: Vec<Acl> = entries.iter().map(|entry| entry.parse().unwrap()).collect();
        let frozen = freeze_acl(acl.clone());
        assert!(
            frozen.iter().all(|entry| entry.scheme == "sasl" && entry.id.starts_with("frozen_")),
            "{frozen:?}"
        );
        assert_eq!(freeze_acl(frozen.clone()), frozen);
        assert_eq!(thaw_acl(frozen), acl);
    }

    #[test]
    fn forged_entry_never_thaws_to_auth() {
        let forged: Acl = format!("sasl:frozen_{}:cdrwa", hex::encode("auth:")).parse().unwrap();
        assert_eq!(thaw_entry(&forged), None);
    }
}
