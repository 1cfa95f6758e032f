package differential

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"
)

// request is an HTTP request whose query and body have placeholders for revisions and UIDs; see [mapping].
type request struct {
	verb, method, path string
	query              map[string]string // Empty values are not sent.
	patchType          types.PatchType
	body               string
	protobuf           bool // whether the body is converted before it is sent
	accept             string
	// If set, this merge patch is applied to the current object to make the body, or to `body` if there is no object.
	edit string
}

func (r request) url(value func(string) string) string {
	query := url.Values{}
	for name, text := range r.query {
		if text != "" {
			query.Set(name, value(text))
		}
	}
	return strings.TrimSuffix(r.path+"?"+query.Encode(), "?")
}

func (r request) String() string {
	body := r.body
	if r.edit != "" {
		body = "the current object with " + r.edit
	}
	if r.protobuf {
		body += " as protobuf"
	}
	if r.accept != "" {
		body += " accepting " + r.accept
	}
	target := must(url.QueryUnescape(r.url(strings.Clone)))
	return strings.Join(strings.Fields(fmt.Sprintln(r.method, target, r.patchType, body)), " ")
}

// merge applies merge patches to a document.
func merge(document string, patches ...string) string {
	for _, patch := range patches {
		document = string(must(jsonpatch.MergePatch([]byte(document), []byte(patch))))
	}
	return document
}

// combine joins two merge patches.
func combine(a, b string) string {
	return string(must(jsonpatch.MergeMergePatches([]byte(a), []byte(b))))
}

// object formats a JSON object, without the fields that are nil or empty strings.
func object(fields map[string]any) string {
	maps.DeleteFunc(fields, func(_ string, value any) bool { return value == nil || value == "" })
	return string(must(json.Marshal(fields)))
}

// kubeGenerator draws one request.
type kubeGenerator struct {
	*rapid.T
	resource
	family
	state           *kubeSide // upstream's, to aim at what exists
	cached          bool
	namespace, name string
}

// pick chooses the request's object. Mostly, it exists or is missing as the verb needs.
func (g *kubeGenerator) pick(existing bool) {
	var all, fitting [][2]string
	for i, namespace := range namespaces {
		for _, name := range names[:len(names)-i] {
			all = append(all, [2]string{namespace, name})
			if (g.state.stored[g.key(namespace, name)].kv != nil) == existing {
				fitting = append(fitting, [2]string{namespace, name})
			}
		}
	}
	if oneIn(g.T, 8) || fitting == nil {
		fitting = all
	}
	// The draw does not depend on the state, so that shrinking can remove earlier requests.
	target := fitting[rapid.IntRange(0, 7).Draw(g.T, "")%len(fitting)]
	g.namespace, g.name = target[0], target[1]
}

func (g *kubeGenerator) pastRevision() string {
	return fmt.Sprint("@r", max(0, len(g.state.revisions)-1-choose(g.T, 0, 1, 2, 3, 5, 9)))
}

// preconditions draws a UID and a resourceVersion, each once in n draws. A deleted object's count as current.
func (g *kubeGenerator) preconditions(n int) map[string]any {
	last := g.state.stored[g.key(g.namespace, g.name)]
	uid, version := sometimes(g.T, n, last.uid, last.uid, "@uid1", "another"), last.revision
	if oneIn(g.T, 4) {
		version = choose(g.T, g.pastRevision(), futureRevision, "0", "x")
	}
	return map[string]any{"uid": uid, "resourceVersion": sometimes(g.T, n, version)}
}

// changes draws a merge patch, which may change nothing.
func (g *kubeGenerator) changes(status bool, preconditionsOneIn int) string {
	metadata := object(g.preconditions(preconditionsOneIn))
	if oneIn(g.T, 2) {
		metadata = combine(metadata, choose(g.T, metadataEdits...))
	}
	if oneIn(g.T, 16) {
		metadata = combine(metadata, choose(g.T, systemEdits...))
	}
	patch := `{"metadata":` + metadata + `}`
	if oneIn(g.T, 2) {
		patch = combine(patch, choose(g.T, g.edits...))
	}
	if g.statusEdits != nil && status != oneIn(g.T, 8) {
		patch = combine(patch, choose(g.T, g.statusEdits...))
	}
	return patch
}

