//go:build suites

// This import keeps the module of etcd's test suites in go.mod. After a change of the release, run
// `go test -mod=mod -tags=e2e -run=^$` on its packages common and e2e, which adds what their tests import.
package main

import _ "go.etcd.io/etcd/tests/v3/framework"
