//! Tenants on real pods. Their clients get nothing but their Secrets.

mod applications;
mod changes;
mod chaos;
mod faults;
mod host;
mod sharing;
mod team;

use std::{collections::BTreeMap, io::Read, time::Duration};

use flate2::read::GzDecoder;
use k8s_openapi::api::core::v1::Secret;
use kube::Api;
use menagerie_core::config::Config;
use menagerie_model::{EnsembleName, access::Scope};
use menagerie_view::actions::create::CreateForm;
use serde_json::Value;
use tempfile::TempDir;
use zookeeper_client::{Acls, Client, CreateMode, SaslOptions};

use crate::support::{
    creation::{create_from_form, form},
    ensemble::TestEnsemble,
    members::connector,
    operations::{assert_succeeded, wait_until, wait_until_healthy},
    postgres::TestDatabase,
    shell::Shell,
    test_server::{TestServer, config, test_cluster},
    users::{ApiClient, api_client, grant_editor_role},
};

/// An ensemble that is shared with two teams, and an administrator of everything.
struct Fixture {
    server: TestServer,
    admin: ApiClient,
    shell: Shell,
    host: TestEnsemble,
    shop: TestEnsemble,
    streams: TestEnsemble,
    config: Config,
    folder: TempDir,
    database: TestDatabase,
}

/// The content of a tenant's Secret.
type Credentials = BTreeMap<String, String>;

impl Fixture {
    async fn new(members: u16) -> Self {
        let fixture = Self::unshared(members, "").await;
        fixture.share(&[]).await;
        fixture
    }

    /// Starts with an ensemble that has these SASL users.
    async fn unshared(members: u16, users: &str) -> Self {
        let database = TestDatabase::new().await;
        let cluster = test_cluster();
        let namespace = || TestEnsemble::empty_namespace(&cluster);
        let (host, shop, streams) = tokio::join!(namespace(), namespace(), namespace());
        let folder = tempfile::tempdir().unwrap();
        let mut config = config(&database.url(), vec![cluster.clone()]);
        config.backup.folder = Some(folder.path().into());
        config.backup.ensembles = Vec::new();
        config.backup.exact.ensembles = vec![Scope::Ensemble(host.name())];
        config.probe.survey_interval_s = 2;
        let server = TestServer::start(config.clone()).await;
        server.sign_in().await;
        grant_editor_role(&server).await;
        let form = CreateForm { add_users: users.into(), ..form(&host.name(), members) };
        assert_succeeded(&create_from_form(&server.app.services, &form, "StatefulSet").await);
        wait_until_healthy(&server.app.services, &host.name()).await;
        let admin = api_client(&server, "admin", "*").await;
        Self {
            shell: Shell::new(&server.url, &admin.secret),
            server,
            admin,
            host,
            shop,
            streams,
            config,
            folder,
            database,
        }
    }

    async fn share(&self, options: &[&str]) {
        let teams = format!("{},{}", self.shop.namespace, self.streams.namespace);
        self.restart_for(
            &[
                &["tenants", "share", &self.host(), "--teams", &teams, "--spare-logins", "4"],
                options,
            ]
            .concat(),
        )
        .await;
    }

    /// Tries to share the ensemble until that is refused with this text, and returns the whole
    /// refusal.
    async fn wait_for_refusal(&self, text: &str) -> String {
        let command = [
            "tenants",
            "share",
            &self.host(),
            "--teams",
            &self.shop.namespace,
            "--spare-logins",
            "4",
            "--reason",
            "a test",
        ];
        let mut refusal = String::new();
        wait_until(&format!("sharing is refused with `{text}`"), 10, async || {
            let (code, output) = self.shell.run(&command).await;
            assert_ne!(code, 0, "{output}");
            refusal = output;
            refusal.contains(text)
        })
        .await;
        refusal
    }

    fn host(&self) -> String {
        self.host.name().to_string()
    }

    fn cart(&self) -> EnsembleName {
        EnsembleName::tenant("test", &self.shop.namespace, "cart")
    }

    fn kafka(&self) -> EnsembleName {
        EnsembleName::tenant("test", &self.streams.namespace, "kafka")
    }

