use super::super::publish::PackageUpdateMessages;

pub const UPDATE: PackageUpdateMessages = PackageUpdateMessages {
    breadcrumb: "Package",
    title: |name| format!("Package of {name}"),
    link: "Another package",
    from: "Current",
    to: "Enabled",
    requested: "Requested",
    platform_message: "OpenSaola says",
    detail: "OpenSaola recreates its objects from the enabled package. If that changes the pod template, the ZooKeeper operator restarts the members in its own order, without checking quorum.",
    revert_detail: "Until the request is reverted, OpenSaola ignores all other changes to this ensemble. Its members keep running.",
    submit: "Update to the enabled package",
    revert: "Revert",
    leave: "Back to the ensemble",
};
