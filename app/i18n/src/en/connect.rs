use menagerie_view::ensemble::connect::Authentication;

use super::super::connect::ConnectMessages;

pub const CONNECT: ConnectMessages = ConnectMessages {
    title: "Connect",
    connect_string: "Connect string",
    inside: |cluster| format!("For clients inside the Kubernetes cluster {cluster}."),
    no_address: "Menagerie found no Service for the client port. Create one, or forward the port as the example assumes.",
    members: "All members",
    members_hint: "With this list, clients choose a member themselves. Update it after scaling.",
    forward: "From your computer",
    forward_hint: "Run it in this cluster's kubectl context, then connect to localhost:2181.",
    forward_tls_hint: "Run it in this cluster's kubectl context. Map a name from the member's certificate to 127.0.0.1, and connect to that name on port 2181.",
    no_member: "The port-forward command appears when a member is serving.",
    tls_required: "This ensemble accepts only TLS. The examples read its CA certificate from ca.pem, and your key and certificate from client.pem. If it requires no client certificate, remove that setting.",
    tls_optional: |port| format!("These addresses are unencrypted. The pods also declare the TLS port {port}."),
    own_tls: |allows_plaintext| match allows_plaintext {
        true => "These addresses use TLS. The plaintext port 2181 is open too, for clients that haven't moved yet.",
        false => "This ensemble accepts only TLS.",
    },
    ca: "CA certificate",
    ca_hint: "The examples read it from ca.pem. Clients need no certificate of their own.",
    secrets_hint: |secrets| {
        format!("USER and PASSWORD are the keys username and password of your Secret, which also has jaas.conf: {secrets}.")
    },
    client: "Client library",
    authentication: "Authentication",
    method: |method| match method {
        Authentication::Anonymous => "Anonymous",
        Authentication::Digest => "Digest",
        Authentication::Sasl => "SASL",
    },
    example: "Example",
    anonymous_hint: "If the ensemble or its ACLs require a password, choose Digest or SASL.",
    password_hint: "Replace USER and PASSWORD with the credentials from the ensemble's owner.",
    unsupported: "go-zookeeper doesn't support SASL. Use another client, or Digest if the ensemble accepts it.",
};
