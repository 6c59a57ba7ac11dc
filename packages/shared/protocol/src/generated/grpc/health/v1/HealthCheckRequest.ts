// Original file: proto/grpc/health.proto


export interface HealthCheckRequest {
  /**
   * Empty for the whole server.
   */
  'service'?: (string);
}

export interface HealthCheckRequest__Output {
  /**
   * Empty for the whole server.
   */
  'service': (string);
}
