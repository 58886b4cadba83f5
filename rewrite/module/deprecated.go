package module

import (
	"context"
	"os"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

// ownWork is the workspace that the user has chosen, if any.
var ownWork = os.Getenv("GOWORK")

// Use makes all go commands of this process build the module around dir with other versions of
// its dependencies, each MODULE@VERSION. Those of an earlier call do not count any more. So
// without versions all is as it was.
//
// Deprecated: Use [With], which leaves the environment of the process alone.
func Use(ctx context.Context, dir string, versions []string) error {
	err := os.Setenv("GOWORK", ownWork)
	if err == nil {
		ctx, err = With(ctx, dir, versions)
	}
	if err != nil {
		return err
	}
	return os.Setenv("GOWORK", goenv.From(ctx).Get("GOWORK"))
}
