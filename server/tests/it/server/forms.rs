//! A form changes only what its user changed, whatever others have saved since it was opened.

use k8s_openapi::api::apps::v1::StatefulSet;
use kube::Api;
use kube::api::{Patch, PatchParams};
use menagerie_core::{
    clock::Clock,
    config::{BackupConfig, ClusterConfig, Config, MailConfig, Route},
};
use menagerie_model::actions::intent::Intent;
use menagerie_view::actions::pod_template::form::PodForm;
use serde_json::json;

use crate::support::{
    form::{PageForm, find_link},
    kube::{TestNamespace, spec},
    operations::admin,
    postgres::TestDatabase,
    test_server::{TestServer, config, empty_namespace, signed_in_to, test_cluster},
    users::api_client,
};

/// One of Menagerie's own ensembles, whose pod never starts.
struct Fixture {
    env: TestNamespace,
    server: TestServer,
    url: String,
    _database: TestDatabase,
    _store: tempfile::TempDir,
}

impl Fixture {
    async fn start() -> Self {
        let env = TestNamespace::new(Route::Auto).await;
        let name = env.name("zk");
        env.cluster.apply_bundle(&name, &spec(1), Clock.now(), false).await.unwrap();
        let (database, store) = (TestDatabase::new().await, tempfile::tempdir().unwrap());
        let cluster = ClusterConfig { namespace: Some(env.namespace.clone()), ..test_cluster() };
        let backup = BackupConfig { folder: Some(store.path().into()), ..BackupConfig::default() };
        let server =
            TestServer::start(Config { backup, ..config(&database.url(), vec![cluster]) }).await;
        server.sign_in().await;
        let statuses = &server.app.services.state.statuses;
        server
            .wait_until("the ensemble is listed", async || {
                statuses.find(&name).is_some_and(|row| row.status.is_native())
            })
            .await;
        Self { env, server, url: format!("/ensembles/{name}"), _database: database, _store: store }
    }

    async fn open(&self, page: &str, field: &str) -> PageForm {
        PageForm::open(&self.server, &format!("{}/{page}", self.url), field).await
    }

