//! The ensemble's findings, most severe first, each with advice and remedies. The verdict has the
//! one that explains it.

use leptos::prelude::*;
use menagerie_i18n::ensemble::finding::FindingMessages;
use menagerie_model::Health;
use menagerie_routes as routes;
use menagerie_routes::Runbook;
use menagerie_view::ensemble::page::EnsemblePage;

use super::PageState;
use crate::{
    adaptations::{erased, reactive},
    components::{explanation_list, finding_shape, remedy_buttons, runbook_link},
    i18n::{messages, punctuation},
    ui::{Icon, IconName, Mark, Panel},
};

#[derive(Clone, PartialEq)]
struct Summary {
    /// The number of findings that the panel lists.
    open: usize,
    has_cause: bool,
    accepted: usize,
    /// Why an empty list doesn't mean that all is well.
    caveat: Option<&'static str>,
    /// The URL of the diagnosis file.
    file: String,
}

impl Summary {
    fn new(page: &EnsemblePage, text: &FindingMessages) -> Self {
        let status = &page.status;
        let do_all_serve = status.members.iter().all(|member| member.state.is_serving());
        let has_expected = status.findings.iter().any(|finding| status.is_expected(finding));
        let caveat = if status.health == Health::Unknown {
            Some(text.unknown)
        } else if has_expected && !do_all_serve {
            Some(text.expected)
        } else {
            None
        };
        Self {
            open: page.other_findings().count(),
            has_cause: page.cause().is_some(),
            accepted: status.findings.iter().filter(|finding| page.is_accepted(finding)).count(),
            caveat,
            file: routes::diagnosis_file(&status.name).to_string(),
        }
    }
}

/// The findings. The panel is shown even when empty, so the first finding doesn't shift the layout.
#[component]
pub fn Findings(state: PageState) -> impl IntoView {
    let text = &messages().finding;
    let summary = Memo::new(move |_| state.with(|page| Summary::new(page, text)));
    reactive(move || {
        let Summary { open, has_cause, accepted, caveat, file } = summary.get();
        let end = move || {
            view! {
                <a class="btn s" href=file.clone() download>
                    {text.explanation.download}
                </a>
            }
        };
        let accepted = (accepted > 0).then(|| {
            view! {
                <p class="more">
                    <a href=routes::problems("").to_string()>{(text.accepted)(accepted as u64)}</a>
                </p>
            }
        });
        let rows: Vec<_> = (0..open).map(|index| row(state, index)).collect();
        let (icon, label, note) = match caveat {
            Some(caveat) if open == 0 => (IconName::Info, caveat, String::new()),
            _ if open == 0 && has_cause => (IconName::Check, text.no_others, String::new()),
            _ => (IconName::Check, text.none, (text.open)(open as u64)),
        };
        let empty = (open == 0).then(|| {
            view! {
                <li class="soft">
                    <span>
                        <Icon name=icon />
                    </span>
                    <div>
                        <p>{label}</p>
                    </div>
                </li>
            }
        });
        view! {
            <Panel id="findings" title=if has_cause { text.others } else { text.title } note end>
                <ol class="finds">{rows}{empty}</ol>
                {accepted}
            </Panel>
        }
    })
}

fn row(state: PageState, index: usize) -> AnyView {
    let text = &messages().finding;
    let description = reactive(move || {
        state.with(|page| {
            let (finding, diagnosis) = page.other_findings().nth(index)?;
            let shape = finding_shape(finding);
            let fact = (text.fact)(finding, page.now);
            let advice = text.advice_for(finding, &diagnosis.remedies);
            Some(view! {
                <span data-s=shape.into_str()>
                    <Mark shape />
                </span>
                <div>
                    <h3>{fact}</h3>
                </div>
                <div class="do">
                    <span class="soft">{advice}</span>
                    {punctuation().space}
                    {runbook_link(Runbook::for_finding(finding))}
                    {explanation_list(&diagnosis.explanation, page.now)}
                </div>
            })
        })
    });
    // The evidence changes with every update. The buttons must not, or they would lose the focus.
    let buttons = Memo::new(move |_| {
        state.with(|page| {
            page.other_findings()
                .nth(index)
                .map(|(_, diagnosis)| (page.status.name.clone(), diagnosis.remedies.clone()))
        })
    });
    let buttons = reactive(move || {
        buttons.try_get().flatten().map(|(name, remedies)| remedy_buttons(&name, &remedies))
    });
    erased(view! { <li>{description}{buttons}</li> })
}
