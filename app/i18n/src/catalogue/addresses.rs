//! Messages about the ensembles outside Kubernetes.

use menagerie_model::addresses::{AddressError, MAX_HOSTS};

use crate::addresses::AddressMessages;

pub const ADDRESSES: AddressMessages = AddressMessages {
    title: text!("Ensembles by address", "按地址接入的集群"),
    intro: text!(
        "Add a ZooKeeper that runs outside Kubernetes, such as on virtual machines or as a cloud \
         service. Menagerie monitors it, and lets you browse and back up its znodes.",
        "添加运行在 Kubernetes 之外的 ZooKeeper，例如虚拟机或云服务上的集群。Menagerie 会监控它，\
         你也可以浏览和备份它的 znode。"
    ),
    ensemble: text!("Ensemble", "集群"),
    health: text!("Health", "健康状态"),
    searching: text!("Looking for its members", "正在查找成员"),
    from_flag: text!("From --zookeeper", "来自 --zookeeper"),
    credentials: text!("Credentials", "凭据"),
    edit: text!("Edit", "编辑"),
    add: text!("Add an ensemble", "添加集群"),
    name: text!("Name", "名称"),
    group: text!("Group", "分组"),
    group_hint: text!(
        "Roles and policies can apply to a group, as to a namespace",
        "角色和策略可以作用于分组，如同作用于命名空间"
    ),
    connect_string: text!("Connect string", "连接字符串"),
    connect_string_hint: text!(
        "As your clients have it. One server is enough from ZooKeeper 3.5 on.",
        "与客户端使用的相同。ZooKeeper 3.5 及以上版本只需填写一台服务器。"
    ),
    admin_port: text!("AdminServer port", "AdminServer 端口"),
    admin_port_hint: text!(
        "Optional, usually 8080. It shows clients and figures where four-letter commands are \
         closed.",
        "可选，通常为 8080。四字命令关闭时，可通过它获取客户端和指标。"
    ),
    tls: text!("These ports use TLS", "这些端口使用 TLS"),
    credentials_hint: text!(
        "If it needs a certificate, a digest password or a SASL login, add that next under \
         Credentials in its row.",
        "如果它需要证书、digest 密码或 SASL 登录，请随后在它所在行的“凭据”中添加。"
    ),
    change_hint: text!(
        "Undo, backups, bookmarks and credentials follow if the new address is proven to serve the \
         same tree. Otherwise you are asked.",
        "如果能证实新地址提供的是同一棵树，撤销记录、备份、书签和凭据会随之保留；否则会先询问你。"
    ),
    same_tree: text!(
        "It is the same tree. Keep its undo, backups and bookmarks, and send its stored passwords \
         to the new address.",
        "这是同一棵树。保留其撤销记录、备份和书签，并把已保存的密码发送到新地址。"
    ),
    new_tree: text!(
        "It is another tree. Undo and bookmarks end, the backups stay with the earlier tree, and \
         credentials need a new confirmation.",
        "这是另一棵树。撤销记录和书签不再可用，备份仍属于原来的树，凭据需要重新确认。"
    ),
    save: text!("Save", "保存"),
    remove: text!("Remove from Menagerie", "从 Menagerie 中移除"),
    remove_detail: text!(
        "Its servers and data aren't touched. Its backups and history stay.",
        "其服务器和数据不受影响，备份和历史记录也会保留。"
    ),
    allowed: text!("Allowed addresses", "允许的地址"),
    allowed_note: text!(
        "also for the members that an ensemble reports",
        "同样适用于集群自己报告的成员"
    ),
    no_allowed: text!(
        "None yet, so Menagerie contacts no server outside Kubernetes.",
        "还没有，因此 Menagerie 不会连接 Kubernetes 之外的任何服务器。"
    ),
    pattern: text!("Host or subnet", "主机或子网"),
    pattern_hint: text!(
        "zk1.example.com, *.example.com:2181, 10.0.0.7 or 10.0.0.0/24",
        "zk1.example.com、*.example.com:2181、10.0.0.7 或 10.0.0.0/24"
    ),
    allow: text!("Allow", "允许"),
};

pub fn error(error: &AddressError) -> String {
    match error {
        AddressError::NoHost => {
            message!(
                "Name at least one server, such as zk1.example.com:2181.",
                "请至少填写一台服务器，例如 zk1.example.com:2181。"
            )
        }
        AddressError::HasLogin => {
            message!(
                "Leave out the user and password, and add them as a credential.",
                "请去掉用户名和密码，改为添加凭据。"
            )
        }
        AddressError::NotAHost(host) => {
            message!("{host} is not a host name or an IP address.", "{host} 不是主机名或 IP 地址。")
        }
        AddressError::NotAPort(port) => message!(
            "“{port}” is not a port from 1 to 65535.",
            "“{port}”不是 1 到 65535 之间的端口。"
        ),
        AddressError::BadChroot => message!(
            "Write it as host:port,host:port/chroot. The chroot is optional, and has no spaces or \
             commas.",
            "请按 host:port,host:port/chroot 的格式填写。chroot 可省略，且不能包含空格或逗号。"
        ),
        AddressError::TooManyHosts => {
            message!("Name at most {MAX_HOSTS} servers.", "最多填写 {MAX_HOSTS} 台服务器。")
        }
        AddressError::Unresolved(host) => {
            message!(
                "{host} doesn't resolve where Menagerie runs.",
                "在 Menagerie 所在的网络中无法解析 {host}。"
            )
        }
        AddressError::NotAllowed(address) => {
            message!(
                "{address} is not among the allowed addresses. Allow it first.",
                "{address} 不在允许的地址中，请先允许它。"
            )
        }
        AddressError::NotAPattern => message!(
            "Enter a name, *. and a domain, or an IP address, each with an optional port. Or enter \
             a subnet.",
            "请输入主机名、*. 加域名或 IP 地址，均可带端口；也可以输入子网。"
        ),
        AddressError::Forbidden => {
            message!(
                "Link-local, multicast and metadata addresses can't be allowed.",
                "不能允许链路本地、组播和元数据服务地址。"
            )
        }
        AddressError::UnprovenTree => message!(
            "This address isn't proven to lead to the same tree, or it gives up TLS. Say whether \
             the tree is the same or new; the command has --same-tree and --new-tree, and REST has \
             sameTree.",
            "无法证实此地址指向同一棵树，或者它不再使用 TLS。请说明它是同一棵树还是新的树；\
             命令行使用 --same-tree 或 --new-tree，REST 使用 sameTree。"
        ),
        AddressError::Exists => {
            message!("This group has an ensemble of that name already.", "此分组中已有同名集群。")
        }
    }
}
