// Server is the S3 frontend and the posix backend of versitygw, without the other backends.
package main

import (
	"errors"
	"flag"
	"log"
	"os"

	"github.com/versity/versitygw/auth"
	"github.com/versity/versitygw/backend/meta"
	"github.com/versity/versitygw/backend/posix"
	"github.com/versity/versitygw/s3api"
	"github.com/versity/versitygw/s3api/middlewares"
)

func main() {
	o := posix.PosixOpts{VersioningDir: "../versions", IOBufferSize: 4096, CopyObjectThreshold: 5 << 30}
	flag.BoolVar(&o.ForceNoTmpFile, "disableotmp", false, "stage uploads in named files")
	flag.Parse()
	if err := errors.Join(os.MkdirAll("objects", 0o755), os.MkdirAll("versions", 0o755)); err != nil {
		log.Fatal(err)
	}
	backend, err := posix.New("objects", meta.XattrMeta{}, o)
	if err != nil {
		log.Fatal(err)
	}
	iam := auth.NewIAMServiceSingle(auth.Account{Access: "user", Secret: "secret", Role: auth.RoleAdmin})
	s, err := s3api.New(backend, middlewares.RootUserConfig{Access: "user", Secret: "secret"}, "us-east-1", iam, nil, nil, nil, nil,
		s3api.WithQuiet(), s3api.WithKeepAlive(), s3api.WithConcurrencyLimiter(1000, 1000), s3api.WithMpMaxParts(10000))
	if err != nil {
		log.Fatal(err)
	}
	log.Print("listening on 7070")
	log.Fatal(s.ServeMultiPort([]string{":7070"}))
}
