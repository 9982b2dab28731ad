//! The form for the user's own e-mail address.

use leptos::prelude::*;
use menagerie_model::{IntoEnumIterator, Language, form_field::Field as FieldName};
use menagerie_routes as routes;
use menagerie_view::{
    access::email::{EmailForm, EmailSettings},
    original::Original,
};

use crate::{
    adaptations::erased,
    i18n::{language, messages},
    state::use_query,
    ui::{Choice, Field, Panel, kept_original_field},
};

pub fn render_email_settings(settings: EmailSettings) -> AnyView {
    let text = &messages().access.profile_page;
    let label = messages().problem.field;
    let status = (text.email_status)(&settings);
    let hint = (text.email_hint)(&settings);
    let entered = use_query::<EmailForm>().get_untracked();
    let original =
        kept_original_field(!entered.address.is_empty(), Original::of(&settings.to_form()));
    let is_new = settings.typed.is_empty() && settings.from_sign_in.is_none();
    let language = if is_new { language().tag().into() } else { settings.language };
    let form = match entered.address.is_empty() {
        true => EmailForm { address: settings.typed, wanted: settings.is_wanted, language },
        false => entered,
    };
    let languages = Language::iter()
        .map(|language| Choice { value: language.tag().into(), label: language.name().into() })
        .collect::<Vec<_>>();
    let placeholder = settings.from_sign_in.unwrap_or_default();
    erased(view! {
        <Panel id="email" title=text.email>
            <form class="body stack" method="post" action=routes::save_email().to_string()>
                {original}
                <p role="status">{status}</p>
                <div class="fields">
                    <Field
                        name="address"
                        label=label(FieldName::Email)
                        value=form.address
                        placeholder
                        hint
                    />
                    <Field
                        name="language"
                        label=label(FieldName::Language)
                        value=form.language
                        choices=languages
                    />
                </div>
                <label class="check">
                    <input type="checkbox" name="wanted" value="yes" checked=form.wanted />
                    <span>{text.wants_email}</span>
                </label>
                <div class="row">
                    <button class="btn">{text.save_email}</button>
                </div>
            </form>
        </Panel>
    })
}
