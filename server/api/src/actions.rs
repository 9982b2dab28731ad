//! The endpoints that create an ensemble, or act on one.
//!
//! Each returns the plan with `dryRun=true`, and otherwise starts an operation or files a change
//! request.

pub(crate) mod change_options;
pub(crate) mod pod_template;
pub(crate) mod security;
pub(crate) mod settings;

use axum::{
    Json,
    http::HeaderMap,
    response::{IntoResponse, Response},
};
use menagerie_core::error::Error;
use menagerie_model::{
    actions::{expand_volumes::VolumePurpose, intent::Intent, restart::RestartBy},
    error::AppError,
};
use menagerie_view::actions::{
    expand_volumes::ExpandForm, input::ActionInput, restore::RestorePointForm,
};
use menagerie_wire::{
    ChangePodTemplate, ChangeSecurity, Configure, Confirm, Delete, ExpandVolumes, NewEnsemble,
    Operation, Plan, Recover, ReplaceMember, Restart, RestoreTo, ScaleTo, UpgradeTo,
};

use super::{
    actions::change_options::{ChangeParams, check_if_match},
    extract::{ApiJson, ApiQuery},
    requests::respond_submitted,
};
use crate::{
    caller::{Caller, EnsemblePath},
    problem::ApiError,
    route::{Endpoint, route},
};

/// Creates an ensemble.
#[utoipa::path(
    post,
    path = "/ensembles",
    tag = "ensembles",
    operation_id = "createEnsemble",
    params(ChangeParams),
    request_body = NewEnsemble,
    responses(
        (status = 200, body = Plan, description = "The plan, with `dryRun=true`."),
        (status = 202, body = Operation)
    )
)]
pub(super) async fn create(
    Caller(services, cx): Caller,
    ApiQuery(params): ApiQuery<ChangeParams>,
    ApiJson(request): ApiJson<NewEnsemble>,
) -> Result<Response, ApiError> {
    let form = request.to_form();
    let cx = params.apply(cx)?;
    if params.dry_run {
        return Ok(
            Json(Plan::from(services.actions().plan_creation(&cx, &form).await?)).into_response()
        );
    }
    let submitted = services
        .operations()
        .request_create(&cx, &form, &request.reason, request.plan.as_deref())
        .await?;
    respond_submitted(&services, &cx, submitted).await
}

/// Declares the endpoint of each action on an existing ensemble: its last path segment, its
/// operation ID, its body and its input.
macro_rules! actions {
    ($(
        $(#[doc = $doc:tt])+
        $handler:ident($segment:tt, $id:tt, $body:ident: $Body:ident) => $input:expr;
    )*) => {
        $(
            $(#[doc = $doc])+
            #[utoipa::path(
                post,
                path = concat!("/ensembles/{cluster}/{namespace}/{name}/", $segment),
                tag = "ensembles",
                operation_id = $id,
                params(
                    EnsemblePath,
                    ChangeParams,
                    (
                        "If-Match" = Option<String>,
                        Header,
                        nullable = false,
                        description = "An ensemble's `ETag`."
                    )
                ),
                request_body = $Body,
                responses(
                    (status = 200, body = Plan, description = "The plan, with `dryRun=true`."),
                    (status = 202, body = Operation)
                )
            )]
            async fn $handler(
                caller: Caller,
                path: EnsemblePath,
                ApiQuery(params): ApiQuery<ChangeParams>,
                headers: HeaderMap,
                ApiJson($body): ApiJson<$Body>,
            ) -> Result<Response, ApiError> {
                let input = ActionInput::from($input);
                let confirm = Confirm { reason: $body.reason, plan: $body.plan };
                plan_or_start(caller, path, params, &headers, input, confirm).await
            }
        )*

        pub(super) fn endpoints() -> Vec<Endpoint> {
            use crate::actions;
            vec![route!(actions::create), $(route!(actions::$handler)),*]
        }
    };
}

