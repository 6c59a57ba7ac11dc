// Original file: proto/holdfast/v1/admin.proto


export interface DescribeLoadRequest {
}

export interface DescribeLoadRequest__Output {
}
