// Original file: proto/grpc/health.proto


export interface HealthListRequest {
}

export interface HealthListRequest__Output {
}
