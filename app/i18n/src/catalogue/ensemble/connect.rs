use menagerie_view::ensemble::connect::Authentication;

use crate::ensemble::connect::ConnectMessages;

pub const CONNECT: ConnectMessages = ConnectMessages {
    title: text!("Connect", "连接"),
    connect_string: text!("Connect string", "连接字符串"),
    inside: |cluster| {
        message!(
            "For clients inside the Kubernetes cluster {cluster}.",
            "供 Kubernetes 集群 {cluster} 内的客户端使用。"
        )
    },
    no_address: text!(
        "Menagerie found no Service for the client port. Create one, or forward the port as the \
         example assumes.",
        "Menagerie 未找到指向客户端端口的 Service。请创建一个，或按示例使用端口转发。"
    ),
    members: text!("All members", "全部成员"),
    members_hint: text!(
        "With this list, clients choose a member themselves. Update it after scaling.",
        "使用此列表时，客户端自行选择成员。扩缩容后需要更新。"
    ),
    forward: text!("From your computer", "从本机连接"),
    forward_hint: text!(
        "Run it in this cluster's kubectl context, then connect to localhost:2181.",
        "在对应的 kubectl 上下文中运行，然后连接 localhost:2181。"
    ),
    forward_tls_hint: text!(
        "Run it in this cluster's kubectl context. Map a name from the member's certificate to \
         127.0.0.1, and connect to that name on port 2181.",
        "在对应的 kubectl 上下文中运行。将成员证书中的主机名映射到 127.0.0.1，再连接该主机名的 \
         2181 端口。"
    ),
    no_member: text!(
        "The port-forward command appears when a member is serving.",
        "有成员提供服务后，将显示端口转发命令。"
    ),
    tls_required: text!(
        "This ensemble accepts only TLS. The examples read its CA certificate from ca.pem, and \
         your key and certificate from client.pem. If it requires no client certificate, remove \
         that setting.",
        "此集群只接受 TLS。示例从 ca.pem 读取 CA 证书，从 client.pem 读取你的私钥和证书。\
         如果不要求客户端证书，请删除该设置。"
    ),
    tls_optional: |port| {
        message!(
            "These addresses are unencrypted. The pods also declare the TLS port {port}.",
            "以下地址不加密。Pod 还声明了 TLS 端口 {port}。"
        )
    },
    own_tls: |allows_plaintext| match allows_plaintext {
        true => text!(
            "These addresses use TLS. The plaintext port 2181 is open too, for clients that \
             haven't moved yet.",
            "以下地址使用 TLS。明文端口 2181 也保持开放，供尚未迁移的客户端使用。"
        ),
        false => text!("This ensemble accepts only TLS.", "此集群只接受 TLS。"),
    },
    ca: text!("CA certificate", "CA 证书"),
    ca_hint: text!(
        "The examples read it from ca.pem. Clients need no certificate of their own.",
        "示例从 ca.pem 读取该证书。客户端无需自己的证书。"
    ),
    secrets_hint: |secrets| {
        message!(
            "USER and PASSWORD are the keys username and password of your Secret, which also has \
             jaas.conf: {secrets}.",
            "USER 和 PASSWORD 取自你的 Secret 中的 username 和 password，其中还有 jaas.conf：\
             {secrets}。"
        )
    },
    client: text!("Client library", "客户端库"),
    authentication: text!("Authentication", "认证方式"),
    method: |method| match method {
        Authentication::Anonymous => text!("Anonymous", "匿名"),
        Authentication::Digest => text!("Digest", "Digest 认证"),
        Authentication::Sasl => text!("SASL", "SASL"),
    },
    example: text!("Example", "示例"),
    anonymous_hint: text!(
        "If the ensemble or its ACLs require a password, choose Digest or SASL.",
        "如果集群或其 ACL 要求密码，请选择 Digest 或 SASL。"
    ),
    password_hint: text!(
        "Replace USER and PASSWORD with the credentials from the ensemble's owner.",
        "请将 USER 和 PASSWORD 替换为集群负责人提供的凭据。"
    ),
    unsupported: text!(
        "go-zookeeper doesn't support SASL. Use another client, or Digest if the ensemble accepts \
         it.",
        "go-zookeeper 不支持 SASL。请使用其他客户端；如果集群允许，也可使用 Digest。"
    ),
};
