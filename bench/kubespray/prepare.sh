# Prepares a bare host, with the lab's gateway as $1: a package repository, Debian's standard packages, and a path for runc.
set -eu
echo "deb [trusted=yes] http://$1:10501/debian/ /" >/etc/apt/sources.list
apt-get -qq update
apt-get -qq install ca-certificates iputils-ping kmod procps >/dev/null 2>&1
# If root lacks CAP_SYS_RESOURCE, the lab replaces runc with a wrapper.
ln -s /usr/local/bin/runc "$(dpkg-divert --truename /usr/sbin/runc)"
# reset.yml removes it.
umount /var/lib/kubelet
# Debian's containerd expects the CNI plugins in a different directory than kubespray uses.
ln -s /opt/cni/bin /usr/lib/cni
