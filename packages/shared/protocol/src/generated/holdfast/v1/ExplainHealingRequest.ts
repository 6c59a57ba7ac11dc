// Original file: proto/holdfast/v1/admin.proto


export interface ExplainHealingRequest {
}

export interface ExplainHealingRequest__Output {
}
