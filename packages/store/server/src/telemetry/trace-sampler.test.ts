import { afterEach, expect, test, vi } from "vitest";
import { configuredSampler } from "./trace-sampler.ts";

afterEach(() => void vi.unstubAllEnvs());

test.for([
  ["always_on", "0.5", /^TraceIdRatioBased\{1\}/],
  ["always_off", "", /^TraceIdRatioBased\{0\}/],
  ["traceidratio", "", /^TraceIdRatioBased\{1\}/],
  ["parentbased_always_off", "", /^ParentBased\{root=TraceIdRatioBased\{0\}/],
  ["parentbased_traceidratio", "0.001", /^ParentBased\{root=TraceIdRatioBased\{0.001\}/],
  ["jaeger_remote", "", /^undefined$/],
  ["", "", /^undefined$/],
] as const)("OTEL_TRACES_SAMPLER=%s with the argument '%s'", ([name, argument, expected]) => {
  vi.stubEnv("OTEL_TRACES_SAMPLER", name);
  vi.stubEnv("OTEL_TRACES_SAMPLER_ARG", argument);

  expect(String(configuredSampler())).toMatch(expected);
});
