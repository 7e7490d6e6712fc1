# Run on a control plane node, with the lab's gateway as $1. Checks that all nodes are Ready and that a Service responds by its DNS name.
set -eu
export KUBECONFIG=/etc/kubernetes/admin.conf
{
  kubectl wait --for=condition=Ready nodes --all --timeout=180s
  kubectl create deployment web --image="$1:10500/root/web:1" --replicas=2
  kubectl expose deployment web --port=80 --target-port=8080
  kubectl rollout status deployment/web --timeout=180s
} >&2
kubectl get nodes --no-headers
echo "the Service answers: $(curl -fsS --retry 20 --retry-all-errors --max-time 10 http://web.default.svc.cluster.local/)"
kubectl delete deployment,service web >&2
