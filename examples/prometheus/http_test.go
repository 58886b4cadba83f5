package prometheus

import (
	"errors"
	"io"
	"net/http"
	"strings"
	"time"
)

var client = http.Client{Timeout: 2 * time.Second}

// do makes a request of a server, and returns the words of its answer.
func do(method, machine, path string) ([]string, error) {
	req, err := http.NewRequest(method, "http://"+machine+":8080/"+path, nil)
	if err != nil {
		return nil, err
	}
	resp, err := client.Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = errors.New(strings.TrimSpace(string(b)))
	}
	return strings.Fields(string(b)), err
}
