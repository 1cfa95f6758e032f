package differential

import (
	"fmt"
	"slices"
	"strings"
)

// The second namespace sorts after the first by name, but before it by key. Both sort after kube-system.
var (
	namespaces = []string{"one", "one-b"}
	names      = []string{"t-a", "t-b", "t-c"}
)

// resource is one version of a resource, and the content that requests give its objects.
type resource struct {
	apiVersion, plural, kind string
	clusterScoped            bool
	base                     string   // a valid object, without type and metadata
	edits                    []string // merge patches
	statusEdits              []string // merge patches; none if there is no status subresource
	selectors                []string // field selectors that match the base
}

// family is the versions of a resource that share their keys.
type family struct {
	prefix   string
	versions []resource
}

// path returns the URL path of an object, or of a collection if the name is empty.
func (r resource) path(namespace, name string) string {
	path := "/apis/" + r.apiVersion
	if r.apiVersion == "v1" {
		path = "/api/v1"
	}
	if namespace != "" && !r.clusterScoped {
		path += "/namespaces/" + namespace
	}
	return strings.TrimSuffix(path+"/"+r.plural+"/"+name, "/")
}

// identity returns an object that has only its type and name.
func (r resource) identity(name string) string {
	return fmt.Sprintf(`{"apiVersion":%q,"kind":%q,"metadata":{"name":%q}}`, r.apiVersion, r.kind, name)
}

// manifest returns a valid object that all generated selectors, except those on names, match.
func (r resource) manifest(namespace, name string) string {
	return merge(r.identity(name), strings.ReplaceAll(r.base, "NAMESPACE", namespace), `{"metadata":{"labels":{"tier":"a"}}}`)
}

func (f family) key(namespace, name string) string {
	if f.versions[0].clusterScoped {
		return f.prefix + name
	}
	return f.prefix + namespace + "/" + name
}

var namespaceResource = resource{
	apiVersion: "v1", plural: "namespaces", kind: "Namespace", clusterScoped: true, base: `{}`,
	edits:       []string{`{"spec":{"finalizers":[]}}`, `{"spec":{"finalizers":["example.com/x"]}}`},
	statusEdits: []string{`{"status":{"conditions":[{"type":"A","status":"True"}]}}`, `{"status":{"phase":"Terminating"}}`},
	selectors:   []string{"status.phase=Active"},
}

