//! A package's validation report: its errors by file, its contents, and what it would replace.

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    EnsembleName,
    opensaola::{PackageCheck, PackageError, PreviousPackage},
};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Note, Panel, Shape},
};

#[component]
pub fn Report(check: PackageCheck) -> impl IntoView {
    let text = &messages().publish;
    let note = if check.errors.is_empty() {
        view! { <Note shape=Shape::Ok title=(text.valid)(&check) detail=text.valid_detail /> }
    } else {
        view! {
            <Note
                shape=Shape::Down
                title=(text.invalid)(check.errors.len())
                detail=text.invalid_detail
            />
        }
    };
    let errors =
        (!check.errors.is_empty()).then(|| view! { <ErrorTable errors=check.errors.clone() /> });
    let details = (!check.name.is_empty()).then(|| view! { <Details check /> });
    view! {
        <Panel id="found" title=text.result>
            <div class="body">{note}</div>
            {errors}
            {details}
        </Panel>
    }
}

#[component]
fn ErrorTable(errors: Vec<PackageError>) -> impl IntoView {
    let text = &messages().publish;
    view! {
        <div class="scroll" tabindex="0" role="group" aria-label=text.errors>
            <table class="tbl">
                <caption class="vh">{text.errors}</caption>
                <thead>
                    <tr>
                        <th scope="col">{text.file_column}</th>
                        <th scope="col">{text.error_column}</th>
                    </tr>
                </thead>
                <tbody>{errors.into_iter().map(error_row).collect_view()}</tbody>
            </table>
        </div>
    }
}

fn error_row(error: PackageError) -> impl IntoView {
    let text = &messages().publish;
    let file = if error.file.is_empty() { text.archive.to_owned() } else { error.file };
    view! {
        <tr>
            <th scope="row" class="mono">
                {file}
            </th>
            <td>{(text.describe_error)(&error.kind)}</td>
        </tr>
    }
}

#[component]
fn Details(check: PackageCheck) -> impl IntoView {
    let text = &messages().publish;
    let definitions = (!check.definitions.is_empty()).then(|| {
        view! {
            <dt>{text.definitions}</dt>
            <dd>
                <span class="mono">{check.definitions.join(", ")}</span>
                " "
                <span class="soft">{text.definitions_detail}</span>
            </dd>
        }
    });
    // An invalid package isn't published, so it replaces nothing.
    let replaces = check.errors.is_empty().then(|| {
        let replaced = match check.replaces {
            Some(replaced) => Either::Left(view! { <ReplacedPackage replaced /> }),
            None => Either::Right(text.replaces_nothing),
        };
        view! {
            <dt>{text.replaces}</dt>
            <dd>{replaced}</dd>
        }
    });
    view! {
        <dl class="kv body">
            <dt>{text.name}</dt>
            <dd class="mono">{check.name}</dd>
            <dt>{text.versions}</dt>
            <dd class="num">{check.app_versions.join(", ")}</dd>
            <dt>{text.size}</dt>
            <dd>{(text.size_text)(check.files, check.packed)}</dd>
            <dt>"SHA-256"</dt>
            <dd class="mono">{check.sha256}</dd>
            <dt>{text.contents}</dt>
            <dd>
                {check
                    .objects
                    .into_iter()
                    .map(|object| view! { <div class="mono small">{object}</div> })
                    .collect_view()}
            </dd>
            {definitions}
            {replaces}
        </dl>
    }
}

#[component]
fn ReplacedPackage(replaced: PreviousPackage) -> impl IntoView {
    let text = &messages().publish;
    let detail = (text.replaces_detail)(replaced.users.len());
    let missing = (!replaced.missing_baselines.is_empty())
        .then(|| view! { <p>{(text.missing_baselines)(&replaced.missing_baselines)}</p> });
    view! {
        <span class="mono">{replaced.name}</span>
        <p class="soft">{detail}</p>
        {missing}
        {replaced.users.into_iter().map(ensemble_link).collect_view()}
    }
}

fn ensemble_link(name: EnsembleName) -> impl IntoView {
    view! {
        <div>
            <a href=routes::ensemble(&name)
                .to_string()>{format!("{}/{}", name.namespace, name.name)}</a>
        </div>
    }
}
