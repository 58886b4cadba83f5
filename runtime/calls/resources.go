//go:build go1.27

package calls

import (
	"slices"
	"strings"
)

// addResources tells the search which operations follow which, and how often to call them.
func (c *catalog) addResources() {
	var nouns []string
	for _, m := range c.ops {
		if noun := m.creates(); noun != "" && m.last().isRemote() {
			nouns, m.makes = union(nouns, noun), union(m.makes, noun)
		}
	}
	for _, m := range c.ops {
		switch {
		case m.kind != nil:
			m.needs = m.kind.name
		case m.needs == "" && m.label >= 0:
			m.needs = c.objectOf(m, nouns)
		}
		m.weight = c.share(m)
	}
	c.dropCycles()
	c.trimMakes()
}

// trimMakes leaves each operation the resources that another one needs. What only the callback of an
// option gets counts if nothing else makes it.
func (c *catalog) trimMakes() {
	needed, made := map[string]bool{}, map[string]bool{}
	for _, m := range c.ops {
		needed[m.needs] = true
		for _, resource := range m.makes {
			made[resource] = true
		}
	}
	for _, m := range c.ops {
		var makes []string
		for _, resource := range union(m.makes, m.mayMake...) {
			if needed[resource] && (!made[resource] || slices.Contains(m.makes, resource)) {
				makes = append(makes, resource)
			}
		}
		m.makes = makes
	}
}

// changes reports whether the name of an operation says that it changes something.
func (m *op) changes() bool {
	return creating.in(m.words) || writing.in(m.words) || changing.in(m.words)
}

// creates returns the noun in the name of an operation such as CreateStream or UserAdd, or "".
func (m *op) creates() string {
	if !creating.in(m.words) {
		return ""
	}
	var noun []string
	for _, w := range m.words {
		if w == "with" || w == "as" {
			break
		}
		if !creating.has(w) && w != "or" && w != "update" {
			noun = append(noun, w)
		}
	}
	return title(noun...)
}

// objectOf returns the noun for what has to exist before a call: the longest in the name of the
// operation, as of DeleteStream, or else that of a parameter, as of CreateConsumer(stream, config).
func (c *catalog) objectOf(m *op, nouns []string) (object string) {
	name, own := title(m.words...), m.creates()
	for _, noun := range nouns {
		if own == "" && len(noun) > len(object) && strings.Contains(name, noun) {
			object = noun
		}
	}
	for _, a := range m.args {
		if noun := title(c.wordsOf(a.Name)...); object == "" && !a.Optional && noun != own && slices.Contains(nouns, noun) {
			object = noun
		}
	}
	return object
}

// dropCycles clears the needs of the client's methods that nothing could ever meet.
func (c *catalog) dropCycles() {
	made := map[string]bool{"": true}
	for grown := true; grown; {
		n := len(made)
		for _, m := range c.ops {
			for i := 0; made[m.needs] && i < len(m.makes); i++ {
				made[m.makes[i]] = true
			}
		}
		grown = len(made) > n
	}
	for _, m := range c.ops {
		if !made[m.needs] && m.kind == nil {
			m.needs = ""
		}
	}
}

// share returns the weight of an operation: most for those that change a server, and least for those that
// seem not to reach one.
func (c *catalog) share(m *op) float64 {
	delivers := m.lasting
	for _, k := range c.kinds {
		delivers = delivers || slices.Contains(m.makes, k.name) && k != m.kind
	}
	switch last := m.last(); {
	case last.ends() && m.kind != nil:
		return 0.25
	case last.ends(), !last.isRemote() && !delivers:
		return 0.05
	case creating.in(m.words), writing.in(m.words):
		return 2
	case reading.in(m.words) && !m.changes():
		return 0.5
	}
	return 1
}
