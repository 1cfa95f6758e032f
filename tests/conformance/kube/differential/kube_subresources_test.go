package differential

import (
	"encoding/json"
	"fmt"

	"k8s.io/apimachinery/pkg/types"
)

// subresources returns the generators for those that have a kind of their own.
func (g *kubeGenerator) subresources() []func() request {
	return map[string][]func() request{"Deployment": {g.scale}, "Widget": {g.scale}, "Pod": {g.bind, g.evict, g.bind}}[g.kind]
}

// subresourceBody returns a Scale, a Binding or an Eviction for the request's object.
func (g *kubeGenerator) subresourceBody(apiVersion, kind, content string) string {
	metadata := object(g.preconditions(8))
	if oneIn(g.T, 4) {
		metadata = combine(metadata, choose(g.T, metadataEdits...))
	}
	if oneIn(g.T, 8) {
		metadata = combine(metadata, choose(g.T, systemEdits...))
	}
	return merge(resource{apiVersion: apiVersion, kind: kind}.identity(g.name), `{"metadata":`+metadata+`}`, content)
}

func (g *kubeGenerator) scale() request {
	if oneIn(g.T, 4) {
		r := g.get()
		r.verb, r.path = "get scale", r.path+"/scale"
		return r
	}
	g.pick(true)
	spec := choose(g.T, `{"replicas":2}`, `{"replicas":0}`, `{"replicas":1}`, `{}`, `{"replicas":-1}`)
	r := request{verb: "patch scale", method: "PATCH", path: g.path(g.namespace, g.name) + "/scale", query: g.writeOptions()}
	r.body = g.subresourceBody("autoscaling/v1", "Scale", `{"spec":`+spec+`}`)
	switch r.patchType = choose(g.T, "", types.ApplyPatchType, types.MergePatchType, types.StrategicMergePatchType, types.JSONPatchType); r.patchType {
	case "":
		r.verb, r.method = "update scale", "PUT"
	case types.ApplyPatchType:
		r.verb, r.query["fieldManager"], r.query["force"] = "apply scale", choose(g.T, "a", "b"), sometimes(g.T, 2, "true")
	case types.JSONPatchType:
		r.body = fmt.Sprintf(`[{"op":"replace","path":"/spec","value":%s}]`, spec)
	}
	return r
}

func (g *kubeGenerator) bind() request {
	g.pick(true)
	target := choose(g.T, `{"name":"n1"}`, `{"kind":"Node","name":"n2"}`, `{"name":"n2"}`)
	if oneIn(g.T, 8) {
		target = choose(g.T, `{"kind":"Pod","name":"n1"}`, `{"name":"N"}`, `{}`)
	}
	body := g.subresourceBody("v1", "Binding", `{"target":`+target+`}`)
	return request{verb: "bind", method: "POST", path: g.path(g.namespace, g.name) + "/binding", query: g.writeOptions(), body: body}
}

func (g *kubeGenerator) evict() request {
	g.pick(true)
	preconditions := g.preconditions(4)
	// Without a resourceVersion, upstream retries a conflict for ten seconds.
	if last := g.state.stored[g.key(g.namespace, g.name)]; preconditions["resourceVersion"] == "" && preconditions["uid"] != last.uid {
		preconditions["uid"] = ""
	}
	options := object(map[string]any{"deleteOptions": sometimes[any](g.T, 2, json.RawMessage(g.deleteOptions(preconditions)))})
	body := g.subresourceBody("policy/v1", "Eviction", options)
	return request{verb: "evict", method: "POST", path: g.path(g.namespace, g.name) + "/eviction", query: g.writeOptions(), body: body}
}
