package main

import (
	"context"
	"net"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/apiserver/pkg/registry/generic"
	"k8s.io/apiserver/pkg/storage"
	"k8s.io/apiserver/pkg/storage/storagebackend"
	"k8s.io/apiserver/pkg/storage/storagebackend/factory"
	"k8s.io/client-go/tools/cache"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	api "k8s.io/kubernetes/pkg/apis/core"
	"k8s.io/kubernetes/pkg/registry/core/service/ipallocator"
	"k8s.io/kubernetes/pkg/registry/core/service/portallocator"
	servicestorage "k8s.io/kubernetes/pkg/registry/core/service/storage"
)

// createService runs the full Service registry over a no-op storage, because addresses and ports are
// allocated before validation. It then replaces the random allocations with 10.96.7.7 and node ports from
// 30007.
func createService(ctx context.Context, obj runtime.Object) error {
	svc := obj.(*api.Service)
	before := svc.DeepCopy()
	_, cidr, err := net.ParseCIDR("10.96.0.0/12")
	if err != nil {
		return err
	}
	ips, err := ipallocator.NewInMemory(cidr)
	if err != nil {
		return err
	}
	defer ips.Destroy()
	ports, err := portallocator.NewInMemory(utilnet.PortRange{Base: 30000, Size: 2768})
	if err != nil {
		return err
	}
	r, _, _, err := servicestorage.NewREST(noopStorage{}, api.IPv4Protocol,
		map[api.IPFamily]ipallocator.Interface{api.IPv4Protocol: ips}, ports, nil, nil, nil)
	if err != nil {
		return err
	}
	out, err := r.Create(ctx, svc, nil, &metav1.CreateOptions{})
	if err != nil {
		return err
	}
	*svc = *out.(*api.Service)
	m, old := &svc.ObjectMeta, &before.ObjectMeta
	m.UID, m.CreationTimestamp = old.UID, old.CreationTimestamp
	if before.Spec.ClusterIP == "" && len(before.Spec.ClusterIPs) == 0 && svc.Spec.ClusterIP != "" && svc.Spec.ClusterIP != "None" {
		svc.Spec.ClusterIP, svc.Spec.ClusterIPs = "10.96.7.7", []string{"10.96.7.7"}
	}
	for i := range svc.Spec.Ports {
		if svc.Spec.Ports[i].NodePort != 0 && before.Spec.Ports[i].NodePort == 0 {
			svc.Spec.Ports[i].NodePort = int32(30007 + i)
		}
	}
	if svc.Spec.HealthCheckNodePort != 0 && before.Spec.HealthCheckNodePort == 0 {
		svc.Spec.HealthCheckNodePort = 31007
	}
	return nil
}

// noopStorage is a storage whose Create just returns the object.
type noopStorage struct{ storage.Interface }

func (noopStorage) Versioner() storage.Versioner { return storage.APIObjectVersioner{} }

func (noopStorage) Create(_ context.Context, _ string, obj, out runtime.Object, _ uint64) error {
	*out.(*api.Service) = *obj.(*api.Service)
	return nil
}

func (k noopStorage) GetRESTOptions(gr schema.GroupResource, _ runtime.Object) (generic.RESTOptions, error) {
	codec := legacyscheme.Codecs.LegacyCodec(schema.GroupVersion{Version: "v1"})
	return generic.RESTOptions{
		StorageConfig:  (&storagebackend.Config{Codec: codec}).ForResource(gr),
		ResourcePrefix: gr.Resource,
		Decorator: func(*storagebackend.ConfigForResource, string, func(runtime.Object) (string, error), func() runtime.Object,
			func() runtime.Object, storage.AttrFunc, storage.IndexerFuncs, *cache.Indexers,
		) (storage.Interface, factory.DestroyFunc, error) {
			return k, func() {}, nil
		},
	}, nil
}
