//! A stored row that this version can't read is counted and shown as unreadable, and hides no other
//! row.

use std::{collections::BTreeSet, io::Write};

use flate2::{Compression, write::DeflateEncoder};
use menagerie_core::clock::Clock;
use menagerie_model::{EnsembleName, access::GroupRuleId, timestamp::HOUR};
use menagerie_store::TimelineRow;
use serde_json::{Value, json};
use sqlx::Executor;

use crate::support::{
    actor, credentials,
    kube::offline_cluster,
    members::Members,
    postgres::TestDatabase,
    test_server::{TestServer, shared_ensemble_path, signed_in_to},
    users::{api_client, signed_in_user},
};

fn unreadable_metrics(server: &TestServer) -> Vec<String> {
    let metrics = server.app.services.fleet().render_metrics();
    let mut lines: Vec<_> = metrics
        .lines()
        .filter_map(|line| line.strip_prefix("menagerie_unreadable_rows"))
        .map(str::to_owned)
        .collect();
    lines.sort();
    lines
}

async fn execute(database: &TestDatabase, statements: String) {
    database.pool.execute(sqlx::AssertSqlSafe(statements)).await.unwrap();
}

fn column(page: &Value, field: &str) -> Vec<Value> {
    page["items"]
        .as_array()
        .unwrap_or_else(|| panic!("{page}"))
        .iter()
        .map(|item| item[field].clone())
        .collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn timeline_shows_unreadable_rows_in_their_place() {
    let (server, database) = signed_in_to(Members::shared().await.cluster()).await;
    let url = shared_ensemble_path(&server).await;
    let name = EnsembleName::new("test", &Members::shared().await.namespace, "zk");
    let readable = TimelineRow::alert(
        &name.to_string().parse().unwrap(),
        Clock.now().plus_ms(-HOUR / 6),
        None,
        menagerie_model::alerts::AlertEvent::Fired,
    );
    database.store.save_timeline(&[readable]).await.unwrap();
    let rows = format!(
        r#"insert into timeline (ensemble, kind, key, at, body) values
             ('{name}', 'event', 'a', date_trunc('second', now()) - interval '5 min',
               '{{"of_a_newer_version":{{}}}}'),
             ('{name}', 'state', 'b', date_trunc('second', now()) - interval '15 min', '{{"at":');
           insert into series (tier, ensemble, starts_at, ends_at, packed)
           values (0, '{name}', now() - interval '5 min', now() - interval '4 min', 'damaged')"#
    );
    execute(&database, rows).await;

    let viewer = api_client(&server, "viewer", "*").await;
    assert_eq!(
        column(&viewer.get(&format!("{url}/timeline")).await.1, "kind"),
        ["unreadable", "alert", "unreadable"]
    );
    let page = server.get(&format!("{url}/timeline")).await.text().await.unwrap();
    assert!(page.contains("Unreadable record"), "{page}");
    assert_eq!(
        unreadable_metrics(&server),
        [r#"{table="series"} 1"#, r#"{table="timeline"} 2"#],
        "each counts once, although it was read twice"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn unreadable_rows_banner_is_only_for_administrators() {
    let (server, database) = signed_in_to(Members::shared().await.cluster()).await;
    let admin = api_client(&server, "admin", "*").await;
    assert_eq!(
        admin
            .post("/alert-mutes", &json!({"scope": "test", "hours": 1, "reason": "readable"}))
            .await
            .0,
        201
    );
    let banner = "Unreadable rows by table: alert (1), alert_delivery (1), alert_mute (1), \
        alert_threshold (1).";
    assert!(!server.get("/").await.text().await.unwrap().contains("Unreadable rows"));
    let rows = "insert into alert values ('a', 'test', now(), true, null, '{}');
                insert into alert_delivery values ('d', now(), 1, '[]');
                insert into alert_mute values ('m', now() + interval '1 hour', 'no JSON');
                insert into alert_threshold values ('t', 't', '{\"rule\":\"of_a_newer_version\"}')";
    execute(&database, rows.into()).await;

    server.app.services.alerts().refresh_alerts().await.unwrap();
    for list in ["/alerts/resolved", "/alert-deliveries"] {
        assert_eq!(column(&admin.get(list).await.1, "id"), [""; 0], "{list}");
    }
    assert_eq!(column(&admin.get("/alert-mutes").await.1, "reason"), ["readable"]);
    assert!(server.get("/").await.text().await.unwrap().contains(banner));
    assert_eq!(unreadable_metrics(&server).len(), 4);
    assert!(
        !signed_in_user(&server, "mei", "viewer", "*")
            .await
            .get_text("/")
            .await
            .contains("alert_mute")
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn unknown_actions_do_not_break_audit_or_operation_list() {
    let (server, database) = signed_in_to(Members::shared().await.cluster()).await;
    let admin = api_client(&server, "admin", "*").await;
    let operation = |number: u8, action: &str| {
        format!(
            "insert into operation (id, cluster, namespace, ensemble, action, state, plan, steps,
               steps_done, steps_total, asked_by, reason, request_id, asked_at, started_at,
                 ended_at)
             values ('00000000-0000-7000-8000-00000000000{number}', 'test', 'orders', 'zk',
               '{action}', 'succeeded', '{{}}', '[{{}}]', 1, 1, 'mei', 'test', 'r', now(), now(),
                 now());"
        )
    };
    let newer_schema = "alter table operation drop constraint operation_action_check;
        alter table audit_event drop constraint audit_event_action_check, disable trigger user;
        update audit_event set action = 'teleport' where action = 'sign_in';";
    let rows = [(1, "restart"), (2, "restart"), (3, "teleport"), (4, "teleport"), (5, "restart")]
        .map(|(number, action)| operation(number, action));
    execute(&database, newer_schema.to_owned() + &rows.concat()).await;

    let actions = column(&admin.get("/audit").await.1, "action");
    assert!(
        actions.contains(&json!("unreadable")) && actions.contains(&json!("create_token")),
        "{actions:?}"
    );
    assert!(server.get("/audit").await.text().await.unwrap().contains("Unreadable action"));

    let first = admin.get("/operations?limit=2").await.1;
    let second = admin
        .get(&format!(
            "/operations?limit=2&cursor={}",
            first["next"].as_str().expect("a next page")
        ))
        .await
        .1;
    assert_eq!(
        [column(&first, "id").len(), column(&second, "id").len()],
        [2, 1],
        "pagination continues past unreadable rows"
    );
    assert_eq!(
        admin.get("/operations/00000000-0000-7000-8000-000000000001").await.0,
        500,
        "its plan can't be read"
    );
    assert_eq!(
        unreadable_metrics(&server),
        [r#"{table="audit_event"} 1"#, r#"{table="operation"} 3"#]
    );
}

#[tokio::test]
async fn downsampling_keeps_unreadable_rows() {
    let database = TestDatabase::new().await;
    let newer_format = {
        let mut packed = DeflateEncoder::new(Vec::new(), Compression::default());
        packed
            .write_all(&rmp_serde::to_vec(&(10_000, [(200, 1, [1, 2, 3, 4, 5, 6])])).unwrap())
            .unwrap();
        packed.finish().unwrap()
    };
    let rows = [b"damaged".to_vec(), newer_format];
    let insert = "insert into series (tier, ensemble, starts_at, ends_at, packed)
                  select 0, 'test/orders/zk', at, at + interval '1 min', unnest($1::bytea[]) from date_trunc('hour', now() - interval '9 days') as at";
    sqlx::query(insert).bind(&rows[..]).execute(&database.pool).await.unwrap();

    database.store.compact_history(Clock.now()).await.unwrap();
    let remaining: Vec<Vec<u8>> = sqlx::query_scalar("select packed from series where tier = 3")
        .fetch_all(&database.pool)
        .await
        .unwrap();
    assert_eq!(BTreeSet::from_iter(remaining), BTreeSet::from(rows));
}

#[tokio::test(flavor = "multi_thread")]
async fn revocations_apply_despite_unreadable_access_rows() {
    let (server, database) = signed_in_to(offline_cluster()).await;
    let admin = api_client(&server, "admin", "*").await;
    let revoked = api_client(&server, "viewer", "*").await;
    let unreadable = api_client(&server, "auditor", "*").await;
    let mei = signed_in_user(&server, "mei", "operator", "*").await;
    let li = signed_in_user(&server, "li", "viewer", "*").await;
    let newer_schema = "alter table access_binding drop constraint role_binding_role_check;
        alter table access_token drop constraint api_token_role_check;
        alter table account drop constraint account_kind_check;
        update access_binding set role = 'superuser' where role = 'operator';
        update access_token set role = 'superuser' where role = 'auditor';
        update account set kind = 'team', password_hash = null where name = 'li'";
    execute(&database, newer_schema.into()).await;

    let id: String = sqlx::query_scalar("select id::text from access_token where role = 'viewer'")
        .fetch_one(&database.pool)
        .await
        .unwrap();
    assert_eq!(
        admin.request("DELETE", &format!("/tokens/{id}")).send().await.unwrap().status(),
        204
    );
    server
        .wait_until("the revoked token is refused", async || revoked.get("/me").await.0 == 401)
        .await;
    assert_eq!(unreadable.get("/me").await.0, 401);
    assert_eq!(li.get("/api/v1/me").await.status(), 401);
    assert_eq!(mei.get("/api/v1/me").await.json::<Value>().await.unwrap()["verbs"], json!([]));

    assert_eq!(admin.post(&format!("/people/{}/disable", mei.id.0), &json!({})).await.0, 204);
    server
        .wait_until("the disabled account is refused", async || {
            mei.get("/api/v1/me").await.status() == 401
        })
        .await;
    for list in ["/people", "/tokens"] {
        assert_eq!(admin.get(list).await.0, 500, "{list} would look complete");
    }
    assert_eq!(
        unreadable_metrics(&server),
        [r#"{table="access_binding"} 1"#, r#"{table="access_token"} 1"#, r#"{table="account"} 1"#]
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn group_rule_is_removed_despite_unreadable_rule() {
    let (server, database) = signed_in_to(offline_cluster()).await;
    let id = uuid::Uuid::now_v7();
    let newer_schema = format!(
        "alter table group_rule drop constraint group_rule_role_check;
         insert into group_rule (id, group_name, role, in_force, created_at)
         values ('{id}', 'ops', 'admin', true, now()), (gen_random_uuid(), 'ops', 'superuser', true, now())"
    );
    execute(&database, newer_schema).await;

    server
        .app
        .services
        .access()
        .remove_group_rule(&actor::admin("admin"), &GroupRuleId(id.to_string()))
        .await
        .unwrap();
    let roles: Vec<String> =
        sqlx::query_scalar("select role from group_rule").fetch_all(&database.pool).await.unwrap();
    assert_eq!(roles, ["superuser"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn unreadable_account_does_not_count_as_the_last_administrator() {
    let (server, database) = signed_in_to(offline_cluster()).await;
    let admin = api_client(&server, "admin", "*").await;
    signed_in_user(&server, "li", "admin", "*").await;
    let newer_schema = "alter table account drop constraint account_kind_check, drop constraint account_password_is_a_persons;
        update account set kind = 'team' where name = 'li'";
    execute(&database, newer_schema.into()).await;

    let id: String = sqlx::query_scalar("select id::text from account where name = 'admin'")
        .fetch_one(&database.pool)
        .await
        .unwrap();
    assert_eq!(admin.post(&format!("/people/{id}/disable"), &json!({})).await.0, 409);
    assert!(admin.can_view().await);
}

#[tokio::test(flavor = "multi_thread")]
async fn credential_is_removed_despite_unreadable_credential() {
    let (server, database) = signed_in_to(offline_cluster()).await;
    let admin = api_client(&server, "admin", "*").await;
    let id = credentials::add(&admin, json!({ "kind": "super", "scope": "*", "usedFor": "admin" }))
        .await;
    let newer_schema =
        "alter table zookeeper_credential drop constraint zookeeper_credential_scheme_check;
        insert into zookeeper_credential (id, scheme, username, used_for, sealed, created_at)
        values (gen_random_uuid(), 'kerberos', 'app', 'admin', 'x', now())";
    execute(&database, newer_schema.into()).await;

    assert_eq!(
        admin.request("DELETE", &format!("/credentials/{id}")).send().await.unwrap().status(),
        204
    );
    assert!(server.app.services.access().credentials().all().is_empty());
    assert_eq!(unreadable_metrics(&server), [r#"{table="zookeeper_credential"} 1"#]);
}
