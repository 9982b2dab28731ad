#!/usr/bin/env bash
# dist.sh dist|release|dev [image]: the release of this version for the machine it is made on, into dist/: an archive, a .deb, the image and the chart, with
# checksums; or the image alone.
set -euo pipefail
. "$(dirname "$0")/../../scripts/lib.sh"
CARGO_CYCLONEDX_VERSION=0.5.10
profile=${1:?dist, release or dev}
version=$(sed -n 's/^version = "\(.*\)"/\1/p' "$REPO/Cargo.toml" | head -n 1)
machine=$(dpkg --print-architecture)
out=$REPO/dist
package=$REPO/deploy/package
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
case $profile in
  dist | release) program=$CARGO_TARGET_DIR/$profile/menagerie effort=9 ;;
  dev) program=$CARGO_TARGET_DIR/debug/menagerie effort=1 ;;
esac

# licences FILE: of every crate that is in the program, what its authors wrote about it.
licences() {
  local crate folder
  cargo tree -p menagerie -e normal --prefix none --format '{p}|{l}' --locked | sed 's/ (\*)//; s/ (proc-macro)//' | sort -u | grep -v "($REPO" | while IFS='|' read -r crate licence; do
    folder=$(ls -d "${CARGO_HOME:-$HOME/.cargo}"/registry/src/*/"${crate/ v/-}" | head -n 1)
    printf '\n==== %s: %s\n\n' "$crate" "$licence"
    find "$folder" -maxdepth 2 -type f ! -name '*.rs' \( -iname 'licen[cs]e*' -o -iname 'copying*' -o -iname 'notice*' \) | sort | xargs -r -d '\n' cat
  done >"$1"
  printf '\n==== The znode editor\n\n' | cat - "$REPO/style/assets/editor/LICENSES.txt" >>"$1"
}

# contents FOLDER: what every way of installing has beside the program.
contents() {
  mkdir -p "$1"/{completion,man}
  "$program" manual "$1/man"
  "$program" completion bash >"$1/completion/menagerie"
  "$program" completion zsh >"$1/completion/_menagerie"
  "$program" completion fish >"$1/completion/menagerie.fish"
  cp "$REPO/LICENSE" "$REPO"/docs/{install/server,install/upgrades,reference/configuration}.md "$package/menagerie.service" "$package/menagerie.toml" "$1/"
  licences "$1/LICENSES-OF-DEPENDENCIES"
  sbom "$1/menagerie.cdx.json"
}

# The tool writes one beside each manifest of the workspace.
sbom() {
  (cd "$REPO/server" && PATH=$TOOLS/cargo-cyclonedx-$CARGO_CYCLONEDX_VERSION/bin:$PATH cargo cyclonedx --quiet --format json --override-filename .sbom)
  mv "$REPO/server/.sbom.json" "$1"
  find "$REPO" -path '*/node_modules' -prune -o -name .sbom.json -exec rm {} +
}

archive() {
  local name=menagerie-$version-linux-$machine
  mkdir "$work/$name"
  install "$program" "$work/$name/"
  cp -r "$work/contents/." "$work/$name/"
  tar -C "$work" --owner=0 --group=0 -c "$name" | gzip "-$effort" >"$out/$name.tar.gz"
}

deb() {
  local root=$work/deb share=$work/deb/usr/share glibc
  glibc=$(objdump -T "$program" | grep -o 'GLIBC_[0-9.]*' | sort -Vu | tail -n 1)
  install -D "$program" "$root/usr/bin/menagerie"
  install -D -m 644 "$package/menagerie.service" "$root/lib/systemd/system/menagerie.service"
  install -D -m 640 "$package/menagerie.toml" "$root/etc/menagerie/menagerie.toml"
  mkdir -p "$share"/{man/man1,bash-completion/completions,zsh/vendor-completions,fish/vendor_completions.d,doc/menagerie} "$root/DEBIAN"
  gzip -9nc "$work/contents/LICENSES-OF-DEPENDENCIES" >"$share/doc/menagerie/LICENSES-OF-DEPENDENCIES.gz"
  cp "$work/contents/"*.md "$work/contents/menagerie.cdx.json" "$share/doc/menagerie/"
  cp "$work/contents/LICENSE" "$share/doc/menagerie/copyright"
  cp "$work/contents/man/"* "$share/man/man1/"
  gzip -9n "$share/man/man1/"*
  cp "$work/contents/completion/menagerie" "$share/bash-completion/completions/"
  cp "$work/contents/completion/_menagerie" "$share/zsh/vendor-completions/"
  cp "$work/contents/completion/menagerie.fish" "$share/fish/vendor_completions.d/"
  install "$package"/{postinst,prerm} "$root/DEBIAN/"
  echo /etc/menagerie/menagerie.toml >"$root/DEBIAN/conffiles"
  cat >"$root/DEBIAN/control" <<CONTROL
Package: menagerie
Version: $version
Architecture: $machine
Maintainer: The Menagerie authors <menagerie@localhost>
Section: admin
Priority: optional
Installed-Size: $(du -sk "$root" | cut -f1)
Depends: libc6 (>= ${glibc#GLIBC_}), libgcc-s1, ca-certificates, passwd
Recommends: postgresql
Description: control panel for Apache ZooKeeper on Kubernetes
 Shows every ensemble of your clusters, and changes them in steps that never cost quorum.
CONTROL
  dpkg-deb --root-owner-group -Zxz "-z$effort" --build "$root" "$out/menagerie_${version}_$machine.deb"
}

chart() { tar -C "$REPO/deploy" --owner=0 --group=0 --exclude=kustomization.yaml --transform 's/^chart/menagerie/' -czf "$out/menagerie-$version.tgz" chart; }
checksums() { (cd "$out" && sha256sum -- * >SHA256SUMS); }

# step TITLE COMMAND...
step() { printf '\n== %s\n' "$1"; "${@:2}"; }

need "${BUILD_TOOLCHAINS[@]}"
if [ "$profile" != dev ]; then need brotli "Install it: apt-get install brotli"; fi
rm -rf "$out"
mkdir -p "$out"
step "Program and page" "$REPO/scripts/build.sh" "$profile"
step "Image" "$REPO/deploy/package/image.sh" "$program" "$out/menagerie-$version-image-$machine.tar" "docker.io/library/menagerie:$version"
if [ "${2:-}" = image ]; then ls -l "$out"; exit; fi
step "cargo-cyclonedx" cargo_install cargo-cyclonedx "$CARGO_CYCLONEDX_VERSION"
step "Manual, completion, licences, SBOM" contents "$work/contents"
step "Archive" archive
step "Debian package" deb
step "Chart" chart
step "Checksums" checksums
ls -l "$out"
