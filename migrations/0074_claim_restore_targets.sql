-- Restores of two sources could both find a target empty, and mix their trees in it.

update restore set state = 'failed', why = 'another restore was writing to its target'
where state = 'running' and exists (
    select from restore other where other.target = restore.target and other.state = 'running' and other.number < restore.number
);

create unique index one_running_restore_per_target on restore (target) where state = 'running';
