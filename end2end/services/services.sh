#!/usr/bin/env bash
# services.sh install|up [PROGRAM...] | down | older-apiserver: Postgres and a Kubernetes control plane as plain processes on loopback, without root.
#
# The integration tests run `up` themselves, so they work under cargo, nextest or an editor. Each test process holds a shared lock on
# .local/services.lock. A supervisor stops everything, including ZooKeeper servers that tests left, once the lock has been free for a while.
set -euo pipefail
# shellcheck source=end2end/local/lib.sh
. "$(dirname "$0")/../local/lib.sh"
HERE=$REPO/end2end/services
RUN=$STATE/services
IDLE_SECONDS=20
PATH=$BIN:$PATH
# shellcheck source=end2end/local/process.sh
. "$LOCAL/process.sh"

# What control-plane.sh expects. Each checkout has its own loopback address, so that several can run tests at once.
checksum=$(cksum <<<"$REPO" | cut -d ' ' -f 1)
ip=127.$((checksum % 250 + 1)).$((checksum / 250 % 250)).253 dir=$RUN name=loopback
# shellcheck source=end2end/local/node/control-plane.sh
. "$LOCAL/node/control-plane.sh"
kubectl() { command kubectl --kubeconfig "$RUN/kubeconfig" --cache-dir "$RUN/kubectl-cache" "$@"; }

# install [PROGRAM...]: with one call, so that one message names all that is missing.
install() {
  local maven=()
  "$HERE/zookeeper.sh" is-installed || maven=(mvn)
  "$HERE/programs.sh" postgres openssl etcd kube-apiserver kubectl helm java minio python-kazoo "${maven[@]}" "$@"
  "$HERE/zookeeper.sh" install
}

APISERVER=(
  kube-apiserver "--etcd-servers=http://$ip:2379" "--cert-dir=$RUN/pki/api" "--bind-address=$ip" "--advertise-address=$ip" "--external-hostname=$ip"
  --endpoint-reconciler-type=none --service-cluster-ip-range=10.96.0.0/16 --disable-admission-plugins=TaintNodesByCondition --authorization-mode=RBAC "--token-auth-file=$RUN/pki/tokens.csv"
  "--service-account-key-file=$RUN/pki/sa.key" "--service-account-signing-key-file=$RUN/pki/sa.key"
  --service-account-issuer=https://kubernetes.default.svc "--audit-policy-file=$RUN/etc/audit.yaml"
  # Each deletion of a namespace asks for every kind twice, so groups that Menagerie never uses are off.
  "--runtime-config=autoscaling/v1=false,autoscaling/v2=false,resource.k8s.io/v1=false,certificates.k8s.io/v1=false"
  --enable-priority-and-fairness=false --profiling=false
)
# Left out are those that would evict pods from a node without a kubelet, and those of endpoints, which may not be loopback addresses.
CONTROLLERS=statefulset,garbagecollector,namespace,serviceaccount,disruption,pvc-protection

# serving_certificate: the API server would make itself an RSA key, whose handshakes cost far more. Each watch of each test has one.
serving_certificate() (
  local new_key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes)
  mkdir -p "$RUN/pki/api"
  cd "$RUN/pki/api"
  openssl req -x509 "${new_key[@]}" -subj /CN=test-ca -keyout ca.key -out ca.crt
  openssl req "${new_key[@]}" -subj /CN=kube-apiserver -keyout apiserver.key |
    openssl x509 -req -CA ca.crt -CAkey ca.key -set_serial 2 -out apiserver.crt \
      -extfile <(echo "subjectAltName=IP:$ip,DNS:kubernetes,DNS:kubernetes.default,DNS:kubernetes.default.svc")
  cat ca.crt >>apiserver.crt
)

