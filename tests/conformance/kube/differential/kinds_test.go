package differential

import (
	"context"
	"encoding/json"
	"os/exec"
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
)

// stubEdits are merge patches that keep a server from choosing values at random.
var stubEdits = map[string]string{
	"Service": `{"spec":{"type":"ClusterIP","clusterIP":"10.96.0.77"}}`,
}

// controlledKinds have controllers inside the API server, whose writes count as the request's.
var controlledKinds = []string{"CustomResourceDefinition", "APIService", "FlowSchema"}

// TestKinds sends one fixed sequence for each version of each resource that upstream stores.
func TestKinds(t *testing.T) {
	var stubs map[string]string
	check(json.Unmarshal(must(exec.Command("stubs").Output()), &stubs))
	sides := startKube(t, configuration{kube: true, watchCache: true})
	client := must(discovery.NewDiscoveryClientForConfigAndClient(&rest.Config{Host: sides[upstream].url}, sides[upstream].http))
	_, lists, err := client.ServerGroupsAndResources()
	check(err)
	for _, list := range lists {
		for _, found := range list.APIResources {
			if !slices.Contains(found.Verbs, "watch") || found.Kind == "Widget" {
				continue
			}
			name := list.GroupVersion + "/" + found.Name
			t.Run(name, func(t *testing.T) {
				if stubs[name] == "" {
					t.Fatal("upstream has no stub for this resource")
				}
				compareKind(t, sides, resource{
					apiVersion: list.GroupVersion, plural: found.Name, kind: found.Kind, clusterScoped: !found.Namespaced, base: stubs[name],
				})
			})
		}
	}
}

func compareKind(t *testing.T, sides [2]*kubeSide, r resource) {
	var stub metav1.PartialObjectMetadata
	check(json.Unmarshal([]byte(r.base), &stub))
	manifest := merge(r.base, r.identity(stub.Name))
	if edit, ok := stubEdits[r.kind]; ok {
		manifest = merge(manifest, edit)
	}
	collection, path, dryRun := r.path(namespaces[0], ""), r.path(namespaces[0], stub.Name), map[string]string{"dryRun": "All"}

	s := &sequence{}
	s.fail = func() { t.Fatal(s.report()) }
	s.prepare(func(ctx context.Context, side int) {
		sides[side].begin(ctx, t.Context(), sides[side].servers.revision(ctx))
	})
	k := &kubeSequence{sequence: s, sides: sides}
	k.startWatch(t.Context(), request{verb: "watch", method: "GET", path: collection, query: map[string]string{
		"watch": "true", "allowWatchBookmarks": "true", "fieldSelector": "metadata.name=none",
	}})
	var selections []request
	for _, label := range allFieldLabels {
		selector := map[string]string{"fieldSelector": "metadata.name=" + stub.Name + "," + label + "!="}
		selections = append(selections, request{verb: "list by a field", method: "GET", path: collection, query: selector})
	}
	for _, next := range slices.Concat([]request{
		{verb: "update of a missing object", method: "PUT", path: path, body: merge(manifest, `{"metadata":{"uid":"another"}}`)},
		{verb: "update of a missing object", method: "PUT", path: path, body: manifest},
		{verb: "delete", method: "DELETE", path: path},
		{verb: "dry run", method: "POST", path: collection, query: dryRun, body: merge(manifest, `{"metadata":{"generation":7}}`)},
		{verb: "create", method: "POST", path: collection, body: manifest},
	}, selections, []request{
		{verb: "unchanged update", method: "PUT", path: path, body: manifest, edit: "{}"},
		{verb: "update without a version", method: "PUT", path: path, body: manifest, edit: `{"metadata":{"resourceVersion":null}}`},
		{verb: "patch status", method: "PATCH", path: path + "/status", patchType: types.MergePatchType, body: `{"metadata":{"labels":{"a":"b"}}}`},
		{verb: "delete", method: "DELETE", path: path},
	}) {
		s.send(next.verb, next.String(), func(ctx context.Context, side int) result {
			response, body := sides[side].fetch(ctx, next)
			if r.kind == "CustomResourceDefinition" && next.verb == "create" {
				// Upstream starts a watch cache on first use. The cleanup after a delete would race with that.
				sides[side].awaitPath(t, "/apis/webconsole2.operator.openshift.io/v1alpha1/openshiftwebconsoleconfigs")
			}
			if slices.Contains(controlledKinds, r.kind) && next.method != "GET" {
				time.Sleep(time.Second) // Nothing signals that a controller has no more to write.
			}
			return sides[side].describe(ctx, response, body)
		})
	}
	totals.add("every kind", s)
}
