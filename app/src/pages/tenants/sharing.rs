//! The terms on which an ensemble takes tenants, its spare logins, and those tenants.

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::{EnsembleName, actions::security::SecurityChange, tenants::TenantField};
use menagerie_routes as routes;
use menagerie_view::{
    actions::security::form::SecurityForm,
    original::Original,
    tenants::{NewTenantForm, SharingForm, SharingPage, TenantRow},
};

use super::{Rejected, plan::render_isolation};
use crate::{
    adaptations::{erased, reactive},
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_form_error, use_query},
    ui::{Badge, FormErrorNote, Loaded, Note, Panel, Shape, kept_original_field},
};

#[component]
pub fn Sharing() -> impl IntoView {
    let text = &messages().tenants;
    let name = use_ensemble_name();
    let form = use_query::<SharingForm>();
    let form_error = use_form_error();
    let page = server_fns::page_resource(move || name.get(), server_fns::get_sharing);
    subscribe_layout();
    let body = move |page: SharingPage| {
        let error = form_error.get_untracked();
        let entered = if error.problem.is_empty() {
            SharingForm::new(page.sharing.as_ref())
        } else {
            form.get_untracked()
        };
        render_body(&page, &entered, &Rejected(error.invalid_field()))
    };
    view! {
        <PageTitle text=text.sharing />
        <div class="view tenant-page">
            <h2 class="page-title">{text.sharing}</h2>
            <p class="soft">{text.sharing_intro}</p>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded resource=page now=|page: &SharingPage| Some(page.now) view=body />
        </div>
    }
}

fn render_body(page: &SharingPage, form: &SharingForm, rejected: &Rejected) -> AnyView {
    let shared = page.sharing.as_ref().map(|_| (render_logins(page), render_tenants(page)));
    let isolation = (!page.isolation.is_empty()).then(|| render_isolation(&page.isolation));
    erased((shared, render_terms(page, form, rejected), isolation))
}

fn render_logins(page: &SharingPage) -> AnyView {
    let text = &messages().tenants;
    let (missing, stale) = page
        .refill
        .as_ref()
        .map_or((0, 0), |refill| (refill.add_users.len(), refill.remove_users.len()));
    let Explained { title, detail } =
        (text.logins)(page.ready_logins.into(), missing as u64, stale as u64);
    let Some(refill) = &page.refill else {
        return erased(view! { <Note shape=Shape::Ok title detail /> });
    };
    let isolates = refill.requires_sasl.is_some();
    let Explained { title, detail } =
        if isolates { text.not_isolated.into() } else { Explained { title, detail } };
    let shape =
        if page.ready_logins == 0 || stale > 0 || isolates { Shape::Warn } else { Shape::Ok };
    let href = review_link(&page.host, refill);
    let action = ViewFn::from(move || {
        view! {
            <a class="btn s" href=href.clone()>
                {text.refill}
            </a>
        }
    });
    erased(view! { <Note shape title detail action /> })
}

fn render_tenants(page: &SharingPage) -> AnyView {
    let text = &messages().tenants;
    let labels = &messages().ensemble.tenant;
    let rows: Vec<_> = page.tenants.iter().map(render_row).collect();
    let content = if rows.is_empty() {
        erased(view! { <p class="body soft">{text.no_tenants}</p> })
    } else {
        erased(view! {
            <div class="scroll" tabindex="0" role="group" aria-labelledby="tenants">
                <table class="tbl wrapping">
                    <caption class="vh">{text.tenants}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{labels.title}</th>
                            <th scope="col">{messages().addresses.health}</th>
                            <th scope="col" class="opt">
                                {text.existing}
                            </th>
                            <th scope="col" class="opt">
                                {labels.quota}
                            </th>
                            <th scope="col">{text.password}</th>
                        </tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        })
    };
    let create = routes::tenants::new(&NewTenantForm {
        shared_ensemble: page.host.to_string(),
        ..NewTenantForm::default()
    })
    .to_string();
    let end = move || {
        view! {
            <a class="btn s" href=create.clone()>
                {text.create}
            </a>
        }
    };
    erased(view! {
        <Panel id="tenants" title=text.tenants end>
            {content}
        </Panel>
    })
}

fn render_row(row: &TenantRow) -> AnyView {
    let text = &messages().tenants;
    let name = &row.tenant.name;
    erased(view! {
        <tr>
            <th scope="row">
                <a href=routes::ensemble(name)
                    .to_string()>{format!("{}/{}", name.namespace, name.name)}</a>
            </th>
            <td>
                <Badge
                    shape=Shape::for_health(row.health, None)
                    label=messages().health.status_label(row.health, None)
                />
            </td>
            <td class="opt soft">{row.used.map(text.quota)}</td>
            <td class="opt soft">{(text.quota)(row.tenant.quota)}</td>
            <td>{render_rotation_link(row, "btn s")}</td>
        </tr>
    })
}

pub(super) fn render_rotation_link(row: &TenantRow, class: &'static str) -> AnyView {
    let label = (messages().tenants.rotation_step)(row.is_rotating);
    let href = review_link(&row.tenant.host, &row.rotation_step());
    erased(view! {
        <a class=class href=href aria-label=format!("{label}: {}", row.tenant.name)>
            {label}
        </a>
    })
}

fn review_link(host: &EnsembleName, change: &SecurityChange) -> String {
    routes::security(host, &SecurityForm { review: true, ..SecurityForm::from_change(change) })
        .to_string()
}

fn render_terms(page: &SharingPage, form: &SharingForm, rejected: &Rejected) -> AnyView {
    let text = &messages().tenants;
    // The URL has the original values only after a rejection.
    let original =
        kept_original_field(true, Original::of(&SharingForm::new(page.sharing.as_ref())));
    let fields = view! {
        {original}
        {rejected.render_field(TenantField::Teams, &form.teams, text.teams_hint)}
        <div class="pair">
            {rejected.render_field(TenantField::DefaultZnodes, &form.default_znodes, "")}
            {rejected.render_field(TenantField::DefaultBytes, &form.default_bytes, "")}
        </div>
        <div class="pair">
            {rejected.render_field(TenantField::MaxZnodes, &form.max_znodes, "")}
            {rejected.render_field(TenantField::MaxBytes, &form.max_bytes, "")}
        </div>
        {rejected.render_field(TenantField::SpareLogins, &form.spare_logins, text.spare_hint)}
    };
    let action = routes::tenants::sharing(&page.host, &SharingForm::default()).to_string();
    let label = (text.save)(page.sharing.is_none());
    erased(view! {
        <Panel id="terms" title=text.terms>
            <form class="body stack tight" method="post" action=action>
                {fields}
                <div class="row">
                    <button class="btn primary">{label}</button>
                </div>
            </form>
        </Panel>
    })
}
