//! Data of the request list and of a request's page.

use menagerie_model::{
    Timestamp,
    plan::{GuardFact, Plan},
    requests::{Cause, ChangeRequest, RequestId, bulk::BulkPlan},
};
use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr};

use super::permissions::RequestAbilities;
use crate::requests::direct_change::DirectPreview;

/// The URL parameters of the request list.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct RequestQuery {
    /// The key of a [`RequestView`]. Empty for the inbox if it has requests, and otherwise the open
    /// ones.
    pub view: String,
    /// The key of a state; empty for all.
    pub state: String,
    /// Only requests within this scope; empty for all.
    pub scope: String,
    /// Only requests older than the one with this ID.
    pub before: String,
}

/// A selection of the requests that the viewer may see.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr, EnumIter,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum RequestView {
    /// Pending requests of others that the viewer has the role to decide.
    Inbox,
    /// Pending and approved requests.
    Open,
    Mine,
    All,
}

/// One page of requests, newest first.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RequestsPage {
    pub view: RequestView,
    /// At most 50.
    pub rows: Vec<ChangeRequest>,
    /// The value of [`RequestQuery::before`] for the next page.
    pub next: Option<RequestId>,
    /// The number of requests in the viewer's inbox.
    pub inbox: u32,
    pub now: Timestamp,
}

/// The content of a request's page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RequestPage {
    pub request: ChangeRequest,
    /// The effect that the change would have now. `None` for a role, and once the request has
    /// stopped waiting.
    pub preview: Option<Preview>,
    /// The warnings of the fresh plan that haven't been accepted yet.
    pub new_warnings: Vec<GuardFact>,
    /// Identifies `new_warnings`. An approval that sends it back accepts them.
    pub fingerprint: String,
    pub abilities: RequestAbilities,
    pub now: Timestamp,
}

/// A fresh look at a requested change.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Preview {
    Plan(Box<Plan>),
    Direct(Box<DirectPreview>),
    Bulk(Box<BulkPlan>),
    /// The change can't be planned.
    Unavailable(Cause),
}

/// The outcome of an accepted change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Submitted<T> {
    Started(T),
    /// Nothing has changed yet.
    Requested(RequestId),
}

impl<T> Submitted<T> {
    pub fn map<U>(self, convert: impl FnOnce(T) -> U) -> Submitted<U> {
        match self {
            Self::Started(started) => Submitted::Started(convert(started)),
            Self::Requested(id) => Submitted::Requested(id),
        }
    }

    pub fn started(self) -> Option<T> {
        if let Self::Started(started) = self { Some(started) } else { None }
    }
}
