//! Which backups an ensemble gets.

use menagerie_model::backups::mode::{self, BackupKinds, Coverage};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::language::messages;

/// An ensemble's own choice of backups. It adds to what the configuration file and policies turn
/// on. A response can be sent back unchanged.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"mode": "continuous"}))]
pub struct BackupMode {
    /// `scheduled`, `continuous` to ship logs too, or `inherited` to add nothing.
    #[schema(example = "continuous")]
    pub mode: String,
    /// Set in responses, and ignored in requests.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub status: Option<BackupModeStatus>,
}

/// The backups that an ensemble gets.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "portable": false,
        "exact": true,
        "logs": true,
        "explanation": "The configuration file turns on exact backups and shipped logs."
    })
)]
pub struct BackupModeStatus {
    pub portable: bool,
    pub exact: bool,
    /// Whether transaction logs are shipped.
    pub logs: bool,
    /// Who has turned them on, and why Menagerie has chosen their kind.
    pub explanation: String,
}

impl From<Coverage> for BackupMode {
    fn from(coverage: Coverage) -> Self {
        let BackupKinds { portable, exact, logs } = coverage.kinds();
        Self {
            mode: coverage.own.map_or(mode::BackupMode::INHERITED, <&str>::from).into(),
            status: Some(BackupModeStatus {
                portable,
                exact,
                logs,
                explanation: (messages().protection.coverage)(&coverage),
            }),
        }
    }
}
