//! Checks that Postgres has a record of every action, by querying the tables directly.

use std::{path::Path, time::Duration};

use parking_lot::Mutex;
use sqlx::{PgPool, postgres::PgConnectOptions};

use crate::{
    ChaosResult,
    clock::Timestamp,
    monitor::{Actor, ApiWrite},
};

/// How late a request may arrive if it was in flight when its sender died.
const MAX_REQUEST_DELAY: Duration = Duration::from_secs(20);

const WITHOUT_INTENT: &str =
    "select o.action || ' ' || o.id::text || ' has no row in the audit' from operation o
    where not exists (select 1 from audit_event a where a.operation = o.id and a.kind = 'intent'
      and (a.action = o.action
        or o.locked_host is not null and a.action not in ('pause', 'continue', 'abort')))";
const WITHOUT_OUTCOME: &str = "select o.action || ' ' || o.id::text || ' ended as ' || o.state ||
       ' and the audit does not say so' from operation o
    where o.ended_at is not null and not exists (select 1 from audit_event a
       join audit_event e on e.intent = a.number
        where a.operation = o.id and a.kind = 'intent'
      and (a.action = o.action
        or o.locked_host is not null and a.action not in ('pause', 'continue', 'abort')))";
const OPERATIONS: &str = "select namespace, (extract(epoch from asked_at) * 1000)::bigint,
    (extract(epoch from coalesce(ended_at, now())) * 1000)::bigint from operation
    where locked_host is null";
const COUNT_CONTROL_REQUESTS: &str = "select count(*) from audit_event where kind = 'intent' and \
    operation = $1::uuid and action = $2";

pub struct Records {
    postgres: PgPool,
    /// The operation ID and action of each accepted control request.
    control_requests: Mutex<Vec<(String, &'static str)>>,
}

impl Records {
    pub fn open(socket_dir: &Path) -> ChaosResult<Self> {
        let options = PgConnectOptions::new_without_pgpass()
            .socket(socket_dir)
            .username("postgres")
            .database("menagerie");
        Ok(Self {
            postgres: PgPool::connect_lazy_with(options),
            control_requests: Mutex::default(),
        })
    }

    /// Remembers that a pause, continue or abort request was accepted.
    pub fn add_control_request(&self, operation: &str, request: &'static str) {
        self.control_requests.lock().push((operation.to_owned(), request));
    }

    /// Returns a message for each action that wasn't recorded.
    pub async fn find_missing(&self, writes: &[ApiWrite]) -> ChaosResult<Vec<String>> {
        let mut missing: Vec<String> =
            sqlx::query_scalar(WITHOUT_INTENT).fetch_all(&self.postgres).await?;
        missing.extend(
            sqlx::query_scalar::<_, String>(WITHOUT_OUTCOME).fetch_all(&self.postgres).await?,
        );
        let operations: Vec<(String, i64, i64)> =
            sqlx::query_as(OPERATIONS).fetch_all(&self.postgres).await?;
        missing.extend(
            writes
                .iter()
                .filter(|write| write.actor == Actor::Menagerie && !is_covered(write, &operations))
                .map(|write| {
                    format!(
                        "Menagerie's write at {} belongs to no operation: {} {} {}/{}",
                        write.at, write.verb, write.resource, write.namespace, write.name
                    )
                }),
        );
        let control_requests = self.control_requests.lock().clone();
        for (operation, request) in &control_requests {
            let recorded: i64 = sqlx::query_scalar(COUNT_CONTROL_REQUESTS)
                .bind(operation)
                .bind(request)
                .fetch_one(&self.postgres)
                .await?;
            if (recorded as usize)
                < control_requests
                    .iter()
                    .filter(|other| *other == &(operation.clone(), *request))
                    .count()
            {
                missing
                    .push(format!("{request} of {operation} was accepted and is not in the audit"));
            }
        }
        Ok(missing)
    }
}

fn is_covered(write: &ApiWrite, operations: &[(String, i64, i64)]) -> bool {
    let timestamp = |ms: i64| Timestamp(u64::try_from(ms).unwrap_or_default());
    let covers = |(namespace, from, to): &(String, i64, i64)| {
        *namespace == write.namespace
            && (timestamp(*from)..=timestamp(*to).plus(MAX_REQUEST_DELAY)).contains(&write.at)
    };
    operations.iter().any(covers)
}
