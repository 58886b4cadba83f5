//go:build go1.27

package calls

import "github.com/ijongo/ijongo/runtime/cluster"

// Operations lets the examples see what Attach would add to a cluster: the arguments of each operation, by its name.
func Operations(w Client) (map[string][]cluster.Arg, error) {
	cat, err := newCatalog(w, []string{"a", "b", "c"})
	if err != nil {
		return nil, err
	}
	operations := map[string][]cluster.Arg{}
	for _, m := range cat.ops {
		operations[m.name] = m.args
	}
	return operations, nil
}
