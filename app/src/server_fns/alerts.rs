//! Alerts, what could happen, and links to status pages, as pages ask for them.

use leptos::{prelude::*, server_fn::codec::GetUrl};

#[cfg(feature = "ssr")]
use crate::backend::{answer, backend};
use crate::{
    error::AppError,
    model::{
        EnsembleName,
        alerts::{AlertsPage, ReceiversPage, RulesPage},
        status_link::StatusLinksPage,
        what_if::{WhatIfPage, WhatIfQuery},
    },
    server_fns::told::Told,
};

/// What fires in a part of the fleet; everywhere where that is none.
#[server(prefix = "/ui", endpoint = "list_alerts", input = GetUrl, output = Told)]
pub async fn list_alerts(#[server(default)] scope: String) -> Result<AlertsPage, AppError> {
    answer(async { backend()?.list_alerts(scope).await }.await)
}

/// The rules of alerts as they are applied there.
#[server(prefix = "/ui", endpoint = "get_alert_rules", input = GetUrl, output = Told)]
pub async fn get_alert_rules(#[server(default)] scope: String) -> Result<RulesPage, AppError> {
    answer(async { backend()?.get_alert_rules(scope).await }.await)
}

/// Who is told of alerts.
#[server(prefix = "/ui", endpoint = "list_receivers", input = GetUrl, output = Told)]
pub async fn list_receivers() -> Result<ReceiversPage, AppError> {
    answer(async { backend()?.list_receivers().await }.await)
}

/// What a loss of nodes, zones or pods would cost.
#[server(prefix = "/ui", endpoint = "what_if", input = GetUrl, output = Told)]
pub async fn what_if(#[server(default)] query: WhatIfQuery) -> Result<WhatIfPage, AppError> {
    answer(async { backend()?.what_if(query).await }.await)
}

/// The links to an ensemble's status page.
#[server(prefix = "/ui", endpoint = "list_status_links", input = GetUrl, output = Told)]
pub async fn list_status_links(name: EnsembleName) -> Result<StatusLinksPage, AppError> {
    answer(async { backend()?.list_status_links(name).await }.await)
}
