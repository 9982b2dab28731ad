//! Detects the language of a request, and handles the language switch.

use axum::{
    Form,
    http::{HeaderMap, HeaderValue, Uri, header},
    response::{IntoResponse, Redirect, Response},
};
use menagerie_middleware::cookie;
use menagerie_model::{Language, language::COOKIE};
use menagerie_routes as routes;
use serde::Deserialize;

use super::access::sign_in::safe_redirect_path;

/// A year.
const COOKIE_MAX_AGE_S: u32 = 31_536_000;

/// Returns the language from the cookie, or else from `Accept-Language`.
pub fn from_headers(headers: &HeaderMap) -> Language {
    if let Some(chosen) = cookie(headers, COOKIE).and_then(Language::from_tag) {
        return chosen;
    }
    let accepted: Vec<&str> = headers
        .get_all(header::ACCEPT_LANGUAGE)
        .into_iter()
        .filter_map(|value| value.to_str().ok())
        .collect();
    Language::from_accept_language(&accepted.join(","))
}

/// The form of the language switch.
#[derive(Deserialize)]
pub struct LanguageForm {
    #[serde(default)]
    to: String,
}

/// Stores the language in a cookie and redirects back. Ignores an unknown language.
pub(crate) async fn choose(headers: HeaderMap, Form(form): Form<LanguageForm>) -> Response {
    let mut response = Redirect::to(&return_url(&headers)).into_response();
    if let Some(language) = Language::from_tag(&form.to) {
        let cookie = format!(
            "{COOKIE}={}; path=/; max-age={COOKIE_MAX_AGE_S}; samesite=lax",
            language.tag()
        );
        if let Ok(cookie) = HeaderValue::from_str(&cookie) {
            response.headers_mut().insert(header::SET_COOKIE, cookie);
        }
    }
    response
}

/// Returns the referring page if it is on this host, or else the start page.
fn return_url(headers: &HeaderMap) -> String {
    let path = referring_path(headers).unwrap_or_default();
    let path = routes::strip_base(&path);
    // The sign-in page also has the switch, but the check for redirects after sign-in would reject
    // it.
    let path = if path.starts_with("/login") { path } else { safe_redirect_path(path) };
    routes::from_path(path).to_string()
}

fn referring_path(headers: &HeaderMap) -> Option<String> {
    let referer: Uri = headers.get(header::REFERER)?.to_str().ok()?.parse().ok()?;
    let host = headers.get(header::HOST).and_then(|host| host.to_str().ok());
    if referer.authority().map(|authority| authority.as_str()) != host {
        return None;
    }
    Some(referer.path_and_query()?.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn headers(pairs: &[(header::HeaderName, &'static str)]) -> HeaderMap {
        pairs.iter().map(|(name, value)| (name.clone(), HeaderValue::from_static(value))).collect()
    }

    #[test]
    fn cookie_overrides_accept_language() {
        let accept_language = (header::ACCEPT_LANGUAGE, "zh-CN,zh;q=0.9");
        assert_eq!(
            from_headers(&headers(std::slice::from_ref(&accept_language))),
            Language::Chinese
        );
        assert_eq!(
            from_headers(&headers(&[
                accept_language.clone(),
                (header::COOKIE, "theme=dark; language=en")
            ])),
            Language::English
        );
        assert_eq!(
            from_headers(&headers(&[accept_language, (header::COOKIE, "language=xx")])),
            Language::Chinese
        );
        assert_eq!(from_headers(&HeaderMap::new()), Language::English);
    }

    #[test]
    fn switch_redirects_only_to_local_pages() {
        let from = |referer| {
            return_url(&headers(&[(header::HOST, "panel:8080"), (header::REFERER, referer)]))
        };
        assert_eq!(from("http://panel:8080/audit?open=3"), "/audit?open=3");
        assert_eq!(from("http://panel:8080/login?next=%2Faudit"), "/login?next=%2Faudit");
        for external in
            ["http://example.net/audit", "nonsense", "http://panel:8080//example.net", ""]
        {
            assert_eq!(from(external), "/", "{external}");
        }
    }
}
