//! Exact backups, restores and recoveries on real pods. Results are read with kazoo.

mod applications;
mod bring_back;
mod diverged;
mod drivers;
mod faults;
mod point_in_time;
mod recovery;
mod rehearsal;
mod shipping;
mod store_alone;

use std::{path::Path, time::Duration};

use menagerie_core::{
    clock::Clock,
    config::{BackupConfig, Config, ExactBackupConfig},
};
use menagerie_model::{
    EnsembleName, Operation, Timestamp,
    access::Scope,
    actions::{create::VersionOffer, intent::Intent},
    backups::{BackupState, exact::ExactBackup},
};
use menagerie_service::Services;
use menagerie_view::actions::create::CreateForm;
use serde_json::Value;
use tempfile::TempDir;
use zookeeper_client::{Acls, CreateMode};

use crate::support::{
    creation::{create_from_form, form},
    ensemble::TestEnsemble,
    kazoo::kazoo,
    members::connector,
    operations::{
        admin, assert_succeeded, start_operation, wait_for_end, wait_until, wait_until_healthy,
    },
    postgres::TestDatabase,
    shell::Shell,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
};

const SECRET: &str = "dGhpcyBpcyBvbmx5IGZvciB0aGUgdGVzdHMgaGVyZQ==";

/// One of Menagerie's own ensembles with awkward data, and a server that backs it up.
struct Fixture {
    server: TestServer,
    ensemble: TestEnsemble,
    folder: TempDir,
    database: TestDatabase,
}

pub fn with_backups(config: Config, folder: &Path) -> Config {
    let all = vec![Scope::Everything];
    let exact = ExactBackupConfig {
        ensembles: all.clone(),
        ship_logs: all,
        ship_every_s: 2,
        key: Some(SECRET.into()),
        ..ExactBackupConfig::default()
    };
    Config {
        backup: BackupConfig {
            folder: Some(folder.into()),
            ensembles: Vec::new(),
            exact,
            ..BackupConfig::default()
        },
        ..config
    }
}

impl Fixture {
    async fn new(members: u16) -> Self {
        Self::with_form(|name| form(name, members)).await
    }

    async fn with_form(form: impl Fn(&EnsembleName) -> CreateForm) -> Self {
        Self::with_config(form, |_| {}).await
    }

    async fn with_config(
        form: impl Fn(&EnsembleName) -> CreateForm,
        configure: impl FnOnce(&mut Config),
    ) -> Self {
        let database = TestDatabase::new().await;
        let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
        let folder = tempfile::tempdir().unwrap();
        let mut config =
            with_backups(config(&database.url(), vec![ensemble.cluster()]), folder.path());
        config.versions.push(VersionOffer {
            version: "3.6.4".into(),
            image: "docker.io/local/zookeeper:3.6.4".into(),
            driver: Default::default(),
        });
        configure(&mut config);
        let server = TestServer::start(config).await;
        let form = CreateForm {
            settings: "extendedTypesEnabled=true\nsnapCount=1000".into(),
            ..form(&ensemble.name())
        };
        assert_succeeded(&create_from_form(&server.app.services, &form, "StatefulSet").await);
        let fixture = Self { server, ensemble, folder, database };
        wait_until_healthy(fixture.services(), &fixture.name()).await;
        fill(&fixture.address().await).await;
        let client = connector().connect(&fixture.address().await).await.unwrap();
        let with_ttl = CreateMode::Persistent
            .with_acls(Acls::anyone_all())
            .with_ttl(Duration::from_secs(86_400));
        client.create("/app/lease", b"ttl", &with_ttl).await.unwrap();
        fixture
    }

    fn services(&self) -> &Services {
        &self.server.app.services
    }

    fn name(&self) -> EnsembleName {
        self.ensemble.name()
    }

    async fn address(&self) -> String {
        self.ensemble.client_address().await
    }

    async fn run(&self, lines: &[&str]) -> Value {
        kazoo(&self.address().await, "/", lines).await
    }

    async fn dump(&self) -> Value {
        dump(&self.address().await).await
    }

    async fn backups(&self) -> Vec<ExactBackup> {
        self.services().backups().get_exact_backups(&admin(), &self.name()).await.unwrap().backups
    }

    async fn wait_until_shipped(&self, at: Timestamp) {
        let ranges = async || {
            self.services()
                .backups()
                .get_exact_backups(&admin(), &self.name())
                .await
                .unwrap()
                .ranges
        };
        wait_until("the logs are shipped", 90, async || {
            ranges().await.first().is_some_and(|range| range.is_open && range.until >= at)
        })
        .await;
    }

