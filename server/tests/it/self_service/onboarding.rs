//! Onboarding a team and editing its policy, by REST, form and command.

use serde_json::json;

use crate::support::{
    shell::Shell,
    test_server::{empty_namespace, signed_in_to},
    users::{api_client, status_and_json},
};

#[tokio::test(flavor = "multi_thread")]
async fn concurrent_onboardings_leave_one_whole_team() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let admin = api_client(&server, "admin", "*").await;
    let team = |name: &str| {
        let roles =
            json!({"operator": [name, format!("group:{name}")], "editor": [name.to_uppercase()]});
        json!({
            "policy": {"scope": "test/shop", "team": name},
            "roles": roles,
            "createAccounts": true,
        })
    };
    let cluster_admin = api_client(&server, "admin", "test").await;
    assert_eq!(
        cluster_admin.post("/teams", &team("shop-a")).await.0,
        403,
        "only a global administrator creates accounts"
    );
    assert_eq!(admin.post("/teams?dryRun=true", &team("shop-a")).await.0, 400);

    let onboard = async |name: &str| {
        status_and_json(
            admin
                .request("POST", "/teams")
                .header("idempotency-key", name)
                .json(&team(name))
                .send()
                .await
                .unwrap(),
        )
        .await
    };
    let mut responses: [_; 2] = tokio::join!(onboard("shop-a"), onboard("shop-b")).into();
    responses.sort_by_key(|(status, _)| *status);
    let [(201, winner), (412 | 422, _)] = &responses else { panic!("{responses:?}") };
    let name = winner["stored"]["policy"]["team"].as_str().unwrap();
    let (_, people) = admin.get("/people?q=shop-").await;
    assert_eq!(
        (&people["total"], people["items"][0]["bindings"].as_array().unwrap().len()),
        (&json!(1), 2)
    );
    let (_, rules) = admin.get("/group-rules").await;
    assert_eq!(
        json!([rules["total"], rules["items"][0]["group"], rules["items"][0]["inForce"]]),
        json!([1, name, true])
    );

    let password = winner["passwords"][name.to_uppercase()].as_str().unwrap();
    assert_eq!(onboard(name).await, (201, json!({"stored": winner["stored"], "passwords": null})));
    let audit = admin.get("/audit").await.1.to_string();
    assert!(audit.contains(name) && !audit.contains(password));
}

#[tokio::test(flavor = "multi_thread")]
async fn editor_reviews_again_instead_of_overwriting() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let admin = api_client(&server, "admin", "*").await;
    let shell = Shell::new(&server.url, &admin.secret);
    let stored = async || admin.get("/policy?scope=test/shop").await.1;
    let (code, output) =
        shell.run(&["onboard", "test/shop", "team=Shop", "--role", "operator=group:shop"]).await;
    assert_eq!(code, 0, "{output}");
    let opened = stored().await["revision"].to_string();
    assert_eq!(shell.run(&["policies", "set", "test/shop", "ceilings.memory=7Gi"]).await.0, 0);

    let save = async |revision: &str, memory: &str| {
        let response = server
            .post(
                "/policies/edit",
                &[
                    ("scope", "test/shop"),
                    ("revision", revision),
                    ("max_memory", memory),
                    ("step", "save"),
                ],
            )
            .await;
        (response.status().as_u16(), response.text().await.unwrap())
    };
    let (status, form) = save(&opened, "9 GB").await;
    assert_eq!((status, form.contains(r#"value="9 GB""#)), (422, true));
    let (status, review) = save(&opened, "9Gi").await;
    assert_eq!((status, review.contains("7Gi")), (412, true));
    let latest = stored().await;
    assert_eq!(
        latest["policy"],
        json!({
            "scope": "test/shop",
            "team": "Shop",
            "ceilings": {"memory": "7Gi"},
            "timeZone": "UTC",
        })
    );
    assert_eq!(save(&latest["revision"].to_string(), "9Gi").await.0, 303);
    assert_eq!(stored().await["policy"]["ceilings"]["memory"], "9Gi");
    for code in [0, 4] {
        assert_eq!(shell.run(&["policies", "delete", "test/shop"]).await.0, code);
    }
}
