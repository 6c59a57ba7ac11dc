// Original file: proto/holdfast/v1/admin.proto


export interface GetClusterFileRequest {
}

export interface GetClusterFileRequest__Output {
}
