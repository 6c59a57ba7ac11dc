// Package robustness runs the traffic, faults and validators of etcd's robustness suite against holdfast-etcd.
// The suite's own program cannot do that: it needs failpoints in etcd's code, and reads etcd's log files.
package robustness

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.uber.org/zap/zaptest"

	"go.etcd.io/etcd/tests/v3/framework"
	"go.etcd.io/etcd/tests/v3/framework/e2e"
	"go.etcd.io/etcd/tests/v3/robustness/client"
	"go.etcd.io/etcd/tests/v3/robustness/failpoint"
	"go.etcd.io/etcd/tests/v3/robustness/identity"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/traffic"
	"go.etcd.io/etcd/tests/v3/robustness/validate"
)

const (
	// The traffic runs for this time before and after the fault.
	calmTime      = 3 * time.Second
	validationMax = 2 * time.Minute
)

func TestMain(m *testing.M) { framework.E2eTestRunner.TestMain(m) }

func TestPut(t *testing.T)            { withEachFault(t, traffic.EtcdPut) }
func TestPutDeleteLease(t *testing.T) { withEachFault(t, traffic.EtcdPutDeleteLease) }
func TestDelete(t *testing.T)         { withEachFault(t, traffic.EtcdDelete) }
func TestKubernetes(t *testing.T)     { withEachFault(t, traffic.Kubernetes) }
func TestCreateDelete(t *testing.T)   { withEachFault(t, traffic.KubernetesCreateDelete) }

func withEachFault(t *testing.T, load traffic.Traffic) {
	t.Run("KillTheOnlyMember", func(t *testing.T) { record(t, load, 1, failpoint.KillFailpoint).mustBeValid(t) })
	for _, fault := range []failpoint.Failpoint{
		failpoint.KillFailpoint,
		failpoint.MemberReplace,
		failpoint.BlackholePeerNetwork,
		failpoint.DelayPeerNetwork,
		failpoint.DropPeerNetwork,
	} {
		t.Run(fault.Name(), func(t *testing.T) { record(t, load, 3, fault).mustBeValid(t) })
	}
}

// TestValidators changes a valid history, and expects the validators to notice.
func TestValidators(t *testing.T) {
	h := record(t, traffic.Kubernetes, 1, failpoint.KillFailpoint)
	h.mustBeValid(t)

	h.dropEvent(t)
	require.Equal(t, validate.Failure, h.validate(t).Watch.Status)

	h.falsifyRead(t)
	require.Equal(t, validate.Failure, h.validate(t).Linearization.Status)
}

type history struct {
	config    validate.Config
	clients   []report.ClientReport
	persisted []model.EtcdRequest
}

func (h history) validate(t *testing.T) validate.RobustnessResult {
	return validate.ValidateAndReturnVisualize(zaptest.NewLogger(t), h.config, h.clients, h.persisted, validationMax)
}

func (h history) mustBeValid(t *testing.T) {
	result := h.validate(t)
	require.NoError(t, result.Error())
	// Without persisted requests, the validator leaves these checks out and returns no error.
	require.Equal(t, validate.Success, result.Watch.Status)
	require.Equal(t, validate.Success, result.Serializable.Status)
}

// dropEvent removes an event between two others of its watch.
func (h history) dropEvent(t *testing.T) {
	for _, c := range h.clients {
		for _, watch := range c.Watch {
			var filled []*model.WatchResponse
			for at := range watch.Responses {
				if len(watch.Responses[at].Events) > 0 {
					filled = append(filled, &watch.Responses[at])
				}
			}
			if len(filled) >= 3 {
				filled[1].Events = filled[1].Events[1:]
				return
			}
		}
	}
	t.Fatal("no watch has three responses with events")
}

func (h history) falsifyRead(t *testing.T) {
	for _, c := range h.clients {
		for _, call := range c.KeyValue {
			asked, got := call.Input.(model.EtcdRequest).Range, call.Output.(model.MaybeEtcdResponse).Range
			if asked != nil && asked.Revision == 0 && got != nil && len(got.KVs) > 0 {
				got.KVs[0].ModRevision++
				return
			}
		}
	}
	t.Fatal("no linearizable read has found a key")
}

