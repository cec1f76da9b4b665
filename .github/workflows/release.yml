# For a version tag, builds the files of the release, tests them, and publishes them to this repository's releases and
# its container registry. docs/internals/releasing.md lists the steps before the tag.
name: Release

on:
  push:
    tags: ["[0-9]+.[0-9]+.[0-9]+*", "v[0-9]+.[0-9]+.[0-9]+*"]

permissions:
  contents: read

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: write
      packages: write
    container:
      # The oldest supported Debian, whose programs also run on the later ones.
      image: swift:6.3-bookworm
      # The image and its tests need mounts.
      options: --privileged --init
    env:
      # The checkout belongs to the runner's user.
      GIT_CONFIG_COUNT: 1
      GIT_CONFIG_KEY_0: safe.directory
      GIT_CONFIG_VALUE_0: "*"
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The upgrade by apt starts from the previous release's commit.
          fetch-depth: 0
      # ./dev publish needs this file, so fail before the builds.
      - run: git ls-files --error-unmatch Package.resolved
      - run: ./dev release
      - run: ./dev test release package
      - run: ./dev publish "$GITHUB_REF_NAME" "ghcr.io/$GITHUB_REPOSITORY"
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
          REGISTRY_USER: ${{ github.actor }}
          REGISTRY_PASSWORD: ${{ github.token }}
