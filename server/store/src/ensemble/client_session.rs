//! The client behind each session that was seen, by the UID of its ensemble.

use std::collections::HashMap;

use menagerie_model::{
    Timestamp, Uid,
    ensemble::client::{ClientPod, KnownClient},
    timestamp::DAY,
};

use crate::{Result, Store, error::run_query, sanitize_text};

const RETENTION_MS: i64 = 30 * DAY;
const MAX_PER_ENSEMBLE: i64 = 20_000;
const MAX_USER_CHARS: usize = 200;

impl Store {
    /// Adds to what is known of these sessions. The first address stays, and the first pod that is
    /// found for it.
    pub async fn save_client_sessions(
        &self,
        uid: &Uid,
        sessions: &HashMap<i64, KnownClient>,
        now: Timestamp,
    ) -> Result<()> {
        if sessions.is_empty() {
            return Ok(());
        }
        let ids: Vec<i64> = sessions.keys().copied().collect();
        let column = |value: fn(&KnownClient) -> Option<String>| {
            sessions.values().map(value).collect::<Vec<_>>()
        };
        let addresses = column(|client| client.address.clone());
        let namespaces = column(|client| Some(client.pod.as_ref()?.namespace.clone()));
        let pods = column(|client| Some(client.pod.as_ref()?.name.clone()));
        let workloads = column(|client| client.pod.as_ref()?.workload.clone());
        let users = column(|client| Some(sanitize_text(client.user.as_ref()?, MAX_USER_CHARS)));
        let own: Vec<bool> = sessions.values().map(|client| client.is_own).collect();
        // The order keeps two replicas from locking each other's rows.
        let query = sqlx::query!(
            "insert into client_session as old (ensemble_uid, seen_at, session, address,
               pod_namespace, pod, workload, user_name, is_own)
             select $1, $2, *
             from unnest($3::bigint[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[],
               $9::boolean[]) order by 3
             on conflict (ensemble_uid, session) do update
             set seen_at = excluded.seen_at, is_own = old.is_own or excluded.is_own,
                 user_name = coalesce(excluded.user_name, old.user_name),
                   address = coalesce(old.address, excluded.address),
                 pod_namespace = case when old.pod is null
                   and coalesce(old.address = excluded.address, true) then excluded.pod_namespace
                     else old.pod_namespace end,
                 pod = case when old.pod is null and coalesce(old.address = excluded.address, true)
                   then excluded.pod else old.pod end,
                 workload = case when old.pod is null
                   and coalesce(old.address = excluded.address, true) then excluded.workload
                     else old.workload end",
            uid.as_str(),
            now.to_datetime(),
            &ids,
            &addresses as _,
            &namespaces as _,
            &pods as _,
            &workloads as _,
            &users as _,
            &own,
        );
        run_query("save the clients' sessions", query.execute(&self.pool)).await.map(drop)
    }

    /// Marks those of the sessions as seen whose pod is known, and returns them.
    pub async fn touch_client_sessions(
        &self,
        uid: &Uid,
        ids: &[i64],
        now: Timestamp,
    ) -> Result<Vec<i64>> {
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        let query = sqlx::query_scalar!(
            "update client_session set seen_at = $3 where ensemble_uid = $1 and session in (
                 select session from client_session where ensemble_uid = $1 and session = any($2)
                   and pod is not null
                 order by session for update)
             returning session",
            uid.as_str(),
            ids,
            now.to_datetime(),
        );
        run_query("mark the clients' sessions as seen", query.fetch_all(&self.pool)).await
    }

    pub async fn client_sessions(
        &self,
        uid: &Uid,
        ids: &[i64],
    ) -> Result<HashMap<i64, KnownClient>> {
        let query = sqlx::query!(
            "select session, address, pod_namespace, pod, workload, user_name, is_own
             from client_session
             where ensemble_uid = $1 and session = any($2)",
            uid.as_str(),
            ids,
        );
        let query = query.map(|row| {
            let pod = row.pod_namespace.zip(row.pod);
            let pod = pod.map(|(namespace, name)| ClientPod {
                namespace,
                name,
                node: None,
                workload: row.workload,
                created_at: None,
            });
            (
                row.session,
                KnownClient { address: row.address, pod, user: row.user_name, is_own: row.is_own },
            )
        });
        Ok(run_query("read the clients' sessions", query.fetch_all(&self.pool))
            .await?
            .into_iter()
            .collect())
    }

    /// Deletes all but the ensemble's most recently seen sessions.
    pub async fn trim_client_sessions(&self, uid: &Uid) -> Result<()> {
        let query = sqlx::query!(
            "delete from client_session where ensemble_uid = $1 and session in (
                 select session from client_session where ensemble_uid = $1
                 order by seen_at desc offset $2)",
            uid.as_str(),
            MAX_PER_ENSEMBLE,
        );
        run_query("remove the oldest sessions of clients", query.execute(&self.pool))
            .await
            .map(drop)
    }

    pub async fn sweep_client_sessions(&self, now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "delete from client_session where seen_at < $1",
            now.plus_ms(-RETENTION_MS).to_datetime()
        );
        run_query("remove old sessions of clients", query.execute(&self.pool)).await.map(drop)
    }
}
