import { type FuzzTarget, mutateBytes } from "@holdfast/base/fuzz";
import {
  encodeHeaders,
  HEADER_LIST_BYTES_MAX,
  HeaderBlockError,
  HeaderDecoder,
} from "../../src/http2/header-blocks.ts";

/** Requests of RFC 7541 (appendix C.4), and one without Huffman codes. */
const EXAMPLES: readonly Uint8Array[] = [
  Buffer.from("828684418cf1e3c2e5f23a6ba0ab90f4ff", "hex"),
  Buffer.from("828785bf408825a849e95ba97d7f8925a849e95bb8e8b4bf", "hex"),
  encodeHeaders([":path", "/etcdserverpb.KV/Put", "grpc-timeout", "4999m"]),
].map((block) => Uint8Array.from(block));

/**
 * A client's header block is rejected, or decodes to headers that do not change when they are
 * encoded and decoded again.
 */
const headerBlocks: FuzzTarget = {
  name: "header-blocks",
  inputCount: 20_000,
  make: (random) => mutateBytes(random, EXAMPLES),
  check: (input) => {
    let headers: readonly string[];
    try {
      headers = decode(Buffer.from(input));
    } catch (error) {
      if (error instanceof HeaderBlockError) return;
      throw error;
    }
    if (headers.join("").length > HEADER_LIST_BYTES_MAX) throw new Error("the list is too long");
    const passed = decode(encodeHeaders(headers));
    if (passed.join("\0") !== headers.join("\0")) throw new Error("the headers have changed");
  },
};

function decode(block: Buffer): readonly string[] {
  return new HeaderDecoder().decode(block).flatMap(({ name, value }) => [name, value]);
}

export const HTTP2_TARGETS: readonly FuzzTarget[] = [headerBlocks];
