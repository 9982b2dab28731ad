//! A znode as an exact backup and its logs have it: its data, its children, and the writes that led
//! there.

use leptos::prelude::*;
use menagerie_model::{
    Timestamp, VariantArray,
    backups::past::{ChangeKind, ChangeSeries},
    znodes::{ZnodePath, escape_invisible},
};
use menagerie_routes as routes;
use menagerie_view::backups::{
    past::{PastComparison, PastData, PastPage, PastQuery, PastVersion, PastWrite},
    restore::{BringBackQuery, RestoreChoice},
};

use crate::{
    adaptations::{erased, reactive},
    components::{Differences, PageTitle},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_own_query},
    ui::{Choice, Field, Loaded, Panel},
};

#[component]
pub fn PastZnode() -> impl IntoView {
    let text = &messages().exact_backups;
    let name = use_ensemble_name();
    let query = use_own_query::<PastQuery>();
    let page = server_fns::page_resource(
        move || (name.get(), query.get()),
        |(name, query)| server_fns::get_past_znode(name, query),
    );
    subscribe_layout();
    // Outside the loaded part, so that it stays when a time or a path is refused.
    let form = reactive(move || {
        let PastQuery { path, at, kind, .. } = query.get();
        let all = ChangeKind::VARIANTS.iter().copied().map(Some);
        let to_choice = |kind: Option<ChangeKind>| Choice {
            value: kind.map(|kind| kind.into_str()).unwrap_or_default().into(),
            label: (text.change_kind)(kind).into(),
        };
        let kinds: Vec<Choice> = [None].into_iter().chain(all).map(to_choice).collect();
        // It also works with portable backups, which have no history.
        let choice = RestoreChoice {
            point: at.clone(),
            one_path: true,
            path: path.clone(),
            ..RestoreChoice::latest()
        };
        let restore = routes::choose_restore(&name.get(), &choice).to_string();
        view! {
            <form
                class="panel"
                method="get"
                action=routes::past_znode(&name.get(), &PastQuery::default()).to_string()
            >
                <div class="body stack tight">
                    <div class="pair">
                        <Field
                            name="path"
                            label=text.path
                            value=ZnodePath::or_root(&path).to_owned()
                        />
                        <Field name="at" label=text.time value=at hint=text.past_time_hint />
                    </div>
                    <div class="pair">
                        <Field name="kind" label=text.kind value=kind choices=kinds />
                    </div>
                    <div class="row">
                        <button class="btn primary">{text.show}</button>
                        <a class="btn" href=restore>
                            {messages().protection.restore_path}
                        </a>
                    </div>
                </div>
            </form>
        }
    });
    view! {
        <PageTitle text=text.past_title />
        <div class="view past-znode">
            <h2 class="page-title">{text.past_title}</h2>
            {form}
            <Loaded
                resource=page
                now=|page: &PastPage| Some(page.read_at)
                view=|page| body(&page)
            />
        </div>
    }
}

fn link(page: &PastPage, path: &ZnodePath, at: Timestamp) -> String {
    let query = PastQuery { kind: page.kind.clone(), ..PastQuery::new(path, at) };
    routes::past_znode(&page.ensemble, &query).to_string()
}

fn body(page: &PastPage) -> AnyView {
    let text = &messages().exact_backups;
    let title = escape_invisible(page.path.as_str());
    let note = format!("{} · zxid {}", page.at.format_utc(), page.zxid);
    let current = match &page.version {
        Some(current) => version(current),
        None => erased(view! { <p class="soft">{text.absent}</p> }),
    };
    let export = page.can_export.then(|| subtree_actions(page));
    let comparison = page.comparison.as_ref().map(comparison_view);
    let children = children(page);
    let writes = writes(page);
    let series = series(page);
    // Of a deleted znode, people want to know first who has deleted it.
    let lists = if page.version.is_none() && !page.writes.is_empty() {
        vec![Some(writes), series, children]
    } else {
        vec![series, children, Some(writes)]
    };
    let unshipped =
        page.next_segment_s.map(|wait_s| view! { <p class="soft">{(text.unshipped)(wait_s)}</p> });
    erased(view! {
        <div class="stack">
            <Panel id="znode" title note>
                <div class="body stack tight">{current}{unshipped}{export}</div>
            </Panel>
            {comparison}
            {lists}
        </div>
    })
}

