//! The writes of a period, as the transaction logs have them.

use std::collections::BTreeMap;

use menagerie_model::{
    IntoEnumIterator,
    ensemble::writes::{self as model, GapCause, WriteKind},
};
use menagerie_view::ensemble::writes::{self as view, WriteSource, WritesPage};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{SessionClient, Time};

/// The writes at and below a path, by child, client and kind.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "path": "/",
        "from": "2027-01-03T22:00:00Z",
        "to": "2027-01-04T06:00:00Z",
        "readUntil": null,
        "gaps": [],
        "cut": false,
        "total": {"writes": 0, "bytes": 0},
        "kinds": {},
        "children": [],
        "childrenHidden": false,
        "clients": []
    })
)]
pub struct Writes {
    pub path: String,
    #[schema(value_type = String, format = DateTime)]
    pub from: Time,
    #[schema(value_type = String, format = DateTime)]
    pub to: Time,
    /// While the logs are being read, the time that the figures have reached. Ask again with this
    /// `from` and `to` until it is null.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub read_until: Option<Time>,
    /// The parts of the period that aren't counted.
    pub gaps: Vec<LogGap>,
    /// Whether small paths or sessions were dropped, so that any figure but the totals of the root
    /// may be too low.
    pub cut: bool,
    pub total: WriteCount,
    /// By `create`, `set_data`, `delete`, `set_acl` and `failed`. Failed requests have no path, so
    /// only the root has them.
    pub kinds: BTreeMap<String, WriteCount>,
    /// The 50 with the most bytes.
    pub children: Vec<WrittenPath>,
    /// Whether they are left out, because the caller can't list `path` now. An administrator gets
    /// them once the logs are read.
    pub children_hidden: bool,
    /// The 50 with the most bytes.
    pub clients: Vec<Writer>,
}

/// A number of writes, and their size.
#[derive(Clone, Copy, Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"writes": 282240, "bytes": 5644800000_u64}))]
pub struct WriteCount {
    /// Each operation of a `multi` counts.
    pub writes: u64,
    /// The size of their paths and data.
    pub bytes: u64,
}

/// The writes to a child and everything below it.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "path": "/queue/item-*",
        "example": "item-0000000017",
        "count": {"writes": 9000, "bytes": 720000}
    })
)]
pub struct WrittenPath {
    /// In a pattern, `*` stands for numbers and IDs. It can be passed as `path` too.
    pub path: String,
    /// One of the names, if the last is a pattern.
    pub example: Option<String>,
    pub count: WriteCount,
}

/// The sessions of one workload, or else of one pod or address.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "name": "shop/Deployment api",
        "count": {"writes": 9000, "bytes": 720000},
        "sessions": 3,
        "mainSession": "0x1000a3b2c4d0007",
        "mainClient": null
    })
)]
pub struct Writer {
    /// `namespace/Kind name`, a pod, an address, a user, `Menagerie` or `ZooKeeper`; null for the
    /// sessions that Menagerie never saw.
    pub name: Option<String>,
    pub count: WriteCount,
    pub sessions: u64,
    /// The one that has written most.
    pub main_session: String,
    pub main_client: Option<SessionClient>,
}

/// A part of a period whose writes weren't read.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "from": "2027-01-03T22:00:00Z",
        "to": "2027-01-03T23:12:40Z",
        "cause": "no_log",
        "advice": "The member's logs don't cover that time. Ship the logs to keep them longer."
    })
)]
pub struct LogGap {
    #[schema(value_type = String, format = DateTime)]
    pub from: Time,
    #[schema(value_type = String, format = DateTime)]
    pub to: Time,
    /// `no_log`, `no_permission`, `no_member` or `unreadable`.
    #[schema(value_type = String)]
    pub cause: GapCause,
    pub advice: String,
}

impl From<WritesPage> for Writes {
    fn from(page: WritesPage) -> Self {
        let kinds = WriteKind::iter().zip(page.kinds).filter(|(_, count)| count.writes > 0);
        Self {
            total: page.total().into(),
            path: page.path.into(),
            from: page.from.into(),
            to: page.to.into(),
            read_until: page.read_until.map(Time::from),
            gaps: page.gaps.into_iter().map(LogGap::from).collect(),
            cut: page.is_cut,
            kinds: kinds
                .map(|(kind, count)| (<&str>::from(kind).to_owned(), count.into()))
                .collect(),
            children: page.children.into_iter().map(WrittenPath::from).collect(),
            children_hidden: page.hides_children,
            clients: page.writers.into_iter().map(Writer::from).collect(),
        }
    }
}

impl From<model::WriteCount> for WriteCount {
    fn from(model::WriteCount { writes, bytes }: model::WriteCount) -> Self {
        Self { writes, bytes }
    }
}

impl From<model::WrittenPath> for WrittenPath {
    fn from(model::WrittenPath { path, example, count }: model::WrittenPath) -> Self {
        Self { path, example, count: count.into() }
    }
}

impl From<view::Writer> for Writer {
    fn from(
        view::Writer { source, count, sessions, main_session, main_client }: view::Writer,
    ) -> Self {
        let name = match source {
            WriteSource::Client(name) => Some(name),
            WriteSource::ZooKeeper => Some("ZooKeeper".to_owned()),
            WriteSource::Unseen => None,
        };
        Self {
            name,
            count: count.into(),
            sessions,
            main_session,
            main_client: main_client.map(Into::into),
        }
    }
}

impl From<model::LogGap> for LogGap {
    fn from(gap: model::LogGap) -> Self {
        let advice = (crate::language::messages().writes.gap_advice)(&gap).to_owned();
        Self { from: gap.from.into(), to: gap.to.into(), cause: gap.cause, advice }
    }
}
