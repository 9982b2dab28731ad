-- Replicas of different releases don't share a database, so nothing needs the shape that an older one could read.

drop view account_binding, account_role, role_binding, api_token;

alter table access_token
    drop constraint api_token_role_check,
    add constraint api_token_role_check check (role in ('viewer', 'editor', 'operator', 'approver', 'admin', 'auditor'));
update access_token set role = 'approver', is_approver = false where is_approver;
alter table access_token drop column is_approver;

alter table exact_backup
    drop constraint exact_backup_cause_check,
    add constraint exact_backup_cause_check check (cause in ('schedule', 'request', 'gap', 'restore', 'found', 'upload'));
update exact_backup set cause = origin, origin = null where origin is not null;
alter table exact_backup drop column origin;
