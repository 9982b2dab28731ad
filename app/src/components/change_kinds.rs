//! The heading of the lists of changes, and the links between them.

use leptos::prelude::*;
use menagerie_model::{EnsembleName, operations::query::OperationQuery};
use menagerie_routes as routes;
use menagerie_view::requests::page::{RequestQuery, RequestView};

use crate::{adaptations::erased, i18n::messages};

/// The lists of one kind have filters of their own.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ChangeKind {
    All,
    Requests,
    Operations,
}

/// Inside an ensemble's frame, the heading is only for screen readers.
pub fn changes_header(ensemble: Option<&EnsembleName>, current: ChangeKind) -> AnyView {
    let text = &messages().shell;
    let operations = OperationQuery::default();
    let (requests, operations) = match ensemble {
        Some(name) => {
            let requests = RequestQuery {
                view: RequestView::All.into_str().into(),
                scope: name.to_string(),
                ..RequestQuery::default()
            };
            (requests, routes::ensemble_operations(name, &operations))
        }
        None => (RequestQuery::default(), routes::operations(&operations)),
    };
    let kinds = [
        (ChangeKind::All, messages().operation.all, routes::changes(ensemble, &Default::default())),
        (ChangeKind::Requests, text.requests, routes::requests(&requests)),
        (ChangeKind::Operations, text.operations, operations),
    ];
    let links = kinds.map(|(kind, label, href)| {
        view! {
            <a class="btn s" href=href.to_string() aria-current=(kind == current).then_some("true")>
                {label}
            </a>
        }
    });
    let heading = if ensemble.is_some() {
        erased(view! { <h2 class="vh">{text.changes}</h2> })
    } else {
        erased(view! { <h1>{text.changes}</h1> })
    };
    let request_role = (current == ChangeKind::Requests).then(|| {
        view! {
            <a class="btn end" href=routes::own_roles().to_string()>
                {messages().request.request_role}
            </a>
        }
    });
    erased(view! {
        <header class="row">
            {heading}<nav class="join" aria-label=messages().request.kinds>
                {links}
            </nav>{request_role}
        </header>
    })
}
