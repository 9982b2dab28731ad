//! A tenant's creation, its deletion and a rehearsal under faults, as a part of `make chaos`. Kazoo
//! judges the trees.

use std::{fs, net::SocketAddr, time::Duration};

use menagerie_core::observed::ProbeOutcome;
use menagerie_model::EnsembleName;
use serde_json::{Value, json};
use sqlx::Executor;
use tokio::time::{sleep, timeout};

use super::{Credentials, Fixture, chroot};
use crate::{
    backups::back_up,
    support::{
        interruptions::wait_for_leader,
        kazoo::{Tree, assert_same_tree, kazoo_as},
        members::srvr,
        operations::wait_until,
        postgres_proxy::PostgresProxy,
        process::{ServerProcess, free_address},
        test_server::test_cluster,
    },
};

/// The time from an engine's lease to the fault, in which the step gets to its work.
const FAULT_DELAY: Duration = Duration::from_millis(500);
/// How long Postgres stays away after the lease has expired.
const EXTRA_OUTAGE: Duration = Duration::from_secs(2);
/// The address of a deleted pod may not refuse connections.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(1);

/// Without this, a creation would end before a pod does. The sleep is shorter than the time limits
/// of Menagerie's queries.
const SLOW_DOWN: &str = "create function slow() returns trigger language plpgsql
        as $$ begin perform pg_sleep(2); return null; end $$;
    create trigger slow after update of owns_znodes, stage or delete on tenant
        for each row when (old.operation is not null) execute function slow()";

/// Each branch has 200 leaves. Data is null, empty or binary, and most counters are ahead of the
/// children.
const FILL: &str = "from kazoo.security import CREATOR_ALL_ACL
acl = CREATOR_ALL_ACL + [make_acl('ip', '10.0.0.1', read=True)]
zk.create(root + '/app', b'top', acl=acl[:1])
for branch in range(branches):
    parent = zk.create(f'{root}/app/{branch:02}', None, acl=acl)
    for _ in range(branch % 3): zk.delete(zk.create(parent + '/consumed', acl=acl))
    t = zk.transaction()
    for n in range(200):
        t.create(f'{parent}/{n:03}', bytes([n, branch]) * (n % 5), acl=acl[:1 + n % 2])
    assert not any(isinstance(created, Exception) for created in t.commit())";

