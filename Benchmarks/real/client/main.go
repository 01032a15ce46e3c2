// The clients of one load in one region, on etcd's clientv3. The argument is the load as JSON. Each
// line of input is a further endpoint, and each line of output is one observation.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"log"
	"os"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

// A load has the fields of Load in testbed/plan.py. All times are in seconds.
type load struct {
	Region        string
	Mix           map[string]int
	Clients       int
	Gap           float64
	IsPoisson     bool `json:"is_poisson"`
	Start, Stop   float64
	Timeout       float64
	KeepAlive     float64  `json:"keep_alive"`
	KeyRegions    []string `json:"key_regions"`
	KeyCount      int      `json:"key_count"`
	ValueSize     int      `json:"value_size"`
	TTL           int64
	LeaseKeys     int `json:"lease_keys"`
	Processing    float64
	RequireLeader bool `json:"require_leader"`
	Endpoints     []string
	// The Unix time at which the run starts.
	Zero float64
}

// The time for which the Kubernetes API server waits for the response to a ping.
const pingTimeout = 10 * time.Second

var outputLock sync.Mutex

func duration(seconds float64) time.Duration { return time.Duration(seconds * 1e9) }

// now returns the time since the start of the run.
func (l load) now() float64 { return float64(time.Now().UnixMicro())/1e6 - l.Zero }

// report prints an observation as its kind, the current time and its details.
func (l load) report(kind string, details ...any) {
	line := append([]any{kind, l.now()}, details...)
	outputLock.Lock()
	defer outputLock.Unlock()
	if err := json.NewEncoder(os.Stdout).Encode(line); err != nil {
		log.Fatal(err)
	}
}

func (l load) deadline() (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.Background(), duration(l.Timeout))
}

func (l load) connect() *clientv3.Client {
	config := clientv3.Config{Endpoints: l.Endpoints, Logger: zap.NewNop()}
	if l.KeepAlive > 0 {
		config.DialKeepAliveTime = duration(l.KeepAlive) - pingTimeout
		config.DialKeepAliveTimeout = pingTimeout
	}
	client, err := clientv3.New(config)
	if err != nil {
		log.Fatal(err)
	}
	return client
}

func main() {
	var l load
	if err := json.Unmarshal([]byte(os.Args[1]), &l); err != nil {
		log.Fatal(err)
	}
	var clients []*clientv3.Client
	for number := 0; number < l.Clients; number++ {
		client := l.connect()
		clients = append(clients, client)
		switch {
		case l.Mix["watch"] > 0:
			go l.watch(client)
		case l.Mix["lease"] > 0:
			go l.holdLeases(client, number)
		default:
			go l.sendRequests(client)
		}
	}
	// The clients run until the testbed closes their input or kills them.
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		for _, client := range clients {
			client.SetEndpoints(append(client.Endpoints(), lines.Text())...)
		}
	}
}
