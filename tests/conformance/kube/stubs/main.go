// Stubs prints a minimal valid object of every stored resource, from the data of upstream's storage path test. The
// output is a JSON object whose keys are "GROUP/VERSION/RESOURCE", or "v1/RESOURCE".
//
// It is a program of its own because that data's package links all of kube-apiserver.
package main

import (
	"encoding/json"
	"log"
	"os"

	"k8s.io/kubernetes/test/integration/etcd"
)

func main() {
	stubs := map[string]string{}
	for resource, data := range etcd.GetEtcdStorageDataForNamespace("one") {
		stubs[resource.GroupVersion().String()+"/"+resource.Resource] = data.Stub
	}
	if err := json.NewEncoder(os.Stdout).Encode(stubs); err != nil {
		log.Fatal(err)
	}
}
