// Original file: proto/holdfast/v1/admin.proto


export interface DescribeNodeRequest {
}

export interface DescribeNodeRequest__Output {
}
