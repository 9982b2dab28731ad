//! Sign-in and sign-out through the real endpoints and a real Postgres: authentication, throttling
//! of password guesses, and session expiry.

use std::time::{Duration, Instant};

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use menagerie_core::clock::Clock;
use menagerie_model::{
    access::Scope,
    audit::{AuditAction, AuditQuery, AuditResult},
};
use sqlx::Executor;

use crate::support::{
    postgres::TestDatabase,
    postgres_proxy::PostgresProxy,
    sign_in_server::{PASSWORD, SignInServer, admin, redirect_target, set_cookie},
    test_server::{TestServer, config},
};

const CLIENT_IP: &str = "203.0.113.9";

async fn audit_events(db: &TestDatabase) -> Vec<(AuditAction, AuditResult, String, String)> {
    let page = db.store.list_audit(&AuditQuery::default(), &[Scope::Everything]).await.unwrap();
    page.events.into_iter().map(|e| (e.action, e.result, e.actor, e.origin)).collect()
}

#[tokio::test]
async fn correct_password_signs_in_and_redirects() {
    let db = TestDatabase::new().await;
    let server = SignInServer::start(&db.url()).await;
    let response = server.sign_in(" Admin", PASSWORD, CLIENT_IP, "").await;
    assert_eq!(
        (response.status().as_u16(), redirect_target(&response).as_str()),
        (303, "/audit?open=3")
    );
    let cookie = set_cookie(&response);
    assert!(
        cookie.starts_with("menagerie_session=")
            && cookie.contains("HttpOnly")
            && cookie.contains("SameSite=Lax"),
        "{cookie}"
    );
    assert!(
        cookie.contains("Path=/") && !cookie.contains("Max-Age") && !cookie.contains("Secure"),
        "{cookie}"
    );
    assert_eq!(server.current_user(cookie.split(';').next().unwrap()).await, "admin");
    assert_eq!(
        audit_events(&db).await,
        [(AuditAction::SignIn, AuditResult::Done, "admin".into(), CLIENT_IP.into())]
    );
}

#[tokio::test]
async fn wrong_password_redirects_with_attempts_left() {
    let db = TestDatabase::new().await;
    let server = SignInServer::start(&db.url()).await;
    for (name, tries) in [("admin", 4), ("admin", 3), ("nobody\0", 4)] {
        let response = server.sign_in(name, "hunter2", CLIENT_IP, "").await;
        let expected_query = format!("problem=sign_in_refused&tries={tries}&name={}", &name[..5]);
        assert!(
            redirect_target(&response).starts_with("/login?next=%2Faudit%3Fopen%3D3&")
                && redirect_target(&response).contains(&expected_query)
        );
        assert!(
            !redirect_target(&response).contains("hunter2") && set_cookie(&response).is_empty()
        );
    }
    assert!(
        audit_events(&db).await.iter().all(|(action, result, ..)| (*action, *result)
            == (AuditAction::SignIn, AuditResult::Refused))
    );
}

#[tokio::test]
async fn sign_in_is_throttled_per_name_across_replicas() {
    let db = TestDatabase::new().await;
    let server = SignInServer::start(&db.url()).await;
    for i in 0..5 {
        server.sign_in("admin", "wrong", &format!("198.51.100.{i}"), "").await;
    }
    let replica = SignInServer::start(&db.url()).await;
    for _ in 0..3 {
        let throttled = redirect_target(&replica.sign_in("admin", PASSWORD, CLIENT_IP, "").await);
        assert!(
            throttled.contains("problem=sign_in_slowed&wait="),
            "the correct password is also throttled: {throttled}"
        );
    }
    assert_eq!(audit_events(&db).await.len(), 6, "five refusals, and one row for the whole wait");
    db.pool
        .execute("update sign_in_attempt set last_at = last_at - interval '31 seconds'")
        .await
        .unwrap();
    assert_eq!(
        redirect_target(&replica.sign_in("admin", PASSWORD, CLIENT_IP, "").await),
        "/audit?open=3"
    );
    let tries = redirect_target(&replica.sign_in("admin", "wrong", CLIENT_IP, "").await);
    assert!(tries.contains("tries=4"), "the right password clears the count: {tries}");
}

