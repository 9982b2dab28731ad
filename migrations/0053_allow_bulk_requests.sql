-- A bulk change is shown only to users who can see all of its ensembles, which may take several roles.

alter table change_request add column bulk_ensembles text[] not null default '{}';
