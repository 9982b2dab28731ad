use super::super::publish::UpdateWords;

pub const UPDATE: UpdateWords = UpdateWords {
    crumb: "Package",
    title: |name| format!("Package of {name}"),
    link: "Another package",
    from: "Current",
    to: "Enabled",
    asked: "Requested",
    said: "OpenSaola says",
    means: "OpenSaola recreates its objects from the enabled package. If that changes the pod template, the ZooKeeper operator restarts the members in its own order, without checking quorum.",
    back_means: "Until the request is reverted, OpenSaola ignores all other changes to this ensemble. Its members keep running.",
    submit: "Update to the enabled package",
    back: "Revert",
    leave: "Back to the ensemble",
};
