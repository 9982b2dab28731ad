//! One cluster's OpenSaola packages, operators and actions.

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    action::create::platform::MissingPrerequisite,
    package::{ClusterPackages, PackageState},
};
use menagerie_routes as routes;

use super::{actions::Actions, operators::Operators, row::PackageItem};
use crate::{
    i18n::messages,
    ui::{Note, Shape},
};

#[component]
pub fn Cluster(cluster: ClusterPackages) -> impl IntoView {
    let text = &messages().package;
    let ClusterPackages { cluster, namespace, secrets_unreadable: is_unreadable, can_manage, missing, packages, operators, actions } =
        cluster;
    let heading = format!("packages-{cluster}");
    let id = format!("packages-{cluster}");
    let publish = can_manage.then(|| {
        view! { <span class="row end"><a class="btn s" href=routes::publish(&cluster).to_string()>{messages().publish.link}</a></span> }
    });
    let detail = if missing == Some(MissingPrerequisite::Package) && !packages.is_empty() { text.none_enabled } else { "" };
    let missing = missing.map(|item| (messages().create.platform_missing)(&cluster, item));
    let missing = missing.map(|title| view! { <div class="body"><Note shape=Shape::Warn title detail/></div> });
    let unreadable = is_unreadable.then(
        || view! { <div class="body"><Note shape=Shape::Unknown title=(text.unreadable)(&namespace) detail=text.unreadable_detail/></div> },
    );
    let table = if packages.is_empty() {
        Either::Left(view! { <p class="body soft">{text.none}</p> })
    } else {
        let caption = (text.caption)(&cluster);
        let cluster_name = cluster.clone();
        let is_any_enabled = packages.iter().any(|package| package.state == PackageState::Enabled);
        let rows = packages
            .into_iter()
            .map(|package| view! { <PackageItem cluster=cluster_name.clone() package can_manage is_any_enabled/> })
            .collect_view();
        let actions = can_manage.then(|| view! { <th scope="col">{messages().publish.action.actions}</th> });
        Either::Right(view! {
            <div class="scroll" tabindex="0" role="group" aria-labelledby=heading.clone()>
                <table class="tbl rows">
                    <caption class="vh">{caption}</caption>
                    <thead><tr><th scope="col">{text.package}</th><th scope="col">{text.version}</th><th scope="col">{text.state}</th><th scope="col">{text.used_by}</th>{actions}</tr></thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        })
    };
    let cluster_name = cluster.clone();
    view! {
        <section class="panel" aria-labelledby=heading>
            <header><h2 id=id>{cluster}</h2>{publish}</header>
            {missing}
            {unreadable}
            {table}
            <Operators cluster=cluster_name operators can_manage/>
            <Actions actions/>
        </section>
    }
}
