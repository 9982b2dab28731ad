//! The OIDC provider's display name, if one is configured. It is part of the document, because the
//! sign-in page needs it for a button and has no session to request it with.

/// The display name, which the server puts into every page's context.
#[cfg(feature = "ssr")]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OidcName(pub Option<String>);

/// Returns the configured name.
#[cfg(feature = "ssr")]
pub fn oidc_name() -> Option<String> {
    leptos::prelude::use_context::<OidcName>().and_then(|name| name.0)
}

/// Returns the name from the document's `data-company` attribute.
#[cfg(not(feature = "ssr"))]
pub fn oidc_name() -> Option<String> {
    leptos::prelude::document()
        .document_element()
        .and_then(|html| html.get_attribute("data-company"))
}
