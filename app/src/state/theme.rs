//! The colour theme: light, dark or the system's. It is stored in a cookie, so the server renders
//! it and the wrong theme never flashes.

use leptos::prelude::*;

use strum::{EnumIter, IntoEnumIterator};

/// The name of the cookie.
#[cfg(any(feature = "ssr", feature = "hydrate"))]
const COOKIE: &str = "theme";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, EnumIter)]
pub enum Theme {
    #[default]
    System,
    Light,
    Dark,
}

impl Theme {
    /// Returns the value of `data-theme`, or `None` for the system theme.
    pub const fn key(self) -> Option<&'static str> {
        match self {
            Theme::System => None,
            Theme::Light => Some("light"),
            Theme::Dark => Some("dark"),
        }
    }

    fn from_key(key: &str) -> Self {
        Self::iter().find(|theme| theme.key() == Some(key)).unwrap_or_default()
    }
}

/// Provides the theme to the whole app.
pub fn provide_theme() {
    provide_context(RwSignal::new(initial()));
}

pub fn use_theme() -> RwSignal<Theme> {
    use_context().unwrap_or_else(|| RwSignal::new(Theme::System))
}

/// Reads the theme from the request's cookie.
#[cfg(feature = "ssr")]
pub fn request_theme() -> Theme {
    let from_cookie = |parts: &http::request::Parts| {
        let cookies =
            parts.headers.get_all(http::header::COOKIE).into_iter().filter_map(|v| v.to_str().ok());
        let mut pairs =
            cookies.flat_map(|line| line.split(';')).filter_map(|pair| pair.trim().split_once('='));
        pairs.find(|(name, _)| *name == COOKIE).map(|(_, value)| Theme::from_key(value))
    };
    with_context(from_cookie).flatten().unwrap_or_default()
}

#[cfg(feature = "ssr")]
fn initial() -> Theme {
    request_theme()
}

#[cfg(not(feature = "ssr"))]
fn initial() -> Theme {
    document()
        .document_element()
        .and_then(|html| html.get_attribute("data-theme"))
        .map(|key| Theme::from_key(&key))
        .unwrap_or_default()
}

/// Applies a theme to the document, and stores it for a year.
#[cfg(feature = "hydrate")]
pub fn set_theme(selected: RwSignal<Theme>, theme: Theme) {
    use wasm_bindgen::JsCast;
    selected.set(theme);
    let Some(html) = document().document_element() else { return };
    // Failures to set the attribute or the cookie are ignored, because nothing depends on them.
    let _ = match theme.key() {
        Some(key) => html.set_attribute("data-theme", key),
        None => html.remove_attribute("data-theme"),
    };
    if let Ok(page) = document().dyn_into::<web_sys::HtmlDocument>() {
        let _ = page.set_cookie(&format!(
            "{COOKIE}={}; path=/; max-age=31536000; samesite=lax",
            theme.key().unwrap_or("system")
        ));
    }
}

/// Sets only the signal on the server.
#[cfg(not(feature = "hydrate"))]
pub fn set_theme(selected: RwSignal<Theme>, theme: Theme) {
    selected.set(theme);
}
