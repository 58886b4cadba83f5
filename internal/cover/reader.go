package cover

import (
	"bytes"
	"errors"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"
)

// A reader reads profiles as Encode writes them. Those of one program differ in their
// first lines and in their counts alone, so that the rest is parsed once:
//
//	{"Name":"leader","At":[2],"Hits":31,"First":"a1"}
//	                         └ a count ────────────┘
type reader struct {
	text  []byte   // of the last profile, without its first line and counts
	rest  *Profile // which is this
	at    []int    // where in text its bins and edges begin
	spare []byte   // for the text of the next one
	cuts  []cut    // from that
}

var readers = sync.Pool{New: func() any { return new(reader) }}

// errForm is the end of a reader that does not know the form of a profile. Parse
// reads it then.
var errForm = errors.New("not as Encode writes it")

const (
	beginItems = `{"Items":[`
	beginCount = `,"Hits":`
)

// A cut is what was cut out of the object that ends there.
type cut struct {
	at   int
	text []byte
}

func (r *reader) read(text []byte) (f profileFile, err error) {
	first, rest, _ := bytes.Cut(text, []byte("\n"))
	f.Profile = new(Profile)
	if err := json.Unmarshal(slices.Concat(first, []byte("]}")), &f, options); err != nil {
		return f, err
	}
	if f.Format != profileFormat {
		return f, errForm
	}
	plain, err := r.cut(rest)
	if err != nil {
		return f, err
	}
	if bytes.Equal(plain, r.text) {
		r.spare = plain
	} else if err := r.learn(plain); err != nil {
		return f, err
	}
	return f, r.fill(f.Profile)
}

// cut returns the text without its counts.
func (r *reader) cut(text []byte) ([]byte, error) {
	plain := append(r.spare[:0], beginItems...)
	r.cuts = r.cuts[:0]
	for {
		before, after, found := bytes.Cut(text, []byte(beginCount))
		plain = append(plain, before...)
		if !found {
			return plain, nil
		}
		end := bytes.IndexByte(after, '}')
		if end < 0 {
			return nil, errForm
		}
		r.cuts = append(r.cuts, cut{len(plain), after[:end]})
		text = after[end:]
	}
}

// learn parses a profile without counts.
func (r *reader) learn(plain []byte) error {
	*r = reader{rest: new(Profile), cuts: r.cuts}
	begins := func(d *jsontext.Decoder) error {
		r.at = append(r.at, int(d.InputOffset()))
		return errors.ErrUnsupported // which leaves it to the package
	}
	err := json.Unmarshal(plain, r.rest, options, json.WithUnmarshalers(json.JoinUnmarshalers(
		json.UnmarshalFromFunc(func(d *jsontext.Decoder, _ *Bin) error { return begins(d) }),
		json.UnmarshalFromFunc(func(d *jsontext.Decoder, _ *Edge) error { return begins(d) }),
	)))
	if len(r.rest.Crosses)+len(r.rest.Readings) > 0 {
		return errForm // fill does not copy them
	}
	if err == nil {
		err = r.rest.check()
	}
	if err == nil {
		r.text = plain
	}
	return err
}

// fill gives p what was learned, and the counts.
func (r *reader) fill(p *Profile) error {
	bins, edges := make([]Bin, 0, r.rest.Bins()), make([]Edge, len(r.rest.Edges))
	p.Items, p.Edges = make([]*Item, len(r.rest.Items)), make([]*Edge, len(edges))
	for k, i := range r.rest.Items {
		n := len(bins)
		bins = append(bins, i.Bins...)
		item := *i
		item.Bins = bins[n:len(bins):len(bins)]
		p.Items[k] = &item
	}
	for k, e := range r.rest.Edges {
		edges[k] = *e
		p.Edges[k] = &edges[k]
	}
	n := 0
	for _, c := range r.cuts {
		for n+1 < len(r.at) && r.at[n+1] < c.at {
			n++
		}
		if n == len(r.at) || bytes.IndexByte(r.text[r.at[n]:c.at], '}') >= 0 {
			return errForm // the count is not in the object, or a name has a brace
		}
		var err error
		if n < len(bins) {
			err = c.parse(&bins[n])
		} else {
			edges[n-len(bins)].Hits, err = strconv.ParseUint(string(c.text), 10, 64)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// parse sets the count of a bin. Most are 31, or 31,"First":"a1","When":5000.
func (c cut) parse(b *Bin) (err error) {
	hits, rest, found := strings.Cut(string(c.text), `,"First":"`)
	first, when, timed := strings.Cut(rest, `","When":`)
	b.Hits, err = strconv.ParseUint(hits, 10, 64)
	if err == nil && !found {
		return nil
	}
	ns, whenErr := strconv.ParseInt(when, 10, 64)
	if err == nil && whenErr == nil && timed && !strings.ContainsAny(first, `"\\`) {
		b.First, b.When = first, time.Duration(ns)
		return nil
	}
	return json.Unmarshal(slices.Concat([]byte(`{"Hits":`), c.text, []byte("}")), b, options)
}
