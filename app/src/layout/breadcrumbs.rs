//! Breadcrumbs, derived from the URL.

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    EnsembleName,
    actions::ActionKind,
    opensaola::{PackageAction, operator::OperatorAction},
};
use menagerie_routes as routes;
use menagerie_view::{
    fleet::{FleetQuery, installation::SettingsSection, object_action::ObjectAction},
    self_service::policy_form::PoliciesQuery,
    znodes::{ZnodeQuery, change::action::ZnodeAction},
};

use crate::{
    adaptations::reactive,
    i18n::{has_page_catalogue, messages},
    state::use_path,
};

/// A breadcrumb's label and URL. The current page has no URL.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Crumb(String, Option<String>);

#[component]
pub fn Breadcrumbs() -> impl IntoView {
    let path = use_path();
    let items = reactive(move || {
        path.with(|path| {
            crumbs_for(if has_page_catalogue() { path } else { nearest_entry_page(path) })
        })
        .into_iter()
        .map(crumb)
        .collect_view()
    });
    view! {
        <nav class="crumbs" aria-label=messages().shell.breadcrumbs>
            <ol>{items}</ol>
        </nav>
    }
}

/// Returns the overview of the path's ensemble, or else the fleet. Their breadcrumbs need only the
/// messages of the main bundle.
fn nearest_entry_page(path: &str) -> &str {
    let overview = path.match_indices('/').nth(4).map_or(path, |(end, _)| &path[..end]);
    if routes::page_kind(overview) == routes::PageKind::Ensemble { overview } else { "/" }
}

fn crumb(Crumb(name, href): Crumb) -> impl IntoView {
    match href {
        Some(href) => Either::Left(view! {
            <li>
                <a href=href>{name}</a>
            </li>
        }),
        None => Either::Right(view! { <li aria-current="page">{name}</li> }),
    }
}

fn crumbs_for(path: &str) -> Vec<Crumb> {
    let text = &messages().shell;
    let segments: Vec<String> = path
        .split('/')
        .filter(|p| !p.is_empty())
        .map(leptos_router::location::Url::unescape)
        .collect();
    let segments: Vec<&str> = segments.iter().map(String::as_str).collect();
    let fleet =
        || Crumb(text.fleet.into(), Some(routes::fleet(&FleetQuery::default()).to_string()));
    let last = |name: &str| Crumb(name.into(), None);
    let settings = || Crumb(text.settings.into(), Some(routes::settings().to_string()));
    match segments.as_slice() {
        [] => vec![last(text.fleet)],
        ["create"] => vec![fleet(), last(text.create)],
        ["create", "tenant"] => vec![fleet(), last(messages().tenants.create)],
        ["bulk"] => vec![fleet(), last(messages().bulk.title)],
        ["search"] => vec![fleet(), last(messages().search.title)],
        ["settings"] => vec![last(text.settings)],
        ["alerts", "receivers"] => vec![settings(), last(messages().alerts.receivers)],
        ["problems" | "findings" | "alerts", ..] => vec![last(text.problems)],
        ["teams"] => vec![settings(), last(text.teams)],
        ["teams", "home"] => vec![
            Crumb(text.teams.into(), Some(routes::teams().to_string())),
            last(messages().team.team),
        ],
        ["clusters"] => vec![settings(), last(text.clusters)],
        ["addresses"] => {
            vec![settings(), last((text.settings_section)(SettingsSection::Addresses))]
        }
        ["what-if"] => vec![fleet(), last(messages().what_if.title)],
        ["views"] => vec![fleet(), last(messages().fleet.views.title)],
        ["objects"] => vec![fleet(), last(messages().objects.title)],
        ["objects", _, _, name, action] => {
            let title = match action.parse::<ObjectAction>() {
                Ok(action) => (messages().objects.action_title)(action, name),
                Err(_) => text.not_found.into(),
            };
            vec![
                Crumb(messages().objects.title.into(), Some(routes::objects().to_string())),
                last(&title),
            ]
        }
        ["packages"] => vec![settings(), last(text.packages)],
        ["packages", cluster, rest @ ..] => {
            vec![
                Crumb(text.packages.into(), Some(routes::packages().to_string())),
                last(&package_page_name(cluster, rest)),
            ]
        }
        ["changes" | "requests" | "operations"] => vec![last(text.changes)],
        ["requests" | "operations", id] => {
            let list_url = routes::changes(None, &Default::default()).to_string();
            vec![
                Crumb(text.changes.into(), Some(list_url)),
                last(&id.chars().take(8).collect::<String>()),
            ]
        }
        ["teams", "new"] => vec![
            Crumb(text.teams.into(), Some(routes::teams().to_string())),
            last(messages().onboarding.title),
        ],
        ["policies"] => vec![
            Crumb(text.teams.into(), Some(routes::teams().to_string())),
            last(messages().policy_editor.title),
        ],
        ["policies", page @ ("show" | "edit")] => {
            let text = &messages().policy_editor;
            let list_url = routes::policies(&PoliciesQuery::default()).to_string();
            vec![
                Crumb(text.title.into(), Some(list_url)),
                last(if *page == "edit" { text.edit } else { text.restrictions }),
            ]
        }
        ["help", ..] => vec![last(text.help)],
        ["audit", ..] => vec![last(text.audit)],
        ["access", ..] => vec![settings(), last(text.access)],
        ["ensembles", cluster, namespace, name, rest @ ..] => {
            let name = EnsembleName::new(*cluster, *namespace, *name);
            let by_cluster = FleetQuery { cluster: name.cluster.clone(), ..FleetQuery::default() };
            let mut crumbs = vec![
                fleet(),
                Crumb(name.cluster.clone(), Some(routes::fleet(&by_cluster).to_string())),
            ];
            let title = format!("{}/{}", name.namespace, name.name);
            match rest {
                [] => crumbs.push(last(&title)),
                ["znodes", action] => {
                    crumbs.push(Crumb(title, Some(routes::ensemble(&name).to_string())));
                    crumbs.push(Crumb(
                        text.znodes.into(),
                        Some(routes::znodes(&name, &ZnodeQuery::default()).to_string()),
                    ));
                    let change =
                        action.parse::<ZnodeAction>().ok().map(messages().znode_change.open);
                    crumbs.push(last(change.unwrap_or(match *action {
                        "find" => messages().znode_search.open,
                        "usage" => messages().znode_usage.open,
                        "import" => messages().znode_import.open,
                        "compare" => messages().znode_compare.open,
                        _ => text.not_found,
                    })));
                }
                ["backups", "znode"] => {
                    crumbs.push(Crumb(title, Some(routes::ensemble(&name).to_string())));
                    crumbs.push(Crumb(
                        text.znodes.into(),
                        Some(routes::znodes(&name, &ZnodeQuery::default()).to_string()),
                    ));
                    crumbs.push(last(messages().exact_backups.past_title));
                }
                [page, ..] => {
                    crumbs.push(Crumb(title, Some(routes::ensemble(&name).to_string())));
                    crumbs.push(last(page_name(page)));
                }
            }
            crumbs
        }
        _ => vec![fleet(), last(text.not_found)],
    }
}

