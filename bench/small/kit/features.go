package kit

import (
	"encoding/json"
	"fmt"
	"maps"
	"strconv"
	"sync"
)

// A Feature is a setting of an object, such as its quota. It has the four methods set, clear, get and
// verify, as in setQuota. Each takes the object's "name" and a "value" from 0 to 3.
type Feature struct {
	Name    string
	Options []string // further arguments of its method set, which may be left out
}

// Verbs are the beginnings of the names of a feature's methods.
var Verbs = []string{"set", "clear", "get", "verify"}

// storeFeature is the method of the entries that the features propose.
const storeFeature = "storeFeature"

// settings are the features that an object has, and their values.
type settings map[string]int

// features are the settings of all objects. They outlast an object, since an App does not tell of deletions.
type features struct {
	mu      sync.Mutex
	objects map[string]settings
	usage   [numCounters]int // statistics, which give the methods something to lock for
}

// A featureMethod checks a request against a copy of its object's settings. The methods that write
// return a change, which is then proposed.
type featureMethod func(f *features, object settings, r Request) (*change, error)

// A change sets a feature, or removes it.
type change struct {
	feature string
	value   int
	remove  bool
}

func (n *Node) serveFeature(method featureMethod, r Request) (string, error) {
	if !n.app.Has(r.Name()) {
		return "", ErrNotFound
	}
	c, err := method(&n.features, n.features.of(r.Name()), r)
	if c == nil {
		return "", err
	}
	args := Args{"name": r.Name(), "feature": c.feature}
	if !c.remove {
		args["value"] = strconv.Itoa(c.value)
	}
	return n.Propose(Request{Method: storeFeature, Args: args})
}

func (f *features) of(name string) settings {
	f.mu.Lock()
	defer f.mu.Unlock()
	return maps.Clone(f.objects[name])
}

func (f *features) store(r Request) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	name, feature := r.Name(), r.Args["feature"]
	if !r.Has("value") {
		if !f.objects[name].has(feature) {
			return errNotSet(feature)
		}
		delete(f.objects[name], feature)
		return nil
	}
	if f.objects == nil {
		f.objects = map[string]settings{}
	}
	if f.objects[name] == nil {
		f.objects[name] = settings{}
	}
	f.objects[name][feature] = r.Int("value")
	return nil
}

func (f *features) restore(data []byte) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.objects = nil
	Must(json.Unmarshal(data, &f.objects))
}

func (s settings) has(feature string) bool {
	_, ok := s[feature]
	return ok
}

func errNotSet(feature string) error { return fmt.Errorf("%s is not set", feature) }
