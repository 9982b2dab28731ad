-- The restore of a portable backup is an operation, whose lock and lease replace the unique index and the heartbeat.

-- SQL can't extend the hash chain, so the server's sweep writes the outcomes of these to the audit.
update restore set state = 'failed', why = 'Menagerie was upgraded before it was finished' where state = 'running';

drop index one_running_restore_per_target;

alter table restore
    add column operation uuid unique references operation (id),
    -- What its steps need, such as the substitute ACL: JSON, or its ciphertext if an encryption key is configured.
    add column payload text,
    -- The error of the step that is about to fail the operation.
    add column step_error text;

create function end_restore() returns trigger language plpgsql as $$
begin
    update restore
    set state = case when new.state = 'succeeded' then 'done' else 'failed' end,
        why = case new.state
            when 'succeeded' then null
            when 'aborted' then 'it was aborted'
            else coalesce(step_error, 'operation ' || new.id || ' has the reason') end,
        alive_at = new.ended_at, payload = null, step_error = null
    where operation = new.id;
    return null;
end
$$;

-- A trigger covers every way in which an operation ends.
create trigger operation_ends_restore after update of ended_at on operation
    for each row when (new.action = 'restore_backup' and old.ended_at is null and new.ended_at is not null)
    execute function end_restore();

-- Whether the sweep has made sure that the change has an outcome in the audit, so that it looks at each change once.
alter table znode_change add column is_swept boolean not null default false;
create index znode_change_unswept on znode_change (at) where not is_swept;
