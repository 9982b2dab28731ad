//! The audit log: it is append-only for every role, all replicas share one hash chain, and modified
//! rows are detected.

use menagerie_model::{
    EnsembleName, Timestamp,
    access::Scope,
    audit::{AuditAction, AuditQuery, AuditResult},
    znodes::ZnodePath,
};
use menagerie_store::{AuditIntent, AuditOutcome, ChainState, Incarnation, Store};
use server::admin::verify_audit;
use sqlx::{Connection, Executor, PgConnection};

use crate::support::{operations::wait_until, postgres::TestDatabase};

fn at(seconds: i64) -> Timestamp {
    Timestamp::from_ms(1_795_442_537_250 + seconds * 1000)
}

fn sign_in_intent(actor: &str, seconds: i64) -> AuditIntent {
    AuditIntent {
        at: at(seconds),
        actor: actor.into(),
        action: AuditAction::SignIn,
        ensemble: None,
        reason: None,
        origin: "203.0.113.9".into(),
        request_id: "req-1".into(),
        operation: None,
        before: None,
        after: None,
        token: None,
    }
}

/// Creates a database with three audit events in five rows. The second event was refused, and the
/// third has no outcome.
async fn seeded_database() -> TestDatabase {
    let db = TestDatabase::new().await;
    let done = db.store.begin_audit(&sign_in_intent("mei", 0)).await.unwrap();
    db.store.complete_audit(done, &AuditOutcome::done(at(1))).await.unwrap();
    db.store.record_refused(&sign_in_intent("guest", 2), "sign_in_refused").await.unwrap();
    let scale = AuditIntent { action: AuditAction::Scale, ..sign_in_intent("Ana Kovač", 3) };
    db.store
        .begin_audit(
            &scale
                .with_ensemble(&EnsembleName::new("alpha", "orders", "zk-orders"))
                .with_reason(" CHG-20417 "),
        )
        .await
        .unwrap();
    db
}

async fn matching_numbers(store: &Store, query: AuditQuery) -> Vec<i64> {
    store
        .list_audit(&query, &[Scope::Everything])
        .await
        .unwrap()
        .events
        .into_iter()
        .map(|event| event.number)
        .collect()
}

#[tokio::test]
async fn intent_and_outcome_are_listed_as_one_event() {
    let db = seeded_database().await;
    let page = db.store.list_audit(&AuditQuery::default(), &[Scope::Everything]).await.unwrap();
    let events: Vec<_> = page
        .events
        .iter()
        .map(|e| (e.number, e.actor.as_str(), e.result, e.refusal.as_deref()))
        .collect();
    assert_eq!(
        events,
        [
            (5, "Ana Kovač", AuditResult::Started, None),
            (3, "guest", AuditResult::Refused, Some("sign_in_refused")),
            (1, "mei", AuditResult::Done, None),
        ]
    );
    assert_eq!((page.matched, page.next_before, page.invalid_field), (3, None, None));
    assert_eq!(page.events[0].reason.as_deref(), Some("CHG-20417"));
    assert_eq!((page.events[2].at, page.events[2].ended_at), (at(0), Some(at(1))));
}

#[tokio::test]
async fn repeated_outcome_is_recorded_once() {
    let db = seeded_database().await;
    for _ in 0..2 {
        db.store.complete_audit(5, &AuditOutcome::failed(at(4), "conflict")).await.unwrap();
    }
    assert_eq!(
        matching_numbers(
            &db.store,
            AuditQuery { result: "failed".into(), ..AuditQuery::default() }
        )
        .await,
        [5]
    );
    assert!(matches!(db.store.verify_chain().await.unwrap(), ChainState::Verified { rows: 6, .. }));
}

