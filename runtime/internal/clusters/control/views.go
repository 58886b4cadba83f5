//go:build go1.27

package control

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/ijongo/ijongo/runtime/internal/common/view"
)

// A ViewOrder is a view.Order in shared memory. A run decodes it only when it makes views.
type ViewOrder struct {
	size int
	text [4 * view.MaxSize]byte
}

// Set stores an order.
func (v *ViewOrder) Set(o *view.Order) error {
	text, err := json.Marshal(o)
	if err == nil && len(text) > len(v.text) {
		err = fmt.Errorf("the masks and the places that time changes take %d bytes (at most %d)", len(text), len(v.text))
	}
	if err == nil {
		v.size = copy(v.text[:], text)
	}
	return err
}

// Get returns the order, which is empty if none was set.
func (v *ViewOrder) Get() (*view.Order, error) {
	o := new(view.Order)
	if v.size == 0 {
		return o, nil
	}
	return o, json.Unmarshal(v.text[:v.size], o)
}

func (d Dir) views() string { return d.file("views") }

// SetViews stores what the views of the run have shown so far.
func (d Dir) SetViews(r *view.Report) error {
	text, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return os.WriteFile(d.views(), text, 0o600)
}

// Views returns the report of the run, or nil if it has made no views.
func (d Dir) Views() (*view.Report, error) {
	text, err := os.ReadFile(d.views())
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	r := new(view.Report)
	if err := json.Unmarshal(text, r); err != nil {
		return nil, fmt.Errorf("%s: %w", d.views(), err)
	}
	return r, nil
}
