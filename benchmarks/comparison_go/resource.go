package main

import (
	"encoding/json"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// A scheme distinguishes kinds by their Go types.
type (
	providerConfig struct{}
	database       struct{}
	databaseSchema struct{}
	grant          struct{}
	table          struct{}
	view           struct{}
	sequence       struct{}
	fileFormat     struct{}
	tag            struct{}
)

// resource is a struct, as an operator's generated types are: unstructured objects would inflate its memory.
type resource[K any] struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Spec              json.RawMessage `json:"spec"`
	Status            struct {
		Conditions          []metav1.Condition `json:"conditions,omitempty"`
		ObservedGeneration  int64              `json:"observedGeneration,omitempty"`
		ShowOutput          map[string]string  `json:"showOutput,omitempty"`
		FullyQualifiedName  string             `json:"fullyQualifiedName,omitempty"`
		LastAppliedSpecHash string             `json:"lastAppliedSpecHash,omitempty"`
		Outputs             map[string]string  `json:"outputs,omitempty"`
	} `json:"status"`
}

func (r *resource[K]) clone() *resource[K] {
	c := *r
	r.ObjectMeta.DeepCopyInto(&c.ObjectMeta)
	c.Spec = slices.Clone(r.Spec)
	c.Status.Conditions = slices.Clone(r.Status.Conditions)
	c.Status.ShowOutput = maps.Clone(r.Status.ShowOutput)
	c.Status.Outputs = maps.Clone(r.Status.Outputs)
	return &c
}

func (r *resource[K]) setCondition(name, reason, message string) {
	meta.SetStatusCondition(&r.Status.Conditions, metav1.Condition{
		Type: name, Status: metav1.ConditionTrue, Reason: reason, Message: message, ObservedGeneration: r.Generation,
	})
}

func (r *resource[K]) DeepCopyObject() runtime.Object { return r.clone() }

type list[K any] struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata"`
	Items           []resource[K] `json:"items"`
}

func (l *list[K]) DeepCopyObject() runtime.Object {
	c := &list[K]{TypeMeta: l.TypeMeta, ListMeta: *l.ListMeta.DeepCopy()}
	for _, item := range l.Items {
		c.Items = append(c.Items, *item.clone())
	}
	return c
}
