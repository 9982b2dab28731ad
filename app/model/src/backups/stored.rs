//! Backups that no present ensemble has made: those of deleted ensembles, those that a scan finds
//! in the store, and uploaded ones.

use serde::{Deserialize, Serialize};

use super::BackupState;
use crate::{Timestamp, access::Scope};

/// A search of the store for exact backups and log segments that the database doesn't list.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct StoreScan {
    pub scope: Scope,
    pub began_at: Timestamp,
    pub state: BackupState,
    /// The files that were verified and added.
    pub backups: u64,
    pub segments: u64,
    /// The files that weren't added, and the reasons for the first of them.
    pub skipped: u64,
    pub problems: Vec<String>,
}

impl StoreScan {
    const MAX_PROBLEMS: usize = 20;

    pub const fn started(scope: Scope, began_at: Timestamp) -> Self {
        Self {
            scope,
            began_at,
            state: BackupState::Running,
            backups: 0,
            segments: 0,
            skipped: 0,
            problems: Vec::new(),
        }
    }

    pub fn skip(&mut self, files: u64, problem: String) {
        self.skipped += files;
        if self.problems.len() < Self::MAX_PROBLEMS {
            self.problems.push(problem);
        }
    }
}

/// The reason why uploaded files can't become a backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum UploadFault {
    NoSnapshot,
    /// There are no transaction logs, and the user hasn't accepted that.
    NoLogs,
    /// Two files have one name, or the files are in the folders of several servers.
    SeveralServers,
    TooLarge {
        max_mib: u32,
    },
    /// The ensemble has this many uploads already.
    TooMany {
        max: u8,
    },
    /// The request isn't a tar archive or a form, or it broke off.
    Unreadable,
}
