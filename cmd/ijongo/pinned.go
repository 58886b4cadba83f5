package main

import (
	_ "embed"
	"fmt"
	"runtime/debug"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/scaffold"
	"github.com/ijongo/ijongo/rewrite/module"
)

// pinned is the version of the runtime that the checkout's go.mod requires, as internal/dev/pin has written it.
// The build information of a workspace does not have it.
//
//go:embed pinned.txt
var pinned string

// ownRuntime returns the version of the runtime that this command was built with.
func ownRuntime(info *debug.BuildInfo) scaffold.Runtime {
	if _, version := versions(info); version != devel {
		return scaffold.Runtime{Version: version, Published: true}
	}
	return scaffold.Runtime{Version: strings.TrimSpace(pinned)}
}

// An installation says how to install this version of ijongo on another machine, such as a container or a CI runner.
type installation struct {
	script string // one line for sh, without double quotes, which Windows PowerShell would drop
	what   string // describes the installed version if it may differ from this command or be unpublished; otherwise ""
}

// installationOf returns the installation for the command with the given build information.
func installationOf(info *debug.BuildInfo) installation {
	const command = "github.com/ijongo/ijongo/cmd/ijongo"
	version, _ := versions(info)
	if strings.HasPrefix(version, devel) {
		// The command does not know its own commit, so it installs the commit of the pinned runtime. The go.mod of that
		// commit still requires the previous runtime, so a temporary module has to require both modules at that commit.
		const script = "(cd $(mktemp -d) && go mod init install && go get %[1]s@%[3]s %[2]s@%[3]s && go install %[1]s)"
		return installation{
			script: fmt.Sprintf(script, command, module.Runtime, ownRuntime(info).Version),
			what:   "the last commit of ijongo that changed the runtime, as this command has not recorded its own",
		}
	}
	version, dirty := strings.CutSuffix(version, "+dirty")
	in := installation{script: "go install " + command + "@" + version}
	if info.Main.Sum == "" { // built from a checkout, and not downloaded
		in.what = "the commit of ijongo that this command was built from"
	}
	if dirty {
		in.what += ", without your changes"
	}
	return in
}
