// Original file: proto/holdfast/v1/keyspaces.proto


export interface DropKeyspaceRequest {
  'name'?: (string);
}

export interface DropKeyspaceRequest__Output {
  'name': (string);
}
