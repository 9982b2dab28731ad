//! Requests as people meet them: through forms, REST and the command.

use menagerie_model::{
    actions::intent::Intent,
    self_service::policy::{Policy, PolicyAction, Rule},
};

use crate::support::{
    ensemble::TestEnsemble,
    operations::{admin, wait_for_plan},
    shell::Shell,
    test_server::{
        TestServer, empty_namespace, shared_ensemble_path, shared_namespace, signed_in_to,
        test_cluster,
    },
    users::{api_client, signed_in_user},
};

fn frozen() -> Policy {
    Policy {
        freezes: vec!["2000-01-01..2999-01-01".parse().unwrap()],
        ..Policy::new("test".parse().unwrap())
    }
}

fn fingerprint(page: &str) -> &str {
    let (_, rest) = page
        .split_once(r#"name="fingerprint" value=""#)
        .unwrap_or_else(|| panic!("no form: {page}"));
    rest.split('"').next().unwrap()
}

/// Returns the request ID with which the command's hint ends.
fn request_id(message: &str) -> &str {
    message.split_whitespace().last().unwrap()
}

#[tokio::test]
async fn forms_keep_their_input_and_lead_to_the_request() {
    let (server, _database) = signed_in_to(shared_namespace().await).await;
    let ensemble = shared_ensemble_path(&server).await;
    let policy =
        Policy { rules: [(PolicyAction::Restart, Rule::NeedsApproval)].into(), ..frozen() };
    server.app.services.self_service().save_policy(&admin(), policy, None, "").await.unwrap();
    let mei = signed_in_user(&server, "mei", "operator", "test").await;
    let restart = format!("{ensemble}/restart");
    server
        .wait_until("the restart can be requested", async || {
            mei.get_text(&restart).await.contains("Request approval")
        })
        .await;
    let plan = mei.get_text(&restart).await;
    let form = [
        ("reason", "CHG-1"),
        ("fingerprint", fingerprint(&plan)),
        ("emergency", "certificates expire"),
    ];

    let skipped_hour = [("start_at", "2027-03-28T02:30"), ("start_zone", "Europe/Berlin")];
    let rejected = mei.post(&restart, &[&form[..], &skipped_hour].concat()).await;
    let page = mei.get_text(&TestServer::location(&rejected)).await;
    for text in [
        "A clock change skips",
        r#"value="2027-03-28T02:30""#,
        "<option>Europe/Berlin",
        "certificates expire</textarea>",
    ] {
        assert!(page.contains(text), "{text}: {page}");
    }

    let request = TestServer::location(&mei.post(&restart, &form).await);
    assert!(request.starts_with("/requests/"), "{request}");
    let page = mei.get_text(&request).await;
    assert!(
        page.contains("/withdraw\"")
            && !page.contains("/approve\"")
            && page.contains(", the leader"),
        "{page}"
    );
    let decline = format!("{request}/decline");
    assert!(
        TestServer::location(&server.post(&decline, &[("reason", " ")]).await)
            .contains("problem=invalid")
    );
    assert_eq!(
        TestServer::location(&server.post(&decline, &[("reason", "not this week")]).await),
        request
    );
    let page = mei.get_text(&request).await;
    assert!(
        page.contains("Declined by")
            && page.contains("not this week")
            && !page.contains("/withdraw\""),
        "{page}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn command_follows_a_request_into_its_operation() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let (server, _database) = signed_in_to(ensemble.cluster()).await;
    wait_for_plan(&server.app.services, &ensemble.name(), &Intent::RESTART).await;
    let name = ensemble.name().to_string();
    let shell = Shell::new(&server.url, &api_client(&server, "operator", "test").await.secret);
    let run = async |arguments: &[&str], expected_code: i32, expected_text: &str| {
        let (code, text) = shell.run(arguments).await;
        assert!(
            code == expected_code && text.contains(expected_text),
            "{arguments:?}: {code} {text}"
        );
        text
    };
    let tomorrow = server.app.services.clock.now().plus_ms(86_400_000).rfc3339();

    run(
        &["restart", &name, "--reason", "CHG-1", "--at", "tonight"],
        3,
        "Expected `window`, or a time like",
    )
    .await;
    run(&["bulk", "restart", &name, "--dry-run"], 0, "CANARY").await;
    let bulk =
        run(&["bulk", "restart", &name, "--reason", "CHG-1", "--at", &tomorrow], 8, "0 of 1 done")
            .await;
    run(&["requests", "withdraw", request_id(&bulk)], 0, "withdrawn").await;
    run(&["requests", "wait", request_id(&bulk)], 3, "was withdrawn by").await;
    assert_eq!(
        shell.run_piped(&["requests", "wait", request_id(&bulk)], "true").await.0,
        3,
        "a closed pipe hides no failure"
    );

    let filed = run(
        &["restart", &name, "--reason", "CHG-2", "--at", &tomorrow],
        8,
        &format!("is scheduled for {tomorrow}"),
    )
    .await;
    let id = request_id(&filed);
    run(&["requests", "list"], 0, id).await;
    run(&["requests", "get", id], 0, "QUORUM DURING").await;
    run(&["requests", "wait", id, "--timeout", "0"], 7, "stays open").await;
    run(
        &["requests", "override", id, "--reason", "INC-7", "--wait", "--timeout", "120"],
        0,
        ": succeeded",
    )
    .await;
}

#[tokio::test]
async fn endpoints_without_dry_run_ignore_only_harmless_parameters() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let client = api_client(&server, "admin", "*").await;
    for endpoint in ["znode/create", "znode/write", "znode/quota", "znode/undo", "restores"] {
        // The query is read first, so a complaint about the missing body means that it has passed.
        for (query, status) in [
            ("trace=1&trace=2", 415),
            ("startAt=window", 415),
            ("dryRun=true", 400),
            ("start_at=window", 400),
        ] {
            let response = client
                .request("POST", &format!("/ensembles/test/shop/zk/{endpoint}?{query}"))
                .send()
                .await
                .unwrap();
            assert_eq!(response.status(), status, "{endpoint}?{query}");
        }
    }
}
