package differential

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"pgregory.net/rapid"
)

const definitionsPath = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"

// widgetDefinition returns the CustomResourceDefinition with which each sequence starts.
func widgetDefinition() string {
	return `{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"widgets.example.com"},
		"spec":{"group":"example.com","scope":"Namespaced","names":{"plural":"widgets","kind":"Widget"},"versions":` + widgetVersions() + `}}`
}

// widgetVersions returns two versions with different defaults, of which v1 is stored. The descriptions keep their
// schemas apart, because upstream rejects equal schemas with different selectable fields.
func widgetVersions() string {
	const version = `{"name":"v%d","served":true,"storage":%t,
		"subresources":{"status":{},"scale":{"specReplicasPath":".spec.replicas","statusReplicasPath":".status.replicas"}},
		"selectableFields":[{"jsonPath":".spec.color"}%s],
		"schema":{"openAPIV3Schema":{"description":"version %[1]d","type":"object","properties":{
			"status":{"type":"object","properties":{"ready":{"type":"boolean"},"replicas":{"type":"integer"}}},
			"spec":{"type":"object","properties":{
				"color":{"type":"string"},
				"size":{"type":"integer","default":%[1]d},
				"replicas":{"type":"integer"},
				"free":{"type":"object","x-kubernetes-preserve-unknown-fields":true},
				"parts":{"type":"array","x-kubernetes-list-type":"map","x-kubernetes-list-map-keys":["name"],"items":
					{"type":"object","required":["name"],"properties":{"name":{"type":"string"},"count":{"type":"integer"}}}}}}}}}}`
	return "[" + fmt.Sprintf(version, 1, true, "") + "," + fmt.Sprintf(version, 2, false, `,{"jsonPath":".spec.size"}`) + "]"
}

// schemaEdits are JSON patch operations on the fields of `spec` in one version. Some fail after others.
var schemaEdits = []string{
	`{"op":"add","path":"FIELDS/size","value":{"type":"string"}}`,
	`{"op":"add","path":"FIELDS/parts/x-kubernetes-list-type","value":"atomic"},{"op":"remove","path":"FIELDS/parts/x-kubernetes-list-map-keys"}`,
	`{"op":"remove","path":"FIELDS/parts"}`,
	`{"op":"add","path":"FIELDS/parts/x-kubernetes-list-type","value":"map"},{"op":"add","path":"FIELDS/parts/x-kubernetes-list-map-keys","value":["name"]}`,
	`{"op":"add","path":"FIELDS/size","value":{"type":"integer","default":3}}`,
	`{"op":"add","path":"FIELDS/free/x-kubernetes-map-type","value":"atomic"}`,
	`{"op":"remove","path":"FIELDS/replicas"}`,
	`{"op":"add","path":"FIELDS/unknown","value":{"type":"integer"}}`,
}

// definitionEdit draws JSON patch operations that change a schema, the stored version or the served ones.
func definitionEdit(t *rapid.T) string {
	set := func(field string, v1, v2 bool) string {
		return fmt.Sprintf(`{"op":"add","path":"/spec/versions/0/%s","value":%t},{"op":"add","path":"/spec/versions/1/%[1]s","value":%[3]t}`, field, v1, v2)
	}
	if oneIn(t, 4) {
		return choose(t, set("storage", false, true), set("served", false, true), set("served", true, true), set("served", true, false), set("storage", true, false))
	}
	edit := choose(t, schemaEdits...)
	in := func(version int) string {
		return strings.ReplaceAll(edit, "FIELDS", fmt.Sprintf("/spec/versions/%d/schema/openAPIV3Schema/properties/spec/properties", version))
	}
	return choose(t, in(0)+","+in(1), in(0), in(1))
}

func definitionPatch(operations string) request {
	return request{method: "PATCH", path: definitionsPath + "/widgets.example.com", patchType: types.JSONPatchType, body: "[" + operations + "]"}
}

func (k *kubeSequence) editDefinition(operations string) {
	k.finishWatches() // Upstream ends them a second after the edit.
	k.send("edit definition", definitionPatch(operations).String(), func(ctx context.Context, side int) result {
		response, body := k.sides[side].editDefinition(ctx, operations)
		if response.StatusCode == http.StatusOK {
			body = "" // It has the name of the column, and a status that controllers write.
		}
		return k.sides[side].describe(ctx, response, body)
	})
}

// editDefinition patches the definition, and returns the response once the new one is in use. To see that, it also adds a
// printer column with a new name. A table has it when the handlers have been replaced and the watch cache is ready.
func (k *kubeSide) editDefinition(ctx context.Context, operations string) (*http.Response, string) {
	k.definitionEdited = true
	column := fmt.Sprint("after-", k.servers.revision(ctx))
	for version := range 2 {
		operations += fmt.Sprintf(`,{"op":"add","path":"/spec/versions/%d/additionalPrinterColumns","value":[{"name":%q,"type":"string","jsonPath":".none"}]}`, version, column)
	}
	response, body := k.fetch(ctx, definitionPatch(operations))
	if response.StatusCode != http.StatusOK {
		return response, body
	}
	var definition apiextensionsv1.CustomResourceDefinition
	check(json.Unmarshal([]byte(body), &definition))
	for _, version := range definition.Spec.Versions {
		table := request{method: "GET", path: widget(version.Name).path("", ""), query: map[string]string{"resourceVersion": "0"}, accept: "application/json;as=Table;g=meta.k8s.io;v=v1"}
		check(wait.PollUntilContextCancel(ctx, 10*time.Millisecond, true, func(ctx context.Context) (bool, error) {
			response, body := k.fetch(ctx, table)
			return strings.Contains(body, column) || !version.Served && response.StatusCode == http.StatusNotFound, nil
		}))
	}
	return response, body
}

// restoreDefinition undoes the edits of earlier sequences.
func (k *kubeSide) restoreDefinition(ctx context.Context) {
	if !k.definitionEdited {
		return
	}
	if response, body := k.editDefinition(ctx, `{"op":"add","path":"/spec/versions","value":`+widgetVersions()+`}`); response.StatusCode != http.StatusOK {
		panic(fmt.Errorf("restoring the definition: %s", body))
	}
	k.definitionEdited = false
}
