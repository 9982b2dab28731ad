//! Messages of the page that simulates the loss of nodes, zones or pods.

use menagerie_view::fleet::what_if::Loss;

pub struct WhatIfMessages {
    pub title: &'static str,
    pub note: &'static str,
    pub pods: &'static str,
    pub scenario: &'static str,
    pub nothing_selected: &'static str,
    pub filter: &'static str,
    pub add: &'static str,
    pub remove: &'static str,
    pub pod: &'static str,
    pub only_in: &'static str,
    pub impact: fn(Loss, u32) -> String,
    pub show: &'static str,
    pub affected: &'static str,
    pub assumptions: &'static str,
    pub unaffected: &'static str,
    pub unmatched: fn(&[String]) -> String,
    pub unmatched_advice: &'static str,
    pub loss: fn(Loss) -> &'static str,
    pub domains: &'static str,
    pub domains_note: &'static str,
    pub no_domains: &'static str,
    pub node: &'static str,
    pub zone: &'static str,
    pub cordoned: &'static str,
    pub cordon_warning: fn(&str, &[String]) -> String,
    pub cordon_warning_detail: &'static str,
}
