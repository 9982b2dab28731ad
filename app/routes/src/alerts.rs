//! URLs for alerts, the what-if analysis and status pages.

use menagerie_model::{
    EnsembleName,
    alert::{MuteForm, ThresholdForm},
    ensemble::status_link::StatusLinkForm,
    fleet::what_if::WhatIfQuery,
};

use super::{Address, below, part, query};

/// Links to the alerts of a scope. An empty scope means the whole fleet.
pub fn alerts(scope: &str) -> Address {
    mute_again(&MuteForm { scope: scope.into(), ..MuteForm::default() })
}

/// Links to the alerts, with the mute form prefilled.
pub fn mute_again(form: &MuteForm) -> Address {
    Address(format!("/alerts{}", query::of(&MuteForm { reason: String::new(), ..form.clone() })))
}

/// Returns the form target that acknowledges an alert.
pub fn acknowledge(id: &str) -> Address {
    Address(format!("/alerts/{}/acknowledge", part(id)))
}

/// Returns the form target that mutes alerts.
pub fn mutes() -> Address {
    Address("/alerts/mutes".into())
}

/// Returns the form target that ends a mute.
pub fn unmute(id: &str) -> Address {
    Address(format!("/alerts/mutes/{}/remove", part(id)))
}

/// Links to the alert rules, with the threshold form prefilled.
pub fn alert_rules(form: &ThresholdForm) -> Address {
    Address(format!("/alerts/rules{}", query::of(form)))
}

/// Returns the form target that removes a threshold.
pub fn remove_threshold(id: &str) -> Address {
    Address(format!("/alerts/rules/{}/remove", part(id)))
}

/// Links to the receivers and their deliveries.
pub fn receivers() -> Address {
    Address("/alerts/receivers".into())
}

/// Returns the form target that sends a test to a receiver.
pub fn test_receiver(name: &str) -> Address {
    Address(format!("/alerts/receivers/{}/test", part(name)))
}

/// Links to the analysis of a hypothetical failure.
pub fn what_if(query: &WhatIfQuery) -> Address {
    Address(format!("/what-if{}", query::of(query)))
}

/// Links to the page that manages an ensemble's status links.
pub fn status_links(name: &EnsembleName, form: &StatusLinkForm) -> Address {
    Address(format!("{}{}", below(name, "/status-links"), query::of(form)))
}

/// Returns the form target that revokes a status link.
pub fn revoke_status_link(name: &EnsembleName, id: &str) -> Address {
    Address(below(name, &format!("/status-links/{}/revoke", part(id))))
}

/// Links to a status page. The secret is in the query, because queries aren't logged.
pub fn status(secret: &str) -> Address {
    Address(format!("/status?key={}", part(secret)))
}
