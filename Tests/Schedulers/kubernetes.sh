#!/usr/bin/env bash
# Tests the manual's Job on a real kube-apiserver and Job controller, which it starts on loopback
# and stops again. There is no kubelet, so the script runs each pod's command itself, with the
# environment that the pod declares. Needs etcd, kubernetes-server and kubernetes-client from
# conda-forge on the PATH.
# shellcheck source=Tests/Schedulers/common.sh
source "$(dirname "$0")/common.sh"
require "install etcd, kubernetes-server and kubernetes-client from conda-forge" \
  etcd kube-apiserver kube-controller-manager kubectl
require "install it" openssl

read -r client_port peer_port api_port < <(free_ports 3)
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" >tokens.csv
openssl genrsa -out accounts.key 2048 2>/dev/null
cat >kubeconfig <<END
apiVersion: v1
kind: Config
clusters:
  - name: test
    cluster: {server: "https://127.0.0.1:$api_port", certificate-authority: certs/apiserver.crt}
users: [{name: test, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: test, namespace: default}}]
current-context: test
END
kube() { kubectl --kubeconfig="$folder/kubeconfig" --cache-dir="$folder/cache" "$@"; }

start etcd etcd --data-dir=etcd --listen-client-urls="http://127.0.0.1:$client_port" \
  --advertise-client-urls="http://127.0.0.1:$client_port" \
  --listen-peer-urls="http://127.0.0.1:$peer_port" \
  --initial-advertise-peer-urls="http://127.0.0.1:$peer_port" \
  --initial-cluster="default=http://127.0.0.1:$peer_port"
start kube-apiserver kube-apiserver --etcd-servers="http://127.0.0.1:$client_port" \
  --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port="$api_port" \
  --endpoint-reconciler-type=none --service-cluster-ip-range=10.0.0.0/24 --cert-dir=certs \
  --token-auth-file=tokens.csv --authorization-mode=RBAC --service-account-issuer=test \
  --service-account-key-file=accounts.key --service-account-signing-key-file=accounts.key
await kube-apiserver kube get --raw=/readyz
start kube-controller-manager kube-controller-manager --kubeconfig=kubeconfig --secure-port=0 \
  --leader-elect=false --controllers=job,serviceaccount
check_loopback_only

echo "The API server accepts the Job, and rejects it with a misspelled field"
kube create --validate=strict --warnings-as-errors --filename="$examples/job.yaml"
sed 's/completionMode/completionMod/; s/^  name: fedsim/  name: wrong/' "$examples/job.yaml" >wrong.yaml
if kube create --validate=strict --filename=wrong.yaml 2>/dev/null; then
  fail "the API server does not validate fields"
fi

# Prints a shell command for each pending pod, which runs its container and reports how it ended.
# The volume is the test's folder, and fedsim comes from the PATH.
pending_pods() {
  kube get pods --field-selector=status.phase=Pending --output=json | python3 -c '
import json, shlex, sys
for pod in json.load(sys.stdin)["items"]:
    container, metadata = pod["spec"]["containers"][0], pod["metadata"]
    variables = []
    for variable in container["env"]:
        value = variable.get("value")
        if value is None:
            section, key, _ = variable["valueFrom"]["fieldRef"]["fieldPath"].split("\x27")
            value = metadata[section.removeprefix("metadata.").rstrip("[")][key]
        variables.append(variable["name"] + "=" + value)
    program = container["command"][0].removeprefix("/data/bin/")
    print(shlex.join(["run_pod", metadata["name"], *variables, program, *container["args"]]))'
}

# Every command of the test simulates one second, so that even a debug build is fast enough.
brief=(--set warmup=0s --set duration=1s --expect none)

# run_pod NAME VARIABLE=VALUE... COMMAND...: the first pod fails without running, as on a lost node.
run_pod() {
  local phase=Failed
  if [ -e first-pod-failed ]; then
    env -i PATH="$PATH" "${@:2}" "${brief[@]}" 2>>pods.log && phase=Succeeded
  fi
  touch first-pod-failed
  kube patch pod "$1" --subresource=status --type=merge --patch="{\"status\":{\"phase\":\"$phase\"}}"
}

run_pods_until_complete() {
  eval "$(pending_pods)"
  [ "$(kube get job fedsim --output='jsonpath={.status.conditions[?(@.type=="Complete")].status}')" = True ]
}

echo "The Job's pods, one of which fails and is replaced, run all shards"
await "the Job to complete" run_pods_until_complete
grep -o 'shard [0-9]*/[0-9]*:.*simulated' pods.log | sort
[ "$(kube get job fedsim --output='jsonpath={.status.failed}')" = 1 ] || fail "expected one failed pod"

# The merge is the Job's command without --shard.
arguments=$(kube get job fedsim --output='jsonpath={.spec.template.spec.containers[0].args[*]}')
read -ra merge <<<"${arguments/--shard auto/}"
read -ra alone <<<"${arguments/--keep runs --shard auto/}"
fedsim "${merge[@]}" "${brief[@]}" --require-kept --format json >merged.json
fedsim "${alone[@]}" "${brief[@]}" --format json >one.json
cmp one.json merged.json

echo "Passed on $(kube-apiserver --version): the merge equals the output of one machine."
