name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  version:
    name: The tag is the version
    runs-on: ubuntu-24.04
    outputs:
      version: ${{ steps.version.outputs.version }}
    steps:
      - uses: actions/checkout@v5
      - id: version
        run: |
          version=${GITHUB_REF_NAME#v}
          grep -qxF "version = \"$version\"" Cargo.toml
          grep -qxF "version: $version" deploy/chart/Chart.yaml
          grep -qxF "appVersion: $version" deploy/chart/Chart.yaml
          echo "version=$version" >>"$GITHUB_OUTPUT"

  linux:
    name: Archive, Debian package, image and chart on ${{ matrix.machine }}
    needs: version
    runs-on: ${{ matrix.runner }}
    strategy:
      matrix:
        include:
          - { runner: ubuntu-24.04, machine: amd64 }
          - { runner: ubuntu-24.04-arm, machine: arm64 }
    timeout-minutes: 180
    # An older C library than the runner's, so that the program runs on more systems.
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: apt-get update && apt-get install -y --no-install-recommends brotli
      - name: Point the chart at the image that is published
        shell: bash
        run: |
          sed -i "s|^  repository: menagerie$|  repository: ghcr.io/${GITHUB_REPOSITORY,,}|" deploy/chart/values.yaml
      - run: make dist
      - name: Leave the chart and the checksums to one job
        if: matrix.machine != 'amd64'
        run: rm dist/menagerie-*.tgz dist/SHA256SUMS
      - uses: actions/upload-artifact@v4
        with:
          name: linux-${{ matrix.machine }}
          path: dist

  macos:
    name: Archive for macOS on ${{ matrix.machine }}
    needs: version
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 180
    strategy:
      matrix:
        include:
          - { runner: macos-15, machine: arm64 }
          - { runner: macos-15-intel, machine: amd64 }
    env:
      NAME: menagerie-${{ needs.version.outputs.version }}-macos-${{ matrix.machine }}
    steps:
      - uses: actions/checkout@v5
      - uses: dtolnay/rust-toolchain@1.100.1
        with:
          targets: wasm32-unknown-unknown
      - name: Build
        run: |
          cargo build --profile dist --locked -p menagerie
          mkdir -p "$NAME" dist
          cp target/dist/menagerie LICENSE docs/install/install.md "$NAME"
          tar -czf "dist/$NAME.tar.gz" "$NAME"
      - uses: actions/upload-artifact@v4
        with:
          name: macos-${{ matrix.machine }}
          path: dist

  publish:
    needs: [version, linux, macos]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    env:
      VERSION: ${{ needs.version.outputs.version }}
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@v5
        with:
          path: dist
          merge-multiple: true
      - name: Push the image and the chart
        run: |
          repository=ghcr.io/${GITHUB_REPOSITORY,,}
          skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for machine in amd64 arm64; do
            skopeo copy "oci-archive:dist/menagerie-$VERSION-image-$machine.tar" "docker://$repository:$VERSION-$machine"
          done
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker buildx imagetools create --tag "$repository:$VERSION" "$repository:$VERSION"-{amd64,arm64}
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          helm push "dist/menagerie-$VERSION.tgz" "oci://$repository/charts"
      - name: Create the release
        working-directory: dist
        run: |
          sha256sum -- menagerie* >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes ./*
