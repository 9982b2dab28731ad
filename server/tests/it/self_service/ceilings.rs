//! The usage that counts against ceilings, who sees it, and that replicas never exceed one
//! together.

use futures::{FutureExt, StreamExt, stream::FuturesUnordered};
use kube::api::PostParams;
use menagerie_model::{
    access::{Binding, Role, Scope},
    actions::{create::Preset, intent::Intent},
    plan::Plan,
    self_service::{
        capacity::{CeilingResult, Ceilings, Resource},
        policy::{Policy, PolicyFact},
    },
};
use menagerie_view::actions::create::CreateForm;
use serde_json::{Value, from_value, json};

use crate::support::{
    actor,
    ensemble::TestEnsemble,
    operations::admin,
    process::{ServerProcess, free_address},
    shell::Shell,
    test_server::{
        TestServer, empty_namespace, signed_in_to, signed_in_with_full_pool, test_cluster,
    },
    users::{api_client, signed_in_user},
};

const GI: u64 = 1 << 30;
const DAY_MS: i64 = 86_400_000;

fn policy(namespace: &str, ceilings: Ceilings) -> Policy {
    Policy {
        contact: "#platform".into(),
        ceilings,
        ..Policy::new(Scope::Namespace("test".into(), namespace.into()))
    }
}

async fn save(server: &TestServer, policy: Policy) {
    let services = &server.app.services;
    services.self_service().save_policy(&admin(), policy, None, "onboarding").await.unwrap();
    server.wait_until("the cluster is listed", async || services.state.is_listed("test")).await;
}

fn new_ensemble(namespace: &str, name: &str) -> Value {
    json!({
        "cluster": "test",
        "namespace": namespace,
        "name": name,
        "members": 1,
        "version": "3.9.7",
        "cpu": "20m",
        "memory": "256Mi",
        "heapMb": 96,
        "storage": "100Mi",
        "reason": "a new service",
    })
}

fn scheduled_in(server: &TestServer, ms: i64) -> String {
    format!("/ensembles?startAt={}", server.app.services.clock.now().plus_ms(ms).rfc3339())
}

/// Starts a process with the server's cluster and image. A replica starts a requested creation only
/// if it offers the same image.
fn start_replica(server: &TestServer, database_url: &str) -> ServerProcess {
    let config = &server.app.services.config;
    let kubeconfig = config.clusters[0].kubeconfig.as_ref().unwrap().display();
    let namespace = config.clusters[0].namespace.as_ref().unwrap();
    let image = &config.versions[0].image;
    let listen = free_address();
    let text = format!(
        "listen = '{listen}'\ndatabase_url = '{database_url}'\n[operation]\nlease_s = 4\n[log]\n\
         format = 'text'\nfilter = 'warn'\n[[clusters]]\nname = 'test'\nkubeconfig = \
         '{kubeconfig}'\nnamespace = '{namespace}'\n[[versions]]\nversion = '3.9.7'\nimage = \
         '{image}'\n"
    );
    ServerProcess::start_binary(env!("CARGO_BIN_EXE_menagerie").as_ref(), listen, &text, &[])
}

