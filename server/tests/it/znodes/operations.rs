//! Changes to znodes that run as operations. A trigger holds one at a chosen moment, by answering
//! as a Postgres that shuts down does. Kazoo judges the trees.

use std::{fs, path::Path};

use menagerie_core::config::{BackupConfig, Config};
use menagerie_model::{
    EnsembleName, Timestamp,
    actions::{
        data::{DataAction, DataChange, DataIntent, TreeLock, znodes::ZnodeIntent},
        intent::Intent,
    },
    operations::{FailureReason, OperationState},
    znodes::ZnodePath,
};
use menagerie_store::BeginError;
use serde_json::{Value, json};
use sqlx::Executor;
use tempfile::TempDir;
use zookeeper_client::{Acls, CreateMode};

use super::changes::Fixture;
use crate::{
    operations::begin,
    support::{
        members::Members,
        operations::wait_until,
        postgres::TestDatabase,
        preview::upload_id,
        process::ServerProcess,
        shell::Shell,
        test_server::{TestServer, config},
        users::{api_client, signed_in_user, status_and_json},
    },
};

/// The number of znodes that [`Fixture::fill`] creates.
const ZNODES: u64 = 1_504;

/// Long paths make these few deletes take two parts. The counters are ahead of the children.
const FILL: &str = "zk.create(top, b'top', makepath=True)
acl = [make_acl('world', 'anyone', all=True), make_acl('ip', '10.0.0.1', read=True)]
for parent in [f'{top}/{name}' + 'x' * 2_000 for name in 'abc']:
    zk.create(parent, None, acl=acl)
    zk.delete(zk.create(parent + '/consumed'))
    for first in [0, 250]:
        t = zk.transaction()
        for n in range(first, first + 250): t.create(f'{parent}/{n:03}', b'%d' % n)
        t.commit()";

/// Counts the znodes, and hashes their paths, data, ACLs and counters.
const SUMMARIZE: &str = "import hashlib
znodes, level = [], [top] if zk.exists(top) else []
while level:
    replies = [(path, zk.get_async(path), zk.get_acls_async(path)) for path in level]
    level = []
    for path, value, acl in replies:
        data, stat = value.get()
        znodes.append(repr((path[len(top):], data, acl.get()[0], stat.cversion + stat.numChildren)))
        if stat.numChildren: level += [f'{path}/{name}' for name in zk.get_children(path)]
result = [len(znodes), hashlib.sha256(repr(sorted(znodes)).encode()).hexdigest()]";

/// A moment at which an operation can't save its progress.
#[derive(Clone, Copy)]
pub(super) enum Moment {
    /// ZooKeeper has applied the first part's writes, and Postgres doesn't know.
    FirstPartSent,
    /// The first part is recorded, and nothing of the second is sent.
    BeforeSecondPart,
    /// ZooKeeper has applied the last part's writes, and Postgres doesn't know.
    LastPartSent,
    /// An undo has made all its writes, and its change isn't marked as undone.
    BeforeUndoEnds,
}

impl Fixture {
    /// Starts a server that has a backup folder.
    async fn with_folder(name: &str, configure: impl FnOnce(&mut BackupConfig)) -> (Self, TempDir) {
        let (database, folder) = (TestDatabase::new().await, tempfile::tempdir().unwrap());
        let mut backup = BackupConfig {
            folder: Some(folder.path().into()),
            ensembles: Vec::new(),
            ..BackupConfig::default()
        };
        configure(&mut backup);
        let clusters = vec![Members::shared().await.cluster()];
        let server =
            TestServer::start(Config { backup, ..config(&database.url(), clusters) }).await;
        server.sign_in().await;
        (Self::with_server(server, database, name).await, folder)
    }

    /// Creates the tree `/t`, and returns its summary.
    async fn fill(&self) -> Value {
        self.kazoo(&["top = root + '/t'", FILL, SUMMARIZE]).await
    }

    async fn summarize(&self, subpath: &str) -> Value {
        self.kazoo(&[&format!("top = root + '{subpath}'"), SUMMARIZE]).await
    }

    fn deletion(&self) -> Value {
        json!({ "path": self.path("/t"), "below": ZNODES })
    }