var families = []family{
	{"/registry/configmaps/", []resource{{
		apiVersion: "v1", plural: "configmaps", kind: "ConfigMap", base: `{"data":{"k":"1"}}`,
		edits: []string{
			`{"data":{"k":"2"}}`, `{"data":{"j":"<é>"}}`, `{"data":{"k":null}}`, `{"data":null}`, `{"data":{"k":""}}`,
			`{"binaryData":{"b":"AP8="}}`, `{"immutable":false}`, `{"immutable":true}`,
		},
	}}},
	{"/registry/leases/", []resource{{
		apiVersion: "coordination.k8s.io/v1", plural: "leases", kind: "Lease", base: `{"spec":{"holderIdentity":"a"}}`,
		edits: []string{
			`{"spec":{"holderIdentity":"b"}}`, `{"spec":{"renewTime":"2001-02-03T04:05:06.000007Z"}}`,
			`{"spec":{"leaseTransitions":0}}`, `{"spec":{"holderIdentity":""}}`, `{"spec":null}`,
		},
	}}},
	{"/registry/pods/", []resource{{
		apiVersion: "v1", plural: "pods", kind: "Pod",
		base: `{"spec":{"nodeName":"n1","terminationGracePeriodSeconds":7200,"containers":[{"name":"c","image":"i:1"}]}}`,
		edits: []string{
			`{"spec":{"containers":[{"name":"c","image":"i:2"}]}}`, `{"spec":{"activeDeadlineSeconds":60}}`, `{"spec":{"nodeName":null}}`,
		},
		statusEdits: []string{
			`{"status":{"phase":"Running"}}`, `{"status":{"phase":"Succeeded"}}`, `{"status":{"podIP":"10.0.0.1"}}`,
			`{"status":{"conditions":[{"type":"Ready","status":"True"}]}}`, `{"status":{"nominatedNodeName":"n2"}}`,
		},
		selectors: []string{
			"spec.nodeName=n1", "status.phase=Pending", "status.phase!=Succeeded", "status.podIP=", "status.podIPs=", "spec.host=n1",
			"spec.restartPolicy=Always", "spec.schedulerName=default-scheduler", "spec.serviceAccountName=", "spec.hostNetwork=false",
			"status.nominatedNodeName=",
		},
	}}},
	{"/registry/example.com/widgets/", []resource{widget("v1"), widget("v2")}},
	{"/registry/deployments/", []resource{{
		apiVersion: "apps/v1", plural: "deployments", kind: "Deployment",
		base: `{"spec":{"selector":{"matchLabels":{"a":"b"}},
			"template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c","image":"i:1"}]}}}}`,
		edits: []string{
			`{"spec":{"replicas":0}}`, `{"spec":{"replicas":3}}`, `{"spec":{"replicas":null}}`, `{"spec":{"paused":true}}`,
			`{"spec":{"template":{"spec":{"containers":[{"name":"d","image":"j:1"},{"name":"c","image":"i:2"}]}}}}`,
			`{"spec":{"template":{"spec":{"containers":[{"name":"c","image":"i:1","ports":[{"containerPort":80}]}]}}}}`,
			`{"spec":{"strategy":{"rollingUpdate":{"maxSurge":2}}}}`,
		},
		statusEdits: []string{`{"status":{"replicas":2}}`, `{"status":{"conditions":[{"type":"Available","status":"True"}]}}`},
	}}},
	{"/registry/secrets/", []resource{{
		apiVersion: "v1", plural: "secrets", kind: "Secret", base: `{"data":{"k":"MQ=="}}`,
		edits: []string{
			`{"data":{"k":"Mg=="}}`, `{"stringData":{"k":"1"}}`, `{"stringData":{"j":"3"}}`, `{"data":{"k":""}}`, `{"data":null}`,
			`{"type":"example.com/x"}`,
		},
		selectors: []string{"type=Opaque"},
	}}},
	{"/registry/events/", []resource{{
		apiVersion: "v1", plural: "events", kind: "Event",
		base:      merge(eventBase, `{"involvedObject":{"kind":"Pod","name":"p","namespace":"NAMESPACE"},"reportingComponent":"c"}`),
		edits:     []string{eventSeries, `{"message":"m"}`, `{"count":2}`, `{"reason":"Other"}`},
		selectors: eventSelectors("involvedObject", "source=c", "reportingComponent=c"),
	}, {
		apiVersion: "events.k8s.io/v1", plural: "events", kind: "Event",
		base:      merge(eventBase, `{"regarding":{"kind":"Pod","name":"p","namespace":"NAMESPACE"},"reportingController":"c"}`),
		edits:     []string{eventSeries, `{"series":null}`, `{"note":"n"}`},
		selectors: eventSelectors("regarding", "reportingController=c"),
	}}},
	{"/registry/persistentvolumeclaims/", []resource{{
		apiVersion: "v1", plural: "persistentvolumeclaims", kind: "PersistentVolumeClaim",
		base: `{"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}`,
		edits: []string{
			`{"spec":{"volumeName":"v"}}`, `{"spec":{"resources":{"requests":{"storage":"1024Mi"}}}}`, `{"spec":{"storageClassName":"s"}}`,
		},
		statusEdits: []string{`{"status":{"phase":"Bound"}}`, `{"status":{"capacity":{"storage":"1.5Gi"}}}`},
	}}},
	{"/registry/namespaces/", []resource{namespaceResource}},
}

const (
	eventBase   = `{"eventTime":"2001-02-03T04:05:06.000007Z","type":"Normal","reason":"Started","action":"a","reportingInstance":"i"}`
	eventSeries = `{"series":{"count":2,"lastObservedTime":"2001-02-03T04:05:07.000000Z"}}`
)

// eventSelectors adds the selectors of both API groups, which have different names for the object of an Event.
func eventSelectors(object string, selectors ...string) []string {
	for _, term := range []string{"name=p", "kind=Pod", "namespace=" + namespaces[0], "uid=", "apiVersion=", "resourceVersion=", "fieldPath="} {
		selectors = append(selectors, object+"."+term)
	}
	return append(selectors, "reason=Started", "type=Normal")
}

// fieldLabels returns the labels that the selectors of these resources use.
func fieldLabels(resources ...resource) (labels []string) {
	for _, r := range resources {
		for _, selector := range r.selectors {
			labels = append(labels, selector[:strings.IndexAny(selector, "!=")])
		}
	}
	return labels
}

