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
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      # The image sets no locale, and Java would then refuse file names that are not ASCII.
      LANG: C.UTF-8
    container:
      # .ci/run installs packages of Debian 12, as root. This image is that system with Git and Node.js.
      image: node:26-bookworm
      # The tests mount disks, make network namespaces and run Podman. So use only runners that are discarded after a job.
      options: --privileged --init
      # Podman cannot keep its layers on the container's own overlay.
      volumes:
        - /var/lib/containers
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # The plan of the tests compares the sources with those of the former release.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@dd06d9cba3e5552c54d9f8ea23572deb30010f7c # v6.0.0
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - name: Give the checkout to root, for Git and for tests in user namespaces
        run: chown -R root:root .
      - name: Let Debian's older Maven fetch Maven 3.10
        run: |
          .ci/install maven
          cd /opt
          mvn --batch-mode --quiet org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
            -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=.
          tar -xf apache-maven-3.10.3-bin.tar.gz
          echo /opt/apache-maven-3.10.3/bin >> "$GITHUB_PATH"
      - run: .ci/run --since "$BASE"
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
