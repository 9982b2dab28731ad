use menagerie_model::znodes::usage::Measure;

use super::{super::znode_usage::ZnodeUsageMessages, count};

pub const ZNODE_USAGE: ZnodeUsageMessages = ZnodeUsageMessages {
    open: "Usage",
    title: |path| format!("Usage of {path}"),
    size_by: "Size by",
    measure: |measure| match measure {
        Measure::Bytes => "Bytes",
        Measure::Znodes => "Znodes",
        Measure::Children => "Children",
    },
    up: "Up",
    browse: "Open znode",
    counting: "Counting znodes. A large tree takes up to 15 s.",
    largest: "Largest znodes",
    largest_sampled: "in the sample; larger ones may exist",
    no_children: "This znode has no children.",
    branches: "Branches",
    name: "Name",
    total: "Total",
    others: "Others",
    change: "Change",
    new: "new",
    since: |at| format!("Changes are relative to {at}."),
    no_baseline: "Changes are shown from tomorrow.",
    sampled: |sample_size| format!("≈ marks estimates from a sample of {}.", count(sample_size, "znode", "znodes")),
    bytes_note: "Bytes include paths and data.",
    partial: "These figures are lower bounds.",
    partial_detail: "ACLs hide some znodes, or measuring took too long.",
    many_children: |path, children, percent| {
        format!("{path} has {}: their list takes {percent}% of the default packet limit.", count(children, "child", "children"))
    },
    many_children_advice: "Above it, Java clients that list them lose their connection. Delete children, or raise jute.maxbuffer in the clients.",
};
