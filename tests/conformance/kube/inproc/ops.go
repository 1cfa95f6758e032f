package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	genericapirequest "k8s.io/apiserver/pkg/endpoints/request"
	"k8s.io/apiserver/pkg/registry/rest"
	"k8s.io/apiserver/pkg/warning"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	_ "k8s.io/kubernetes/pkg/controlplane" // registers every group
	"k8s.io/kubernetes/pkg/printers"
	printersinternal "k8s.io/kubernetes/pkg/printers/internalversion"
	"k8s.io/kubernetes/pkg/registry/apps/deployment"
	"k8s.io/kubernetes/pkg/registry/apps/replicaset"
	"k8s.io/kubernetes/pkg/registry/coordination/lease"
	"k8s.io/kubernetes/pkg/registry/core/configmap"
	"k8s.io/kubernetes/pkg/registry/core/event"
	"k8s.io/kubernetes/pkg/registry/core/namespace"
	"k8s.io/kubernetes/pkg/registry/core/node"
	"k8s.io/kubernetes/pkg/registry/core/pod"
	"k8s.io/kubernetes/pkg/registry/core/secret"
	"k8s.io/kubernetes/pkg/registry/core/service"
	"k8s.io/kubernetes/pkg/registry/core/serviceaccount"
	"sigs.k8s.io/yaml"
)

