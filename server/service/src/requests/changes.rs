//! Lists requests, bulk changes and operations together.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, OperationId, access::Rights, operations::query::OperationQuery,
};
use menagerie_view::requests::{
    changes::{Change, ChangesPage, ChangesQuery},
    page::{RequestQuery, RequestView},
};

use super::{PAGE_SIZE, RequestService};
use crate::boxed;

impl RequestService {
    /// Lists the changes of one ensemble, or all that the caller may see.
    #[boxed]
    pub async fn list_changes(
        &self,
        cx: &RequestContext,
        ensemble: Option<&EnsembleName>,
        query: &ChangesQuery,
    ) -> Result<ChangesPage> {
        let before = query.before.trim();
        let scope = ensemble.map(ToString::to_string).unwrap_or_default();
        let request_query =
            RequestQuery { scope, before: before.into(), ..RequestQuery::default() };
        let requests =
            self.select_requests(cx, RequestView::All, &request_query, PAGE_SIZE).await?;
        // The quotes make the name match exactly.
        let operation_query = OperationQuery {
            ensemble: ensemble.map(|name| format!("\"{name}\"")).unwrap_or_default(),
            ..Default::default()
        };
        let below = OperationId(before.into());
        let operations = self
            .operations
            .operations_before(cx, &operation_query, Some(&below), PAGE_SIZE as u32 + 1)
            .await?;
        // An operation stands for the request that started it.
        let unstarted = requests.rows.into_iter().filter(|request| request.operation.is_none());
        let changes = unstarted
            .map(|request| Change::Request(request.into()))
            .chain(operations.into_iter().map(Change::Operation));
        let (mut others, next) =
            first_page(changes.collect(), requests.next.map(|id| id.0), PAGE_SIZE);

        let inbox_query = RequestQuery { before: String::new(), ..request_query };
        let inbox = self.select_requests(cx, RequestView::Inbox, &inbox_query, PAGE_SIZE).await?;
        let mut waiting: Vec<_> =
            inbox.rows.into_iter().map(|request| Change::Request(request.into())).collect();
        waiting.extend(self.paused_changes(&cx.rights(), ensemble));
        waiting.sort_by(|a, b| b.id().cmp(a.id()));
        others.retain(|change| waiting.iter().all(|listed| listed.id() != change.id()));
        if !before.is_empty() {
            waiting.clear();
        }
        Ok(ChangesPage {
            waiting,
            has_more_waiting: inbox.next.is_some(),
            others,
            next,
            now: self.clock.now(),
        })
    }

    fn paused_changes(&self, rights: &Rights, ensemble: Option<&EnsembleName>) -> Vec<Change> {
        let is_wanted = |name: &EnsembleName| ensemble.is_none_or(|wanted| wanted == name);
        let mut bulk_changes = self.paused_bulk_changes(rights);
        bulk_changes.retain(|request| {
            request.subject.bulk().is_some_and(|bulk| bulk.ensembles().any(is_wanted))
        });
        let operations = self
            .paused_operations(rights)
            .into_iter()
            .filter(|row| is_wanted(&row.ensemble))
            .map(Change::Operation);
        bulk_changes
            .into_iter()
            .map(|request| Change::Request(request.into()))
            .chain(operations)
            .collect()
    }
}

/// Returns the newest changes, and the cursor of the next page. If `read_until` is set, older
/// requests haven't been read, so the page ends there.
fn first_page(
    mut changes: Vec<Change>,
    read_until: Option<String>,
    size: usize,
) -> (Vec<Change>, Option<String>) {
    changes.retain(|change| read_until.as_deref().is_none_or(|oldest| change.id() >= oldest));
    changes.sort_by(|a, b| b.id().cmp(a.id()));
    if changes.len() <= size {
        return (changes, read_until);
    }
    changes.truncate(size);
    let next = changes.last().map(|change| change.id().to_owned());
    (changes, next)
}

#[cfg(test)]
mod tests {
    use menagerie_model::{
        Timestamp,
        actions::ActionKind,
        operations::{OperationRow, OperationState},
    };

    use super::*;

    fn change(id: char) -> Change {
        Change::Operation(OperationRow {
            id: OperationId(id.into()),
            ensemble: EnsembleName::new("alpha", "orders", "zk"),
            action: ActionKind::Restart,
            sizes: None,
            state: OperationState::Succeeded,
            done: 1,
            steps: 1,
            requested_by: "mei".into(),
            requested_at: Timestamp::from_ms(0),
            ended_at: None,
        })
    }

    #[test]
    fn page_ends_at_its_size_or_before_unread_requests() {
        for (ids, read_until, expected, expected_next) in [
            ("adb", None, "dba", None),
            ("adbe", None, "edb", Some("b")),
            ("adbe", Some("c"), "ed", Some("c")),
            ("a", Some("c"), "", Some("c")),
        ] {
            let (page, next) =
                first_page(ids.chars().map(change).collect(), read_until.map(str::to_owned), 3);
            assert_eq!(
                (page.iter().map(Change::id).collect::<String>().as_str(), next.as_deref()),
                (expected, expected_next),
                "{ids}"
            );
        }
    }
}
