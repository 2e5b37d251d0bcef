# Runs the stages of .ci/run long each night. Each draws its own seed, and prints it.
name: Long run

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    uses: ./.github/workflows/ci.yml
    with:
      run: long
