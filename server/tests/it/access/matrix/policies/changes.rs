//! Each change that a policy governs, with valid input for all of its routes.

use Stage::{Blocked, Broken, Empty, Managed, Running, Stopped, WithZnodes};
use menagerie_model::{access::Verb, self_service::policy::PolicyAction as Action};

/// The state of the ensemble in which only a policy would stop a change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Stage {
    /// It has a backup and no znodes.
    Empty,
    /// It has `/t/a` and `/t/c`. The change with the number `{created}` created the latter.
    WithZnodes,
    Running,
    /// It is marked as created by Menagerie.
    Managed,
    Stopped,
    /// Its member can't start from a new template.
    Broken,
    /// The change needs three members, OpenSaola, expandable volumes or a real start script. Its
    /// plan shows the policy, but submitting it ends with this problem.
    Blocked(&'static str),
}

pub struct Change {
    pub action: Action,
    pub verb: Verb,
    pub stage: Stage,
    /// The page that shows the policy's checks, then its server function.
    pub plans: &'static [&'static str],
    /// URL and fields, without the reason and the fingerprint.
    pub form: (&'static str, &'static str),
    /// URL and body.
    pub rest: Option<(&'static str, &'static str)>,
}

pub const CHANGES: &[Change] = &[
    Change {
        action: Action::Restore,
        verb: Verb::Admin,
        stage: Empty,
        plans: &[],
        form: ("/ensembles/{e}/backups/restore", "into={e}"),
        rest: Some(("/api/v1/ensembles/{e}/restores", r#"{"into":"{e}","reason":"x"}"#)),
    },
    Change {
        action: Action::ZnodeWrite,
        verb: Verb::ZnodeWrite,
        stage: WithZnodes,
        plans: &[],
        form: ("/ensembles/{e}/znodes/create", "path=/t&name=b"),
        rest: Some(("/api/v1/ensembles/{e}/znode/create", r#"{"path":"/t/b","reason":"x"}"#)),
    },
    Change {
        action: Action::ZnodeWrite,
        verb: Verb::ZnodeWrite,
        stage: WithZnodes,
        plans: &[
            "/ensembles/{e}/znodes/write?path=/t/a",
            "/ui/get_znode_change?{n}&deed=write&form[path]=/t/a",
        ],
        form: ("/ensembles/{e}/znodes/write", "path=/t/a&data=new&version=0"),
        rest: Some((
            "/api/v1/ensembles/{e}/znode/write",
            r#"{"path":"/t/a","text":"new","version":0,"reason":"x"}"#,
        )),
    },
    Change {
        action: Action::ZnodeWrite,
        verb: Verb::ZnodeWrite,
        stage: WithZnodes,
        plans: &[],
        form: ("/ensembles/{e}/znodes/acl", "path=/t/a&acl=world:anyone:ra&version=0&lockout=yes"),
        rest: Some((
            "/api/v1/ensembles/{e}/znode/acl",
            r#"{"path":"/t/a","acl":["world:anyone:ra"],"version":0,"reason":"x"}"#,
        )),
    },
    Change {
        action: Action::ZnodeWrite,
        verb: Verb::ZnodeWrite,
        stage: WithZnodes,
        plans: &[],
        form: ("/ensembles/{e}/znodes/quota", "path=/t/a&znodes=5"),
        rest: Some((
            "/api/v1/ensembles/{e}/znode/quota",
            r#"{"path":"/t/a","znodes":5,"reason":"x"}"#,
        )),
    },
    Change {
        action: Action::ZnodeWrite,
        verb: Verb::ZnodeWrite,
        stage: WithZnodes,
        plans: &[],
        form: ("/ensembles/{e}/znodes/copy", "path=/t/a&to=/t/b"),
        rest: Some((
            "/api/v1/ensembles/{e}/znode/copy",
            r#"{"path":"/t/a","to":"/t/b","reason":"x"}"#,
        )),
    },
    Change {
        action: Action::ZnodeWrite,
        verb: Verb::ZnodeWrite,
        stage: WithZnodes,
        plans: &[],
        form: ("/ensembles/{e}/znodes/import", r#"file={"path":"/t/b","text":"new"}"#),
        rest: Some((
            "/api/v1/ensembles/{e}/znode/import",
            r#"{"znodes":[{"path":"/t/b","text":"new"}],"reason":"x"}"#,
        )),
    },
    Change {
        action: Action::ZnodeWrite,
        verb: Verb::ZnodeWrite,
        stage: WithZnodes,
        plans: &[
            "/ensembles/{e}/znodes/compare?path=/t/a&other=/t/c",
            "/ui/compare_znodes?{n}&query[path]=/t/a&query[other]=/t/c",
        ],
        form: ("/ensembles/{e}/znodes/carry", "path=/t/a&other=/t/c&on="),
        rest: None,
    },
    Change {
        action: Action::ZnodeDelete,
        verb: Verb::ZnodeDelete,
        stage: WithZnodes,
        plans: &[],
        form: ("/ensembles/{e}/znodes/move", "path=/t/a&to=/t/b"),
        rest: Some((
            "/api/v1/ensembles/{e}/znode/move",
            r#"{"path":"/t/a","to":"/t/b","reason":"x"}"#,
        )),
    },
    Change {
        action: Action::ZnodeDelete,
        verb: Verb::ZnodeDelete,
        stage: WithZnodes,
        plans: &[
            "/ensembles/{e}/znodes/delete?path=/t/a",
            "/ui/get_znode_change?{n}&deed=delete&form[path]=/t/a",
        ],
        form: ("/ensembles/{e}/znodes/delete", "path=/t/a&version=0"),
        rest: Some(("/api/v1/ensembles/{e}/znode/delete", r#"{"path":"/t/a","reason":"x"}"#)),
    },
    Change {
        action: Action::ZnodeDelete,
        verb: Verb::ZnodeDelete,
        stage: WithZnodes,
        plans: &[],
        form: ("/ensembles/{e}/znodes/clear", "path=/t&batch_size=10&typed=t"),
        rest: Some((
            "/api/v1/ensembles/{e}/znode/clear",
            r#"{"path":"/t","confirm":"t","reason":"x"}"#,
        )),
    },
    Change {
        action: Action::ZnodeDelete,
        verb: Verb::ZnodeDelete,
        stage: WithZnodes,
        plans: &[],
        form: ("/ensembles/{e}/znodes/undo/{created}", ""),
        rest: Some(("/api/v1/ensembles/{e}/znode/undo", r#"{"number":{created}}"#)),
    },
    Change {
        action: Action::Delete,
        verb: Verb::Configure,
        stage: Running,
        plans: &[
            "/objects/{e}/hide",
            "/ui/plan_object?query[cluster]=test&query[namespace]={ns}&query[name]=zk&query[deed]=hide",
        ],
        form: ("/objects/{e}/hide", "typed=zk"),
        rest: Some(("/api/v1/objects/{e}/hide", r#"{"reason":"x"}"#)),
    },
    Change {
        action: Action::Create,
        verb: Verb::Create,
        stage: Running,
        plans: &[
            "/create?cluster=test&namespace={ns}&name=new&members=1&version=3.9.7&review=yes",
            "/ui/get_create?form[cluster]=test&form[namespace]={ns}&form[name]=new&form[members]=1&form[version]=3.9.7&form[review]=yes",
        ],
        form: (
            "/create",
            "cluster=test&namespace={ns}&name=new&members=1&version=3.9.7&review=yes",
        ),
        rest: Some((
            "/api/v1/ensembles",
            r#"{"cluster":"test","namespace":"{ns}","name":"new","members":1,"version":"3.9.7","reason":"x"}"#,
        )),
    },
    Change {
        action: Action::Restart,
        verb: Verb::Restart,
        stage: Running,
        plans: &[
            "/bulk?e={e}&action=restart&review=yes",
            "/ui/get_bulk?query=e%3D{e}%26action%3Drestart%26review%3Dyes",
        ],
        form: ("/bulk", "e={e}&action=restart"),
        rest: Some((
            "/api/v1/bulk-changes",
            r#"{"ensembles":["{e}"],"action":"restart","reason":"x"}"#,
        )),
    },
    Change {
        action: Action::Restart,
        verb: Verb::Restart,
        stage: Running,
        plans: &["/ensembles/{e}/restart", "/ui/get_restart?{n}"],
        form: ("/ensembles/{e}/restart", ""),
        rest: Some(("/api/v1/ensembles/{e}/restart", r#"{"reason":"x"}"#)),
    },
    Change {
        action: Action::Delete,
        verb: Verb::Delete,
        stage: Running,
        plans: &["/ensembles/{e}/delete", "/ui/plan_delete?{n}&volumes=false"],
        form: ("/ensembles/{e}/delete", "typed=zk"),
        rest: Some(("/api/v1/ensembles/{e}/delete", r#"{"reason":"x"}"#)),
    },
    Change {
        action: Action::Repair,
        verb: Verb::Upgrade,
        stage: Broken,
        plans: &["/ensembles/{e}/repair", "/ui/plan_simple_action?{n}&action=repair"],
        form: ("/ensembles/{e}/repair", "typed=zk"),
        rest: Some(("/api/v1/ensembles/{e}/repair", r#"{"reason":"x"}"#)),
    },
    Change {
        action: Action::Scale,
        verb: Verb::Scale,
        stage: Blocked("blocked"),
        plans: &[
            "/ensembles/{e}/expand-volumes?storage=1Gi&review=yes",
            "/ui/get_expand_volumes?{n}&form[storage]=1Gi&form[review]=yes",
        ],
        form: ("/ensembles/{e}/expand-volumes", "storage=1Gi"),
        rest: Some(("/api/v1/ensembles/{e}/expand-volumes", r#"{"storage":"1Gi","reason":"x"}"#)),
    },
    Change {
        action: Action::Configure,
        verb: Verb::Admin,
        stage: Blocked("blocked"),
        plans: &[
            "/ensembles/{e}/security?tls=menagerie&review=yes",
            "/ui/get_security?{n}&form[tls]=menagerie&form[review]=yes",
        ],
        form: ("/ensembles/{e}/security", "tls=menagerie&typed=zk"),
        rest: Some(("/api/v1/ensembles/{e}/security", r#"{"tls":"menagerie","reason":"x"}"#)),
    },
    Change {
        action: Action::Upgrade,
        verb: Verb::Admin,
        stage: Blocked("blocked"),
        plans: &["/ensembles/{e}/adopt", "/ui/plan_simple_action?{n}&action=adopt"],
        form: ("/ensembles/{e}/adopt", "typed=zk"),
        rest: Some(("/api/v1/ensembles/{e}/adopt", r#"{"reason":"x"}"#)),
    },
    Change {
        action: Action::Repair,
        verb: Verb::Upgrade,
        stage: Blocked("blocked"),
        plans: &["/ensembles/{e}/undo-adoption", "/ui/plan_simple_action?{n}&action=undo_adoption"],
        form: ("/ensembles/{e}/undo-adoption", "typed=zk"),
        rest: Some(("/api/v1/ensembles/{e}/undo-adoption", r#"{"reason":"x"}"#)),
    },
    Change {
        action: Action::Restore,
        verb: Verb::Admin,
        stage: Blocked("blocked"),
        plans: &[
            "/ensembles/{e}/restore?time=2027-01-01&review=yes",
            "/ui/get_restore?{n}&form[time]=2027-01-01&form[review]=yes",
        ],
        form: ("/ensembles/{e}/restore", "time=2027-01-01&typed=zk"),
        rest: Some(("/api/v1/ensembles/{e}/restore", r#"{"time":"2027-01-01","reason":"x"}"#)),
    },
    Change {
        action: Action::Replace,
        verb: Verb::Admin,
        stage: Blocked("blocked"),
        plans: &["/ensembles/{e}/recover", "/ui/plan_recover?{n}&query[lost]="],
        form: ("/ensembles/{e}/recover", "typed=zk"),
        rest: Some(("/api/v1/ensembles/{e}/recover", r#"{"reason":"x"}"#)),
    },
    Change {
        action: Action::Replace,
        verb: Verb::Scale,
        stage: Blocked("blocked"),
        plans: &["/ensembles/{e}/replace?member=1", "/ui/plan_replace?{n}&myid=1"],
        form: ("/ensembles/{e}/replace", "member=1&typed=zk-0"),
        rest: Some(("/api/v1/ensembles/{e}/replace", r#"{"member":1,"reason":"x"}"#)),
    },
    Change {
        action: Action::Upgrade,
        verb: Verb::Upgrade,
        stage: Blocked("package_blocked"),
        plans: &["/ensembles/{e}/package", "/ui/plan_package_update?{n}"],
        form: ("/ensembles/{e}/package", ""),
        rest: Some(("/api/v1/ensembles/{e}/package", r#"{"reason":"x"}"#)),
    },
    Change {
        action: Action::Scale,
        verb: Verb::Scale,
        stage: Managed,
        plans: &["/ensembles/{e}/scale?to=3", "/ui/plan_scale?{n}&to=3"],
        form: ("/ensembles/{e}/scale", "to=3"),
        rest: Some(("/api/v1/ensembles/{e}/scale", r#"{"members":3,"reason":"x"}"#)),
    },
    Change {
        action: Action::Upgrade,
        verb: Verb::Upgrade,
        stage: Managed,
        plans: &["/ensembles/{e}/upgrade?version=3.9.99", "/ui/plan_upgrade?{n}&version=3.9.99"],
        form: ("/ensembles/{e}/upgrade", "version=3.9.99"),
        rest: Some(("/api/v1/ensembles/{e}/upgrade", r#"{"version":"3.9.99","reason":"x"}"#)),
    },
    Change {
        action: Action::Configure,
        verb: Verb::Configure,
        stage: Managed,
        plans: &[
            "/ensembles/{e}/configure?syncLimit=7&review=yes",
            "/ui/get_configure?{n}&form[typed][0][key]=syncLimit&form[typed][0][value]=7&form[review]=yes",
        ],
        form: ("/ensembles/{e}/configure", "syncLimit=7"),
        rest: Some((
            "/api/v1/ensembles/{e}/configure",
            r#"{"settings":{"syncLimit":7},"reason":"x"}"#,
        )),
    },
    Change {
        action: Action::PodTemplate,
        verb: Verb::Configure,
        stage: Managed,
        plans: &[
            "/ensembles/{e}/pod-template?cpu=30m&review=yes",
            "/ui/get_pod_template?{n}&form[typed][0][key]=cpu&form[typed][0][value]=30m&form[review]=yes",
        ],
        form: ("/ensembles/{e}/pod-template", "cpu=30m"),
        rest: Some((
            "/api/v1/ensembles/{e}/pod-template",
            r#"{"fields":{"cpu":"30m"},"reason":"x"}"#,
        )),
    },
    Change {
        action: Action::Stop,
        verb: Verb::Stop,
        stage: Managed,
        plans: &["/ensembles/{e}/stop", "/ui/plan_simple_action?{n}&action=stop"],
        form: ("/ensembles/{e}/stop", "typed=zk"),
        rest: Some(("/api/v1/ensembles/{e}/stop", r#"{"reason":"x"}"#)),
    },
    Change {
        action: Action::Start,
        verb: Verb::Start,
        stage: Stopped,
        plans: &["/ensembles/{e}/start", "/ui/plan_simple_action?{n}&action=start"],
        form: ("/ensembles/{e}/start", "typed=zk"),
        rest: Some(("/api/v1/ensembles/{e}/start", r#"{"reason":"x"}"#)),
    },
];