// allFieldLabels has each label that some kind supports, except for metadata.name.
var allFieldLabels = func() []string {
	labels := []string{
		"metadata.namespace", "spec.unschedulable", "status.replicas", "status.successful", "spec.clusterIP", "spec.type",
		"spec.signerName", "spec.podName", "spec.driver", "spec.pool.name", "spec.size",
	}
	for _, f := range families {
		labels = append(labels, fieldLabels(f.versions...)...)
	}
	return slices.Compact(slices.Sorted(slices.Values(labels)))
}()

func widget(version string) resource {
	return resource{
		apiVersion: "example.com/" + version, plural: "widgets", kind: "Widget", base: `{"spec":{"color":"red"}}`,
		edits: []string{
			`{"spec":{"color":"blue"}}`, `{"spec":{"size":2}}`, `{"spec":{"size":null}}`, `{"spec":{"parts":[{"name":"p","count":1}]}}`,
			`{"spec":{"parts":[{"name":"q"},{"name":"p"}]}}`, `{"spec":{"unknown":1}}`,
			`{"spec":{"free":{"a":[1.5,"<"]}}}`, `{"spec":{"replicas":3}}`, `{"spec":{"size":"large"}}`, `{"spec":null}`,
		},
		statusEdits: []string{`{"status":{"ready":true}}`, `{"status":{"ready":false}}`, `{"status":{"replicas":2}}`, `{"status":null}`},
		selectors:   []string{"spec.color=red"},
	}
}

// metadataEdits are values of `metadata` in a merge patch.
var metadataEdits = []string{
	`{"labels":{"tier":"b"}}`, `{"finalizers":["example.com/x"]}`, `{"finalizers":null}`, `{"labels":{"tier":"a"}}`,
	`{"labels":{"tier":null}}`, `{"annotations":{"note":"1"}}`, `{"annotations":null}`, `{"finalizers":[]}`,
	`{"finalizers":["example.com/y","example.com/x"]}`, `{"finalizers":["orphan","example.com/x"]}`, `{"finalizers":["foregroundDeletion"]}`,
	`{"ownerReferences":[{"apiVersion":"v1","kind":"Node","name":"n","uid":"u"}]}`,
}

// systemEdits set metadata that belongs to the server, or that contradicts the URL.
var systemEdits = []string{
	`{"generation":7}`, `{"selfLink":"/link"}`, `{"creationTimestamp":"2001-02-03T04:05:06Z"}`, `{"deletionTimestamp":"2001-02-03T04:05:06Z"}`,
	`{"deletionTimestamp":null}`, `{"deletionGracePeriodSeconds":0}`, `{"managedFields":[{}]}`, `{"managedFields":[]}`,
	`{"generateName":"g-"}`, `{"namespace":"other"}`, `{"name":"t-c"}`,
}

// jsonPatchOperations can fail, depending on the object.
var jsonPatchOperations = []string{
	`{"op":"add","path":"/metadata/labels","value":{"tier":"b"}}`, `{"op":"add","path":"/metadata/finalizers","value":[]}`,
	`{"op":"replace","path":"/metadata/labels/tier","value":"a"}`, `{"op":"copy","from":"/metadata/labels","path":"/metadata/annotations"}`,
	`{"op":"remove","path":"/metadata/finalizers/0"}`, `{"op":"add","path":"/metadata/finalizers/-","value":"example.com/y"}`,
	`{"op":"remove","path":"/metadata/resourceVersion"}`, `{"op":"remove","path":"/metadata/uid"}`,
}

// Query parameters, which also go to requests that have no use for them.
var (
	readParameters = []string{
		"watch=1", "limit=1", "labelSelector=tier=b", "fieldSelector=metadata.name=t-b", "resourceVersion=x", "resourceVersionMatch=Exact",
		"continue=x", "sendInitialEvents=true", "limit=x", "labelSelector==", "fieldSelector=x", "timeoutSeconds=x",
	}
	writeParameters = []string{
		"dryRun=All", "force=true", "fieldManager=c", "gracePeriodSeconds=0", "propagationPolicy=Orphan", "fieldValidation=Strict",
		"dryRun=x", "gracePeriodSeconds=x", "propagationPolicy=x", "fieldValidation=x",
	}
)
