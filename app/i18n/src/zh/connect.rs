use menagerie_view::ensemble::connect::Authentication;

use super::super::connect::ConnectMessages;

pub const CONNECT: ConnectMessages = ConnectMessages {
    title: "连接",
    connect_string: "连接字符串",
    inside: |cluster| format!("供 Kubernetes 集群 {cluster} 内的客户端使用。"),
    no_address: "Menagerie 未找到指向客户端端口的 Service。请创建一个，或按示例使用端口转发。",
    members: "全部成员",
    members_hint: "使用此列表时，客户端自行选择成员。扩缩容后需要更新。",
    forward: "从本机连接",
    forward_hint: "在对应的 kubectl 上下文中运行，然后连接 localhost:2181。",
    forward_tls_hint: "在对应的 kubectl 上下文中运行。将成员证书中的主机名映射到 127.0.0.1，再连接该主机名的 2181 端口。",
    no_member: "有成员提供服务后，将显示端口转发命令。",
    tls_required: "此集群只接受 TLS。示例从 ca.pem 读取 CA 证书，从 client.pem 读取你的私钥和证书。如果不要求客户端证书，请删除该设置。",
    tls_optional: |port| format!("以下地址不加密。Pod 还声明了 TLS 端口 {port}。"),
    own_tls: |allows_plaintext| match allows_plaintext {
        true => "以下地址使用 TLS。明文端口 2181 也保持开放，供尚未迁移的客户端使用。",
        false => "此集群只接受 TLS。",
    },
    ca: "CA 证书",
    ca_hint: "示例从 ca.pem 读取该证书。客户端无需自己的证书。",
    secrets_hint: |secrets| format!("USER 和 PASSWORD 取自你的 Secret 中的 username 和 password，其中还有 jaas.conf：{secrets}。"),
    client: "客户端库",
    authentication: "认证方式",
    method: |method| match method {
        Authentication::Anonymous => "匿名",
        Authentication::Digest => "Digest 认证",
        Authentication::Sasl => "SASL",
    },
    example: "示例",
    anonymous_hint: "如果集群或其 ACL 要求密码，请选择 Digest 或 SASL。",
    password_hint: "请将 USER 和 PASSWORD 替换为集群负责人提供的凭据。",
    unsupported: "go-zookeeper 不支持 SASL。请使用其他客户端；如果集群允许，也可使用 Digest。",
};
