//! Status marks. A shape is always paired with text, so that a state is clear without colour.

use leptos::prelude::*;
use menagerie_model::{Health, Maintenance};
use strum::IntoStaticStr;

/// The shape of a status mark. The `data-s` attribute selects its colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Shape {
    Ok,
    Degraded,
    Risk,
    Down,
    Unknown,
    Stopped,
    Busy,
    Wait,
    Warn,
}

impl Shape {
    const fn href(self) -> &'static str {
        match self {
            Shape::Ok => "#m-ok",
            Shape::Degraded => "#m-degraded",
            Shape::Risk => "#m-risk",
            Shape::Down => "#m-down",
            Shape::Unknown => "#m-unknown",
            Shape::Stopped => "#m-stopped",
            Shape::Busy => "#m-busy",
            Shape::Wait => "#m-wait",
            Shape::Warn => "#m-warn",
        }
    }
}

impl From<Health> for Shape {
    fn from(health: Health) -> Self {
        match health {
            Health::NoQuorum => Shape::Down,
            Health::AtRisk => Shape::Risk,
            Health::Degraded => Shape::Degraded,
            Health::Unknown => Shape::Unknown,
            Health::Healthy => Shape::Ok,
            Health::Stopped => Shape::Stopped,
        }
    }
}

impl Shape {
    /// Returns the shape for a health state, or `Busy` if maintenance explains that state.
    pub fn for_health(health: Health, maintenance: Option<Maintenance>) -> Self {
        if maintenance.is_some() { Shape::Busy } else { health.into() }
    }
}

/// Renders only the shape. The parent supplies the text and `data-s`.
#[component]
pub fn Mark(shape: Shape, #[prop(optional)] spin: bool) -> impl IntoView {
    let class = if spin { "m spin" } else { "m" };
    view! {
        <svg class=class viewBox="0 0 14 14" aria-hidden="true">
            <use_ href=shape.href()></use_>
        </svg>
    }
}
