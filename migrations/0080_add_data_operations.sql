-- A data operation changes znodes and leaves the members alone. It locks only the subtrees that it writes, so it runs beside a restart.

alter table operation
    -- The ensemble that stores the subtrees, as cluster/namespace/name. Null in an operation on the members.
    add column locked_host text,
    -- Each path ends in a slash, so that one contains another if it is its prefix.
    add column locked_subtrees text[],
    -- The account and the token whose permissions its steps use.
    add column account uuid,
    add column token uuid,
    -- A step that waits gives up the lease until then.
    add column retry_at timestamptz,
    add constraint operation_lock_is_whole check ((locked_host is null) = (locked_subtrees is null));

drop index operation_one_open_per_ensemble;
create unique index operation_one_open_per_ensemble on operation (cluster, namespace, ensemble)
    where state in ('queued', 'running', 'paused') and locked_host is null;

create index operation_open_by_host on operation (locked_host) where ended_at is null;
