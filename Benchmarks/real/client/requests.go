package main

import (
	"fmt"
	"math/rand"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// sendRequests starts each request when it is due, whether or not earlier ones have ended.
func (l load) sendRequests(client *clientv3.Client) {
	due := l.Start + rand.Float64()*l.Gap
	for id := 0; due < l.Stop; id++ {
		time.Sleep(duration(due - l.now()))
		go l.sendRequest(client, id)
		if l.IsPoisson {
			due += rand.ExpFloat64() * l.Gap
		} else {
			due += l.Gap
		}
	}
}

func (l load) sendRequest(client *clientv3.Client, id int) {
	operation, began := l.chooseOperation(), l.now()
	key := keyName(l.KeyRegions[rand.Intn(len(l.KeyRegions))], rand.Intn(l.KeyCount))
	l.report("began", id, operation, began)
	ctx, cancel := l.deadline()
	defer cancel()
	var err error
	switch operation {
	case "put":
		_, err = client.Put(ctx, key, l.value(began))
	case "serializableGet":
		_, err = client.Get(ctx, key, clientv3.WithSerializable())
	default:
		_, err = client.Get(ctx, key)
	}
	l.report("ended", id, err == nil)
}

// chooseOperation returns an operation with the probability of its weight.
func (l load) chooseOperation() string {
	chosen, total := "", 0
	for operation, weight := range l.Mix {
		total += weight
		if rand.Intn(total) < weight {
			chosen = operation
		}
	}
	return chosen
}

func keyName(region string, number int) string { return fmt.Sprintf("/%s/%d", region, number) }

// value returns a value that tells watchers when and where its write began.
func (l load) value(began float64) string {
	return fmt.Sprintf("%-*s", l.ValueSize, fmt.Sprint(began, " ", l.Region))
}
