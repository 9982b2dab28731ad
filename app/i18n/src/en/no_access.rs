//! English messages for why a cluster is inaccessible. They reuse the `Display` text that is also logged.

use menagerie_model::kubernetes::no_access::NoAccess;

pub fn no_access(reason: &NoAccess) -> String {
    reason.to_string()
}
