//! The Connect panel: addresses, a port-forward command and example programs.

use std::time::Duration;

use leptos::prelude::*;
use leptos_router::hooks::use_location;
use menagerie_model::{EnsembleKind, EnsembleName, IntoEnumIterator};
use menagerie_routes as routes;
use menagerie_view::ensemble::{
    connect::{Authentication, ClientAccess, ConnectQuery, Snippet},
    page::EnsemblePage,
};

use super::PageState;
use crate::{
    adaptations::{erased, memo, reactive},
    i18n::messages,
    state::use_query,
    ui::{CopyButton, Panel},
};

/// Lets the new page take the focus first, which scrolls too.
const SCROLL_DELAY: Duration = Duration::from_millis(50);

#[component]
pub fn Connect(state: PageState) -> impl IntoView {
    let name = state.with_untracked(|page| page.status.name.clone());
    let ensemble = name.clone();
    let query = use_query::<ConnectQuery>();
    // Memoised, so that updates of the counters disturb neither a selection nor the focus.
    let access = memo(move || state.with(|page| page.client_access.clone()));
    let command = memo(move || state.with(port_forward));
    let hash = use_location().hash;
    // The router looks for the anchor before this panel exists.
    Effect::new(move |_| {
        if hash.with_untracked(|hash| hash.ends_with("connect")) {
            set_timeout(scroll_to_panel, SCROLL_DELAY);
        }
    });
    let left = reactive(move || addresses(&access(), command(), &ensemble));
    let right = reactive(move || example(&name, &access(), &query.get()));
    view! {
        <Panel id="connect" title=messages().connect.title>
            <div class="body connect">{left}{right}</div>
        </Panel>
    }
}

fn scroll_to_panel() {
    if let Some(heading) = document().get_element_by_id("connect") {
        heading.scroll_into_view();
    }
}

/// Returns the command for a serving member's pod. Given a Service, kubectl may pick one that is
/// down.
fn port_forward(page: &EnsemblePage) -> Option<String> {
    let member = page
        .status
        .members
        .iter()
        .find(|member| member.state.is_serving() && member.facts.is_some())?;
    Some(format!(
        "kubectl -n {} port-forward pod/{} 2181:{}",
        page.status.name.namespace, member.pod, page.client_access.port
    ))
}

fn addresses(access: &ClientAccess, command: Option<String>, name: &EnsembleName) -> AnyView {
    let text = &messages().connect;
    let recommended = access.connect_string();
    let is_by_address = match name.kind() {
        EnsembleKind::ByAddress => true,
        EnsembleKind::Kubernetes | EnsembleKind::Tenant => false,
    };
    let hint = match recommended {
        Some(_) if is_by_address => String::new(),
        Some(_) => (text.inside)(&name.cluster),
        None => text.no_address.to_owned(),
    };
    let address = copyable(text.connect_string, recommended.map(str::to_owned), hint);
    let members = access.members.clone().filter(|members| Some(members.as_str()) != recommended);
    let members =
        members.map(|members| copyable(text.members, Some(members), text.members_hint.to_owned()));
    let hint = match (&command, access.requires_tls) {
        (None, _) => text.no_member,
        (_, true) => text.forward_tls_hint,
        (_, false) => text.forward_hint,
    };
    let forward = (!is_by_address).then(|| copyable(text.forward, command, hint.to_owned()));
    let tls = match &access.own_tls {
        Some(own) => Some((text.own_tls)(own.allows_plaintext).to_owned()),
        None if access.requires_tls => Some(text.tls_required.to_owned()),
        None => access.optional_tls_port.map(text.tls_optional),
    };
    let ca = access
        .own_tls
        .as_ref()
        .map(|own| copyable(text.ca, Some(own.ca_command.clone()), text.ca_hint.to_owned()));
    erased(view! {
        <div class="stack">
            {tls.map(|tls| view! { <p>{tls}</p> })}{address}{ca}{members}{forward}
        </div>
    })
}

fn example(name: &EnsembleName, access: &ClientAccess, query: &ConnectQuery) -> AnyView {
    let text = &messages().connect;
    let [first, ..] = Snippet::ALL;
    let snippet =
        Snippet::ALL.into_iter().find(|snippet| snippet.name == query.client).unwrap_or(first);
    let method = Authentication::iter()
        .find(|method| method.into_str() == query.auth)
        .unwrap_or(access.authentication);
    let choice = |label: &'static str, is_current: bool, query: ConnectQuery| {
        let href = routes::connect(name, &query).to_string();
        erased(view! {
            <a class="btn s" href=href aria-current=is_current.then_some("true")>
                {label}
            </a>
        })
    };
    let clients = Snippet::ALL.map(|other| {
        choice(
            other.name,
            other.name == snippet.name,
            ConnectQuery { client: other.name.into(), ..query.clone() },
        )
    });
    let methods = Authentication::iter().map(|other| {
        choice(
            (text.method)(other),
            other == method,
            ConnectQuery { auth: other.into_str().into(), ..query.clone() },
        )
    });
    let code = snippet.code(access, method);
    let hint = match (&code, method) {
        (None, _) => text.unsupported.to_owned(),
        (_, Authentication::Anonymous) => text.anonymous_hint.to_owned(),
        (_, Authentication::Sasl) if !access.user_secrets.is_empty() => {
            (text.secrets_hint)(&access.user_secrets.join(", "))
        }
        _ => text.password_hint.to_owned(),
    };
    let code = copyable(text.example, code, hint);
    erased(view! {
        <div class="stack tight">
            <div class="row">
                <nav class="join" aria-label=text.client>
                    {Vec::from(clients)}
                </nav>
                <nav class="join" aria-label=text.authentication>
                    {methods.collect_view()}
                </nav>
            </div>
            {code}
        </div>
    })
}

/// Renders a value with its copy button, or only the hint that says why there is none.
fn copyable(label: &'static str, value: Option<String>, hint: String) -> AnyView {
    let button = value.clone().map(|text| view! { <CopyButton text /> });
    let code = value.map(|value| {
        view! {
            <pre class="code" tabindex="0">
                {value}
            </pre>
        }
    });
    erased(view! {
        <div class="field" role="group" aria-label=label>
            <div class="row">
                <h3>{label}</h3>
                <span class="end">{button}</span>
            </div>
            {code}
            <p class="hint">{hint}</p>
        </div>
    })
}
