//! The one user of OpenSaola's package: whether its password works, how to read it, and the button
//! that replaces it.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    actions::security::{self, SecurityFact},
    plan::GuardFact,
};
use menagerie_routes as routes;
use menagerie_view::actions::security::{PlatformLogin, form::SecurityForm};

use crate::{
    adaptations::erased,
    i18n::{messages, punctuation},
    ui::Panel,
};

pub fn user(name: &EnsembleName, login: &PlatformLogin) -> AnyView {
    let text = &messages().security;
    let password = if login.is_default {
        erased(view! {
            <p>
                <strong>{text.default_password}</strong>
            </p>
        })
    } else {
        let object = format!("middlewares.middleware.cn/{}", login.middleware);
        let command = format!(
            "kubectl -n {} get {object} -o jsonpath='{{.spec.parameters.sasl.password}}'",
            name.namespace
        );
        erased(view! {
            <p id="read-password" class="soft">
                {text.read_password}
            </p>
            <pre class="code" tabindex="0" role="group" aria-labelledby="read-password">
                {command}
            </pre>
        })
    };
    let result = (text.platform_login)(login.is_accepted);
    let rotate =
        routes::security(name, &SecurityForm::from_change(&security::rotation())).to_string();
    let limits = GuardFact::Security(SecurityFact::PlatformOnly);
    erased(view! {
        <Panel id="users" title=(text.platform_user)(&login.user)>
            <div class="body stack">
                <p>{result}</p>
                {password}
                <p class="soft">{text.use_password}</p>
                <div class="row">
                    <a class="btn" href=rotate>
                        {text.rotate}
                    </a>
                </div>
            </div>
        </Panel>
        <p class="soft">
            {(messages().plan.guard)(&limits)}{punctuation().space}
            {(messages().plan.guard_note)(&limits).unwrap_or_default()}
        </p>
    })
}
