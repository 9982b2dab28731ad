-- A rehearsal is an operation, whose lease replaces the rehearsal's claim. One that is open at the upgrade gets its operation from the server.

alter table rehearsal
    drop column due_at,
    add column own_operation uuid references operation (id),
    -- When its operation last looked at it, which tells how long a pause has lasted.
    add column advanced_at timestamptz;