#[tokio::test(flavor = "multi_thread")]
async fn parallel_requests_fill_ceiling_exactly_although_a_replica_is_killed() {
    const CEILING: usize = 8;
    let team = TestEnsemble::empty_namespace(&test_cluster()).await;
    let (server, database) = signed_in_with_full_pool(team.cluster()).await;
    save(
        &server,
        policy(
            &team.namespace,
            Ceilings { ensembles: Some(CEILING as u64), ..Ceilings::default() },
        ),
    )
    .await;
    let survivor = api_client(&server, "operator", "*").await;
    let process = start_replica(&server, &database.url());
    let victim = survivor.with_url(&format!("http://{}", process.address().await));
    server
        .wait_until("the second replica is ready", async || {
            victim.get("/teams").await.1["items"][0]["current"] == true
        })
        .await;

    // The surviving replica must start these, although the ceiling is reached by then.
    for name in ["due-a", "due-b"] {
        let (status, request) =
            victim.post(&scheduled_in(&server, 3_000), &new_ensemble(&team.namespace, name)).await;
        assert_eq!(status, 202, "{request}");
    }
    let tomorrow = scheduled_in(&server, DAY_MS);
    let send = |index: usize| {
        let is_to_victim = index.is_multiple_of(2);
        let client = if is_to_victim { &victim } else { &survivor };
        let path = if index.is_multiple_of(3) { "/ensembles" } else { tomorrow.as_str() };
        let body = new_ensemble(&team.namespace, &format!("zk{index}"));
        client
            .request("POST", path)
            .json(&body)
            .send()
            .map(move |response| (is_to_victim, response))
    };
    let mut responses: FuturesUnordered<_> = (0..50).map(send).collect();
    let mut process = Some(process);
    while let Some((is_from_victim, response)) = responses.next().await {
        if !is_from_victim {
            let response = response.unwrap();
            let status = response.status();
            let body = response.text().await.unwrap();
            assert!(
                status == 202 || status.is_client_error() && body.contains("#platform"),
                "{status}: {body}"
            );
        } else if let Some(process) = process.take() {
            process.kill();
        }
    }

    let count = async |query: &'static str| {
        sqlx::query_scalar::<_, i64>(query).fetch_one(&database.pool).await.unwrap() as usize
    };
    let have_left =
        async || count("select count(*) from change_request where state <> 'approved'").await >= 2;
    server.wait_until("the due requests have stopped waiting", have_left).await;
    assert_eq!(survivor.get("/requests?view=all&state=outdated").await.1["items"], json!([]));
    let operations = count("select count(*) from operation").await;
    assert_eq!(
        operations + count("select count(*) from change_request where state = 'approved'").await,
        CEILING
    );
    assert_eq!(
        count("select count(*) from operation where ensemble like 'due-%'").await,
        2,
        "each request starts once"
    );
    let are_created = async || {
        team.stateful_sets().list(&Default::default()).await.unwrap().items.len() == operations
    };
    server.wait_until("Kubernetes has one StatefulSet per operation", are_created).await;
    assert_eq!(survivor.get("/teams").await.1["items"][0]["ensembles"]["used"], CEILING);
}

#[tokio::test(flavor = "multi_thread")]
async fn approved_request_holds_capacity_until_withdrawn() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    save(&server, policy("default", Ceilings { members: Some(1), ..Ceilings::default() })).await;
    let client = api_client(&server, "operator", "test/default").await;
    let is_blocked = async || {
        let (status, plan) =
            client.post("/ensembles?dryRun=true", &new_ensemble("default", "second")).await;
        assert_eq!(status, 200, "{plan}");
        plan["verdict"] == "blocked"
    };

    let (status, request) =
        client.post(&scheduled_in(&server, DAY_MS), &new_ensemble("default", "first")).await;
    assert_eq!(status, 202, "{request}");
    assert!(is_blocked().await);
    assert_eq!(
        client.get("/teams").await.1["items"][0]["members"],
        json!({"used": 1, "reserved": 1, "ceiling": 1})
    );
    let id = request["id"].as_str().unwrap();
    let home = server.get("/teams/home?scope=test/default").await.text().await.unwrap();
    assert!(
        home.contains("includes 1 reserved") && home.contains(&format!("/requests/{id}")),
        "{home}"
    );

    assert_eq!(
        client.post(&format!("/requests/{id}/withdraw"), &json!({"reason": "not needed"})).await.0,
        200
    );
    assert!(!is_blocked().await);
}

