# For a tag such as v0.5.0: runs the tests, builds all files of a release, and attaches them to a draft.
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  packages:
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
        run: |
          make dist VERSION="${GITHUB_REF_NAME#v}"
          mkdir release
          mv dist/*.deb dist/*.tar.gz release
      - name: Add the static program, the PHP packages and the site, which suit every system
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
    needs: [test, packages, image]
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
