// Original file: proto/holdfast/v1/keyspaces.proto


export interface DrainNodeReply {
}

export interface DrainNodeReply__Output {
}
