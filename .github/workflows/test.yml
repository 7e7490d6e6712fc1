name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

jobs:
  quick:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm install --no-save
      - run: npm run lint && npm run types && npm run format:check
      - run: npm run test:quick

  ci:
    needs: quick
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - uses: ./.github/actions/lab
      - run: sudo env "PATH=$PATH" bash .ci/run

  e2e:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - uses: ./.github/actions/lab
      - run: sudo env "PATH=$PATH" bash test/setup/prepare.sh vm
      - run: sudo env "PATH=$PATH" npm run e2e -- --shard ${{ matrix.shard }}/${{ strategy.job-total }}

  # The only test without the lab's mirror: it fails when an upstream image, release file or checksum is not where kplay expects it.
  upstream:
    name: One-node cluster from upstream
    needs: quick
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - name: Install kplay from its package
        run: |
          npm install --no-save
          npm pack --ignore-scripts
          npm install --global ./kplay-*.tgz
      - name: Make the runner a fresh server that accepts SSH logins
        run: |
          sudo systemctl stop docker.socket docker containerd
          dpkg-query --show --showformat='${Package}\n' | grep -E '^(docker-|moby-|containerd)' | xargs sudo apt-get purge --yes
          sudo rm -rf /etc/containerd /etc/cni /var/lib/containerd
          sudo iptables --policy FORWARD ACCEPT
          sudo apt-get update
          sudo apt-get install --yes openssh-server
          sudo systemctl start ssh
          chmod go-w ~
          install -d -m 700 ~/.ssh
          ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519
          cat ~/.ssh/id_ed25519.pub >>~/.ssh/authorized_keys
      - name: Install the cluster
        working-directory: ${{ runner.temp }}
        run: |
          address=$(ip -4 -json route show default | jq -r '.[0].prefsrc')
          kplay init ci "$USER@$address" --accept-new
          kplay run -i inventories/ci site.yaml
      - name: Check the cluster, and that a second run changes nothing
        working-directory: ${{ runner.temp }}
        run: |
          kplay run -i inventories/ci site.yaml | tee second.log
          if grep -E 'changed=[1-9]' second.log; then exit 1; fi
          kplay status -i inventories/ci
          kplay kubeconfig -i inventories/ci >ci.conf
          kubectl --kubeconfig ci.conf wait --for=condition=Ready nodes --all
