//! The clients of the client matrix that use etcd-client. ../../../libraries.ts describes the arguments and the output.
use etcd_client::{Client, LockOptions, WatchOptions};
use std::fmt::Display;
use std::future::{pending, Future};
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tokio::time::{interval, timeout};

const PUT_INTERVAL: Duration = Duration::from_millis(200);
const PUT_TIMEOUT: Duration = Duration::from_secs(5);
const LOCK_TTL_SECONDS: i64 = 600;

type Outcome = Result<(), Box<dyn std::error::Error + Send + Sync>>;

#[tokio::main(flavor = "current_thread")]
async fn main() -> Outcome {
    let mut args = std::env::args().skip(1);
    let ttl: i64 = args.next().ok_or("no TTL")?.parse()?;
    for arg in args {
        let (id, endpoints) = arg.leak().split_once('=').ok_or("no endpoints")?;
        let client = Client::connect(endpoints.split(',').collect::<Vec<_>>(), None).await?;
        start(id, "put", put(id, client.clone()));
        start(id, "busy", watch(id, client.clone(), "busy"));
        start(id, "quiet", watch(id, client.clone(), "quiet"));
        start(id, "lease", keep_alive(id, client.clone(), ttl));
        start(id, "lock", lock(id, client.clone()));
        start(id, "observer", observe(id, client));
    }
    pending().await
}

fn report(id: &str, work: &str, kind: &str, detail: impl Display) {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_millis();
    println!("{now} {id} {work} {kind} {}", detail.to_string().replace('\n', " "));
}

fn start(id: &'static str, work: &'static str, task: impl Future<Output = Outcome> + Send + 'static) {
    tokio::spawn(async move {
        if let Err(error) = task.await {
            report(id, work, "ended", error);
        }
    });
}

async fn put(id: &'static str, client: Client) -> Outcome {
    let mut ticks = interval(PUT_INTERVAL);
    for number in 0u64.. {
        ticks.tick().await;
        report(id, "put", "sent", number);
        let mut client = client.clone();
        tokio::spawn(async move {
            match timeout(PUT_TIMEOUT, client.put(format!("puts/{id}"), "value", None)).await {
                Ok(Ok(_)) => report(id, "put", "ok", number),
                Ok(Err(error)) => report(id, "put", "error", format!("{number} {error}")),
                Err(error) => report(id, "put", "error", format!("{number} {error}")),
            }
        });
    }
    Ok(())
}

async fn watch(id: &str, mut client: Client, key: &str) -> Outcome {
    let mut stream = client.watch(key, Some(WatchOptions::new().with_start_revision(1))).await?;
    loop {
        let response = stream.message().await?.ok_or("the stream closed")?;
        if response.canceled() {
            let (reason, compacted) = (response.cancel_reason(), response.compact_revision());
            return Err(format!("canceled: {reason}, compact revision {compacted}").into());
        }
        for event in response.events() {
            report(id, key, "ok", event.kv().ok_or("no key")?.version());
        }
    }
}

/// The library has the stream, and leaves the timer to the application.
async fn keep_alive(id: &str, mut client: Client, ttl: i64) -> Outcome {
    let lease = client.lease_grant(ttl, None).await?.id();
    let (mut keeper, mut stream) = client.lease_keep_alive(lease).await?;
    let mut ticks = interval(Duration::from_secs(ttl as u64) / 3);
    loop {
        ticks.tick().await;
        keeper.keep_alive().await?;
        if stream.message().await?.ok_or("the stream closed")?.ttl() <= 0 {
            return Err("the lease expired".into());
        }
        report(id, "lease", "ok", lease);
    }
}

async fn lock(id: &str, mut client: Client) -> Outcome {
    let lease = client.lease_grant(LOCK_TTL_SECONDS, None).await?.id();
    client.lock(format!("locks/{id}"), Some(LockOptions::new().with_lease(lease))).await?;
    report(id, "lock", "ok", 1);
    Ok(())
}

async fn observe(id: &str, mut client: Client) -> Outcome {
    let mut stream = client.observe("election").await?;
    loop {
        let leader = stream.message().await?.ok_or("the stream closed")?;
        report(id, "observer", "ok", leader.kv().ok_or("no key")?.version());
    }
}
