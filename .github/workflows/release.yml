# For a tag such as v0.5.0: runs the gate and the long run, and attaches all files of a release to a draft.
# When the draft is published: publishes the Composer package, and the image of the node alone. Both can be run again,
# which gives the image that day's BusyBox and certificates.
name: Release

on:
  push:
    tags: ["v[0-9]*"]
  release:
    types: [published]

permissions:
  contents: read

jobs:
  test:
    if: github.event_name == 'push'
    uses: ./.github/workflows/ci.yml

  long:
    if: github.event_name == 'push'
    uses: ./.github/workflows/ci.yml
    with:
      run: long

  # A wrong tag or a missing setting must show before the release is public.
  settings:
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Check the tag, the registry and the token
        env:
          REGISTRY: ${{ vars.REGISTRY }}
          TOKEN: ${{ secrets.PHP_REPOSITORY_TOKEN != '' || '' }}
        run: |
          : "${REGISTRY:?set this variable of the repository to the host of its container registry}"
          : "${TOKEN:?set the secret PHP_REPOSITORY_TOKEN to a token that may push to $GITHUB_REPOSITORY-php}"
          git init --bare "$RUNNER_TEMP/trial"
          scripts/composer-publish.sh "$GITHUB_REF_NAME" "$RUNNER_TEMP/trial"

  test-release:
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container:
      image: debian:12
      options: --privileged --init # the test makes namespaces, and runs containers
    steps:
      - name: Install git and make
        run: apt-get update && apt-get install --yes --no-install-recommends git make ca-certificates
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Take the checkout over from the runner's user
        run: chown -R root:root .
      - run: make test-release VERSION="${GITHUB_REF_NAME#v}"

  packages:
    if: github.event_name == 'push'
    strategy:
      matrix:
        system: ["debian:12", "debian:13", "ubuntu:24.04"]
    runs-on: ubuntu-24.04
    container: ${{ matrix.system }}
    steps:
      - name: Install git and make
        run: apt-get update && apt-get install --yes --no-install-recommends git make ca-certificates
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Take the checkout over from the runner's user
        run: chown -R root:root .
      - name: Build the package and the tarball
        env:
          DEBEMAIL: ${{ vars.DEBEMAIL }}
          ARCHES: ${{ matrix.system == 'debian:12' && 'amd64 arm64' || '' }}
        run: |
          make dist VERSION="${GITHUB_REF_NAME#v}"
          mkdir release
          mv dist/*.deb dist/*.tar.gz release
      - name: Add the static programs, the PHP packages and the site, which suit every system
        if: matrix.system == 'debian:12'
        run: |
          mv dist/node/* dist/composer/* release
          name=pogod-manual-${GITHUB_REF_NAME#v}
          make site
          mv dist/site "$name"
          tar --create --gzip --file "release/$name.tar.gz" "$name"
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ strategy.job-index }}
          path: release
          if-no-files-found: error

  image:
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Build the image, as a file for docker load
        shell: bash # with pipefail
        run: |
          version=${GITHUB_REF_NAME#v}
          docker build --build-arg "VERSION=$version" --tag "pogod:$version" .
          docker run --rm "pogod:$version" pogod version
          docker save "pogod:$version" | gzip >"pogod-image-$version-amd64.tar.gz"
      - uses: actions/upload-artifact@v7
        with:
          name: image
          path: pogod-image-*.tar.gz
          if-no-files-found: error

  draft:
    needs: [settings, test, long, test-release, packages, image]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          merge-multiple: true
      - name: Write the checksums
        # GitHub puts a dot in place of a tilde in a file's name, and the checksums must have the same names.
        run: |
          for file in *~*; do mv "$file" "${file//\~/.}"; done
          sha256sum -- *.deb *.tar.gz >SHA256SUMS
      - name: Draft the release
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --prerelease="$PRERELEASE" --generate-notes -- *
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}

  publish-php:
    concurrency: publish-php
    if: github.event_name == 'release' && startsWith(github.ref_name, 'v')
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Check that the release comes from a tested draft
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release download "$GITHUB_REF_NAME" --dir "$RUNNER_TEMP" --pattern SHA256SUMS
      - name: Commit and tag the Composer package in its own repository
        env:
          GH_TOKEN: ${{ secrets.PHP_REPOSITORY_TOKEN }}
          DEBEMAIL: ${{ vars.DEBEMAIL }}
        run: |
          gh auth setup-git
          scripts/composer-publish.sh "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY-php"

  publish-image:
    if: github.event_name == 'release' && startsWith(github.ref_name, 'v')
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      options: --privileged # for Buildah
    permissions:
      contents: read
      packages: write
    env:
      REGISTRY: ${{ vars.REGISTRY }}
      STORAGE_DRIVER: vfs # an overlay cannot lie on that of the job's container
    steps:
      - name: Install gh and Buildah
        run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates git gh buildah
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Build the image from the released programs, and push it
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release download "$GITHUB_REF_NAME" --dir release --pattern 'pogod-node-*' --pattern SHA256SUMS
          env -C release sha256sum --check --ignore-missing SHA256SUMS
          printf %s "$GH_TOKEN" | buildah login --username "$GITHUB_ACTOR" --password-stdin "$REGISTRY"
          scripts/node-image.sh "$GITHUB_REF_NAME" release "$REGISTRY/$GITHUB_REPOSITORY-node"
