//! A Kubernetes service account for one test, with the roles that the test grants it.

use k8s_openapi::api::{
    authentication::v1::TokenRequest,
    authorization::v1::SubjectAccessReview,
    core::v1::ServiceAccount,
    rbac::v1::{ClusterRole, ClusterRoleBinding, RoleBinding},
};
use kube::{
    Api, Client,
    api::{DeleteParams, PostParams},
    config::Kubeconfig,
};
use menagerie_core::config::{ClusterConfig, Route};
use secrecy::SecretString;
use serde_json::{Value, json};
use tempfile::NamedTempFile;

use super::{kube::server_kubeconfig, operations::wait_until, test_server::test_cluster};

/// The account's name, in the test's namespace.
const NAME: &str = "panel";

/// The account, and a kubeconfig with its token.
pub struct Identity {
    client: Client,
    namespace: String,
    pub kubeconfig: NamedTempFile,
}

/// Writes a modified copy of Menagerie's kubeconfig.
pub fn changed_kubeconfig(change: impl FnOnce(&mut Kubeconfig)) -> NamedTempFile {
    let mut config = Kubeconfig::read_from(server_kubeconfig()).unwrap();
    change(&mut config);
    let file = NamedTempFile::new().unwrap();
    std::fs::write(file.path(), serde_json::to_string(&config).unwrap()).unwrap();
    file
}

impl Identity {
    /// Creates an account without permissions.
    pub async fn new(client: &Client, namespace: &str) -> Self {
        let accounts: Api<ServiceAccount> = Api::namespaced(client.clone(), namespace);
        let account = serde_json::from_value(json!({"metadata": {"name": NAME}})).unwrap();
        accounts.create(&PostParams::default(), &account).await.unwrap();
        let request: TokenRequest =
            serde_json::from_value(json!({"metadata": {}, "spec": {"audiences": []}})).unwrap();
        let token = accounts
            .create_token_request(NAME, &PostParams::default(), &request)
            .await
            .unwrap()
            .status
            .unwrap()
            .token;
        let kubeconfig = changed_kubeconfig(|config| {
            config.auth_infos[0].auth_info.as_mut().unwrap().token = Some(SecretString::from(token))
        });
        Self { client: client.clone(), namespace: namespace.into(), kubeconfig }
    }

    /// Binds a ClusterRole cluster-wide.
    pub async fn with_cluster_role(self, role: &str) -> Self {
        let binding: ClusterRoleBinding =
            serde_json::from_value(self.binding(&format!("{role}-{}", self.namespace), role))
                .unwrap();
        Api::all(self.client.clone()).create(&PostParams::default(), &binding).await.unwrap();
        self.wait_for_role(role, None).await;
        self
    }

    /// Binds a ClusterRole in the account's namespace.
    pub async fn with_namespace_role(self, role: &str) -> Self {
        let binding: RoleBinding = serde_json::from_value(self.binding(role, role)).unwrap();
        Api::namespaced(self.client.clone(), &self.namespace)
            .create(&PostParams::default(), &binding)
            .await
            .unwrap();
        self.wait_for_role(role, Some(&self.namespace)).await;
        self
    }

    /// Grants cluster-wide read access, except to events and PodDisruptionBudgets.
    pub async fn with_partial_read(self) -> Self {
        let verbs = json!(["get", "list", "watch"]);
        let role = format!("part-{}", self.namespace);
        let rules = json!([
            {
                "apiGroups": [""],
                "resources": ["pods", "services", "persistentvolumeclaims", "namespaces"],
                "verbs": verbs,
            },
            {"apiGroups": ["apps"], "resources": ["statefulsets"], "verbs": verbs},
            {"apiGroups": ["discovery.k8s.io"], "resources": ["endpointslices"], "verbs": verbs},
            {"apiGroups": ["storage.k8s.io"], "resources": ["storageclasses"], "verbs": verbs},
            {
                "apiGroups": ["zookeeper.pravega.io", "zookeeper.stackable.tech"],
                "resources": ["zookeeperclusters"],
                "verbs": verbs,
            },
            {"apiGroups": ["middleware.cn"], "resources": ["*"], "verbs": verbs},
        ]);
        let object: ClusterRole =
            serde_json::from_value(json!({"metadata": {"name": role}, "rules": rules})).unwrap();
        Api::all(self.client.clone()).create(&PostParams::default(), &object).await.unwrap();
        self.with_cluster_role(&role).await
    }

    /// Returns a configuration that accesses the test cluster as this account.
    pub fn cluster(&self) -> ClusterConfig {
        ClusterConfig { kubeconfig: Some(self.kubeconfig.path().into()), ..test_cluster() }
    }

    /// Returns the account's user name in the API server.
    pub fn user(&self) -> String {
        format!("system:serviceaccount:{}:{NAME}", self.namespace)
    }

    /// Deletes the cluster-scoped objects, which aren't removed with the namespace.
    pub async fn remove(self) {
        let roles: Api<ClusterRole> = Api::all(self.client.clone());
        let bindings: Api<ClusterRoleBinding> = Api::all(self.client.clone());
        let delete = DeleteParams::default();
        drop(roles.delete(&format!("part-{}", self.namespace), &delete).await);
        for role in ["menagerie-read".to_owned(), format!("part-{}", self.namespace)] {
            drop(bindings.delete(&format!("{role}-{}", self.namespace), &delete).await);
        }
    }

    /// Waits until the role is in effect. The API server authorises from a cache, which lags behind
    /// a new binding.
    async fn wait_for_role(&self, role: &str, namespace: Option<&str>) {
        let rules = Api::<ClusterRole>::all(self.client.clone())
            .get(role)
            .await
            .unwrap()
            .rules
            .unwrap_or_default();
        let reviews: Api<SubjectAccessReview> = Api::all(self.client.clone());
        for rule in rules {
            let first = |list: Option<Vec<String>>| list.and_then(|list| list.into_iter().next());
            let Some(resource) = first(rule.resources) else { continue };
            let (resource, subresource) = resource.split_once('/').unwrap_or((&resource, ""));
            let attributes = json!({
                "namespace": namespace,
                "verb": rule.verbs.last(),
                "group": first(rule.api_groups),
                "resource": resource,
                "subresource": subresource,
                "name": first(rule.resource_names),
            });
            let review = json!({
                "metadata": {},
                "spec": {"user": self.user(), "resourceAttributes": attributes},
            });
            let review: SubjectAccessReview = serde_json::from_value(review).unwrap();
            let is_allowed = async || {
                reviews
                    .create(&PostParams::default(), &review)
                    .await
                    .unwrap()
                    .status
                    .unwrap()
                    .allowed
            };
            wait_until(&format!("the role {role} is in effect"), 30, is_allowed).await;
        }
    }

    fn binding(&self, name: &str, role: &str) -> Value {
        json!({
            "metadata": {"name": name},
            "roleRef": {
                "apiGroup": "rbac.authorization.k8s.io",
                "kind": "ClusterRole",
                "name": role,
            },
            "subjects": [{"kind": "ServiceAccount", "name": NAME, "namespace": self.namespace}],
        })
    }
}

/// Returns the reader's cluster configuration with direct connections only.
///
/// Other tests' pods have no route while they start, and this reader lacks permission to fall back
/// to port-forwarding.
pub fn direct_cluster(reader: &Identity) -> ClusterConfig {
    ClusterConfig { route: Route::Direct, ..reader.cluster() }
}
