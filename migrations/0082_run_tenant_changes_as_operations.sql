-- A tenant's change is an operation, whose lease replaces the tenant's claim.

alter table tenant
    drop column claim,
    drop column claimed_until,
    -- The operation of the unfinished change.
    add column operation uuid references operation (id),
    drop constraint tenant_failure_check,
    add constraint tenant_failure_check check (failure in ('znodes', 'path_taken', 'secret', 'backup', 'aborted'));

-- The audit row of a change that was open at the upgrade. SQL can't extend the hash chain, so the operation that continues the change closes it.
alter table tenant rename column open_change to earlier_change;
