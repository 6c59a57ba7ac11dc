// Original file: proto/holdfast/v1/keyspaces.proto


export interface DropKeyspaceReply {
}

export interface DropKeyspaceReply__Output {
}
