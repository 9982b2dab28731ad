//! Reads the members' start-up configuration: whether Menagerie generated it, and what its
//! environment variables set.

use k8s_openapi::{api::apps::v1::StatefulSet, apimachinery::pkg::apis::meta::v1::ObjectMeta};
use menagerie_model::{
    MyId,
    ensemble::{driver::ScalingMethod, member::PeerType, security::SUPER_USER},
};

use super::Container;
use crate::{mark, security};

/// Returns `Menagerie` if Menagerie created the object with a supported bundle version.
pub(super) fn scaling(meta: &ObjectMeta) -> ScalingMethod {
    if mark::is_managed(meta) { ScalingMethod::Menagerie } else { ScalingMethod::Other }
}

/// Returns the Secret with the super-user's current password, which every member accepts.
pub(super) fn super_secret(set: &StatefulSet) -> Option<String> {
    if !mark::is_managed(&set.metadata) {
        return None;
    }
    let name = set.metadata.name.as_deref()?;
    let security =
        security::from_metadata(set.spec.as_ref().and_then(|spec| spec.template.metadata.as_ref()))
            .unwrap_or_default();
    Some(security.super_user.current.secret(name, SUPER_USER))
}

/// Returns a variable's literal value, or `None` if it is unset or uses `valueFrom`.
pub(super) fn variable<'a>(container: &'a Container, name: &str) -> Option<&'a str> {
    container
        .env
        .iter()
        .flatten()
        .find(|variable| variable.name == name)
        .and_then(|variable| variable.value.as_deref())
}

/// Returns the ordinal plus `MYID_OFFSET`, which defaults to one as in every supported chart and
/// operator. Returns `None` if that is too large.
pub(super) fn myid(container: Option<&Container>, ordinal: u16) -> Option<MyId> {
    let offset = container
        .and_then(|c| variable(c, "MYID_OFFSET"))
        .and_then(|text| text.trim().parse::<u16>().ok())
        .unwrap_or(1);
    ordinal.checked_add(offset)
}

/// Looks for `server.N=…:observer` in the variables and the command, if the member list is visible
/// there.
pub(super) fn peer_type(container: Option<&Container>, myid: MyId) -> PeerType {
    let lists = |c: &Container| -> Vec<String> {
        let variables = ["ZOO_SERVERS", "ZOOKEEPER_SERVERS"]
            .into_iter()
            .filter_map(|name| variable(c, name).map(str::to_owned));
        variables.chain(c.command.iter().chain(&c.args).flatten().cloned()).collect()
    };
    let key = format!("server.{myid}=");
    let lists_as_observer = |text: &String| {
        text.split([' ', '\n', ',', '"']).any(|word| {
            word.strip_prefix(&key).is_some_and(|rest| {
                rest.split(';').next().is_some_and(|r| r.ends_with(":observer"))
            })
        })
    };
    if container.is_some_and(|c| lists(c).iter().any(lists_as_observer)) {
        PeerType::Observer
    } else {
        PeerType::Participant
    }
}
