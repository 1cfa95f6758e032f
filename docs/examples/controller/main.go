// Greeting-controller copies the message of each Greeting to a ConfigMap of the same name.
package main

import (
	"context"
	"fmt"
	"os"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

// name is the controller's User-Agent and field manager.
const name = "greeting-controller"

// reconciler reads from the manager's cache, which watches keep up to date, and writes to the API server.
type reconciler struct{ client.Client }

// Reconcile applies the ConfigMap of one Greeting, and records in its status which generation that was.
func (r reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	var greeting Greeting
	if err := r.Get(ctx, request.NamespacedName, &greeting); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if !greeting.DeletionTimestamp.IsZero() {
		return ctrl.Result{}, nil // The garbage collector deletes the ConfigMap.
	}
	if err := r.Apply(ctx, configMapFor(&greeting), client.FieldOwner(name), client.ForceOwnership); err != nil {
		return ctrl.Result{}, fmt.Errorf("applying the ConfigMap: %w", err)
	}
	if greeting.Status.ObservedGeneration == greeting.Generation {
		return ctrl.Result{}, nil
	}

	// The update has the resourceVersion of the cached Greeting, so it fails if the cache is behind.
	log := ctrl.LoggerFrom(ctx, "generation", greeting.Generation, "cachedResourceVersion", greeting.ResourceVersion)
	greeting.Status.ObservedGeneration = greeting.Generation
	err := r.Status().Update(ctx, &greeting)
	if apierrors.IsConflict(err) {
		log.Info("409 Conflict: the cached Greeting is stale, retrying")
		return ctrl.Result{RequeueAfter: 2 * time.Second}, nil
	}
	if err != nil {
		return ctrl.Result{}, fmt.Errorf("updating the status: %w", err)
	}
	log.Info("Updated the status")
	return ctrl.Result{}, nil
}

// configMapFor returns the desired ConfigMap, which the Greeting owns.
func configMapFor(greeting *Greeting) *corev1ac.ConfigMapApplyConfiguration {
	owner := metav1ac.OwnerReference().WithAPIVersion(groupVersion.String()).WithKind("Greeting").
		WithName(greeting.Name).WithUID(greeting.UID).WithController(true).WithBlockOwnerDeletion(true)
	return corev1ac.ConfigMap(greeting.Name, greeting.Namespace).WithOwnerReferences(owner).
		WithData(map[string]string{"message": greeting.Spec.Message})
}

func run(ctx context.Context) error {
	config, err := ctrl.GetConfig()
	if err != nil {
		return err
	}
	config.UserAgent = name
	manager, err := ctrl.NewManager(config, ctrl.Options{Metrics: metrics.Options{BindAddress: "0"}}) // No port.
	if err != nil {
		return err
	}
	addToScheme(manager.GetScheme())
	err = ctrl.NewControllerManagedBy(manager).For(&Greeting{}).Owns(&corev1.ConfigMap{}).
		Complete(reconciler{manager.GetClient()})
	if err != nil {
		return err
	}
	return manager.Start(ctx)
}

func main() {
	ctrl.SetLogger(klog.Background())
	if err := run(ctrl.SetupSignalHandler()); err != nil {
		ctrl.Log.Error(err, "The controller failed")
		os.Exit(1)
	}
}
