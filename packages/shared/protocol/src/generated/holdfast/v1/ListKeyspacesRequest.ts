// Original file: proto/holdfast/v1/keyspaces.proto


export interface ListKeyspacesRequest {
}

export interface ListKeyspacesRequest__Output {
}