fn subtree_actions(page: &PastPage) -> AnyView {
    let text = &messages().exact_backups;
    let query = PastQuery::new(&page.path, page.at);
    let file =
        page.version.as_ref().map(|_| routes::past_export(&page.ensemble, &query).to_string());
    let compare = routes::past_znode(&page.ensemble, &PastQuery { compare: true, ..query.clone() })
        .to_string();
    let subtree = BringBackQuery {
        path: query.path,
        at: query.at,
        replace: true,
        ..BringBackQuery::default()
    };
    let import =
        (page.can_import && file.is_some()).then(|| bring_back_link(page, &subtree, "btn s"));
    let hint = (file.is_some() && !page.can_import)
        .then(|| view! { <p class="soft">{text.export_hint}</p> });
    erased(view! {
        <div class="row">
            <a class="btn s" href=compare>
                {text.compare}
            </a>
            {import}
            {file
                .map(|file| {
                    view! {
                        <a class="btn s" rel="external" download="" href=file>
                            {text.export}
                        </a>
                    }
                })}
        </div>
        {hint}
    })
}

fn bring_back_link(page: &PastPage, subtree: &BringBackQuery, class: &'static str) -> AnyView {
    erased(view! {
        <a class=class href=routes::bring_back(&page.ensemble, subtree).to_string()>
            {messages().exact_backups.import}
        </a>
    })
}

fn comparison_view(comparison: &PastComparison) -> AnyView {
    let text = &messages().exact_backups;
    let import = &messages().znode_import;
    let rows = comparison.rows.clone();
    let is_cut = (rows.len() as u64) < comparison.differences();
    let denied = (comparison.denied > 0).then(
        || view! { <p class="soft">{(messages().znode_compare.denied)(comparison.denied)}</p> },
    );
    let table = (!rows.is_empty()).then(
        || view! { <Differences rows source=text.then target=import.current can_copy=false /> },
    );
    let counts = (text.comparison)(comparison);
    erased(view! {
        <Panel id="comparison" title=text.compared>
            <div class="body stack tight">
                <p>{counts}</p>
                {denied}
                {is_cut.then(|| view! { <p class="soft">{import.truncated}</p> })}
            </div>
        </Panel>
        {table}
    })
}

fn version(version: &PastVersion) -> AnyView {
    let shown = match &version.data {
        PastData::Text { start: shown, .. } | PastData::Binary { hex: shown, .. } => {
            (!shown.is_empty()).then(|| shown.clone())
        }
        PastData::Null | PastData::Hidden => None,
    };
    let more =
        (version.more_acl > 0).then(|| (messages().znode_change.subtree_more)(version.more_acl));
    let acl = version.acl.iter().cloned().chain(more);
    let summary =
        [(messages().exact_backups.data)(&version.data)].into_iter().chain(acl).collect::<Vec<_>>();
    erased(view! {
        {shown.map(|shown| view! { <div class="code">{shown}</div> })}
        <p class="soft">{summary.join(" · ")}</p>
    })
}

fn children(page: &PastPage) -> Option<AnyView> {
    let text = &messages().exact_backups;
    let entry = |path: &ZnodePath, label: String| {
        view! {
            <a class="mono" href=link(page, path, page.at)>
                {label}
            </a>
        }
    };
    let parent = page.path.parent().map(|parent| entry(&parent, "..".into()));
    let names: Vec<_> = page
        .children
        .iter()
        .map(|name| entry(&page.path.child(name), escape_invisible(name)))
        .collect();
    let shown = names.len() as u64;
    let note = if shown < page.child_count {
        (text.children_shown)(shown, page.child_count)
    } else {
        String::new()
    };
    (parent.is_some() || shown > 0).then(|| {
        erased(view! {
            <Panel id="children" title=text.children note>
                <div class="body names">{parent}{names}</div>
            </Panel>
        })
    })
}

