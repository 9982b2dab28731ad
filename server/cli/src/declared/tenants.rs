//! Declared tenants, and the ensembles that are shared for them.

use menagerie_model::kubernetes::quantity::Quantity;
use menagerie_wire::{
    ChangeSecurity, NewTenant, Operation, ResizeTenant, Sharing, SharingTerms, Tenant,
    TenantChange,
    declared::{DeclaredSharing, DeclaredTenant},
};
use serde::Serialize;

use super::{
    entry::{Context, Difference, EntryError, Outcome, Result},
    none_if,
};
use crate::{
    Failure,
    requests::{Schedule, submit},
    run::ensemble_path,
    tenants::{
        describe_change, ensure_allowed, ensure_done, fetch_sharing, fetch_tenant, full_name,
        needs_logins, new_tenant, refill,
    },
    wait::wait,
};

pub async fn plan_sharing(cx: &Context<'_>, declared: &DeclaredSharing) -> Result<Vec<Difference>> {
    let Some(before) = none_if("no_ensemble", fetch_sharing(cx.client, &declared.ensemble).await)?
    else {
        cx.require_declared(&declared.ensemble)?;
        return Ok(vec![Difference::field("teams", "", declared.teams.join(", "))]);
    };
    let after: Sharing = cx
        .client
        .put(
            &ensemble_path(&declared.ensemble, &["sharing"])?,
            &[("dryRun", "true")],
            &to_terms(declared),
        )
        .await?;
    let changed = fields(before.body.terms.as_ref())
        .into_iter()
        .zip(fields(after.terms.as_ref()))
        .filter(|((_, before), (_, after))| before != after);
    let mut differences: Vec<_> = changed
        .map(|((_, before), (name, after))| Difference::field(name, before, after))
        .collect();
    let was_unshared = before.body.terms.as_ref().is_none_or(|terms| terms.teams.is_empty());
    if !declared.teams.is_empty()
        && before.body.ready_logins == 0
        && (was_unshared || needs_logins(&before.body))
    {
        differences
            .push(Difference::note("The members restart one at a time, to get spare logins."));
    }
    Ok(differences)
}

pub async fn apply_sharing(cx: &Context<'_>, declared: &DeclaredSharing) -> Result<Outcome> {
    let saved = cx
        .client
        .put::<Sharing>(&ensemble_path(&declared.ensemble, &["sharing"])?, &[], &to_terms(declared))
        .await;
    let Some(saved) = none_if("no_ensemble", saved)? else { return Ok(Outcome::Deferred) };
    if !needs_logins(&saved) {
        return Ok(Outcome::Applied);
    }
    let change = ChangeSecurity { reason: cx.reason.to_owned(), ..refill(saved) };
    let path = ensemble_path(&declared.ensemble, &["security"])?;
    match submit::<Operation>(
        cx.client,
        cx.output,
        &path,
        &[],
        &change,
        &Schedule::default(),
        cx.should_wait,
    )
    .await
    {
        Err(Failure::Requested(_)) => Ok(Outcome::Requested),
        Err(Failure::Refused(problem)) if problem.kind == "busy" => Ok(Outcome::Deferred),
        Ok(Some(operation)) if cx.should_wait => {
            Ok(wait(cx.client, cx.output, &operation.body.row.id)
                .await
                .map(|()| Outcome::Applied)?)
        }
        Ok(Some(_)) => Ok(Outcome::Started),
        result => Ok(result.map(|_| Outcome::Applied)?),
    }
}

pub async fn plan(cx: &Context<'_>, declared: &DeclaredTenant) -> Result<Vec<Difference>> {
    let Some(tenant) = none_if("no_ensemble", fetch_tenant(cx.client, &declared.name).await)?
        .map(|reply| reply.body)
    else {
        let mut differences =
            vec![Difference::field("sharedEnsemble", "", &declared.shared_ensemble)];
        if !awaits_sharing(cx, declared).await? {
            let plan: TenantChange = cx
                .client
                .post(&["tenants"], &[("dryRun", "true")], &to_creation(cx, declared)?)
                .await?;
            ensure_allowed(&plan)?;
            differences.extend(describe_change(&plan).into_iter().map(Difference::note));
        }
        return Ok(differences);
    };
    if tenant.shared_ensemble != declared.shared_ensemble {
        return Err(EntryError::new(
            "sharedEnsemble",
            format!("the tenant is on {}, and can't move", tenant.shared_ensemble),
        ));
    }
    if declared.path.as_ref().is_some_and(|path| path.trim_end_matches('/') != tenant.chroot) {
        return Err(EntryError::new(
            "path",
            format!("the tenant's chroot is {}, and can't change", tenant.chroot),
        ));
    }
    if has_quota(&tenant, declared) {
        return Ok(Vec::new());
    }
    let path = ensemble_path(&tenant.ensemble, &["tenant", "resize"])?;
    let plan: TenantChange =
        cx.client.post(&path, &[("dryRun", "true")], &to_resize(cx, declared)).await?;
    ensure_allowed(&plan)?;
    let limits = [
        ("znodes", tenant.quota.znodes.to_string(), plan.quota.znodes.to_string()),
        ("bytes", tenant.quota.bytes, plan.quota.bytes),
    ];
    Ok(limits
        .into_iter()
        .filter(|(_, before, after)| before != after)
        .map(|(name, before, after)| Difference::field(name, before, after))
        .collect())
}