    async fn operate(&self, intent: Intent) -> Operation {
        let id = start_operation(self.services(), &self.name(), intent)
            .await
            .expect("the plan is not blocked");
        wait_for_end(self.services(), &id, 300).await
    }
}

/// Writes what an export can't keep, or what is easily got wrong.
pub async fn fill(address: &str) {
    let lines = [
        "zk.create('/app/订单 a', b'\\x00\\xff', makepath=True)",
        "zk.create('/app/null', None); zk.create('/app/empty', b''); zk.create('/app/large', b'x' \
         * 1000000)",
        "zk.add_auth('digest', 'ann:secret')",
        "zk.create('/app/private', b'mine', acl=[make_digest_acl('ann', 'secret', all=True)]); \
         zk.create('/app/private/below', b'too')",
        "zk.set_acls('/app/empty', [make_acl('world', 'anyone', read=True, admin=True)])",
        "for i in range(40): zk.set('/app', b'%d' % i); zk.delete(zk.create('/app/queue/item-', \
         sequence=True, makepath=True))",
        "zk.create('/app/queue/item-', b'waiting', sequence=True)",
        "zk.create('/zookeeper/quota/app/zookeeper_limits', b'count=1000,bytes=-1', makepath=True)",
        "zk.create('/zookeeper/quota/app/zookeeper_stats', b'count=0,bytes=0')",
    ];
    kazoo(address, "/", &lines).await;
    let client = connector().connect(address).await.unwrap();
    client
        .create("/app/container", b"", &CreateMode::Container.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    client
        .create("/app/container/child", b"", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
}

/// Returns the data, ACL and stat of every znode below `/app`, and of its quota.
pub async fn dump(address: &str) -> Value {
    let lines = [
        "import hashlib",
        "zk.add_auth('digest', 'ann:secret')",
        "result, todo = {}, ['/app', '/zookeeper/quota/app/zookeeper_limits']",
        "while todo:",
        "    path = todo.pop(); data, stat = zk.get(path)",
        "    result[path] = [data if data is None else hashlib.md5(data).hexdigest(), \
         repr(zk.get_acls(path)[0]), repr(stat)]",
        "    todo += [path + '/' + child for child in zk.get_children(path)]",
    ];
    let dump = kazoo(address, "/", &lines).await;
    assert!(dump["/app/private/below"].is_array(), "{dump}");
    dump
}

/// Runs the command, which must succeed, and returns its output.
async fn succeed(shell: &Shell, arguments: &[&str]) -> String {
    let (code, output) = shell.run(arguments).await;
    assert_eq!(code, 0, "{arguments:?}: {output}");
    output
}

/// Makes a backup, after any scheduled one that is running.
pub async fn back_up(server: &TestServer, name: &EnsembleName) -> ExactBackup {
    let services = &server.app.services;
    let mut at = None;
    let begins = async || {
        at = services.backups().back_up_exactly(&admin(), name).await.ok().map(|backup| backup.at);
        at.is_some()
    };
    wait_until("a backup begins", 60, begins).await;
    let load = async || {
        services
            .backups()
            .get_exact_backups(&admin(), name)
            .await
            .unwrap()
            .backups
            .into_iter()
            .find(|backup| Some(backup.at) == at)
    };
    wait_until("the backup ends", 120, async || {
        load().await.unwrap().state != BackupState::Running
    })
    .await;
    let backup = load().await.unwrap();
    assert!(backup.is_done() && backup.matches_digest == Some(true), "{backup:?}");
    backup
}

/// Rehearses through the command, which must prove the restore and remove the temporary ensemble.
/// Returns the rehearsal.
pub async fn rehearse(server: &TestServer, name: &EnsembleName) -> Value {
    server.sign_in().await;
    let shell = Shell::new(&server.url, &api_client(server, "admin", "test").await.secret);
    let (code, output) = shell.run(&["backups", "rehearse", &name.to_string(), "-o", "json"]).await;
    assert_eq!(code, 0, "{output}");
    let rehearsal: Value = serde_json::from_str(&output).unwrap();
    assert_eq!(
        (&rehearsal["state"], &rehearsal["stage"]),
        (&"proven".into(), &"ended".into()),
        "{rehearsal}"
    );
    rehearsal
}

/// Returns a whole second that is later than all writes so far, once it has begun.
async fn next_second() -> Timestamp {
    let second = Clock.now().plus_ms(1_000).floor_to_second();
    wait_until("the second begins", 5, async || Clock.now() >= second).await;
    second
}
