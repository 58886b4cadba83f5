//go:build gms_pure_go

package mysql_test

import (
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

// FuzzMySQL checks that the service neither loses nor duplicates an order.
func FuzzMySQL(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		// The database keeps its data in memory, and so must never crash.
		c.Program("db", "github.com/ijongo/ijongo/examples/mysql/db")
		c.FaultsOn("db", cluster.Pause|cluster.Cut|cluster.Slow)

		unique := c.Option("mistake", "none", "no-unique-key") == "none"
		c.Program("service", "github.com/ijongo/ijongo/examples/mysql/service",
			"-dsn=root@tcp(db:3306)/shop?timeout=500ms&readTimeout=500ms",
			"-unique="+strconv.FormatBool(unique),
			"-autocommit="+c.Choose("autocommit", "true", "false"))
		c.Ready("listening")
		c.LongestOutage = 10 * time.Second // beyond all timeouts of both programs
		c.Setup(func() error {
			_, err := call("PUT", "service", "/schema")
			return err
		})
		workload.Set{
			Add: func(machine, order string) error {
				_, err := call("POST", machine, "/orders/"+order)
				return err
			},
			Read:    func(machine string) ([]string, error) { return call("GET", machine, "/orders") },
			Options: workload.Options{Machines: []string{"service"}, Readers: 1, Pause: 200 * time.Millisecond},
		}.Attach(c)
	})
}

// call sends a request to the service, and returns the words of the response.
func call(method, machine, path string) ([]string, error) {
	request, err := http.NewRequest(method, "http://"+machine+":8080"+path, nil)
	if err != nil {
		return nil, err
	}
	client := http.Client{Timeout: 4 * time.Second}
	response, err := client.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return nil, err
	}
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %s", response.Status, strings.TrimSpace(string(body)))
	}
	return strings.Fields(string(body)), nil
}