// record sends traffic to a new cluster, and injects the fault once.
func record(t *testing.T, load traffic.Traffic, members int, fault failpoint.Failpoint) history {
	log := zaptest.NewLogger(t)
	cluster, err := e2e.NewEtcdProcessCluster(t.Context(), t,
		e2e.WithClusterSize(members), e2e.WithIsPeerTLS(members > 1), e2e.WithPeerProxy(members > 1),
		e2e.WithWatchProcessNotifyInterval(100*time.Millisecond))
	require.NoError(t, err)
	defer cluster.Close()
	for _, member := range cluster.Procs {
		if peerProxy := member.PeerProxy(); peerProxy != nil {
			go discardErrors(t.Context(), peerProxy.Error())
		}
	}

	began, ids := time.Now(), identity.NewIDProvider()
	writers, watchers := client.NewSet(ids, began), client.NewSet(ids, began)
	defer writers.Close()
	defer watchers.Close()
	var background sync.WaitGroup
	defer background.Wait()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()

	injected, lastRevision := make(chan report.FailpointInjection, 1), make(chan int64, 1)
	var watchFailure error
	background.Go(func() {
		watchFailure = client.CollectClusterWatchEvents(ctx, client.CollectClusterWatchEventsParam{
			Lg: log, Endpoints: cluster.EndpointsGRPC(), MaxRevisionChan: lastRevision, ClientSet: watchers,
		})
	})
	background.Go(func() {
		defer close(injected)
		time.Sleep(calmTime)
		done, err := failpoint.Inject(ctx, t, log, cluster, fault, began, ids)
		if err != nil {
			t.Error(err)
			return
		}
		time.Sleep(calmTime)
		injected <- done.FailpointInjection
	})
	func() {
		defer close(lastRevision)
		calls := traffic.SimulateTraffic(ctx, t, log, cluster, profile(t), load, injected, writers)
		lastRevision <- report.OperationsMaxRevision(calls)
	}()
	background.Wait()
	require.NoError(t, watchFailure)
	require.NoError(t, client.CheckEndOfTestHashKV(ctx, cluster))
	require.NoError(t, cluster.ConcurrentStop())

	return history{
		config:    validate.Config{ExpectRevisionUnique: load.ExpectUniqueRevision()},
		clients:   slices.Concat(writers.Reports(), watchers.Reports()),
		persisted: persistedRequests(t, cluster),
	}
}

// discardErrors keeps a proxy working. It accepts no connection while 16 errors are unread, and each dial of a stopped
// member is one.
func discardErrors(ctx context.Context, errors <-chan error) {
	for {
		select {
		case <-errors:
		case <-ctx.Done():
			return
		}
	}
}

func profile(t *testing.T) traffic.Profile {
	rates := traffic.KeyValueMedium
	if given := os.Getenv("MIN_RATE"); given != "" {
		rate, err := strconv.ParseFloat(given, 64)
		require.NoError(t, err)
		rates.MinimalQPS = rate
	}
	return traffic.Profile{KeyValue: &rates, Watch: &traffic.WatchDefault, Compaction: &traffic.CompactionDefault}
}

// persistedRequests reads the write-ahead logs of a stopped cluster.
func persistedRequests(t *testing.T, cluster *e2e.EtcdProcessCluster) (requests []model.EtcdRequest) {
	reader := exec.Command("node", os.Getenv("LOG_READER"))
	for _, member := range cluster.Procs {
		reader.Args = append(reader.Args, member.Config().DataDirPath)
	}
	reader.Stderr = os.Stderr
	printed, err := reader.Output()
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(printed, &requests))
	for _, request := range requests {
		if request.Txn == nil {
			continue
		}
		for _, branch := range [][]model.EtcdOperation{request.Txn.OperationsOnSuccess, request.Txn.OperationsOnFailure} {
			for at := range branch {
				branch[at].Put.Value = model.ToValueOrHash(branch[at].Put.Value.Value)
			}
		}
	}
	return requests
}
