//! Gathers what a ticket about an ensemble needs, as far as the caller may read it.

use futures::{StreamExt, stream};
use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{EnsembleName, Member, error::AppError, kubernetes::object::ObjectRef};
use menagerie_view::ensemble::{logs::LogQuery, manifest::ManifestQuery, report::Report};

use super::EnsembleService;
use crate::{backups::Download, boxed};

/// Each has at most a page of entries. Members that don't serve come first.
const MAX_LOGS: usize = 9;
const MAX_OBJECTS: usize = 40;
const MAX_CONCURRENT_READS: usize = 4;

impl EnsembleService {
    /// Reads each part through the service that shows it, and so with its permission and its masks.
    /// A part that fails says why.
    #[boxed]
    pub async fn report(&self, cx: &RequestContext, name: &EnsembleName) -> Result<Report> {
        let summary = self.get_ensemble_summary(cx, name).await?;
        let status = &summary.status;
        let objects = stream::iter(ObjectRef::all(status).into_iter().take(MAX_OBJECTS))
            .map(|object| self.read_manifest_part(cx, &status.name, object))
            .buffered(MAX_CONCURRENT_READS);
        let mut members: Vec<&Member> =
            status.members.iter().filter(|member| member.facts.is_some()).collect();
        members.sort_by_key(|member| member.state.is_serving());
        let pods: Vec<String> =
            members.into_iter().take(MAX_LOGS).map(|member| member.pod.clone()).collect();
        let logs = stream::iter(pods)
            .map(|pod| self.read_log_part(cx, &status.name, pod))
            .buffered(MAX_CONCURRENT_READS);
        let (objects, logs) = tokio::join!(objects.collect(), logs.collect());
        Ok(Report { summary, objects, logs })
    }

    async fn read_manifest_part(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        object: ObjectRef,
    ) -> (String, Result<String, AppError>) {
        let title = format!("{} {}", object.kind, object.name);
        let manifest = self
            .get_manifest(cx, name, &ManifestQuery { kind: object.kind, object: object.name })
            .await;
        (title, manifest.map(|manifest| manifest.yaml).map_err(|error| error.kind))
    }

    async fn read_log_part(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        pod: String,
    ) -> (String, Result<String, AppError>) {
        let page =
            self.read_logs(cx, name, &LogQuery { pod: pod.clone(), ..LogQuery::default() }).await;
        let text = page.map_err(|error| error.kind).map(|page| {
            let unread = page.unread.iter().map(|(_, error)| format!("# {error}\n"));
            let entries = page
                .entries
                .iter()
                .rev()
                .map(|entry| format!("{} {}\n", entry.at().rfc3339(), entry.text));
            unread.chain(entries).collect()
        });
        (pod, text)
    }
}

/// Makes the file of a report's text, and masks its secrets. Events and termination messages can
/// quote a server's output.
pub fn file(name: &EnsembleName, text: &str) -> Download {
    let text: String =
        text.lines().map(|line| menagerie_zookeeper::log::mask_secrets(line) + "\n").collect();
    Download {
        name: format!("{}-diagnosis.txt", name.name),
        bytes: Some(text.len() as u64),
        content: stream::iter([Ok(text.into())]).boxed(),
    }
}
