package main

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
)

const nameHash = "benchmark.example/name-hash"

// reference takes the steps of a complete operator, in the order of github.com/hupe1980/snowplane.
// Every read of a Kubernetes object is served by the cache.
type reference[K any] struct {
	floor[K]
	kind     schema.GroupVersionKind
	recorder events.EventRecorder
}

func (r *reference[K]) Reconcile(ctx context.Context, object *resource[K]) (ctrl.Result, error) {
	wanted := &spec{}
	if err := json.Unmarshal(object.Spec, wanted); err != nil {
		return ctrl.Result{}, err
	}
	if err := errors.Join(r.resolveParent(ctx, object, wanted), r.resolveProvider(ctx, object)); err != nil {
		return ctrl.Result{}, err
	}
	for _, statement := range r.sql.Preflight {
		if rows, err := r.query(statement, wanted); len(rows) == 0 {
			return ctrl.Result{}, errors.Join(err, errors.New("the database or schema does not exist"))
		}
	}
	if !controllerutil.ContainsFinalizer(object, finalizer) {
		err := r.patch(ctx, object, func() { controllerutil.AddFinalizer(object, finalizer) })
		return ctrl.Result{RequeueAfter: time.Second}, err
	}
	found, err := r.observe(wanted)
	if err != nil {
		return ctrl.Result{}, err
	}
	if found.row == nil {
		found, err = r.create(ctx, object, wanted)
	} else if fields := wanted.differences(found); fields != nil {
		err = fmt.Errorf("fields differ, which the benchmark does not expect: %v", fields)
	}
	if err == nil {
		err = r.applyStatus(ctx, object, wanted, found)
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: resync}, nil
}

func getReady[K any](ctx context.Context, cache client.Reader, namespace, name string) (*resource[K], error) {
	object := &resource[K]{}
	err := cache.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, object)
	if err == nil && !meta.IsStatusConditionTrue(object.Status.Conditions, "Ready") {
		err = fmt.Errorf("%s/%s is not ready", namespace, name)
	}
	return object, err
}

func (r *reference[K]) resolveParent(ctx context.Context, object *resource[K], wanted *spec) (err error) {
	switch {
	case wanted.SchemaRef.Name != "":
		_, err = getReady[databaseSchema](ctx, r.client, object.Namespace, wanted.SchemaRef.Name)
	case wanted.DatabaseRef.Name != "":
		_, err = getReady[database](ctx, r.client, object.Namespace, wanted.DatabaseRef.Name)
	}
	return err
}

// resolveProvider reads the ProviderConfig and its Secret, to find out whether the session is still valid.
func (r *reference[K]) resolveProvider(ctx context.Context, object *resource[K]) error {
	config, err := getReady[providerConfig](ctx, r.client, object.Namespace, "default")
	if err != nil {
		return err
	}
	secret := &corev1.Secret{}
	if err := r.client.Get(ctx, client.ObjectKeyFromObject(config), secret); err != nil {
		return err
	}
	if digest(secret.Data["password"]) != r.snowflake.credentials {
		return errors.New("the credentials have changed")
	}
	return nil
}

func (r *reference[K]) create(ctx context.Context, object *resource[K], wanted *spec) (found observation, err error) {
	if !metav1.HasAnnotation(object.ObjectMeta, creating) {
		hash, owners := digest([]byte(wanted.fullName()))[:16], &list[K]{}
		if err := r.client.List(ctx, owners, client.MatchingLabels{nameHash: hash}); err != nil {
			return found, err
		}
		for _, owner := range owners.Items {
			if owner.UID != object.UID {
				return found, fmt.Errorf("%s already manages the object", owner.Name)
			}
		}
		if err := r.patch(ctx, object, func() {
			metav1.SetMetaDataLabel(&object.ObjectMeta, nameHash, hash)
			metav1.SetMetaDataAnnotation(&object.ObjectMeta, creating, "true")
		}); err != nil {
			return found, err
		}
	}
	if _, err := r.query(r.sql.Create, wanted); err != nil {
		return found, err
	}
	if found, err = r.observe(wanted); found.row == nil || err != nil {
		return found, errors.Join(err, errors.New("the new object cannot be observed"))
	}
	r.recorder.Eventf(object, nil, corev1.EventTypeNormal, "Creating", "Reconcile", "created %s", wanted.fullName())
	return found, r.patch(ctx, object, func() { delete(object.Annotations, creating) })
}

// applyStatus sends the whole resource by server-side apply. The status has the time of the reconcile, so every
// reconcile changes it.
func (r *reference[K]) applyStatus(ctx context.Context, object *resource[K], wanted *spec, found observation) error {
	status := &object.Status
	status.ShowOutput, status.ObservedGeneration = found.row.showOutput(), object.Generation
	status.FullyQualifiedName, status.LastAppliedSpecHash = wanted.fullName(), digest(object.Spec)
	status.Outputs = map[string]string{"lastReconcileTime": time.Now().UTC().Format(time.RFC3339)}
	object.setCondition("Ready", "Available", "The "+strings.ToLower(r.kind.Kind)+" exists.")
	object.setCondition("Synced", "ReconcileSuccess", "")
	if wanted.SchemaRef.Name != "" || wanted.DatabaseRef.Name != "" {
		object.setCondition("ReferencesResolved", "Available", "")
	}
	object.SetGroupVersionKind(r.kind)
	object.ManagedFields = nil
	body, err := json.Marshal(object)
	if err != nil {
		return err
	}
	patch := client.RawPatch(types.ApplyPatchType, body)
	return r.client.Status().Patch(ctx, object, patch, client.FieldOwner("benchmark"), client.ForceOwnership)
}

func digest(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}
