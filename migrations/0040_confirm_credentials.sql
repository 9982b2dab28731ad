-- A credential is used only for ensembles that an administrator confirmed, because anybody who can start a pod can pass for ZooKeeper.

alter table zookeeper_credential
    add column confirmed_uids text[] not null default '{}',
    -- Set in rows of earlier releases, which know no UIDs: ensembles created before this time count as confirmed.
    add column confirmed_before timestamptz default now();