pub async fn apply(cx: &Context<'_>, declared: &DeclaredTenant) -> Result<Outcome> {
    if none_if("no_ensemble", fetch_tenant(cx.client, &declared.name).await)?.is_some() {
        return change(
            cx,
            &ensemble_path(&full_name(&declared.name)?, &["tenant", "resize"])?,
            &to_resize(cx, declared),
        )
        .await;
    }
    if awaits_sharing(cx, declared).await? {
        Ok(Outcome::Deferred)
    } else {
        change(cx, &["tenants"], &to_creation(cx, declared)?).await
    }
}

async fn change(cx: &Context<'_>, path: &[&str], body: &impl Serialize) -> Result<Outcome> {
    match submit::<TenantChange>(
        cx.client,
        cx.output,
        path,
        &[],
        body,
        &Schedule::default(),
        cx.should_wait,
    )
    .await
    {
        Err(Failure::Requested(_)) => Ok(Outcome::Requested),
        Ok(Some(reply)) => Ok(ensure_done(&reply.body).map(|()| Outcome::Applied)?),
        result => Ok(result.map(|_| Outcome::Applied)?),
    }
}

/// Returns whether the files share the tenant's ensemble, and that has yet to take effect.
async fn awaits_sharing(cx: &Context<'_>, declared: &DeclaredTenant) -> Result<bool> {
    let mut shared = cx.files.iter().flat_map(|file| &file.content.shared);
    let Some(shared) = shared.find(|shared| shared.ensemble == declared.shared_ensemble) else {
        return Ok(false);
    };
    Ok(!plan_sharing(cx, shared).await?.is_empty())
}

fn has_quota(tenant: &Tenant, declared: &DeclaredTenant) -> bool {
    let is_same_size =
        |bytes: &String| Quantity::parse(bytes.trim()) == Quantity::parse(&tenant.quota.bytes);
    declared.znodes.is_none_or(|znodes| znodes == tenant.quota.znodes)
        && declared.bytes.as_ref().is_none_or(is_same_size)
}

fn to_creation(cx: &Context<'_>, declared: &DeclaredTenant) -> Result<NewTenant> {
    let DeclaredTenant { name, shared_ensemble, znodes, bytes, path } = declared;
    Ok(new_tenant(name, shared_ensemble, (*znodes, bytes.clone()), path.clone(), cx.reason)?)
}

fn to_resize(cx: &Context<'_>, declared: &DeclaredTenant) -> ResizeTenant {
    ResizeTenant {
        znodes: declared.znodes,
        bytes: declared.bytes.clone(),
        reason: cx.reason.to_owned(),
    }
}

fn to_terms(declared: &DeclaredSharing) -> SharingTerms {
    SharingTerms {
        teams: declared.teams.clone(),
        default_znodes: declared.default_znodes,
        default_bytes: declared.default_bytes.clone(),
        max_znodes: declared.max_znodes,
        max_bytes: declared.max_bytes.clone(),
        spare_logins: declared.spare_logins,
    }
}

fn fields(terms: Option<&SharingTerms>) -> [(&'static str, String); 6] {
    let terms = terms.cloned().unwrap_or_default();
    let text = |number: Option<u64>| number.map(|number| number.to_string()).unwrap_or_default();
    [
        ("teams", terms.teams.join(", ")),
        ("defaultZnodes", text(terms.default_znodes)),
        ("defaultBytes", terms.default_bytes.unwrap_or_default()),
        ("maxZnodes", text(terms.max_znodes)),
        ("maxBytes", terms.max_bytes.unwrap_or_default()),
        ("spareLogins", text(terms.spare_logins.map(Into::into))),
    ]
}
