# One job for each group of `./dev test --list`. The long groups run at night, or when somebody starts the workflow.
# The groups `kubernetes*` are left out: they need cgroups v1, which GitHub's runners lack.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 7 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  groups:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
      - id: list
        env:
          WHEN: ${{ (github.event_name == 'push' || github.event_name == 'pull_request') && 'change' || 'change|night' }}
        run: |
          names=$(./dev test --list | awk -v when="$WHEN" '$2 ~ when && $1 !~ /^kubernetes/ { print $1 }' | jq -cnR '[inputs]')
          echo "names=$names" >>"$GITHUB_OUTPUT"

  test:
    name: ${{ matrix.group }}
    needs: groups
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        group: ${{ fromJSON(needs.groups.outputs.names) }}
    container:
      # The group `containers` needs the runner's own Docker Engine; an empty image means no container.
      image: ${{ matrix.group != 'containers' && 'swift:6.3-bookworm' || '' }}
      # Servers of another release, power cuts and clusters need mounts and network namespaces.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v5
        with:
          # The checks of the releases read their commits.
          fetch-depth: 0
      - run: git config --global --add safe.directory '*'
      - if: matrix.group == 'chart'
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - env:
          GROUP: ${{ matrix.group }}
          CARAMELO_WARNINGS_AS_ERRORS: 1
          # With the newest servers, as .ci/run; Compose has its own.
          SERVERS: ${{ matrix.group != 'containers' && '--servers=forky' || '' }}
        run: ./dev test --no-skips ${SERVERS:+"$SERVERS"} "$GROUP"
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ matrix.group }}
          path: .local/*-logs
          include-hidden-files: true
