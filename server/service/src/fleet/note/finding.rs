//! Lists and accepts findings across the fleet. An acceptance is audited, and has a reason and an
//! expiry date.

use std::collections::HashMap;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Verb,
    access::Scope,
    audit::AuditAction,
    ensemble::{
        data_loss::{self, DataLoss},
        finding::{Finding, acceptance::Acceptance},
    },
    error::AppError,
    timestamp::DAY,
};
use menagerie_store::AuditIntent;
use menagerie_view::fleet::findings::{AcceptForm, FleetFindings};
use serde_json::json;

use crate::{
    access::validate::days,
    boxed,
    fleet::{FleetService, covers},
    input::validate_reason,
};

impl FleetService {
    /// Lists the findings of the ensembles visible to the caller.
    pub fn list_findings(&self, cx: &RequestContext) -> FleetFindings {
        self.select_findings(cx, &cx.rights().scopes(Verb::View), |_, _| true)
    }

    /// Lists the findings within `scopes`, which the caller must be allowed to view.
    pub(crate) fn select_findings(
        &self,
        cx: &RequestContext,
        scopes: &[Scope],
        include: impl Fn(&EnsembleName, &Finding) -> bool,
    ) -> FleetFindings {
        let rights = cx.rights();
        let now = self.clock.now();
        let statuses = self.visible_statuses(scopes);
        let accepted = self.notes.accepted.borrow().clone();
        let mut by_ensemble: HashMap<&EnsembleName, Vec<&Acceptance>> = HashMap::new();
        for acceptance in accepted.iter() {
            by_ensemble.entry(&acceptance.ensemble).or_default().push(acceptance);
        }
        let is_open = |name: &EnsembleName, finding: &Finding| {
            include(name, finding)
                && !by_ensemble
                    .get(name)
                    .into_iter()
                    .flatten()
                    .any(|accepted| accepted.covers(name, finding, now))
        };
        let may_accept = |name: &EnsembleName| rights.may(Verb::Configure, name);
        let mut groups = super::finding_groups::group_by_kind(&statuses, is_open, may_accept);
        for row in groups.iter_mut().flat_map(|group| &mut group.rows) {
            row.remedies = self.actions.remedies(&rights, &row.ensemble, &row.finding);
        }
        let visible = accepted
            .iter()
            .filter(|accepted| accepted.until > now && covers(scopes, &accepted.ensemble));
        let accepted =
            visible.map(|accepted| (accepted.clone(), may_accept(&accepted.ensemble))).collect();
        FleetFindings { groups, accepted }
    }

    /// Returns an ensemble's unexpired acceptances.
    pub(crate) fn accepted_findings(&self, name: &EnsembleName) -> Vec<Acceptance> {
        let now = self.clock.now();
        self.notes
            .accepted
            .borrow()
            .iter()
            .filter(|accepted| accepted.until > now && accepted.ensemble == *name)
            .cloned()
            .collect()
    }

    /// Accepts one of an ensemble's current findings: a loss of data for good, any other for a time.
    #[boxed]
    pub async fn accept_finding(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        form: &AcceptForm,
    ) -> Result<()> {
        cx.authorize(Verb::Configure, name)?;
        let status = self.lookup.status_of(name)?;
        if let Some(loss) = status.data_loss().filter(|_| form.kind == data_loss::KIND) {
            return self.accept_loss(cx, &status, loss, &form.reason).await;
        }
        let is_acceptable = status
            .findings
            .iter()
            .any(|finding| finding.kind() == form.kind && finding.can_be_accepted());
        if !is_acceptable {
            return Err(unknown_finding(
                &form.kind,
                "This ensemble has no such finding that can be accepted.",
            ));
        }
        let reason = validate_reason(&form.reason)?;
        let days = days(&form.days)?;
        let now = self.clock.now();
        let until = now.plus_ms(i64::from(days) * DAY);
        let accepted = Acceptance {
            ensemble: name.clone(),
            kind: form.kind.clone(),
            reason: reason.to_owned(),
            by: cx.actor.clone(),
            until,
        };
        let after = json!({ "finding": form.kind, "until": until.rfc3339() });
        let intent = AuditIntent::new(cx, AuditAction::AcceptFinding, now)
            .with_ensemble(name)
            .with_reason(reason)
            .with_change(None, Some(after));
        self.store.accept_finding(&accepted, &intent).await?;
        self.refresh_after_commit().await;
        Ok(())
    }

    async fn accept_loss(
        &self,
        cx: &RequestContext,
        status: &EnsembleStatus,
        loss: &DataLoss,
        reason: &str,
    ) -> Result<()> {
        let now = self.clock.now();
        let after = json!({
            "finding": data_loss::KIND,
            "noticedAt": loss.after.at.rfc3339(),
            "znodesBefore": loss.before.znodes,
            "znodesAfter": loss.after.znodes,
        });
        let intent = AuditIntent::new(cx, AuditAction::AcceptFinding, now)
            .with_ensemble(&status.name)
            .with_reason(validate_reason(reason)?)
            .with_change(None, Some(after));
        if !self.store.end_data_loss(&status.uid, loss.after.at, Some(&intent), now).await? {
            return Err(unknown_finding(data_loss::KIND, "It has ended, or isn't recorded yet."));
        }
        self.state.end_loss(status, now);
        Ok(())
    }

    /// Withdraws the acceptance of a finding.
    #[boxed]
    pub async fn reopen_finding(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        kind: &str,
    ) -> Result<()> {
        cx.authorize(Verb::Configure, name)?;
        let before = json!({ "finding": kind });
        let intent = AuditIntent::new(cx, AuditAction::ReopenFinding, self.clock.now())
            .with_ensemble(name)
            .with_change(Some(before), None);
        if !self.store.reopen_finding(name, kind, &intent).await? {
            return Err(unknown_finding(kind, "It was not accepted."));
        }
        self.refresh_after_commit().await;
        Ok(())
    }
}

fn unknown_finding(kind: &str, reason: &str) -> Error {
    let name = "kind".into();
    Error::new(
        AppError::BadParameter { name, reason: reason.into() },
        format!("could not find the finding `{kind}`"),
    )
}
