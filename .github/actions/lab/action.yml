name: Prepare for the lab
description: Adds what an Ubuntu runner lacks to boot Debian hosts.
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        sudo apt-get update
        sudo apt-get install --yes debian-archive-keyring
        # Docker's default drops the traffic between the lab's hosts.
        sudo iptables --policy FORWARD ACCEPT
        # The tests run git as root in the runner's checkout.
        sudo git config --system --add safe.directory '*'
