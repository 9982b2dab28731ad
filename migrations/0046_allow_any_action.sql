-- A list of actions would need a migration for every new one, so only the key's format is checked.
-- NOT VALID avoids scanning the tables under an exclusive lock. Existing rows passed the stricter lists, and new rows are still checked.

alter table operation
    drop constraint operation_action_check,
    add constraint operation_action_check check (action ~ '^[a-z][a-z0-9_]{0,62}$') not valid;

alter table audit_event
    drop constraint audit_event_action_check,
    add constraint audit_event_action_check check (action ~ '^[a-z][a-z0-9_]{0,62}$') not valid;
