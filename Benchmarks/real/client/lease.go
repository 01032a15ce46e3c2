package main

import (
	"context"
	"log"
	"math/rand"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// The pause before a holder repeats a failed request, or replaces a lost lease.
const holderPause = 500 * time.Millisecond

// holdLeases keeps one lease alive, and asks for another whenever that one is lost.
func (l load) holdLeases(client *clientv3.Client, holder int) {
	firstGrant := rand.Float64() * float64(l.TTL) / 3
	for time.Sleep(duration(firstGrant - l.now())); ; time.Sleep(holderPause) {
		ctx, cancel := l.deadline()
		grant, err := client.Grant(ctx, l.TTL)
		cancel()
		if err == nil {
			l.holdLease(client, grant.ID, holder)
			l.report("leaseLost")
		}
	}
}

// holdLease returns when clientv3 considers the lease expired.
func (l load) holdLease(client *clientv3.Client, lease clientv3.LeaseID, holder int) {
	held, cancel := context.WithCancel(context.Background())
	defer cancel()
	renewals, err := client.KeepAlive(held, lease)
	if err != nil {
		log.Fatal(err)
	}
	go l.attachKeys(held, client, lease, holder)
	for range renewals {
	}
}

func (l load) attachKeys(
	held context.Context, client *clientv3.Client, lease clientv3.LeaseID, holder int,
) {
	for attached := 0; attached < l.LeaseKeys && held.Err() == nil; {
		key := keyName(l.Region, holder*l.LeaseKeys+attached)
		ctx, cancel := l.deadline()
		_, err := client.Put(ctx, key, l.value(l.now()), clientv3.WithLease(lease))
		cancel()
		if err == nil {
			attached++
		} else {
			time.Sleep(holderPause)
		}
	}
}
