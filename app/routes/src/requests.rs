//! URLs of change requests, and the form fields that schedule a change.

use menagerie_model::{EnsembleName, operations::ControlRequest, requests::RequestId};
use menagerie_view::requests::{
    bulk::page::{BulkQuery, ENSEMBLES_PARAM},
    changes::ChangesQuery,
    page::RequestQuery,
    permissions::RequestAction,
};
use serde::{Deserialize, Serialize};

use super::{Href, encode_segment, ensemble_path, query};

/// Links to the changes of one ensemble, or of all.
pub fn changes(ensemble: Option<&EnsembleName>, query: &ChangesQuery) -> Href {
    let path = match ensemble {
        Some(name) => ensemble_path(name, "/changes"),
        None => "/changes".into(),
    };
    Href(path + &query::suffix(query))
}

pub fn requests(query: &RequestQuery) -> Href {
    Href(format!("/requests{}", query::suffix(query)))
}

pub fn request(id: &RequestId) -> Href {
    Href(format!("/requests/{}", encode_segment(&id.0)))
}

/// Returns the form target that approves, declines, withdraws or overrides a request.
pub fn decide_request(id: &RequestId, action: RequestAction) -> Href {
    Href(format!("{}/{}", request(id).0, action.into_str()))
}

/// Links to the form of a bulk change, or to its plan.
pub fn bulk(query: &BulkQuery) -> Href {
    Href(format!("/bulk?{}", query::encode_pairs(&query.pairs())))
}

/// Links to the form of a bulk change of these ensembles. Without any, it is the target of forms.
pub fn bulk_of(ensembles: &[String]) -> Href {
    let params = query::encode_pairs(&[(ENSEMBLES_PARAM, ensembles.join(" "))]);
    Href(if params.is_empty() { "/bulk".into() } else { format!("/bulk?{params}") })
}

/// Returns the form target that pauses, continues or aborts a bulk change.
pub fn control_bulk(id: &RequestId, control: ControlRequest) -> Href {
    Href(format!("{}/{}", request(id).0, control.into_str()))
}

/// The fields of a confirmation form that say when the change starts. Left empty, it starts as soon
/// as the policies allow.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct SubmitForm {
    /// A local date and time, such as `2027-01-09T22:00`.
    pub start_at: String,
    /// The IANA time zone of `start_at`. Empty for UTC.
    pub start_zone: String,
    /// The reason to skip windows and freezes.
    pub emergency: String,
}

impl SubmitForm {
    /// Adds the input to the URL that a rejected form returns to.
    pub fn append_to(&self, url: String) -> String {
        let fields = query::encode(self);
        if fields.is_empty() {
            return url;
        }
        let separator = if url.contains('?') { '&' } else { '?' };
        format!("{url}{separator}{fields}")
    }
}
