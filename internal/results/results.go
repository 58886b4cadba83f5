// Package results makes the directories for what is built and found.
package results

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// Home is the directory beside the user's code that has all others, unless -dir names one.
const Home = ".ijongo"

// Make makes a directory. If it is in Home, git will ignore that.
func Make(dir string) error {
	err := os.MkdirAll(dir, 0o755)
	if errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS) {
		return fmt.Errorf("%w (write -dir DIR to keep the results elsewhere)", err)
	}
	if err != nil {
		return err
	}
	above, _, inside := strings.Cut(filepath.ToSlash(dir)+"/", "/"+Home+"/")
	if !inside {
		return nil
	}
	file, err := os.OpenFile(filepath.Join(above, Home, ".gitignore"), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if errors.Is(err, fs.ErrExist) {
		return nil // it may be the user's
	}
	if err != nil {
		return err
	}
	_, err = file.WriteString("*\n")
	return errors.Join(err, file.Close())
}
