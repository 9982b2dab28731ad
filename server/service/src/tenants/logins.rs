//! The spare logins of a shared ensemble. They are ordinary SASL users, which a change of its
//! security adds and removes.
//!
//! Their names can't be guessed. So no existing user is ever handed out, and a name doesn't tell
//! how many tenants came before.

use std::collections::HashSet;

use menagerie_model::{
    EnsembleName,
    actions::security::{MAX_USERS, SecurityChange},
    ensemble::security::SecurityState,
    tenants::{CHROOT_DIGITS, USER_DIGITS, USER_PREFIX, default_chroot, is_tenant_user},
    znodes::ZnodePath,
};
use menagerie_store::StoredSharing;
use sha2::{Digest, Sha256};

fn user_name(stored: &StoredSharing, number: u32) -> String {
    let hash =
        Sha256::new().chain_update(stored.login_salt).chain_update(number.to_be_bytes()).finalize();
    format!("{USER_PREFIX}{}", &hex::encode(hash)[..USER_DIGITS])
}

/// Returns the chroot for the next tenant. It can't be guessed either, and it stays the same from a
/// plan to its confirmation.
pub fn next_chroot(stored: &StoredSharing, name: &EnsembleName) -> ZnodePath {
    let hash = Sha256::new()
        .chain_update(stored.login_salt)
        .chain_update(stored.next_login.to_be_bytes())
        .chain_update(name.to_string());
    default_chroot(name, &hex::encode(hash.finalize())[..CHROOT_DIGITS])
}

/// Returns the unused logins that every member accepts, with their numbers.
pub fn ready(stored: &StoredSharing, security: &SecurityState) -> Vec<(u32, String)> {
    let unused = (stored.next_login..)
        .take(MAX_USERS.into())
        .map(|number| (number, user_name(stored, number)));
    unused.filter(|(_, user)| security.usable_password(user).is_some()).collect()
}

/// Returns the change that removes the logins of deleted tenants, and adds spare ones as far as
/// there is room. While the members don't keep tenants apart, it requires SASL, which makes them do
/// so.
///
/// `in_use` must have been read after `stored`, or it could lack the newest tenant.
pub fn refill(
    stored: &StoredSharing,
    security: &SecurityState,
    in_use: &HashSet<&str>,
) -> Option<SecurityChange> {
    let users = &security.template.users;
    let used_up = (0..stored.next_login).map(|number| user_name(stored, number));
    let remove_users: Vec<String> = used_up
        .filter(|user| users.contains_key(user) && !in_use.contains(user.as_str()))
        .collect();
    let room = (usize::from(MAX_USERS) + remove_users.len()).saturating_sub(users.len());
    let wanted =
        if stored.sharing.teams.is_empty() { 0 } else { stored.sharing.spare_logins.into() };
    let spare = (stored.next_login..).take(wanted).map(|number| user_name(stored, number));
    let add_users: Vec<String> =
        spare.filter(|user| !users.contains_key(user)).take(room).collect();
    let has_logins = !add_users.is_empty()
        || users.keys().any(|user| is_tenant_user(user) && !remove_users.contains(user));
    let requires_sasl = if has_logins && !security.is_shared() { Some(true) } else { None };
    let change =
        SecurityChange { requires_sasl, add_users, remove_users, ..SecurityChange::default() };
    if change == SecurityChange::default() { None } else { Some(change) }
}

#[cfg(test)]
mod tests {
    use menagerie_model::ensemble::security::Security;
    use menagerie_view::tenants::SharingForm;

    use super::*;

    fn shared(next_login: u32) -> StoredSharing {
        let form = SharingForm {
            teams: "shop".into(),
            spare_logins: "2".into(),
            ..SharingForm::default()
        };
        let host = EnsembleName::new("alpha", "platform", "zk");
        StoredSharing {
            host,
            host_uid: "u".into(),
            sharing: form.to_sharing("alpha").unwrap(),
            login_salt: uuid::Uuid::nil(),
            next_login,
        }
    }

    fn with_users(users: impl IntoIterator<Item = String>) -> SecurityState {
        let template = Security {
            users: users.into_iter().map(|user| (user, Default::default())).collect(),
            ..Security::default()
        };
        SecurityState {
            pods: [("zk-0".to_owned(), template.clone())].into(),
            template,
            is_unreadable: false,
        }
    }

    #[test]
    fn refill_replaces_only_the_logins_of_deleted_tenants() {
        let stored = shared(2);
        let [deleted, live, spare, new] = [0, 1, 2, 3].map(|number| user_name(&stored, number));
        let security =
            with_users([deleted.clone(), live.clone(), spare, "tenant-0000000000".into()]);
        let change = refill(&stored, &security, &[live.as_str()].into()).unwrap();
        assert!(is_tenant_user(&new));
        assert_eq!((change.add_users, change.remove_users), (vec![new], vec![deleted]));
    }

    #[test]
    fn refill_stays_within_the_limit_on_users() {
        let security = with_users((1..MAX_USERS).map(|number| format!("app-{number}")));
        assert_eq!(refill(&shared(0), &security, &HashSet::new()).unwrap().add_users.len(), 1);
    }

    #[test]
    fn login_is_ready_once_every_member_has_it() {
        let stored = shared(1);
        let mut security = with_users([0, 1].map(|number| user_name(&stored, number)));
        assert_eq!(ready(&stored, &security), [(1, user_name(&stored, 1))]);
        security.pods.insert("zk-1".into(), Security::default());
        assert_eq!(ready(&stored, &security), []);
    }
}
