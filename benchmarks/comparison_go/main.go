// Command comparison_go is a Snowflake operator on controller-runtime that sends separate statements for each object.
// It caches every kind, has no rate limit, and has two modes: "reference" (reference.go) and "floor" (floor.go).
// It handles only what the benchmark applies: it creates and observes objects, and never alters or drops one.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

const (
	workers = 15 // shared by all kinds, so that none is idle while there is work
	// No timer fires during a measurement. SIGUSR1 starts a resync instead.
	resync    = 24 * time.Hour
	finalizer = "benchmark.example/finalizer"
	creating  = "benchmark.example/creation-initiated"
)

var (
	busy   = make(chan struct{}, workers)
	synced = prometheus.NewCounter(prometheus.CounterOpts{
		Name: "benchmark_synced_total", Help: "Reconciles that left a resource in sync.",
	})
)

// settings are the only argument, in JSON.
type settings struct {
	Mode       string
	Metrics    string
	Snowflake  snowflake
	API        schema.GroupVersion
	Cached     []string              // kinds that are only watched
	Reconciled map[string]statements // by kind
}

// statements have @NAME and @SCHEMA in place of an object's names.
type statements struct {
	Preflight []string // each must return a row
	Show      string
	Details   string // DESCRIBE or SHOW PARAMETERS, if any
	Create    string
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
	metrics.Registry.MustRegister(synced)
	manager, err := ctrl.NewManager(ctrl.GetConfigOrDie(), ctrl.Options{Metrics: server.Options{BindAddress: s.Metrics}})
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
	register[providerConfig](manager, s, "ProviderConfig")
	register[database](manager, s, "Database")
	if err := errors.Join(
		s.Snowflake.logIn(),
		control[databaseSchema](manager, s, "Schema"),
		control[table](manager, s, "Table"),
		control[view](manager, s, "View"),
		control[sequence](manager, s, "Sequence"),
		control[fileFormat](manager, s, "FileFormat"),
		control[tag](manager, s, "Tag"),
		control[grant](manager, s, "GrantPrivilegesToAccountRole"),
	); err != nil {
		return err
	}
	return manager.Start(ctx)
}

func register[K any](manager ctrl.Manager, s *settings, kind string) {
	manager.GetScheme().AddKnownTypeWithName(s.API.WithKind(kind), &resource[K]{})
	manager.GetScheme().AddKnownTypeWithName(s.API.WithKind(kind+"List"), &list[K]{})
}

func control[K any](manager ctrl.Manager, s *settings, kind string) error {
	register[K](manager, s, kind)
	base := floor[K]{manager.GetClient(), &s.Snowflake, s.Reconciled[kind]}
	inner := reconcile.AsReconciler[*resource[K]](base.client, &base)
	if s.Mode == "reference" {
		full := &reference[K]{base, s.API.WithKind(kind), manager.GetEventRecorder("benchmark-controller")}
		inner = reconcile.AsReconciler[*resource[K]](base.client, full)
	}
	return ctrl.NewControllerManagedBy(manager).
		For(&resource[K]{}).
		WithEventFilter(predicate.GenerationChangedPredicate{}).
		WatchesRawSource(resyncOnSignal[K](base.client)).
		WithOptions(controller.Options{MaxConcurrentReconciles: workers}).
		Complete(reconcile.Func(func(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
			busy <- struct{}{}
			defer func() { <-busy }()
			result, err := inner.Reconcile(ctx, request)
			if result.RequeueAfter == resync {
				synced.Inc()
			}
			return result, err
		}))
}

// resyncOnSignal enqueues every resource of a kind on SIGUSR1, as the timers of an interval would.
func resyncOnSignal[K any](cache client.Reader) source.Func {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGUSR1)
	return func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[ctrl.Request]) error {
		go func() {
			for range signals {
				all := &list[K]{}
				if err := cache.List(context.WithoutCancel(ctx), all, client.UnsafeDisableDeepCopy); err != nil {
					klog.Fatal(err)
				}
				for index := range all.Items {
					queue.Add(ctrl.Request{NamespacedName: client.ObjectKeyFromObject(&all.Items[index])})
				}
			}
		}()
		return nil
	}
}