// vary draws what any request can have: protobuf, and a parameter that may be meant for another verb.
func (g *kubeGenerator) vary(r request) request {
	hasBuiltInBody := r.method == "DELETE" || r.body != "" && r.patchType == "" && (g.kind != "Widget" || r.verb == "update scale")
	r.protobuf, r.accept = hasBuiltInBody && oneIn(g.T, 4), sometimes(g.T, 4, acceptProtobuf)
	if r.protobuf && r.method == "DELETE" {
		r.body = merge(r.body, object(map[string]any{"kind": "DeleteOptions", "apiVersion": choose(g.T, "v1", "apps/v1")}))
	}
	if oneIn(g.T, 8) {
		parameters := slices.Concat(readParameters, writeParameters)
		if r.verb == "watch" || strings.HasPrefix(r.verb, "list") {
			parameters = writeParameters
		}
		name, value, _ := strings.Cut(choose(g.T, parameters...), "=")
		query := map[string]string{}
		maps.Copy(query, r.query)
		r.query, query[name] = query, value
	}
	return r
}

func (g *kubeGenerator) writeOptions() map[string]string {
	return map[string]string{"dryRun": sometimes(g.T, 8, "All"), "fieldManager": sometimes(g.T, 2, "a", "b")}
}

func (g *kubeGenerator) create() request {
	g.pick(false)
	body := merge(g.manifest(g.namespace, g.name), g.changes(false, 16))
	if g.kind == "Pod" && oneIn(g.T, 2) {
		body = merge(body, `{"spec":{"nodeName":null}}`) // so that it can be bound
	}
	return request{verb: "create", method: "POST", path: g.path(g.namespace, ""), query: g.writeOptions(), body: body}
}

// write starts an update or patch of an object or its status.
func (g *kubeGenerator) write(verb, method string, existing bool) (r request, status bool) {
	g.pick(existing)
	r = request{verb: verb, method: method, path: g.path(g.namespace, g.name), query: g.writeOptions()}
	if status = g.statusEdits != nil && oneIn(g.T, 4); status {
		r.verb, r.path = verb+" status", r.path+"/status"
	}
	return r, status
}

func (g *kubeGenerator) update() request {
	r, status := g.write("update", "PUT", true)
	if g.kind == "Namespace" && !status && oneIn(g.T, 2) {
		r.verb, r.path = "finalize", r.path+"/finalize"
	}
	if r.body = g.manifest(g.namespace, g.name); oneIn(g.T, 2) {
		r.edit = g.changes(status, 8)
	} else {
		r.body = merge(r.body, g.changes(status, 2))
	}
	return r
}

func (g *kubeGenerator) mergePatch() request {
	r, status := g.write("merge patch", "PATCH", true)
	r.patchType, r.body = types.MergePatchType, g.changes(status, 8)
	return r
}

func (g *kubeGenerator) strategicPatch() request {
	r, status := g.write("strategic patch", "PATCH", true)
	r.patchType, r.body = types.StrategicMergePatchType, g.changes(status, 8)
	if oneIn(g.T, 8) {
		r.body = choose(g.T, `{"metadata":{"$deleteFromPrimitiveList/finalizers":["example.com/x"]}}`, `{"metadata":{"labels":{"$patch":"delete"}}}`)
	}
	return r
}

func (g *kubeGenerator) jsonPatch() request {
	r, _ := g.write("JSON patch", "PATCH", true)
	operations, preconditions := []string{choose(g.T, jsonPatchOperations...)}, g.preconditions(4)
	for _, field := range slices.Sorted(maps.Keys(preconditions)) {
		if op, value := choose(g.T, "test", "replace"), preconditions[field]; value != "" {
			operations = append(operations, object(map[string]any{"op": op, "path": "/metadata/" + field, "value": value}))
		}
	}
	r.patchType, r.body = types.JSONPatchType, "["+strings.Join(operations, ",")+"]"
	return r
}

func (g *kubeGenerator) apply() request {
	r, status := g.write("apply", "PATCH", !oneIn(g.T, 4))
	r.query["fieldManager"], r.query["force"] = choose(g.T, "a", "b"), sometimes(g.T, 2, "true")
	whole := g.manifest(g.namespace, g.name)
	manifest, changes := choose(g.T, whole, whole, g.identity(g.name)), g.changes(status, 8)
	if r.patchType, r.body = types.ApplyPatchType, merge(manifest, changes); oneIn(g.T, 8) {
		r.body = combine(manifest, changes) // with its nulls
	}
	return r
}

func (g *kubeGenerator) delete() request {
	g.pick(true)
	return request{verb: "delete", method: "DELETE", path: g.path(g.namespace, g.name), body: g.deleteOptions(g.preconditions(4))}
}

