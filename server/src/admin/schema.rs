//! `menagerie migrate`: lets the schema's owner run migrations when the server's database role lacks permission to.

use menagerie_store::{Result, Store};

pub(super) async fn migrate(store: &Store) -> Result<String> {
    let before = store.latest_applied_migration().await?.unwrap_or_default();
    store.migrate().await?;
    let after = store.latest_applied_migration().await?.unwrap_or_default();
    Ok(match after - before {
        0 => format!("up to date: migration {after} is the newest"),
        1 => format!("applied migration {after}"),
        _ => format!("applied migrations {} to {after}", before + 1),
    })
}
