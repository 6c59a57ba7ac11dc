import io.grpc.*;
import java.io.*;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Makes gRPC calls with grpc-java and Netty. ../../grpc-programs.ts describes its arguments, input and output. */
public class Call {
  static final MethodDescriptor.Marshaller<String> HEX = new MethodDescriptor.Marshaller<>() {
    public InputStream stream(String hex) {
      return new ByteArrayInputStream(HexFormat.of().parseHex(hex));
    }

    public String parse(InputStream message) {
      try {
        return HexFormat.of().formatHex(message.readAllBytes());
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
  };

  public static void main(String[] args) throws IOException {
    ChannelCredentials credentials = args.length > 1
        ? TlsChannelCredentials.newBuilder().trustManager(new File(args[1])).build()
        : InsecureChannelCredentials.create();
    ManagedChannel channel = Grpc.newChannelBuilder(args[0], credentials).build();
    new BufferedReader(new InputStreamReader(System.in)).lines()
        .forEach(line -> System.out.println(call(channel, line.split(" "))));
    channel.shutdownNow();
  }

  static String call(Channel channel, String[] words) {
    var method = MethodDescriptor.newBuilder(HEX, HEX)
        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
        .setFullMethodName(words[0].substring(1))
        .build();
    var call = channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(60, TimeUnit.SECONDS));
    var responses = new StringBuilder();
    var line = new CompletableFuture<String>();
    call.start(new ClientCall.Listener<>() {
      public void onMessage(String response) {
        responses.append(" ").append(response);
      }

      public void onClose(Status status, Metadata trailers) {
        line.complete(status.getCode().value() + responses.toString());
      }
    }, new Metadata());
    call.request(Integer.MAX_VALUE);
    Arrays.stream(words).skip(1).forEach(call::sendMessage);
    call.halfClose();
    return line.join();
  }
}
