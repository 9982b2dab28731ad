//! Model-based test: random changes, undos, imports and a restore, while another client also
//! writes. The result is read with kazoo and compared with a model of the tree.

use std::collections::BTreeMap;

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_core::config::BackupConfig;
use proptest::{
    prelude::*,
    strategy::ValueTree,
    test_runner::{Config, RngSeed, TestRunner},
};
use tokio::sync::oneshot;

use super::*;
use crate::support::{
    ensemble::TestEnsemble,
    operations::{wait_until, wait_until_healthy},
    test_server::{config, test_cluster},
};

const SEED: u64 = 36;
const NAMES: [&str; 8] = ["a", "a ", " a", "A", "é", "e\u{301}", "%2F+&#?", ".x"];
const ACLS: [&[&str]; 3] = [
    &["world:anyone:cdrwa"],
    &["world:anyone:cdrwa", "ip:10.0.0.0/8:r"],
    &["world:anyone:cdrwa", "ip:10.1.1.1:"],
];
const READ_TREE: &str = "import base64
def letters(a): return ''.join(l for l, bit in zip('cdrwa', [4, 8, 1, 2, 16]) if a.perms & bit)
def walk(p):
    data, stat = zk.get(p)
    acl = [f'{a.id.scheme}:{a.id.id}:{letters(a)}' for a in zk.get_acls(p)[0]]
    result[p[len(root):]] = [None if data is None else base64.b64encode(data).decode(), acl]
    if not stat.numChildren: return
    for child in zk.get_children(p): walk(f'{p}/{child}')
result = {}
walk(root)";

/// Maps each path below the test's root to its data (Base64, or `None` for null) and its ACL.
type Model = BTreeMap<String, (Option<String>, &'static [&'static str])>;

#[derive(Clone, Debug)]
enum Action {
    Create,
    Write,
    Delete,
    Copy,
    Move,
    Acl,
    Undo,
    ExportAndImport,
    /// Another client writes.
    ExternalWrite,
    /// Another client deletes a leaf and creates its own, which has version 0 again.
    Recreate,
}

#[derive(Clone, Debug)]
struct Step {
    action: Action,
    znode: prop::sample::Index,
    name: &'static str,
    data: Option<Vec<u8>>,
    acl: &'static [&'static str],
}

fn generate_steps(seed: u64) -> Vec<Step> {
    use Action::*;
    let texts = prop::sample::select(&["", "2", "\n2", "a\r\nb\r", " ", "\u{feff}词"][..])
        .prop_map(|text| text.as_bytes().to_vec());
    let data =
        prop::option::weighted(0.85, prop_oneof![texts, prop::collection::vec(any::<u8>(), 0..20)]);
    let actions = prop::sample::select(vec![
        Create,
        Create,
        Create,
        Write,
        Delete,
        Copy,
        Move,
        Acl,
        Undo,
        Undo,
        Undo,
        ExternalWrite,
        Recreate,
        Recreate,
    ]);
    let actions = prop_oneof![40 => actions, 1 => Just(ExportAndImport)];
    let step = (
        actions,
        any::<prop::sample::Index>(),
        prop::sample::select(&NAMES[..]),
        data,
        prop::sample::select(&ACLS[..]),
    )
        .prop_map(|(action, znode, name, data, acl)| Step { action, znode, name, data, acl });
    let mut runner =
        TestRunner::new(Config { rng_seed: RngSeed::Fixed(seed), ..Config::default() });
    prop::collection::vec(step, 200).new_tree(&mut runner).unwrap().current()
}

fn subtree(model: &Model, root: &str) -> Model {
    model
        .iter()
        .filter(|(path, _)| format!("{path}/").starts_with(&format!("{root}/")))
        .map(|(path, znode)| (path.clone(), znode.clone()))
        .collect()
}

/// The last change, with the model before and after it.
struct Change {
    response: Value,
    before: Model,
    after: Model,
    is_acl_change: bool,
}

impl Change {
    fn touches(&self, path: &str) -> bool {
        self.before.get(path) != self.after.get(path)
    }
}

struct Machine {
    fixture: Fixture,
    other_client: Client,
    model: Model,
    last: Option<Change>,
    /// The paths that the other client has written since the last change.
    external_writes: Vec<String>,
    /// Whether the other client has recreated a znode that the last change touched.
    has_recreated: bool,
    undone: u32,
    refused_as_recreated: u32,
    imports: u32,
}

