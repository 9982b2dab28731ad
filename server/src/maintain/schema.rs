//! `menagerie migrate`: lets the schema's owner run migrations when the server's database role lacks permission to.

use menagerie_store::{Result, Store};

pub(super) async fn migrate(store: &Store) -> Result<String> {
    let before = store.newest_applied().await?.unwrap_or_default();
    store.migrate().await?;
    let now = store.newest_applied().await?.unwrap_or_default();
    Ok(match now - before {
        0 => format!("up to date: migration {now} is the newest"),
        1 => format!("applied migration {now}"),
        _ => format!("applied migrations {} to {now}", before + 1),
    })
}
