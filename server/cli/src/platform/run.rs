//! Runs the package and operator subcommands. The exit code shows whether OpenSaola applied the change.

use serde_json::{Value, json};

use super::{Archive, Confirm, CreateOperator, Operator, OperatorArgs, Package, PackageArgs, pack, table};
use crate::{
    Failure, Output,
    client::ApiClient,
    run::{ensemble_path, fetch_all, show, split_name},
};

/// Runs a package subcommand.
pub(crate) async fn package(client: &ApiClient, output: Output, command: &Package) -> Result<(), Failure> {
    match command {
        Package::List { cluster } => show(output, &list(client, &["packages"], cluster.as_deref()).await?, table::packages),
        Package::Show { package } => show(output, &find_package(client, package).await?, table::package),
        Package::Check(archive) => {
            let check = upload(client, archive, &[("dryRun", "true")]).await?;
            show(output, &check, table::check)?;
            match check["clean"].as_bool() {
                Some(true) => Ok(()),
                _ => Err(Failure::Blocked(format!("{} would not be published", archive.file.display()))),
            }
        }
        Package::Publish { archive, reason, replaces } => {
            let mut query = vec![("reason", reason.as_str())];
            query.extend(replaces.as_deref().map(|replaces| ("replaces", replaces)));
            report_change(output, &upload(client, archive, &query).await?)
        }
        Package::Enable(args) => change_package(client, output, args, "enable").await,
        Package::Disable(args) => change_package(client, output, args, "disable").await,
        Package::Remove(args) => change_package(client, output, args, "remove").await,
        Package::Heal(args) => change_package(client, output, args, "heal").await,
        Package::Update { ensemble, take_back, confirm } => {
            let update = send(client, &ensemble_path(ensemble, &["package"])?, json!({ "takeBack": take_back }), confirm).await?;
            show(output, &update, table::update)?;
            check_outcome(&update)
        }
    }
}

/// Runs an operator subcommand.
pub(crate) async fn operator(client: &ApiClient, output: Output, command: &Operator) -> Result<(), Failure> {
    match command {
        Operator::List { cluster } => show(output, &list(client, &["platform", "operators"], cluster.as_deref()).await?, table::operators),
        Operator::Create(args) => create(client, output, args).await,
        Operator::Upgrade(args) => change_operator(client, output, args, "upgrade").await,
        Operator::Restore(args) => change_operator(client, output, args, "restore").await,
        Operator::Remove(args) => change_operator(client, output, args, "remove").await,
    }
}

async fn list(client: &ApiClient, path: &[&str], cluster: Option<&str>) -> Result<Value, Failure> {
    let mut items = fetch_all(client, path, &[]).await?;
    if let (Some(cluster), Value::Array(items)) = (cluster, &mut items) {
        items.retain(|item| item["cluster"] == cluster);
    }
    Ok(items)
}

async fn find_package(client: &ApiClient, package: &str) -> Result<Value, Failure> {
    let [cluster, name] = split_name(package, "cluster/package")?;
    let mut items = list(client, &["packages"], Some(cluster)).await?;
    let index = items.as_array().and_then(|items| items.iter().position(|item| item["name"] == name));
    let not_found =
        || Failure::Refused(Box::new(json!({"status": 404, "kind": "no_package", "title": format!("Package {package} not found")})));
    index.map(|index| items[index].take()).ok_or_else(not_found)
}

async fn upload(client: &ApiClient, Archive { cluster, file }: &Archive, query: &[(&str, &str)]) -> Result<Value, Failure> {
    client.post_bytes(&["clusters", cluster, "packages"], query, pack::read_or_pack(file)?).await
}

async fn change_package(client: &ApiClient, output: Output, args: &PackageArgs, action: &str) -> Result<(), Failure> {
    let [cluster, package] = split_name(&args.package, "cluster/package")?;
    submit_change(client, output, &["clusters", cluster, "packages", package, action], json!({}), &args.confirm).await
}

async fn change_operator(client: &ApiClient, output: Output, args: &OperatorArgs, action: &str) -> Result<(), Failure> {
    let [cluster, namespace, name] = split_name(&args.operator, "cluster/namespace/name")?;
    submit_change(client, output, &["clusters", cluster, "operators", namespace, name, action], json!({}), &args.confirm).await
}

async fn create(client: &ApiClient, output: Output, args: &CreateOperator) -> Result<(), Failure> {
    let [cluster, namespace, name] = split_name(&args.operator, "cluster/namespace/name")?;
    let body = json!({"namespace": namespace, "name": name, "topology": args.topology, "repository": args.repository, "project": args.project,
        "watch": args.watch});
    submit_change(client, output, &["clusters", cluster, "operators"], body, &args.confirm).await
}

async fn submit_change(client: &ApiClient, output: Output, path: &[&str], body: Value, confirm: &Confirm) -> Result<(), Failure> {
    report_change(output, &send(client, path, body, confirm).await?)
}

async fn send(client: &ApiClient, path: &[&str], mut body: Value, confirm: &Confirm) -> Result<Value, Failure> {
    body["reason"] = confirm.reason.clone().into();
    body["plan"] = confirm.plan.clone().into();
    let query: &[(&str, &str)] = if confirm.dry_run { &[("dryRun", "true")] } else { &[] };
    client.post(path, query, &body).await
}

fn report_change(output: Output, change: &Value) -> Result<(), Failure> {
    show(output, change, table::change)?;
    check_outcome(change)
}

fn check_outcome(change: &Value) -> Result<(), Failure> {
    match (change["state"].as_str(), change["blockedBy"].as_str()) {
        (_, Some(reason)) => Err(Failure::Blocked(format!("the change would be refused: {reason}"))),
        (Some("waiting"), _) => Err(Failure::Failed("the change was written, but OpenSaola did not apply it within 30 s".into())),
        _ => Ok(()),
    }
}
