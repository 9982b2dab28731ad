//! What is known about a finding's cause, and the file for a ticket.

use menagerie_model::{
    Timestamp,
    actions::{ActionKind, remedy},
    ensemble::{
        explanation::{self, ClueSource},
        finding::Finding,
    },
    error::AppError,
};
use menagerie_view::ensemble::report::Report;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Time, language::messages};

/// The cause of a finding, its evidence, and what the caller can do.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", default)]
#[schema(
    example = json!({
        "cause": "disk_full",
        "evidence": [{
            "member": 3,
            "source": "log",
            "at": "2026-11-25T14:02:17Z",
            "text": "java.io.IOException: No space left on device"
        }],
        "consequences": ["Voter 3 is down: zk-orders-2 keeps crashing."],
        "causeUnknown": null,
        "remedies": [{
            "label": "Expand volumes",
            "action": "expand_volumes",
            "member": null,
            "command": null
        }]
    })
)]
pub struct Diagnosis {
    /// A stable identifier of the fault that the evidence shows, such as `disk_full`. Null if the
    /// finding names none.
    pub cause: Option<String>,
    pub evidence: Vec<Clue>,
    /// The findings that follow from this one, and aren't listed beside it.
    pub consequences: Vec<String>,
    /// If the cause was searched for in vain, what has been ruled out and what couldn't be read.
    pub cause_unknown: Option<String>,
    /// What the caller can do now, best first.
    pub remedies: Vec<Remedy>,
}

impl Diagnosis {
    pub(crate) fn new(finding: &Finding, diagnosis: &remedy::Diagnosis, now: Timestamp) -> Self {
        let text = &messages().finding;
        let explanation = &diagnosis.explanation;
        Self {
            cause: finding.fault().map(|fault| fault.key().into()),
            evidence: explanation.clues.iter().map(Clue::from).collect(),
            consequences: explanation
                .consequences
                .iter()
                .map(|finding| (text.fact)(finding, now))
                .collect(),
            cause_unknown: text.unknown_cause(explanation),
            remedies: diagnosis.remedies.iter().map(Remedy::from).collect(),
        }
    }
}

/// One piece of evidence.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "member": 3,
        "source": "log",
        "at": "2026-11-25T14:02:17Z",
        "text": "java.io.IOException: No space left on device"
    })
)]
pub struct Clue {
    /// The member's `myid`.
    pub member: u16,
    /// `log`, `event`, `pod`, `file`, `poll`, `comparison`, `znode` or `client`.
    #[schema(value_type = String)]
    pub source: ClueSource,
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// Null for a log line, a path or a client that the caller may not read.
    pub text: Option<String>,
}

impl From<&explanation::Clue> for Clue {
    fn from(clue: &explanation::Clue) -> Self {
        let text = if clue.text.is_empty() { None } else { Some(clue.text.clone()) };
        Self { member: clue.myid, source: clue.source, at: clue.at.into(), text }
    }
}

/// An action that can be planned now, a command to run, or a page of the console.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "label": "Replace member 3",
        "action": "replace",
        "member": 3,
        "command": null
    })
)]
pub struct Remedy {
    pub label: String,
    /// As in the ensemble's `actions`.
    #[schema(value_type = Option<String>)]
    pub action: Option<ActionKind>,
    /// The `myid` of the member, if the action is for one.
    pub member: Option<u16>,
    /// Lines for a POSIX shell.
    pub command: Option<String>,
}

impl From<&remedy::Remedy> for Remedy {
    fn from(remedy: &remedy::Remedy) -> Self {
        use menagerie_model::actions::remedy::Remedy::{Command, ReplaceMember, RestartMember};
        Self {
            label: (messages().finding.remedy)(remedy),
            action: remedy.action(),
            member: if let RestartMember(myid) | ReplaceMember(myid) = remedy {
                Some(*myid)
            } else {
                None
            },
            command: if let Command(_, lines) = remedy { Some(lines.clone()) } else { None },
        }
    }
}

/// Renders a report as plain text.
pub fn report_text(Report { summary, objects, logs }: Report) -> String {
    let text = &messages().finding;
    let (status, now) = (&summary.status, summary.now);
    let verdict = (messages().verdict)(status, now);
    let about = [
        format!("Written by Menagerie {} at {}", env!("CARGO_PKG_VERSION"), now.rfc3339()),
        format!(
            "Driver: {}, image: {}",
            status.driver.into_str(),
            status.image.as_deref().unwrap_or("unknown")
        ),
        verdict.headline,
        verdict.detail,
    ];
    let findings =
        status.findings.iter().zip(&summary.diagnoses).flat_map(|(finding, diagnosis)| {
            let below = std::iter::once(text.advice_for(finding, &diagnosis.remedies))
                .chain(text.details(&diagnosis.explanation, now));
            std::iter::once((text.fact)(finding, now))
                .chain(below.map(|line| format!("    {line}")))
        });
    let members =
        status.members.iter().map(|member| json_line(&crate::Member::from(member.clone())));
    let operations =
        summary.operations.iter().map(|row| json_line(&crate::OperationRow::from(row.clone())));
    let events = status.events.iter().map(|event| {
        format!("{} {} {}: {}", event.at.rfc3339(), event.object, event.reason, event.message)
    });
    let part = |title: String, content: Result<String, AppError>| {
        section(&title, [content.unwrap_or_else(|error| format!("Left out: {error}"))])
    };
    let sections = [
        section(&status.name.to_string(), about),
        section("Findings", findings),
        section("Members", members),
        section("Operations", operations),
        section("Events", events),
    ];
    let objects = objects.into_iter().map(|(title, yaml)| part(title, yaml));
    let logs = logs.into_iter().map(|(pod, log)| part(format!("Log of {pod}"), log));
    sections.into_iter().chain(objects).chain(logs).collect()
}

fn section(title: &str, lines: impl IntoIterator<Item = String>) -> String {
    let lines: Vec<String> = lines.into_iter().collect();
    let body = if lines.is_empty() { "None".to_owned() } else { lines.join("\n") };
    format!("===== {title} =====\n{}\n\n", body.trim_end())
}

fn json_line(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_default()
}
