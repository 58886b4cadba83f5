package orders

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

// addStandIn adds a dependency that keeps its data in memory, and so must never crash.
func addStandIn(c *cluster.Cluster, name string, main func()) {
	c.Machine(name, main)
	c.FaultsOn(name, cluster.Pause|cluster.Cut|cluster.Slow)
}

// addService adds the service, and clients that check that no order is lost or duplicated.
func addService(c *cluster.Cluster, main func()) {
	c.Machine("service", main)
	c.Ready("listening")
	c.LongestOutage = time.Minute // well below the lifetime of the markers in Redis
	workload.Set{
		Add: func(machine, order string) error {
			_, err := call("POST", machine, "/orders/"+order)
			return err
		},
		Read:     func(machine string) ([]string, error) { return call("GET", machine, "/orders") },
		Eventual: true, // the service does not promise to list an order at once
		Options:  workload.Options{Machines: []string{"service"}, Readers: 1, Pause: 200 * time.Millisecond},
	}.Attach(c)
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
