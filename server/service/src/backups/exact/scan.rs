//! Finds the exact backups and log segments in the store that the database doesn't list, as after
//! the loss of the database.
//!
//! # Invariants
//!
//! - A file is added only after it was verified. A scan changes and removes no file.
//! - A backup keeps the UID in its manifest, so it is of the present ensemble only if that made it.

mod ensemble;

use std::{io, time::Duration};

use backon::{ConstantBuilder, Retryable};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_integrations::archive::Archive;
use menagerie_model::{
    EnsembleName, Verb,
    access::{Scope, ScopeError},
    audit::AuditAction,
    backups::{BackupBlocker, stored::StoreScan},
};
use menagerie_store::{AuditIntent, AuditOutcome};
use parking_lot::Mutex;
use serde_json::json;
use tokio::time::{Instant, sleep};
use tracing::{debug, info};

use self::ensemble::EnsembleScan;
use crate::{
    backups::{BackupService, blocked, state_after},
    boxed,
    input::time::bad_parameter,
};

const PROGRESS_INTERVAL: Duration = Duration::from_secs(2);
const CLUSTER_TIMEOUT: Duration = Duration::from_secs(30);
const LIST_BACKOFF: ConstantBuilder =
    ConstantBuilder::new().with_max_times(19).with_delay(Duration::from_secs(30));

impl BackupService {
    /// Lists the last scan of each scope, newest first.
    #[boxed]
    pub async fn list_store_scans(&self, cx: &RequestContext) -> Result<Vec<StoreScan>> {
        cx.authorize_within(Verb::Admin, &Scope::Everything)?;
        Ok(self.store.backup_scans().await?)
    }

    /// Starts a scan of a scope, or of everything for an empty one. Returns without waiting for it.
    #[boxed]
    pub async fn scan_store(&self, cx: &RequestContext, scope: &str) -> Result<StoreScan> {
        cx.authorize_within(Verb::Admin, &Scope::Everything)?;
        self.archive()?;
        let scope = match scope.trim() {
            "" => Scope::Everything,
            scope => scope
                .parse()
                .map_err(|error: ScopeError| bad_parameter("scope", &format!("{error}.")))?,
        };
        let scan = StoreScan::started(scope.ensembles().clone(), self.clock.now());
        let number = self
            .begin_scan(&scan, AuditIntent::new(cx, AuditAction::ScanBackups, scan.began_at))
            .await?;
        let service = self.clone();
        let started = scan.clone();
        let number = number.ok_or_else(|| blocked(BackupBlocker::Running))?;
        self.audit.spawn_and_record(
            cx,
            number,
            async move { service.run_scan(started).await },
            |(), now| AuditOutcome::done(now),
        );
        Ok(scan)
    }

    /// Scans everything if the store has exact backups and the database has none. Fails only if it
    /// should be called again.
    #[boxed]
    pub async fn scan_store_for_new_database(&self) -> Result<()> {
        if self.config.backup.exact.ensembles.is_empty() || self.store.has_exact_backups().await? {
            return Ok(());
        }
        let archive = self.archive()?;
        // The store may start later than Menagerie. A key that may not list it looks the same.
        match (|| has_exact_files(archive)).retry(LIST_BACKOFF).await {
            Ok(true) => {}
            Ok(false) => return Ok(()),
            Err(error) => {
                info!(
                    %error,
                    "could not list the backup store, which only a scan for earlier backups needs"
                );
                return Ok(());
            }
        }
        let deadline = Instant::now() + CLUSTER_TIMEOUT;
        while self.clusters.iter().any(|cluster| self.is_pending(&cluster))
            && Instant::now() < deadline
        {
            sleep(PROGRESS_INTERVAL).await;
        }
        let scan = StoreScan::started(Scope::Everything, self.clock.now());
        let Some(number) =
            self.begin_scan(&scan, self.audit.internal_intent(AuditAction::ScanBackups)).await?
        else {
            return Ok(());
        };
        let outcome = match self.run_scan(scan).await {
            Ok(()) => AuditOutcome::done(self.clock.now()),
            Err(error) => AuditOutcome::failed(self.clock.now(), error.kind.into_str()),
        };
        Ok(self.store.complete_audit(number, &outcome).await?)
    }

