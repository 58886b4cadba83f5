package nats

import (
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"runtime/pprof"
	"strings"
	"time"

	"github.com/nats-io/nats-server/v2/server"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// serverOptions are the settings that become lines of the configuration.
type serverOptions struct {
	servers                          []string
	sync, cipher, quota, compression string
	pool                             int

	// A reload changes these.
	disabled, accountDisabled, extraUser bool
}

func chooseOptions(c *cluster.Cluster, servers []string) serverOptions {
	o := serverOptions{
		servers: servers,
		sync:    c.Choose("sync", "always", "2m", "1s"),
		cipher:  c.Choose("cipher", "none", "chachapoly", "aes"),
		quota:   c.Choose("quota", "none", "4MB"),
	}
	if len(servers) > 1 {
		o.compression = c.Choose("routeCompression", "off", "s2_fast")
		o.pool = c.ChooseInt("routePool", 3, -1)
	}
	return o
}

func (o serverOptions) text(name string) string {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	line("server_name: %s\nserver_tags: [any, %[1]s]\nlisten: 0.0.0.0:4222\nhttp: 8222", name)
	line("lame_duck_grace_period: 1s\nlame_duck_duration: 30s")

	line("jetstream {\nenabled: %t\nstore_dir: data\nsync_interval: %q", !o.disabled, o.sync)
	if o.cipher != "none" {
		line("cipher: %s\nkey: example", o.cipher)
	}
	line("}")

	line("system_account: SYS\naccounts {\nSYS { users: [{user: sys, password: sys}] }\nAPP {")
	switch {
	case o.accountDisabled:
	case o.quota == "none":
		line("jetstream: enabled")
	default:
		line("jetstream { max_file: %s, max_mem: %[1]s, max_streams: 5, max_consumers: 4 }", o.quota)
	}
	line("users: [{user: app, password: app}")
	if o.extraUser {
		line("{user: extra, password: extra}")
	}
	line("]\n}\n}")

	if len(o.servers) > 1 {
		line("cluster {\nname: test\nlisten: 0.0.0.0:6222\ncompression: %q\npool_size: %d", o.compression, o.pool)
		line(`routes: ["nats://%s:6222"]`, strings.Join(o.servers, `:6222", "nats://`))
		line("}")
	}
	return b.String()
}

const (
	configFile  = "nats.conf"
	controlPort = ":8000"
	startTopic  = "start"
)

func (o serverOptions) write(name string) error {
	return os.WriteFile(configFile, []byte(o.text(name)), 0o600)
}

// run is main of a machine: a program that embeds the server, and lets its operator call it.
func (o serverOptions) run(c *cluster.Cluster, name string) {
	cluster.Say(startTopic)
	if err := o.write(name); err != nil {
		log.Fatal(err)
	}
	options, err := server.ProcessConfigFile(configFile)
	if err != nil {
		log.Fatal(err)
	}
	s, err := server.NewServer(options)
	if err != nil {
		log.Fatal(err)
	}
	s.ConfigureLogger()
	s.Start()

	reload := func(o serverOptions) error {
		if err := o.write(name); err != nil {
			return err
		}
		return s.Reload()
	}
	handle := func(path string, do func(arg string) error) {
		http.HandleFunc("/"+path, func(w http.ResponseWriter, r *http.Request) {
			defer watch(c, path)()
			if err := do(r.URL.RawQuery); err != nil {
				http.Error(w, err.Error(), http.StatusConflict)
			}
		})
	}
	handle("shutdown", func(how string) error {
		if how == "lameduck" {
			s.LameDuckShutdown()
		} else {
			s.Shutdown()
		}
		s.WaitForShutdown()
		return nil
	})
	handle("reload", func(change string) error {
		changed := o
		changed.extraUser, changed.disabled, changed.accountDisabled = change == "user", change == "jetstream", change == "account"
		return errors.Join(reload(changed), reload(o))
	})
	handle("snapshot", func(stream string) error {
		if stream == "" {
			return s.JetStreamSnapshotMeta()
		}
		return s.JetStreamSnapshotStream("APP", stream)
	})
	log.Fatal(http.ListenAndServe(controlPort, nil))
}

// longestCall is how long a shutdown or a reload may take.
const longestCall = 90 * time.Second

// watch fails the run unless done is called in time. It counts ticks, so a pause is no time.
func watch(c *cluster.Cluster, what string) (done func()) {
	returned := make(chan struct{})
	go func() {
		for range longestCall / time.Second {
			select {
			case <-returned:
				return
			case <-time.After(time.Second):
			}
		}
		err := pprof.Lookup("goroutine").WriteTo(os.Stderr, 1)
		c.Violated("a "+what+" returns", "it has not after %v (error of the goroutine dump: %v)", longestCall, err)
	}()
	return func() { close(returned) }
}

// fetchFrom returns the body of a server's answer, which is the error unless the status is OK.
func fetchFrom(machine, path string, timeout time.Duration) ([]byte, error) {
	client := http.Client{Timeout: timeout, Transport: &http.Transport{DisableKeepAlives: true}}
	answer, err := client.Get("http://" + machine + path)
	if err != nil {
		return nil, err
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	if err == nil && answer.StatusCode != http.StatusOK {
		err = errors.New(strings.TrimSpace(string(body)))
	}
	return body, err
}

// control calls the embedded server of a machine.
func control(machine, request string) error {
	_, err := fetchFrom(machine, controlPort+"/"+request, longestCall+10*time.Second)
	return err
}
