//! URLs of search results.

use menagerie_model::EnsembleName;
use menagerie_view::{
    access::account::UsersQuery,
    fleet::{
        FleetQuery,
        search::{GlobalPage, SearchHit, Subpage},
    },
    opensaola::operator::check::OperatorForm,
};

use crate::Href;

/// Links to the page that a search result opens.
pub fn search_result(hit: &SearchHit) -> Href {
    match hit {
        SearchHit::Action { ensemble, action } => crate::action(ensemble, *action),
        SearchHit::Ensemble { name, .. } | SearchHit::Member { ensemble: name, .. } => {
            crate::ensemble(name)
        }
        SearchHit::Node { cluster, node, .. } => crate::fleet(&FleetQuery {
            q: node.clone(),
            cluster: cluster.clone(),
            ..FleetQuery::default()
        }),
        SearchHit::Operation { row } => crate::operation(&row.id),
        SearchHit::User { name } => {
            crate::users(&UsersQuery { q: name.clone(), ..UsersQuery::default() })
        }
        SearchHit::Page { page, cluster } => global_page(*page, cluster),
        SearchHit::Subpage { ensemble, page } => subpage(ensemble, *page),
        SearchHit::Znode { ensemble, path, action: None } => crate::znode(ensemble, path.as_str()),
        SearchHit::Znode { ensemble, path, action: Some(action) } => {
            crate::znode_change(ensemble, *action, path.as_str())
        }
    }
}

fn global_page(page: GlobalPage, cluster: &str) -> Href {
    match page {
        GlobalPage::Fleet => crate::fleet(&Default::default()),
        GlobalPage::Problems => crate::problems(""),
        GlobalPage::AlertRules => crate::alert_rules(&Default::default()),
        GlobalPage::Receivers => crate::receivers(),
        GlobalPage::WhatIf => crate::what_if(&Default::default()),
        GlobalPage::Changes => crate::changes(None, &Default::default()),
        GlobalPage::Requests => crate::requests(&Default::default()),
        GlobalPage::Operations => crate::operations(&Default::default()),
        GlobalPage::Create => crate::create(&Default::default()),
        GlobalPage::NewTenant => crate::tenants::new(&Default::default()),
        GlobalPage::Bulk => crate::bulk_of(&[]),
        GlobalPage::Settings => crate::settings(),
        GlobalPage::Teams => crate::teams(),
        GlobalPage::Onboarding => crate::new_team(),
        GlobalPage::Policies => crate::policies(&Default::default()),
        GlobalPage::NewPolicy => crate::edit_policy(""),
        GlobalPage::Packages => crate::packages(),
        GlobalPage::Publish => crate::publish(cluster),
        GlobalPage::NewOperator => {
            crate::new_operator(&OperatorForm { cluster: cluster.into(), ..Default::default() })
        }
        GlobalPage::Addresses => crate::addresses(&Default::default()),
        GlobalPage::Clusters => crate::clusters(&Default::default()),
        GlobalPage::Objects => crate::objects(),
        GlobalPage::Views => crate::views(),
        GlobalPage::Audit => crate::audit(&Default::default()),
        GlobalPage::Users => crate::users(&Default::default()),
        GlobalPage::Tokens => crate::tokens(),
        GlobalPage::Oidc => crate::oidc(&Default::default()),
        GlobalPage::Credentials => crate::credentials(&Default::default()),
        GlobalPage::OwnRoles => crate::own_roles(),
        GlobalPage::Sessions => crate::sessions(),
        GlobalPage::Help => crate::help(),
    }
}

fn subpage(name: &EnsembleName, page: Subpage) -> Href {
    match page {
        Subpage::Connect => crate::connect(name, &Default::default()),
        Subpage::Znodes => crate::znodes(name, &Default::default()),
        Subpage::History => crate::past_znode(name, &Default::default()),
        Subpage::Timeline => crate::timeline(name, &Default::default()),
        Subpage::Logs => crate::logs(name, &Default::default()),
        Subpage::Alerts => crate::ensemble_alerts(name, &Default::default()),
        Subpage::Clients => crate::clients(name),
        Subpage::Writes => crate::writes(name, &Default::default()),
        Subpage::Backups => crate::backups(name),
        Subpage::Move => crate::moves::page(name, &Default::default()),
        Subpage::Sharing => crate::tenants::sharing(name, &Default::default()),
        Subpage::TenantSettings => crate::tenants::settings(name, &Default::default()),
        Subpage::Changes => crate::changes(Some(name), &Default::default()),
        Subpage::Operations => crate::ensemble_operations(name, &Default::default()),
        Subpage::Audit => crate::ensemble_audit(name, &Default::default()),
        Subpage::Settings => crate::ensemble_settings(name),
        Subpage::Usage => crate::znode_usage(name, &Default::default()),
        Subpage::Find => crate::find_znodes(name, &Default::default()),
        Subpage::Compare => crate::compare_znodes(name, &Default::default()),
        Subpage::Import => crate::import_znodes(name),
        Subpage::Manifest => crate::manifest(name, &Default::default()),
        Subpage::StatusLinks => crate::status_links(name, &Default::default()),
        Subpage::Package => crate::package_update(name),
    }
}
