# Each push runs the first two tiers of `./dev test` in one job, which builds once. The long tests run weekly or on
# request, with one job for each group. The Kubernetes checks run in kind, because their own cluster needs cgroups v1.
# Two groups are left out: `kubernetes-ha` needs that cluster, and `compose` needs Swift and Docker on one machine.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 7 * * 1"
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
        run: |
          names=ci
          if [[ $GITHUB_EVENT_NAME == schedule || $GITHUB_EVENT_NAME == workflow_dispatch ]]; then
            names+=" $(./dev test long --list | awk '$1 !~ /^(kubernetes|compose)/ && !seen[$1]++ { print $1 }' | xargs)"
          fi
          echo "names=$(jq -cR 'split(" ")' <<<"$names")" >>"$GITHUB_OUTPUT"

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
      # The long tests use the build that the latest push has saved. Until Package.resolved is committed, the
      # cache also keeps the versions of the Swift packages.
      - if: matrix.group != 'containers'
        id: cache
        uses: actions/cache/restore@v5
        with:
          path: .build
          key: swift-6.3-${{ hashFiles('Package.swift') }}-${{ github.sha }}
          restore-keys: swift-6.3-${{ hashFiles('Package.swift') }}-
      - if: matrix.group == 'ci'
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - if: matrix.group == 'ci'
        run: .ci/run
      - if: matrix.group == 'ci' && github.event_name == 'push'
        uses: actions/cache/save@v5
        with:
          path: .build
          key: ${{ steps.cache.outputs.cache-primary-key }}
      - if: matrix.group != 'ci'
        env:
          GROUP: ${{ matrix.group }}
        run: ./dev test long "$GROUP"
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-${{ matrix.group }}
          path: .local/*-logs
          include-hidden-files: true

  # On Ubuntu and arm64.
  other-platform:
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 60
    container:
      image: swift:6.3-noble
      options: --init
    steps:
      - uses: actions/checkout@v5
      - uses: actions/cache@v5
        with:
          path: .build
          key: swift-arm64-${{ hashFiles('Package.swift') }}
      - run: ./dev demo
      # Compiles all programs and tests. Lint is left out, because the formatter's rules depend on its version.
      - run: ./dev test --filter '^(Contract|Runtime|Smoke)Tests\.'

  kubernetes:
    name: kubernetes ${{ matrix.option || matrix.family }}
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        include:
          - { option: --all, family: ipv4 }
          - { option: --keda, family: ipv4 }
          - { option: "", family: ipv6 }
          - { option: "", family: dual }
    env:
      CARAMELO_IMAGE: caramelo:check
    steps:
      - uses: actions/checkout@v5
        with:
          # The upgrades begin with the charts of earlier releases.
          fetch-depth: 0
      - run: sudo apt-get update && sudo apt-get install -y python3-pika
      - run: docker build -f Services/Dockerfile -t "$CARAMELO_IMAGE" .
      - uses: azure/setup-helm@v4
      - env:
          FAMILY: ${{ matrix.family }}
        run: |
          echo "{kind: Cluster, apiVersion: kind.x-k8s.io/v1alpha4, networking: {ipFamily: $FAMILY}}" >"$RUNNER_TEMP/kind.yaml"
      - uses: helm/kind-action@v1
        with:
          config: ${{ runner.temp }}/kind.yaml
          cluster_name: kind
      - run: kind load docker-image "$CARAMELO_IMAGE"
      - if: matrix.option == '--keda'
        run: helm install keda keda --repo https://kedacore.github.io/charts -n keda --create-namespace --wait
      - env:
          OPTION: ${{ matrix.option }}
        run: KUBECONFIG=$HOME/.kube/config Tests/Checks/Kubernetes/check ${OPTION:+"$OPTION"}
