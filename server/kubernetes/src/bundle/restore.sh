# shellcheck shell=bash disable=SC2154 # start.sh sources this file, and has set data and conf.
# Holds a member while Menagerie restores its ensemble, and switches it to the restored files.

# switch_folder FOLDER ID: can be repeated after a crash.
switch_folder() {
  if [[ -d $1/restore-$2 ]]; then
    set_aside "$1" "$2"
    mv "$1/restore-$2" "$1/version-2"
  fi
}

set_aside() {
  if [[ -d $1/version-2 ]]; then mv -T "$1/version-2" "$1/version-2.before-$2"; fi
}

# write_server_list FILE: the file has the list's version, then the role of each pod.
write_server_list() {
  local version roles i
  read -r version roles <"$1"
  read -ra roles <<<"$roles"
  mkdir -p "$conf"
  for i in "${!roles[@]}"; do line "$i" "${roles[i]}"; done >"$conf/zoo.cfg.dynamic.$version"
  echo "dynamicConfigFile=$conf/zoo.cfg.dynamic.$version" >"$conf/zoo.cfg"
}

switch_files() {
  local id=$1 log=${DATA_LOG_DIR:-$data}
  rm -f "$data/initialize" "$conf/zoo.cfg" "$conf"/zoo.cfg.dynamic*
  if [[ -s $data/restore-$id.servers ]]; then
    echo "switching to the restored files"
    switch_folder "$data" "$id"
    switch_folder "$log" "$id"
    write_server_list "$data/restore-$id.servers"
  else
    # A volume that missed the restore could form a second ensemble with others like it. Without data, its member can only join.
    set_aside "$data" "$id"
    set_aside "$log" "$id"
  fi
  sync
  echo "$id" >"$data/restored.new"
  sync
  mv "$data/restored.new" "$data/restored"
  sync
}

# IDs grow, so an outdated copy of the ConfigMap changes nothing. This comes first, because the next restore discards staged files.
if [[ -s /config/restored ]]; then
  on_volume=0
  if [[ -e $data/restored ]]; then on_volume=$(<"$data/restored"); fi
  if (($(</config/restored) > on_volume)); then switch_files "$(</config/restored)"; fi
fi

# The mark is in memory, so that it works on a full disk, and ends with the pod.
rm -f /dev/shm/held
if [[ -s /config/hold ]]; then
  echo "waiting: Menagerie is restoring this ensemble"
  trap 'exit 0' TERM
  cat /config/hold >/dev/shm/held
  while [[ -s /config/hold ]]; do sleep 0.5; done
  exec bash /config/start.sh
fi
