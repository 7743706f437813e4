# shellcheck shell=bash
# Installs the programs that the system tests need, and puts them on the PATH. Source it after common.sh.

unpack_package prometheus prometheus promtool
PATH=$PATH:$PWD/target/tools/prometheus/usr/bin
if ! command -v prometheus-alertmanager >/dev/null; then
  unpack_package prometheus-alertmanager alertmanager prometheus-alertmanager
  PATH=$PATH:$PWD/target/tools/alertmanager/usr/bin
  # Debian's build does not start without its templates at this path.
  templates=/usr/share/prometheus/alertmanager
  [ -f "$templates/default.tmpl" ] || install -D -m 644 -t "$templates" "target/tools/alertmanager$templates"/*.tmpl ||
    install_package prometheus-alertmanager
fi
/sbin/ldconfig -p | grep -q libnss3 || install_package libnss3

# Debian 12 has etcd 3.4, the oldest that Mallard supports.
unpack_package etcd-server etcd-3.4 etcd

kubernetes_version=1.34.3
install_conda_package kubernetes-server "$kubernetes_version" kube-apiserver
PATH=$PWD/target/tools/kubernetes-server-$kubernetes_version/bin:$PATH

unpack_package nginx nginx nginx
PATH=$PWD/target/tools/nginx/usr/sbin:$PATH

# Only the tests tagged "root" need these.
if [ "$EUID" -eq 0 ]; then
  require_command buildah buildah
  require_command debootstrap debootstrap
  install_helm
  compose_version=5.5.1
  install_conda_package docker-compose "$compose_version" docker-compose
  PATH=$PWD/target/tools/docker-compose-$compose_version/bin:$PATH
fi

# The test chains compile faster without debug information and with fewer collections.
export GOFLAGS=${GOFLAGS:+$GOFLAGS }-gcflags=all=-dwarf=false GOGC=${GOGC-400}
