//go:build go1.27

package hook

import (
	"reflect"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestOnlyTheTargetOfACampaignIsHooked(t *testing.T) {
	t.Setenv(wire.EnvConfig, `{"Target": "FuzzOther"}`)
	var f testing.F
	if reflect.ValueOf(Fuzz(&f)).Pointer() != reflect.ValueOf(f.Fuzz).Pointer() {
		t.Error("Fuzz(f) is not f.Fuzz")
	}
}