actions! {
    /// Changes the number of voters, and keeps the quorum in every step.
    scale("scale", "scaleEnsemble", body: ScaleTo) => Intent::scale(body.members, body.observers);

    /// Restarts one member or all: through Menagerie, with the leader last, or through the
    /// ensemble's operator or controller.
    restart("restart", "restartEnsemble", body: Restart) => restart_intent(&body)?;

    /// Deletes the object that defines the ensemble, and with it the members. Volumes are deleted
    /// only on request.
    delete("delete", "deleteEnsemble", body: Delete) => Intent::Delete { volumes: body.volumes };

    /// Changes ZooKeeper's version, one member at a time.
    upgrade("upgrade", "upgradeEnsemble", body: UpgradeTo) =>
        Intent::Upgrade { version: body.version, image: String::new() };

    /// Repairs an ensemble after a failed change. Restores the configuration of its healthy members
    /// and replaces only pods that aren't serving.
    repair("repair", "repairEnsemble", body: Confirm) => Intent::Repair;

    /// Replaces a permanently lost member. Its remaining objects are deleted, and the new member
    /// syncs from the others.
    replace("replace", "replaceMember", body: ReplaceMember) =>
        Intent::Replace { myid: body.member };

    /// Expands the members' volumes while they are in use, and brings back members whose disks were
    /// full.
    expand_volumes("expand-volumes", "expandVolumes", body: ExpandVolumes) => expand_form(&body);

    /// Replaces all data of one of Menagerie's own ensembles with that of an exact backup, or of a
    /// time in its shipped logs.
    ///
    /// The present data is saved first. The caller must also administer the source.
    restore("restore", "restoreEnsemble", body: RestoreTo) =>
        RestorePointForm {
            source: body.source,
            time: body.time,
            backup: body.backup,
            review: false,
        };

    /// Rebuilds one of Menagerie's own ensembles that has lost its quorum for good, from the most
    /// recent volume or exact backup.
    recover("recover", "recoverEnsemble", body: Recover) => Intent::Recover { lost: body.lost };

    /// Changes TLS, SASL users or passwords, in rounds of restarts that keep the quorum.
    change_security("security", "changeSecurity", body: ChangeSecurity) => body.to_form();

    /// Makes a plain or Helm-made StatefulSet one of Menagerie's own by rolling restarts, or
    /// continues an interrupted adoption.
    adopt("adopt", "adoptEnsemble", body: Confirm) => Intent::Adopt;

    /// Takes an unfinished adoption back: restores the original pod template, and restarts the
    /// members that were converted.
    undo_adoption("undo-adoption", "undoAdoption", body: Confirm) => Intent::UndoAdoption;

    /// Stops all members and keeps their volumes. The ensemble serves no clients until it is
    /// started again.
    stop("stop", "stopEnsemble", body: Confirm) => Intent::Stop;

    /// Starts a stopped ensemble with its previous number of members.
    start("start", "startEnsemble", body: Confirm) => Intent::Start;

    /// Changes settings and restarts the members one at a time to apply them.
    configure("configure", "configureEnsemble", body: Configure) => settings::to_form(&body)?;

    /// Changes the pod template and replaces every pod: one at a time with the leader last, or
    /// through the ensemble's operator.
    change_pod_template("pod-template", "changePodTemplate", body: ChangePodTemplate) =>
        pod_template::to_form(&body)?;
}

fn expand_form(body: &ExpandVolumes) -> ExpandForm {
    let purpose = if body.log { VolumePurpose::Log } else { VolumePurpose::Data };
    ExpandForm::for_review(purpose, &body.storage)
}

fn restart_intent(body: &Restart) -> Result<Intent, Error> {
    let by = RestartBy::from(body.by);
    if body.member.is_some() && by != RestartBy::Menagerie {
        let reason = "Only the method `panel` can restart a single member.".into();
        return Err(Error::new(
            AppError::BadParameter { name: "member".into(), reason },
            "could not accept a restart",
        ));
    }
    Ok(Intent::restart(by, body.member))
}

async fn plan_or_start(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    params: ChangeParams,
    headers: &HeaderMap,
    input: ActionInput,
    confirm: Confirm,
) -> Result<Response, ApiError> {
    check_if_match(&services, &cx, &name, headers).await?;
    let cx = params.apply(cx)?;
    if params.dry_run {
        return Ok(Json(Plan::from(services.actions().plan_input(&cx, &name, input).await?))
            .into_response());
    }
    let submitted = services
        .operations()
        .request(&cx, &name, input, &confirm.reason, confirm.plan.as_deref())
        .await?;
    respond_submitted(&services, &cx, submitted).await
}
