//! The newest operations on this ensemble.

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    Timestamp,
    operation::{OperationRow, page::OperationQuery},
};
use menagerie_routes as routes;

use super::PageState;
use crate::{
    components::OperationBadge,
    i18n::messages,
    ui::{Ago, Icon, IconName, Panel, reactive},
};

#[component]
pub fn Operations(state: PageState) -> impl IntoView {
    let text = &messages().ensemble;
    let name = state.with_untracked(|page| page.status.name.to_string());
    let list_url = routes::operations(&OperationQuery { ensemble: name, ..OperationQuery::default() }).to_string();
    let rows = reactive(move || {
        state.with(|page| match page.operations.as_slice() {
            [] => Either::Left(view! { <li><Icon name=IconName::Info/><p class="soft">{text.no_operations}</p></li> }),
            rows => Either::Right(rows.iter().map(|row| operation_row(row, page.now)).collect::<Vec<_>>()),
        })
    });
    view! {
        <Panel id="operations" title=text.operations>
            <ol class="line">{rows}</ol>
            <p class="more"><a href=list_url>{text.all_operations}</a></p>
        </Panel>
    }
}

fn operation_row(row: &OperationRow, now: Timestamp) -> impl IntoView + use<> {
    view! {
        <li>
            <Icon name=IconName::Ops/>
            <p>
                <a href=routes::operation(&row.id).to_string()>{(messages().operation.action)(row)}</a>
                " "
                <span class="soft">{row.requested_by.clone()}</span>
                " "
                <OperationBadge state=row.state/>
            </p>
            <Ago at=row.requested_at now/>
        </li>
    }
}
