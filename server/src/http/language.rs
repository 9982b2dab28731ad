//! Detects the language of a request, and handles the language switch.

use axum::{
    Form,
    http::{HeaderMap, HeaderValue, Uri, header},
    response::{IntoResponse, Redirect, Response},
};
use menagerie_model::{Language, language::COOKIE};
use menagerie_routes as routes;
use serde::Deserialize;

use super::{session::cookie, sign_in::local};

/// A year.
const REMEMBERED_S: u32 = 31_536_000;

/// Returns the language from the cookie, or else from `Accept-Language`.
pub fn of(headers: &HeaderMap) -> Language {
    let text = |name| headers.get_all(name).into_iter().filter_map(|value: &HeaderValue| value.to_str().ok());
    let chosen = cookie(headers, COOKIE).and_then(Language::from_tag);
    chosen.unwrap_or_else(|| Language::wished(&text(header::ACCEPT_LANGUAGE).collect::<Vec<_>>().join(",")))
}

/// The form of the language switch.
#[derive(Deserialize)]
pub struct Choice {
    #[serde(default)]
    to: String,
}

/// Stores the language in a cookie and redirects back. Ignores an unknown language.
pub(crate) async fn choose(headers: HeaderMap, Form(choice): Form<Choice>) -> Response {
    let mut response = Redirect::to(&back(&headers)).into_response();
    if let Some(language) = Language::from_tag(&choice.to) {
        let cookie = format!("{COOKIE}={}; path=/; max-age={REMEMBERED_S}; samesite=lax", language.tag());
        if let Ok(cookie) = HeaderValue::from_str(&cookie) {
            response.headers_mut().insert(header::SET_COOKIE, cookie);
        }
    }
    response
}

/// Returns the referring page if it is on this host, or else the start page.
fn back(headers: &HeaderMap) -> String {
    let text = |name| headers.get(name).and_then(|value| value.to_str().ok());
    let from = text(header::REFERER).and_then(|from| from.parse::<Uri>().ok());
    let is_own = |from: &Uri| from.authority().map(|own| own.as_str()) == text(header::HOST);
    let path = from.filter(is_own).and_then(|from| from.path_and_query().map(|path| path.to_string())).unwrap_or_default();
    let path = routes::below_base(&path);
    // The sign-in page also has the switch, but the check for redirects after sign-in would reject it.
    routes::at(if path.starts_with("/login") { path } else { local(path) }).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn headers(pairs: &[(header::HeaderName, &'static str)]) -> HeaderMap {
        pairs.iter().map(|(name, value)| (name.clone(), HeaderValue::from_static(value))).collect()
    }

    #[test]
    fn cookie_overrides_accept_language() {
        let wish = (header::ACCEPT_LANGUAGE, "zh-CN,zh;q=0.9");
        assert_eq!(of(&headers(std::slice::from_ref(&wish))), Language::Chinese);
        assert_eq!(of(&headers(&[wish.clone(), (header::COOKIE, "theme=dark; language=en")])), Language::English);
        assert_eq!(of(&headers(&[wish, (header::COOKIE, "language=xx")])), Language::Chinese);
        assert_eq!(of(&HeaderMap::new()), Language::English);
    }

    #[test]
    fn switch_redirects_only_to_local_pages() {
        let from = |referer| back(&headers(&[(header::HOST, "panel:8080"), (header::REFERER, referer)]));
        assert_eq!(from("http://panel:8080/audit?open=3"), "/audit?open=3");
        assert_eq!(from("http://panel:8080/login?next=%2Faudit"), "/login?next=%2Faudit");
        for elsewhere in ["http://example.net/audit", "nonsense", "http://panel:8080//example.net", ""] {
            assert_eq!(from(elsewhere), "/", "{elsewhere}");
        }
    }
}
