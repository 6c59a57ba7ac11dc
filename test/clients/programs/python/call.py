"""Makes gRPC calls with grpcio. ../../grpc-programs.ts describes its arguments, input and output."""

import sys
from pathlib import Path

import grpc

address, *ca_file = sys.argv[1:]
if ca_file:
    channel = grpc.secure_channel(address, grpc.ssl_channel_credentials(Path(ca_file[0]).read_bytes()))
else:
    channel = grpc.insecure_channel(address)

for line in sys.stdin:
    path, *requests = line.split()
    call = channel.stream_stream(path)(map(bytes.fromhex, requests), timeout=60)
    try:
        responses = [response.hex() for response in call]
    except grpc.RpcError:
        responses = []
    print(call.code().value[0], *responses)
