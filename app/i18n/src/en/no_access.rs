//! Why there is no way to a cluster: in English the reasons speak for themselves, as they do in the log.

use menagerie_model::kubernetes::no_access::NoAccess;

pub fn no_access(reason: &NoAccess) -> String {
    reason.to_string()
}
