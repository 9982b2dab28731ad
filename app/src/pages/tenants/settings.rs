//! A tenant's quota, password, open znodes and deletion, and the review of a change to them.

use leptos::prelude::*;
use menagerie_model::tenants::TenantField;
use menagerie_routes as routes;
use menagerie_view::{
    original::{Original, OriginalQuery},
    tenants::{TenantChangeForm, TenantPage, format_bytes},
};

use super::{
    Rejected,
    plan::{render_closing, render_plan, render_refusal},
    sharing::render_rotation_link,
};
use crate::{
    adaptations::{erased, reactive},
    components::{PageTitle, provide_submit_input},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_form_error, use_query},
    ui::{FormErrorNote, Loaded, Panel, original_field},
};

#[component]
pub fn TenantSettings() -> impl IntoView {
    let name = use_ensemble_name();
    let (input, original) = (use_query::<TenantChangeForm>(), use_query::<OriginalQuery>());
    let form = Memo::new(move |_| input.get().edited(&original.get().original));
    let form_error = use_form_error();
    let page = server_fns::page_resource(
        move || (name.get(), form.get()),
        |(name, form)| server_fns::get_tenant(name, form),
    );
    subscribe_layout();
    provide_submit_input();
    view! {
        <PageTitle text=messages().shell.settings />
        <div class="view tenant-page">
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded
                resource=page
                now=|page: &TenantPage| Some(page.now)
                view=move |page| render_body(&page, &form.get_untracked())
            />
        </div>
    }
}

fn render_body(page: &TenantPage, form: &TenantChangeForm) -> AnyView {
    let name = &page.row.tenant.name;
    let (action, cancel) = (
        routes::tenants::settings(name, form),
        routes::tenants::settings(name, &TenantChangeForm::default()),
    );
    if let Some(Ok(plan)) = &page.plan {
        return render_plan(plan, &action, &cancel);
    }
    if let Some(Ok(plan)) = &page.closing {
        return render_closing(plan, &action, &cancel);
    }
    let refusal =
        render_refusal(page.plan.as_ref()).or_else(|| render_refusal(page.closing.as_ref()));
    let open_znodes = page.can_close.then(|| render_open_znodes(page));
    let deletion = page.can_delete.then(|| render_deletion(page));
    erased((refusal, render_quota(page, form), render_password(page), open_znodes, deletion))
}

fn render_open_znodes(page: &TenantPage) -> AnyView {
    let text = &messages().tenants;
    let href = routes::tenants::close(&page.row.tenant.name).to_string();
    erased(view! {
        <Panel id="open-znodes" title=text.open_znodes>
            <div class="body stack tight">
                <p>{text.open_znodes_hint}</p>
                <div class="row">
                    <a class="btn" href=href>
                        {text.review_closing}
                    </a>
                </div>
            </div>
        </Panel>
    })
}

fn render_quota(page: &TenantPage, form: &TenantChangeForm) -> AnyView {
    let text = &messages().tenants;
    let tenant = &page.row.tenant;
    if !page.can_resize {
        let quota = (text.quota)(tenant.quota);
        return erased(view! {
            <Panel id="quota" title=text.resize>
                <p class="body">{quota}</p>
            </Panel>
        });
    }
    let rejected = Rejected::by_plan(page.plan.as_ref());
    let render_limit = |field, entered: &str, current: String, max: Option<String>| {
        let hint = max.map(|max| (text.max_hint)(&max)).unwrap_or_default();
        rejected.render_field(field, if entered.is_empty() { &current } else { entered }, hint)
    };
    let znodes = render_limit(
        TenantField::Znodes,
        &form.znodes,
        tenant.quota.znodes.to_string(),
        page.max_quota.map(|max| max.znodes.to_string()),
    );
    let bytes = render_limit(
        TenantField::Bytes,
        &form.bytes,
        format_bytes(tenant.quota.bytes),
        page.max_quota.map(|max| format_bytes(max.bytes)),
    );
    let original = Original::new([
        ("znodes", tenant.quota.znodes.to_string().as_str()),
        ("bytes", &format_bytes(tenant.quota.bytes)),
    ]);
    let action = routes::tenants::settings(&tenant.name, &TenantChangeForm::default()).to_string();
    erased(view! {
        <Panel id="quota" title=text.resize>
            <form class="body stack tight" method="get" action=action>
                <input type="hidden" name="change" value="resize" />
                {original_field(&original)}
                <div class="pair">{znodes}{bytes}</div>
                <div class="row">
                    <button class="btn">{text.review_quota}</button>
                </div>
            </form>
        </Panel>
    })
}

fn render_password(page: &TenantPage) -> AnyView {
    let text = &messages().tenants;
    let state = (text.rotation)(page.row.is_rotating);
    let next = if page.administers_host {
        erased(view! { <div class="row">{render_rotation_link(&page.row, "btn")}</div> })
    } else {
        erased(view! { <p class="soft">{text.ask_to_rotate}</p> })
    };
    erased(view! {
        <Panel id="password" title=text.password>
            <div class="body stack tight">
                <p>{state}</p>
                {next}
            </div>
        </Panel>
    })
}

fn render_deletion(page: &TenantPage) -> AnyView {
    let text = &messages().tenants;
    let action =
        routes::tenants::settings(&page.row.tenant.name, &TenantChangeForm::default()).to_string();
    let keep = page.administers_host.then(|| {
        view! {
            <label class="check">
                <input type="checkbox" name="keepZnodes" value="yes" />
                {text.keep_znodes}
            </label>
        }
    });
    erased(view! {
        <Panel id="delete" title=text.delete>
            <form class="body stack tight" method="get" action=action>
                <input type="hidden" name="change" value="delete" />
                <p>{text.delete_hint}</p>
                {keep}
                <div class="row">
                    <button class="btn">{text.review_deletion}</button>
                </div>
            </form>
        </Panel>
    })
}
