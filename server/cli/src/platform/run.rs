//! Runs the package and operator subcommands. The exit code shows whether OpenSaola applied the change.

use menagerie_wire::{
    self as wire, ChangePackage, ConfirmPackage, NewOperator, OperatorChange, PackageChange, PackageCheck, PackageUpdate, PlatformOperator,
    Problem,
};
use serde::{Serialize, de::DeserializeOwned};

use super::{Archive, Confirm, CreateOperator, Operator, OperatorArgs, Package, PackageArgs, pack, table};
use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    run::{ensemble_path, fetch_all, show, show_list, split_name},
};

/// Runs a package subcommand.
pub(crate) async fn package(client: &ApiClient, output: Output, command: &Package) -> Result<(), Failure> {
    match command {
        Package::List { cluster } => show_list(output, list_packages(client, cluster.as_deref()).await?, table::packages),
        Package::Show { package } => show(output, &find_package(client, package).await?, table::package),
        Package::Check(archive) => {
            let check: Reply<PackageCheck> = upload(client, archive, &[("dryRun", "true")]).await?;
            show(output, &check, table::check)?;
            if check.body.clean { Ok(()) } else { Err(Failure::Blocked(format!("{} would not be published", archive.file.display()))) }
        }
        Package::Publish { archive, reason, replaces } => {
            let mut query = vec![("reason", reason.as_str())];
            query.extend(replaces.as_deref().map(|replaces| ("replaces", replaces)));
            report_package(output, &upload(client, archive, &query).await?)
        }
        Package::Enable(args) => change_package(client, output, args, "enable").await,
        Package::Disable(args) => change_package(client, output, args, "disable").await,
        Package::Remove(args) => change_package(client, output, args, "remove").await,
        Package::Heal(args) => change_package(client, output, args, "heal").await,
        Package::Update { ensemble, take_back, confirm } => {
            let body = ChangePackage { take_back: *take_back, reason: confirm.reason.clone(), plan: confirm.plan.clone() };
            let update: Reply<PackageUpdate> = send(client, &ensemble_path(ensemble, &["package"])?, &body, confirm).await?;
            show(output, &update, table::update)?;
            check_outcome(&update.body.state, update.body.blocked_by.as_deref())
        }
    }
}

/// Runs an operator subcommand.
pub(crate) async fn operator(client: &ApiClient, output: Output, command: &Operator) -> Result<(), Failure> {
    match command {
        Operator::List { cluster } => show_list(output, list_operators(client, cluster.as_deref()).await?, table::operators),
        Operator::Create(args) => create(client, output, args).await,
        Operator::Upgrade(args) => change_operator(client, output, args, "upgrade").await,
        Operator::Restore(args) => change_operator(client, output, args, "restore").await,
        Operator::Remove(args) => change_operator(client, output, args, "remove").await,
    }
}

async fn list_packages(client: &ApiClient, cluster: Option<&str>) -> Result<Vec<Reply<wire::Package>>, Failure> {
    let mut items: Vec<Reply<wire::Package>> = fetch_all(client, &["packages"], &[]).await?;
    items.retain(|item| cluster.is_none_or(|cluster| item.body.cluster == cluster));
    Ok(items)
}

async fn list_operators(client: &ApiClient, cluster: Option<&str>) -> Result<Vec<Reply<PlatformOperator>>, Failure> {
    let mut items: Vec<Reply<PlatformOperator>> = fetch_all(client, &["platform", "operators"], &[]).await?;
    items.retain(|item| cluster.is_none_or(|cluster| item.body.cluster == cluster));
    Ok(items)
}

async fn find_package(client: &ApiClient, package: &str) -> Result<Reply<wire::Package>, Failure> {
    let [cluster, name] = split_name(package, "cluster/package")?;
    list_packages(client, Some(cluster)).await?.into_iter().find(|item| item.body.name == name).ok_or_else(|| {
        let title = format!("Package {package} not found");
        Failure::Refused(Box::new(Problem { status: 404, kind: "no_package".into(), title, ..Problem::default() }))
    })
}

async fn upload<T: DeserializeOwned>(
    client: &ApiClient,
    Archive { cluster, file }: &Archive,
    query: &[(&str, &str)],
) -> Result<T, Failure> {
    client.post_bytes(&["clusters", cluster, "packages"], query, pack::read_or_pack(file)?).await
}

async fn change_package(client: &ApiClient, output: Output, args: &PackageArgs, action: &str) -> Result<(), Failure> {
    let [cluster, package] = split_name(&args.package, "cluster/package")?;
    let path = ["clusters", cluster, "packages", package, action];
    report_package(output, &send(client, &path, &confirmation(&args.confirm), &args.confirm).await?)
}

async fn change_operator(client: &ApiClient, output: Output, args: &OperatorArgs, action: &str) -> Result<(), Failure> {
    let [cluster, namespace, name] = split_name(&args.operator, "cluster/namespace/name")?;
    let path = ["clusters", cluster, "operators", namespace, name, action];
    report_operator(output, &send(client, &path, &confirmation(&args.confirm), &args.confirm).await?)
}

async fn create(client: &ApiClient, output: Output, args: &CreateOperator) -> Result<(), Failure> {
    let [cluster, namespace, name] = split_name(&args.operator, "cluster/namespace/name")?;
    let body = NewOperator {
        namespace: namespace.into(),
        name: name.into(),
        topology: Some(args.topology.clone()),
        repository: args.repository.clone(),
        project: Some(args.project.clone()),
        watch: args.watch.clone(),
        reason: args.confirm.reason.clone(),
        plan: args.confirm.plan.clone(),
    };
    report_operator(output, &send(client, &["clusters", cluster, "operators"], &body, &args.confirm).await?)
}

fn confirmation(confirm: &Confirm) -> ConfirmPackage {
    ConfirmPackage { reason: confirm.reason.clone(), plan: confirm.plan.clone() }
}

async fn send<T: DeserializeOwned>(client: &ApiClient, path: &[&str], body: &impl Serialize, confirm: &Confirm) -> Result<T, Failure> {
    let query: &[(&str, &str)] = if confirm.dry_run { &[("dryRun", "true")] } else { &[] };
    client.post(path, query, body).await
}

fn report_package(output: Output, change: &Reply<PackageChange>) -> Result<(), Failure> {
    show(output, change, table::package_change)?;
    check_outcome(&change.body.state, change.body.blocked_by.as_deref())
}

fn report_operator(output: Output, change: &Reply<OperatorChange>) -> Result<(), Failure> {
    show(output, change, table::operator_change)?;
    check_outcome(&change.body.state, change.body.blocked_by.as_deref())
}

fn check_outcome(state: &str, blocked_by: Option<&str>) -> Result<(), Failure> {
    match (state, blocked_by) {
        (_, Some(reason)) => Err(Failure::Blocked(format!("the change would be refused: {reason}"))),
        ("waiting", _) => Err(Failure::Failed("the change was written, but OpenSaola did not apply it within 30 s".into())),
        _ => Ok(()),
    }
}