/// Adds `zk`, stopped at one member with a data and a log volume, its spare volumes, and one that
/// `old` left. Each volume has 1 GiB, and each of the two claim templates asks for `template_size`.
async fn add_idle_objects(team: &TestEnsemble, template_size: &str) {
    let labels = |instance| {
        json!({
            "app.kubernetes.io/name": "zookeeper",
            "app.kubernetes.io/instance": instance,
        })
    };
    let volume = |size: &str| {
        json!({
            "accessModes": ["ReadWriteOnce"],
            "resources": {"requests": {"storage": size}},
        })
    };
    for (name, instance) in [
        ("data-zk-0", "zk"),
        ("log-zk-0", "zk"),
        ("data-zk-2", "zk"),
        ("log-zk-2", "zk"),
        ("data-old-0", "old"),
    ] {
        let claim =
            json!({"metadata": {"name": name, "labels": labels(instance)}, "spec": volume("1Gi")});
        team.claims().create(&PostParams::default(), &from_value(claim).unwrap()).await.unwrap();
    }
    let container = json!({
        "name": "zookeeper",
        "image": "zookeeper:3.9.7",
        "resources": {"requests": {"cpu": "500m", "memory": "1Gi"}},
        "ports": [{"containerPort": 2181}, {"containerPort": 2888}, {"containerPort": 3888}],
    });
    let set = json!({
        "metadata": {"name": "zk", "labels": labels("zk")},
        "spec": {
            "replicas": 0,
            "serviceName": "zk",
            "selector": {"matchLabels": labels("zk")},
            "template": {"metadata": {"labels": labels("zk")}, "spec": {"containers": [container]}},
            "volumeClaimTemplates": [
                {"metadata": {"name": "data"}, "spec": volume(template_size)},
                {"metadata": {"name": "log"}, "spec": volume(template_size)},
            ],
        },
    });
    team.stateful_sets().create(&PostParams::default(), &from_value(set).unwrap()).await.unwrap();
}

fn find_ceiling_check(plan: Plan) -> Option<(Resource, CeilingResult)> {
    plan.policy.unwrap().checks.into_iter().find_map(|check| match check.fact {
        PolicyFact::Ceiling(check) => Some((check.resource, check.result)),
        _ => None,
    })
}

