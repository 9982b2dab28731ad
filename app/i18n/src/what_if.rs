//! Messages of the page that simulates the loss of nodes, zones or pods.

use menagerie_model::fleet::what_if::Loss;

pub struct WhatIfWords {
    pub title: &'static str,
    pub note: &'static str,
    pub nodes: &'static str,
    pub zones: &'static str,
    pub pods: &'static str,
    pub several: &'static str,
    pub pods_hint: &'static str,
    pub show: &'static str,
    pub affected: &'static str,
    pub assumes: &'static str,
    pub unaffected: &'static str,
    pub unmatched: fn(&[String]) -> String,
    pub unmatched_so: &'static str,
    pub loss: fn(Loss) -> &'static str,
    pub domains: &'static str,
    pub domains_note: &'static str,
    pub no_domains: &'static str,
    pub node: &'static str,
    pub zone: &'static str,
    pub cordoned: &'static str,
    pub ensembles: fn(u32) -> String,
    pub is_cordoned: fn(&str, &[String]) -> String,
    pub is_cordoned_so: &'static str,
}