#[tokio::test]
async fn filters_select_matching_events() {
    let db = seeded_database().await;
    let q = AuditQuery::default;
    assert_eq!(matching_numbers(&db.store, AuditQuery { actor: "KOVA".into(), ..q() }).await, [5]);
    assert_eq!(
        matching_numbers(&db.store, AuditQuery { ensemble: "orders/zk".into(), ..q() }).await,
        [5]
    );
    assert_eq!(
        matching_numbers(&db.store, AuditQuery { action: "sign_in".into(), ..q() }).await,
        [3, 1]
    );
    assert_eq!(
        matching_numbers(&db.store, AuditQuery { result: "started".into(), ..q() }).await,
        [5]
    );
    assert_eq!(
        matching_numbers(&db.store, AuditQuery { since: at(2).rfc3339(), ..q() }).await,
        [5, 3]
    );
    assert_eq!(
        matching_numbers(&db.store, AuditQuery { until: at(2).rfc3339(), ..q() }).await,
        [3, 1]
    );
    assert_eq!(matching_numbers(&db.store, AuditQuery { before: "3".into(), ..q() }).await, [1]);
    assert_eq!(
        matching_numbers(&db.store, AuditQuery { actor: "%\0_'".into(), ..q() }).await,
        [0i64; 0]
    );
}

#[tokio::test]
async fn pagination_continues_after_previous_page() {
    let db = TestDatabase::new().await;
    for i in 0..60 {
        db.store.begin_audit(&sign_in_intent("mei", i)).await.unwrap();
    }
    let first = db.store.list_audit(&AuditQuery::default(), &[Scope::Everything]).await.unwrap();
    assert_eq!((first.events.len(), first.next_before, first.matched), (50, Some(11), 60));
    let next_page = AuditQuery { before: "11".into(), ..AuditQuery::default() };
    let second = db.store.list_audit(&next_page, &[Scope::Everything]).await.unwrap();
    assert_eq!((second.events[0].number, second.events.len(), second.next_before), (10, 10, None));
}

#[tokio::test]
async fn superuser_cannot_update_delete_or_truncate_rows() {
    let db = seeded_database().await;
    for statement in [
        "update audit_event set actor = 'nobody'",
        "delete from audit_event where number = 5",
        "truncate audit_event cascade",
        "set session_replication_role = replica; delete from audit_event",
        "insert into audit_event (number, kind, at, intent, result, previous_hash, hash)
         select 9, 'outcome', at, 5, 'done', previous_hash, hash from audit_event where number = 5",
    ] {
        let mut connection = db.pool.acquire().await.unwrap();
        let result = connection.execute(sqlx::AssertSqlSafe(statement)).await;
        assert!(result.is_err(), "{statement}");
        connection.detach();
    }
    assert!(matches!(db.store.verify_chain().await.unwrap(), ChainState::Verified { rows: 5, .. }));
}

#[tokio::test]
async fn table_owner_has_no_privilege_to_change_rows() {
    let db = seeded_database().await;
    let mut owner = PgConnection::connect(&db.url()).await.unwrap();
    for change in [
        "update audit_event set actor = ''",
        "delete from audit_event",
        "truncate audit_event cascade",
    ] {
        let error = owner.execute(sqlx::AssertSqlSafe(change)).await.unwrap_err().to_string();
        assert!(error.contains("permission denied"), "{change}: {error}");
    }
    owner.close().await.unwrap();
}

#[tokio::test]
async fn triggers_work_in_restore_without_search_path() {
    let db = seeded_database().await;
    let insert_outcome = |intent: i64| {
        let columns = "number, kind, at, intent, result, previous_hash, hash";
        format!(
            "set search_path = ''; insert into public.audit_event ({columns})
             select 6, 'outcome', at, {intent}, 'done', hash, hash from public.audit_event where number = 5"
        )
    };
    let run = async |sql: String| {
        let mut connection = db.pool.acquire().await.unwrap().detach();
        connection.execute(sqlx::AssertSqlSafe(sql)).await.map(drop)
    };
    for number in [4, 9] {
        let error = run(insert_outcome(number)).await.unwrap_err().to_string();
        assert!(error.contains("there is no intent"), "{number}: {error}");
    }
    run(insert_outcome(5)).await.unwrap();
    let account = "insert into public.account (id, name, kind, created_at) values \
        (gen_random_uuid(), 'ci', 'service', '2026-11-23')";
    run(format!("set search_path = ''; {account}")).await.unwrap();
}

