# shellcheck shell=bash
# team.sh, sourced by demo.sh: the Orders team with its policy, and a restart that mei has requested.

# The policy has no windows, so that an approved request starts at any time of day. Znodes stay free.
ORDERS_POLICY='{"policy": {"scope": "alpha/orders", "team": "Orders", "contact": "#platform", "presets": ["development"],
  "ceilings": {"ensembles": 3, "members": 9, "cpu": "4", "memory": "8Gi", "storage": "100Gi"},
  "rules": {"restart": "needs_approval", "scale": "needs_approval", "delete": "needs_approval"}}}'

team() {
  if [ -f "$RUN/team.done" ]; then return; fi
  local jar=$RUN/team.cookies
  (umask 077 && : >"$jar")
  until_ok 30 sign_in "$jar" || return
  rest_api "$jar" 'policy?scope=alpha/orders' -X PUT -d "$ORDERS_POLICY" || return
  # The administrator has seen the first password, and couldn't approve mei's requests while it is valid.
  change_password "$jar" mei || return
  sign_in "$jar" mei "$(password_of mei)" || return
  until_ok 60 rest_api "$jar" ensembles/alpha/orders/zk-orders || return
  # Refused until the members have been polled. The key makes a repetition harmless.
  until_ok 60 rest_api "$jar" 'ensembles/alpha/orders/zk-orders/restart?request=true' -H 'idempotency-key: demo-restart' \
    -d '{"reason": "Rehearse a failover before the sale"}' || return
  rm "$jar"
  touch "$RUN/team.done"
}

password_of() { awk -F '\t' -v name="$1" '$1 == name { print $4 }' "$RUN/people"; }

# change_password JAR NAME: signs in as them, changes their password and updates $RUN/people.
change_password() {
  local old new
  old=$(password_of "$2")
  new=$(openssl rand -hex 12)
  sign_in "$1" "$2" "$old" || return
  rest_api "$1" me/password -d "{\"old\": \"$old\", \"new\": \"$new\"}" || return
  sed -i "s/$old/$new/" "$RUN/people"
}
