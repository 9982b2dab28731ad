//! URLs for alerts, the what-if analysis and status pages.

use menagerie_model::EnsembleName;
use menagerie_view::{
    alerts::{
        forms::{MuteForm, ThresholdForm},
        list::AlertQuery,
        receiver::{HostForm, ReceiverForm},
    },
    ensemble::status_link::StatusLinkForm,
    fleet::{findings::RejectedAcceptance, what_if::WhatIfQuery},
    timeline::range::TimeQuery,
};

use super::{Href, encode_segment, ensemble_path, query};

/// Links to the problems of a scope. An empty scope means the whole fleet.
pub fn problems(scope: &str) -> Href {
    Href("/problems".into()).with_params(&query::encode_pairs(&[("scope", scope.into())]))
}

/// Links to the problems, with the form of this acceptance open.
pub fn acceptance_form(input: &RejectedAcceptance) -> Href {
    problems("").with_params(&query::encode(input))
}

/// Links to an ensemble's alerts in a time range.
pub fn ensemble_alerts(name: &EnsembleName, time: &TimeQuery) -> Href {
    Href(ensemble_path(name, "/alerts")).during(time)
}

/// Links to filtered alerts, on the fleet's page or an ensemble's tab.
pub fn alerts_with(list: &AlertQuery) -> Href {
    let path = match list.ensemble_name() {
        Some(name) => ensemble_path(&name, "/alerts"),
        None => "/problems".into(),
    };
    Href(path).with_params(&query::encode(&AlertQuery { ensemble: String::new(), ..list.clone() }))
}

/// Links to the alerts, with the mute form prefilled.
pub fn mute_form(form: &MuteForm, list: &AlertQuery) -> Href {
    let fields = query::encode_pairs(&[("rule", form.rule.clone()), ("hours", form.hours.clone())]);
    alerts_with(&AlertQuery { mute: form.scope.clone(), ..list.clone() }).with_params(&fields)
}

/// Returns the form target that acknowledges an alert and returns to `list`.
pub fn acknowledge(id: &str, list: &AlertQuery) -> Href {
    Href(format!("/alerts/{}/acknowledge{}", encode_segment(id), query::suffix(list)))
}

/// Returns the form target that mutes alerts and returns to `list`.
pub fn mutes(list: &AlertQuery) -> Href {
    Href(format!("/alerts/mutes{}", query::suffix(list)))
}

/// Returns the form target that ends a mute and returns to `list`.
pub fn unmute(id: &str, list: &AlertQuery) -> Href {
    Href(format!("/alerts/mutes/{}/remove{}", encode_segment(id), query::suffix(list)))
}

/// Links to the alert rules, with the threshold form prefilled.
pub fn alert_rules(form: &ThresholdForm) -> Href {
    Href(format!("/alerts/rules{}", query::suffix(form)))
}

/// Returns the form target that removes a threshold.
pub fn remove_threshold(id: &str) -> Href {
    Href(format!("/alerts/rules/{}/remove", encode_segment(id)))
}

/// Links to the receivers and their deliveries.
pub fn receivers() -> Href {
    Href("/alerts/receivers".into())
}

/// Links to the receivers, with the receiver form prefilled.
pub fn receiver_form(form: &ReceiverForm) -> Href {
    Href(format!("/alerts/receivers{}", query::suffix(form)))
}

/// Returns the form target that removes a receiver.
pub fn remove_receiver(name: &str) -> Href {
    Href(format!("/alerts/receivers/{}/remove", encode_segment(name)))
}

/// Links to the receivers, with the form that allows a host prefilled.
pub fn host_form(form: &HostForm, pending: &ReceiverForm) -> Href {
    receiver_form(pending).with_params(&query::encode(form))
}

/// Returns the form target that allows a host.
pub fn allow_host(pending: &ReceiverForm) -> Href {
    Href(format!("/alerts/hosts{}", query::suffix(pending)))
}

/// Returns the form target that removes an allowed host.
pub fn remove_host(pattern: &str) -> Href {
    Href(format!("/alerts/hosts/{}/remove", encode_segment(pattern)))
}

/// Returns the form target that sends a test to a receiver.
pub fn test_receiver(name: &str) -> Href {
    Href(format!("/alerts/receivers/{}/test", encode_segment(name)))
}

/// Links to the analysis of a hypothetical failure.
pub fn what_if(query: &WhatIfQuery) -> Href {
    Href(format!("/what-if{}", query::suffix(query)))
}

/// Links to the page that manages an ensemble's status links.
pub fn status_links(name: &EnsembleName, form: &StatusLinkForm) -> Href {
    Href(format!("{}{}", ensemble_path(name, "/status-links"), query::suffix(form)))
}

/// Returns the form target that revokes a status link.
pub fn revoke_status_link(name: &EnsembleName, id: &str) -> Href {
    Href(ensemble_path(name, &format!("/status-links/{}/revoke", encode_segment(id))))
}

/// Links to a status page. The secret is in the query, because queries aren't logged.
pub fn status(secret: &str) -> Href {
    Href(format!("/status?key={}", encode_segment(secret)))
}
