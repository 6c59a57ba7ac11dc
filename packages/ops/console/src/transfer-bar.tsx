import { transferText } from "@holdfast/base";
import type { SnapshotTransferReport } from "@holdfast/client";

/** Shows how far a snapshot transfer has come. Without a total, the bar is indeterminate. */
export function TransferBar({ transfer }: { readonly transfer: SnapshotTransferReport }) {
  const { keyspace, sender, bytes, totalBytes, missingBytes } = transfer;
  return (
    <label class="transfer">
      {missingBytes === undefined ? "Receiving" : "Cannot receive"} a snapshot of {keyspace} from{" "}
      {sender}
      <progress {...(totalBytes !== undefined && { value: bytes / totalBytes })} />
      {transferText(transfer)}
    </label>
  );
}
