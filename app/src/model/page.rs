//! What pages show: what is, beside what can be asked for.

pub mod alerts;
mod backups;
pub mod ensemble;
pub mod findings;
pub mod fleet;
mod forms;
pub mod live;
mod logs;
pub mod objects;
mod operations;
pub mod search;
pub mod status_link;
pub mod timeline;
mod viewer;
pub mod what_if;
mod znode;
mod znode_compare;
mod znode_import;
mod znode_search;
mod znode_usage;

pub use backups::BackupsPage;
pub use forms::{ConfigurePage, CreatePage, PodTemplatePage, RestartPage, UpgradePage};
pub use logs::{LogPage, LogQuery};
pub use operations::{OperationPage, OperationQuery, OperationsPage};
pub use timeline::{TimelinePage, TimelineQuery};
pub use viewer::{SavedView, Viewer};
pub use znode::{Held, Queue, QueueKind, QueuePlace, ZnodeChangePage, ZnodePage};
pub use znode_compare::{ComparePage, CompareQuery, Difference};
pub use znode_import::{ImportFound, ImportPage};
pub use znode_search::{FindPage, FindQuery, Hit};
pub use znode_usage::{UsagePage, UsageQuery};
