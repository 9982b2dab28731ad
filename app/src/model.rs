//! The words of the product and their pure rules, shared by page and server. Nothing here performs input or output, reads a clock, or knows a web
//! framework. Three floors, each of which knows only those below it: what is (`state`), what is asked for (`change`), what pages show (`page`).
//! Others name a word by its module alone, whatever floor that is on.

mod change;
pub mod page;
mod state;

pub use change::{
    access::{self, Role, Verb},
    action, alert, audit, create, object_deed,
    operation::{self, Operation},
    package, plan, pod_template, setting, size, znode_change,
};
pub use page::{
    SavedView, Viewer, alerts,
    ensemble::{self, EnsemblePage},
    findings, fleet, live, objects, search, status_link, timeline, what_if,
};
pub use state::{
    Shared, Votes, backup, client, driver, finding, gauge,
    health::{self, Health},
    heap, image, log, manifest,
    member::{self, Member, MemberState, MyId},
    name::{self, ClusterName, EnsembleName, OperationId},
    no_access, node, owner_trouble, past,
    permission::{self, Permission},
    polling, quantity,
    quorum::{self, Cell, Quorum, Strip},
    release, selector, series,
    server_fault::{self, ServerFault},
    status::{self, EnsembleStatus},
    stopped, storage, survey,
    timestamp::{self, Timestamp},
    underway::{self, Underway},
    znode,
    zxid::{self, Zxid},
};
