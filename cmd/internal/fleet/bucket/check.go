package bucket

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
)

// Check writes, reads, lists and deletes an object with a key that nothing else uses. It
// returns [ErrRefused] if the bucket forbids one of these, or does not keep what it is given.
func Check(ctx context.Context, b Bucket, key string) error {
	data := []byte("ijongo checks that it can use this store\n")
	if err := b.Put(ctx, key, data); err != nil {
		return err
	}
	return cmp.Or(readBack(ctx, b, key, data), b.Delete(ctx, key))
}

func readBack(ctx context.Context, b Bucket, key string, want []byte) error {
	const inconsistent = "use a server whose reads and listings show every completed write"
	got, err := b.Get(ctx, key, int64(len(want)))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("%w: an object that was just written is not there (%s)", ErrRefused, inconsistent)
	case errors.Is(err, ErrTooLarge), err == nil && !bytes.Equal(got, want):
		return fmt.Errorf("%w: an object reads back changed (for S3, set AWS_REQUEST_CHECKSUM_CALCULATION=when_required)", ErrRefused)
	case err != nil:
		return err
	}
	names, err := b.List(ctx, path.Dir(key))
	if err == nil && !slices.Contains(names, path.Base(key)) {
		return fmt.Errorf("%w: an object that was just written is not listed (%s)", ErrRefused, inconsistent)
	}
	return err
}