#[tokio::test(flavor = "multi_thread")]
async fn takeover_counts_the_size_that_a_replaced_volume_would_get() {
    let team = TestEnsemble::empty_namespace(&test_cluster()).await;
    add_idle_objects(&team, "1Gi").await;
    let (server, _database) = signed_in_to(team.cluster()).await;
    save(
        &server,
        policy(&team.namespace, Ceilings { storage_bytes: Some(6 * GI), ..Ceilings::default() }),
    )
    .await;
    let too_large = CeilingResult::Exceeded { needed: 499 * GI, available: GI };
    for (storage, expected) in
        [("100Mi", None), ("2Gi", Some(CeilingResult::Fits)), ("500Gi", Some(too_large))]
    {
        let form = json!({
            "cluster": "test",
            "namespace": team.namespace,
            "name": "old",
            "members": "1",
            "version": "3.9.7",
            "storage": storage,
            "kept": "yes",
        });
        let plan = server
            .app
            .services
            .actions()
            .plan_creation(&admin(), &from_value(form).unwrap())
            .await
            .unwrap();
        assert_eq!(find_ceiling_check(plan).map(|(_, result)| result), expected, "{storage}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn members_count_at_least_as_much_as_their_claim_templates() {
    let team = TestEnsemble::empty_namespace(&test_cluster()).await;
    add_idle_objects(&team, "10Gi").await;
    let (server, _database) = signed_in_to(team.cluster()).await;
    save(
        &server,
        policy(&team.namespace, Ceilings { storage_bytes: Some(30 * GI), ..Ceilings::default() }),
    )
    .await;
    let plan = async |intent| {
        server.app.services.actions().plan(&admin(), &team.name(), &intent).await.unwrap()
    };
    // In use are 20 GiB for the member, and 3 GiB of spare and kept volumes. The third member would
    // reuse 2 GiB of those.
    let exceeded = CeilingResult::Exceeded { needed: 38 * GI, available: 7 * GI };
    assert_eq!(
        find_ceiling_check(plan(Intent::Scale { to: 3 }).await),
        Some((Resource::Storage, exceeded))
    );
    assert_eq!(
        find_ceiling_check(plan(Intent::Replace { myid: 1 }).await),
        None,
        "its new volumes are counted already"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn stopped_ensemble_and_kept_volumes_count_for_those_who_see_them() {
    let team = TestEnsemble::empty_namespace(&test_cluster()).await;
    add_idle_objects(&team, "1Gi").await;
    let (server, _database) = signed_in_to(team.cluster()).await;
    let ceilings = Ceilings { storage_bytes: Some(4 * GI), ..Ceilings::default() };
    save(&server, Policy { team: "=Orders, EU".into(), ..policy(&team.namespace, ceilings) }).await;
    let scope = format!("test/{}", team.namespace);

    let shell = Shell::new(&server.url, &api_client(&server, "viewer", &scope).await.secret);
    let (_, csv) = shell.run(&["teams", "export"]).await;
    assert_eq!(
        csv.lines().nth(1),
        Some(&*format!("{scope},\"'=Orders, EU\",#platform,true,1,,1,,500,,1024,,5120,4096")),
        "{csv}"
    );
    assert!(shell.run(&["teams", "list"]).await.1.contains("5Gi/4Gi"));
    assert!(shell.run(&["teams", "ensembles", &scope]).await.1.contains("kept_volumes"));

    let ceiling_check = async |intent| {
        find_ceiling_check(
            server.app.services.actions().plan(&admin(), &team.name(), &intent).await.unwrap(),
        )
    };
    let one_member = CeilingResult::Exceeded { needed: 2 * GI, available: 0 };
    assert_eq!(
        ceiling_check(Intent::Scale { to: 3 }).await,
        Some((Resource::Storage, one_member)),
        "the third reuses the spare volumes"
    );
    assert_eq!(ceiling_check(Intent::Start).await, None);

    let narrow = api_client(&server, "viewer", &team.name().to_string()).await;
    assert_eq!(narrow.get("/teams").await.1["total"], 0);
    assert_eq!(narrow.get("/teams/ensembles").await.1["total"], 1);
    let outsider = signed_in_user(&server, "mei", "viewer", "test/elsewhere").await;
    for path in ["/teams".to_owned(), format!("/teams/home?scope={scope}")] {
        assert!(
            server.get(&path).await.text().await.unwrap().contains("Over the ceiling"),
            "{path}"
        );
        assert!(!outsider.get_text(&path).await.contains("Orders, EU"), "{path}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn create_form_leaves_a_team_only_the_name_to_enter() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let policy =
        Policy { presets: vec![Preset::Development], ..policy("default", Ceilings::default()) };
    let member = actor::with_roles(
        "mei",
        vec![Binding { role: Role::Operator, scope: policy.scope.clone() }],
    );
    save(&server, policy).await;
    let services = &server.app.services;

    let one_click = server.post("/create", &[("first", "yes"), ("reason", "First ensemble")]).await;
    assert_eq!(TestServer::location(&one_click), "/create");
    let page = services.actions().get_create(&member, CreateForm::default()).await.unwrap();
    assert_eq!(page.permitted_namespaces, Some(vec![page.form.namespace.clone()]));
    assert_eq!(
        (page.presets, page.form.selected_preset()),
        (vec![Preset::Development], Some(Preset::Development))
    );
    let review = services
        .actions()
        .get_create(&member, CreateForm { name: "zk".into(), review: true, ..page.form })
        .await
        .unwrap();
    assert_eq!(review.errors, []);
    let plan = review.plan.unwrap();
    assert_eq!(plan.blocker(), None);
    assert!(!plan.policy.unwrap().needs_approval());
}
