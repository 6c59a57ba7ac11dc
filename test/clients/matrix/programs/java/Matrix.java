// The clients of the client matrix that use jetcd. ../../libraries.ts describes the arguments and the output.
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.election.LeaderResponse;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.options.WatchOption;
import io.grpc.stub.StreamObserver;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

public record Matrix(String id, Client client) {
  static final long PUT_INTERVAL_MS = 200;
  static final long PUT_TIMEOUT_MS = 5000;
  static final long LOCK_TTL_SECONDS = 600;

  public static void main(String[] args) {
    long ttl = Long.parseLong(args[0]);
    for (String arg : Arrays.copyOfRange(args, 1, args.length)) {
      String[] parts = arg.split("=");
      String[] urls = Arrays.stream(parts[1].split(",")).map(one -> "http://" + one).toArray(String[]::new);
      Matrix matrix = new Matrix(parts[0], Client.builder().endpoints(urls).build());
      matrix.put();
      matrix.watch("busy");
      matrix.watch("quiet");
      matrix.keepAlive(ttl);
      matrix.lock();
      matrix.observe();
    }
  }

  static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }

  void report(String work, String kind, Object detail) {
    String line = System.currentTimeMillis() + " " + id + " " + work + " " + kind + " " + detail;
    System.out.println(line.replace('\n', ' '));
  }

  void put() {
    AtomicInteger count = new AtomicInteger();
    Runnable send = () -> {
      int number = count.getAndIncrement();
      report("put", "sent", number);
      client.getKVClient().put(bytes("puts/" + id), bytes("value"))
          .orTimeout(PUT_TIMEOUT_MS, MILLISECONDS)
          .whenComplete((response, error) -> {
            if (error == null) report("put", "ok", number);
            else report("put", "error", number + " " + error);
          });
    };
    Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(send, 0, PUT_INTERVAL_MS, MILLISECONDS);
  }

  // jetcd may resume a watch or a keep-alive after onError, so only onCompleted ends them.
  void watch(String key) {
    client.getWatchClient().watch(
        bytes(key),
        WatchOption.builder().withRevision(1).build(),
        response -> response.getEvents().forEach(event -> report(key, "ok", event.getKeyValue().getVersion())),
        error -> report(key, "error", error),
        () -> report(key, "ended", "onCompleted"));
  }

  void keepAlive(long ttl) {
    StreamObserver<LeaseKeepAliveResponse> observer = new StreamObserver<>() {
      public void onNext(LeaseKeepAliveResponse response) { report("lease", "ok", response.getID()); }
      public void onError(Throwable error) { report("lease", "error", error); }
      public void onCompleted() { report("lease", "ended", "onCompleted"); }
    };
    client.getLeaseClient().grant(ttl).whenComplete((lease, error) -> {
      if (error == null) client.getLeaseClient().keepAlive(lease.getID(), observer);
      else report("lease", "ended", error);
    });
  }

  void lock() {
    client.getLeaseClient().grant(LOCK_TTL_SECONDS)
        .thenCompose(lease -> client.getLockClient().lock(bytes("locks/" + id), lease.getID()))
        .whenComplete((response, error) -> {
          if (error == null) report("lock", "ok", 1);
          else report("lock", "ended", error);
        });
  }

  void observe() {
    client.getElectionClient().observe(bytes("election"), new Election.Listener() {
      public void onNext(LeaderResponse leader) { report("observer", "ok", leader.getKv().getVersion()); }
      public void onError(Throwable error) { report("observer", "ended", error); }
      public void onCompleted() { report("observer", "ended", "onCompleted"); }
    });
  }
}