fn package_page_name(cluster: &str, rest: &[&str]) -> String {
    let title = match rest {
        ["operator"] => Some((messages().operator.title)(cluster)),
        ["operators", _, name, action] => OperatorAction::from_key(action)
            .map(|action| (messages().operator.action_title)(action, name)),
        [package, action] => action
            .parse::<PackageAction>()
            .ok()
            .map(|action| (messages().publish.action.title)(action, package)),
        _ => Some(messages().publish.publish.to_owned()),
    };
    title.unwrap_or_else(|| messages().shell.not_found.into())
}

fn page_name(page: &str) -> &'static str {
    let text = &messages().shell;
    match page {
        "znodes" => text.znodes,
        "alerts" => messages().alerts.title,
        "changes" | "operations" => text.changes,
        "settings" | "tenant" => text.settings,
        "sharing" => messages().tenants.sharing,
        "audit" => text.audit,
        "clients" => messages().clients.title,
        "logs" => messages().logs.title,
        "timeline" => messages().timeline.title,
        "backups" => messages().backups.title,
        "move" => messages().backups.move_title,
        "status-links" => messages().status.title,
        "manifest" => messages().manifest.open,
        "package" => messages().publish.update.breadcrumb,
        page => ActionKind::from_segment(page).map_or(text.not_found, messages().plan.action_title),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entry_page_is_the_overview_or_the_fleet() {
        let paths = [
            "/ensembles/a/b/c",
            "/ensembles/a/b/c/znodes/find",
            "/ensembles/a/b",
            "/objects/a/b/c/hide",
            "/",
        ];
        assert_eq!(
            paths.map(nearest_entry_page),
            ["/ensembles/a/b/c", "/ensembles/a/b/c", "/", "/", "/"]
        );
    }

    #[test]
    fn action_urls_end_in_action_key() {
        let name = EnsembleName::new("alpha", "prod", "orders");
        for (url, action) in [
            (routes::restart(&name), ActionKind::Restart),
            (routes::scale(&name, ""), ActionKind::Scale),
            (routes::configure(&name), ActionKind::Configure),
            (routes::pod_template(&name), ActionKind::PodTemplate),
            (routes::upgrade(&name, ""), ActionKind::Upgrade),
            (routes::action(&name, ActionKind::Repair), ActionKind::Repair),
            (routes::replace(&name, Some(2)), ActionKind::Replace),
            (routes::action(&name, ActionKind::Stop), ActionKind::Stop),
            (routes::action(&name, ActionKind::Start), ActionKind::Start),
            (routes::delete(&name, false), ActionKind::Delete),
        ] {
            let url = url.to_string();
            let page = url.split('?').next().and_then(|path| path.rsplit('/').next());
            assert_eq!(page.and_then(ActionKind::from_segment), Some(action), "{url}");
        }
    }
}
