# Runs the parts of .ci/run in parallel, each in the development container; see docs/testing.md.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  select:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.select.outputs.parts }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Select only the checks if only the documentation has changed
        id: select
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
        # Markdown in other folders may be product text. If the base is unknown, every part runs.
        run: |
          if git diff --quiet "$BASE" HEAD -- . ':!docs' ':!mkdocs.yml' ':(exclude,glob)*.md'; then
            echo 'parts=["check"]' >> "$GITHUB_OUTPUT"
          else
            echo 'parts=["check", "unit", "api", "browser"]' >> "$GITHUB_OUTPUT"
          fi

  run:
    name: ${{ matrix.part }}
    needs: select
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.select.outputs.parts) }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the upgrade test starts the last release from the history
          persist-credentials: false
      - run: docker build --tag development .devcontainer
      - run: docker run --init --shm-size=1g --volume "$PWD:/portal" --workdir /portal development .ci/run "$PART"
        env:
          PART: ${{ matrix.part }}
      - if: matrix.part == 'check'
        run: docker run --init --volume "$PWD:/portal" --workdir /portal development make docs
