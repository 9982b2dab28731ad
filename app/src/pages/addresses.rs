//! The ensembles outside Kubernetes and the addresses at which they may be, for global
//! administrators.

mod forms;

use leptos::prelude::*;
use menagerie_model::access::Scheme;
use menagerie_routes as routes;
use menagerie_view::{
    access::credential::CredentialForm,
    addresses::{AddressForm, AddressRow, AddressesPage},
};

use crate::{
    adaptations::erased,
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{Badge, FormErrorNote, Loaded, Shape},
};

#[component]
pub fn Addresses() -> impl IntoView {
    let text = &messages().addresses;
    let form = use_query::<AddressForm>();
    let form_error = use_form_error();
    let page = server_fns::page_resource(move || form.get(), |_| server_fns::get_addresses());
    subscribe_layout();
    view! {
        <PageTitle text=text.title />
        <div class="view create-page objects-page">
            <h1>{text.title}</h1>
            <p class="soft">{text.intro}</p>
            {move || view! { <FormErrorNote error=form_error.get() /> }}
            <Loaded
                resource=page
                now=|page: &AddressesPage| Some(page.now)
                view=move |page| render_body(page, &form.get_untracked())
            />
        </div>
    }
}

fn render_body(page: AddressesPage, form: &AddressForm) -> AnyView {
    let table = (!page.rows.is_empty()).then(|| render_table(&page.rows));
    let removal = form.edit.then(|| forms::render_removal(form));
    erased((
        table,
        forms::render_address_form(form),
        removal,
        forms::render_allowed_list(page.allowed, form),
    ))
}

fn render_table(rows: &[AddressRow]) -> AnyView {
    let text = &messages().addresses;
    erased(view! {
        <section class="panel" aria-label=text.title>
            <div class="scroll" tabindex="0" role="group" aria-label=text.title>
                <table class="tbl wrapping">
                    <caption class="vh">{text.title}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{text.ensemble}</th>
                            <th scope="col">{text.health}</th>
                            <th scope="col" class="opt">
                                {text.connect_string}
                            </th>
                            <th scope="col">{messages().shell.settings}</th>
                        </tr>
                    </thead>
                    <tbody>{rows.iter().map(render_row).collect_view()}</tbody>
                </table>
            </div>
        </section>
    })
}

fn render_row(row: &AddressRow) -> AnyView {
    let text = &messages().addresses;
    let title = format!("{}/{}", row.name.namespace, row.name.name);
    let (shape, label) = match row.health {
        Some(health) => {
            (Shape::for_health(health, None), messages().health.status_label(health, None))
        }
        None => (Shape::Wait, text.searching),
    };
    let scheme = if row.uses_tls { Scheme::Tls } else { Scheme::Digest };
    let credential = CredentialForm {
        kind: scheme.into_str().into(),
        scope: row.name.to_string(),
        ..CredentialForm::default()
    };
    let link = |label: &'static str, href: routes::Href| {
        view! {
            <a class="btn s" href=href.to_string() aria-label=format!("{label}: {title}")>
                {label}
            </a>
        }
    };
    let credentials = link(text.credentials, routes::credentials(&credential));
    let edit = if row.is_from_flag {
        erased(view! { <span class="dim">{text.from_flag}</span> })
    } else {
        erased(link(text.edit, routes::addresses(&row.to_form())))
    };
    erased(view! {
        <tr>
            <th scope="row">
                <a href=routes::ensemble(&row.name).to_string()>{title.clone()}</a>
            </th>
            <td>
                <Badge shape label />
            </td>
            <td class="opt soft mono">
                {row.connect_string.replace(',', ", ")}
                {row
                    .uses_tls
                    .then(|| {
                        view! {
                            " "
                            <span class="tag">"TLS"</span>
                        }
                    })}
            </td>
            <td>
                <span class="row">{credentials}{edit}</span>
            </td>
        </tr>
    })
}
