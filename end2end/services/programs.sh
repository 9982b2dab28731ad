#!/usr/bin/env bash
# programs.sh NAME...: makes the programs that tests need available as links in .local/bin.
#
# An installed program is used as it is. A missing one comes from conda-forge if micromamba is installed, or from apt when run as root.
# If neither works, one message names everything that is missing.
set -euo pipefail
# shellcheck source=end2end/local/lib.sh
. "$(dirname "$0")/../local/lib.sh"
PROGRAMS=$MENAGERIE_CACHE/programs

# describe NAME: sets the executables that it consists of, and its packages. An empty package means that the registry has no usable one.
describe() {
  executables=("$1") conda=$1 debian=$1
  case $1 in
    postgres) executables=(initdb pg_ctl postgres psql) conda=postgresql debian=postgresql ;;
    etcd) debian=etcd-server ;;
    kube-apiserver) executables=(kube-apiserver kube-controller-manager) conda=kubernetes-server=$KUBERNETES_VERSION debian='' ;;
    kubectl) conda=kubernetes-client=$KUBERNETES_VERSION debian='' ;;
    helm) conda=kubernetes-helm=$HELM_VERSION debian='' ;;
    java) executables=(java javac) conda=openjdk=25 debian=openjdk-25-jdk-headless ;;
    mvn) conda=maven debian=maven ;;
    minio) conda=minio-server=$MINIO_VERSION debian='' ;;
    mailpit) conda=mailpit=$MAILPIT_VERSION debian='' ;;
    # The package of conda-forge lacks promtool.
    prometheus) executables=(prometheus promtool) conda='' ;;
    python-kazoo) conda='kazoo pure-sasl' debian='python3-kazoo python3-pure-sasl' ;;
    pgbouncer) conda='' ;;
    cargo-nextest) conda=cargo-nextest=$NEXTEST_VERSION debian='' ;;
    actionlint) conda=actionlint=$ACTIONLINT_VERSION debian='' ;;
    ruff) conda=ruff=$RUFF_VERSION debian='' ;;
    shellcheck) conda=shellcheck=$SHELLCHECK_VERSION ;;
    mdbook) conda=mdbook=$MDBOOK_VERSION debian='' ;;
    lychee) conda=lychee=$LYCHEE_VERSION debian='' ;;
    mypy | openssl) ;;
    *) echo "programs.sh: unknown program: $1" >&2; exit 2 ;;
  esac
}

is_root() { [ "$(id -u)" = 0 ]; }

# has_all FOLDER
has_all() {
  local executable
  for executable in "${executables[@]}"; do [ -x "$1/$executable" ] || return 1; done
}

# link_from FOLDER...: links the executables of the first folder that has all of them.
link_from() {
  local folder executable
  for folder in "$@"; do
    if [ "$folder" = "$BIN" ] || ! has_all "$folder"; then continue; fi
    for executable in "${executables[@]}"; do ln -sfn "$folder/$executable" "$BIN/$executable"; done
    return
  done
  return 1
}

# link_python INTERPRETER...: links the first one that has the kazoo client and its SASL.
link_python() {
  local python
  for python in "$@"; do
    if "$python" -c 'import kazoo, puresasl' 2>/dev/null; then ln -sfn "$python" "$BIN/python-kazoo" && return; fi
  done
  return 1
}

conda_prefix() {
  # Postgres refuses to run as root, and other users can't enter root's home.
  if is_root && [ "$1" = postgres ]; then echo /var/cache/menagerie/postgres; else echo "$PROGRAMS/conda/${conda//[= ]/-}"; fi
}

# link NAME: links what is installed, or what an earlier run fetched.
link() {
  if [ "$1" = python-kazoo ]; then
    link_python /usr/bin/python3 "$(command -v python3)" "$(conda_prefix "$1")/bin/python3"
    return
  fi
  local path postgres
  IFS=: read -ra path <<<"$PATH"
  # Debian and Red Hat keep the programs of Postgres outside of PATH.
  mapfile -t postgres < <(printf '%s\n' /usr/lib/postgresql/*/bin /usr/pgsql-*/bin | sort -rV)
  link_from "${path[@]}" "${postgres[@]}" /usr/sbin "$(conda_prefix "$1")/bin" "$PROGRAMS/debian/$1/usr/bin"
}

install_from_conda() {
  [ -n "$conda" ] && command -v micromamba >/dev/null || return 1
  echo "Installing $conda from conda-forge" >&2
  local packages
  read -ra packages <<<"$conda"
  micromamba create --quiet --yes --prefix "$(conda_prefix "$1")" --override-channels --channel conda-forge "${packages[@]}" >&2 && link "$1"
}

install_from_apt() {
  [ -n "$debian" ] && is_root && command -v apt-get >/dev/null || return 1
  echo "Installing $debian with apt" >&2
  apt-get update -qq >&2 || return 1
  local packages
  read -ra packages <<<"$debian"
  case $1 in
    etcd | prometheus)
      # Unpacked only: installing them would start a system service.
      local folder=$PROGRAMS/debian/$1
      mkdir -p "$folder"
      (cd "$folder" && apt-get download "$debian" >&2 && dpkg-deb -x "$debian"_*.deb .) && link "$1"
      ;;
    *) DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=600 install -y --no-install-recommends "${packages[@]}" >&2 && link "$1" ;;
  esac
}

mkdir -p "$BIN" "$PROGRAMS"
exec 9>"$PROGRAMS/lock"
flock 9

missing=()
for name in "$@"; do
  describe "$name"
  # An interpreter that was linked earlier may lack a module that is needed now.
  if [ "$name" = python-kazoo ] && has_all "$BIN"; then link_python "$(readlink "$BIN/$name")" || rm "$BIN/$name"; fi
  has_all "$BIN" || link "$name" || install_from_conda "$name" || install_from_apt "$name" || missing+=("${executables[@]/#python-kazoo/python3 (with kazoo and pure-sasl)}")
done
if ((${#missing[@]})); then
  echo "The tests need these programs in PATH: ${missing[*]}." >&2
  echo "Install them, or install micromamba (https://mamba.readthedocs.io) and run the command again to have them fetched." >&2
  exit 1
fi
