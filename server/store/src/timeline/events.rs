//! The timeline: recorded states of ensembles, and the events that can't be derived from them.

use std::{collections::HashMap, ops::Range};

use menagerie_model::{
    EnsembleName, Timestamp,
    access::Scope,
    alerts::{AlertEvent, Rule},
    ensemble::{finding::Finding, status::KubeEvent},
    timeline::{Entry, Event, past::PastState},
};
use serde::Deserialize;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::{Result, Store, error::run_query, sanitize_text};

/// The limit per ensemble, so that one that crash-loops for months can't fill the disk.
const MAX_ROWS_PER_KIND: i64 = 10_000;

/// A timeline row to insert.
#[derive(Clone, Debug)]
pub struct TimelineRow {
    ensemble: String,
    kind: &'static str,
    key: String,
    at: Timestamp,
    body: String,
}

impl TimelineRow {
    pub fn state(name: &EnsembleName, state: &PastState) -> Self {
        Self {
            ensemble: name.to_string(),
            kind: "state",
            key: state.at.rfc3339(),
            at: state.at,
            body: json!(state).to_string(),
        }
    }

    pub fn event(name: &EnsembleName, event: KubeEvent) -> Self {
        let key = json!(event.dedup_key()).to_string();
        let at = event.at.floor_to_second().max(Timestamp::from_ms(0));
        Self {
            ensemble: name.to_string(),
            kind: "event",
            key,
            at,
            body: json!(Event::Kubernetes(event)).to_string(),
        }
    }

    /// Creates an alert event, which appears on the timeline of every ensemble in `scope`.
    pub fn alert(scope: &Scope, at: Timestamp, rule: Option<Rule>, event: AlertEvent) -> Self {
        let body = json!(Event::Alert { rule, event }).to_string();
        Self {
            ensemble: scope.to_string(),
            kind: "event",
            key: format!("{}{body}", at.ms()),
            at: at.floor_to_second(),
            body,
        }
    }
}

/// A recorded state, as far as this version can read it.
#[derive(Clone, Debug)]
pub struct StoredState {
    pub at: Timestamp,
    /// `None` if the whole state is unreadable.
    pub state: Option<PastState>,
    /// False if findings, or the whole state, were skipped.
    pub is_complete: bool,
}

