//! Explains an access decision: the user's roles, the roles that would grant the verb, and the
//! administrators who can bind one.

use leptos::prelude::*;
use menagerie_model::access::RoleMatch;
use menagerie_routes as routes;
use menagerie_view::access::explain::{AccessExplanation, AccessQuery};

use crate::{
    components::{PageTitle, describe_binding},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_query},
    ui::{Loaded, Mark, Panel, Shape},
};

#[component]
pub fn Why() -> impl IntoView {
    let text = &messages().access.permissions;
    let query = use_query::<AccessQuery>();
    let explanation = server_fns::page_resource(move || query.get(), server_fns::explain_access);
    subscribe_layout();
    view! {
        <PageTitle text=text.title />
        <div class="view objects-page">
            <Loaded
                resource=explanation
                now=|_: &AccessExplanation| None
                view=|explanation| view! { <Body explanation /> }
            />
        </div>
    }
}

#[component]
fn Body(explanation: AccessExplanation) -> impl IntoView {
    let text = &messages().access.permissions;
    let form = explanation.role_request();
    let AccessExplanation { verb, scope, allowed, bindings, roles, administrators } = explanation;
    let empty = bindings.is_empty().then(|| view! { <p class="body soft">{text.no_role}</p> });
    let rows = bindings.into_iter().map(|(binding, role_match)| {
        let shape = if role_match == RoleMatch::Grants { Shape::Ok } else { Shape::Stopped };
        let role = describe_binding(&binding);
        view! {
            <li>
                <div>
                    <div class="row">
                        <span data-s=shape.into_str()>
                            <Mark shape />
                        </span>
                        <strong>{role}</strong>
                    </div>
                    <p class="soft">{(text.role_match)(role_match)}</p>
                </div>
            </li>
        }
    });
    let rows = rows.collect_view();
    let help = (!allowed).then(|| {
        let roles: Vec<String> =
            roles.into_iter().map(|role| (messages().shell.role)(role).to_owned()).collect();
        view! {
            <p>{(text.required_roles)(&roles)}</p>
            <p>{(text.assignable_by)(&administrators)}</p>
            <p>
                <a class="btn" href=routes::role_request_form(&form).to_string()>
                    {messages().roles.request}
                </a>
            </p>
        }
    });
    view! {
        <header class="stack tight">
            <h1>{(text.verdict)(allowed, verb, &scope)}</h1>
            {help}
        </header>
        <Panel id="own" title=text.your_roles>
            {empty}
            <ul class="others">{rows}</ul>
        </Panel>
    }
}
