// Internaltypes prints how the API server's internal types differ from the versioned ones in names and order of fields:
// some error texts show an internal value as JSON, which has Go's names. The table is crates/kubernetes/api/data/internal.tsv:
//
//	T  schema name of the versioned type
//	F  Go name, JSON name in the versioned type (empty: has none), kind
//
// Kinds: s text, b boolean, i number, q quantity, x IntOrString, t time, y bytes, p: pointer, l: list, m: map, S:name a
// struct of this table, M:name a struct of meta/v1 with JSON names of its own, O the fields of ObjectMeta in place.
package main

import (
	"bufio"
	"fmt"
	"os"
	"reflect"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	certificatesv1 "k8s.io/api/certificates/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	migrationv1 "k8s.io/api/storagemigration/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/kubernetes/pkg/apis/apps"
	"k8s.io/kubernetes/pkg/apis/certificates"
	"k8s.io/kubernetes/pkg/apis/core"
	"k8s.io/kubernetes/pkg/apis/policy"
	"k8s.io/kubernetes/pkg/apis/rbac"
	"k8s.io/kubernetes/pkg/apis/storagemigration"
)

type pair struct{ internal, versioned reflect.Type }

var (
	queue []pair
	seen  = map[reflect.Type]bool{}
	out   = bufio.NewWriter(os.Stdout)
)

func name(v reflect.Type) string {
	p := strings.TrimPrefix(v.PkgPath(), "k8s.io/api/")
	return p + "." + v.Name()
}

func jsonName(f reflect.StructField) string {
	n, _, _ := strings.Cut(f.Tag.Get("json"), ",")
	return n
}

func kind(t, v reflect.Type) string {
	switch t {
	case reflect.TypeFor[resource.Quantity]():
		return "q"
	case reflect.TypeFor[intstr.IntOrString]():
		return "x"
	case reflect.TypeFor[metav1.Time]():
		return "t"
	}
	for v != nil && v.Kind() == reflect.Pointer && t.Kind() != reflect.Pointer {
		v = v.Elem()
	}
	elem := func() reflect.Type {
		if v == nil || v.Kind() != t.Kind() {
			return nil
		}
		return v.Elem()
	}
	switch t.Kind() {
	case reflect.String:
		return "s"
	case reflect.Bool:
		return "b"
	case reflect.Int, reflect.Int32, reflect.Int64, reflect.Uint8, reflect.Uint32, reflect.Uint64:
		return "i"
	case reflect.Pointer:
		return "p:" + kind(t.Elem(), elem())
	case reflect.Slice:
		if t.Elem().Kind() == reflect.Uint8 {
			return "y"
		}
		return "l:" + kind(t.Elem(), elem())
	case reflect.Map:
		return "m:" + kind(t.Elem(), elem())
	case reflect.Struct:
		if strings.HasSuffix(t.PkgPath(), "apis/meta/v1") {
			return "M:meta/v1." + t.Name()
		}
		if v == nil || v.Kind() != reflect.Struct {
			fmt.Fprintln(os.Stderr, "no versioned type for", t)
			return "s"
		}
		queue = append(queue, pair{t, v})
		return "S:" + name(v)
	}
	panic(t.String())
}

func fields(t, v reflect.Type) {
	for i := range t.NumField() {
		f := t.Field(i)
		vf, ok := reflect.StructField{}, false
		if v != nil {
			vf, ok = v.FieldByName(f.Name)
		}
		if f.Anonymous {
			switch f.Name {
			case "TypeMeta":
			case "ObjectMeta":
				fmt.Fprintln(out, "F\tObjectMeta\tmetadata\tO")
			default:
				fields(f.Type, vf.Type)
			}
			continue
		}
		if ok {
			fmt.Fprintf(out, "F\t%s\t%s\t%s\n", f.Name, jsonName(vf), kind(f.Type, vf.Type))
		} else {
			fmt.Fprintf(out, "F\t%s\t\t%s\n", f.Name, kind(f.Type, nil))
		}
	}
}

func main() {
	defer out.Flush()
	fmt.Fprintln(out, "# made by tests/conformance/kube/internaltypes from k8s.io/kubernetes 1.37.3")
	queue = []pair{
		{reflect.TypeFor[core.PodSpec](), reflect.TypeFor[corev1.PodSpec]()},
		{reflect.TypeFor[core.PodIP](), reflect.TypeFor[corev1.PodIP]()},
		{reflect.TypeFor[core.HostIP](), reflect.TypeFor[corev1.HostIP]()},
		{reflect.TypeFor[apps.DeploymentStrategy](), reflect.TypeFor[appsv1.DeploymentStrategy]()},
		{reflect.TypeFor[core.ServiceSpec](), reflect.TypeFor[corev1.ServiceSpec]()},
		{reflect.TypeFor[core.NodeSpec](), reflect.TypeFor[corev1.NodeSpec]()},
		{reflect.TypeFor[core.NodeStatus](), reflect.TypeFor[corev1.NodeStatus]()},
		{reflect.TypeFor[core.ObjectReference](), reflect.TypeFor[corev1.ObjectReference]()},
		{reflect.TypeFor[core.PodTemplateSpec](), reflect.TypeFor[corev1.PodTemplateSpec]()},
		{reflect.TypeFor[core.PersistentVolumeSource](), reflect.TypeFor[corev1.PersistentVolumeSource]()},
		{reflect.TypeFor[apps.DaemonSetUpdateStrategy](), reflect.TypeFor[appsv1.DaemonSetUpdateStrategy]()},
		{reflect.TypeFor[apps.StatefulSetUpdateStrategy](), reflect.TypeFor[appsv1.StatefulSetUpdateStrategy]()},
		{reflect.TypeFor[policy.PodDisruptionBudgetSpec](), reflect.TypeFor[policyv1.PodDisruptionBudgetSpec]()},
		{reflect.TypeFor[rbac.RoleRef](), reflect.TypeFor[rbacv1.RoleRef]()},
		{reflect.TypeFor[core.PersistentVolumeClaim](), reflect.TypeFor[corev1.PersistentVolumeClaim]()},
		{reflect.TypeFor[certificates.PodCertificateRequestSpec](), reflect.TypeFor[certificatesv1.PodCertificateRequestSpec]()},
		{reflect.TypeFor[storagemigration.StorageVersionMigrationSpec](), reflect.TypeFor[migrationv1.StorageVersionMigrationSpec]()},
	}
	for len(queue) > 0 {
		p := queue[0]
		queue = queue[1:]
		if seen[p.internal] {
			continue
		}
		seen[p.internal] = true
		fmt.Fprintf(out, "T\t%s\n", name(p.versioned))
		fields(p.internal, p.versioned)
	}
}
