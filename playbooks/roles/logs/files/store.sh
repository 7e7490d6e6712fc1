#!/bin/sh
# Starts the OpenSearch of the pod store-N. $1: the names of all stores.
set -eu
home=/usr/share/opensearch
export OPENSEARCH_PATH_CONF=/data/tmp/config OPENSEARCH_TMPDIR=/data/tmp TMPDIR=/data/tmp
chmod 700 /data
rm -rf /data/tmp
mkdir -p $OPENSEARCH_PATH_CONF
cd $OPENSEARCH_PATH_CONF
# The makers' image has plugins that want their files, and options for Java that write where nothing may be written.
[ ! -d $home/config ] || cp -R $home/config/. .
[ ! -f jvm.options ] || sed -i '/logs\//d' jvm.options
cp /etc/logs/opensearch.yml /etc/logs/log4j2.properties .
{
  echo "node.name: $HOSTNAME"
  echo "transport.publish_port: $((9310 + ${HOSTNAME##*-}))"
  # Only one founds, and only with a majority that has no cluster yet: stores with empty disks join the one that there is.
  [ "$HOSTNAME" != store-0 ] || echo "cluster.initial_cluster_manager_nodes: [$1]"
  [ ! -d $home/plugins/opensearch-security ] || echo 'plugins.security.disabled: true'
} >>opensearch.yml
exec $home/bin/opensearch
