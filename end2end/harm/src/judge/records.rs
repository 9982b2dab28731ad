//! Checks that Postgres has a record of every action, by querying the tables directly.

use std::{path::Path, sync::Mutex, time::Duration};

use sqlx::{PgPool, postgres::PgConnectOptions};

use crate::{
    Outcome,
    clock::At,
    eyes::{Act, Who},
    story::held,
};

/// How late a request may arrive if it was in flight when its sender died.
const LATE: Duration = Duration::from_secs(20);

const WITHOUT_INTENT: &str = "select o.action || ' ' || o.id::text || ' has no row in the audit' from operation o
    where not exists (select 1 from audit_event a where a.operation = o.id and a.kind = 'intent' and a.action = o.action)";
const WITHOUT_OUTCOME: &str =
    "select o.action || ' ' || o.id::text || ' ended as ' || o.state || ' and the audit does not say so' from operation o
    where o.ended_at is not null and not exists (select 1 from audit_event a join audit_event e on e.intent = a.number
        where a.operation = o.id and a.kind = 'intent' and a.action = o.action)";
const OPERATIONS: &str = "select namespace, (extract(epoch from asked_at) * 1000)::bigint,
    (extract(epoch from coalesce(ended_at, now())) * 1000)::bigint from operation";
const WISHES: &str = "select count(*) from audit_event where kind = 'intent' and operation = $1::uuid and action = $2";

pub struct Records {
    postgres: PgPool,
    /// The operation ID and action of each accepted control request.
    wishes: Mutex<Vec<(String, &'static str)>>,
}

impl Records {
    pub fn open(folder: &Path) -> Outcome<Self> {
        let options = PgConnectOptions::new_without_pgpass().socket(folder).username("postgres").database("menagerie");
        Ok(Self { postgres: PgPool::connect_lazy_with(options), wishes: Mutex::default() })
    }

    /// Remembers that a pause, continue or abort request was accepted.
    pub fn wished(&self, operation: &str, wish: &'static str) {
        held(&self.wishes).push((operation.to_owned(), wish));
    }

    /// Returns a message for each action that wasn't recorded.
    pub async fn lacking(&self, acts: &[Act]) -> Outcome<Vec<String>> {
        let mut lacking: Vec<String> = sqlx::query_scalar(WITHOUT_INTENT).fetch_all(&self.postgres).await?;
        lacking.extend(sqlx::query_scalar::<_, String>(WITHOUT_OUTCOME).fetch_all(&self.postgres).await?);
        let operations: Vec<(String, i64, i64)> = sqlx::query_as(OPERATIONS).fetch_all(&self.postgres).await?;
        lacking.extend(acts.iter().filter(|act| act.who == Who::Panel && !is_covered(act, &operations)).map(|act| {
            format!("Menagerie's write at {} belongs to no operation: {} {} {}/{}", act.at, act.verb, act.resource, act.namespace, act.name)
        }));
        let wishes = held(&self.wishes).clone();
        for (operation, wish) in &wishes {
            let recorded: i64 = sqlx::query_scalar(WISHES).bind(operation).bind(wish).fetch_one(&self.postgres).await?;
            if (recorded as usize) < wishes.iter().filter(|other| *other == &(operation.clone(), *wish)).count() {
                lacking.push(format!("{wish} of {operation} was accepted and is not in the audit"));
            }
        }
        Ok(lacking)
    }
}

fn is_covered(act: &Act, operations: &[(String, i64, i64)]) -> bool {
    let moment = |ms: i64| At(u64::try_from(ms).unwrap_or_default());
    let covers = |(namespace, from, to): &(String, i64, i64)| {
        *namespace == act.namespace && (moment(*from)..=moment(*to).after(LATE)).contains(&act.at)
    };
    operations.iter().any(covers)
}