    /// Returns the number of the audit row, or `None` if a scan of that scope is running.
    async fn begin_scan(&self, scan: &StoreScan, intent: AuditIntent) -> Result<Option<i64>> {
        if !self.store.begin_backup_scan(scan).await? {
            return Ok(None);
        }
        Ok(Some(
            self.store
                .begin_audit(&intent.with_change(None, Some(json!({ "scope": scan.scope }))))
                .await?,
        ))
    }

    async fn run_scan(&self, scan: StoreScan) -> Result<()> {
        let scope = scan.scope.clone();
        let progress = Mutex::new(scan);
        let work = async {
            let (archive, keys) = self.exact_store().await?;
            for name in stored_ensembles(&*archive, &scope).await.map_err(unlisted)? {
                let scan = EnsembleScan {
                    service: self,
                    name,
                    archive: archive.clone(),
                    keys: keys.clone(),
                    progress: &progress,
                };
                scan.add_backups().await?;
                scan.add_logs().await?;
            }
            Ok(())
        };
        let result = tokio::select! {
            result = work => result,
            never = self.report_scan(&progress) => never,
        };
        let scan = StoreScan { state: state_after(&result), ..progress.into_inner() };
        info!(
            %scope,
            backups = scan.backups,
            segments = scan.segments,
            skipped = scan.skipped,
            state = scan.state.into_str(),
            "scanned the backup store"
        );
        self.store.update_backup_scan(&scan, self.clock.now()).await?;
        result
    }

    async fn report_scan<T>(&self, progress: &Mutex<StoreScan>) -> T {
        loop {
            sleep(PROGRESS_INTERVAL).await;
            let scan = progress.lock().clone();
            if let Err(error) = self.store.update_backup_scan(&scan, self.clock.now()).await {
                debug!(%error, "could not save the progress of a scan");
            }
        }
    }
}

fn unlisted(error: io::Error) -> Error {
    Error::internal("could not list the folder or bucket").with_source(error)
}

/// Lists the names within a scope that have a folder.
async fn stored_ensembles(archive: &dyn Archive, scope: &Scope) -> io::Result<Vec<EnsembleName>> {
    let mut keys = vec![String::new()];
    for part in scope.parts() {
        let mut below = Vec::new();
        for key in keys {
            let folders = match part {
                Some(part) => vec![part.to_owned()],
                None => archive.list(&key).await?.folders,
            };
            // A file system has folders of its own, such as `lost+found` and `.snapshot`.
            for name in folders {
                if name.starts_with('.') || name == "lost+found" {
                    continue;
                }
                let path = if key.is_empty() { name } else { format!("{key}/{name}") };
                below.push(path);
            }
        }
        keys = below;
    }
    keys.sort();
    let mut names = Vec::new();
    for key in keys {
        if let Ok(Scope::Ensemble(name)) = key.parse() {
            names.push(name);
        }
    }
    Ok(names)
}

async fn has_exact_files(archive: &dyn Archive) -> io::Result<bool> {
    for name in stored_ensembles(archive, &Scope::Everything).await? {
        if !list_files(archive, &format!("{name}/exact")).await?.is_empty() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Lists the backups or the segments in a folder with their sizes, oldest first.
async fn list_files(archive: &dyn Archive, folder: &str) -> io::Result<Vec<(String, u64)>> {
    let mut files = archive.list(folder).await?.files;
    files.retain(|(name, _)| {
        !name.starts_with('.') && (name.ends_with(".tar.gz") || name.ends_with(".tar.gz.enc"))
    });
    files.sort();
    Ok(files)
}
