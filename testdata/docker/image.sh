#!/bin/sh
# image.sh NAME ARCHIVE imports an image that resembles the official golang image, from Debian's packages and the Go in
# PATH. It needs debootstrap, and root. The installed packages are kept in ARCHIVE, for the next time.
set -eu
name=$1 archive=$2
goroot=${GOROOT:-$(go env GOROOT)}
root=$(mktemp -d)
trap 'rm -rf --one-file-system "$root"' EXIT
chmod 755 "$root"

if [ -f "$archive" ]; then
	tar -C "$root" -xf "$archive"
elif log=$(debootstrap --variant=minbase --include=ca-certificates,gcc,git,libc6-dev bookworm "$root" 2>&1); then
	tar -C "$root" --exclude='*.deb' --exclude=./usr/share/doc --exclude=./usr/share/locale -cf "$archive.$$" .
	mv "$archive.$$" "$archive"
else
	echo "$log" >&2
	exit 1
fi
cp -RL "$goroot" "$root/usr/local/go"
mkdir -m 1777 "$root/go" "$root/go/bin" "$root/go/src"
tar -C "$root" --exclude='*.deb' --exclude=./usr/share/doc --exclude=./usr/share/locale -c . | docker import \
	-c 'ENV GOPATH=/go GOTOOLCHAIN=local PATH=/go/bin:/usr/local/go/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' \
	- "$name" >/dev/null