start_control_plane() {
  # None of these needs a whole core. With more, Go wakes idle threads to look for work on every request.
  local -x GOMAXPROCS=1
  mkdir -p "$RUN"/{etc,log,pki}
  apiserver_files
  serving_certificate 2>"$RUN/openssl.log"
  start etcd etcd --data-dir "$RUN/etcd" --unsafe-no-fsync --listen-client-urls "http://$ip:2379" --advertise-client-urls "http://$ip:2379" \
    --listen-peer-urls "http://$ip:2380"
  start apiserver "${APISERVER[@]}" "--audit-log-path=$RUN/log/audit.jsonl"
  kubeconfig admin admin-token "$RUN/kubeconfig"
  kubeconfig controllers controllers-token "$RUN/pki/controllers.kubeconfig"
  until_ok 120 kubectl get --raw /readyz
  start controllers kube-controller-manager "--kubeconfig=$RUN/pki/controllers.kubeconfig" --leader-elect=false --secure-port=0 \
    --use-service-account-credentials "--controllers=$CONTROLLERS"
  panel_identity
  kubectl apply -f "$HERE/objects.yaml" -f "$REPO/end2end/fake-opensaola/crds.yaml" -f "$LOCAL/operators/stackable-crd.yaml" \
    -f "$REPO/deploy/kubernetes/packages.yaml" -f "$REPO/deploy/kubernetes/bind-packages.yaml" \
    -f "$REPO/deploy/kubernetes/operators.yaml" -f "$REPO/deploy/kubernetes/bind-operators.yaml"
  until_ok 120 kubectl get serviceaccount default
}

# memory_folder: prints /dev/shm if it has 2 GiB free. Each test copies the hundreds of files of a database, which is cheaper there.
memory_folder() {
  if [ -w /dev/shm ] && (($(df -k --output=avail /dev/shm | tail -n 1) > 2 * 1024 * 1024)); then echo /dev/shm; fi
}

is_up() { runs supervisor && runs apiserver; }

up() {
  if is_up; then return; fi
  install "$@"
  down
  mkdir -p "$RUN"
  trap 'tail -n 20 "$RUN"/*.log >&2; down' EXIT
  MENAGERIE_POSTGRES_PARENT=$(memory_folder) "$LOCAL/postgres.sh" up services
  "$LOCAL/postgres.sh" url services >"$RUN/database-url"
  start_control_plane
  start supervisor "$HERE/services.sh" supervise
  trap - EXIT
}

stop_services() {
  local record pid
  for record in "$RUN"/pods/*/*/pid; do
    pid=$(cat "$record" 2>/dev/null) || continue
    # A PID may have been reused: the server's command line names its folder.
    if grep -qsaF "${record%/pid}/" "/proc/$pid/cmdline"; then kill -KILL "$pid" || true; fi
  done
  # Nothing here is worth a graceful shutdown, which takes the API server up to a minute.
  for record in controllers older-apiserver apiserver etcd; do
    if runs "$record"; then kill -KILL "$(cut -d ' ' -f 1 "$RUN/$record.pid")" || true; fi
  done
  "$LOCAL/postgres.sh" down services
  rm -rf "$RUN"
}

down() {
  stop supervisor
  stop_services
}

supervise() {
  local idle=0
  exec 8>"$STATE/services.lock"
  while sleep 1; do
    if ! flock --nonblock 8; then
      idle=0
    elif ((++idle < IDLE_SECONDS)); then
      flock --unlock 8
    else
      # The lock stays held, so a test that starts now waits and then finds the services gone.
      stop_services 8>&-
      return
    fi
  done
}

mkdir -p "$STATE"
case ${1:-} in
  install | up | down)
    # One at a time. The services must not inherit the lock.
    exec 9>"$STATE/services-start.lock"
    flock 9
    "$@" 9>&-
    ;;
  supervise) supervise ;;
  # A second API server that can't stream the first list of a watch, like those of Kubernetes 1.33 and older.
  older-apiserver)
    echo "$$ $(start_time $$)" >"$RUN/older-apiserver.pid"
    exec "${APISERVER[@]}" --secure-port=6444 --feature-gates=WatchList=false "--audit-log-path=$RUN/log/audit-older.jsonl"
    ;;
  *) sed -n 2p "$0" >&2; exit 2 ;;
esac
