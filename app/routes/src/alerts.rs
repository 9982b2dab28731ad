//! Addresses of alerts, of what could happen, and of status pages.

use menagerie_model::{
    EnsembleName,
    alert::{MuteForm, ThresholdForm},
    ensemble::status_link::StatusLinkForm,
    fleet::what_if::WhatIfQuery,
};

use super::{Address, below, part, query};

/// The alerts of a part of the fleet; empty for all.
pub fn alerts(scope: &str) -> Address {
    mute_again(&MuteForm { scope: scope.into(), ..MuteForm::default() })
}

/// The same with the form of a mute filled in.
pub fn mute_again(form: &MuteForm) -> Address {
    Address(format!("/alerts{}", query::of(&MuteForm { reason: String::new(), ..form.clone() })))
}

/// Where an alert is acknowledged.
pub fn acknowledge(id: &str) -> Address {
    Address(format!("/alerts/{}/acknowledge", part(id)))
}

/// Where alerts are muted.
pub fn mutes() -> Address {
    Address("/alerts/mutes".into())
}

/// Where a mute is ended.
pub fn unmute(id: &str) -> Address {
    Address(format!("/alerts/mutes/{}/remove", part(id)))
}

/// The rules, with the form of a threshold filled in, and where that goes.
pub fn alert_rules(form: &ThresholdForm) -> Address {
    Address(format!("/alerts/rules{}", query::of(form)))
}

/// Where a threshold is removed.
pub fn remove_threshold(id: &str) -> Address {
    Address(format!("/alerts/rules/{}/remove", part(id)))
}

/// Receivers, and what they were sent.
pub fn receivers() -> Address {
    Address("/alerts/receivers".into())
}

/// Where one is sent a test.
pub fn test_receiver(name: &str) -> Address {
    Address(format!("/alerts/receivers/{}/test", part(name)))
}

/// What a loss would cost.
pub fn what_if(query: &WhatIfQuery) -> Address {
    Address(format!("/what-if{}", query::of(query)))
}

/// The links to an ensemble's status page, and where their form goes.
pub fn status_links(name: &EnsembleName, form: &StatusLinkForm) -> Address {
    Address(format!("{}{}", below(name, "/status-links"), query::of(form)))
}

/// Where one is revoked.
pub fn revoke_status_link(name: &EnsembleName, id: &str) -> Address {
    Address(below(name, &format!("/status-links/{}/revoke", part(id))))
}

/// A status page. Its secret is in the query, which no log has.
pub fn status(secret: &str) -> Address {
    Address(format!("/status?key={}", part(secret)))
}
