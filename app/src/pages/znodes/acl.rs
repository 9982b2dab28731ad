//! The selected znode's ACL, with a warning if the ensemble doesn't enforce ACLs.

use leptos::{either::Either, prelude::*};
use menagerie_model::znode::Acl;

use crate::{
    i18n::words,
    ui::{Note, Panel, Shape},
};

#[component]
pub fn AclTable(acl: Option<Vec<Acl>>, version: i32, skipped: bool) -> impl IntoView {
    let w = &words().znodes;
    let [what, so] = w.acl_skipped;
    let open = skipped.then(|| view! { <div class="body"><Note shape=Shape::Warn what so/></div> });
    let body = match acl {
        None => Either::Left(view! { <p class="body soft">{w.acl_denied}</p> }),
        Some(entries) => {
            let heads =
                w.permissions.iter().map(|(letter, word)| view! { <th scope="col"><abbr title=*word>{*letter}</abbr></th> }).collect_view();
            let rows = entries.into_iter().map(row).collect_view();
            Either::Right(view! {
                <div class="scroll">
                    <table class="tbl acl">
                        <caption class="vh">{(w.acl_caption)(version)}</caption>
                        <thead><tr><th scope="col">{w.who}</th>{heads}</tr></thead>
                        <tbody>{rows}</tbody>
                    </table>
                </div>
            })
        }
    };
    view! { <Panel id="acl" title=w.acl>{open}{body}</Panel> }
}

fn row(entry: Acl) -> impl IntoView {
    let w = &words().znodes;
    let marks = [entry.read, entry.write, entry.create, entry.delete, entry.admin].map(|given| {
        let (class, mark, word) = if given { ("", "●", w.yes) } else { ("dim", "–", w.no) };
        view! { <td class=class><span aria-hidden="true">{mark}</span><span class="vh">{word}</span></td> }
    });
    view! {
        <tr>
            <th scope="row" class="mono">{format!("{}:{}", entry.scheme, entry.id)}</th>
            {marks.into_iter().collect_view()}
        </tr>
    }
}