    async fn succeed(&self, arguments: &[&str]) -> String {
        let (code, output) = self.shell.run(arguments).await;
        assert_eq!(code, 0, "{arguments:?}: {output}");
        output
    }

    /// Runs a command that restarts the members, and waits until they are back.
    async fn restart_for(&self, arguments: &[&str]) {
        self.succeed(&[arguments, &["--reason", "a test", "--wait"]].concat()).await;
        wait_until_healthy(&self.server.app.services, &self.host.name()).await;
    }

    async fn create(&self, tenant: &EnsembleName, options: &[&str]) -> String {
        self.succeed(
            &[
                &[
                    "tenants",
                    "create",
                    &tenant.to_string(),
                    "--on",
                    &self.host(),
                    "--reason",
                    "a test",
                ],
                options,
            ]
            .concat(),
        )
        .await
    }

    async fn get(&self, tenant: &EnsembleName) -> Value {
        self.admin.get(&format!("/ensembles/{tenant}/tenant")).await.1
    }

    async fn credentials(&self, tenant: &EnsembleName) -> Option<Credentials> {
        let secrets = Api::<Secret>::namespaced(self.host.client.clone(), &tenant.namespace);
        let data = secrets
            .get_opt(&format!("{}-zookeeper", tenant.short_name()))
            .await
            .unwrap()?
            .data
            .unwrap();
        Some(
            data.into_iter()
                .map(|(key, value)| (key, String::from_utf8(value.0).unwrap()))
                .collect(),
        )
    }

    async fn connect(&self, tenant: &EnsembleName) -> Client {
        self.sign_in(&self.credentials(tenant).await.unwrap()).await.unwrap()
    }

    /// Names of Services don't resolve outside the cluster, so it takes a member's address.
    async fn sign_in(&self, credentials: &Credentials) -> Result<Client, zookeeper_client::Error> {
        let address = format!("{}{}", self.host.client_address().await, chroot(credentials));
        let sasl = SaslOptions::digest_md5(
            credentials["username"].clone(),
            credentials["password"].clone(),
        );
        connector().with_sasl(sasl).with_fail_eagerly().connect(&address).await
    }

    /// Signs in as a tenant, but without its chroot.
    async fn connect_outside(&self, tenant: &EnsembleName) -> Client {
        let mut credentials = self.credentials(tenant).await.unwrap();
        credentials.insert("connectString".into(), "/".into());
        self.sign_in(&credentials).await.unwrap()
    }

    /// Reads a tenant's newest backup from the store.
    fn read_backup(&self, tenant: &EnsembleName) -> String {
        let files = std::fs::read_dir(self.folder.path().join(tenant.to_string()))
            .unwrap()
            .map(|entry| entry.unwrap().path());
        let mut text = String::new();
        GzDecoder::new(std::fs::File::open(files.max().unwrap()).unwrap())
            .read_to_string(&mut text)
            .unwrap();
        text
    }

    async fn wait_for_health(&self, tenant: &EnsembleName) {
        wait_until("the tenant serves", 90, async || self.get(tenant).await["health"] == "serves")
            .await;
    }
}

fn chroot(credentials: &Credentials) -> &str {
    let connect_string = &credentials["connectString"];
    &connect_string[connect_string.find('/').unwrap()..]
}

async fn put(client: &Client, path: &str, data: &str) {
    client
        .create(path, data.as_bytes(), &CreateMode::Persistent.with_acls(Acls::creator_all()))
        .await
        .unwrap();
}

async fn read(client: &Client, path: &str) -> String {
    String::from_utf8(client.get_data(path).await.unwrap().0).unwrap()
}

/// Creates znodes until a write is refused, and returns how many were acknowledged. Everyone may
/// change them, as most clients have it.
async fn write_until_refused(client: &Client) -> usize {
    let mut count = 0;
    while client
        .create(
            &format!("/late-{count}"),
            b"",
            &CreateMode::Persistent.with_acls(Acls::anyone_all()),
        )
        .await
        .is_ok()
    {
        count += 1;
        tokio::time::sleep(Duration::from_millis(30)).await;
    }
    count
}

fn assert_has_writes(backup: &str, count: usize) {
    assert!(count > 0);
    assert_eq!(
        (0..count).find(|number| !backup.contains(&format!("\"/late-{number}\""))),
        None,
        "of {count} writes"
    );
}
