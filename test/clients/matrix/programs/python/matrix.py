"""The clients of the client matrix that use aetcd. ../../libraries.ts describes the arguments and the output."""
import asyncio
import itertools
import sys
import time

import aetcd

PUT_INTERVAL_SECONDS = 0.2
PUT_TIMEOUT_SECONDS = 5


async def run(name, endpoint, ttl):
    def report(work, kind, detail):
        print(int(time.time() * 1000), name, work, kind, str(detail).replace("\n", " "), flush=True)

    async def every(seconds, call):
        start = time.monotonic()
        async with asyncio.TaskGroup() as calls:
            for number in itertools.count():
                await asyncio.sleep(start + number * seconds - time.monotonic())
                calls.create_task(call(number))

    async def put(number):
        report("put", "sent", number)
        try:
            await asyncio.wait_for(client.put(f"puts/{name}".encode(), b"value"), PUT_TIMEOUT_SECONDS)
            report("put", "ok", number)
        except Exception as error:
            report("put", "error", f"{number} {error!r}")

    async def watch(key):
        try:
            async for event in await client.watch(key.encode(), start_revision=1):
                report(key, "ok", event.kv.version)
            report(key, "ended", "the iterator ended")
        except Exception as error:
            report(key, "ended", repr(error))

    # The library has no keep-alive loop, so each renewal is a call of its own.
    async def renew(_):
        try:
            if (await lease.refresh()).TTL > 0:
                report("lease", "ok", lease.id)
            else:
                report("lease", "ended", "the lease expired")
        except Exception as error:
            report("lease", "error", repr(error))

    host, port = endpoint.split(":")
    async with aetcd.Client(host, int(port)) as client:
        lease = await client.lease(ttl)
        await asyncio.gather(every(PUT_INTERVAL_SECONDS, put), watch("busy"), watch("quiet"), every(ttl / 3, renew))


async def main(ttl, *clients):
    await asyncio.gather(*(run(*client.split("="), int(ttl)) for client in clients))


asyncio.run(main(*sys.argv[1:]))