func (g *kubeGenerator) deleteOptions(preconditions map[string]any) string {
	return object(map[string]any{
		"dryRun":             sometimes[any](g.T, 8, []string{"All"}),
		"gracePeriodSeconds": sometimes[any](g.T, 2, 0, 3600, 10800, -1),
		"propagationPolicy":  sometimes(g.T, 2, "Background", "Foreground", "Orphan"),
		"orphanDependents":   sometimes[any](g.T, 16, false, true),
		"preconditions":      json.RawMessage(object(preconditions)),
	})
}

func (g *kubeGenerator) deleteCollection() request {
	r := g.list()
	r.verb, r.method, r.body = "delete collection", "DELETE", g.delete().body
	return r
}

// readVersion draws the resourceVersion of a read.
func (g *kubeGenerator) readVersion() string {
	switch {
	case oneIn(g.T, 16) && (!g.cached || oneIn(g.T, 16)): // The watch cache waits three seconds for it.
		return futureRevision
	case oneIn(g.T, 32):
		return "x"
	case oneIn(g.T, 16) && (!g.cached || g.kind == "Widget"): // Other caches start before or after the first write.
		return "1"
	case oneIn(g.T, 2):
		return g.pastRevision()
	}
	return choose(g.T, "", "0")
}

func (g *kubeGenerator) get() request {
	g.pick(true)
	return request{verb: "get", method: "GET", path: g.path(g.namespace, g.name), query: map[string]string{"resourceVersion": g.readVersion()}}
}

// collection starts a list or watch. Its selectors match the first object's manifest, which ends a watch.
func (g *kubeGenerator) collection(verb string) request {
	namespace := choose(g.T, namespaces[0], "")
	fields := sometimes(g.T, 2, append([]string{"metadata.name=" + names[0], "metadata.name!=" + names[1]}, g.selectors...)...)
	if oneIn(g.T, 4) {
		fields = g.anyFieldLabel() + "!=none"
	}
	if namespace == "" && !g.clusterScoped {
		// The servers keep ConfigMaps and Leases of their own in kube-system.
		scopes := []string{"metadata.namespace!=kube-system", "metadata.namespace=" + namespaces[0]}
		if g.kind != "ConfigMap" && g.kind != "Lease" {
			scopes[0] = ""
		}
		fields = strings.Trim(fields+","+choose(g.T, scopes...), ",")
	}
	return request{verb: verb, method: "GET", path: g.path(namespace, ""), query: map[string]string{
		"fieldSelector":   fields,
		"labelSelector":   sometimes(g.T, 2, "tier=a", "tier!=b", "tier", "tier in (a,b)", "!other"),
		"resourceVersion": g.readVersion(),
	}}
}

// anyFieldLabel draws a label of another version or another kind, or one of the resource's own.
func (g *kubeGenerator) anyFieldLabel() string {
	if labels := fieldLabels(g.versions...); labels != nil && oneIn(g.T, 2) {
		return choose(g.T, labels...)
	}
	return choose(g.T, allFieldLabels...)
}

func (g *kubeGenerator) list() request {
	r := g.collection("list")
	r.query["limit"] = choose(g.T, "", "1", "2", "1", "-1")
	if r.query["resourceVersion"] != "" || oneIn(g.T, 16) {
		r.query["resourceVersionMatch"] = sometimes(g.T, 2, "NotOlderThan", "Exact")
	}
	return r
}

// nextPage continues a list, if there is one.
func (g *kubeGenerator) nextPage(r request) request {
	if r.query == nil {
		return g.list()
	}
	r.verb, r.query = "list next page", maps.Clone(r.query)
	r.query["continue"], r.query["limit"] = "@continue", choose(g.T, "1", "2", "")
	r.query["resourceVersion"], r.query["resourceVersionMatch"] = sometimes(g.T, 8, "0", g.pastRevision()), ""
	return r
}

func (g *kubeGenerator) watch() request {
	r := g.collection("watch")
	r.query["watch"], r.query["allowWatchBookmarks"] = "true", sometimes(g.T, 2, "true")
	r.query["sendInitialEvents"] = sometimes(g.T, 2, "true", "false")
	if r.query["sendInitialEvents"] != "" {
		r.query["resourceVersionMatch"] = "NotOlderThan"
	}
	if oneIn(g.T, 32) {
		r.query["resourceVersionMatch"] = choose(g.T, "", "Exact", "NotOlderThan")
	}
	// Without a cache, upstream lists after it has responded. Only the bookmark says when the next write cannot interfere.
	if !g.cached && r.hasInitialEvents() {
		r.query["allowWatchBookmarks"] = "true"
	}
	return r
}

func (r request) hasInitialEvents() bool {
	version, send := r.query["resourceVersion"], r.query["sendInitialEvents"]
	return send == "true" || send == "" && (version == "" || version == "0")
}
