//! Lazily loaded pages. The browser downloads a page's code when it first opens it, so the fleet
//! page loads without the others.
//!
//! Each part gives its name to a file, `pkg/split_*.wasm`. Code that parts share is in
//! `pkg/shared_*.wasm`.

use futures::future::join;
use leptos::{prelude::*, wasm_split::SplitLoaderError};
use leptos_router::ChooseView;

use super::{Status, fleet::list::Fleet};
use crate::{
    adaptations::{erased, on_demand},
    busy::Busy,
    i18n::{load_overview_catalogue, load_page_catalogue},
    state::focus_lazy_page,
    ui::NotLoaded,
};

type RenderFn = fn() -> AnyView;

macro_rules! lazy_pages {
    ($($part:ident { $($($module:ident)::+ => $Page:ident,)* })*) => {
        /// Every page.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Page { Fleet, Status, $($($Page,)*)* }

        impl Page {
            async fn load_code(self) -> Result<RenderFn, SplitLoaderError> {
                match self {
                    Self::Fleet => Ok(|| erased(Fleet())),
                    Self::Status => Ok(|| erased(Status())),
                    $($(Self::$Page)|* => $part::$part(self).await,)*
                }
            }
        }

        $(mod $part {
            use super::*;

            on_demand! {
                $part,
                pub fn $part(page: Page) -> Result<RenderFn, SplitLoaderError> {
                    Ok(match page {
                        $(Page::$Page => || erased(crate::pages::$($module::)+$Page()),)*
                        _ => not_loaded,
                    })
                }
            }
        })*
    };
}

lazy_pages! {
    login {
        access::login => Login,
    }
    ensemble {
        ensemble::overview => Ensemble,
        ensemble::overview => EnsembleFrame,
    }
    znodes {
        znodes => Znodes,
    }
    znode_tools {
        znodes::change => ZnodeChange,
        znodes::compare => ZnodeCompare,
        znodes::import => ZnodeImport,
        znodes::search => ZnodeSearch,
    }
    data {
        backups => Backups,
        backups::past_znode => PastZnode,
        ensemble::clients => Clients,
        ensemble::logs => Logs,
        ensemble::manifest => Manifest,
        moves => MoveGuide,
        ensemble::writes => Writes,
        timeline => Timeline,
        znodes::usage => ZnodeUsage,
    }
    alerts {
        alerts => EnsembleAlerts,
        alerts => Problems,
        alerts::receivers => Receivers,
        alerts::rules => AlertRules,
        ensemble::status_links => StatusLinks,
        fleet::what_if => WhatIf,
    }
    change {
        actions::configure => Configure,
        actions::create => Create,
        actions::delete => Delete,
        actions::expand_volumes => ExpandVolumes,
        actions::pod_template => PodTemplate,
        actions::recover => Recover,
        actions::replace => Replace,
        actions::restart => Restart,
        actions::restore => Restore,
        actions::scale => Scale,
        actions::security => Security,
        actions::simple_action => SimpleActionPlan,
        actions::upgrade => Upgrade,
        ensemble::settings => EnsembleSettings,
        opensaola::package_update => PackageUpdate,
        operations::detail => Operation,
        operations::list => Operations,
        requests::bulk => Bulk,
        requests::changes => Changes,
        requests::detail => Request,
        requests::list => Requests,
    }
    policies {
        self_service::policies => Onboarding,
        self_service::policies => Policies,
        self_service::policies => PolicyDetails,
        self_service::policies => PolicyEditor,
        self_service::teams => TeamHome,
        self_service::teams => Teams,
        tenants::new => NewTenant,
        tenants::settings => TenantSettings,
        tenants::sharing => Sharing,
    }
    packages {
        fleet::object => Object,
        fleet::objects => Objects,
        opensaola::new_operator => NewOperator,
        opensaola::operator => Operator,
        opensaola::package => Package,
        opensaola::packages => Packages,
        opensaola::publish => Publish,
    }
    admin {
        access::credentials => Credentials,
        access::oidc => Oidc,
        access::own_roles => OwnRoles,
        access::sessions => Sessions,
        access::tokens => Tokens,
        access::users => Access,
        access::why => Why,
        addresses => Addresses,
        audit => Audit,
        audit => EnsembleAudit,
        clusters => Clusters,
        fleet::installation => Installation,
        fleet::search => Search,
        fleet::views => Views,
        help => Help,
    }
}

impl Page {
    /// Loads the page's code and messages.
    async fn load(self) -> Option<RenderFn> {
        let _busy = Busy::begin();
        let load_messages = async {
            match self {
                Self::Fleet => true,
                Self::Ensemble | Self::EnsembleFrame => load_overview_catalogue().await,
                _ => load_page_catalogue().await,
            }
        };
        let (code, has_messages) = join(self.load_code(), load_messages).await;
        if has_messages { code.ok() } else { None }
    }
}

impl ChooseView for Page {
    async fn choose(self) -> AnyView {
        let page = self.load().await.unwrap_or(not_loaded)();
        if self != Self::Fleet {
            focus_lazy_page();
        }
        page
    }

    /// The router waits for this before it hydrates or navigates. After a navigation, `choose`
    /// shows a failure.
    async fn preload(&self) {
        // Hydrating the server's page with another view would panic. It stays as it is, and works
        // as it does without scripts.
        if self.load().await.is_none() && is_hydrating() {
            std::future::pending::<()>().await;
        }
    }
}

#[cfg(feature = "hydrate")]
fn is_hydrating() -> bool {
    crate::adaptations::HydrationGuard::is_active()
}

#[cfg(not(feature = "hydrate"))]
const fn is_hydrating() -> bool {
    false
}

fn not_loaded() -> AnyView {
    erased(NotLoaded())
}