/// Runs a statement with the table's triggers disabled, which only its owner can do.
async fn tamper(db: &TestDatabase, statement: &str) {
    let sql = format!(
        "alter table audit_event disable trigger all; {statement}; alter table audit_event enable \
         always trigger all"
    );
    let sql = sql.replace(" enable always trigger all", " enable trigger all");
    db.pool.execute(sqlx::AssertSqlSafe(sql)).await.unwrap();
}

#[tokio::test]
async fn audit_verify_reports_length_and_last_hash() {
    let db = seeded_database().await;
    let ChainState::Verified { rows, last_hash } = db.store.verify_chain().await.unwrap() else {
        panic!("broken")
    };
    let stored: Vec<u8> = sqlx::query_scalar("select hash from audit_event where number = 5")
        .fetch_one(&db.pool)
        .await
        .unwrap();
    assert_eq!((rows, last_hash), (5, hex::encode(stored)));
}

#[tokio::test]
async fn audit_verify_detects_modified_row() {
    for (statement, number) in [
        ("update audit_event set actor = 'nobody' where number = 1", 1),
        ("update audit_event set result = 'done', refusal = null where number = 4", 4),
        ("update audit_event set at = at + interval '1 microsecond' where number = 3", 3),
        ("update audit_event set reason = null where number = 5", 5),
        ("delete from audit_event where number = 2", 2),
    ] {
        let db = seeded_database().await;
        tamper(&db, statement).await;
        assert_eq!(
            db.store.verify_chain().await.unwrap(),
            ChainState::Broken { number },
            "{statement}"
        );
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn concurrent_replicas_write_one_gapless_chain() {
    let db = TestDatabase::new().await;
    let writers = (0..8).map(|writer| {
        let store = Store::connect_lazy(&db.url().into()).unwrap();
        tokio::spawn(async move {
            for i in 0..25 {
                store
                    .record_refused(&sign_in_intent(&format!("writer {writer}"), i), "busy")
                    .await
                    .unwrap();
            }
        })
    });
    futures::future::join_all(writers).await.into_iter().for_each(|joined| joined.unwrap());
    assert!(matches!(
        db.store.verify_chain().await.unwrap(),
        ChainState::Verified { rows: 400, .. }
    ));
}

#[tokio::test]
async fn arbitrary_user_input_is_stored() {
    let db = TestDatabase::new().await;
    let intent = AuditIntent {
        actor: "a\0b\u{202e}'; drop table audit_event; --".repeat(500),
        ..sign_in_intent("", 0)
    };
    db.store.record_refused(&intent.with_reason("\0"), "sign_in_refused").await.unwrap();
    assert!(matches!(db.store.verify_chain().await.unwrap(), ChainState::Verified { rows: 2, .. }));
}

#[tokio::test]
async fn audit_verify_has_exit_code_for_each_outcome() {
    let db = seeded_database().await;
    let verified = verify_audit(&db.store).await;
    assert_eq!(
        (verified.code, verified.text.starts_with("verified: 5 rows")),
        (0, true),
        "{}",
        verified.text
    );
    tamper(&db, "update audit_event set origin = '' where number = 3").await;
    let broken = verify_audit(&db.store).await;
    assert_eq!(
        (broken.code, broken.text.starts_with("broken at row 3")),
        (1, true),
        "{}",
        broken.text
    );
    let unreachable = Store::connect_lazy(&"postgres:///none?host=/nowhere".into()).unwrap();
    assert_eq!(verify_audit(&unreachable).await.code, 2);
}

/// Clients can disconnect at any moment, which drops their request's future at an arbitrary await
/// point.
#[tokio::test]
async fn cancelled_write_leaves_no_open_transaction() {
    let db = TestDatabase::new().await;
    let open = "select count(*) from pg_stat_activity where datname = current_database() and state \
        like 'idle in transaction%'";
    let count = async || sqlx::query_scalar::<_, i64>(open).fetch_one(&db.pool).await.unwrap();
    for polls in 1..=12 {
        let mut polls_left = polls;
        let intent = sign_in_intent("mei", 0);
        let mut write = Box::pin(async { db.store.begin_audit(&intent).await.map(drop) });
        std::future::poll_fn(|cx| {
            polls_left -= 1;
            let should_continue = write.as_mut().poll(cx).is_pending() && polls_left > 0;
            if should_continue { std::task::Poll::Pending } else { std::task::Poll::Ready(()) }
        })
        .await;
        drop(write);
        let mut tries = 0;
        while count().await > 0 {
            tries += 1;
            assert!(tries < 30, "dropped after {polls} polls, and its transaction is still open");
            tokio::time::sleep(std::time::Duration::from_millis(100)).await;
        }
    }
}

/// Fills the log with this many completed events of 1,000 ensembles. Their hashes are no chain.
async fn database_with_events(count: i64) -> TestDatabase {
    let db = TestDatabase::new().await;
    let fill = format!(
        "set local session_replication_role = replica;
         alter table audit_event disable trigger audit_event_chain;
         insert into audit_event (number, kind, at, actor, action, cluster, namespace, ensemble, origin, request_id, previous_hash, hash)
         select 2 * n - 1, 'intent', now(), 'user-' || n || '.', 'scale', 'alpha', 'team' || n % 200, 'zk' || n % 1000, '', '', sha256(''), sha256('')
         from generate_series(1, {count}) n;
         insert into audit_event (number, kind, at, intent, result, previous_hash, hash)
         select 2 * n, 'outcome', now(), 2 * n - 1, 'done', sha256(''), sha256('') from generate_series(1, {count}) n;
         analyze audit_event"
    );
    db.pool.execute(sqlx::AssertSqlSafe(fill)).await.unwrap();
    db
}

#[tokio::test]
async fn later_pages_read_only_their_own_rows() {
    let db = database_with_events(60_000).await;
    let mut query = AuditQuery::default();
    for _ in 0..10 {
        let (events, before) =
            db.store.audit_batch(&query, &[Scope::Everything], 500).await.unwrap();
        assert_eq!(events.len(), 500);
        query.before = before.unwrap().to_string();
    }

    // A connection reports what it has read when it ends.
    db.store.close().await;
    let has_ended = "select count(*) = 0 from pg_stat_activity where datname = current_database() \
        and application_name like 'menagerie %'";
    wait_until("the connections have ended", 60, async || {
        sqlx::query_scalar(has_ended).fetch_one(&db.pool).await.unwrap()
    })
    .await;
    let rows_read = "select seq_tup_read + idx_tup_fetch from pg_stat_user_tables where relname = \
        'audit_event'";
    let rows_read: i64 = sqlx::query_scalar(rows_read).fetch_one(&db.pool).await.unwrap();
    assert!((5_000..50_000).contains(&rows_read), "{rows_read}");
}

#[tokio::test]
async fn rare_events_are_all_found_and_counted() {
    let db = database_with_events(20_000).await;
    let scopes = ["alpha/team7/zk7", "alpha/team8", "beta"].map(|scope| scope.parse().unwrap());
    let mut query = AuditQuery { result: "done".into(), ..AuditQuery::default() };
    let mut numbers = Vec::new();
    loop {
        let page = db.store.list_audit(&query, &scopes).await.unwrap();
        assert_eq!(page.matched, 120);
        numbers.extend(page.events.iter().map(|event| event.number));
        let Some(before) = page.next_before else { break };
        query.before = before.to_string();
    }
    let expected =
        (1..=20_000_i64).rev().filter(|n| n % 1000 == 7 || n % 200 == 8).map(|n| 2 * n - 1);
    assert_eq!(numbers, Vec::from_iter(expected));

    let oldest = db
        .store
        .list_audit(
            &AuditQuery { actor: "user-1.".into(), ..AuditQuery::default() },
            &[Scope::Everything],
        )
        .await
        .unwrap();
    assert_eq!((oldest.matched, oldest.events[0].number, oldest.next_before), (1, 1, None));
}

#[tokio::test]
async fn sweep_ends_abandoned_backups() {
    let db = TestDatabase::new().await;
    let mut numbers = Vec::new();
    for (action, seconds) in [
        (AuditAction::BackUp, 0),
        (AuditAction::UploadBackup, 0),
        (AuditAction::BackUp, 0),
        (AuditAction::BackUp, 20),
    ] {
        let intent = AuditIntent { action, ..sign_in_intent("mei", seconds) };
        numbers.push(db.store.begin_audit(&intent).await.unwrap());
    }
    let [abandoned, upload, done, _recent] = numbers[..] else { unreachable!() };
    db.store.complete_audit(done, &AuditOutcome::done(at(1))).await.unwrap();

    db.store.end_interrupted_changes(at(10), at(30)).await.unwrap();

    let ended = "select intent from audit_event where refusal = 'interrupted' order by intent";
    let ended: Vec<i64> = sqlx::query_scalar(ended).fetch_all(&db.pool).await.unwrap();
    assert_eq!(ended, [abandoned, upload]);
}

#[tokio::test]
async fn sweep_ends_abandoned_changes_and_leaves_their_undo_as_it_was() {
    let db = TestDatabase::new().await;
    let (name, path) = (EnsembleName::new("alpha", "orders", "zk"), ZnodePath::root());
    let current = Incarnation { uid: "uid".into(), since: at(0) };
    let mut numbers = Vec::new();
    for seconds in [0, 0, 0, 20] {
        let intent =
            AuditIntent { action: AuditAction::DeleteZnode, ..sign_in_intent("mei", seconds) };
        let begun = db.store.begin_znode_change(&intent, &name, &current.uid, &path, Some("[]"));
        numbers.push(begun.await.unwrap());
    }
    let [abandoned, undone, done, recent] = numbers[..] else { unreachable!() };
    db.store.complete_audit(done, &AuditOutcome::done(at(1))).await.unwrap();
    db.store.mark_znode_change_undone(undone, recent).await.unwrap();
    // The upgrade has ended this restore.
    let restore = db.store.begin_audit(&sign_in_intent("mei", 20)).await.unwrap();
    let insert = "insert into restore
          (number, cluster, namespace, ensemble, backup_at, target, actor, alive_at, state, why)
        values ($1, 'a', 'b', 'c', now(), 'a/b/d', 'mei', now(), 'failed', 'upgraded')";
    sqlx::query(insert).bind(restore).execute(&db.pool).await.unwrap();

    db.store.end_interrupted_changes(at(10), at(30)).await.unwrap();

    let ended = "select intent from audit_event where refusal = 'interrupted' order by intent";
    let ended: Vec<i64> = sqlx::query_scalar(ended).fetch_all(&db.pool).await.unwrap();
    assert_eq!(ended, [abandoned, undone, restore]);
    for (number, is_undoable) in [(abandoned, true), (undone, false)] {
        let undo = db.store.find_undo(&name, &current, number).await.unwrap().unwrap();
        assert_eq!(undo.is_uncertain_delete, is_undoable);
    }
    let listed = db.store.znode_changes(&name, &current, &path, 10).await.unwrap();
    let undoable: Vec<bool> = listed.iter().map(|change| change.undoable).collect();
    assert_eq!(undoable, [true, true, false, true]);
}
