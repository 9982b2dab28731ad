//! The HTML document around every page: language, theme, stylesheet, icon sprite, and the Content
//! Security Policy with this response's nonce. Inline styles aren't allowed.

use http::{HeaderValue, header};
use leptos::{nonce::use_nonce, prelude::*, tachys::html::InertElement};
use leptos_axum::ResponseOptions;
use leptos_meta::MetaTags;
use menagerie_routes as routes;

use crate::{App, i18n::language, state};

/// The SVG sprite that defines each icon once.
const SPRITE: &str = concat!(r#"<svg hidden="">"#, include_str!("shell/sprite.svg"), "</svg>");

/// The module that loads the bundle.
const SCRIPT: &str = "/pkg/menagerie.js";

/// The kind of WebAssembly bundle that the server has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scripts {
    /// No bundle. Pages work, but don't update live.
    None,
    /// One file, as `cargo leptos` builds it.
    Single,
    /// A main file, and chunks that are downloaded on demand.
    Split,
}

/// Renders the document of every page. `reload_port` is where `cargo leptos watch` announces a new
/// build.
pub fn shell(scripts: Scripts, reload_port: Option<u16>) -> impl IntoView {
    set_security_headers(reload_port);
    let auto_reload = reload_port.map(|port| {
        let options =
            LeptosOptions::builder().output_name("menagerie").reload_port(u32::from(port)).build();
        view! { <AutoReload options /> }
    });
    view! {
        <!DOCTYPE html>
        <html
            lang=language().tag()
            data-theme=state::request_theme().key()
            data-base=routes::base()
            data-company=state::oidc_name()
        >
            <head>
                <meta charset="utf-8" />
                <meta name="viewport" content="width=device-width, initial-scale=1" />
                <link rel="icon" href=asset_url("/mark.svg") type="image/svg+xml" />
                <link rel="stylesheet" href=asset_url("/pkg/menagerie.css") />
                {(scripts != Scripts::None).then(|| preloads(scripts))}
                {(scripts != Scripts::None).then(start_script)}
                {auto_reload}
                <MetaTags />
            </head>
            <body>
                <App />
                {InertElement::new(SPRITE)}
            </body>
        </html>
    }
}

/// Loads the bundle in parallel with the document.
fn preloads(scripts: Scripts) -> impl IntoView {
    let is_split = scripts == Scripts::Split;
    let parts = if is_split {
        with_context(|request: &http::request::Parts| parts_to_preload(request.uri.path()))
    } else {
        None
    };
    let preload = |file: &str| {
        let href = asset_url(&format!("/pkg/{file}.wasm"));
        view! {
            <link
                rel="preload"
                href=href
                r#as="fetch"
                r#type="application/wasm"
                crossorigin="anonymous"
            />
        }
    };
    view! {
        <link rel="modulepreload" href=asset_url(SCRIPT) />
        {is_split.then(|| view! { <link rel="modulepreload" href=asset_url("/pkg/parts.js") /> })}
        {preload("menagerie")}
        {parts.iter().flatten().map(|file| preload(file)).collect_view()}
    }
}

/// Starts hydration. Leptos' own component isn't used, because its file names depend on how its
/// crate was compiled.
fn start_script() -> impl IntoView {
    let [script, wasm] = [SCRIPT, "/pkg/menagerie.wasm"].map(routes::from_path);
    let start = format!(
        "import start, {{ hydrate }} from '{script}'; start({{ module_or_path: '{wasm}' \
         }}).then(hydrate);"
    );
    view! {
        <script type="module" nonce=use_nonce()>
            {start}
        </script>
    }
}

fn asset_url(path: &str) -> String {
    routes::from_path(path).to_string()
}

/// Returns the file stems of the parts that the page at `path` would otherwise request one after
/// another.
fn parts_to_preload(path: &str) -> Vec<String> {
    if path == "/" {
        return Vec::new();
    }
    let language = language().chunk_name();
    let mut files = vec![format!("split_{language}_overview"), "shared_overview".into()];
    if routes::page_kind(path) != routes::PageKind::Ensemble {
        files.extend([
            format!("split_{language}_pages"),
            "split_problems".into(),
            "shared_explorer".into(),
        ]);
        let page = if path.ends_with("/znodes") { "split_znodes" } else { "shared_others" };
        files.push(page.into());
    }
    if path.strip_prefix("/ensembles/").is_some_and(|name| name.contains('/')) {
        files.push("split_ensemble".into());
    }
    files
}

/// Sets a Content Security Policy that allows only Menagerie's own scripts, and forbids caching,
/// because the page contains a nonce.
fn set_security_headers(reload_port: Option<u16>) {
    let (Some(nonce), Some(response)) = (use_nonce(), use_context::<ResponseOptions>()) else {
        return;
    };
    let reload =
        reload_port.map(|port| format!("; connect-src 'self' ws://*:{port}")).unwrap_or_default();
    let policy = format!(
        "default-src 'self'; script-src 'self' 'nonce-{nonce}' 'wasm-unsafe-eval'; style-src \
         'self'; img-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'self'; \
         frame-ancestors 'none'{reload}"
    );
    if let Ok(value) = HeaderValue::from_str(&policy) {
        response.insert_header(header::CONTENT_SECURITY_POLICY, value);
    }
    response.insert_header(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
}