#[tokio::test]
async fn sign_in_is_throttled_per_ip_address() {
    let db = TestDatabase::new().await;
    let server = SignInServer::start(&db.url()).await;
    for i in 0..20 {
        assert!(
            redirect_target(&server.sign_in(&format!("name{i}"), "wrong", CLIENT_IP, "").await)
                .contains("sign_in_refused")
        );
    }
    assert!(
        redirect_target(&server.sign_in("admin", PASSWORD, CLIENT_IP, "").await)
            .contains("sign_in_slowed")
    );
    assert_eq!(
        redirect_target(&server.sign_in("admin", PASSWORD, "198.51.100.1", "").await),
        "/audit?open=3"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn concurrent_guesses_are_limited_to_five() {
    let db = TestDatabase::new().await;
    let server = SignInServer::start(&db.url()).await;
    let guesses = (0..40).map(|_| server.sign_in("admin", "wrong", CLIENT_IP, ""));
    let responses = futures::future::join_all(guesses).await;
    let compared = responses
        .iter()
        .filter(|response| redirect_target(response).contains("sign_in_refused"))
        .count();
    assert_eq!(compared, 5);
}

#[tokio::test]
async fn unknown_name_takes_as_long_as_wrong_password() {
    let db = TestDatabase::new().await;
    let server = SignInServer::start(&db.url()).await;
    let time = async |name: &str| {
        db.pool.execute("delete from sign_in_attempt").await.unwrap();
        let started_at = Instant::now();
        server.sign_in(name, "wrong", CLIENT_IP, "").await;
        started_at.elapsed()
    };
    // Other tests add timing noise in both directions. The medians converge unless an unknown name
    // skips the password comparison.
    let mut known = Vec::new();
    let mut unknown = Vec::new();
    for round in 0..20 {
        known.push(time("admin").await);
        unknown.push(time("nobody").await);
        known.sort();
        unknown.sort();
        if round >= 2 && unknown[round / 2] * 2 > known[round / 2] {
            return;
        }
    }
    panic!("known {known:?}, unknown {unknown:?}");
}

#[tokio::test]
async fn forged_and_malformed_cookies_are_anonymous() {
    let db = TestDatabase::new().await;
    let server = SignInServer::start(&db.url()).await;
    for value in ["", "x", "AAAAAAAAAAAAAAAAAAAAAA", "%00%ff", &"A".repeat(4000)] {
        assert_eq!(
            server.current_user(&format!("menagerie_session={value}")).await,
            "nobody",
            "{value}"
        );
    }
}

#[tokio::test]
async fn sign_in_prevents_session_fixation() {
    let db = TestDatabase::new().await;
    let server = SignInServer::start(&db.url()).await;
    let planted = format!("menagerie_session={}", URL_SAFE_NO_PAD.encode([7u8; 16]));
    let response = server.sign_in("admin", PASSWORD, CLIENT_IP, &planted).await;
    assert!(!set_cookie(&response).starts_with(&planted));
    assert_eq!(server.current_user(&planted).await, "nobody");
    let first = set_cookie(&response).split(';').next().unwrap().to_owned();
    let second_sign_in = server.sign_in("admin", PASSWORD, CLIENT_IP, &first).await;
    assert_ne!(set_cookie(&second_sign_in).split(';').next().unwrap(), first);
    assert_eq!(
        server.current_user(&first).await,
        "nobody",
        "signing in again ends the previous session"
    );
}

#[tokio::test]
async fn database_stores_no_plaintext_session_id() {
    let db = TestDatabase::new().await;
    let server = SignInServer::start(&db.url()).await;
    let cookie = server.cookie().await;
    let id = URL_SAFE_NO_PAD.decode(cookie.split_once('=').unwrap().1).unwrap();
    let (hash, data): (Vec<u8>, Vec<u8>) =
        sqlx::query_as("select id_hash, data from web_session").fetch_one(&db.pool).await.unwrap();
    let contains_id = |bytes: &[u8]| bytes.windows(id.len()).any(|window| window == id);
    assert!(!contains_id(&hash) && !contains_id(&data));
}

#[tokio::test]
async fn sign_out_ends_session_on_server() {
    let db = TestDatabase::new().await;
    let server = SignInServer::start(&db.url()).await;
    let cookie = server.cookie().await;
    assert_eq!(server.current_user(&cookie).await, "admin");
    let response = server.sign_out(&cookie).await;
    assert_eq!(redirect_target(&response), "/login");
    assert!(set_cookie(&response).contains("Max-Age=0"), "the cookie is cleared");
    assert_eq!(server.current_user(&cookie).await, "nobody");
    assert_eq!(
        SignInServer::start(&db.url()).await.current_user(&cookie).await,
        "nobody",
        "on every replica"
    );
    assert_eq!(audit_events(&db).await[0].0, AuditAction::SignOut);
}

#[tokio::test]
async fn session_ends_when_idle_or_account_is_disabled() {
    let db = TestDatabase::new().await;
    let cookie = SignInServer::start(&db.url()).await.cookie().await;
    let user_after = async |statement: &str| {
        db.pool.execute(sqlx::AssertSqlSafe(statement)).await.unwrap();
        SignInServer::start(&db.url()).await.current_user(&cookie).await
    };
    let shift = "update web_session set started_at = started_at - interval '50 min', expires_at = \
        expires_at - interval '50 min'";
    assert_eq!(user_after(shift).await, "admin");
    assert_eq!(user_after(shift).await, "admin", "activity extended the session");
    assert_eq!(user_after("update account set disabled_at = created_at").await, "nobody");
    assert_eq!(user_after("update account set disabled_at = null").await, "admin");
    assert_eq!(
        user_after(
            "update web_session set started_at = now() - interval '2 h', expires_at = now() \
             - interval '1 s'"
        )
        .await,
        "nobody"
    );
}

#[tokio::test]
async fn activity_cannot_extend_session_past_max_lifetime() {
    let db = TestDatabase::new().await;
    let cookie = SignInServer::start(&db.url()).await.cookie().await;
    let shorten = "update web_session set ends_at = date_trunc('second', now()) + interval '10 \
        min', expires_at = now() + interval '1 min'";
    db.pool.execute(shorten).await.unwrap();
    assert_eq!(SignInServer::start(&db.url()).await.current_user(&cookie).await, "admin");
    let is_capped: bool = sqlx::query_scalar("select expires_at = ends_at from web_session")
        .fetch_one(&db.pool)
        .await
        .unwrap();
    assert!(is_capped);
}

#[tokio::test]
async fn postgres_outage_keeps_sessions_but_blocks_sign_in() {
    let db = TestDatabase::new().await;
    let mut proxy = PostgresProxy::start(&db.url());
    let server = SignInServer::start(&proxy.url()).await;
    let cookie = server.cookie().await;
    let other = server.cookie().await;
    proxy.cut().await;
    let started_at = Instant::now();
    assert_eq!(server.current_user(&cookie).await, "admin");
    assert!(started_at.elapsed() < Duration::from_secs(1));
    assert!(
        redirect_target(&server.sign_in("admin", PASSWORD, CLIENT_IP, "").await)
            .contains("problem=cannot_record")
    );
    assert_eq!(redirect_target(&server.sign_out(&other).await), "/login");
    assert_eq!(server.current_user(&other).await, "nobody", "signing out needs no database");
    proxy.restore();
    assert_eq!(
        redirect_target(&server.sign_in("admin", PASSWORD, CLIENT_IP, "").await),
        "/audit?open=3"
    );
    assert_eq!(
        (server.current_user(&cookie).await.as_str(), server.current_user(&other).await.as_str()),
        ("admin", "nobody")
    );
    server.accounts.sweep().await.unwrap();
    assert_eq!(
        SignInServer::start(&db.url()).await.current_user(&other).await,
        "nobody",
        "a sign-out during the outage is stored afterwards"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn first_admin_is_created_only_in_empty_database() {
    let db = TestDatabase::new().await;
    let servers =
        futures::future::join_all((0..4).map(|_| async { SignInServer::start(&db.url()).await }))
            .await;
    let accounts: i64 =
        sqlx::query_scalar("select count(*) from account").fetch_one(&db.pool).await.unwrap();
    assert_eq!(accounts, 1);
    db.pool.execute("update account set name = 'root'").await.unwrap();
    servers[0].accounts.ensure_first_admin(&admin()).await.unwrap();
    assert!(db.store.find_account("admin").await.unwrap().is_none());
}

#[tokio::test(flavor = "multi_thread")]
async fn first_admin_waits_for_another_access_change_without_a_deadlock() {
    let db = TestDatabase::new().await;
    let mut change = db.pool.begin().await.unwrap();
    change.execute("lock table access_binding in share row exclusive mode").await.unwrap();
    let finish_change = async {
        let is_waiting = "select exists (select from pg_locks where not granted and \
            pg_backend_pid() = any(pg_blocking_pids(pid)))";
        while !sqlx::query_scalar::<_, bool>(is_waiting).fetch_one(&mut *change).await.unwrap() {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        change.execute("update access_revision set revision = revision + 1").await.unwrap();
        change.commit().await.unwrap();
    };
    let create_admin = async {
        loop {
            match db.store.ensure_first_admin("admin", "$argon2id$unused", Clock.now()).await {
                // On a busy machine, the other change can take longer than the store waits.
                Err(error) if format!("{error:?}").contains("lock timeout") => {}
                result => return result,
            }
        }
    };
    let (is_first, ()) = tokio::join!(create_admin, finish_change);
    assert!(is_first.unwrap());
}

#[tokio::test(flavor = "multi_thread")]
async fn setup_link_creates_first_admin_once() {
    let db = TestDatabase::new().await;
    let mut config = config(&db.url(), Vec::new());
    config.first_admin = None;
    let server = TestServer::start(config).await;
    let sign_in = async |first: &str, name: &str, password: &str| {
        TestServer::location(
            &server
                .post("/login", &[("first", first), ("name", name), ("password", password)])
                .await,
        )
    };
    assert!(sign_in("", "mei", PASSWORD).await.contains("nobody_yet"));
    let secret = server
        .app
        .services
        .accounts
        .create_setup_link()
        .await
        .unwrap()
        .expect("no account exists yet");
    let page = server.get(&format!("/login?first={secret}")).await.text().await.unwrap();
    assert!(page.contains("first administrator") && page.contains(&secret), "{page}");

    let refused = sign_in(&secret, "mei", "short").await;
    assert!(
        refused.contains("invalid") && refused.contains(&secret),
        "the link is still valid: {refused}"
    );
    assert!(sign_in("made up", "mei", PASSWORD).await.contains("token_refused"));
    assert_eq!(sign_in(&secret, "mei", PASSWORD).await, "/");
    assert_eq!(server.get("/access").await.status(), 200, "the user is an administrator");
    assert!(
        sign_in(&secret, "li", PASSWORD).await.contains("token_refused"),
        "a link creates only one administrator"
    );
    assert!(server.app.services.accounts.create_setup_link().await.unwrap().is_none());
}
