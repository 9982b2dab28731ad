//! Postgres fails in the middle of a change. A trigger picks the moment, and answers as a server
//! that shuts down does.

use sqlx::Executor;

use super::*;
use crate::znodes::operations::Moment;

impl Fixture {
    /// Fails each new audit row that meets the condition.
    async fn fail_audit_rows(&self, condition: &str) {
        let trigger = format!(
            "create function fail_audit() returns trigger language plpgsql as $$ begin
                 if {condition} then raise exception 'shutting down' using errcode = '57P01'; end if;
                 return new;
             end $$;
             create trigger fail_audit before insert on audit_event for each row execute function fail_audit()"
        );
        self.database.pool.execute(sqlx::AssertSqlSafe(trigger)).await.unwrap();
    }

    async fn last_change(&self) -> Value {
        self.changes("").await.remove(0)
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn unrecorded_outcome_is_reported_and_recorded_later() {
    let fixture = Fixture::new("late-outcome").await;
    fixture.fail_audit_rows("new.kind = 'outcome'").await;
    let (code, output) =
        fixture.command("set", &[&fixture.root, "--text", "new", "--reason", "x"]).await;
    assert!(
        code == 1 && output.contains("was made") && !output.contains("Nothing was changed"),
        "{code} {output}"
    );
    assert_eq!(fixture.bytes("").await.unwrap(), b"new");
    fixture.database.pool.execute("drop trigger fail_audit on audit_event").await.unwrap();
    fixture
        .server
        .wait_until("the outcome is recorded", async || {
            fixture.last_change().await["result"] == "done"
        })
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_of_delete_without_outcome_creates_what_is_missing() {
    let fixture = Fixture::new("no-outcome").await;
    fixture
        .kazoo(&["for name in 'abc': zk.create(f'{root}/t/{name}', b'precious', makepath=True)"])
        .await;
    fixture.fail_audit_rows("exists (select from audit_event where number = new.intent and action = 'delete_znode')").await;
    fixture.request("delete", json!({ "path": fixture.path("/t"), "below": 4 })).await;
    // As if the delete had stopped before these two, and a client had written since.
    fixture.kazoo(&["zk.create(root + '/t/a', b'theirs', makepath=True)"]).await;

    let change = fixture.last_change().await;
    let (status, problem) = fixture.undo(&change).await;
    assert_eq!(
        (status, &change["result"], &change["undoable"]),
        (200, &json!("started"), &json!(true)),
        "{problem}"
    );
    let data = fixture
        .kazoo(&["result = [zk.get(f'{root}/t/{name}')[0].decode() for name in 'abc']"])
        .await;
    assert_eq!(data, json!(["theirs", "precious", "precious"]));

    fixture.kazoo(&["zk.delete(root + '/t/b')"]).await;
    assert_eq!(
        fixture.undo(&change).await.0,
        409,
        "a second undo would bring back what a client has deleted since"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn interrupted_import_goes_on_by_itself() {
    let fixture = Fixture::new("half-import").await;
    let file = tempfile::NamedTempFile::new().unwrap();
    let lines: String = (0..1_100)
        .map(|n| format!("{}\n", json!({ "path": fixture.path(&format!("/{n}")), "text": "" })))
        .collect();
    std::fs::write(&file, lines).unwrap();
    fixture.stall(Moment::FirstPartSent).await;
    let arguments = [file.path().to_str().unwrap(), "--reason", "x"];
    let ((code, output), ()) = tokio::join!(fixture.command("import", &arguments), async {
        fixture.wait_for_stall().await;
        fixture.end_stall().await;
    });
    assert!(code == 0 && output.contains("created 1100"), "{code} {output}");
    let count = ["result = len(zk.get_children(root))"];
    assert_eq!(fixture.kazoo(&count).await, 1_100);

    assert_eq!(fixture.undo(&fixture.last_change().await).await.0, 200);
    assert_eq!(fixture.kazoo(&count).await, 0);
}
