// Original file: proto/holdfast/v1/keyspaces.proto


export interface DescribeKeyspaceRequest {
  'name'?: (string);
}

export interface DescribeKeyspaceRequest__Output {
  'name': (string);
}
