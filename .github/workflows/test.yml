# Runs the gate on each push and pull request, and the parts of `scripts/test --all` in parallel each night.
name: test

on:
  push:
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  plan:
    runs-on: ubuntu-24.04
    outputs:
      arguments: ${{ steps.all.outputs.arguments || '["--gate"]' }}
    steps:
      - uses: actions/checkout@v4
      - id: all
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: |
          parts=$(scripts/test --list)
          echo "$parts" | jq -Rrn '"arguments=\(["--part " + inputs])"' >>"$GITHUB_OUTPUT"

  test:
    needs: plan
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        arguments: ${{ fromJSON(needs.plan.outputs.arguments) }}
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the upgrade builds the previous release
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/run ${{ matrix.arguments }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: logs-${{ strategy.job-index }}
          path: |
            target/*.log
            modules/**/target/surefire-reports
            modules/**/target/simulation
