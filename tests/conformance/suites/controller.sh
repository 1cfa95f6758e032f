# The documentation's example controller on a served cluster. The cases run in order, and build on each other.

example=../../docs/examples/controller

# Installs the CRD and starts the controller, whose process ID is then $controller.
start_controller() {
  kubectl apply -f "$tmp/crd.yaml" >&2
  eventually kubectl get greetings >&2
  greeting-controller &> "$logs/controller.log" &
  controller=$!
}

# Stops the controller. Fails if it has crashed.
stop_controller() { kill "$controller" && wait "$controller"; }

# Prints the JSONPath $2 of the object of kind $1 that is named hello.
field() { kubectl get "$1" hello -o "jsonpath={$2}"; }

set_message() { kubectl patch greeting hello --type merge -p "{\"spec\":{\"message\":\"$1\"}}"; }

# Waits until the ConfigMap has the message $1, and the Greeting's status has the generation $2.
converges_to() {
  eventually prints "$1" field configmap .data.message
  eventually prints "$2" field greeting .status.observedGeneration
}

creates() {
  kubectl apply -f "$tmp/hello.yaml"
  converges_to Hello 1
  prints "$(field greeting .metadata.uid)" field configmap '.metadata.ownerReferences[*].uid'
  # The API server derives this manager from the User-Agent.
  prints greeting-controller field greeting '.metadata.managedFields[?(@.subresource=="status")].manager'
}

follows_edit() {
  set_message Hi
  converges_to Hi 2
}

repairs() {
  deleted=$(field configmap .metadata.uid)
  kubectl delete configmap hello --wait=false
  converges_to Hi 2
  [ "$(field configmap .metadata.uid)" != "$deleted" ]
}

collects_garbage() {
  kubectl get configmap hello
  kubectl delete greeting hello
  eventually fails_with NotFound kubectl get configmap hello
}

run_cases() {
  start_controller
  check 'creates a ConfigMap' creates
  check 'follows an edit' follows_edit
  check 'repairs a deleted ConfigMap' repairs
  check 'garbage collection' collects_garbage
  stop_controller
}

upstream() { in_playground run_cases -controllers; }

simulated() {
  serve "$logs/cluster"
  run_cases
  stop_serving
  "$ETCDSCOPE" replay "$served/recording" >&2
}

# Upstream has no page, so this has no baseline and no verdict. It only fails the suite.
in_page() (
  cd ../..
  cargo xtask build
  ETCDSCOPE=$ETCDSCOPE node node_modules/@playwright/test/cli.js test --config=tests/e2e --project=controller
)

main() {
  use_upstream_programs
  go -C "$example" build -trimpath -ldflags '-s -w' -o "$tmp/bin/greeting-controller" .
  cp "$example"/*.yaml "$tmp" # The sandbox may hide the repository.
  compare "$(go -C "$example" list -m sigs.k8s.io/controller-runtime)"
  in_page
}
