//! Tests of the project's structure, scripts and packaging.

mod architecture;
mod build_script;
mod chart;
mod kustomize;
mod tier_scripts;
mod upgrade;
