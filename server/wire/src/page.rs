//! The envelope of every list.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A page of a list.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct Page<T> {
    /// The items on this page, in list order.
    pub items: Vec<T>,
    /// Send it as `cursor` for the next page; null on the last page.
    pub next: Option<String>,
    /// The total number of items, if the list is counted.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub total: Option<u64>,
}

impl<T> Page<T> {
    /// Builds a page from up to `limit + 1` rows. The extra row only signals that there is a next
    /// page.
    pub fn from_rows<R>(mut rows: Vec<R>, limit: usize, next: impl FnOnce(&R) -> String) -> Self
    where
        T: From<R>,
    {
        let has_more = rows.len() > limit;
        rows.truncate(limit);
        let next = if has_more { rows.last().map(next) } else { None };
        Self { items: rows.into_iter().map(T::from).collect(), next, total: None }
    }

    pub fn with_total(self, total: u64) -> Self {
        Self { total: Some(total), ..self }
    }
}
