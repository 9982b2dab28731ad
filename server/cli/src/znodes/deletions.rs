//! Finds the deletions in the logs of a server's data folder.

use std::{ops::ControlFlow, path::Path};

use menagerie_backup::SeriesList;
use menagerie_datadir::{DataDir, LoadError};
use menagerie_model::{
    backups::past::{ChangeKind, ChangeSeries},
    znodes::{ZnodePath, escape_invisible},
};
use serde_json::{Value, json};

use super::{data_dir::to_failure, import::parse_path};
use crate::{Failure, Output, client::Reply, progress, run::show, table::table};

pub fn run(output: Output, folder: &Path, path: &str) -> Result<(), Failure> {
    let root = parse_path("path", path)?;
    progress::set("Reading the logs");
    let deletions = read(folder, &root).map_err(|error| to_failure(folder, &error))?;
    let deletions = deletions.ok_or_else(|| {
        Failure::Usage(format!("{} has no transaction logs of ZooKeeper", folder.display()))
    })?;
    let json = deletions.iter().map(to_json).collect();
    show(output, &Reply { body: deletions, json }, |deletions| describe(deletions))
}

fn read(folder: &Path, root: &ZnodePath) -> Result<Option<Vec<ChangeSeries>>, LoadError> {
    let Some(data_dir) = DataDir::find(folder)? else { return Ok(None) };
    let mut series = SeriesList::new(root, Some(ChangeKind::Delete));
    data_dir.visit_logs(|previous, transaction| {
        series.add(previous, transaction);
        ControlFlow::Continue(())
    })?;
    Ok(Some(series.finish()))
}

fn describe(deletions: &[ChangeSeries]) -> String {
    if deletions.is_empty() {
        return "The logs in this folder have no deletion of a persistent znode there.".into();
    }
    let mut table =
        table(&["FROM", "UNTIL", "SESSION", "DELETES", "PATH", "TO IMPORT THE TREE BEFORE"]);
    for series in deletions {
        table.add_row([
            series.began_at.rfc3339(),
            series.ended_at.rfc3339(),
            series.session.clone(),
            series.deletes.to_string(),
            escape_invisible(series.path.as_str()),
            format!("--until {}", series.before),
        ]);
    }
    table.trim_fmt()
}

fn to_json(series: &ChangeSeries) -> Value {
    json!({
        "beganAt": series.began_at.rfc3339(),
        "endedAt": series.ended_at.rfc3339(),
        "session": series.session,
        "deletes": series.deletes,
        "path": series.path,
        "before": series.before.to_string(),
    })
}