    /// Holds every operation that gets to this moment, until [`Self::end_stall`].
    pub(super) async fn stall(&self, moment: Moment) {
        let (table, condition) = match moment {
            Moment::FirstPartSent => ("znode_spool", "applied > 0"),
            Moment::BeforeSecondPart => ("znode_spool", "applied > 0 and sent > applied"),
            Moment::LastPartSent => ("znode_spool", "applied > 0 and applied = writes"),
            Moment::BeforeUndoEnds => ("znode_change", "new.undone_by is not null"),
        };
        // The sequence records the attempt, because it survives the rollback.
        let trigger = format!(
            "create sequence stalls;
             create function stall() returns trigger language plpgsql security definer as $$
             declare
                 applied bigint := to_jsonb(new) -> 'state' ->> 'applied';
                 sent bigint := to_jsonb(new) -> 'state' ->> 'sent';
                 writes bigint := to_jsonb(new) -> 'state' ->> 'writes';
             begin
                 if {condition} then
                     perform nextval('stalls');
                     raise exception 'shutting down' using errcode = '57P01';
                 end if;
                 return new;
             end $$;
             create trigger stall before update on {table}
                 for each row execute function stall()"
        );
        self.database.pool.execute(sqlx::AssertSqlSafe(trigger)).await.unwrap();
    }

    pub(super) async fn wait_for_stall(&self) {
        let has_stalled = async || self.count("select count(*) from stalls where is_called").await;
        wait_until("an operation stalls", 60, async || has_stalled().await == 1).await;
    }

    pub(super) async fn end_stall(&self) {
        let remove = "drop function stall cascade; drop sequence stalls";
        self.database.pool.execute(remove).await.unwrap();
    }

    /// Starts a change and holds it at this moment. Returns the URL of its operation.
    async fn start_stalled(&self, action: &str, body: Value, moment: Moment) -> String {
        self.stall(moment).await;
        let (status, operation) = self.request(&format!("{action}?wait=0"), body).await;
        assert_eq!(status, 202, "{operation}");
        self.wait_for_stall().await;
        format!("/operations/{}", operation["id"].as_str().unwrap())
    }

    /// Starts the undo of a change, and aborts it at this moment.
    async fn abort_undo(&self, change: &Value, moment: Moment) {
        self.stall(moment).await;
        let undo = format!("{}/znode/undo?wait=0", self.ensemble_url);
        let (_, operation) = self.editor.post(&undo, &json!({ "number": change["number"] })).await;
        self.wait_for_stall().await;
        let operation = format!("/operations/{}", operation["id"].as_str().unwrap());
        self.control(&operation, "abort", "aborted").await;
        self.end_stall().await;
    }

    /// Starts the deletion of `/t`, and pauses it between its two parts.
    async fn pause_deletion(&self) -> String {
        let operation =
            self.start_stalled("delete", self.deletion(), Moment::BeforeSecondPart).await;
        self.control(&operation, "pause", "paused").await;
        self.end_stall().await;
        operation
    }

    /// Sends a control request, and waits until the operation has this state.
    async fn control(&self, operation: &str, request: &str, state: &str) {
        let (status, response) =
            self.editor.post(&format!("{operation}/{request}"), &json!({})).await;
        assert_eq!(status, 202, "{response}");
        self.expect_state(operation, state).await;
    }

    async fn expect_state(&self, operation: &str, state: &str) {
        let has_state = async || {
            let (_, current) = self.editor.get(operation).await;
            assert!(current["state"] == state || current["endedAt"].is_null(), "{current}");
            current["state"] == state
        };
        wait_until(&format!("the operation is {state}"), 60, has_state).await;
    }

    async fn undo_last(&self, subpath: &str) {
        let (status, problem) = self.undo(&self.changes(subpath).await[0]).await;
        assert_eq!(status, 200, "{problem}");
    }

    async fn count(&self, query: &'static str) -> i64 {
        sqlx::query_scalar(query).fetch_one(&self.database.pool).await.unwrap()
    }

    /// Returns the number of the undo's parts that Postgres holds, and of those in files.
    async fn count_undo_parts(&self) -> (i64, i64) {
        let query = "select count(content), count(file) from znode_part where kind = 'undo'";
        sqlx::query_as(query).fetch_one(&self.database.pool).await.unwrap()
    }
}

