//! The members of each ensemble whose data was seen to differ.

use std::collections::BTreeSet;

use menagerie_core::observed::{Split, StoredDifference};
use menagerie_model::{EnsembleName, MyId, ensemble::agreement::Difference};
use sqlx::types::Json;

use crate::{Result, Store, error::run_query};

impl Store {
    /// Stores an ensemble's difference, or deletes it if it is empty.
    pub async fn save_data_difference(&self, stored: &StoredDifference) -> Result<()> {
        let StoredDifference { name, uid, difference, split } = stored;
        if difference.is_empty() {
            let query = sqlx::query!(
                "delete from data_difference where cluster = $1 and namespace = $2
                   and ensemble = $3",
                name.cluster,
                name.namespace,
                name.name,
            );
            return run_query("delete a difference between members", query.execute(&self.pool))
                .await
                .map(drop);
        }
        let (diverged, disputed) =
            (to_column(&difference.diverged), to_column(&difference.disputed));
        let query = sqlx::query!(
            "insert into data_difference (cluster, namespace, ensemble, ensemble_uid, diverged,
               disputed, is_confirmed, comparison)
             values ($1, $2, $3, $4, $5, $6, $7, $8)
             on conflict (cluster, namespace, ensemble) do update
             set ensemble_uid = excluded.ensemble_uid,
                 diverged = excluded.diverged, disputed = excluded.disputed,
                   is_confirmed = excluded.is_confirmed,
                 comparison = excluded.comparison",
            name.cluster,
            name.namespace,
            name.name,
            uid.as_str(),
            &diverged,
            &disputed,
            difference.is_confirmed,
            split.as_ref().map(Json) as _,
        );
        run_query("save a difference between members", query.execute(&self.pool)).await.map(drop)
    }

    pub async fn data_differences(&self) -> Result<Vec<StoredDifference>> {
        let query = sqlx::query!(
            r#"select cluster, namespace, ensemble, ensemble_uid, diverged, disputed, is_confirmed,
                 comparison as "comparison: Json<Split>"
               from data_difference"#
        );
        let query = query.map(|row| StoredDifference {
            name: EnsembleName::new(row.cluster, row.namespace, row.ensemble),
            uid: row.ensemble_uid.into(),
            split: row.comparison.map(|Json(split)| split),
            difference: Difference {
                diverged: from_column(row.diverged),
                disputed: from_column(row.disputed),
                is_confirmed: row.is_confirmed,
            },
        });
        run_query("read the differences between members", query.fetch_all(&self.pool)).await
    }
}

fn to_column(members: &BTreeSet<MyId>) -> Vec<i16> {
    members.iter().copied().map(MyId::cast_signed).collect()
}

fn from_column(members: Vec<i16>) -> BTreeSet<MyId> {
    members.into_iter().map(i16::cast_unsigned).collect()
}