type request struct {
	Op        string `json:"op"`
	Group     string `json:"group"`
	Version   string `json:"version"`
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`       // of the request's path; default "default"
	Input     string `json:"input"`           // JSON text, or YAML for yaml2json and with media yaml
	Old       string `json:"old"`             // the object before, for update
	Sub       string `json:"subresource"`     // for update: status, ephemeralcontainers, resize
	Patch     string `json:"patch"`           // for patch
	Type      string `json:"type"`            // of the patch: strategic, merge, json
	Original  string `json:"original"`        // for twoway, threeway: the last applied configuration
	Modified  string `json:"modified"`        // for twoway, threeway: the desired configuration
	Current   string `json:"current"`         // for threeway: the live object
	Media     string `json:"media"`           // json (default) or yaml
	Validate  string `json:"fieldValidation"` // Strict (default), Warn or Ignore

	NoOverwrite bool `json:"noOverwrite"` // for threeway: fail on conflicting changes
}

type response struct {
	Object   json.RawMessage `json:"object_json,omitempty"`
	Proto    []byte          `json:"proto_b64,omitempty"`
	Warnings []string        `json:"warnings,omitempty"`
	Status   json.RawMessage `json:"status,omitempty"`
	Text     string          `json:"text,omitempty"`
	Error    string          `json:"error,omitempty"` // an error that is not a Status
}

type strategy interface {
	rest.RESTCreateStrategy
	rest.RESTUpdateStrategy
}

var strategies = map[schema.GroupKind]strategy{
	{Kind: "Namespace"}:                           namespace.Strategy,
	{Kind: "Node"}:                                node.Strategy,
	{Kind: "Pod"}:                                 pod.Strategy,
	{Kind: "Service"}:                             service.Strategy,
	{Kind: "ConfigMap"}:                           configmap.Strategy,
	{Kind: "Secret"}:                              secret.Strategy,
	{Kind: "ServiceAccount"}:                      serviceaccount.Strategy,
	{Kind: "Event"}:                               event.Strategy,
	{Group: "events.k8s.io", Kind: "Event"}:       event.Strategy,
	{Group: "apps", Kind: "Deployment"}:           deployment.Strategy,
	{Group: "apps", Kind: "ReplicaSet"}:           replicaset.Strategy,
	{Group: "coordination.k8s.io", Kind: "Lease"}: lease.Strategy,
}

type subresource struct {
	kind schema.GroupKind
	name string
}

var subresources = map[subresource]rest.RESTUpdateStrategy{
	{schema.GroupKind{Kind: "Pod"}, "status"}:                       pod.StatusStrategy,
	{schema.GroupKind{Kind: "Pod"}, "ephemeralcontainers"}:          pod.EphemeralContainersStrategy,
	{schema.GroupKind{Kind: "Pod"}, "resize"}:                       pod.ResizeStrategy,
	{schema.GroupKind{Kind: "Node"}, "status"}:                      node.StatusStrategy,
	{schema.GroupKind{Kind: "Namespace"}, "status"}:                 namespace.StatusStrategy,
	{schema.GroupKind{Kind: "Service"}, "status"}:                   service.StatusStrategy,
	{schema.GroupKind{Group: "apps", Kind: "Deployment"}, "status"}: deployment.StatusStrategy,
	{schema.GroupKind{Group: "apps", Kind: "ReplicaSet"}, "status"}: replicaset.StatusStrategy,
}

// Fixed replacements for the server's random values and timestamps.
const fixedUID = "00000000-0000-4000-8000-000000000000"

var fixedTime = metav1.NewTime(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC))

type warnings []string

func (w *warnings) AddWarning(_, text string) { *w = append(*w, text) }

func (r *request) gvk() schema.GroupVersionKind {
	return schema.GroupVersionKind{Group: r.Group, Version: r.Version, Kind: r.Kind}
}

func handle(r *request) (a response) {
	defer func() {
		if p := recover(); p != nil {
			a = response{Error: fmt.Sprint("panic: ", p)}
		}
	}()
	switch r.Op {
	case "yaml2json":
		b, err := yaml.YAMLToJSON([]byte(r.Input))
		return textOf(string(b), err)
	case "json2yaml":
		b, err := yaml.JSONToYAML([]byte(r.Input))
		return textOf(string(b), err)
	case "patch":
		b, err := patch(r)
		return textOf(string(b), err)
	case "twoway", "threeway":
		b, err := makePatch(r)
		return textOf(string(b), err)
	}
	if !legacyscheme.Scheme.Recognizes(r.gvk()) {
		return response{Error: "no kind " + r.gvk().String()}
	}
	var w warnings
	ctx := warning.WithWarningRecorder(context.Background(), &w)
	obj, err := decode(ctx, r, r.Input, &w)
	if err == nil {
		switch r.Op {
		case "decode", "default": // decoding defaults, as in the server
		case "create":
			obj, err = create(ctx, r, obj)
		case "update":
			var old runtime.Object
			if old, err = decode(ctx, r, r.Old, &warnings{}); err == nil {
				err = update(ctx, r, obj, old)
			}
		case "table":
			return table(obj)
		default:
			return response{Error: "no operation " + r.Op}
		}
	}
	a.Warnings = w
	if err != nil {
		a.Status, a.Error = status(err)
		return a
	}
	return encode(r, obj, a)
}

func textOf(s string, err error) response {
	if err != nil {
		return response{Error: err.Error()}
	}
	return response{Text: s}
}

func marshal(v any) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	err := e.Encode(v)
	return bytes.TrimSuffix(b.Bytes(), []byte("\n")), err
}

func status(err error) (json.RawMessage, string) {
	s, ok := err.(apierrors.APIStatus)
	if !ok {
		return nil, err.Error()
	}
	st := s.Status()
	b, e := json.Marshal(st)
	if e != nil {
		return nil, e.Error()
	}
	return b, ""
}

func serializer(media string, strict bool) runtime.Serializer {
	for _, info := range legacyscheme.Codecs.SupportedMediaTypes() {
		if info.MediaType == media {
			if strict {
				return info.StrictSerializer
			}
			return info.Serializer
		}
	}
	return nil
}

// decode processes a body like the create and update handlers: strict decoding, defaulting and conversion to
// the internal type, with the same error messages.
func decode(ctx context.Context, r *request, body string, w *warnings) (runtime.Object, error) {
	media := "application/json"
	if r.Media == "yaml" {
		media = "application/yaml"
	}
	gvk := r.gvk()
	into, err := legacyscheme.Scheme.New(schema.GroupVersionKind{Group: gvk.Group, Version: runtime.APIVersionInternal, Kind: gvk.Kind})
	if err != nil {
		return nil, err
	}
	hub := schema.GroupVersion{Group: gvk.Group, Version: runtime.APIVersionInternal}
	if kinds, _, err := legacyscheme.Scheme.ObjectKinds(into); err == nil {
		hub = schema.GroupVersion{Group: kinds[0].Group, Version: runtime.APIVersionInternal}
	}
	obj, got, err := legacyscheme.Codecs.DecoderToVersion(serializer(media, r.Validate != "Ignore"), hub).Decode([]byte(body), &gvk, into)
	if err != nil {
		strict, isStrict := runtime.AsStrictDecodingError(err)
		switch {
		case isStrict && obj != nil && r.Validate == "Warn":
			for _, e := range strict.Errors() {
				warning.AddWarning(ctx, "", e.Error())
			}
		case isStrict && r.Validate == "Ignore":
		default:
			return nil, decodeError(into, err, got, body)
		}
	}
	if got != nil && got.GroupVersion() != gvk.GroupVersion() {
		return nil, apierrors.NewBadRequest(fmt.Sprintf("the API version in the data (%s) does not match the expected API version (%s)", got.GroupVersion(), gvk.GroupVersion()))
	}
	return obj, nil
}

func decodeError(into runtime.Object, base error, gvk *schema.GroupVersionKind, body string) error {
	kinds, _, err := legacyscheme.Scheme.ObjectKinds(into)
	if err != nil {
		return apierrors.NewBadRequest(err.Error())
	}
	if gvk != nil && gvk.Kind != "" {
		return apierrors.NewBadRequest(fmt.Sprintf("%s in version %q cannot be handled as a %s: %v", gvk.Kind, gvk.Version, kinds[0].Kind, base))
	}
	return apierrors.NewBadRequest(fmt.Sprintf("the object provided is unrecognized (must be of type %s): %v (%s)", kinds[0].Kind, base, summary(body)))
}

// summary shows the beginning of a body: as text if it is JSON, in hexadecimal otherwise.
func summary(body string) string {
	const limit = 30
	switch {
	case body == "":
		return "<empty>"
	case strings.HasPrefix(strings.TrimSpace(body), "{"):
		if len(body) > limit {
			return body[:limit] + " ..."
		}
		return body
	case len(body) > limit:
		return fmt.Sprintf("%x ...", body[:limit])
	default:
		return fmt.Sprintf("%x", body)
	}
}

func requestContext(ctx context.Context, r *request, namespaced bool) context.Context {
	ns := ""
	if namespaced {
		if ns = r.Namespace; ns == "" {
			ns = "default"
		}
	}
	plural, _ := meta.UnsafeGuessKindToResource(r.gvk())
	ctx = genericapirequest.WithNamespace(ctx, ns)
	return genericapirequest.WithRequestInfo(ctx, &genericapirequest.RequestInfo{
		IsResourceRequest: true, APIGroup: r.Group, APIVersion: r.Version, Resource: plural.Resource, Namespace: ns, Verb: "create",
	})
}

// create prepares and validates a decoded object for storage, without admission or managed fields.
func create(ctx context.Context, r *request, obj runtime.Object) (runtime.Object, error) {
	s, ok := strategyOf(r.gvk().GroupKind())
	if !ok {
		return nil, fmt.Errorf("no strategy for %s", r.gvk())
	}
	ctx = requestContext(ctx, r, s.NamespaceScoped())
	m, err := meta.Accessor(obj)
	if err != nil {
		return nil, err
	}
	if err := rest.EnsureObjectNamespaceMatchesRequestNamespace(rest.ExpectedNamespaceForScope(genericapirequest.NamespaceValue(ctx), s.NamespaceScoped()), m); err != nil {
		return nil, err
	}
	rest.WipeObjectMetaSystemFields(m)
	rest.FillObjectMetaSystemFields(m)
	m.SetUID(types.UID(fixedUID))
	m.SetCreationTimestamp(fixedTime)
	if m.GetName() == "" && m.GetGenerateName() != "" {
		m.SetName(m.GetGenerateName() + "xxxxx")
	}
	if r.Kind == "Service" {
		return obj, createService(ctx, obj)
	}
	return obj, rest.BeforeCreate(s, ctx, obj)
}

func update(ctx context.Context, r *request, obj, old runtime.Object) error {
	s, ok := strategyOf(r.gvk().GroupKind())
	if !ok {
		return fmt.Errorf("no strategy for %s", r.gvk())
	}
	ctx = requestContext(ctx, r, s.NamespaceScoped())
	if r.Sub != "" {
		sub, ok := subresources[subresource{r.gvk().GroupKind(), r.Sub}]
		if !ok {
			return fmt.Errorf("no strategy for %s/%s", r.gvk(), r.Sub)
		}
		return rest.BeforeUpdate(sub, ctx, obj, old)
	}
	return rest.BeforeUpdate(s, ctx, obj, old)
}

func encode(r *request, obj runtime.Object, a response) response {
	gv := r.gvk().GroupVersion()
	var b bytes.Buffer
	if err := legacyscheme.Codecs.EncoderForVersion(serializer("application/json", false), gv).Encode(obj, &b); err != nil {
		return response{Error: err.Error()}
	}
	a.Object = bytes.TrimSpace(b.Bytes())
	var p bytes.Buffer
	if err := legacyscheme.Codecs.EncoderForVersion(serializer("application/vnd.kubernetes.protobuf", false), gv).Encode(obj, &p); err != nil {
		return response{Error: err.Error()}
	}
	a.Proto = p.Bytes()
	return a
}

func patch(r *request) ([]byte, error) {
	switch r.Type {
	case "json":
		p, err := jsonpatch.DecodePatch([]byte(r.Patch))
		if err != nil {
			return nil, err
		}
		return p.Apply([]byte(r.Input))
	case "merge":
		return jsonpatch.MergePatch([]byte(r.Input), []byte(r.Patch))
	case "strategic":
		obj, err := legacyscheme.Scheme.New(r.gvk())
		if err != nil {
			return nil, err
		}
		return strategicpatch.StrategicMergePatch([]byte(r.Input), []byte(r.Patch), obj)
	}
	return nil, fmt.Errorf("no patch type %q (strategic, merge, json)", r.Type)
}

func table(obj runtime.Object) response {
	g := printers.NewTableGenerator().With(printersinternal.AddHandlers)
	t, err := g.GenerateTable(obj, printers.GenerateOptions{Wide: true})
	if err != nil {
		return response{Error: err.Error()}
	}
	for i := range t.Rows {
		t.Rows[i].Object = runtime.RawExtension{}
	}
	b, err := json.Marshal(t)
	if err != nil {
		return response{Error: err.Error()}
	}
	return response{Object: b}
}