fn series(page: &PastPage) -> Option<AnyView> {
    let text = &messages().exact_backups;
    let rows: Vec<AnyView> = page.series.iter().map(|series| series_row(page, series)).collect();
    (!rows.is_empty()).then(|| {
        erased(view! {
            <Panel id="series" title=text.series_title>
                <ul>{rows}</ul>
            </Panel>
        })
    })
}

fn series_row(page: &PastPage, series: &ChangeSeries) -> AnyView {
    let text = &messages().exact_backups;
    let (point, backup) = (series.before.to_string(), page.backup_at.rfc3339());
    let choice = RestoreChoice {
        point,
        backup,
        one_path: page.path.parent().is_some(),
        path: page.path.to_string(),
        ..RestoreChoice::default()
    };
    let restore = page.restorable.contains(&series.before).then(|| {
        view! {
            <a class="btn s" href=routes::choose_restore(&page.ensemble, &choice).to_string()>
                {text.restore_before}
            </a>
        }
    });
    let detail = format!(" · {} · ", series.began_at.format_utc());
    erased(view! {
        <li class="row">
            <p>
                {(text.series)(series, &client_name(page, &series.session))}
                <span class="dim">{detail}</span>
                <a class="mono" href=link(page, &series.path, page.at)>
                    {escape_invisible(series.path.as_str())}
                </a>
            </p>
            {restore}
        </li>
    })
}

fn writes(page: &PastPage) -> AnyView {
    let text = &messages().exact_backups;
    let rows: Vec<AnyView> = page.writes.iter().map(|write| write_row(page, write)).collect();
    let none = rows.is_empty().then(|| view! { <span class="soft">{text.no_writes}</span> });
    let earlier = page.earlier.map(|at| {
        view! {
            <a class="btn s" href=link(page, &page.path, at)>
                {text.earlier}
            </a>
        }
    });
    let mut sessions = page
        .writes
        .iter()
        .filter_map(|write| write.session.as_ref())
        .chain(page.series.iter().map(|series| &series.session));
    let help = sessions.any(|session| !page.clients.contains_key(session)).then(|| {
        view! {
            <a href=routes::help_page("monitoring/clients.md#who-had-a-session")
                .to_string()>{text.name_clients}</a>
        }
    });
    let footer = (none.is_some() || earlier.is_some() || help.is_some())
        .then(|| view! { <div class="body row">{none}{earlier}{help}</div> });
    let note = (text.writes_since)(page.writes_since);
    erased(view! {
        <Panel id="writes" title=text.writes note>
            <ul>{rows}</ul>
            {footer}
        </Panel>
    })
}

fn client_name(page: &PastPage, session: &str) -> String {
    (messages().clients.known_client)(session, page.clients.get(session))
}

fn write_row(page: &PastPage, write: &PastWrite) -> AnyView {
    let text = &messages().exact_backups;
    let client = write.session.as_deref().map(|session| client_name(page, session));
    // One pod or address may have several. The name of an unknown client is its session already.
    let known = write.session.as_ref().filter(|session| page.clients.contains_key(*session));
    let session = known.map(|session| format!(" · {session}")).unwrap_or_default();
    let bring_back = write.whole_at.map(|zxid| {
        if !page.can_import {
            return erased(view! { <span class="soft">{text.export_hint}</span> });
        }
        let backup = page.backup_at.rfc3339();
        let subtree = BringBackQuery {
            path: page.path.to_string(),
            at: zxid.to_string(),
            backup,
            ..BringBackQuery::default()
        };
        bring_back_link(page, &subtree, "btn s primary")
    });
    erased(view! {
        <li>
            <div class="row">
                <p>
                    {(text.write)(write, client.as_deref())}
                    <span class="dim">
                        {format!(" · {} · zxid {}{session}", write.at.format_utc(), write.zxid)}
                    </span>
                </p>
                {bring_back}
            </div>
            <div class="sides">
                {labeled_version(text.before, &write.before)}
                {labeled_version(text.after, &write.after)}
            </div>
        </li>
    })
}

fn labeled_version(
    label: &'static str,
    side: &Option<PastVersion>,
) -> Option<impl IntoView + use<>> {
    side.as_ref().map(|side| {
        view! {
            <div>
                <p class="dim">{label}</p>
                {version(side)}
            </div>
        }
    })
}
