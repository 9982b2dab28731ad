use menagerie_model::clusters::{ConnectionError, MAX_CLUSTERS};

use crate::clusters::ClusterMessages;

pub const CLUSTERS: ClusterMessages = ClusterMessages {
    title: "Kubernetes clusters",
    name: "Name",
    state: "State",
    server: "API server address",
    namespace: "Namespace",
    namespace_hint: "Optional: watch only this one",
    all_namespaces: "all",
    settings: "Settings",
    from_file: "Configuration file, read-only",
    overridden: "Unused: the configuration file has this name",
    connected: "Connected",
    connecting: "Access checked; connecting",
    add: "Add a cluster",
    edit: "Edit",
    step_manifest: "1. Download a manifest. It creates the service account menagerie, its roles for all namespaces, and a token.",
    manifest: "To view and change ensembles",
    manifest_read_only: "To view only",
    step_commands: "2. Apply it in that cluster, and print the address, the CA certificate and the token.",
    commands: "Commands",
    step_paste: "3. Paste them as they were printed.",
    authority: "CA certificate",
    authority_hint: "PEM or base64. Leave it empty if a public authority signed the server's certificate.",
    token: "Token",
    token_hint: "Stored encrypted and never shown again.",
    token_keep_hint: "Leave it empty to keep the stored token. A new address or CA certificate needs it again.",
    save: "Check access and save",
    remove: "Remove the cluster",
    remove_detail: "Its ensembles keep running, without alerts or backups. Roles and policies stay with the cluster's name. To revoke the token, delete the Secret menagerie-token in that cluster.",
    no_key: "Tokens can't be stored.",
    no_key_detail: "Set encryption_key_file in Menagerie's configuration.",
    error: |error| match error {
        ConnectionError::InConfigurationFile => "The configuration file has a cluster of this name. Change it in that file.".into(),
        ConnectionError::Exists => "A cluster of this name exists. Edit it, or choose another name.".into(),
        ConnectionError::TooMany => format!("At most {MAX_CLUSTERS} clusters can be added. Remove one first."),
        ConnectionError::InUse => {
            "It has an open operation or an approved request. Until those end, only its token and CA certificate can be changed.".into()
        }
        ConnectionError::NotHttps => "Enter an https URL without user, query or fragment, such as https://k8s.example:6443.".into(),
        ConnectionError::NotCertificates => "Paste whole certificates as PEM or base64, up to 32 KiB, instead of a file name.".into(),
        ConnectionError::NotAToken => "Paste only the token: one word of ASCII, up to 8 KiB.".into(),
        ConnectionError::TokenNeededAgain => {
            "Enter it again, because the address, the CA certificate or the encryption key has changed.".into()
        }
        ConnectionError::Unreachable => "Menagerie got no response over TLS. Check the host, the port and the firewall.".into(),
        ConnectionError::UntrustedCertificate => "The server's certificate has another issuer, names another host or has expired.".into(),
        ConnectionError::NotKubernetes => "The response isn't that of a working Kubernetes API server. Check the port and the path.".into(),
        ConnectionError::TokenRefused => "The API server refuses it. It may have expired or belong to another cluster.".into(),
        ConnectionError::Forbidden(permission) => {
            format!("It lacks the permission {permission}. Apply the manifest, or enter the namespace that it is limited to.")
        }
    },
};