impl Machine {
    async fn apply(&mut self, step: &Step) {
        let path = self.model.keys().nth(step.znode.index(self.model.len())).unwrap().clone();
        let before = self.model.clone();
        let data = step.data.as_ref().map(|bytes| STANDARD.encode(bytes));
        let mut body = data
            .as_ref()
            .map_or_else(|| json!({ "null": true }), |base64| json!({ "base64": base64 }));
        body["path"] = self.fixture.path(&path).into();
        let new_path = format!(
            "{}/{}",
            if matches!(step.action, Action::Create) { &path } else { "/t" },
            step.name
        );
        let tree = subtree(&self.model, &path);
        let verb = match step.action {
            Action::Undo => return self.undo().await,
            Action::ExternalWrite => return self.write_as_other(path).await,
            Action::Recreate => return self.recreate_as_other().await,
            Action::ExportAndImport => return self.export_and_import().await,
            Action::Acl if self.model[&path].1 != step.acl => {
                self.other_client.sync("/").await.unwrap();
                let version = self
                    .other_client
                    .check_stat(&self.fixture.path(&path))
                    .await
                    .unwrap()
                    .unwrap()
                    .aversion;
                body = json!({ "path": body["path"], "acl": step.acl, "version": version });
                self.model.get_mut(&path).unwrap().1 = step.acl;
                "acl"
            }
            Action::Create if !self.model.contains_key(&new_path) => {
                body["path"] = self.fixture.path(&new_path).into();
                body["acl"] = json!(step.acl);
                self.model.insert(new_path, (data, step.acl));
                "create"
            }
            Action::Write if data.is_some() && self.model[&path].0 != data => {
                self.other_client.sync("/").await.unwrap();
                body["version"] = self
                    .other_client
                    .check_stat(&self.fixture.path(&path))
                    .await
                    .unwrap()
                    .unwrap()
                    .version
                    .into();
                self.model.get_mut(&path).unwrap().0 = data;
                "write"
            }
            Action::Delete if path != "/t" => {
                body = json!({ "path": body["path"], "below": tree.len() });
                self.model.retain(|path, _| !tree.contains_key(path));
                "delete"
            }
            Action::Copy | Action::Move if path != "/t" && !self.model.contains_key(&new_path) => {
                body = json!({ "path": body["path"], "to": self.fixture.path(&new_path) });
                let is_move = matches!(step.action, Action::Move);
                self.model.retain(|path, _| !is_move || !tree.contains_key(path));
                self.model.extend(
                    tree.into_iter().map(|(old, znode)| (old.replacen(&path, &new_path, 1), znode)),
                );
                if is_move { "move" } else { "copy" }
            }
            _ => return,
        };
        self.last = Some(Change {
            response: self.fixture.apply(verb, body).await,
            before,
            after: self.model.clone(),
            is_acl_change: verb == "acl",
        });
        self.external_writes.clear();
        self.has_recreated = false;
    }

    async fn write_as_other(&mut self, path: String) {
        self.other_client.sync("/").await.unwrap();
        self.other_client.set_data(&self.fixture.path(&path), b"theirs", None).await.unwrap();
        self.model.get_mut(&path).unwrap().0 = Some(STANDARD.encode("theirs"));
        self.external_writes.push(path);
    }

    /// Recreates a leaf that the last change touched, so that only its `czxid` distinguishes it
    /// from the original.
    async fn recreate_as_other(&mut self) {
        let Some(last) = &self.last else { return };
        let is_leaf = |path: &str| path != "/t" && subtree(&self.model, path).len() == 1;
        let Some(path) =
            self.model.keys().find(|path| last.touches(path) && is_leaf(path)).cloned()
        else {
            return;
        };
        self.other_client.sync("/").await.unwrap();
        self.other_client.delete(&self.fixture.path(&path), None).await.unwrap();
        self.other_client
            .create(
                &self.fixture.path(&path),
                b"theirs",
                &CreateMode::Persistent.with_acls(Acls::anyone_all()),
            )
            .await
            .unwrap();
        self.model.insert(path, (Some(STANDARD.encode("theirs")), ACLS[0]));
        self.has_recreated = true;
    }

    /// Undoes the last change. The undo must succeed, unless the other client has changed an
    /// affected znode; then it must change nothing.
    async fn undo(&mut self) {
        let Some(last) = self.last.take() else { return };
        let is_overwritten =
            !last.is_acl_change && self.external_writes.iter().any(|path| last.touches(path));
        let is_superseded = is_overwritten || self.has_recreated;
        let (status, response) = self.fixture.undo(&last.response).await;
        assert_eq!(status, if is_superseded { 409 } else { 200 }, "{response}");
        if is_superseded {
            self.refused_as_recreated += u32::from(!is_overwritten);
            return;
        }
        self.undone += 1;
        self.model.retain(|path, _| last.before.contains_key(path));
        for (path, (data, acl)) in last.before.iter().filter(|(path, _)| last.touches(path)) {
            let data = if last.is_acl_change { self.model[path].0.clone() } else { data.clone() };
            self.model.insert(path.clone(), (data, *acl));
        }
    }

    /// Exports the tree and imports it again, alternating between a file and a folder.
    async fn export_and_import(&mut self) {
        self.imports += 1;
        let fixture = &self.fixture;
        let folder = tempfile::tempdir().unwrap();
        let source = folder.path().join("export");
        let copy = format!("/copy-{}", self.imports);
        let source_path = source.to_str().unwrap();
        let through_disk = async {
            if self.imports % 2 == 1 {
                std::fs::write(&source, fixture.command("export", &[&fixture.path("/t")]).await.1)
                    .unwrap();
            } else {
                assert_eq!(
                    fixture.command("export", &[&fixture.path("/t"), "--to", source_path]).await.0,
                    0
                );
            }
            let (code, output) = fixture
                .command("import", &[source_path, "--under", &fixture.path(&copy), "--reason", "x"])
                .await;
            assert_eq!(code, 0, "{output}");
        };
        while_locking(&self.other_client, &fixture.path("/t"), through_disk).await;
        self.assert_tree(&copy).await;
    }