    async fn review(&self, form: &PageForm, edits: &[(&str, &str)]) -> String {
        form.submit(&self.server, edits).await.text().await.unwrap()
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn plan_has_only_the_edited_fields() {
    let fixture = Fixture::start().await;
    // Without a serving member, only a rejected form is shown.
    let settings = fixture.open("configure?syncLimit=fast&review=yes", "syncLimit").await;
    let pods = fixture.open("pod-template?cpu=lots&review=yes", "cpu").await;
    let security = fixture.open("security", "addUsers").await;

    let config_maps = fixture.env.config_maps();
    let mut all = config_maps.list(&Default::default()).await.unwrap().into_iter();
    let (name, zoo_cfg) =
        all.find_map(|map| Some((map.metadata.name?, map.data?.remove("zoo.cfg")?))).unwrap();
    let theirs = json!({"data": {"zoo.cfg": zoo_cfg + "\nglobalOutstandingLimit=777\n"}});
    config_maps.patch(&name, &PatchParams::default(), &Patch::Merge(theirs)).await.unwrap();
    let theirs = json!({"spec": {"template": {"spec": {"nodeSelector": {"pool": "theirs"}}}}});
    let sets = Api::<StatefulSet>::namespaced(fixture.env.client.clone(), &fixture.env.namespace);
    sets.patch("zk", &PatchParams::default(), &Patch::Merge(theirs)).await.unwrap();

    let reviews = [
        fixture.review(&settings, &[("syncLimit", "12")]).await.contains("Change 1 setting of"),
        fixture.review(&pods, &[("cpu", "30m")]).await.contains("Change 1 field in"),
        !find_link(&fixture.review(&security, &[("addUsers", "app")]).await, "addUsers=app")
            .contains("requireSasl=no"),
    ];
    assert_eq!(reviews, [true; 3]);

    let rejected = fixture.review(&pods, &[("cpu", "lots"), ("nodeSelector", "disk=mine")]).await;
    let review = PageForm::read(&rejected, "cpu").submit(&fixture.server, &[("cpu", "20m")]).await;
    let form = PodForm::from_pairs(review.url().query_pairs().into_owned().collect());
    let plan = fixture
        .server
        .app
        .services
        .actions()
        .plan_input(&admin(), &fixture.env.name("zk"), form)
        .await
        .unwrap();
    let Intent::PodTemplate { changes } = plan.intent else { panic!("{:?}", plan.intent) };
    assert_eq!(
        Vec::from_iter(changes.iter().map(|change| change.after.as_deref())),
        [Some("disk=mine\npool=theirs")]
    );
    fixture.env.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn schedule_and_terms_keep_an_edit_from_meanwhile() {
    let fixture = Fixture::start().await;
    let mut kept = Vec::new();
    for (page, theirs, mine) in [
        ("backups", ("keep", "33"), ("every_hours", "5")),
        ("sharing", ("spareLogins", "3"), ("maxZnodes", "77777")),
    ] {
        let form = fixture.open(page, mine.0).await;
        form.save(&fixture.server, &[theirs]).await;
        // The form must still know where it began after it was rejected.
        let rejected =
            TestServer::location(&form.submit(&fixture.server, &[(mine.0, "many")]).await);
        PageForm::open(&fixture.server, &rejected, mine.0)
            .await
            .save(&fixture.server, &[mine])
            .await;
        let saved = fixture.open(page, mine.0).await;
        kept.push([theirs, mine].map(|(field, value)| saved.value(field) == value));
    }
    assert_eq!(kept, [[true; 2]; 2]);
    fixture.env.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn receiver_and_alert_rule_keep_an_edit_from_meanwhile() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let admin = api_client(&server, "admin", "*").await;
    assert_eq!(admin.post("/alert-hosts", &json!({"host": "chat.invalid"})).await.0, 200);
    let receiver = json!({
        "scope": "test",
        "kind": "slack",
        "topics": ["requests"],
        "url": "https://chat.invalid/hook",
    });
    assert!(
        admin
            .request("PUT", "/alert-receivers/shop")
            .json(&receiver)
            .send()
            .await
            .unwrap()
            .status()
            .is_success()
    );
    let mut kept = Vec::new();
    for (list, link, theirs, mine) in [
        ("/alerts/receivers", "name=shop", ("labels", "tier=1"), ("severity", "critical")),
        ("/alerts/rules?scope=test", "rule=file_descriptors", ("limit", "42"), ("seconds", "77")),
    ] {
        let edit_link = async || find_link(&server.get(list).await.text().await.unwrap(), link);
        let stale_link = edit_link().await;
        PageForm::open(&server, &stale_link, mine.0).await.save(&server, &[theirs]).await;
        PageForm::open(&server, &stale_link, mine.0).await.save(&server, &[mine]).await;
        let saved = PageForm::open(&server, &edit_link().await, mine.0).await;
        kept.push([theirs, mine].map(|(field, value)| saved.value(field) == value));
    }
    assert_eq!(kept, [[true; 2]; 2]);
}

#[tokio::test(flavor = "multi_thread")]
async fn policy_keeps_an_edit_from_meanwhile() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let admin = api_client(&server, "admin", "*").await;
    let open =
        async || PageForm::open(&server, "/policies/edit?scope=test/shop", "max_memory").await;
    open().await.save(&server, &[("team", "Shop"), ("step", "save")]).await;
    let form = open().await;
    form.save(&server, &[("max_memory", "7Gi"), ("delete", "forbidden"), ("step", "save")]).await;

    let review = form.submit(&server, &[("contact", "#shop")]).await.text().await.unwrap();
    PageForm::read(&review, "contact").save(&server, &[("step", "save")]).await;
    let policy = admin.get("/policy?scope=test/shop").await.1["policy"].take();
    assert_eq!(
        json!([policy["contact"], policy["ceilings"]["memory"], policy["rules"]["delete"]]),
        json!(["#shop", "7Gi", "forbidden"])
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn backup_mode_and_rehearsal_schedule_keep_an_edit_from_meanwhile() {
    let fixture = Fixture::start().await;
    let mode = fixture.open("backups", "mode").await;
    mode.save(&fixture.server, &[("mode", "scheduled")]).await;
    mode.save(&fixture.server, &[]).await;
    assert_eq!(fixture.open("backups", "mode").await.value("mode"), "scheduled");

    let rehearsal = fixture.open("backups", "every_days").await;
    rehearsal.save(&fixture.server, &[("every_days", "9")]).await;
    rehearsal.save(&fixture.server, &[]).await;
    assert_eq!(fixture.open("backups", "every_days").await.value("every_days"), "9");
    fixture.env.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn email_settings_keep_an_edit_from_meanwhile() {
    let database = TestDatabase::new().await;
    let mail = json!({
        "url": "smtp://127.0.0.1:1",
        "from": "menagerie@example.com",
        "allowed_domains": ["example.com"],
    });
    let mail: MailConfig = serde_json::from_value(mail).unwrap();
    let server =
        TestServer::start(Config { mail: Some(mail), ..config(&database.url(), Vec::new()) }).await;
    server.sign_in().await;
    let open = async || PageForm::open(&server, "/access/sessions", "address").await;
    open().await.save(&server, &[("address", "first@example.com"), ("wanted", "yes")]).await;
    let form = open().await;
    form.save(&server, &[("wanted", "")]).await;
    form.save(&server, &[("address", "second@example.com")]).await;
    let saved = open().await;
    assert_eq!([saved.value("address"), saved.value("wanted")], ["second@example.com", ""]);
}
