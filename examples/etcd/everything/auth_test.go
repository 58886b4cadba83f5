package everything

import (
	"context"
	"errors"
	"path"
	"slices"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// The users, whose passwords and roles have their names. The guest may read and write one key.
const (
	root     = "root"
	guest    = "guest"
	guestKey = "n0"
)

func enableAuth(ctx context.Context, c *clientv3.Client) error {
	for _, name := range []string{root, guest} {
		if _, err := c.UserAdd(ctx, name, name); err != nil && !errors.Is(err, rpctypes.ErrUserAlreadyExist) {
			return err
		}
		if _, err := c.RoleAdd(ctx, name); err != nil && !errors.Is(err, rpctypes.ErrRoleAlreadyExist) {
			return err
		}
		if _, err := c.UserGrantRole(ctx, name, name); err != nil {
			return err
		}
	}
	if _, err := c.RoleGrantPermission(ctx, guest, guestKey, "", clientv3.PermissionType(clientv3.PermReadWrite)); err != nil {
		return err
	}
	_, err := c.AuthEnable(ctx)
	return err
}

const permissions = "a user can do only what its roles permit"

// rootsMethods change the authentication's configuration, or are the maintenance that the guide
// reserves for the role root.
var rootsMethods = []string{"AuthEnable", "AuthDisable", "UserAdd", "UserDelete", "UserChangePassword", "UserGrantRole",
	"UserRevokeRole", "RoleAdd", "RoleDelete", "RoleGrantPermission", "RoleRevokePermission", "Defragment", "Snapshot"}

// called checks that the user may call a method that has succeeded.
func (t tap) called(method string) {
	if name := path.Base(method); t.user == guest && slices.Contains(rootsMethods, name) {
		t.Violated(permissions, "the guest has called %s at %s", name, t.machine)
	}
}

// touched checks that the user may read or write a key.
func (t tap) touched(how string, key []byte) {
	if t.user == guest && string(key) != guestKey {
		t.Violated(permissions, "the guest has reached %s by %s at %s", key, how, t.machine)
	}
}
