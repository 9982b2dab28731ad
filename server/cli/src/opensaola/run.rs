//! Runs the package and operator subcommands. The exit code shows whether OpenSaola applied the
//! change.

use std::{
    fs,
    path::{Path, PathBuf},
};

use menagerie_wire::{
    self as wire, ChangePackage, ChangeState, ConfirmPackage, NewOperator, OperatorChange,
    PackageChange, PackageCheck, PackageUpdate, PlatformOperator, Problem,
};
use ruzstd::encoding::{CompressionLevel, compress_to_vec};
use serde::{Serialize, de::DeserializeOwned};

use super::{
    Archive, Confirm, CreateOperator, Operator, OperatorArgs, Package, PackageArgs, table,
};
use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    requests::submit,
    run::{ensemble_path, fetch_all, show, show_list, split_name},
};

/// Runs a package subcommand.
pub(crate) async fn package(
    client: &ApiClient,
    output: Output,
    command: &Package,
) -> Result<(), Failure> {
    match command {
        Package::List { cluster } => {
            show_list(output, list_packages(client, cluster.as_deref()).await?, table::packages)
        }
        Package::Show { package } => {
            show(output, &find_package(client, package).await?, table::package)
        }
        Package::Check(archive) => {
            let check: Reply<PackageCheck> = upload(client, archive, &[("dryRun", "true")]).await?;
            show(output, &check, table::check)?;
            if check.body.clean {
                Ok(())
            } else {
                Err(Failure::Blocked(format!("{} would not be published", archive.file.display())))
            }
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
        Package::Update { ensemble, take_back, confirm, schedule, wait } => {
            let body = ChangePackage {
                take_back: *take_back,
                reason: confirm.reason.clone(),
                plan: confirm.plan.clone(),
            };
            let path = ensemble_path(ensemble, &["package"])?;
            let update: Option<Reply<PackageUpdate>> = if confirm.dry_run {
                Some(send(client, &path, &body, confirm).await?)
            } else {
                submit(client, output, &path, &[], &body, schedule, *wait).await?
            };
            let Some(update) = update else { return Ok(()) };
            show(output, &update, table::update)?;
            check_outcome(update.body.state, update.body.blocked_by.as_deref())
        }
    }
}

/// Runs an operator subcommand.
pub(crate) async fn operator(
    client: &ApiClient,
    output: Output,
    command: &Operator,
) -> Result<(), Failure> {
    match command {
        Operator::List { cluster } => {
            show_list(output, list_operators(client, cluster.as_deref()).await?, table::operators)
        }
        Operator::Create(args) => create(client, output, args).await,
        Operator::Upgrade(args) => change_operator(client, output, args, "upgrade").await,
        Operator::Restore(args) => change_operator(client, output, args, "restore").await,
        Operator::Remove(args) => change_operator(client, output, args, "remove").await,
    }
}

async fn list_packages(
    client: &ApiClient,
    cluster: Option<&str>,
) -> Result<Vec<Reply<wire::Package>>, Failure> {
    let mut items: Vec<Reply<wire::Package>> = fetch_all(client, &["packages"], &[]).await?;
    items.retain(|item| cluster.is_none_or(|cluster| item.body.cluster == cluster));
    Ok(items)
}

async fn list_operators(
    client: &ApiClient,
    cluster: Option<&str>,
) -> Result<Vec<Reply<PlatformOperator>>, Failure> {
    let mut items: Vec<Reply<PlatformOperator>> =
        fetch_all(client, &["platform", "operators"], &[]).await?;
    items.retain(|item| cluster.is_none_or(|cluster| item.body.cluster == cluster));
    Ok(items)
}

async fn find_package(client: &ApiClient, package: &str) -> Result<Reply<wire::Package>, Failure> {
    let [cluster, name] = split_name(package, "cluster/package")?;
    list_packages(client, Some(cluster))
        .await?
        .into_iter()
        .find(|item| item.body.name == name)
        .ok_or_else(|| {
            let title = format!("Package {package} not found");
            Failure::Refused(Box::new(Problem {
                status: 404,
                kind: "no_package".into(),
                title,
                ..Problem::default()
            }))
        })
}

async fn upload<T: DeserializeOwned>(
    client: &ApiClient,
    Archive { cluster, file }: &Archive,
    query: &[(&str, &str)],
) -> Result<T, Failure> {
    client.post_bytes(&["clusters", cluster, "packages"], query, read_or_pack(file)?).await
}

async fn change_package(
    client: &ApiClient,
    output: Output,
    args: &PackageArgs,
    action: &str,
) -> Result<(), Failure> {
    let [cluster, package] = split_name(&args.package, "cluster/package")?;
    let path = ["clusters", cluster, "packages", package, action];
    report_package(output, &send(client, &path, &confirmation(&args.confirm), &args.confirm).await?)
}

async fn change_operator(
    client: &ApiClient,
    output: Output,
    args: &OperatorArgs,
    action: &str,
) -> Result<(), Failure> {
    let [cluster, namespace, name] = split_name(&args.operator, "cluster/namespace/name")?;
    let path = ["clusters", cluster, "operators", namespace, name, action];
    report_operator(
        output,
        &send(client, &path, &confirmation(&args.confirm), &args.confirm).await?,
    )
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
    report_operator(
        output,
        &send(client, &["clusters", cluster, "operators"], &body, &args.confirm).await?,
    )
}

fn confirmation(confirm: &Confirm) -> ConfirmPackage {
    ConfirmPackage { reason: confirm.reason.clone(), plan: confirm.plan.clone() }
}

async fn send<T: DeserializeOwned>(
    client: &ApiClient,
    path: &[&str],
    body: &impl Serialize,
    confirm: &Confirm,
) -> Result<T, Failure> {
    let query: &[(&str, &str)] = if confirm.dry_run { &[("dryRun", "true")] } else { &[] };
    client.post(path, query, body).await
}

fn report_package(output: Output, change: &Reply<PackageChange>) -> Result<(), Failure> {
    show(output, change, table::package_change)?;
    check_outcome(change.body.state, change.body.blocked_by.as_deref())
}

fn report_operator(output: Output, change: &Reply<OperatorChange>) -> Result<(), Failure> {
    show(output, change, table::operator_change)?;
    check_outcome(change.body.state, change.body.blocked_by.as_deref())
}

fn check_outcome(state: ChangeState, blocked_by: Option<&str>) -> Result<(), Failure> {
    match (state, blocked_by) {
        (_, Some(reason)) => {
            Err(Failure::Blocked(format!("the change would be refused: {reason}")))
        }
        (ChangeState::Waiting, None) => Err(Failure::Failed(
            "the change was written, but OpenSaola did not apply it within 30 s".into(),
        )),
        (ChangeState::Planned | ChangeState::Done, None) => Ok(()),
    }
}

/// Reads an archive unchanged, or packs a folder into one. The server renames its root folder after
/// the component and version.
fn read_or_pack(file: &Path) -> Result<Vec<u8>, Failure> {
    let read_error = |error| Failure::Usage(format!("could not read {}: {error}", file.display()));
    if fs::metadata(file).map_err(read_error)?.is_dir() {
        pack_folder(file).map_err(read_error)
    } else {
        fs::read(file).map_err(read_error)
    }
}

fn pack_folder(root: &Path) -> std::io::Result<Vec<u8>> {
    let mut tar = tar::Builder::new(Vec::new());
    for path in list_files(root)? {
        let bytes = fs::read(&path)?;
        let mut header = tar::Header::new_gnu();
        header.set_mode(0o644);
        header.set_size(bytes.len() as u64);
        tar.append_data(
            &mut header,
            Path::new("package").join(path.strip_prefix(root).unwrap_or(&path)),
            bytes.as_slice(),
        )?;
    }
    Ok(compress_to_vec(tar.into_inner()?.as_slice(), CompressionLevel::Fastest))
}

/// Lists files recursively, sorted. Skips symlinks and, like OpenSaola's CLI, hidden entries.
fn list_files(folder: &Path) -> std::io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if entry.file_name().to_string_lossy().starts_with('.') {
            continue;
        }
        let kind = entry.file_type()?;
        if kind.is_dir() {
            files.extend(list_files(&entry.path())?);
        } else if kind.is_file() {
            files.push(entry.path());
        }
    }
    files.sort();
    Ok(files)
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use super::*;

    #[test]
    fn packed_folder_omits_hidden_files() {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir_all(folder.path().join("baselines/.git")).unwrap();
        for file in ["metadata.yaml", "baselines/a.yaml", "baselines/.git/config", ".hidden"] {
            fs::write(folder.path().join(file), file).unwrap();
        }
        let packed = read_or_pack(folder.path()).unwrap();
        let mut tar = Vec::new();
        ruzstd::decoding::StreamingDecoder::new(packed.as_slice())
            .unwrap()
            .read_to_end(&mut tar)
            .unwrap();
        let mut archive = tar::Archive::new(tar.as_slice());
        let names: Vec<String> = archive
            .entries()
            .unwrap()
            .map(|entry| entry.unwrap().path().unwrap().display().to_string())
            .collect();
        assert_eq!(names, ["package/baselines/a.yaml", "package/metadata.yaml"]);
        assert!(matches!(read_or_pack(Path::new("/nowhere")), Err(Failure::Usage(_))));
    }
}
