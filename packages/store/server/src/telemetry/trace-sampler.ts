import { diag } from "@opentelemetry/api";
import { getNumberFromEnv, getStringFromEnv } from "@opentelemetry/core";
import {
  ParentBasedSampler,
  type Sampler,
  TraceIdRatioBasedSampler,
} from "@opentelemetry/sdk-trace";

const NAME = /^(parentbased_)?(always_on|always_off|traceidratio)$/;

/**
 * The sampler that `OTEL_TRACES_SAMPLER` names, if any. Only OpenTelemetry's `sdk-node` reads the
 * variable, and that package would add all exporters to the bundle. The values are defined in
 * https://opentelemetry.io/docs/specs/otel/configuration/sdk-environment-variables/.
 */
export function configuredSampler(): Sampler | undefined {
  const name = getStringFromEnv("OTEL_TRACES_SAMPLER");
  if (name === undefined) return undefined;
  const [, isParentBased, kind] = NAME.exec(name.trim().toLowerCase()) ?? [];
  if (kind === undefined) {
    diag.warn(
      "OTEL_TRACES_SAMPLER is ignored; use always_on, always_off or traceidratio, optionally after parentbased_",
    );
    return undefined;
  }
  const ratio =
    kind === "traceidratio"
      ? (getNumberFromEnv("OTEL_TRACES_SAMPLER_ARG") ?? 1)
      : Number(kind === "always_on");
  const root = new TraceIdRatioBasedSampler(ratio);
  return isParentBased ? new ParentBasedSampler({ root }) : root;
}
