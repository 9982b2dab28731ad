//! `menagerie audit verify`: verifies the audit log's hash chain. Read-only.

use menagerie_store::{ChainState, Store};

use super::Report;

/// Verifies the hash chain and reports the result.
pub async fn check(store: &Store) -> Report {
    match store.verify_chain().await {
        Ok(ChainState::Verified { rows, last_hash }) => {
            Report::success(format!("verified: {rows} rows are present, in order and unchanged; the last hash is {last_hash}"))
        }
        Ok(ChainState::Broken { number }) => {
            let last_valid = number - 1;
            Report { text: format!("broken at row {number}: it is missing or altered; rows up to {last_valid} are good"), code: 1 }
        }
        Err(error) => Report::failed(error),
    }
}