/// Reads all files in and below a folder.
fn read_files(folder: &Path) -> Vec<Vec<u8>> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths
        .flat_map(
            |path| {
                if path.is_dir() { read_files(&path) } else { vec![fs::read(path).unwrap()] }
            },
        )
        .collect()
}

fn contains(bytes: &[u8], text: &str) -> bool {
    bytes.windows(text.len()).any(|window| window == text.as_bytes())
}

#[tokio::test(flavor = "multi_thread")]
async fn paused_delete_continues_and_is_undone_exactly() {
    let fixture = Fixture::new("paused").await;
    let before = fixture.fill().await;
    let operation = fixture.pause_deletion().await;
    let left = fixture.summarize("/t").await[0].as_u64().unwrap();
    let step = fixture.editor.get(&operation).await.1["progress"][1].take();
    assert!((1..ZNODES).contains(&left), "{left}");
    assert_eq!([&step["done"], &step["total"]], [ZNODES - left, ZNODES], "{step}");
    let (status, problem) = fixture.undo(&fixture.changes("/t").await[0]).await;
    assert_eq!((status, problem["kind"].as_str()), (409, Some("busy")), "{problem}");

    let editor = signed_in_user(&fixture.server, "mei", "editor", "*").await;
    let viewer = signed_in_user(&fixture.server, "li", "viewer", "*").await;
    let number = fixture.changes("/t").await[0]["number"].take();
    let undo = format!("{}/znodes/undo/{number}", fixture.ensemble_url);
    assert!(!editor.get_text(&operation).await.contains(&undo), "it is still open");

    fixture.control(&operation, "continue", "succeeded").await;
    assert_eq!(fixture.bytes("/t").await, None);
    let page = editor.get_text(&operation).await;
    assert!(page.contains(&undo), "{page}");
    assert_eq!(fixture.editor.get(&operation).await.1["undoNumber"], number);
    let page = viewer.get_text(&operation).await;
    assert!(page.contains(&fixture.root) && !page.contains(&undo), "{page}");

    let location = TestServer::location(&editor.post(&undo, &[]).await);
    assert!(!location.is_empty() && !location.contains("problem="), "{location}");
    let is_undone = async || editor.get_text(&operation).await.contains("has been undone");
    wait_until("the page says that it was undone", 60, is_undone).await;
    assert!(!editor.get_text(&operation).await.contains(&undo));
    assert_eq!(fixture.summarize("/t").await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn aborted_move_is_undone_exactly() {
    let fixture = Fixture::new("aborted").await;
    let before = fixture.fill().await;
    let body = json!({ "path": fixture.path("/t"), "to": fixture.path("/moved") });
    let operation = fixture.start_stalled("move", body, Moment::FirstPartSent).await;
    fixture.control(&operation, "abort", "aborted").await;
    fixture.end_stall().await;
    let copied = fixture.summarize("/moved").await[0].as_u64().unwrap();
    assert!((1..ZNODES).contains(&copied), "{copied}");

    fixture.undo_last("/moved").await;
    assert_eq!((fixture.summarize("/t").await, fixture.bytes("/moved").await), (before, None));
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_that_was_aborted_after_its_last_write_can_be_repeated() {
    let fixture = Fixture::new("repeated").await;
    let before = fixture.fill().await;
    let deletion = fixture.apply("delete", fixture.deletion()).await;
    fixture.abort_undo(&deletion, Moment::BeforeUndoEnds).await;
    assert_eq!(fixture.summarize("/t").await, before);

    let (status, repeat) = fixture.undo(&deletion).await;
    assert_eq!((status, repeat["noUndo"].as_str()), (200, Some("nothing_deleted")), "{repeat}");
    assert_eq!(fixture.summarize("/t").await, before);
    let undone = "select count(*) from znode_change where undone_by is not null";
    assert_eq!((fixture.count(undone).await, fixture.undo(&deletion).await.0), (1, 409));
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_is_kept_while_a_client_has_recreated_a_znode_otherwise() {
    let fixture = Fixture::new("remade").await;
    let before = fixture.fill().await;
    let deletion = fixture.apply("delete", fixture.deletion()).await;
    let expect_refusal = async || {
        let (status, problem) = fixture.undo(&deletion).await;
        let title = problem["title"].as_str().unwrap_or_default();
        assert!(status == 409 && title.contains("/t was changed again"), "{problem}");
    };

    let closed = "zk.create(root + '/t', b'top', acl=[make_acl('ip', '127.0.0.0/8', all=True)])";
    fixture.kazoo(&[closed]).await;
    expect_refusal().await;
    fixture.kazoo(&["zk.delete(root + '/t')"]).await;

    let owner = fixture.zk_client().await;
    let ephemeral = CreateMode::Ephemeral.with_acls(Acls::anyone_all());
    owner.create(&fixture.path("/t"), b"top", &ephemeral).await.unwrap();
    expect_refusal().await;
    owner.delete(&fixture.path("/t"), None).await.unwrap();

    fixture.kazoo(&["zk.create(root + '/t', b'top')"]).await;
    assert_eq!(fixture.undo(&deletion).await.0, 200);
    assert_eq!(fixture.summarize("/t").await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_brings_back_a_parent_that_allows_no_children() {
    let fixture = Fixture::new("no-children").await;
    let close = "acl = make_acl('world', 'anyone', read=True, write=True, delete=True, admin=True)
zk.set_acls(top, [acl])";
    let small = "zk.create(top + '/b', makepath=True); zk.delete(zk.create(top + '/consumed'))";
    let before = fixture.kazoo(&["top = root + '/small'", small, close, SUMMARIZE]).await;
    let deletion = json!({ "path": fixture.path("/small"), "below": 2 });
    let (status, problem) = fixture.undo(&fixture.apply("delete", deletion).await).await;
    assert_eq!(status, 200, "{problem}");
    assert_eq!(fixture.summarize("/small").await, before);

    let before = fixture.kazoo(&["top = root + '/t'", FILL, close, SUMMARIZE]).await;
    let deletion = fixture.apply("delete", fixture.deletion()).await;
    fixture.abort_undo(&deletion, Moment::BeforeSecondPart).await;
    let (status, problem) = fixture.undo(&deletion).await;
    assert_eq!(status, 200, "{problem}");
    assert_eq!(fixture.summarize("/t").await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_goes_on_below_a_parent_that_a_user_has_opened() {
    let fixture = Fixture::new("opened").await;
    let acl = "acl = lambda **more: [make_acl('world', 'anyone', True, True, delete=True, **more)]";
    fixture.kazoo(&["top = root + '/t'", FILL, acl, "zk.set_acls(top, acl())"]).await;
    let state = "result = [len(zk.get_children(root + '/t')), zk.get(root + '/t')[0].decode()]";
    let before = fixture.kazoo(&[state]).await;
    let deletion = fixture.apply("delete", fixture.deletion()).await;
    assert_eq!(fixture.undo(&deletion).await.0, 403);

    let reopen = format!(
        "if zk.exists(root + '/t'): zk.delete(root + '/t')
zk.create(root + '/t', {}.encode(), acl(create=True))",
        before[1]
    );
    fixture.kazoo(&[acl, &reopen]).await;
    let (status, problem) = fixture.undo(&deletion).await;
    assert_eq!(status, 200, "{problem}");
    assert_eq!(fixture.kazoo(&[state]).await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_of_an_unrecorded_delete_refuses_a_recreated_znode() {
    let fixture = Fixture::new("unrecorded").await;
    let before = fixture.fill().await;
    let operation = fixture.start_stalled("delete", fixture.deletion(), Moment::LastPartSent).await;
    fixture.control(&operation, "abort", "aborted").await;
    fixture.end_stall().await;
    let deletion = &fixture.changes("/t").await[0];

    fixture.kazoo(&["zk.create(root + '/t', b'of a client')"]).await;
    let (status, problem) = fixture.undo(deletion).await;
    assert!(status == 409 && problem.to_string().contains("/t was changed again"), "{problem}");

    fixture.kazoo(&["zk.delete(root + '/t')"]).await;
    assert_eq!(fixture.undo(deletion).await.0, 200);
    assert_eq!(fixture.summarize("/t").await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_of_a_move_carries_counters_back_before_it_deletes() {
    let fixture = Fixture::new("move-back").await;
    fixture.fill().await;
    let body = json!({ "path": fixture.path("/t"), "to": fixture.path("/moved") });
    let moved = fixture.apply("move", body).await;
    fixture.kazoo(&["zk.delete(zk.create(root + '/moved/job-', sequence=True))"]).await;
    let before = fixture.summarize("/moved").await;
    fixture.abort_undo(&moved, Moment::LastPartSent).await;

    assert_eq!(fixture.undo(&moved).await.0, 200);
    assert_eq!((fixture.summarize("/t").await, fixture.bytes("/moved").await), (before, None));
}

#[tokio::test(flavor = "multi_thread")]
async fn ctrl_c_aborts_a_copy_and_names_its_undo() {
    let fixture = Fixture::new("ctrl-c").await;
    fixture.fill().await;
    fixture.stall(Moment::BeforeSecondPart).await;
    let shell = Shell::new(&fixture.server.url, &fixture.editor.secret);
    let ensemble = fixture.ensemble_url.trim_start_matches("/ensembles/");
    let (from, to) = (fixture.path("/t"), fixture.path("/copy"));
    let copy = ["znodes", "copy", ensemble, &from, &to, "--reason", "x"];
    let (code, output) = shell.run_until(&copy, fixture.wait_for_stall()).await;
    fixture.end_stall().await;
    let copied = fixture.summarize("/copy").await[0].as_u64().unwrap();
    assert!(code == 1 && output.contains(&format!("made {copied} of {ZNODES}")), "{output}");

    let (_, advice) = output.split_once("Undo it with: menagerie ").expect(&output);
    let (code, output) = shell.run(&advice.split_whitespace().collect::<Vec<_>>()).await;
    assert_eq!((code, fixture.bytes("/copy").await), (0, None), "{output}");
}

#[tokio::test(flavor = "multi_thread")]
async fn move_goes_on_after_a_kill_and_has_one_outcome() {
    let mut fixture = Fixture::new("killed").await;
    let before = fixture.fill().await;
    let cluster = Members::shared().await.cluster();
    fixture.server.stop();
    let variables = [
        ("MENAGERIE_PROBE__SURVEY_INTERVAL_S", "0".to_owned()),
        ("MENAGERIE_PROBE__CANARY_INTERVAL_S", "0".to_owned()),
        ("MENAGERIE_ZNODES__MEASURE_DAILY", "false".to_owned()),
    ];
    let process = ServerProcess::start_with_env(&fixture.database.url(), &cluster, &variables);
    fixture.editor = fixture.editor.with_url(&format!("http://{}", process.address().await));
    let root = format!("{}/znode?path={}", fixture.ensemble_url, fixture.root);
    wait_until("the process reads znodes", 120, async || fixture.editor.get(&root).await.0 == 200)
        .await;
    let body = json!({ "path": fixture.path("/t"), "to": fixture.path("/moved") });
    let operation = fixture.start_stalled("move", body, Moment::FirstPartSent).await;
    process.kill();
    fixture.end_stall().await;

    fixture.server = TestServer::start(config(&fixture.database.url(), vec![cluster])).await;
    fixture.editor = fixture.editor.with_url(&fixture.server.url);
    fixture.expect_state(&operation, "succeeded").await;
    assert_eq!((fixture.summarize("/moved").await, fixture.bytes("/t").await), (before, None));
    let outcomes = "select o.result from audit_event i left join audit_event o on o.intent = \
        i.number and o.kind = 'outcome' where i.kind = 'intent' and i.action = 'move_znode'";
    let outcomes: Vec<Option<String>> =
        sqlx::query_scalar(outcomes).fetch_all(&fixture.database.pool).await.unwrap();
    assert_eq!(outcomes, [Some("done".to_owned())]);
}

#[tokio::test(flavor = "multi_thread")]
async fn write_of_a_client_stops_a_delete_and_outlasts_its_undo() {
    let fixture = Fixture::new("written").await;
    fixture.fill().await;
    let operation = fixture.pause_deletion().await;
    let last = "last = root + '/t/c' + 'x' * 2_000 + '/499'";
    fixture.kazoo(&[last, "zk.set(last, b'theirs')"]).await;
    fixture.control(&operation, "continue", "failed").await;
    let read = [last, "result = zk.get(last)[0].decode()"];
    assert_eq!(fixture.kazoo(&read).await, "theirs");

    fixture.undo_last("/t").await;
    assert_eq!(fixture.summarize("/t").await[0], ZNODES);
    assert_eq!(fixture.kazoo(&read).await, "theirs");
}

#[tokio::test(flavor = "multi_thread")]
async fn open_operation_refuses_only_those_that_overlap() {
    let fixture = Fixture::new("overlap").await;
    fixture.fill().await;
    fixture.kazoo(&["zk.create(root + '/t2/child', makepath=True)"]).await;
    fixture.pause_deletion().await;
    // The ACLs of two znodes already take more than one transaction.
    let acl = async |subpath: &str| {
        let count = fixture.summarize(subpath).await[0].take();
        let acl = ["world:anyone:cdrwa", "ip:10.0.0.2:r"];
        json!({ "path": fixture.path(subpath), "version": 0, "acl": acl, "below": count })
    };
    for subpath in ["", "/t", &format!("/t/c{}", "x".repeat(2_000))] {
        let (status, problem) = fixture.request("acl", acl(subpath).await).await;
        assert_eq!((status, problem["kind"].as_str()), (409, Some("busy")), "{problem}");
    }
    fixture.apply("acl", acl("/t2").await).await;
    let entries = ["result = [len(zk.get_acls(root + path)[0]) for path in ['/t', '/t2/child']]"];
    assert_eq!(fixture.kazoo(&entries).await, json!([1, 2]));
}

#[tokio::test]
async fn restart_runs_beside_a_delete_and_restore_ends_it() {
    let database = TestDatabase::new().await;
    let store = &database.store;
    let deletion = |name: &EnsembleName| {
        let path = ZnodePath::parse("/t").unwrap();
        let intent = ZnodeIntent {
            action: DataAction::DeleteZnode,
            job: uuid::Uuid::now_v7().to_string(),
            path: Some(path.clone()),
            verbs: Vec::new(),
        };
        let lock = TreeLock { host: name.clone(), subtrees: vec![path] };
        Intent::Data(Box::new(DataIntent { change: DataChange::Znodes(intent), lock }))
    };
    let [restarted, restored] = ["a", "b"].map(|name| EnsembleName::new("alpha", "orders", name));
    let beside = begin(store, &restarted, deletion(&restarted)).await.unwrap();
    let ended = begin(store, &restored, deletion(&restored)).await.unwrap();
    begin(store, &restarted, Intent::RESTART).await.unwrap();
    let intent =
        Intent::Restore { source: restored.clone(), at: Timestamp::from_ms(0), zxid: None };
    let restore = begin(store, &restored, intent).await.unwrap();

    assert!(store.find_operation(&beside).await.unwrap().unwrap().row.state.is_open());
    let ended = store.find_operation(&ended).await.unwrap().unwrap();
    assert_eq!(
        (ended.row.state, ended.failure),
        (OperationState::Failed, Some(FailureReason::Superseded { by: restore.clone() }))
    );
    let outcomes = sqlx::query_scalar("select count(*) from audit_event where kind = 'outcome'");
    let outcomes: i64 = outcomes.fetch_one(&database.pool).await.unwrap();
    assert_eq!(outcomes, 1);
    let refused = begin(store, &restored, deletion(&restored)).await;
    assert!(matches!(refused, Err(BeginError::Busy(holder)) if holder == restore));

    let recovered = EnsembleName::new("alpha", "orders", "c");
    let ended = begin(store, &recovered, deletion(&recovered)).await.unwrap();
    let recovery = begin(store, &recovered, Intent::Recover { lost: vec![2, 3] }).await.unwrap();
    let ended = store.find_operation(&ended).await.unwrap().unwrap();
    assert_eq!(
        (ended.row.state, ended.failure),
        (OperationState::Failed, Some(FailureReason::Superseded { by: recovery }))
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn plan_and_failure_show_paths_only_to_their_readers() {
    let fixture = Fixture::new("unlisted").await;
    let fill = [
        "zk.create(root + '/a')",
        "zk.create(root + '/b', acl=[make_acl('world', 'anyone', read=True)])",
    ];
    fixture.kazoo(&fill).await;
    let acl = ["world:anyone:cdrwa", "ip:10.0.0.2:r"];
    let body = json!({ "path": fixture.root, "version": 0, "acl": acl, "below": 3 });
    assert_eq!(fixture.request("acl", body).await.0, 409);
    let id = fixture.editor.get("/operations").await.1["items"][0]["id"].take();
    let operation = format!("/operations/{}", id.as_str().unwrap());

    let ensemble = fixture.ensemble_url.trim_start_matches("/ensembles/");
    let name = &fixture.root[1..];
    for (user, subtree, may_read) in [("mei", fixture.root.as_str(), true), ("li", "/other", false)]
    {
        let scope = format!("{ensemble}:{subtree}");
        let client = api_client(&fixture.server, "viewer", &scope).await;
        let (status, json) = client.get(&operation).await;
        assert_eq!((status, json.to_string().contains(name)), (200, may_read), "{json}");
        let viewer = signed_in_user(&fixture.server, user, "viewer", &scope).await;
        let page = viewer.get_text(&operation).await;
        assert_eq!(page.contains(name), may_read, "{page}");
        assert!(may_read || !viewer.get_text("/operations").await.contains(name));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_is_encrypted_in_the_backup_folder_and_swept_when_old() {
    let (fixture, folder) = Fixture::with_folder("encrypted", |backup| {
        backup.exact.key = Some("a key for backups, as long as it must be".into());
    })
    .await;
    let before = fixture.fill().await;
    let deleted = fixture.apply("delete", fixture.deletion()).await;
    let sweep = async |update: &'static str| {
        fixture.database.pool.execute(update).await.unwrap();
        // The second pass removes the spools whose parts the first has removed.
        for _ in 0..2 {
            fixture.server.app.services.znodes().sweep_spools().await.unwrap();
        }
    };
    sweep("update znode_spool set expires_at = now() - interval '1 hour'").await;
    let files = read_files(folder.path());
    assert!(!files.is_empty() && !files.iter().any(|file| contains(file, &fixture.root)));
    assert_eq!(fixture.count_undo_parts().await, (0, files.len() as i64));
    assert_eq!(fixture.count("select count(*) from znode_part where kind <> 'undo'").await, 0);
    assert_eq!(fixture.undo(&deleted).await.0, 200);
    assert_eq!(fixture.summarize("/t").await, before);

    sweep(
        "update znode_spool set expires_at = now() - interval '31 days', \
         changed_at = now() - interval '31 days'",
    )
    .await;
    assert_eq!(fixture.count("select count(*) from znode_spool").await, 0);
    assert_eq!(read_files(folder.path()).len(), 0);
    assert_eq!(fixture.changes("/t").await[0]["undoable"], false);
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_outside_allow_modes_stays_in_postgres_while_it_is_needed() {
    let (fixture, folder) =
        Fixture::with_folder("kept-out", |backup| backup.allow_modes.clear()).await;
    let before = fixture.fill().await;
    let operation = fixture.pause_deletion().await;
    let age = "update znode_spool set expires_at = now() - interval '31 days', \
        changed_at = now() - interval '31 days'";
    fixture.database.pool.execute(age).await.unwrap();
    fixture.server.app.services.znodes().sweep_spools().await.unwrap();
    fixture.control(&operation, "continue", "succeeded").await;
    assert!(matches!(fixture.count_undo_parts().await, (1.., 0)));
    // An unencrypted part shows its first path, so the test of the encrypted ones can find that.
    let first = sqlx::query_scalar("select content from znode_part where kind = 'undo'");
    let first: Vec<u8> = first.fetch_one(&fixture.database.pool).await.unwrap();
    assert!(contains(&first, &fixture.root));

    fixture.undo_last("/t").await;
    assert_eq!(fixture.summarize("/t").await, before);
    assert_eq!(read_files(folder.path()).len(), 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn secret_tree_has_no_undo_and_stays_out_of_the_backup_folder() {
    let (mut fixture, folder) = Fixture::with_folder("secret", |_| {}).await;
    // The test configuration lists `/secrets` as secret.
    fixture.root = format!("/secrets{}", fixture.root);
    let before = fixture.fill().await;
    let copy = json!({ "path": fixture.path("/t"), "to": fixture.path("/copy") });
    assert_eq!(fixture.apply("copy", copy).await["noUndo"], "secret");
    assert_eq!(fixture.summarize("/copy").await, before);
    let plain = "select count(*) from znode_part where kind = 'writes' and not is_encrypted";
    assert_eq!(fixture.count(plain).await, 0);

    let mut deletion = fixture.deletion();
    assert_eq!(fixture.request("delete", deletion.clone()).await.0, 409);
    assert_eq!(fixture.summarize("/t").await, before);
    deletion["withoutUndo"] = true.into();
    assert_eq!(fixture.apply("delete", deletion).await["noUndo"], "secret");
    assert_eq!((fixture.bytes("/t").await, fixture.count_undo_parts().await), (None, (0, 0)));
    let id = fixture.editor.get("/operations").await.1["items"][0]["id"].take();
    let editor = signed_in_user(&fixture.server, "mei", "editor", "*").await;
    let page = editor.get_text(&format!("/operations/{}", id.as_str().unwrap())).await;
    assert!(page.contains("no undo was kept") && !page.contains("/znodes/undo/"), "{page}");
    assert_eq!(read_files(folder.path()).len(), 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn large_file_is_imported_by_rest_and_by_page() {
    let fixture = Fixture::new("uploaded").await;
    let before = fixture.fill().await;
    let (_, file) = fixture.command("export", &[&fixture.path("/t")]).await;
    assert!(file.len() > 2_500_000, "{}", file.len());

    let url = format!("{}/znode/uploads", fixture.ensemble_url);
    // An array on one line, with children before their parents.
    let lines: Vec<&str> = file.lines().rev().collect();
    let array = format!("[{}]", lines.join(","));
    let array = array.replace(r#","first":true"#, "").replace(r#","last":true"#, "");
    let request = fixture.editor.request("POST", &url).body(array);
    let request = request.header("content-type", "application/octet-stream");
    let (status, upload) = status_and_json(request.send().await.unwrap()).await;
    assert_eq!(status, 201, "{upload}");
    let import = json!({ "upload": upload["id"], "under": fixture.path("/by-rest") });
    assert_eq!(fixture.apply("import", import).await["created"], ZNODES);
    assert_eq!(fixture.summarize("/by-rest").await, before);

    let to = fixture.path("/by-page");
    let (location, preview) = fixture.post_import(&[("to", &to), ("file", &file)]).await;
    assert!(location.contains("upload="), "{location}");
    let upload = upload_id(&preview);
    let confirmation = [("upload", upload.as_str()), ("to", to.as_str()), ("reason", "CHG-8")];
    let (location, _) = fixture.post_import(&confirmation).await;
    assert!(!location.contains("problem="), "{location}");
    let succeeded = "select count(*) from operation where state = 'succeeded'";
    wait_until("both imports end", 60, async || fixture.count(succeeded).await == 2).await;
    assert_eq!(fixture.summarize("/by-page").await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn file_in_any_order_gives_a_missing_parent_the_nearest_acl() {
    let fixture = Fixture::new("any-order").await;
    let line = |subpath: &str| json!({ "path": fixture.path(subpath) });
    let mut guarded = line("/guarded");
    guarded["acl"] = json!(["ip:127.0.0.0/8:cdrwa"]);
    // These long paths take more memory than the planner has.
    let between = (0..3_500).map(|number| line(&format!("/long/{number:02000}")));
    let lines = [line("/long"), guarded].into_iter().chain(between);
    let file: Vec<String> =
        lines.chain([line("/guarded/omitted/leaf")]).map(|line| line.to_string()).collect();
    let url = format!("{}/znode/uploads", fixture.ensemble_url);
    let request = fixture.editor.request("POST", &url).body(file.join("\n"));
    let request = request.header("content-type", "application/octet-stream");
    let (status, upload) = status_and_json(request.send().await.unwrap()).await;
    assert_eq!(status, 201, "{upload}");

    let import = json!({ "upload": upload["id"] });
    let (_, preview) = fixture.request("import?dryRun=true", import.clone()).await;
    assert_eq!(preview["created"], 3_504, "{preview}");
    fixture.apply("import", import).await;
    let schemes = "result = [a.id.scheme for a in zk.get_acls(root + '/guarded/omitted')[0]]";
    assert_eq!(fixture.kazoo(&[schemes]).await, json!(["ip"]));
}
