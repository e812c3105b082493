package main

import (
	"context"
	"encoding/json"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
)

// floor is the least that an operator can do for each object. It has no references, Events, ownership check or
// comparison, and writes nothing while an object exists. A real operator costs more.
type floor[K any] struct {
	client    client.Client
	snowflake *snowflake
	sql       statements
}

// observation has no row if the object does not exist.
type observation struct {
	row     row
	details []row
}

func (r *floor[K]) Reconcile(ctx context.Context, object *resource[K]) (ctrl.Result, error) {
	wanted := &spec{}
	if err := json.Unmarshal(object.Spec, wanted); err != nil {
		return ctrl.Result{}, err
	}
	found, err := r.observe(wanted)
	if err == nil && found.row == nil {
		err = r.create(ctx, object, wanted)
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: resync}, nil
}

func (r *floor[K]) query(statement string, wanted *spec) ([]row, error) {
	schema, name := wanted.names()
	return r.snowflake.query(strings.ReplaceAll(strings.ReplaceAll(statement, "@NAME", name), "@SCHEMA", schema))
}

func (r *floor[K]) observe(wanted *spec) (found observation, err error) {
	rows, err := r.query(r.sql.Show, wanted)
	for _, each := range rows {
		if wanted.matches(each) {
			found.row = each
		}
	}
	if found.row != nil && r.sql.Details != "" {
		found.details, err = r.query(r.sql.Details, wanted)
	}
	return found, err
}

// patch sends the changes that `change` makes to the metadata.
func (r *floor[K]) patch(ctx context.Context, object *resource[K], change func()) error {
	before := client.MergeFrom(object.clone())
	change()
	return r.client.Patch(ctx, object, before)
}

// create marks the resource for as long as the outcome of its CREATE is unknown.
func (r *floor[K]) create(ctx context.Context, object *resource[K], wanted *spec) error {
	if err := r.patch(ctx, object, func() {
		controllerutil.AddFinalizer(object, finalizer)
		metav1.SetMetaDataAnnotation(&object.ObjectMeta, creating, "true")
	}); err != nil {
		return err
	}
	if _, err := r.query(r.sql.Create, wanted); err != nil {
		return err
	}
	found, err := r.observe(wanted)
	if err != nil {
		return err
	}
	if err := r.patch(ctx, object, func() { delete(object.Annotations, creating) }); err != nil {
		return err
	}
	object.Status.ShowOutput, object.Status.ObservedGeneration = found.row.showOutput(), object.Generation
	object.setCondition("Ready", "Available", "")
	return r.client.Status().Update(ctx, object)
}
