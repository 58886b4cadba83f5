// Package api has the custom resources of the example.
package api

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
)

// An App asks for one Worker, and must never have two.
type App struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Spec              Spec   `json:"spec"`
	Status            Status `json:"status"`
}

// A Worker is immutable, like a Job: another version needs another Worker.
type Worker struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Spec              Spec `json:"spec"`
}

type Spec struct {
	Version int `json:"version"`
}

type Status struct {
	Worker types.UID `json:"worker,omitempty"`
}

type AppList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata"`
	Items           []App `json:"items"`
}

type WorkerList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata"`
	Items           []Worker `json:"items"`
}

var GroupVersion = schema.GroupVersion{Group: "example.com", Version: "v1"}

// Scheme returns a scheme with these types.
func Scheme() *runtime.Scheme {
	s := runtime.NewScheme()
	s.AddKnownTypes(GroupVersion, &App{}, &AppList{}, &Worker{}, &WorkerList{})
	metav1.AddToGroupVersion(s, GroupVersion)
	return s
}

func (a *App) DeepCopyObject() runtime.Object {
	return &App{a.TypeMeta, *a.ObjectMeta.DeepCopy(), a.Spec, a.Status}
}

func (w *Worker) DeepCopyObject() runtime.Object {
	return &Worker{w.TypeMeta, *w.ObjectMeta.DeepCopy(), w.Spec}
}

func (l *AppList) DeepCopyObject() runtime.Object {
	c := &AppList{l.TypeMeta, *l.ListMeta.DeepCopy(), nil}
	for _, a := range l.Items {
		c.Items = append(c.Items, *a.DeepCopyObject().(*App))
	}
	return c
}

func (l *WorkerList) DeepCopyObject() runtime.Object {
	c := &WorkerList{l.TypeMeta, *l.ListMeta.DeepCopy(), nil}
	for _, w := range l.Items {
		c.Items = append(c.Items, *w.DeepCopyObject().(*Worker))
	}
	return c
}
