//! Keeps the analyses that are running or were asked for lately. Their number bounds the memory and
//! the load on members.

use std::{ops::Range, sync::Arc, time::Duration};

use menagerie_backup::WriteTree;
use menagerie_core::error::{Error, Result};
use menagerie_datadir::Transaction;
use menagerie_model::{
    EnsembleName, Timestamp, Uid, Zxid,
    ensemble::writes::{GapCause, LogGap},
    error::AppError,
    znodes::ZnodePath,
};
use parking_lot::Mutex;
use tokio::{
    sync::Notify,
    time::{Instant, sleep, timeout},
};
use tokio_util::sync::CancellationToken;
use tracing::Instrument;

use crate::backups::BackupService;

const MAX_RUNNING: usize = 2;
const MAX_KEPT: usize = 3;
const RETRY_AFTER_S: u32 = 20;
/// An analysis is dropped if nobody has asked for it for this long: while it runs, and once it has
/// finished.
const MAX_UNWATCHED: Duration = Duration::from_secs(60);
const MAX_IDLE: Duration = Duration::from_secs(600);
/// A running one that wasn't asked for within this time makes way for a new one.
const MAX_POLL_INTERVAL: Duration = Duration::from_secs(10);
/// How long one is kept whose gaps another attempt might fill.
const MAX_FAILED_AGE: Duration = Duration::from_secs(30);
const CHECK_INTERVAL: Duration = Duration::from_secs(5);

/// The subject of an analysis.
#[derive(Clone, PartialEq, Eq)]
pub struct Subject {
    pub name: EnsembleName,
    pub uid: Uid,
    pub period: Range<Timestamp>,
    pub scope: Vec<ZnodePath>,
}

#[derive(Default)]
pub struct Analyses(Mutex<Vec<Arc<Analysis>>>);

pub struct Analysis {
    pub subject: Subject,
    pub progress: Mutex<Progress>,
    asked_at: Mutex<Instant>,
    finished: Notify,
    cancel: CancellationToken,
}

pub struct Progress {
    pub tree: WriteTree,
    pub gaps: Vec<LogGap>,
    /// The last transaction that was read, and how far that is into the period.
    zxid: Zxid,
    pub reached: Timestamp,
    finished_at: Option<Instant>,
}

impl Progress {
    /// Returns `None` once the analysis has finished.
    pub fn read_until(&self) -> Option<Timestamp> {
        if self.finished_at.is_some() { None } else { Some(self.reached) }
    }
}

impl Analysis {
    /// Counts a transaction of the period, unless another source has already given it.
    pub fn add(&self, transaction: &Transaction) {
        let at = Timestamp::from_ms(transaction.time_ms);
        let mut progress = self.progress.lock();
        if transaction.zxid > progress.zxid && self.subject.period.contains(&at) {
            progress.tree.add(transaction);
            progress.zxid = transaction.zxid;
            progress.reached = at;
        }
    }

    pub fn add_gap(&self, period: Range<Timestamp>, cause: GapCause) {
        if !period.is_empty() {
            self.progress.lock().gaps.push(LogGap { from: period.start, to: period.end, cause });
        }
    }

    /// Reads the figures once they are complete, or after `wait`.
    pub async fn within<T>(&self, wait: Duration, read: impl FnOnce(&Progress) -> T) -> T {
        let finished = self.finished.notified();
        if self.is_running() {
            // Figures that aren't complete say so.
            let _ = timeout(wait, finished).await;
        }
        read(&self.progress.lock())
    }

    fn is_running(&self) -> bool {
        self.progress.lock().finished_at.is_none()
    }

    fn has_expired(&self) -> bool {
        let unasked = self.asked_at.lock().elapsed();
        let progress = self.progress.lock();
        let Some(finished_at) = progress.finished_at else { return unasked > MAX_UNWATCHED };
        let has_failed = progress
            .gaps
            .iter()
            .any(|gap| matches!(gap.cause, GapCause::NoMember | GapCause::Unreadable));
        unasked > MAX_IDLE || has_failed && finished_at.elapsed().min(unasked) > MAX_FAILED_AGE
    }
}

impl Analyses {
    fn remove(all: &mut Vec<Arc<Analysis>>, is_dropped: impl Fn(&Analysis) -> bool) {
        for analysis in all.extract_if(.., |analysis| is_dropped(analysis)) {
            analysis.cancel.cancel();
        }
    }
}

impl BackupService {
    /// Returns the analysis of a subject, and starts it if there is none.
    pub(super) fn analyse(&self, subject: Subject) -> Result<Arc<Analysis>> {
        let mut all = self.cache.exact.analyses.0.lock();
        if let Some(analysis) = all.iter().find(|analysis| analysis.subject == subject) {
            *analysis.asked_at.lock() = Instant::now();
            return Ok(analysis.clone());
        }
        Analyses::remove(&mut all, |other| {
            other.is_running() && other.asked_at.lock().elapsed() > MAX_POLL_INTERVAL
        });
        if all.iter().filter(|other| other.is_running()).count() >= MAX_RUNNING {
            return Err(Error::new(
                AppError::RateLimited { wait_s: RETRY_AFTER_S },
                "could not read logs while others are being read",
            ));
        }
        if all.len() >= MAX_KEPT {
            let oldest = all
                .iter()
                .filter(|other| !other.is_running())
                .min_by_key(|other| *other.asked_at.lock())
                .cloned();
            Analyses::remove(&mut all, |other| {
                oldest.as_ref().is_some_and(|oldest| oldest.subject == other.subject)
            });
        }
        let tree = WriteTree::new(subject.scope.clone());
        let progress = Mutex::new(Progress {
            tree,
            gaps: Vec::new(),
            zxid: Zxid(0),
            reached: subject.period.start,
            finished_at: None,
        });
        let asked_at = Mutex::new(Instant::now());
        let analysis = Arc::new(Analysis {
            subject,
            progress,
            asked_at,
            finished: Notify::new(),
            cancel: CancellationToken::new(),
        });
        all.push(analysis.clone());
        tokio::spawn(self.clone().run_analysis(analysis.clone()).in_current_span());
        Ok(analysis)
    }

    async fn run_analysis(self, analysis: Arc<Analysis>) {
        let read = async {
            Box::pin(self.read_period(&analysis)).await;
            analysis.progress.lock().finished_at = Some(Instant::now());
            analysis.finished.notify_waiters();
        };
        let expire = async {
            loop {
                sleep(CHECK_INTERVAL).await;
                Analyses::remove(&mut self.cache.exact.analyses.0.lock(), Analysis::has_expired);
            }
        };
        analysis.cancel.run_until_cancelled(futures::future::join(read, expire)).await;
    }
}
