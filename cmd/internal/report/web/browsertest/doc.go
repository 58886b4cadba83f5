// Package browsertest checks pages, for tests. With the build tag "browser" it shows them in Chromium.
// The client for that takes minutes to compile and vet, so only ./test.sh browser sets the tag.
package browsertest
