// Original file: proto/holdfast/v1/admin.proto


export interface StopNodeReply {
}

export interface StopNodeReply__Output {
}