    async fn assert_tree(&self, root: &str) {
        self.assert_model(self.fixture.kazoo(&[READ_TREE]).await, root);
    }

    /// Checks that the tree survives a backup and restore. Uses dedicated ensembles, because other
    /// tests write to the shared one.
    async fn assert_restored(&self) {
        let cluster = test_cluster();
        let (source, target) =
            tokio::join!(TestEnsemble::plain(&cluster, 1), TestEnsemble::plain(&cluster, 1));
        let from = source.name().to_string();
        let into = target.name().to_string();
        let database = TestDatabase::new().await;
        let folder = tempfile::tempdir().unwrap();
        let mut config = config(&database.url(), vec![cluster]);
        let ensembles = vec![from.parse().unwrap()];
        config.backup = BackupConfig {
            folder: Some(folder.path().into()),
            ensembles,
            ..BackupConfig::default()
        };
        let server = TestServer::start(config).await;
        server.sign_in().await;
        wait_until_healthy(&self.fixture.server.app.services, &source.name()).await;
        retry_while_unreachable(async || {
            self.fixture.command("transfer", &[&self.fixture.root, &from, "--reason", "x"]).await
        })
        .await;

        for ensemble in [&source, &target] {
            wait_until_healthy(&server.app.services, &ensemble.name()).await;
        }
        let admin = api_client(&server, "admin", "*").await;
        let backups = format!("/ensembles/{from}/backups");
        let back_up = async {
            wait_until("a backup begins", 120, async || {
                admin.post(&backups, &json!({})).await.0 == 201
            })
            .await;
            wait_until("the backup is done", 120, async || {
                admin.get(&backups).await.1["items"][0]["state"] == "done"
            })
            .await;
        };
        let client = connector().connect(&source.client_address().await).await.unwrap();
        while_locking(&client, &self.fixture.path("/t"), back_up).await;
        let shell = Shell::new(&server.url, &admin.secret);
        retry_while_unreachable(async || {
            shell.run(&["znodes", "restore", &from, &into, "--reason", "x"]).await
        })
        .await;
        self.assert_model(
            kazoo(&target.client_address().await, &self.fixture.root, &[READ_TREE]).await,
            "/t",
        );
    }

    fn assert_model(&self, mut tree: Value, root: &str) {
        tree.as_object_mut()
            .unwrap()
            .retain(|path, _| format!("{path}/").starts_with(&format!("{root}/")));
        let expected: Model = self
            .model
            .iter()
            .map(|(path, znode)| (path.replacen("/t", root, 1), znode.clone()))
            .collect();
        assert_eq!(tree, json!(expected));
    }
}

/// Runs `work` while a client keeps creating and deleting an ephemeral child, which no export or
/// backup may contain.
async fn while_locking(client: &Client, parent: &str, work: impl Future<Output = ()>) {
    let client = client.clone();
    let path = format!("{parent}/lock");
    let (running, stopped) = oneshot::channel::<()>();
    let lock_task = tokio::spawn(async move {
        client.sync("/").await.unwrap();
        while !running.is_closed() {
            client
                .create(&path, b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all()))
                .await
                .unwrap();
            tokio::time::sleep(Duration::from_millis(20)).await;
            client.delete(&path, None).await.unwrap();
        }
    });
    work.await;
    drop(stopped);
    lock_task.await.unwrap();
}

/// Retries an idempotent command while the ensemble is unreachable. On a busy machine, opening a
/// session on a new server may time out.
async fn retry_while_unreachable(command: impl AsyncFn() -> (i32, String)) {
    wait_until("the server responds", 120, async || {
        let (code, output) = command().await;
        let is_unreachable =
            ["ensemble_silent", "can't be read", "no member accepted", "no response", "no answer"]
                .iter()
                .any(|text| output.contains(text));
        assert!(code == 0 || is_unreachable, "{code} {output}");
        code == 0
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn random_changes_match_model() {
    let fixture = Fixture::with_cluster(test_cluster(), "machine").await;
    fixture.seed("/t", b"").await;
    let model = Model::from([("/t".into(), (Some(String::new()), ACLS[0]))]);
    let mut machine = Machine {
        other_client: fixture.zk_client().await,
        fixture,
        model,
        last: None,
        external_writes: Vec::new(),
        has_recreated: false,
        undone: 0,
        refused_as_recreated: 0,
        imports: 0,
    };

    for steps in generate_steps(SEED).chunks(40) {
        for step in steps {
            machine.apply(step).await;
        }
        machine.assert_tree("/t").await;
    }
    machine.export_and_import().await;
    let counts = [machine.undone, machine.refused_as_recreated, machine.imports];
    assert!(counts.iter().all(|count| *count > 1), "the seed reaches too few cases: {counts:?}");
    machine.assert_restored().await;
}
