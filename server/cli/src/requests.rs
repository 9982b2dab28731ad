//! The `requests` subcommands, and the submission of changes that may become requests.

pub(crate) mod bulk;
pub(crate) mod submit;
mod table;

use clap::{Subcommand, ValueEnum};
use menagerie_view::requests::{page::RequestView, permissions::RequestAction};
use menagerie_wire::{ChangeRequest, Page, RequestDecision, RequestPreview};

use self::submit::follow;
use super::{
    Failure, Output,
    client::{ApiClient, Reply},
    run::{print, show, show_list},
};

pub use self::submit::Schedule;
pub(crate) use self::submit::{report, submit};

/// Inspect and decide changes that wait for approval or for their start time.
#[derive(Subcommand, Debug)]
pub enum Requests {
    /// List requests, newest first.
    List {
        /// Which requests to list. The default is `open`, or `all` with --state.
        #[arg(long, value_enum)]
        view: Option<View>,
        /// Filter by state.
        #[arg(long)]
        state: Option<String>,
        /// Filter by scope, such as `cluster/namespace`.
        #[arg(long)]
        scope: Option<String>,
        /// The maximum number of requests to list.
        #[arg(long, default_value_t = 50, value_parser = clap::value_parser!(u16).range(1..))]
        limit: u16,
    },
    /// Show a request and, while it is open, a fresh plan.
    Get {
        /// The request's ID.
        id: String,
    },
    /// Wait until a request and its operation have ended.
    Wait {
        /// The request's ID.
        id: String,
    },
    /// Approve another person's request.
    Approve {
        /// The request's ID.
        id: String,
        /// A comment for the requester and the audit log.
        #[arg(long, default_value = "")]
        reason: String,
        /// Accept the new warnings that `requests get` showed with this fingerprint.
        #[arg(long)]
        plan: Option<String>,
        /// Wait until the request and its operation have ended.
        #[arg(long)]
        wait: bool,
    },
    /// Decline a request that hasn't started.
    Decline {
        /// The request's ID.
        id: String,
        /// The reason, for the requester and the audit log.
        #[arg(long)]
        reason: String,
    },
    /// Withdraw your own request.
    Withdraw {
        /// The request's ID.
        id: String,
        /// A comment for the audit log.
        #[arg(long, default_value = "")]
        reason: String,
    },
    /// Start an approved request now, skipping its time, windows and freezes. The owners are
    /// notified.
    Override {
        /// The request's ID.
        id: String,
        /// Why the change can't wait.
        #[arg(long)]
        reason: String,
        /// Wait until the request and its operation have ended.
        #[arg(long)]
        wait: bool,
    },
}

/// A selection of requests.
#[derive(ValueEnum, Clone, Copy, Debug)]
pub enum View {
    /// Those that wait for your approval.
    Inbox,
    /// Those that wait for any approval, or for their start.
    Open,
    /// Your own.
    Mine,
    /// All that the token can see.
    All,
}

impl From<View> for RequestView {
    fn from(view: View) -> Self {
        match view {
            View::Inbox => Self::Inbox,
            View::Open => Self::Open,
            View::Mine => Self::Mine,
            View::All => Self::All,
        }
    }
}

pub(crate) async fn run(
    client: &ApiClient,
    output: Output,
    command: &Requests,
) -> Result<(), Failure> {
    let (id, action, reason, fingerprint) = match command {
        Requests::List { view, state, scope, limit } => {
            let view = RequestView::from(view.unwrap_or(if state.is_some() {
                View::All
            } else {
                View::Open
            }));
            let filters = [
                ("view", Some(view.into_str())),
                ("state", state.as_deref()),
                ("scope", scope.as_deref()),
            ];
            let query: Vec<_> =
                filters.into_iter().filter_map(|(key, value)| Some((key, value?))).collect();
            return list(client, output, &query, usize::from(*limit)).await;
        }
        Requests::Get { id } => return get(client, output, id).await,
        Requests::Wait { id } => return follow(client, output, id).await,
        Requests::Approve { id, reason, plan, .. } => {
            (id, RequestAction::Approve, reason, plan.clone())
        }
        Requests::Decline { id, reason } => (id, RequestAction::Decline, reason, None),
        Requests::Withdraw { id, reason } => (id, RequestAction::Withdraw, reason, None),
        Requests::Override { id, reason, .. } => (id, RequestAction::Override, reason, None),
    };
    let decided = client
        .post(
            &["requests", id, action.into_str()],
            &[],
            &RequestDecision { reason: reason.clone(), fingerprint },
        )
        .await?;
    match command {
        Requests::Approve { wait: true, .. } | Requests::Override { wait: true, .. } => {
            follow(client, output, id).await
        }
        _ => show(output, &decided, table::request),
    }
}

/// Pauses, continues or aborts a bulk change.
pub(crate) async fn control(
    client: &ApiClient,
    output: Output,
    id: &str,
    control: &str,
) -> Result<(), Failure> {
    show(
        output,
        &client.post(&["requests", id, control], &[], &serde_json::json!({})).await?,
        table::request,
    )
}

async fn list(
    client: &ApiClient,
    output: Output,
    query: &[(&str, &str)],
    limit: usize,
) -> Result<(), Failure> {
    let mut page: Page<Reply<ChangeRequest>> = client.get(&["requests"], query).await?;
    let mut items = page.items;
    while items.len() < limit
        && let Some(cursor) = page.next.clone()
    {
        page = client.get(&["requests"], &[query, &[("cursor", cursor.as_str())]].concat()).await?;
        items.extend(page.items);
    }
    let has_more = page.next.is_some() || items.len() > limit;
    items.truncate(limit);
    show_list(output, items, table::requests)?;
    if has_more && output == Output::Table {
        print("There are older requests. Raise --limit to list them.")
    } else {
        Ok(())
    }
}

/// Prints a request. As JSON, the preview of an open one is in the field `preview`.
async fn get(client: &ApiClient, output: Output, id: &str) -> Result<(), Failure> {
    let mut request: Reply<ChangeRequest> = client.get(&["requests", id], &[]).await?;
    if request.body.is_final {
        return show(output, &request, table::request);
    }
    let preview: Reply<RequestPreview> = client.get(&["requests", id, "preview"], &[]).await?;
    request.json["preview"] = preview.json;
    show(output, &request, |request| table::request(request) + &table::preview(id, &preview.body))
}