impl Store {
    /// Inserts rows, skipping duplicates, and deletes the oldest rows beyond the limit.
    pub async fn save_timeline(&self, rows: &[TimelineRow]) -> Result<()> {
        let columns = |row: TimelineRow| {
            (
                row.ensemble,
                row.kind.to_owned(),
                row.key.into_bytes(),
                row.at.to_datetime(),
                row.body,
            )
        };
        let (names, kinds, keys, times, bodies): (Vec<_>, Vec<_>, Vec<_>, Vec<_>, Vec<_>) =
            rows.iter().cloned().map(columns).collect();
        let query = sqlx::query!(
            "with new as (
               insert into timeline (ensemble, kind, key, at, body)
               select ensemble, kind, substr(sha256(key), 1, 12), at, body
               from unnest($1::text[], $2::text[], $3::bytea[], $4::timestamptz[],
                 $5::text[]) as given (ensemble, kind, key, at, body)
               on conflict do nothing returning ensemble, kind)
             delete from timeline where ctid = any (array(
               select surplus.ctid from (select distinct * from new) as grown,
                 lateral (select ctid from timeline where ensemble = grown.ensemble
                   and kind = grown.kind order by at desc offset $6) as surplus))",
            &names,
            &kinds,
            &keys,
            &times,
            &bodies,
            MAX_ROWS_PER_KIND,
        );
        run_query("save the timeline", query.execute(&self.pool)).await.map(drop)
    }

    /// Returns the last state of each ensemble before a time.
    pub async fn states_before(
        &self,
        names: &[EnsembleName],
        before: Timestamp,
    ) -> Result<HashMap<EnsembleName, PastState>> {
        let keys: Vec<String> =
            names.iter().map(|name| sanitize_text(&name.to_string(), 900)).collect();
        let rows = sqlx::query_scalar!(
            "select (select body from timeline where ensemble = name and kind = 'state' and at < $2
               order by at desc limit 1)
             from unnest($1::text[]) with ordinality as asked (name, place) order by place",
            &keys,
            before.to_datetime(),
        );
        let bodies = run_query("read the last states", rows.fetch_all(&self.pool)).await?;
        Ok(names
            .iter()
            .zip(bodies)
            .filter_map(|(name, body)| Some((name.clone(), self.read_state(name, &body?).0?)))
            .collect())
    }

    /// Returns the latest states in a time range, newest first.
    pub async fn states_within(
        &self,
        name: &EnsembleName,
        range: &Range<Timestamp>,
        limit: u32,
    ) -> Result<Vec<StoredState>> {
        let parse = |(at, body): (Timestamp, String)| {
            let (state, is_complete) = self.read_state(name, &body);
            StoredState { at, state, is_complete }
        };
        Ok(self.newest_rows(name, "state", range, limit).await?.into_iter().map(parse).collect())
    }

    /// Returns the readable part of a state, and whether it is complete.
    fn read_state(&self, name: &EnsembleName, body: &str) -> (Option<PastState>, bool) {
        match serde_json::from_str(body) {
            Ok(state) => (Some(state), true),
            Err(error) => {
                self.unreadable.record("timeline", describe_row(name, "state", body), error);
                (state_with_known_findings(body), false)
            }
        }
    }

    /// Returns the latest events in a time range, newest first. Includes all events of the oldest
    /// returned second, even beyond `limit`.
    pub async fn events_within(
        &self,
        name: &EnsembleName,
        range: &Range<Timestamp>,
        limit: u32,
    ) -> Result<Vec<Entry>> {
        let rows = self.newest_rows(name, "event", range, limit).await?;
        let parse = |body: &str| {
            serde_json::from_str(body).unwrap_or_else(|error| {
                self.unreadable.record("timeline", describe_row(name, "event", body), error);
                Event::Unreadable
            })
        };
        Ok(rows.iter().map(|(at, body)| (*at, parse(body))).collect())
    }

    async fn newest_rows(
        &self,
        name: &EnsembleName,
        kind: &str,
        range: &Range<Timestamp>,
        limit: u32,
    ) -> Result<Vec<(Timestamp, String)>> {
        let scopes = [
            "*".into(),
            name.cluster.clone(),
            format!("{}/{}", name.cluster, name.namespace),
            name.to_string(),
        ];
        let rows = sqlx::query!(
            r#"select at as "at!", body as "body!" from unnest($1::text[]) as scope, lateral (
                 select at, body from timeline where ensemble = scope and kind = $2 and at >= $3
                   and at < $4 order by at desc fetch first $5 rows with ties
               ) as newest order by at desc fetch first $5 rows with ties"#,
            &scopes.map(|scope| sanitize_text(&scope, 900)),
            kind,
            range.start.to_datetime(),
            range.end.to_datetime(),
            i64::from(limit),
        );
        Ok(run_query("read the timeline", rows.fetch_all(&self.pool))
            .await?
            .into_iter()
            .map(|row| (row.at.into(), row.body))
            .collect())
    }
}

/// Identifies a row by the SHA-256 of its body, which `sha256(convert_to(body, 'UTF8'))` finds in
/// Postgres.
fn describe_row(name: &EnsembleName, kind: &str, body: &str) -> String {
    format!("{kind} of {name} with SHA-256 {}", hex::encode(Sha256::digest(body)))
}

/// Parses a state, skipping findings that this release doesn't know.
fn state_with_known_findings(body: &str) -> Option<PastState> {
    let mut state: Value = serde_json::from_str(body).ok()?;
    state
        .get_mut("findings")?
        .as_array_mut()?
        .retain(|finding| Finding::deserialize(finding).is_ok());
    serde_json::from_value(state).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn original_state_format_is_still_readable() {
        let stored = r#"{"at":1000,"is_first":true,"health":"serves","underway":null,"strip":{"needed":1,"voters":["Leader"],"observers":[]},
            "replicas":1,"image":"zookeeper","template":"zk-5d","settings_at":null,"findings":["SingleMember",{"OfALaterRelease":{}}],"members":[
            {"myid":1,"pod":"zk-0","votes":true,"state":"leader","cell":"Leader","uid":"u","node":"a","restarts":0,"exit_code":null,"version":"3.9.4"}]}"#;
        assert_eq!(state_with_known_findings(stored).unwrap().findings, [Finding::SingleMember]);
    }
}
