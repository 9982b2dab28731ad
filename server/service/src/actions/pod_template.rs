//! Reads an ensemble's pod template on demand, validates changes field by field, and plans and
//! requests them.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{LivePodTemplate, WriteError};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Permission, Verb,
    actions::{
        ActionKind,
        intent::Intent,
        pod_template::{PodChange, PodObject, PodTemplateSource},
    },
    error::AppError,
};
use menagerie_view::actions::{
    pages::PodTemplatePage,
    pod_template::{CurrentPodField, CurrentVolume, form::PodForm},
};

use super::ActionService;
use crate::boxed;

impl ActionService {
    /// Reads the current pod template. The page is empty if Menagerie doesn't change it for this
    /// kind of ensemble.
    #[boxed]
    pub async fn read_pod_template(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<PodTemplatePage> {
        cx.authorize(Verb::View, name)?;
        self.pod_template_page(name, PodForm::default()).await.map(|(page, _)| page)
    }

    /// Loads the form. With `review=yes`, adds its errors or its plan. If the template cannot be
    /// changed, adds a blocked plan that says why.
    #[boxed]
    pub async fn get_pod_template(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        form: PodForm,
    ) -> Result<PodTemplatePage> {
        cx.authorize(Verb::Configure, name)?;
        let (mut page, current) = self.pod_template_page(name, form).await?;
        match current {
            None => {
                page.plan =
                    Some(self.plan(cx, name, &Intent::PodTemplate { changes: Vec::new() }).await?)
            }
            Some(_) if !page.form.review => {
                page.blocked_by = self.form_blocker(name, ActionKind::PodTemplate)
            }
            Some((object, live)) => {
                match page.form.changes(object.source, &live.values, &live.unsupported) {
                    Ok(changes) => {
                        page.plan =
                            Some(self.plan(cx, name, &Intent::PodTemplate { changes }).await?)
                    }
                    Err(errors) => page.errors = errors,
                }
            }
        }
        Ok(page)
    }

    pub(super) async fn pod_template_changes(
        &self,
        name: &EnsembleName,
        form: &PodForm,
    ) -> Result<Vec<PodChange>> {
        let Some((object, _)) = self.pod_object(name)? else { return Ok(Vec::new()) };
        let live = self.fetch_pod_template(name, &object).await?;
        Ok(form.changes(object.source, &live.values, &live.unsupported)?)
    }

    async fn pod_template_page(
        &self,
        name: &EnsembleName,
        form: PodForm,
    ) -> Result<(PodTemplatePage, Option<(PodObject, LivePodTemplate)>)> {
        let mut page = PodTemplatePage {
            ensemble: name.clone(),
            object: None,
            fields: Vec::new(),
            volume: CurrentVolume::default(),
            form,
            errors: Vec::new(),
            plan: None,
            blocked_by: None,
            read_at: self.clock.now(),
        };
        let Some((object, volume)) = self.pod_object(name)? else { return Ok((page, None)) };
        let live = self.fetch_pod_template(name, &object).await?;
        page.fields = CurrentPodField::all(object.source, &live.values, &live.unsupported);
        page.object = Some(object.clone());
        page.volume = volume;
        Ok((page, Some((object, live))))
    }

    fn pod_object(&self, name: &EnsembleName) -> Result<Option<(PodObject, CurrentVolume)>> {
        let (status, observed) = self.lookup.ensemble_state(name)?;
        let set = observed.stateful_set.as_deref().unwrap_or(&name.name);
        Ok(PodObject::for_ensemble(&status, set, observed.size.as_ref())
            .map(|object| (object, common_volume(&status))))
    }

    async fn fetch_pod_template(
        &self,
        name: &EnsembleName,
        object: &PodObject,
    ) -> Result<LivePodTemplate> {
        let message = format!("could not read the pod template of {name} in {}", object.title());
        match self.lookup.cluster(&name.cluster)?.pod_template(&name.namespace, object).await {
            Ok(Some(live)) => Ok(live),
            Ok(None) | Err(WriteError::NotFound { .. }) => {
                Err(Error::new(AppError::NoObject { object: object.title() }, message))
            }
            Err(error @ WriteError::Refused { .. }) => Err(Error::new(
                AppError::ServerForbidden { permission: read_permission(object.source) },
                message,
            )
            .with_source(error)),
            Err(error) => Err(Error::new(
                AppError::ClusterUnreachable { cluster: name.cluster.clone() },
                message,
            )
            .with_source(error)),
        }
    }
}

/// Returns the size and storage class, where all volumes agree on them.
fn common_volume(status: &EnsembleStatus) -> CurrentVolume {
    let volumes = status.members.iter().filter_map(|member| member.volume.as_ref());
    CurrentVolume {
        size: common_value(volumes.clone().map(|volume| volume.size.as_ref())),
        storage_class: common_value(volumes.map(|volume| volume.storage_class.as_ref())),
    }
}

fn common_value<'a>(mut values: impl Iterator<Item = Option<&'a String>>) -> Option<String> {
    let first = values.next()?;
    if values.all(|other| other == first) { first.cloned() } else { None }
}

/// Returns the Kubernetes permission needed to read the template.
fn read_permission(source: PodTemplateSource) -> Permission {
    match source {
        PodTemplateSource::StatefulSet => Permission::new("get", "apps", "statefulsets"),
        PodTemplateSource::Pravega => {
            Permission::new("get", "zookeeper.pravega.io", "zookeeperclusters")
        }
        PodTemplateSource::OpenSaola => Permission::new("get", "middleware.cn", "middlewares"),
        PodTemplateSource::Stackable => {
            Permission::new("get", "zookeeper.stackable.tech", "zookeeperclusters")
        }
    }
}
