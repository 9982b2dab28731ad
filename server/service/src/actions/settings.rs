//! Reads an ensemble's settings on demand, validates changes field by field, and plans and requests
//! them.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{LiveSettings, WriteError};
use menagerie_model::{
    EnsembleName, Permission, Verb,
    actions::{
        ActionKind,
        intent::Intent,
        settings::{SettingValues, SettingsObject, SettingsSource},
    },
    error::AppError,
};
use menagerie_view::actions::{
    pages::ConfigurePage,
    settings::{CurrentSetting, form::ConfigureForm},
};

use super::ActionService;
use crate::boxed;

/// The settings that a form changes.
struct Current {
    source: SettingsSource,
    /// The object or release that holds them.
    title: String,
    values: SettingValues,
}

impl ActionService {
    /// Reads the current settings. The page is empty if Menagerie doesn't change them for this kind
    /// of ensemble.
    #[boxed]
    pub async fn get_settings(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<ConfigurePage> {
        cx.authorize(Verb::View, name)?;
        self.settings_page(name, ConfigureForm::default()).await.map(|(page, _)| page)
    }

    /// Loads the form. With `review=yes`, adds its errors or its plan. If the settings cannot be
    /// changed, adds a blocked plan that says why.
    #[boxed]
    pub async fn get_configure(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        form: ConfigureForm,
    ) -> Result<ConfigurePage> {
        cx.authorize(Verb::Configure, name)?;
        let (mut page, current) = self.settings_page(name, form).await?;
        let later = page.form.later;
        match current {
            None => {
                page.plan = Some(
                    self.plan(cx, name, &Intent::Configure { changes: Vec::new(), later }).await?,
                )
            }
            Some(_) if !page.form.review => {
                page.blocked_by = self.form_blocker(name, ActionKind::Configure)
            }
            Some(current) => match page.form.changes(current.source, &current.values) {
                Ok(changes) => {
                    page.plan =
                        Some(self.plan(cx, name, &Intent::Configure { changes, later }).await?)
                }
                Err(errors) => page.errors = errors,
            },
        }
        Ok(page)
    }

    pub(super) async fn configure_intent(
        &self,
        name: &EnsembleName,
        form: &ConfigureForm,
    ) -> Result<Intent> {
        let later = form.later;
        let Some(current) = self.current_settings(name).await? else {
            return Ok(Intent::Configure { changes: Vec::new(), later });
        };
        let changes = form.changes(current.source, &current.values)?;
        Ok(Intent::Configure { changes, later })
    }

    async fn settings_page(
        &self,
        name: &EnsembleName,
        form: ConfigureForm,
    ) -> Result<(ConfigurePage, Option<Current>)> {
        let current = self.current_settings(name).await?;
        let page = ConfigurePage {
            ensemble: name.clone(),
            object: current.as_ref().map(|current| current.title.clone()),
            settings: current
                .as_ref()
                .map(|current| CurrentSetting::all(current.source, &current.values))
                .unwrap_or_default(),
            form,
            errors: Vec::new(),
            plan: None,
            blocked_by: None,
            read_at: self.clock.now(),
        };
        Ok((page, current))
    }

    /// Returns `None` if Menagerie can neither change the settings nor hand out values for them.
    async fn current_settings(&self, name: &EnsembleName) -> Result<Option<Current>> {
        let status = self.lookup.status_of(name)?;
        if let Some(object) = SettingsObject::for_ensemble(&status, &self.state.stateful_set(name))
        {
            let values = self.read_settings(name, &object).await?.values;
            return Ok(Some(Current { source: object.source, title: object.title(), values }));
        }
        let (Some(Ok(inputs)), Some(deployer)) =
            (self.deployed_inputs(name, &[]).await?, &status.deployer)
        else {
            return Ok(None);
        };
        Ok(Some(Current {
            source: SettingsSource::Deployer,
            title: deployer.to_string(),
            values: inputs.running.values,
        }))
    }

    async fn read_settings(
        &self,
        name: &EnsembleName,
        object: &SettingsObject,
    ) -> Result<LiveSettings> {
        let message = format!("could not read the settings of {name} in {}", object.title());
        match self.lookup.cluster(&name.cluster)?.settings(&name.namespace, object).await {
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

/// Returns the Kubernetes permission needed to read the settings.
fn read_permission(source: SettingsSource) -> Permission {
    match source {
        SettingsSource::ConfigMap | SettingsSource::Deployer => {
            Permission::new("get", "", "configmaps")
        }
        SettingsSource::Pravega => {
            Permission::new("get", "zookeeper.pravega.io", "zookeeperclusters")
        }
        SettingsSource::OpenSaola => Permission::new("get", "middleware.cn", "middlewares"),
    }
}
