// Starts envtest, which finds its programs through TEST_ASSET_ETCD and TEST_ASSET_KUBE_APISERVER.
// Creates, changes and deletes an object, and prints what a watch reports.
package main

import (
	"context"
	"fmt"

	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/errors"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

func main() {
	environment := &envtest.Environment{}
	config := must(environment.Start())
	defer func() { check(environment.Stop()) }()

	ctx := context.Background()
	maps := must(kubernetes.NewForConfig(config)).CoreV1().ConfigMaps("default")
	before := must(maps.List(ctx, meta.ListOptions{}))
	watch := must(maps.Watch(ctx, meta.ListOptions{ResourceVersion: before.ResourceVersion}))
	defer watch.Stop()

	wanted := &core.ConfigMap{ObjectMeta: meta.ObjectMeta{Name: "paint"}, Data: map[string]string{"colour": "red"}}
	created := must(maps.Create(ctx, wanted, meta.CreateOptions{}))
	created.Data["colour"] = "blue"
	must(maps.Update(ctx, created, meta.UpdateOptions{}))
	_, stale := maps.Update(ctx, created, meta.UpdateOptions{})
	fmt.Println("conflict", errors.IsConflict(stale))
	check(maps.Delete(ctx, "paint", meta.DeleteOptions{}))

	for range 3 {
		event := <-watch.ResultChan()
		fmt.Println(event.Type, event.Object.(*core.ConfigMap).Data["colour"])
	}
	fmt.Println("left", len(must(maps.List(ctx, meta.ListOptions{})).Items))
}

func must[Value any](value Value, failure error) Value {
	check(failure)
	return value
}

func check(failure error) {
	if failure != nil {
		panic(failure)
	}
}
