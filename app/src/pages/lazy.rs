//! Lazily loaded pages. The browser downloads a page's code when it first opens it, so the fleet page loads without the others.
//!
//! Each part gives its name to a file, `pkg/split_*.wasm`. Code that parts share is in `pkg/shared_*.wasm`.

use futures::future::join;
use leptos::{prelude::*, wasm_split::SplitLoaderError};
use leptos_router::ChooseView;

use super::{Status, fleet::Fleet};
use crate::{
    adaptations::{erased, on_demand},
    busy::Busy,
    i18n::{load_overview_catalogue, load_page_catalogue},
    state::focus_lazy_page,
    ui::NotLoaded,
};

type RenderFn = fn() -> AnyView;

macro_rules! lazy_pages {
    ($($part:ident { $($file:ident::$Page:ident)* })*) => {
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
                        $(Page::$Page => || erased(crate::pages::$file::$Page()),)*
                        _ => not_loaded,
                    })
                }
            }
        })*
    };
}

lazy_pages! {
    login { login::Login }
    ensemble { ensemble::Ensemble ensemble::EnsembleFrame }
    znodes { znode_change::ZnodeChange znode_compare::ZnodeCompare znode_import::ZnodeImport znode_search::ZnodeSearch znodes::Znodes }
    data {
        backups::Backups clients::Clients logs::Logs manifest::Manifest past_znode::PastZnode timeline::Timeline znode_usage::ZnodeUsage
    }
    alerts { alert_rules::AlertRules alerts::Alerts alerts::EnsembleAlerts receivers::Receivers status_links::StatusLinks what_if::WhatIf }
    change {
        configure::Configure create::Create delete::Delete package_update::PackageUpdate pod_template::PodTemplate replace::Replace
        expand_volumes::ExpandVolumes recover::Recover restore::Restore security::Security
        bulk::Bulk request::Request requests::Requests restart::Restart scale::Scale simple_action::SimpleActionPlan upgrade::Upgrade
        operation::Operation operations::EnsembleOperations operations::Operations
    }
    policies { policies::Onboarding policies::Policies policies::PolicyDetails policies::PolicyEditor teams::TeamHome teams::Teams }
    packages {
        new_operator::NewOperator object::Object objects::Objects operator::Operator package::Package packages::Packages publish::Publish
    }
    admin {
        access::Access audit::Audit audit::EnsembleAudit clusters::Clusters oidc::Oidc own_roles::OwnRoles credentials::Credentials findings::Findings help::Help search::Search sessions::Sessions tokens::Tokens views::Views why::Why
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
        code.ok().filter(|_| has_messages)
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

    /// The router waits for this before it hydrates or navigates. After a navigation, `choose` shows a failure.
    async fn preload(&self) {
        // Hydrating the server's page with another view would panic. It stays as it is, and works as it does without scripts.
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
