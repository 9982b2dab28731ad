-- How a restored ensemble differs from the original, beside the data of its znodes.

alter table restore
    -- Branches that the backup lacks.
    add column denied bigint not null default 0,
    -- Znodes that got a substitute ACL.
    add column substituted bigint not null default 0,
    -- Whether the backup records sequence counters. Those of 8ac5f9c don't.
    add column has_counters boolean not null default false,
    -- Parents whose counters could not be advanced, and the first of them.
    add column counters_behind bigint not null default 0,
    add column parents_behind text[] not null default '{}',
    -- Whether the backup holds BookKeeper's metadata.
    add column has_ledgers boolean not null default false;
