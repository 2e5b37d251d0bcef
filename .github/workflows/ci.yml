# Runs the stages of .ci/run side by side, each on a bare Debian. To add a stage, change only that script.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      run:
        description: '"long" for the long run, in place of the gate'
        type: string
        default: ""

permissions:
  contents: read

env:
  RUN: ${{ inputs.run }}

concurrency:
  group: ci-${{ github.ref }}-${{ inputs.run }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      stages: ${{ steps.list.outputs.stages }}
    steps:
      - uses: actions/checkout@v6
      - id: list
        run: |
          stages=$(.ci/run ${RUN:+"$RUN"} --list)
          echo "stages=$stages" >>"$GITHUB_OUTPUT"

  stage:
    name: ${{ matrix.stage }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.list.outputs.stages) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: debian:12
      # The tests make network namespaces, mount loop devices that appear later, and leave orphans to be reaped.
      options: --privileged --init --volume /dev:/dev
    steps:
      - name: Install git, without which the checkout has no history
        run: apt-get update && apt-get install --yes --no-install-recommends git ca-certificates
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the tests of upgrades build the releases
          persist-credentials: false
      - name: Take the checkout over from the runner's user
        run: chown -R root:root .
      # The stage "test" shows that make test needs no Node.js.
      - name: Install the library that Node.js needs
        if: matrix.stage != 'test'
        run: apt-get install --yes --no-install-recommends libatomic1
      - uses: actions/setup-node@v7
        if: matrix.stage != 'test'
        with:
          node-version: 26
      - run: .ci/run ${RUN:+"$RUN"} "$STAGE"
        env:
          STAGE: ${{ matrix.stage }}
