packages: ["packages/*", "packages/{ops,shared,store,testing}/*", "scripts", "test"]
# npm reads the root manifest, so the development dependencies are in `scripts` and `test`. These
# links in the root give them to the npm scripts, to `npx`, and to the tests inside the packages.
publicHoistPattern:
  - "@arethetypeswrong/cli"
  - "@biomejs/biome"
  - "@bufbuild/buf"
  - "@bufbuild/protobuf"
  - "@grpc/grpc-js"
  - "@grpc/proto-loader"
  - "@holdfast/*"
  - "@keyv/test-suite"
  - "@opentelemetry/api"
  - "@opentelemetry/context-async-hooks"
  - "@opentelemetry/sdk-trace"
  - "@types/node"
  - cross-env
  - cross-spawn
  - etcd3
  - fast-check
  - holdfast
  - keyv
  - keyv-6
  - knip
  - pino
  - playwright-core
  - publint
  - rolldown
  - rolldown-plugin-dts
  - rumdl
  - typescript
  - unstorage
  - valibot
  - vite
  - vitest
  - zod
catalog:
  "@aws-sdk/client-s3": 3.1204.0
  "@bufbuild/protobuf": 2.17.0
  "@grpc/grpc-js": 1.14.7
  "@grpc/proto-loader": 0.8.1
  "@opentelemetry/api": 1.10.0
  "@opentelemetry/core": 3.2.0
  "@opentelemetry/exporter-trace-otlp-http": 0.303.0
  "@opentelemetry/exporter-trace-otlp-proto": 0.303.0
  "@opentelemetry/resources": 3.2.0
  "@opentelemetry/sdk-trace": 3.2.0
  "@peculiar/x509": 3.2.0
  "@preact/signals": 2.12.0
  "@prometheus-io/client": 0.16.1
  "@types/cli-progress": 3.11.6
  "@types/ws": 8.18.2
  bcryptjs: 3.0.3
  cli-progress: 3.12.0
  cli-table3: 0.6.5
  commander: 15.1.0
  cross-spawn: 8.0.0
  fastify: 5.12.13
  grpc-health-check: 2.1.0
  hysnappy: 1.1.2
  jose: 6.3.3
  level: 10.0.0
  leven: 4.1.0
  msgpackr: 2.1.6
  pino: 10.4.0
  preact: 11.3.1
  protobufjs: 7.6.6 # the major version that @grpc/proto-loader uses
  reflect-metadata: 0.2.2
  rolldown: 1.6.0
  uplot: 1.6.32
  vitest: 5.1.2
  ws: 8.23.4
  yaml: 2.9.1
  zod: 4.7.4
# All ship prebuilt binaries or need none; running their install scripts would only invite a compiler.
allowBuilds:
  {
    "@bufbuild/buf": false,
    classic-level: false,
    koffi: false,
    msgpackr-extract: false,
    protobufjs: false,
  }
strictDepBuilds: true
verifyDepsBeforeRun: false
overrides:
  # Keyv's test suite lists these, but imports neither.
  "@keyv/test-suite>sqlite3": "-"
  "@keyv/test-suite>@vitest/coverage-v8": "-"
  # It must register its tests with the Vitest that runs them.
  "@keyv/test-suite>vitest": "catalog:"
  # The root manifest accepts any version from an application. The tests need a single one.
  "holdfast>@opentelemetry/api": "catalog:"
