package differential

import (
	"bytes"
	"cmp"
	"context"
	"crypto/aes"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apiserver/pkg/storage/value"
	aestransformer "k8s.io/apiserver/pkg/storage/value/encrypt/aes"
)

// kubeSide sends requests to one API server, and follows what it writes to etcd.
type kubeSide struct {
	*servers
	mapping
	stored           map[string]storedObject // by key
	definitionEdited bool

	history  stream // a watch of all keys
	events   pb.Watch_WatchClient
	observed int64 // the last revision read from it
}

// storedObject is the last state of a key.
type storedObject struct {
	kv            *mvccpb.KeyValue // nil once it is deleted
	uid, revision string           // placeholders
	text          string           // normalized
	withoutTimes  string           // with managedFields in their stored order
}

// backgroundKey matches what an API server writes on timers of its own, and what its controllers write in a race: the
// APIServices of custom resources, and the definition of widgets.
var backgroundKey = regexp.MustCompile(`^/registry/(masterleases|peerserverleases|ranges|[a-z]+/kube-system)/|/apiservices/.*(webconsole|example\.com)|/widgets\.example\.com$`)

func startKube(t *testing.T, c configuration) (sides [2]*kubeSide) {
	for side := range sides {
		k := &kubeSide{servers: startServers(t, side, c)}
		for _, name := range namespaces {
			k.setUp(t.Context(), namespaceResource.path("", ""), namespaceResource.identity(name))
		}
		k.setUp(t.Context(), definitionsPath, widgetDefinition())
		for _, version := range []string{"v1", "v2"} {
			k.awaitPath(t, widget(version).path("", ""))
			k.awaitPath(t, "/apis/apiregistration.k8s.io/v1/apiservices/"+version+".example.com")
		}
		k.awaitPath(t, "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes")
		sides[side] = k
	}
	return sides
}

// setUp creates an object that the suite itself needs, and returns it.
func (k *kubeSide) setUp(ctx context.Context, path, manifest string) string {
	response, body := k.fetch(ctx, request{method: "POST", path: path, body: manifest})
	if response.StatusCode != http.StatusCreated {
		panic(fmt.Errorf("creating %s: %s", manifest, body))
	}
	return body
}

// begin starts a sequence, which lasts as long as `parent`, with `first` as @r0.
func (k *kubeSide) begin(ctx, parent context.Context, first int64) {
	k.mapping, k.stored, k.observed = mapping{revisions: []int64{first}}, map[string]storedObject{}, first
	k.history = newStream(parent)
	k.history.within(ctx, func() {
		k.events = must(k.Watch(k.history))
		all := &pb.WatchCreateRequest{Key: fromFirstKey, RangeEnd: fromFirstKey, StartRevision: first + 1}
		check(k.events.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: all}}))
		must(k.events.Recv())
	})
}

func (k *kubeSide) open(ctx context.Context, r request, resolve func(string) string) *http.Response {
	body, contentType := resolve(r.body), cmp.Or(string(r.patchType), runtime.ContentTypeJSON)
	if r.protobuf {
		body, contentType = toProtobuf(body), runtime.ContentTypeProtobuf
	}
	req := must(http.NewRequestWithContext(ctx, r.method, k.url+r.url(resolve), strings.NewReader(body)))
	req.Header.Set("Content-Type", contentType)
	if r.accept != "" {
		req.Header.Set("Accept", r.accept)
	}
	return must(k.http.Do(req))
}

func (k *kubeSide) fetch(ctx context.Context, r request) (*http.Response, string) {
	if r.edit != "" {
		if response, current := k.fetch(ctx, request{method: "GET", path: strings.TrimSuffix(r.path, "/finalize")}); response.StatusCode == http.StatusOK {
			r.body = current
		}
		r.body = merge(r.body, r.edit)
	}
	response := k.open(ctx, r, k.resolve)
	defer response.Body.Close()
	return response, readBody(response)
}

// describe returns the result of a request other than a watch.
func (k *kubeSide) describe(ctx context.Context, response *http.Response, body string) result {
	out := k.readWrites(ctx)
	out.status, out.response = fmt.Sprint(response.StatusCode), headers(response)+k.normalize(body)
	return out
}

func headers(response *http.Response) (text string) {
	for _, name := range []string{"Content-Type", "Retry-After", "Warning"} {
		for _, value := range response.Header.Values(name) {
			text += fmt.Sprintf("%s: %s\n", name, value)
		}
	}
	return text
}

// readWrites maps and describes the revisions since the last call.
func (k *kubeSide) readWrites(ctx context.Context) (r result) {
	k.history.within(ctx, func() {
		for current := k.servers.revision(ctx); k.observed < current; {
			for _, event := range must(k.events.Recv()).Events {
				if k.observed = event.Kv.ModRevision; backgroundKey.Match(event.Kv.Key) {
					continue
				}
				k.revisions = append(k.revisions, k.observed)
				key, revision := string(event.Kv.Key), fmt.Sprint("@r", len(k.revisions)-1)
				before := k.stored[key]
				after := storedObject{uid: before.uid, revision: before.revision}
				if event.Type == mvccpb.PUT {
					format, text := decodeValue(event.Kv)
					after = storedObject{event.Kv, k.uid(uidPattern.FindString(text)), revision, format + k.normalize(text), timePattern.ReplaceAllString(text, "")}
				}
				k.stored[key] = after
				r.dependsOnClock = r.writes == "" && dependsOnClock(before, after)
				r.writes += fmt.Sprintf("%s: %s %s, version %d\n%s\n", revision, event.Type, key, event.Kv.Version, after.text)
			}
		}
	})
	return r
}

var transformer = must(aestransformer.NewGCMTransformer(must(aes.NewCipher([]byte(encryptionKey)))))

// decodeValue describes how a value is stored, and returns it as JSON.
func decodeValue(kv *mvccpb.KeyValue) (format, text string) {
	data, encrypted := bytes.CutPrefix(kv.Value, []byte(encryptionPrefix))
	if encrypted {
		var err error
		data, _, err = transformer.TransformFromStorage(context.Background(), data, value.DefaultContext(kv.Key))
		check(err)
	}
	format = fmt.Sprintf("%d bytes, encrypted: %t, lease: %t\n", len(kv.Value), encrypted, kv.Lease != 0)
	if json.Valid(data) {
		return format, string(data)
	}
	return format + "protobuf ", fromProtobuf(data)
}
