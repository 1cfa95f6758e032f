package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
)

// call calls the first member through its JSON gateway.
func call(path string, request map[string]any, response any) error {
	body, err := json.Marshal(request)
	if err != nil {
		return err
	}
	resp, err := http.Post("http://127.0.0.1:2379/v3/"+path, "application/json", bytes.NewReader(body))
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(resp.Body)
		return fmt.Errorf("%s: %s", path, text)
	}
	return json.NewDecoder(resp.Body).Decode(response)
}

// measure counts the keys and values under the prefixes of the resources, then compacts and defragments.
func measure(resources []resource) (result, error) {
	var out result
	for _, r := range resources {
		end := []byte(r.Prefix)
		end[len(end)-1]++
		var found struct{ Kvs []struct{ Value []byte } }
		if err := call("kv/range", map[string]any{"key": []byte(r.Prefix), "range_end": end}, &found); err != nil {
			return out, err
		}
		r.Keys, r.Bytes = int64(len(found.Kvs)), 0
		for _, kv := range found.Kvs {
			r.Bytes += int64(len(kv.Value))
		}
		out.Resources = append(out.Resources, r)
	}
	var status struct {
		Header      struct{ Revision string }
		DBSize      int64 `json:"dbSize,string"`
		DBSizeInUse int64 `json:"dbSizeInUse,string"`
	}
	none := map[string]any{}
	if err := call("maintenance/status", none, &status); err != nil {
		return out, err
	}
	out.Size = status.DBSize
	compaction := map[string]any{"revision": status.Header.Revision, "physical": true}
	if err := call("kv/compaction", compaction, &struct{}{}); err != nil {
		return out, err
	}
	if err := call("maintenance/defragment", none, &struct{}{}); err != nil {
		return out, err
	}
	err := call("maintenance/status", none, &status)
	out.Defragmented = status.DBSizeInUse
	return out, err
}
