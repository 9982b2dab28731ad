#!/bin/sh
# alertmanager.sh ARGUMENT...: runs Debian's Alertmanager from the unpacked package in $ALERTMANAGER. Needs root.
# It finds its templates only where Debian would have installed them.
set -eu
# shellcheck disable=SC2016
exec unshare --mount sh -ec 'mount --bind "$0/usr/share" /usr/share; exec "$0/usr/bin/prometheus-alertmanager" "$@"' "$ALERTMANAGER" "$@"
