//go:build go1.27

package player

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"math/rand"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/posix"
)

// blockSize is how much of a file a corruption overwrites.
const blockSize = 512

// wipe erases the disk of a machine that is down.
func (ms *machines) wipe(m int, _ *compiled.Step) error {
	ms.lives[m].provided = 0
	journal(&abi.Entry{Kind: abi.EntryWipe, Machine: m})
	return posix.RemoveAll(control.OwnDir().Disk(ms.names[m]))
}

// corrupt overwrites one block that holds data, on the disk of a machine that is down.
func (ms *machines) corrupt(m int, s *compiled.Step) error {
	root := control.OwnDir().Files(ms.names[m])
	files, others, err := filesLike(root, s.Text())
	if err != nil {
		return err
	}
	file, at, size, err := corruptBlock(files, rand.New(rand.NewSource(int64(s.Seed))))
	if file != "" {
		what := fmt.Sprintf("%d bytes at offset %d of %s are corrupted", size, at, path.Base(file))
		if size == 1 {
			what = fmt.Sprintf("1 byte at offset %d of %s is corrupted", at, path.Base(file))
		}
		journal(&abi.Entry{Kind: abi.EntryCorrupt, Machine: m, Name: strings.TrimPrefix(file, root), Offset: int64(at), Size: int64(size)})
		ms.recordOf(m, ": "+what)
		record(abi.Record{Kind: abi.RecordStruck, Step: int32(s.Number)}, "", "")
		return err
	}
	if len(files) > 0 {
		others = nil // the pattern is right
	}
	recordIdle(s, control.NoFile, ms.names[m], strings.Join(others, "/"))
	return err
}

// corruptBlock picks one of some files, and in it a block that is not all zeros: logs are often
// preallocated. The file is "" if none has data.
func corruptBlock(files []string, rng *rand.Rand) (file string, at, size int, err error) {
	for _, i := range rng.Perm(len(files)) {
		data, err := os.ReadFile(files[i])
		if err != nil {
			return "", 0, 0, err
		}
		used := usedBlocks(data)
		if len(used) == 0 {
			continue
		}
		at := used[rng.Intn(len(used))]
		block := blockAt(data, at)
		for k := range block {
			block[k] ^= byte(1 + rng.Intn(255))
		}
		return files[i], at, len(block), writeAt(files[i], block, at)
	}
	return "", 0, 0, nil
}

// filesLike returns the files below dir whose base names match a pattern, and the base names of the others.
func filesLike(dir, pattern string) (files, others []string, err error) {
	err = filepath.WalkDir(dir, func(name string, d fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) { // the machine has never started
			return nil
		}
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		if like, _ := path.Match(pattern, d.Name()); like || pattern == "" { // compile has checked it
			files = append(files, name)
		} else {
			others = append(others, d.Name())
		}
		return nil
	})
	return files, others, err
}

func usedBlocks(data []byte) (offsets []int) {
	for at := 0; at < len(data); at += blockSize {
		if strings.Trim(string(blockAt(data, at)), "\x00") != "" {
			offsets = append(offsets, at)
		}
	}
	return offsets
}

func blockAt(data []byte, at int) []byte {
	return data[at:min(len(data), at+blockSize)]
}

func writeAt(name string, data []byte, at int) error {
	file, err := os.OpenFile(name, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = file.WriteAt(data, int64(at))
	return cmp.Or(err, file.Close())
}
