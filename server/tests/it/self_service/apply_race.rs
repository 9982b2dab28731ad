//! `menagerie apply` when a plan changes between its dry run and its confirmation.

use std::{sync::Arc, time::Duration};

use axum::{
    Router,
    body::Bytes,
    extract::State,
    http::{HeaderMap, Method, StatusCode, Uri},
};
use k8s_openapi::api::core::v1::Namespace;
use kube::Api;
use menagerie_service::Services;
use serde_json::{from_value, json};
use tokio::{net::TcpListener, sync::OnceCell, time::sleep};

use crate::support::{
    members::kube_client,
    operations::admin,
    shell::Shell,
    test_server::{client_builder, signed_in},
    users::api_client,
};

/// Forwards to the server. Before the first confirmation it creates the namespace, as the creation
/// of an earlier entry would.
struct Proxy {
    server: String,
    services: Services,
    namespaces: Api<Namespace>,
    namespace: String,
    created: OnceCell<()>,
}

impl Proxy {
    async fn create_namespace(&self) {
        self.namespaces
            .create(
                &Default::default(),
                &from_value(json!({"metadata": {"name": self.namespace}})).unwrap(),
            )
            .await
            .unwrap();
        while !self.is_namespace_known() {
            sleep(Duration::from_millis(100)).await;
        }
    }

    fn is_namespace_known(&self) -> bool {
        self.services.actions().get_create_options(&admin()).unwrap().clusters[0]
            .namespaces
            .contains(&self.namespace)
    }
}

async fn forward(
    State(proxy): State<Arc<Proxy>>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: Bytes,
) -> (StatusCode, Bytes) {
    if method == Method::POST && !uri.to_string().contains("dryRun") {
        Box::pin(proxy.created.get_or_init(|| proxy.create_namespace())).await;
    }
    let request =
        client_builder().build().unwrap().request(method, format!("{}{uri}", proxy.server));
    let response = request.headers(headers).body(body).send().await.unwrap();
    (response.status(), response.bytes().await.unwrap())
}

#[tokio::test(flavor = "multi_thread")]
async fn apply_plans_again_when_the_namespace_appears() {
    let (server, _database) = signed_in().await;
    server
        .wait_until("the cluster is listed", async || server.app.services.state.is_listed("test"))
        .await;
    let admin = api_client(&server, "admin", "*").await;
    // The approval keeps the ensemble from being created.
    assert_eq!(
        Shell::new(&server.url, &admin.secret)
            .run(&["policies", "set", "test", "rules.create=needs_approval"])
            .await
            .0,
        0
    );
    let proxy = Arc::new(Proxy {
        server: server.url.clone(),
        services: server.app.services.clone(),
        namespaces: Api::all(kube_client().await),
        namespace: format!("it-{:08x}", rand::random::<u32>()),
        created: OnceCell::new(),
    });
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let shell = Shell::new(&format!("http://{}", listener.local_addr().unwrap()), &admin.secret);
    tokio::spawn(
        axum::serve(listener, Router::new().fallback(forward).with_state(proxy.clone()))
            .into_future(),
    );

    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(
        &file,
        format!(
            "ensembles: [{{name: test/{}/zk, version: 3.9.7, members: 1, pods: {{cpu: 50m}}}}]",
            proxy.namespace
        ),
    )
    .unwrap();
    let (code, output) = shell.run(&["apply", "-f", file.path().to_str().unwrap()]).await;
    proxy.namespaces.delete(&proxy.namespace, &Default::default()).await.unwrap();
    assert_eq!(
        (code, admin.get("/requests").await.1["items"].as_array().unwrap().len()),
        (8, 1),
        "{output}"
    );
}
