# The connection variables that are copied to the new inventory. Passwords are not copied: keep them in a vault.
adopt_logins: [ansible_user, ansible_port, ansible_ssh_private_key_file, ansible_ssh_common_args, ansible_become, ansible_become_user, ansible_become_method]
# Any HTTP server on port 8080, for the smoke test.
adopt_web_image: registry.k8s.io/e2e-test-images/agnhost:2.53
adopt_web_args: [netexec, --http-port=8080]
