//! Breadcrumbs, derived from the URL.

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    EnsembleName,
    action::ActionKind,
    fleet::{FleetQuery, object_deed::ObjectDeed},
    operation::page::OperationQuery,
    package::{PackageDeed, operator::OperatorDeed},
    znode::{ZnodeQuery, change::ZnodeDeed},
};
use menagerie_routes as routes;

use crate::{
    i18n::{are_there_for_pages, words},
    state::here,
    ui::drawn,
};

/// A breadcrumb's label and URL. The current page has no URL.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Crumb(String, Option<String>);

#[component]
pub fn Crumbs() -> impl IntoView {
    let path = here();
    let items = drawn(move || path.with(|path| way(if are_there_for_pages() { path } else { "/" })).into_iter().map(crumb).collect_view());
    view! {
        <nav class="crumbs" aria-label=words().shell.crumbs>
            <ol>{items}</ol>
        </nav>
    }
}

fn crumb(Crumb(name, href): Crumb) -> impl IntoView {
    match href {
        Some(href) => Either::Left(view! { <li><a href=href>{name}</a></li> }),
        None => Either::Right(view! { <li aria-current="page">{name}</li> }),
    }
}

fn way(path: &str) -> Vec<Crumb> {
    let w = &words().shell;
    let parts: Vec<String> = path.split('/').filter(|p| !p.is_empty()).map(leptos_router::location::Url::unescape).collect();
    let parts: Vec<&str> = parts.iter().map(String::as_str).collect();
    let fleet = || Crumb(w.fleet.into(), Some(routes::fleet(&FleetQuery::default()).to_string()));
    let last = |name: &str| Crumb(name.into(), None);
    match parts.as_slice() {
        [] => vec![last(w.fleet)],
        ["create"] => vec![fleet(), last(w.create)],
        ["search"] => vec![fleet(), last(words().search.title)],
        ["findings"] => vec![fleet(), last(words().finding.title)],
        ["alerts", ..] => vec![last(words().alerts.title)],
        ["what-if"] => vec![fleet(), last(words().what_if.title)],
        ["views"] => vec![fleet(), last(words().fleet.views.title)],
        ["objects"] => vec![fleet(), last(words().objects.title)],
        ["objects", _, _, name, deed] => {
            let title = ObjectDeed::from_key(deed).map_or_else(|| w.not_found.into(), |deed| (words().objects.title_of)(deed, name));
            vec![Crumb(words().objects.title.into(), Some(routes::objects().to_string())), last(&title)]
        }
        ["packages"] => vec![last(w.packages)],
        ["packages", cluster, rest @ ..] => {
            vec![Crumb(w.packages.into(), Some(routes::packages().to_string())), last(&package_page(cluster, rest))]
        }
        ["operations"] => vec![last(w.operations)],
        ["operations", id] => {
            let all = routes::operations(&OperationQuery::default()).to_string();
            vec![Crumb(w.operations.into(), Some(all)), last(&id.chars().take(8).collect::<String>())]
        }
        ["audit", ..] => vec![last(w.audit)],
        ["access", ..] => vec![last(w.access)],
        ["ensembles", cluster, namespace, name, rest @ ..] => {
            let name = EnsembleName::new(*cluster, *namespace, *name);
            let by_cluster = FleetQuery { cluster: name.cluster.clone(), ..FleetQuery::default() };
            let mut way = vec![fleet(), Crumb(name.cluster.clone(), Some(routes::fleet(&by_cluster).to_string()))];
            let title = format!("{}/{}", name.namespace, name.name);
            match rest {
                [] => way.push(last(&title)),
                ["znodes", deed] => {
                    way.push(Crumb(title, Some(routes::ensemble(&name).to_string())));
                    way.push(Crumb(w.znodes.into(), Some(routes::znodes(&name, &ZnodeQuery::default()).to_string())));
                    let change = ZnodeDeed::from_key(deed).map(words().znode_change.open);
                    way.push(last(change.unwrap_or(match *deed {
                        "find" => words().znode_search.open,
                        "usage" => words().znode_usage.open,
                        "import" => words().znode_import.open,
                        "compare" => words().znode_compare.open,
                        _ => w.not_found,
                    })));
                }
                [page, ..] => {
                    way.push(Crumb(title, Some(routes::ensemble(&name).to_string())));
                    way.push(last(page_name(page)));
                }
            }
            way
        }
        _ => vec![fleet(), last(w.not_found)],
    }
}

fn package_page(cluster: &str, rest: &[&str]) -> String {
    let known = match rest {
        ["operator"] => Some((words().operator.title)(cluster)),
        ["operators", _, name, deed] => OperatorDeed::from_key(deed).map(|deed| (words().operator.title_of)(deed, name)),
        [package, deed] => PackageDeed::from_key(deed).map(|deed| (words().publish.deed.title)(deed, package)),
        _ => Some(words().publish.publish.to_owned()),
    };
    known.unwrap_or_else(|| words().shell.not_found.into())
}

fn page_name(page: &str) -> &'static str {
    let w = &words().shell;
    match page {
        "znodes" => w.znodes,
        "clients" => words().clients.title,
        "logs" => words().logs.title,
        "timeline" => words().timeline.title,
        "backups" => words().backups.title,
        "status-links" => words().status.title,
        "manifest" => words().manifest.open,
        "package" => words().publish.update.crumb,
        page => action(page).map_or(w.not_found, words().plan.title_of),
    }
}

/// Parses an action from its URL segment, which is its key with dashes for underscores.
fn action(page: &str) -> Option<ActionKind> {
    ActionKind::from_key(&page.replace('-', "_"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn action_urls_end_in_action_key() {
        let name = EnsembleName::new("alpha", "prod", "orders");
        for (address, deed) in [
            (routes::restart(&name), ActionKind::Restart),
            (routes::scale(&name, ""), ActionKind::Scale),
            (routes::configure(&name), ActionKind::Configure),
            (routes::pod_template(&name), ActionKind::PodTemplate),
            (routes::upgrade(&name, ""), ActionKind::Upgrade),
            (routes::repair(&name), ActionKind::Repair),
            (routes::replace(&name, Some(2)), ActionKind::Replace),
            (routes::stop(&name), ActionKind::Stop),
            (routes::start(&name), ActionKind::Start),
            (routes::delete(&name, false), ActionKind::Delete),
        ] {
            let address = address.to_string();
            let page = address.split('?').next().and_then(|path| path.rsplit('/').next());
            assert_eq!(page.and_then(action), Some(deed), "{address}");
        }
    }
}
