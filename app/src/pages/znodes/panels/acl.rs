//! The selected znode's ACL, as a table of identities and permissions.

use leptos::{either::Either, prelude::*};
use menagerie_i18n::Explained;
use menagerie_model::znodes::Acl;

use crate::{
    i18n::messages,
    ui::{Note, Panel, Shape},
};

/// The selected znode's ACL, with a warning if the ensemble doesn't enforce ACLs.
#[component]
pub fn AclTable(acl: Option<Vec<Acl>>, version: i32, skipped: bool) -> impl IntoView {
    let text = &messages().znodes;
    let Explained { title, detail } = text.acl_skipped;
    let warning = skipped.then(|| {
        view! {
            <div class="body">
                <Note shape=Shape::Warn title detail />
            </div>
        }
    });
    let body = match acl {
        None => Either::Left(view! { <p class="body soft">{text.acl_denied}</p> }),
        Some(entries) => {
            let headings = text
                .permissions
                .iter()
                .map(|(letter, label)| {
                    view! {
                        <th scope="col">
                            <abbr title=*label>{*letter}</abbr>
                        </th>
                    }
                })
                .collect_view();
            let rows = entries.into_iter().map(acl_row).collect_view();
            Either::Right(view! {
                <div class="scroll">
                    <table class="tbl acl">
                        <caption class="vh">{(text.acl_caption)(version)}</caption>
                        <thead>
                            <tr>
                                <th scope="col">{text.identity}</th>
                                {headings}
                            </tr>
                        </thead>
                        <tbody>{rows}</tbody>
                    </table>
                </div>
            })
        }
    };
    view! {
        <Panel id="acl" title=text.acl>
            {warning}
            {body}
        </Panel>
    }
}

fn acl_row(entry: Acl) -> impl IntoView {
    let text = &messages().znodes;
    let cells =
        [entry.read, entry.write, entry.create, entry.delete, entry.admin].map(|is_granted| {
            let (class, mark, label) =
                if is_granted { ("", "●", text.yes) } else { ("dim", "–", text.no) };
            view! {
                <td class=class>
                    <span aria-hidden="true">{mark}</span>
                    <span class="vh">{label}</span>
                </td>
            }
        });
    view! {
        <tr>
            <th scope="row" class="mono">
                {format!("{}:{}", entry.scheme, entry.id)}
            </th>
            {cells.into_iter().collect_view()}
        </tr>
    }
}
