# shellcheck shell=bash
# own-ensemble.sh, sourced by demo.sh: shop/zk-shop, which Menagerie creates itself. Scale and Upgrade are locked on the hand-written ensembles.

# rest_api JAR PATH [CURL_OPTION...]
rest_api() { send "$1" "api/v1/$2" -H 'content-type: application/json' "${@:3}"; }

# own_ensemble: creates it unless it exists, and waits until it serves. It runs an older version, so that there is one to upgrade to.
own_ensemble() {
  if [ -f "$RUN/own-ensemble.done" ]; then return; fi
  local jar=$RUN/own-ensemble.cookies
  local request='{"cluster": "beta", "namespace": "shop", "name": "zk-shop", "members": 3, "version": "3.8.6",
    "cpu": "20m", "memory": "384Mi", "heapMb": 128, "storage": "1Gi", "reason": "The demo"}'
  (umask 077 && : >"$jar")
  until_ok 30 sign_in "$jar" || return
  # Refused until the server has read the cluster. The key makes a repetition harmless.
  until_ok 60 rest_api "$jar" ensembles -H 'idempotency-key: demo-zk-shop' -d "$request" || return
  until_ok 300 is_created "$jar" || return
  rm "$jar"
  touch "$RUN/own-ensemble.done"
}

is_created() { rest_api "$1" 'operations?ensemble=shop/zk-shop' | grep -q '"state":"succeeded"'; }
