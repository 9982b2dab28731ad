pub(super) mod no_access;
use menagerie_model::clusters::{ConnectionError, MAX_CLUSTERS};

use crate::clusters::ClusterMessages;

pub const CLUSTERS: ClusterMessages = ClusterMessages {
    title: text!("Kubernetes clusters", "Kubernetes 集群"),
    name: text!("Name", "名称"),
    state: text!("State", "状态"),
    server: text!("API server address", "API 服务器地址"),
    namespace: text!("Namespace", "命名空间"),
    namespace_hint: text!("Optional: watch only this one", "可选：只监视此命名空间"),
    all_namespaces: text!("all", "全部"),
    settings: text!("Settings", "设置"),
    from_file: text!("Configuration file, read-only", "来自配置文件，只读"),
    overridden: text!(
        "Unused: the configuration file has this name",
        "未使用：配置文件中已有同名 Kubernetes 集群"
    ),
    connected: text!("Connected", "已连接"),
    connecting: text!("Access checked; connecting", "访问检查已通过，正在连接"),
    add: text!("Add a cluster", "添加 Kubernetes 集群"),
    edit: text!("Edit", "编辑"),
    step_manifest: text!(
        "1. Download a manifest. It creates the service account menagerie, its roles for all \
         namespaces, and a token.",
        "1. 下载清单。它会创建服务账号 menagerie、适用于所有命名空间的角色和一个令牌。"
    ),
    manifest: text!("To view and change ensembles", "用于查看和变更"),
    manifest_read_only: text!("To view only", "仅用于查看"),
    step_commands: text!(
        "2. Apply it in that cluster, and print the address, the CA certificate and the token.",
        "2. 在目标 Kubernetes 集群中应用清单，并输出地址、CA 证书和令牌。"
    ),
    commands: text!("Commands", "命令"),
    step_paste: text!("3. Paste them as they were printed.", "3. 将输出原样粘贴到下方。"),
    authority: text!("CA certificate", "CA 证书"),
    authority_hint: text!(
        "PEM or base64. Leave it empty if a public authority signed the server's certificate.",
        "PEM 或 base64。如果服务器证书由公共 CA 签发，可留空。"
    ),
    token: text!("Token", "令牌"),
    token_hint: text!("Stored encrypted and never shown again.", "加密保存，之后不再显示。"),
    token_keep_hint: text!(
        "Leave it empty to keep the stored token. A new address or CA certificate needs it again.",
        "留空则保留已保存的令牌。更改地址或 CA 证书时需要重新输入。"
    ),
    save: text!("Check access and save", "检查访问并保存"),
    remove: text!("Remove the cluster", "移除此 Kubernetes 集群"),
    remove_detail: text!(
        "Its ensembles keep running, without alerts or backups. Roles and policies stay with the \
         cluster's name. To revoke the token, delete the Secret menagerie-token in that cluster.",
        "其中的 ZooKeeper 集群会继续运行，但不再有告警和备份。角色和策略仍保留在此名称下。\
         如需吊销令牌，请在该 Kubernetes 集群中删除 Secret menagerie-token。"
    ),
    no_key: text!("Tokens can't be stored.", "无法保存令牌。"),
    no_key_detail: text!(
        "Set encryption_key_file in Menagerie's configuration.",
        "请在 Menagerie 的配置中设置 encryption_key_file。"
    ),
    error: |error| match error {
        ConnectionError::InConfigurationFile => message!(
            "The configuration file has a cluster of this name. Change it in that file.",
            "配置文件中已有同名 Kubernetes 集群，请在该文件中修改。"
        ),
        ConnectionError::Exists => message!(
            "A cluster of this name exists. Edit it, or choose another name.",
            "已有同名 Kubernetes 集群。请编辑该 Kubernetes 集群，或换一个名称。"
        ),
        ConnectionError::TooMany => message!(
            "At most {MAX_CLUSTERS} clusters can be added. Remove one first.",
            "最多可添加 {MAX_CLUSTERS} 个 Kubernetes 集群，请先移除一个。"
        ),
        ConnectionError::InUse => message!(
            "It has an open operation or an approved request. Until those end, only its token and \
             CA certificate can be changed.",
            "它还有未结束的操作或已批准的申请。在这些结束之前，只能更改令牌和 CA 证书。"
        ),
        ConnectionError::NotHttps => message!(
            "Enter an https URL without user, query or fragment, such as https://k8s.example:6443.",
            "请输入不含用户、查询参数和片段的 https 地址，例如 https://k8s.example:6443。"
        ),
        ConnectionError::NotCertificates => message!(
            "Paste whole certificates as PEM or base64, up to 32 KiB, instead of a file name.",
            "请粘贴完整的证书（PEM 或 base64，最大 32 KiB），而不是文件名。"
        ),
        ConnectionError::NotAToken => {
            message!(
                "Paste only the token: one word of ASCII, up to 8 KiB.",
                "请只粘贴令牌本身：不含空白的 ASCII 字符，最大 8 KiB。"
            )
        }
        ConnectionError::TokenNeededAgain => message!(
            "Enter it again, because the address, the CA certificate or the encryption key has \
             changed.",
            "地址、CA 证书或加密密钥已更改，请重新输入。"
        ),
        ConnectionError::Unreachable => message!(
            "Menagerie got no response over TLS. Check the host, the port and the firewall.",
            "Menagerie 未能通过 TLS 得到响应。请检查主机、端口和防火墙。"
        ),
        ConnectionError::UntrustedCertificate => message!(
            "The server's certificate has another issuer, names another host or has expired.",
            "服务器证书由其他 CA 签发、与主机名不符或已过期。"
        ),
        ConnectionError::NotKubernetes => message!(
            "The response isn't that of a working Kubernetes API server. Check the port and the \
             path.",
            "响应并非来自正常工作的 Kubernetes API 服务器。请检查端口和路径。"
        ),
        ConnectionError::TokenRefused => message!(
            "The API server refuses it. It may have expired or belong to another cluster.",
            "API 服务器拒绝了此令牌。它可能已过期，或属于其他 Kubernetes 集群。"
        ),
        ConnectionError::Forbidden(permission) => {
            message!(
                "It lacks the permission {permission}. Apply the manifest, or enter the namespace \
                 that it is limited to.",
                "它缺少权限 {permission}。请应用清单，或填写它所限定的命名空间。"
            )
        }
    },
};
