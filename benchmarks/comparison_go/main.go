// Command comparison_go is a minimal Snowflake operator on controller-runtime. It caches every kind and sends
// separate statements for each object. It has no driver, rate limit, references, events, claims or diff, and writes
// nothing while an object exists. A real operator costs more.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const (
	workers  = 3 // of each kind
	resync   = 5 * time.Minute
	creating = "benchmark.freehold.dev/creating"
)

// settings are the only argument, in JSON.
type settings struct {
	Metrics    string
	Snowflake  snowflake
	API        schema.GroupVersion
	Cached     []string              // kinds that are only watched
	Reconciled map[string]statements // by kind
}

// statements have @NAME and @SCHEMA in place of an object's names.
type statements struct {
	Show, Describe, Create string
}

func main() {
	ctrl.SetLogger(klog.Background())
	if err := run(ctrl.SetupSignalHandler()); err != nil {
		klog.Background().Error(err, "the manager ended")
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	s := &settings{}
	if err := json.Unmarshal([]byte(os.Args[1]), s); err != nil {
		return err
	}
	manager, err := ctrl.NewManager(ctrl.GetConfigOrDie(), ctrl.Options{Metrics: metrics.Options{BindAddress: s.Metrics}})
	if err != nil {
		return err
	}
	metav1.AddToGroupVersion(manager.GetScheme(), s.API)
	for _, kind := range s.Cached {
		watched := &unstructured.Unstructured{}
		watched.SetGroupVersionKind(s.API.WithKind(kind))
		if _, err := manager.GetCache().GetInformer(ctx, watched); err != nil {
			return err
		}
	}
	if err := errors.Join(
		s.Snowflake.logIn(),
		control[table](manager, s, "Table"),
		control[view](manager, s, "View"),
		control[sequence](manager, s, "Sequence"),
		control[fileFormat](manager, s, "FileFormat"),
		control[tag](manager, s, "Tag"),
	); err != nil {
		return err
	}
	return manager.Start(ctx)
}

func control[K any](manager ctrl.Manager, s *settings, kind string) error {
	manager.GetScheme().AddKnownTypeWithName(s.API.WithKind(kind), &resource[K]{})
	manager.GetScheme().AddKnownTypeWithName(s.API.WithKind(kind+"List"), &list[K]{})
	r := &reconciler[K]{manager.GetClient(), &s.Snowflake, s.Reconciled[kind]}
	return ctrl.NewControllerManagedBy(manager).
		For(&resource[K]{}).
		WithEventFilter(predicate.GenerationChangedPredicate{}).
		WithOptions(controller.Options{MaxConcurrentReconciles: workers}).
		Complete(reconcile.AsReconciler(r.client, r))
}

type reconciler[K any] struct {
	client    client.Client
	snowflake *snowflake
	sql       statements
}

func (r *reconciler[K]) Reconcile(ctx context.Context, object *resource[K]) (ctrl.Result, error) {
	var spec struct {
		Name      string
		SchemaRef struct{ Name string }
	}
	if err := json.Unmarshal(object.Spec, &spec); err != nil {
		return ctrl.Result{}, err
	}
	names := strings.NewReplacer("@NAME", spec.Name, "@SCHEMA", strings.ToUpper(spec.SchemaRef.Name))
	row, err := r.observe(names)
	if err == nil && row == nil {
		err = r.create(ctx, object, names)
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: resync}, nil
}

// observe returns the object's SHOW row, or nil if there is none.
func (r *reconciler[K]) observe(names *strings.Replacer) (map[string]string, error) {
	row, err := r.snowflake.firstRow(names.Replace(r.sql.Show))
	if row != nil && r.sql.Describe != "" {
		_, err = r.snowflake.firstRow(names.Replace(r.sql.Describe))
	}
	return row, err
}

// create marks the resource for as long as the outcome of its CREATE is unknown.
func (r *reconciler[K]) create(ctx context.Context, object *resource[K], names *strings.Replacer) error {
	before := client.MergeFrom(object.clone())
	controllerutil.AddFinalizer(object, "benchmark.freehold.dev/finalizer")
	metav1.SetMetaDataAnnotation(&object.ObjectMeta, creating, "true")
	if err := r.client.Patch(ctx, object, before); err != nil {
		return err
	}
	if _, err := r.snowflake.firstRow(names.Replace(r.sql.Create)); err != nil {
		return err
	}
	row, err := r.observe(names)
	if err != nil {
		return err
	}
	before = client.MergeFrom(object.clone())
	delete(object.Annotations, creating)
	if err := r.client.Patch(ctx, object, before); err != nil {
		return err
	}
	object.Status.ShowOutput, object.Status.ObservedGeneration = row, object.Generation
	meta.SetStatusCondition(&object.Status.Conditions, metav1.Condition{
		Type: "Ready", Status: metav1.ConditionTrue, Reason: "Available", ObservedGeneration: object.Generation,
	})
	return r.client.Status().Update(ctx, object)
}
