use crate::opensaola::publish::PackageUpdateMessages;

pub const UPDATE: PackageUpdateMessages = PackageUpdateMessages {
    breadcrumb: text!("Package", "软件包"),
    title: |name| message!("Package of {name}", "{name} 的软件包"),
    link: text!("Another package", "换软件包"),
    from: text!("Current", "现在使用"),
    to: text!("Enabled", "已启用"),
    requested: text!("Requested", "已请求的版本"),
    platform_message: text!("OpenSaola says", "OpenSaola 的说法"),
    detail: text!(
        "OpenSaola recreates its objects from the enabled package. If that changes the pod \
         template, the ZooKeeper operator restarts the members in its own order, without checking \
         quorum.",
        "OpenSaola 会按已启用的软件包重新生成它的对象。若成员的启动方式因此改变，ZooKeeper \
         Operator 会按自己的顺序重启它们，不等待法定人数。"
    ),
    revert_detail: text!(
        "Until the request is reverted, OpenSaola ignores all other changes to this ensemble. Its \
         members keep running.",
        "在撤回之前，OpenSaola 会忽略此集群的所有其他更改。成员照常服务。"
    ),
    submit: text!("Update to the enabled package", "改用已启用的软件包"),
    revert: text!("Revert", "撤回"),
    leave: text!("Back to the ensemble", "返回集群"),
};