/// Reads data, ACLs and counters. It leaves out the chroot and the tenant's user, which a restore
/// into another tenant replaces.
const READ: &str = "user = zk.get_acls(root)[0][0].id
result, level = {}, [f'{root}/{name}' for name in zk.get_children(root)]
while level:
    replies = [(path, zk.get_async(path), zk.get_acls_async(path)) for path in level]
    level = []
    for path, value, acl in replies:
        data, stat = value.get()
        acl = sorted(f'{e.perms} {\"own\" if e.id == user else e.id}' for e in acl.get()[0])
        result[path[len(root):]] = [repr(data), acl, (stat.cversion + stat.numChildren) // 2]
        if stat.numChildren: level += [f'{path}/{name}' for name in zk.get_children(path)]";

#[derive(Clone, Copy, Debug)]
enum Fault {
    KillMenagerie,
    CutOffPostgres,
    DeleteLeader,
}

/// A fault that waits until an engine runs an operation with this action.
#[derive(Clone, Copy)]
struct Interruption {
    fault: Fault,
    action: &'static str,
    steps_done: i16,
}

impl Fault {
    fn during(self, action: &'static str, steps_done: i16) -> Interruption {
        Interruption { fault: self, action, steps_done }
    }
}

/// A replica as a process, in place of the fixture's server.
struct Chaos {
    process: Option<ServerProcess>,
    listen: SocketAddr,
    config: String,
    postgres: PostgresProxy,
    fixture: Fixture,
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "takes minutes: `end2end/tiers/cluster.sh chaos`"]
async fn interrupted_creation_deletion_and_rehearsal_end_as_planned() {
    let fixture = Fixture::new(3).await;
    let (cart, neighbour) = (fixture.cart(), fixture.kafka());
    let heir = EnsembleName::tenant("test", &fixture.shop.namespace, "heir");
    for tenant in [&neighbour, &heir] {
        fixture.create(tenant, &[]).await;
        fixture.wait_until_ready(tenant).await;
    }
    let neighbours_tree = fixture.fill(&neighbour, 2).await;
    back_up(&fixture.server, &fixture.host.name()).await;
    let mut chaos = Chaos::start(fixture).await;

    chaos.create(&cart).await;
    let tree = chaos.fixture.fill(&cart, 15).await;

    let credentials = chaos.fixture.credentials(&cart).await.unwrap();
    chaos.delete(&cart).await;
    let find = format!(
        "result = [zk.exists(parent + '{}') for parent in ['', '/zookeeper/quota']]",
        chroot(&credentials)
    );
    assert_eq!(chaos.fixture.kazoo(&neighbour, &[&find]).await, json!([null, null]));
    assert_eq!(chaos.fixture.credentials(&cart).await, None);
    let unchanged = chaos.fixture.read_tree(&neighbour).await;
    assert_same_tree(&unchanged, &neighbours_tree, "the neighbour after the deletion");
    chaos.restore(&cart, &heir).await;
    assert_same_tree(&chaos.fixture.read_tree(&heir).await, &tree, "the restored backup");

    chaos.rehearse().await;
    for (tenant, expected) in [(&neighbour, &neighbours_tree), (&heir, &tree)] {
        let actual = chaos.fixture.read_tree(tenant).await;
        assert_same_tree(&actual, expected, "the source of the rehearsal");
    }
}

impl Fixture {
    /// Runs kazoo with a tenant's login. `root` is its chroot.
    async fn kazoo(&self, tenant: &EnsembleName, lines: &[&str]) -> Value {
        let credentials: Credentials = self.credentials(tenant).await.unwrap();
        let (username, password) = (&credentials["username"], &credentials["password"]);
        let address = self.host.client_address().await;
        kazoo_as(username, password, &address, chroot(&credentials), lines).await
    }

    async fn fill(&self, tenant: &EnsembleName, branches: usize) -> Tree {
        self.kazoo(tenant, &[&format!("branches = {branches}"), FILL]).await;
        let tree = self.read_tree(tenant).await;
        assert_eq!(tree.len(), 1 + 201 * branches);
        tree
    }

    async fn read_tree(&self, tenant: &EnsembleName) -> Tree {
        serde_json::from_value(self.kazoo(tenant, &[READ]).await).unwrap()
    }

    async fn wait_until_ready(&self, tenant: &EnsembleName) {
        wait_until("the tenant is ready", 90, async || self.get(tenant).await["stage"] == "ready")
            .await;
    }
}

impl Chaos {
    async fn start(fixture: Fixture) -> Self {
        fixture.server.stop();
        fixture.database.pool.execute(SLOW_DOWN).await.unwrap();
        let (listen, postgres) = (free_address(), PostgresProxy::start(&fixture.database.url()));
        let config = format!(
            "listen = '{listen}'
             database_url = '{}'
             encryption_key = 'a key for tests, as long as it must be'
             clusters = [{{ name = 'test', kubeconfig = '{}' }}]
             versions = [{{ version = '3.9.7', image = 'docker.io/local/zookeeper:3.9.7' }}]
             probe = {{ survey_interval_s = 0, canary_interval_s = 0 }}
             operation = {{ steady_s = 2, watch_s = 3, lease_s = 8 }}
             limits = {{ per_second = 1000, burst = 10000 }}
             znodes = {{ measure_daily = false }}
             log = {{ format = 'text', filter = 'warn' }}
             [backup]
             folder = '{}'
             ensembles = []
             exact = {{ ensembles = ['{}'] }}",
            postgres.url(),
            test_cluster().kubeconfig.unwrap().display(),
            fixture.folder.path().display(),
            fixture.host()
        );
        let mut chaos = Self { process: None, listen, config, postgres, fixture };
        chaos.start_menagerie().await;
        chaos.wait_until_healthy().await;
        chaos
    }

    async fn create(&mut self, tenant: &EnsembleName) {
        let body = json!({
            "sharedEnsemble": self.fixture.host(),
            "namespace": tenant.namespace,
            "name": tenant.short_name(),
            "reason": "chaos",
        });
        let faults = [Fault::KillMenagerie, Fault::CutOffPostgres, Fault::DeleteLeader];
        let interruptions = faults.map(|fault| fault.during("create_tenant", 0));
        self.change_tenant("/tenants", &body, interruptions).await;
        self.fixture.wait_until_ready(tenant).await;
    }

    async fn delete(&mut self, tenant: &EnsembleName) {
        let interruptions = [
            Fault::DeleteLeader.during("delete_tenant", 0),
            Fault::CutOffPostgres.during("delete_tenant", 0),
            // The backup is saved, and the znodes are being deleted.
            Fault::KillMenagerie.during("delete_tenant", 1),
        ];
        let path = format!("/ensembles/{tenant}/tenant/delete");
        self.change_tenant(&path, &json!({ "reason": "chaos" }), interruptions).await;
    }

    async fn change_tenant(&mut self, path: &str, body: &Value, interruptions: [Interruption; 3]) {
        let leader = wait_for_leader(&self.fixture.host).await;
        self.post(&format!("{path}?dryRun=true"), body).await;
        // The request waits for its operation, so it may die with the replica.
        let request = self.fixture.admin.request("POST", path).json(body);
        tokio::spawn(async move {
            if let Ok(response) = request.send().await
                && !response.status().is_success()
            {
                let text = response.text().await;
                println!("the request has failed: {text:?}");
            }
        });
        for interruption in interruptions {
            self.interrupt(interruption, &leader).await;
        }
        self.expect_success(interruptions[0].action).await;
    }

    /// Restores the newest complete backup of a deleted tenant into another.
    async fn restore(&self, deleted: &EnsembleName, heir: &EnsembleName) {
        let admin = &self.fixture.admin;
        let (status, backups) = admin.get(&format!("/ensembles/{deleted}/backups")).await;
        assert_eq!(status, 200, "{backups}");
        let saved =
            backups["items"].as_array().unwrap().iter().find(|item| item["complete"] == true);
        let saved = saved.unwrap_or_else(|| panic!("no backup is complete: {backups}"));
        let body = json!({ "into": heir.to_string(), "at": saved["at"], "reason": "chaos" });
        let started = self.post(&format!("/ensembles/{deleted}/restores"), &body).await;
        self.follow(started["operation"].as_str().unwrap()).await;
    }

    async fn rehearse(&mut self) {
        let leader = wait_for_leader(&self.fixture.host).await;
        let path = format!("/ensembles/{}/rehearsals", self.fixture.host());
        let begun = self.post(&path, &json!({})).await;
        // The rehearsal's own operation only starts these, and waits.
        self.interrupt(Fault::KillMenagerie.during("create", 0), &leader).await;
        self.interrupt(Fault::CutOffPostgres.during("restore", 0), &leader).await;
        self.interrupt(Fault::DeleteLeader.during("restore", 0), &leader).await;
        self.expect_success("rehearse").await;

        let ended = self.fixture.admin.get(&path).await.1["items"][0].take();
        let is_clean = ended["stage"] == "ended" && ended["hasLeftovers"] == false;
        assert!(ended["state"] == "proven" && is_clean, "{ended}");
        let (host, copy) = (&self.fixture.host, begun["into"].as_str().unwrap());
        let name = copy.rsplit('/').next().unwrap();
        assert!(host.stateful_sets().get_opt(name).await.unwrap().is_none());
        let claims = host.claims().list(&Default::default()).await.unwrap();
        let claims: Vec<_> = claims.into_iter().filter_map(|claim| claim.metadata.name).collect();
        assert_eq!(claims, ["data-zk-0", "data-zk-1", "data-zk-2"]);
        let backups = fs::read_dir(self.fixture.folder.path().join(format!("{copy}/exact")));
        assert_eq!(backups.map_or(0, Iterator::count), 0);
    }

    /// Injects a fault, asserts that it has landed, and brings back Menagerie or Postgres.
    async fn interrupt(&mut self, interruption: Interruption, leader: &str) {
        let Interruption { fault, action, steps_done } = interruption;
        wait_until(&format!("`{action}` runs, for {fault:?}"), 120, async || {
            self.is_leased(action, steps_done).await
        })
        .await;
        sleep(FAULT_DELAY).await;
        match fault {
            Fault::KillMenagerie => drop(self.process.take()),
            Fault::CutOffPostgres => self.postgres.cut().await,
            Fault::DeleteLeader => self.delete_member(leader).await,
        }
        let open = "select steps_done from operation where action = $1 and ended_at is null";
        let open = sqlx::query_scalar(open).bind(action);
        let done: Option<i16> = open.fetch_optional(&self.fixture.database.pool).await.unwrap();
        let done = done.unwrap_or_else(|| panic!("`{action}` has ended before {fault:?} landed"));
        println!("{action}: {fault:?} landed in step {}", done + 1);

        // Once the lease has expired, the next one shows that an engine is at work again.
        match fault {
            Fault::KillMenagerie => {
                self.wait_for_expiry(action).await;
                self.start_menagerie().await;
            }
            Fault::CutOffPostgres => {
                self.wait_for_expiry(action).await;
                sleep(EXTRA_OUTAGE).await;
                self.postgres.restore();
            }
            Fault::DeleteLeader => {}
        }
    }

    /// Returns once the member has stopped.
    async fn delete_member(&self, pod: &str) {
        let pods = self.fixture.host.pods();
        let ip = pods.get(pod).await.unwrap().status.unwrap().pod_ip.unwrap();
        let address: SocketAddr = format!("{ip}:2181").parse().unwrap();
        pods.delete(pod, &Default::default()).await.unwrap();
        wait_until("the member stops", 60, async || {
            let response = timeout(RESPONSE_TIMEOUT, srvr(address)).await;
            !matches!(response, Ok(ProbeOutcome::Serving { .. }))
        })
        .await;
    }

    async fn is_leased(&self, action: &str, steps_done: i16) -> bool {
        let query = "select exists (select from operation where action = $1 and steps_done >= $2 \
            and state = 'running' and lease_until > now())";
        let query = sqlx::query_scalar(query).bind(action).bind(steps_done);
        query.fetch_one(&self.fixture.database.pool).await.unwrap()
    }

    async fn wait_for_expiry(&self, action: &str) {
        wait_until("the lease expires", 30, async || !self.is_leased(action, 0).await).await;
    }

    /// Follows the newest operation with this action, and waits for the deleted member.
    async fn expect_success(&self, action: &str) {
        let newest = "select id::text from operation where action = $1 order by asked_at desc";
        let newest = sqlx::query_scalar(newest).bind(action);
        let id: String = newest.fetch_one(&self.fixture.database.pool).await.unwrap();
        self.follow(&id).await;
        self.wait_until_healthy().await;
    }

    async fn follow(&self, id: &str) {
        let (path, mut operation) = (format!("/operations/{id}"), Value::Null);
        wait_until("the operation stops", 150, async || {
            operation = self.fixture.admin.get(&path).await.1;
            operation["state"] == "paused" || !operation["endedAt"].is_null()
        })
        .await;
        assert_eq!(operation["state"], "succeeded", "{operation}");
    }

    async fn wait_until_healthy(&self) {
        wait_for_leader(&self.fixture.host).await;
        let path = format!("/ensembles/{}", self.fixture.host());
        wait_until("the shared ensemble is healthy", 90, async || {
            self.fixture.admin.get(&path).await.1["health"] == "serves"
        })
        .await;
    }

    /// Repeats a request until Menagerie has recovered enough to accept it.
    async fn post(&self, path: &str, body: &Value) -> Value {
        let mut last = Value::Null;
        wait_until(&format!("{path} is accepted"), 30, async || {
            let (status, response) = self.fixture.admin.post(path, body).await;
            if status >= 300 && response["kind"] != last["kind"] {
                println!("{path}: {response}");
            }
            last = response;
            status < 300
        })
        .await;
        last
    }

    async fn start_menagerie(&mut self) {
        let process = ServerProcess::start_prepared(self.listen, &self.config, |command| command);
        // A new client has no connections to the old process.
        let url = format!("http://{}", process.address().await);
        self.fixture.admin = self.fixture.admin.with_url(&url);
        self.process = Some(process);
    }
}
