package scaffold

import (
	"go/types"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A stub is a type of the harness that implements an interface of the library, with methods to fill in.
type stub struct {
	Name, Interface, Receiver string
	Methods                   []stubMethod

	of types.Type
}

type stubMethod struct {
	Declaration string // the name and the signature
	Hint        string
	Returns     bool
}

// stubFor returns a value of the stub for an interface, or "" if the library does not declare t, or only it can implement t.
func (d *draft) stubFor(t types.Type) string {
	named := declared(t)
	methods := methodsOf(t)
	isHidden := func(m *types.Func) bool {
		return !m.Exported() || !d.library.canSpell(m.Type()) || hasVariable(m, "panic") // the body calls that
	}
	if named == nil || !types.IsInterface(t) || len(methods) == 0 || slices.ContainsFunc(methods, isHidden) {
		return ""
	}
	if !slices.Contains(d.library.own, named.Obj().Pkg().Path()) {
		return ""
	}
	title := types.TypeString(t, (*types.Package).Name) // it is only for a comment, so it needs no import
	if i := slices.IndexFunc(d.stubs, func(s stub) bool { return types.Identical(s.of, t) }); i >= 0 {
		return "&" + d.stubs[i].Name + "{n}"
	}
	s := stub{Name: d.declare(named.Obj().Name()), Interface: title, Receiver: "s", of: t}
	for slices.ContainsFunc(methods, func(m *types.Func) bool { return hasVariable(m, s.Receiver) }) {
		s.Receiver += "t"
	}
	for _, m := range methods {
		s.Methods = append(s.Methods, stubMethod{
			Declaration: m.Name() + strings.TrimPrefix(d.spell(m.Type()), "func"),
			Hint:        hint(named.Obj().Name(), m),
			Returns:     m.Signature().Results().Len() > 0,
		})
	}
	d.stubs = append(d.stubs, s)
	return "&" + s.Name + "{n}"
}

func variablesOf(f *types.Func) []*types.Var {
	return slices.AppendSeq(slices.Collect(f.Signature().Params().Variables()), f.Signature().Results().Variables())
}

func hasVariable(f *types.Func, name string) bool {
	return slices.ContainsFunc(variablesOf(f), func(v *types.Var) bool { return v.Name() == name })
}

var (
	transportName = regexp.MustCompile(`(?i)transport|network|rpc|send|broadcast`)
	storageName   = regexp.MustCompile(`Stor(e|age)|Persist|WAL|Log$`)
	machineName   = regexp.MustCompile(`FSM|Machine|App(lication)?$`)
	applyName     = regexp.MustCompile(`^(On)?(Apply|Commit|Deliver|Decide|Execute)`)
	restoreName   = regexp.MustCompile(`^(Restore|Recover)`)
	responseName  = regexp.MustCompile(`(?i)resp(onse)?$|reply$`)
	namingName    = regexp.MustCompile(`Addr|^(En|De)code`)
)

// hint says which part of package nodes fits a method of an interface.
func hint(iface string, m *types.Func) string {
	results := slices.Collect(m.Signature().Results().Variables())
	returns := func(matches func(types.Type) bool) bool {
		return slices.ContainsFunc(results, func(v *types.Var) bool { return matches(v.Type()) })
	}
	isResponse := func(v *types.Var) bool {
		named := declared(v.Type())
		return responseName.MatchString(v.Name()) || named != nil && responseName.MatchString(named.Obj().Name())
	}
	isMessage := func(t types.Type) bool {
		return len(fieldsOf(t)) > 0 || is(t, "[]byte") || isReference(t) && !is(t, "error")
	}
	switch {
	case returns(func(t types.Type) bool { return linkOf(t) == connLink }):
		return "connect with env.DialContext or env.DialTimeout, to a node that has called env.Listen"
	case returns(func(t types.Type) bool { return gocode.Is[*types.Chan](t) }):
		return "return a channel of the node, and fill it in Receive, from env.Serve or from env.Listen"
	case storageName.MatchString(iface):
		return "keep the data in a file of nodes.Open: Append and Sync to write, Sync and Records at a start"
	case applyName.MatchString(m.Name()):
		return "report each entry with env.Decide"
	case restoreName.MatchString(m.Name()):
		return "load the state, and report its last slot with env.Restored"
	case machineName.MatchString(iface):
		return "use the state that the node has made of the entries for env.Decide"
	case !transportName.MatchString(iface + m.Name()):
	case namingName.MatchString(m.Name()):
		return "use env.Name, env.Addr, nodes.Addr and nodes.ID, which convert between nodes and addresses"
	case m.Signature().Params().Len() == 0 || strings.HasPrefix(m.Name(), "Set"):
	case slices.ContainsFunc(variablesOf(m), isResponse) || returns(isMessage):
		return "wait for the response with nodes.Call, and answer with env.Serve in start"
	default:
		return "send it with env.Send, and pass it to the library in Receive"
	}
	return "do what the library expects, which may be nothing; env.MayStall makes a callback slow"
}
