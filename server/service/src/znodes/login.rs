//! Turns a user and a password into an ACL entry.

use menagerie_core::error::Result;
use menagerie_model::{
    form_field::{Field, FieldError},
    znodes::{Acl, change::ZnodeInputError},
};
use menagerie_zookeeper::identity::digest_id;
use secrecy::{ExposeSecret, SecretString};

use crate::input::invalid;

/// A digest entry as a form takes it. It is kept apart from the form, so that the password can't
/// return to a page.
#[derive(Default)]
pub struct AclLogin {
    pub user: String,
    pub password: SecretString,
    /// Letters of `cdrwa`.
    pub permissions: String,
}

impl AclLogin {
    /// Returns `None` if neither a user nor a password was entered.
    pub fn to_entry(&self) -> Result<Option<Acl>> {
        let rejected = || invalid(Field::Acl, FieldError::Znode(ZnodeInputError::BadLogin));
        let user = self.user.trim();
        match (user.is_empty(), self.password.expose_secret().is_empty()) {
            (true, true) => return Ok(None),
            (false, false) if !user.contains(|c: char| c == ':' || c.is_control()) => {}
            _ => return Err(rejected()),
        }
        let entry: Acl =
            format!("digest:user:{}", self.permissions).parse().map_err(|_| rejected())?;
        Ok(Some(Acl { id: digest_id(user, &self.password), ..entry }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn login_gives_the_digest_that_zookeeper_computes() {
        for (user, password, expected) in [
            (" super ", "admin", Ok(Some("digest:super:xQJmxLMiHGwaqBvst5y6rkB6HQs=:rw"))),
            ("", "", Ok(None)),
            ("ann", "", Err(())),
            ("", "admin", Err(())),
            ("a:b", "admin", Err(())),
            ("a\nworld", "admin", Err(())),
        ] {
            let entry =
                AclLogin { user: user.into(), password: password.into(), permissions: "rw".into() }
                    .to_entry();
            assert_eq!(
                entry.map(|entry| entry.map(|entry| entry.to_string())).map_err(drop),
                expected.map(|text| text.map(String::from))
            );
        }
    }
}
