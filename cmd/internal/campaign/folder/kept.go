package folder

import (
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/internal/migrate"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A keptReason says why a run is in kept/: it is the example of the runs that a campaign has set aside under one
// class and key. It is stored in the run's failure.json.
type keptReason struct {
	Campaign string `json:",omitempty"` // the name of the campaign, since several campaigns can share kept/
	Class    wire.Class
	Key      string // the key of the run, or [wire.OtherKeys]
}

// dirName returns the name of the run's directory in kept/.
func (r keptReason) dirName() string {
	return NameOf(r.Campaign+"\x00"+r.Key, string(r.Class)+" "+r.Key)
}

// OwnKeptDir returns a directory in kept that no campaign with another name writes to.
func (f *Folder) OwnKeptDir(kind string) string {
	return filepath.Join(f.KeptDir(), strings.TrimSuffix(kind+"-"+f.Name, "-"))
}

// Keep saves a run in kept/, as the example of the runs that this campaign has set aside under a class and a key.
func (f *Folder) Keep(run *Failure, class wire.Class, key string, d *wire.Description) error {
	run.kept = &keptReason{Campaign: f.Name, Class: class, Key: key}
	run.Name = run.kept.dirName()
	run.Unconfirmed = true
	return run.Save(f.KeptDir(), d)
}

// KeptClass returns the class with which this campaign has kept a run, or "" if another campaign has kept it.
func (f *Folder) KeptClass(run *Failure) wire.Class {
	switch {
	case run.kept == nil:
		return migrate.KeptClass(run.Key, func(class wire.Class, key string) bool {
			return keptReason{f.Name, class, key}.dirName() == run.Name
		})
	case run.kept.Campaign == f.Name:
		return run.kept.Class
	}
	return ""
}
