package orders

import (
	"log"
	"net/http"
	"strings"

	"github.com/rhnvrm/simples3"
)

type s3Store struct {
	client     *simples3.S3
	background bool
}

// NewS3 returns a store that keeps each order as an object in the bucket "orders".
// If background is true, Add does not wait for the upload.
func NewS3(client *simples3.S3, background bool) Store {
	return s3Store{client.SetClient(&http.Client{Timeout: timeout}), background}
}

func (s s3Store) Add(order string) error {
	if !s.background {
		return s.upload(order)
	}
	go func() {
		if err := s.upload(order); err != nil {
			log.Print(err)
		}
	}()
	return nil
}

// upload can safely retry, because every attempt writes the same object.
func (s s3Store) upload(order string) error {
	return retry(func() error {
		_, err := s.client.FilePut(simples3.UploadInput{Bucket: "orders", ObjectKey: order, Body: strings.NewReader(order)})
		return err
	})
}

func (s s3Store) List() ([]string, error) {
	var orders []string
	objects, finish := s.client.ListAll(simples3.ListInput{Bucket: "orders"})
	for object := range objects {
		orders = append(orders, object.Key)
	}
	return orders, finish()
}
