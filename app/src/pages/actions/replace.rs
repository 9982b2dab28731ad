//! The page that replaces a lost member: the choice of member, then the plan. Its data will be
//! deleted, so nothing changes until the user types its pod's name and submits the form.

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    Member, MyId,
    actions::ActionKind,
    plan::{GuardFact, Plan},
};
use menagerie_routes as routes;
use menagerie_view::{
    actions::input::{ReplaceForm, parse_member},
    ensemble::page::EnsembleSummary,
};

use crate::{
    adaptations::reactive,
    components::{PageTitle, PlanForm, blocked_action, plan_page},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_query},
    ui::{Loaded, Panel},
};

#[component]
pub fn Replace() -> impl IntoView {
    let name = use_ensemble_name();
    let query = use_query::<ReplaceForm>();
    let body = move || match parse_member(&query.get().member) {
        Ok(myid) => Either::Left(view! { <ReplacePlan myid /> }),
        Err(_) => Either::Right(view! { <MemberChoice /> }),
    };
    view! {
        <PageTitle text=move || {
            format!("{} {}", (messages().plan.action_title)(ActionKind::Replace), name.get().name)
        } />
        {reactive(body)}
    }
}

#[component]
fn ReplacePlan(myid: MyId) -> impl IntoView {
    let name = use_ensemble_name();
    let plan = server_fns::page_resource(
        move || name.get(),
        move |name| server_fns::plan_replace(name, myid),
    );
    let parts = move |plan: &Plan| {
        let plan_form = PlanForm::new(
            plan,
            routes::replace(&plan.ensemble, Some(myid)),
            vec![("member", myid.to_string())],
        );
        (plan_form, None)
    };
    plan_page(plan, parts)
}

/// The choice of the member to replace. A serving member can be selected only if the members' data
/// differs.
#[component]
fn MemberChoice() -> impl IntoView {
    let name = use_ensemble_name();
    let page = server_fns::page_resource(move || name.get(), server_fns::get_ensemble_summary);
    view! {
        <Loaded
            resource=page
            now=|page: &EnsembleSummary| Some(page.now)
            view=|page| view! { <Members page /> }
        />
    }
}

#[component]
fn Members(page: EnsembleSummary) -> impl IntoView {
    let text = &messages().replace;
    let plan_text = &messages().plan;
    // Other blockers depend on the member, so its plan reports them.
    let blocker = page.blocker(ActionKind::Replace).cloned();
    let status = page.status;
    let name = status.name.clone();
    if let Some(fact) =
        blocker.filter(|fact| fact.is_permanent() || matches!(fact, GuardFact::NotGranted { .. }))
    {
        return blocked_action(&name, ActionKind::Replace, &fact, None);
    }
    let data_differs = status.has_data_difference();
    if !data_differs && status.members.iter().all(|member| member.state.is_serving()) {
        let fact = GuardFact::AllVotersServe {
            serving: status.quorum.serving,
            voters: status.quorum.voters,
        };
        return blocked_action(&name, ActionKind::Replace, &fact, None);
    }
    let is_lost = |member: &&Member| !member.state.is_serving() && !status.is_scaled_away(member);
    let suggested =
        status.members.iter().find(is_lost).map(|member| member.myid).or(status.outlier());
    let card = |member: Member| {
        view! {
            <MemberOption
                is_selectable=data_differs || !member.state.is_serving()
                is_selected=suggested == Some(member.myid)
                member
            />
        }
    };
    let cards = status.members.into_iter().map(card).collect_view();
    view! {
        <h2 class="page-title">{(plan_text.action_title)(ActionKind::Replace)}</h2>
        <Panel id="members" title=text.choose note=text.choose_note>
            <form class="body stack" method="get" action=routes::replace(&name, None).to_string()>
                <fieldset>
                    <legend class="vh">{text.choose}</legend>
                    <div class="pick">{cards}</div>
                </fieldset>
                <div class="row">
                    <button class="btn primary">{plan_text.review}</button>
                    <a class="btn plain" data-key="Escape" href=routes::ensemble(&name).to_string()>
                        {plan_text.cancel}
                    </a>
                </div>
            </form>
        </Panel>
    }
    .into_any()
}

#[component]
fn MemberOption(member: Member, is_selectable: bool, is_selected: bool) -> impl IntoView {
    let detail = (messages().replace.member)(&member);
    view! {
        <label>
            <b>
                <input
                    type="radio"
                    name="member"
                    value=member.myid.to_string()
                    required=""
                    disabled=!is_selectable
                    checked=is_selected
                />
                {format!("{} · {}", member.myid, member.pod)}
            </b>
            <span class="soft small">{detail}</span>
        </label>
    }
}
