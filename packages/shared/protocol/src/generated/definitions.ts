// @ts-nocheck
import type { PackageDefinition } from "@grpc/proto-loader";
import protobuf from "protobufjs/minimal.js";
import { methodDefinition } from "../method-definition.ts";

const { Reader, Writer, util } = protobuf;
const authpb_UserAddOptions = {
  ctor: function UserAddOptions(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function UserAddOptions$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.no_password!=null&&Object.hasOwnProperty.call(m,"no_password"))
  w.uint32(8).bool(m.no_password)
  return w
},
  decode: function UserAddOptions$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.no_password=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function UserAddOptions$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.no_password=false
  }
  if(m.no_password!=null&&Object.hasOwnProperty.call(m,"no_password")){
  d.no_password=m.no_password
  }
  return d
},
};
const authpb_User = {
  ctor: function User(p){
  this.roles=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function User$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).bytes(m.name)
  if(m.password!=null&&Object.hasOwnProperty.call(m,"password"))
  w.uint32(18).bytes(m.password)
  if(m.roles!=null&&m.roles.length){
  for(var i=0;i<m.roles.length;++i)
  w.uint32(26).string(m.roles[i])
  }
  if(m.options!=null&&Object.hasOwnProperty.call(m,"options"))
  authpb_UserAddOptions.encode(m.options,w.uint32(34).fork(),q+1).ldelim()
  return w
},
  decode: function User$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.bytes()
  break
  }
  case 2: {
  m.password=r.bytes()
  break
  }
  case 3: {
  if(!(m.roles&&m.roles.length))
  m.roles=[]
  m.roles.push(r.string())
  break
  }
  case 4: {
  m.options=authpb_UserAddOptions.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function User$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.roles=[]
  }
  if(o.defaults){
  if(o.bytes===String)d.name=""
  else{
  d.name=[]
  if(o.bytes!==Array)d.name=util.newBuffer(d.name)
  }
  if(o.bytes===String)d.password=""
  else{
  d.password=[]
  if(o.bytes!==Array)d.password=util.newBuffer(d.password)
  }
  d.options=null
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=o.bytes===String?util.base64.encode(m.name,0,m.name.length):o.bytes===Array?Array.prototype.slice.call(m.name):m.name
  }
  if(m.password!=null&&Object.hasOwnProperty.call(m,"password")){
  d.password=o.bytes===String?util.base64.encode(m.password,0,m.password.length):o.bytes===Array?Array.prototype.slice.call(m.password):m.password
  }
  if(m.roles&&m.roles.length){
  d.roles=[]
  for(var j=0;j<m.roles.length;++j){
  d.roles[j]=m.roles[j]
  }
  }
  if(m.options!=null&&Object.hasOwnProperty.call(m,"options")){
  d.options=authpb_UserAddOptions.toObject(m.options,o,q+1)
  }
  return d
},
};
const authpb_Permission = {
  ctor: function Permission(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function Permission$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.permType!=null&&Object.hasOwnProperty.call(m,"permType"))
  w.uint32(8).int32(m.permType)
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key"))
  w.uint32(18).bytes(m.key)
  if(m.range_end!=null&&Object.hasOwnProperty.call(m,"range_end"))
  w.uint32(26).bytes(m.range_end)
  return w
},
  decode: function Permission$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.permType=r.int32()
  break
  }
  case 2: {
  m.key=r.bytes()
  break
  }
  case 3: {
  m.range_end=r.bytes()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function Permission$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".authpb.Permission: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  switch(d.permType){
  default:
  if(typeof(d.permType)==="number"){m.permType=d.permType;break}
  break
  case"READ":
  case 0:
  m.permType=0
  break
  case"WRITE":
  case 1:
  m.permType=1
  break
  case"READWRITE":
  case 2:
  m.permType=2
  break
  }
  if(d.key!=null){
  if(typeof d.key==="string")
  util.base64.decode(d.key,m.key=util.newBuffer(util.base64.length(d.key)),0)
  else if(d.key.length >= 0)
  m.key=d.key
  }
  if(d.range_end!=null){
  if(typeof d.range_end==="string")
  util.base64.decode(d.range_end,m.range_end=util.newBuffer(util.base64.length(d.range_end)),0)
  else if(d.range_end.length >= 0)
  m.range_end=d.range_end
  }
  return m
},
  toObject: function Permission$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.permType=o.enums===String?"READ":0
  if(o.bytes===String)d.key=""
  else{
  d.key=[]
  if(o.bytes!==Array)d.key=util.newBuffer(d.key)
  }
  if(o.bytes===String)d.range_end=""
  else{
  d.range_end=[]
  if(o.bytes!==Array)d.range_end=util.newBuffer(d.range_end)
  }
  }
  if(m.permType!=null&&Object.hasOwnProperty.call(m,"permType")){
  d.permType=o.enums===String?(authpb_Permission_Type.values[m.permType]===undefined?m.permType:authpb_Permission_Type.values[m.permType]):m.permType
  }
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key")){
  d.key=o.bytes===String?util.base64.encode(m.key,0,m.key.length):o.bytes===Array?Array.prototype.slice.call(m.key):m.key
  }
  if(m.range_end!=null&&Object.hasOwnProperty.call(m,"range_end")){
  d.range_end=o.bytes===String?util.base64.encode(m.range_end,0,m.range_end.length):o.bytes===Array?Array.prototype.slice.call(m.range_end):m.range_end
  }
  return d
},
};
const authpb_Permission_Type = { values: {"0":"READ","1":"WRITE","2":"READWRITE","READ":0,"WRITE":1,"READWRITE":2} };
const authpb_Role = {
  ctor: function Role(p){
  this.keyPermission=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function Role$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).bytes(m.name)
  if(m.keyPermission!=null&&m.keyPermission.length){
  for(var i=0;i<m.keyPermission.length;++i)
  authpb_Permission.encode(m.keyPermission[i],w.uint32(18).fork(),q+1).ldelim()
  }
  return w
},
  decode: function Role$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.bytes()
  break
  }
  case 2: {
  if(!(m.keyPermission&&m.keyPermission.length))
  m.keyPermission=[]
  m.keyPermission.push(authpb_Permission.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function Role$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".authpb.Role: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.name!=null){
  if(typeof d.name==="string")
  util.base64.decode(d.name,m.name=util.newBuffer(util.base64.length(d.name)),0)
  else if(d.name.length >= 0)
  m.name=d.name
  }
  if(d.keyPermission){
  if(!Array.isArray(d.keyPermission))
  throw TypeError(".authpb.Role.keyPermission: array expected")
  m.keyPermission=[]
  for(var i=0;i<d.keyPermission.length;++i){
  if(!util.isObject(d.keyPermission[i]))
  throw TypeError(".authpb.Role.keyPermission: object expected")
  m.keyPermission[i]=authpb_Permission.fromObject(d.keyPermission[i],n+1)
  }
  }
  return m
},
  toObject: function Role$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.keyPermission=[]
  }
  if(o.defaults){
  if(o.bytes===String)d.name=""
  else{
  d.name=[]
  if(o.bytes!==Array)d.name=util.newBuffer(d.name)
  }
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=o.bytes===String?util.base64.encode(m.name,0,m.name.length):o.bytes===Array?Array.prototype.slice.call(m.name):m.name
  }
  if(m.keyPermission&&m.keyPermission.length){
  d.keyPermission=[]
  for(var j=0;j<m.keyPermission.length;++j){
  d.keyPermission[j]=authpb_Permission.toObject(m.keyPermission[j],o,q+1)
  }
  }
  return d
},
};
const mvccpb_KeyValue = {
  ctor: function KeyValue(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function KeyValue$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key"))
  w.uint32(10).bytes(m.key)
  if(m.create_revision!=null&&Object.hasOwnProperty.call(m,"create_revision"))
  w.uint32(16).int64(m.create_revision)
  if(m.mod_revision!=null&&Object.hasOwnProperty.call(m,"mod_revision"))
  w.uint32(24).int64(m.mod_revision)
  if(m.version!=null&&Object.hasOwnProperty.call(m,"version"))
  w.uint32(32).int64(m.version)
  if(m.value!=null&&Object.hasOwnProperty.call(m,"value"))
  w.uint32(42).bytes(m.value)
  if(m.lease!=null&&Object.hasOwnProperty.call(m,"lease"))
  w.uint32(48).int64(m.lease)
  return w
},
  decode: function KeyValue$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.key=r.bytes()
  break
  }
  case 2: {
  m.create_revision=r.int64()
  break
  }
  case 3: {
  m.mod_revision=r.int64()
  break
  }
  case 4: {
  m.version=r.int64()
  break
  }
  case 5: {
  m.value=r.bytes()
  break
  }
  case 6: {
  m.lease=r.int64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function KeyValue$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(o.bytes===String)d.key=""
  else{
  d.key=[]
  if(o.bytes!==Array)d.key=util.newBuffer(d.key)
  }
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.create_revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.create_revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.mod_revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.mod_revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.version=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.version=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(o.bytes===String)d.value=""
  else{
  d.value=[]
  if(o.bytes!==Array)d.value=util.newBuffer(d.value)
  }
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.lease=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.lease=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key")){
  d.key=o.bytes===String?util.base64.encode(m.key,0,m.key.length):o.bytes===Array?Array.prototype.slice.call(m.key):m.key
  }
  if(m.create_revision!=null&&Object.hasOwnProperty.call(m,"create_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.create_revision=typeof m.create_revision==="number"?BigInt(m.create_revision):util.Long.fromBits(m.create_revision.low>>>0,m.create_revision.high>>>0,false).toBigInt()
  else if(typeof m.create_revision==="number")
  d.create_revision=o.longs===String?String(m.create_revision):m.create_revision
  else
  d.create_revision=o.longs===String?util.Long.prototype.toString.call(m.create_revision):o.longs===Number?new util.LongBits(m.create_revision.low>>>0,m.create_revision.high>>>0).toNumber():m.create_revision
  }
  if(m.mod_revision!=null&&Object.hasOwnProperty.call(m,"mod_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.mod_revision=typeof m.mod_revision==="number"?BigInt(m.mod_revision):util.Long.fromBits(m.mod_revision.low>>>0,m.mod_revision.high>>>0,false).toBigInt()
  else if(typeof m.mod_revision==="number")
  d.mod_revision=o.longs===String?String(m.mod_revision):m.mod_revision
  else
  d.mod_revision=o.longs===String?util.Long.prototype.toString.call(m.mod_revision):o.longs===Number?new util.LongBits(m.mod_revision.low>>>0,m.mod_revision.high>>>0).toNumber():m.mod_revision
  }
  if(m.version!=null&&Object.hasOwnProperty.call(m,"version")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.version=typeof m.version==="number"?BigInt(m.version):util.Long.fromBits(m.version.low>>>0,m.version.high>>>0,false).toBigInt()
  else if(typeof m.version==="number")
  d.version=o.longs===String?String(m.version):m.version
  else
  d.version=o.longs===String?util.Long.prototype.toString.call(m.version):o.longs===Number?new util.LongBits(m.version.low>>>0,m.version.high>>>0).toNumber():m.version
  }
  if(m.value!=null&&Object.hasOwnProperty.call(m,"value")){
  d.value=o.bytes===String?util.base64.encode(m.value,0,m.value.length):o.bytes===Array?Array.prototype.slice.call(m.value):m.value
  }
  if(m.lease!=null&&Object.hasOwnProperty.call(m,"lease")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.lease=typeof m.lease==="number"?BigInt(m.lease):util.Long.fromBits(m.lease.low>>>0,m.lease.high>>>0,false).toBigInt()
  else if(typeof m.lease==="number")
  d.lease=o.longs===String?String(m.lease):m.lease
  else
  d.lease=o.longs===String?util.Long.prototype.toString.call(m.lease):o.longs===Number?new util.LongBits(m.lease.low>>>0,m.lease.high>>>0).toNumber():m.lease
  }
  return d
},
};
const mvccpb_Event = {
  ctor: function Event(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function Event$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.type!=null&&Object.hasOwnProperty.call(m,"type"))
  w.uint32(8).int32(m.type)
  if(m.kv!=null&&Object.hasOwnProperty.call(m,"kv"))
  mvccpb_KeyValue.encode(m.kv,w.uint32(18).fork(),q+1).ldelim()
  if(m.prev_kv!=null&&Object.hasOwnProperty.call(m,"prev_kv"))
  mvccpb_KeyValue.encode(m.prev_kv,w.uint32(26).fork(),q+1).ldelim()
  return w
},
  decode: function Event$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.type=r.int32()
  break
  }
  case 2: {
  m.kv=mvccpb_KeyValue.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 3: {
  m.prev_kv=mvccpb_KeyValue.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function Event$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".mvccpb.Event: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  switch(d.type){
  default:
  if(typeof(d.type)==="number"){m.type=d.type;break}
  break
  case"PUT":
  case 0:
  m.type=0
  break
  case"DELETE":
  case 1:
  m.type=1
  break
  }
  if(d.kv!=null){
  if(!util.isObject(d.kv))
  throw TypeError(".mvccpb.Event.kv: object expected")
  m.kv=mvccpb_KeyValue.fromObject(d.kv,n+1)
  }
  if(d.prev_kv!=null){
  if(!util.isObject(d.prev_kv))
  throw TypeError(".mvccpb.Event.prev_kv: object expected")
  m.prev_kv=mvccpb_KeyValue.fromObject(d.prev_kv,n+1)
  }
  return m
},
  toObject: function Event$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.type=o.enums===String?"PUT":0
  d.kv=null
  d.prev_kv=null
  }
  if(m.type!=null&&Object.hasOwnProperty.call(m,"type")){
  d.type=o.enums===String?(mvccpb_Event_EventType.values[m.type]===undefined?m.type:mvccpb_Event_EventType.values[m.type]):m.type
  }
  if(m.kv!=null&&Object.hasOwnProperty.call(m,"kv")){
  d.kv=mvccpb_KeyValue.toObject(m.kv,o,q+1)
  }
  if(m.prev_kv!=null&&Object.hasOwnProperty.call(m,"prev_kv")){
  d.prev_kv=mvccpb_KeyValue.toObject(m.prev_kv,o,q+1)
  }
  return d
},
};
const mvccpb_Event_EventType = { values: {"0":"PUT","1":"DELETE","PUT":0,"DELETE":1} };
const etcdserverpb_ResponseHeader = {
  ctor: function ResponseHeader(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function ResponseHeader$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.cluster_id!=null&&Object.hasOwnProperty.call(m,"cluster_id"))
  w.uint32(8).uint64(m.cluster_id)
  if(m.member_id!=null&&Object.hasOwnProperty.call(m,"member_id"))
  w.uint32(16).uint64(m.member_id)
  if(m.revision!=null&&Object.hasOwnProperty.call(m,"revision"))
  w.uint32(24).int64(m.revision)
  if(m.raft_term!=null&&Object.hasOwnProperty.call(m,"raft_term"))
  w.uint32(32).uint64(m.raft_term)
  return w
},
  decode: function ResponseHeader$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.cluster_id=r.uint64()
  break
  }
  case 2: {
  m.member_id=r.uint64()
  break
  }
  case 3: {
  m.revision=r.int64()
  break
  }
  case 4: {
  m.raft_term=r.uint64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function ResponseHeader$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.cluster_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.cluster_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.member_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.member_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.raft_term=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.raft_term=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.cluster_id!=null&&Object.hasOwnProperty.call(m,"cluster_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.cluster_id=typeof m.cluster_id==="number"?BigInt(m.cluster_id):util.Long.fromBits(m.cluster_id.low>>>0,m.cluster_id.high>>>0,true).toBigInt()
  else if(typeof m.cluster_id==="number")
  d.cluster_id=o.longs===String?String(m.cluster_id):m.cluster_id
  else
  d.cluster_id=o.longs===String?util.Long.prototype.toString.call(m.cluster_id):o.longs===Number?new util.LongBits(m.cluster_id.low>>>0,m.cluster_id.high>>>0).toNumber(true):m.cluster_id
  }
  if(m.member_id!=null&&Object.hasOwnProperty.call(m,"member_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.member_id=typeof m.member_id==="number"?BigInt(m.member_id):util.Long.fromBits(m.member_id.low>>>0,m.member_id.high>>>0,true).toBigInt()
  else if(typeof m.member_id==="number")
  d.member_id=o.longs===String?String(m.member_id):m.member_id
  else
  d.member_id=o.longs===String?util.Long.prototype.toString.call(m.member_id):o.longs===Number?new util.LongBits(m.member_id.low>>>0,m.member_id.high>>>0).toNumber(true):m.member_id
  }
  if(m.revision!=null&&Object.hasOwnProperty.call(m,"revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.revision=typeof m.revision==="number"?BigInt(m.revision):util.Long.fromBits(m.revision.low>>>0,m.revision.high>>>0,false).toBigInt()
  else if(typeof m.revision==="number")
  d.revision=o.longs===String?String(m.revision):m.revision
  else
  d.revision=o.longs===String?util.Long.prototype.toString.call(m.revision):o.longs===Number?new util.LongBits(m.revision.low>>>0,m.revision.high>>>0).toNumber():m.revision
  }
  if(m.raft_term!=null&&Object.hasOwnProperty.call(m,"raft_term")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.raft_term=typeof m.raft_term==="number"?BigInt(m.raft_term):util.Long.fromBits(m.raft_term.low>>>0,m.raft_term.high>>>0,true).toBigInt()
  else if(typeof m.raft_term==="number")
  d.raft_term=o.longs===String?String(m.raft_term):m.raft_term
  else
  d.raft_term=o.longs===String?util.Long.prototype.toString.call(m.raft_term):o.longs===Number?new util.LongBits(m.raft_term.low>>>0,m.raft_term.high>>>0).toNumber(true):m.raft_term
  }
  return d
},
};
const etcdserverpb_RangeRequest = {
  ctor: function RangeRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function RangeRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key"))
  w.uint32(10).bytes(m.key)
  if(m.range_end!=null&&Object.hasOwnProperty.call(m,"range_end"))
  w.uint32(18).bytes(m.range_end)
  if(m.limit!=null&&Object.hasOwnProperty.call(m,"limit"))
  w.uint32(24).int64(m.limit)
  if(m.revision!=null&&Object.hasOwnProperty.call(m,"revision"))
  w.uint32(32).int64(m.revision)
  if(m.sort_order!=null&&Object.hasOwnProperty.call(m,"sort_order"))
  w.uint32(40).int32(m.sort_order)
  if(m.sort_target!=null&&Object.hasOwnProperty.call(m,"sort_target"))
  w.uint32(48).int32(m.sort_target)
  if(m.serializable!=null&&Object.hasOwnProperty.call(m,"serializable"))
  w.uint32(56).bool(m.serializable)
  if(m.keys_only!=null&&Object.hasOwnProperty.call(m,"keys_only"))
  w.uint32(64).bool(m.keys_only)
  if(m.count_only!=null&&Object.hasOwnProperty.call(m,"count_only"))
  w.uint32(72).bool(m.count_only)
  if(m.min_mod_revision!=null&&Object.hasOwnProperty.call(m,"min_mod_revision"))
  w.uint32(80).int64(m.min_mod_revision)
  if(m.max_mod_revision!=null&&Object.hasOwnProperty.call(m,"max_mod_revision"))
  w.uint32(88).int64(m.max_mod_revision)
  if(m.min_create_revision!=null&&Object.hasOwnProperty.call(m,"min_create_revision"))
  w.uint32(96).int64(m.min_create_revision)
  if(m.max_create_revision!=null&&Object.hasOwnProperty.call(m,"max_create_revision"))
  w.uint32(104).int64(m.max_create_revision)
  return w
},
  decode: function RangeRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.key=r.bytes()
  break
  }
  case 2: {
  m.range_end=r.bytes()
  break
  }
  case 3: {
  m.limit=r.int64()
  break
  }
  case 4: {
  m.revision=r.int64()
  break
  }
  case 5: {
  m.sort_order=r.int32()
  break
  }
  case 6: {
  m.sort_target=r.int32()
  break
  }
  case 7: {
  m.serializable=r.bool()
  break
  }
  case 8: {
  m.keys_only=r.bool()
  break
  }
  case 9: {
  m.count_only=r.bool()
  break
  }
  case 10: {
  m.min_mod_revision=r.int64()
  break
  }
  case 11: {
  m.max_mod_revision=r.int64()
  break
  }
  case 12: {
  m.min_create_revision=r.int64()
  break
  }
  case 13: {
  m.max_create_revision=r.int64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function RangeRequest$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".etcdserverpb.RangeRequest: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.key!=null){
  if(typeof d.key==="string")
  util.base64.decode(d.key,m.key=util.newBuffer(util.base64.length(d.key)),0)
  else if(d.key.length >= 0)
  m.key=d.key
  }
  if(d.range_end!=null){
  if(typeof d.range_end==="string")
  util.base64.decode(d.range_end,m.range_end=util.newBuffer(util.base64.length(d.range_end)),0)
  else if(d.range_end.length >= 0)
  m.range_end=d.range_end
  }
  if(d.limit!=null){
  if(util.Long)
  m.limit=util.Long.fromValue(d.limit,false)
  else if(typeof d.limit==="string")
  m.limit=parseInt(d.limit,10)
  else if(typeof d.limit==="number")
  m.limit=d.limit
  else if(typeof d.limit==="object")
  m.limit=new util.LongBits(d.limit.low>>>0,d.limit.high>>>0).toNumber()
  }
  if(d.revision!=null){
  if(util.Long)
  m.revision=util.Long.fromValue(d.revision,false)
  else if(typeof d.revision==="string")
  m.revision=parseInt(d.revision,10)
  else if(typeof d.revision==="number")
  m.revision=d.revision
  else if(typeof d.revision==="object")
  m.revision=new util.LongBits(d.revision.low>>>0,d.revision.high>>>0).toNumber()
  }
  switch(d.sort_order){
  default:
  if(typeof(d.sort_order)==="number"){m.sort_order=d.sort_order;break}
  break
  case"NONE":
  case 0:
  m.sort_order=0
  break
  case"ASCEND":
  case 1:
  m.sort_order=1
  break
  case"DESCEND":
  case 2:
  m.sort_order=2
  break
  }
  switch(d.sort_target){
  default:
  if(typeof(d.sort_target)==="number"){m.sort_target=d.sort_target;break}
  break
  case"KEY":
  case 0:
  m.sort_target=0
  break
  case"VERSION":
  case 1:
  m.sort_target=1
  break
  case"CREATE":
  case 2:
  m.sort_target=2
  break
  case"MOD":
  case 3:
  m.sort_target=3
  break
  case"VALUE":
  case 4:
  m.sort_target=4
  break
  }
  if(d.serializable!=null){
  m.serializable=Boolean(d.serializable)
  }
  if(d.keys_only!=null){
  m.keys_only=Boolean(d.keys_only)
  }
  if(d.count_only!=null){
  m.count_only=Boolean(d.count_only)
  }
  if(d.min_mod_revision!=null){
  if(util.Long)
  m.min_mod_revision=util.Long.fromValue(d.min_mod_revision,false)
  else if(typeof d.min_mod_revision==="string")
  m.min_mod_revision=parseInt(d.min_mod_revision,10)
  else if(typeof d.min_mod_revision==="number")
  m.min_mod_revision=d.min_mod_revision
  else if(typeof d.min_mod_revision==="object")
  m.min_mod_revision=new util.LongBits(d.min_mod_revision.low>>>0,d.min_mod_revision.high>>>0).toNumber()
  }
  if(d.max_mod_revision!=null){
  if(util.Long)
  m.max_mod_revision=util.Long.fromValue(d.max_mod_revision,false)
  else if(typeof d.max_mod_revision==="string")
  m.max_mod_revision=parseInt(d.max_mod_revision,10)
  else if(typeof d.max_mod_revision==="number")
  m.max_mod_revision=d.max_mod_revision
  else if(typeof d.max_mod_revision==="object")
  m.max_mod_revision=new util.LongBits(d.max_mod_revision.low>>>0,d.max_mod_revision.high>>>0).toNumber()
  }
  if(d.min_create_revision!=null){
  if(util.Long)
  m.min_create_revision=util.Long.fromValue(d.min_create_revision,false)
  else if(typeof d.min_create_revision==="string")
  m.min_create_revision=parseInt(d.min_create_revision,10)
  else if(typeof d.min_create_revision==="number")
  m.min_create_revision=d.min_create_revision
  else if(typeof d.min_create_revision==="object")
  m.min_create_revision=new util.LongBits(d.min_create_revision.low>>>0,d.min_create_revision.high>>>0).toNumber()
  }
  if(d.max_create_revision!=null){
  if(util.Long)
  m.max_create_revision=util.Long.fromValue(d.max_create_revision,false)
  else if(typeof d.max_create_revision==="string")
  m.max_create_revision=parseInt(d.max_create_revision,10)
  else if(typeof d.max_create_revision==="number")
  m.max_create_revision=d.max_create_revision
  else if(typeof d.max_create_revision==="object")
  m.max_create_revision=new util.LongBits(d.max_create_revision.low>>>0,d.max_create_revision.high>>>0).toNumber()
  }
  return m
},
  toObject: function RangeRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(o.bytes===String)d.key=""
  else{
  d.key=[]
  if(o.bytes!==Array)d.key=util.newBuffer(d.key)
  }
  if(o.bytes===String)d.range_end=""
  else{
  d.range_end=[]
  if(o.bytes!==Array)d.range_end=util.newBuffer(d.range_end)
  }
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.limit=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.limit=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.sort_order=o.enums===String?"NONE":0
  d.sort_target=o.enums===String?"KEY":0
  d.serializable=false
  d.keys_only=false
  d.count_only=false
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.min_mod_revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.min_mod_revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.max_mod_revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.max_mod_revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.min_create_revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.min_create_revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.max_create_revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.max_create_revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key")){
  d.key=o.bytes===String?util.base64.encode(m.key,0,m.key.length):o.bytes===Array?Array.prototype.slice.call(m.key):m.key
  }
  if(m.range_end!=null&&Object.hasOwnProperty.call(m,"range_end")){
  d.range_end=o.bytes===String?util.base64.encode(m.range_end,0,m.range_end.length):o.bytes===Array?Array.prototype.slice.call(m.range_end):m.range_end
  }
  if(m.limit!=null&&Object.hasOwnProperty.call(m,"limit")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.limit=typeof m.limit==="number"?BigInt(m.limit):util.Long.fromBits(m.limit.low>>>0,m.limit.high>>>0,false).toBigInt()
  else if(typeof m.limit==="number")
  d.limit=o.longs===String?String(m.limit):m.limit
  else
  d.limit=o.longs===String?util.Long.prototype.toString.call(m.limit):o.longs===Number?new util.LongBits(m.limit.low>>>0,m.limit.high>>>0).toNumber():m.limit
  }
  if(m.revision!=null&&Object.hasOwnProperty.call(m,"revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.revision=typeof m.revision==="number"?BigInt(m.revision):util.Long.fromBits(m.revision.low>>>0,m.revision.high>>>0,false).toBigInt()
  else if(typeof m.revision==="number")
  d.revision=o.longs===String?String(m.revision):m.revision
  else
  d.revision=o.longs===String?util.Long.prototype.toString.call(m.revision):o.longs===Number?new util.LongBits(m.revision.low>>>0,m.revision.high>>>0).toNumber():m.revision
  }
  if(m.sort_order!=null&&Object.hasOwnProperty.call(m,"sort_order")){
  d.sort_order=o.enums===String?(etcdserverpb_RangeRequest_SortOrder.values[m.sort_order]===undefined?m.sort_order:etcdserverpb_RangeRequest_SortOrder.values[m.sort_order]):m.sort_order
  }
  if(m.sort_target!=null&&Object.hasOwnProperty.call(m,"sort_target")){
  d.sort_target=o.enums===String?(etcdserverpb_RangeRequest_SortTarget.values[m.sort_target]===undefined?m.sort_target:etcdserverpb_RangeRequest_SortTarget.values[m.sort_target]):m.sort_target
  }
  if(m.serializable!=null&&Object.hasOwnProperty.call(m,"serializable")){
  d.serializable=m.serializable
  }
  if(m.keys_only!=null&&Object.hasOwnProperty.call(m,"keys_only")){
  d.keys_only=m.keys_only
  }
  if(m.count_only!=null&&Object.hasOwnProperty.call(m,"count_only")){
  d.count_only=m.count_only
  }
  if(m.min_mod_revision!=null&&Object.hasOwnProperty.call(m,"min_mod_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.min_mod_revision=typeof m.min_mod_revision==="number"?BigInt(m.min_mod_revision):util.Long.fromBits(m.min_mod_revision.low>>>0,m.min_mod_revision.high>>>0,false).toBigInt()
  else if(typeof m.min_mod_revision==="number")
  d.min_mod_revision=o.longs===String?String(m.min_mod_revision):m.min_mod_revision
  else
  d.min_mod_revision=o.longs===String?util.Long.prototype.toString.call(m.min_mod_revision):o.longs===Number?new util.LongBits(m.min_mod_revision.low>>>0,m.min_mod_revision.high>>>0).toNumber():m.min_mod_revision
  }
  if(m.max_mod_revision!=null&&Object.hasOwnProperty.call(m,"max_mod_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.max_mod_revision=typeof m.max_mod_revision==="number"?BigInt(m.max_mod_revision):util.Long.fromBits(m.max_mod_revision.low>>>0,m.max_mod_revision.high>>>0,false).toBigInt()
  else if(typeof m.max_mod_revision==="number")
  d.max_mod_revision=o.longs===String?String(m.max_mod_revision):m.max_mod_revision
  else
  d.max_mod_revision=o.longs===String?util.Long.prototype.toString.call(m.max_mod_revision):o.longs===Number?new util.LongBits(m.max_mod_revision.low>>>0,m.max_mod_revision.high>>>0).toNumber():m.max_mod_revision
  }
  if(m.min_create_revision!=null&&Object.hasOwnProperty.call(m,"min_create_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.min_create_revision=typeof m.min_create_revision==="number"?BigInt(m.min_create_revision):util.Long.fromBits(m.min_create_revision.low>>>0,m.min_create_revision.high>>>0,false).toBigInt()
  else if(typeof m.min_create_revision==="number")
  d.min_create_revision=o.longs===String?String(m.min_create_revision):m.min_create_revision
  else
  d.min_create_revision=o.longs===String?util.Long.prototype.toString.call(m.min_create_revision):o.longs===Number?new util.LongBits(m.min_create_revision.low>>>0,m.min_create_revision.high>>>0).toNumber():m.min_create_revision
  }
  if(m.max_create_revision!=null&&Object.hasOwnProperty.call(m,"max_create_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.max_create_revision=typeof m.max_create_revision==="number"?BigInt(m.max_create_revision):util.Long.fromBits(m.max_create_revision.low>>>0,m.max_create_revision.high>>>0,false).toBigInt()
  else if(typeof m.max_create_revision==="number")
  d.max_create_revision=o.longs===String?String(m.max_create_revision):m.max_create_revision
  else
  d.max_create_revision=o.longs===String?util.Long.prototype.toString.call(m.max_create_revision):o.longs===Number?new util.LongBits(m.max_create_revision.low>>>0,m.max_create_revision.high>>>0).toNumber():m.max_create_revision
  }
  return d
},
};
const etcdserverpb_RangeRequest_SortOrder = { values: {"0":"NONE","1":"ASCEND","2":"DESCEND","NONE":0,"ASCEND":1,"DESCEND":2} };
const etcdserverpb_RangeRequest_SortTarget = { values: {"0":"KEY","1":"VERSION","2":"CREATE","3":"MOD","4":"VALUE","KEY":0,"VERSION":1,"CREATE":2,"MOD":3,"VALUE":4} };
const etcdserverpb_RangeResponse = {
  ctor: function RangeResponse(p){
  this.kvs=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function RangeResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.kvs!=null&&m.kvs.length){
  for(var i=0;i<m.kvs.length;++i)
  mvccpb_KeyValue.encode(m.kvs[i],w.uint32(18).fork(),q+1).ldelim()
  }
  if(m.more!=null&&Object.hasOwnProperty.call(m,"more"))
  w.uint32(24).bool(m.more)
  if(m.count!=null&&Object.hasOwnProperty.call(m,"count"))
  w.uint32(32).int64(m.count)
  return w
},
  decode: function RangeResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  if(!(m.kvs&&m.kvs.length))
  m.kvs=[]
  m.kvs.push(mvccpb_KeyValue.decode(r,r.uint32(),undefined,n+1))
  break
  }
  case 3: {
  m.more=r.bool()
  break
  }
  case 4: {
  m.count=r.int64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function RangeResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.kvs=[]
  }
  if(o.defaults){
  d.header=null
  d.more=false
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.count=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.count=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.kvs&&m.kvs.length){
  d.kvs=[]
  for(var j=0;j<m.kvs.length;++j){
  d.kvs[j]=mvccpb_KeyValue.toObject(m.kvs[j],o,q+1)
  }
  }
  if(m.more!=null&&Object.hasOwnProperty.call(m,"more")){
  d.more=m.more
  }
  if(m.count!=null&&Object.hasOwnProperty.call(m,"count")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.count=typeof m.count==="number"?BigInt(m.count):util.Long.fromBits(m.count.low>>>0,m.count.high>>>0,false).toBigInt()
  else if(typeof m.count==="number")
  d.count=o.longs===String?String(m.count):m.count
  else
  d.count=o.longs===String?util.Long.prototype.toString.call(m.count):o.longs===Number?new util.LongBits(m.count.low>>>0,m.count.high>>>0).toNumber():m.count
  }
  return d
},
};
const etcdserverpb_RangeStreamResponse = {
  ctor: function RangeStreamResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function RangeStreamResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.range_response!=null&&Object.hasOwnProperty.call(m,"range_response"))
  etcdserverpb_RangeResponse.encode(m.range_response,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function RangeStreamResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.range_response=etcdserverpb_RangeResponse.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function RangeStreamResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.range_response=null
  }
  if(m.range_response!=null&&Object.hasOwnProperty.call(m,"range_response")){
  d.range_response=etcdserverpb_RangeResponse.toObject(m.range_response,o,q+1)
  }
  return d
},
};
const etcdserverpb_PutRequest = {
  ctor: function PutRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function PutRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key"))
  w.uint32(10).bytes(m.key)
  if(m.value!=null&&Object.hasOwnProperty.call(m,"value"))
  w.uint32(18).bytes(m.value)
  if(m.lease!=null&&Object.hasOwnProperty.call(m,"lease"))
  w.uint32(24).int64(m.lease)
  if(m.prev_kv!=null&&Object.hasOwnProperty.call(m,"prev_kv"))
  w.uint32(32).bool(m.prev_kv)
  if(m.ignore_value!=null&&Object.hasOwnProperty.call(m,"ignore_value"))
  w.uint32(40).bool(m.ignore_value)
  if(m.ignore_lease!=null&&Object.hasOwnProperty.call(m,"ignore_lease"))
  w.uint32(48).bool(m.ignore_lease)
  return w
},
  decode: function PutRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.key=r.bytes()
  break
  }
  case 2: {
  m.value=r.bytes()
  break
  }
  case 3: {
  m.lease=r.int64()
  break
  }
  case 4: {
  m.prev_kv=r.bool()
  break
  }
  case 5: {
  m.ignore_value=r.bool()
  break
  }
  case 6: {
  m.ignore_lease=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function PutRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(o.bytes===String)d.key=""
  else{
  d.key=[]
  if(o.bytes!==Array)d.key=util.newBuffer(d.key)
  }
  if(o.bytes===String)d.value=""
  else{
  d.value=[]
  if(o.bytes!==Array)d.value=util.newBuffer(d.value)
  }
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.lease=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.lease=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.prev_kv=false
  d.ignore_value=false
  d.ignore_lease=false
  }
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key")){
  d.key=o.bytes===String?util.base64.encode(m.key,0,m.key.length):o.bytes===Array?Array.prototype.slice.call(m.key):m.key
  }
  if(m.value!=null&&Object.hasOwnProperty.call(m,"value")){
  d.value=o.bytes===String?util.base64.encode(m.value,0,m.value.length):o.bytes===Array?Array.prototype.slice.call(m.value):m.value
  }
  if(m.lease!=null&&Object.hasOwnProperty.call(m,"lease")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.lease=typeof m.lease==="number"?BigInt(m.lease):util.Long.fromBits(m.lease.low>>>0,m.lease.high>>>0,false).toBigInt()
  else if(typeof m.lease==="number")
  d.lease=o.longs===String?String(m.lease):m.lease
  else
  d.lease=o.longs===String?util.Long.prototype.toString.call(m.lease):o.longs===Number?new util.LongBits(m.lease.low>>>0,m.lease.high>>>0).toNumber():m.lease
  }
  if(m.prev_kv!=null&&Object.hasOwnProperty.call(m,"prev_kv")){
  d.prev_kv=m.prev_kv
  }
  if(m.ignore_value!=null&&Object.hasOwnProperty.call(m,"ignore_value")){
  d.ignore_value=m.ignore_value
  }
  if(m.ignore_lease!=null&&Object.hasOwnProperty.call(m,"ignore_lease")){
  d.ignore_lease=m.ignore_lease
  }
  return d
},
};
const etcdserverpb_PutResponse = {
  ctor: function PutResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function PutResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.prev_kv!=null&&Object.hasOwnProperty.call(m,"prev_kv"))
  mvccpb_KeyValue.encode(m.prev_kv,w.uint32(18).fork(),q+1).ldelim()
  return w
},
  decode: function PutResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.prev_kv=mvccpb_KeyValue.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function PutResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  d.prev_kv=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.prev_kv!=null&&Object.hasOwnProperty.call(m,"prev_kv")){
  d.prev_kv=mvccpb_KeyValue.toObject(m.prev_kv,o,q+1)
  }
  return d
},
};
const etcdserverpb_DeleteRangeRequest = {
  ctor: function DeleteRangeRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DeleteRangeRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key"))
  w.uint32(10).bytes(m.key)
  if(m.range_end!=null&&Object.hasOwnProperty.call(m,"range_end"))
  w.uint32(18).bytes(m.range_end)
  if(m.prev_kv!=null&&Object.hasOwnProperty.call(m,"prev_kv"))
  w.uint32(24).bool(m.prev_kv)
  return w
},
  decode: function DeleteRangeRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.key=r.bytes()
  break
  }
  case 2: {
  m.range_end=r.bytes()
  break
  }
  case 3: {
  m.prev_kv=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function DeleteRangeRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(o.bytes===String)d.key=""
  else{
  d.key=[]
  if(o.bytes!==Array)d.key=util.newBuffer(d.key)
  }
  if(o.bytes===String)d.range_end=""
  else{
  d.range_end=[]
  if(o.bytes!==Array)d.range_end=util.newBuffer(d.range_end)
  }
  d.prev_kv=false
  }
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key")){
  d.key=o.bytes===String?util.base64.encode(m.key,0,m.key.length):o.bytes===Array?Array.prototype.slice.call(m.key):m.key
  }
  if(m.range_end!=null&&Object.hasOwnProperty.call(m,"range_end")){
  d.range_end=o.bytes===String?util.base64.encode(m.range_end,0,m.range_end.length):o.bytes===Array?Array.prototype.slice.call(m.range_end):m.range_end
  }
  if(m.prev_kv!=null&&Object.hasOwnProperty.call(m,"prev_kv")){
  d.prev_kv=m.prev_kv
  }
  return d
},
};
const etcdserverpb_DeleteRangeResponse = {
  ctor: function DeleteRangeResponse(p){
  this.prev_kvs=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DeleteRangeResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.deleted!=null&&Object.hasOwnProperty.call(m,"deleted"))
  w.uint32(16).int64(m.deleted)
  if(m.prev_kvs!=null&&m.prev_kvs.length){
  for(var i=0;i<m.prev_kvs.length;++i)
  mvccpb_KeyValue.encode(m.prev_kvs[i],w.uint32(26).fork(),q+1).ldelim()
  }
  return w
},
  decode: function DeleteRangeResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.deleted=r.int64()
  break
  }
  case 3: {
  if(!(m.prev_kvs&&m.prev_kvs.length))
  m.prev_kvs=[]
  m.prev_kvs.push(mvccpb_KeyValue.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function DeleteRangeResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.prev_kvs=[]
  }
  if(o.defaults){
  d.header=null
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.deleted=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.deleted=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.deleted!=null&&Object.hasOwnProperty.call(m,"deleted")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.deleted=typeof m.deleted==="number"?BigInt(m.deleted):util.Long.fromBits(m.deleted.low>>>0,m.deleted.high>>>0,false).toBigInt()
  else if(typeof m.deleted==="number")
  d.deleted=o.longs===String?String(m.deleted):m.deleted
  else
  d.deleted=o.longs===String?util.Long.prototype.toString.call(m.deleted):o.longs===Number?new util.LongBits(m.deleted.low>>>0,m.deleted.high>>>0).toNumber():m.deleted
  }
  if(m.prev_kvs&&m.prev_kvs.length){
  d.prev_kvs=[]
  for(var j=0;j<m.prev_kvs.length;++j){
  d.prev_kvs[j]=mvccpb_KeyValue.toObject(m.prev_kvs[j],o,q+1)
  }
  }
  return d
},
};
const etcdserverpb_RequestOp = {
  ctor: function RequestOp(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function RequestOp$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.request_range!=null&&Object.hasOwnProperty.call(m,"request_range"))
  etcdserverpb_RangeRequest.encode(m.request_range,w.uint32(10).fork(),q+1).ldelim()
  if(m.request_put!=null&&Object.hasOwnProperty.call(m,"request_put"))
  etcdserverpb_PutRequest.encode(m.request_put,w.uint32(18).fork(),q+1).ldelim()
  if(m.request_delete_range!=null&&Object.hasOwnProperty.call(m,"request_delete_range"))
  etcdserverpb_DeleteRangeRequest.encode(m.request_delete_range,w.uint32(26).fork(),q+1).ldelim()
  if(m.request_txn!=null&&Object.hasOwnProperty.call(m,"request_txn"))
  etcdserverpb_TxnRequest.encode(m.request_txn,w.uint32(34).fork(),q+1).ldelim()
  return w
},
  decode: function RequestOp$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.request_range=etcdserverpb_RangeRequest.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.request_put=etcdserverpb_PutRequest.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 3: {
  m.request_delete_range=etcdserverpb_DeleteRangeRequest.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 4: {
  m.request_txn=etcdserverpb_TxnRequest.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function RequestOp$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".etcdserverpb.RequestOp: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.request_range!=null){
  if(!util.isObject(d.request_range))
  throw TypeError(".etcdserverpb.RequestOp.request_range: object expected")
  m.request_range=etcdserverpb_RangeRequest.fromObject(d.request_range,n+1)
  }
  if(d.request_put!=null){
  if(!util.isObject(d.request_put))
  throw TypeError(".etcdserverpb.RequestOp.request_put: object expected")
  m.request_put=etcdserverpb_PutRequest.fromObject(d.request_put,n+1)
  }
  if(d.request_delete_range!=null){
  if(!util.isObject(d.request_delete_range))
  throw TypeError(".etcdserverpb.RequestOp.request_delete_range: object expected")
  m.request_delete_range=etcdserverpb_DeleteRangeRequest.fromObject(d.request_delete_range,n+1)
  }
  if(d.request_txn!=null){
  if(!util.isObject(d.request_txn))
  throw TypeError(".etcdserverpb.RequestOp.request_txn: object expected")
  m.request_txn=etcdserverpb_TxnRequest.fromObject(d.request_txn,n+1)
  }
  return m
},
  toObject: function RequestOp$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(m.request_range!=null&&Object.hasOwnProperty.call(m,"request_range")){
  d.request_range=etcdserverpb_RangeRequest.toObject(m.request_range,o,q+1)
  if(o.oneofs)
  d.request="request_range"
  }
  if(m.request_put!=null&&Object.hasOwnProperty.call(m,"request_put")){
  d.request_put=etcdserverpb_PutRequest.toObject(m.request_put,o,q+1)
  if(o.oneofs)
  d.request="request_put"
  }
  if(m.request_delete_range!=null&&Object.hasOwnProperty.call(m,"request_delete_range")){
  d.request_delete_range=etcdserverpb_DeleteRangeRequest.toObject(m.request_delete_range,o,q+1)
  if(o.oneofs)
  d.request="request_delete_range"
  }
  if(m.request_txn!=null&&Object.hasOwnProperty.call(m,"request_txn")){
  d.request_txn=etcdserverpb_TxnRequest.toObject(m.request_txn,o,q+1)
  if(o.oneofs)
  d.request="request_txn"
  }
  return d
},
};
const etcdserverpb_ResponseOp = {
  ctor: function ResponseOp(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function ResponseOp$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.response_range!=null&&Object.hasOwnProperty.call(m,"response_range"))
  etcdserverpb_RangeResponse.encode(m.response_range,w.uint32(10).fork(),q+1).ldelim()
  if(m.response_put!=null&&Object.hasOwnProperty.call(m,"response_put"))
  etcdserverpb_PutResponse.encode(m.response_put,w.uint32(18).fork(),q+1).ldelim()
  if(m.response_delete_range!=null&&Object.hasOwnProperty.call(m,"response_delete_range"))
  etcdserverpb_DeleteRangeResponse.encode(m.response_delete_range,w.uint32(26).fork(),q+1).ldelim()
  if(m.response_txn!=null&&Object.hasOwnProperty.call(m,"response_txn"))
  etcdserverpb_TxnResponse.encode(m.response_txn,w.uint32(34).fork(),q+1).ldelim()
  return w
},
  decode: function ResponseOp$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.response_range=etcdserverpb_RangeResponse.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.response_put=etcdserverpb_PutResponse.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 3: {
  m.response_delete_range=etcdserverpb_DeleteRangeResponse.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 4: {
  m.response_txn=etcdserverpb_TxnResponse.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function ResponseOp$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(m.response_range!=null&&Object.hasOwnProperty.call(m,"response_range")){
  d.response_range=etcdserverpb_RangeResponse.toObject(m.response_range,o,q+1)
  if(o.oneofs)
  d.response="response_range"
  }
  if(m.response_put!=null&&Object.hasOwnProperty.call(m,"response_put")){
  d.response_put=etcdserverpb_PutResponse.toObject(m.response_put,o,q+1)
  if(o.oneofs)
  d.response="response_put"
  }
  if(m.response_delete_range!=null&&Object.hasOwnProperty.call(m,"response_delete_range")){
  d.response_delete_range=etcdserverpb_DeleteRangeResponse.toObject(m.response_delete_range,o,q+1)
  if(o.oneofs)
  d.response="response_delete_range"
  }
  if(m.response_txn!=null&&Object.hasOwnProperty.call(m,"response_txn")){
  d.response_txn=etcdserverpb_TxnResponse.toObject(m.response_txn,o,q+1)
  if(o.oneofs)
  d.response="response_txn"
  }
  return d
},
};
const etcdserverpb_Compare = {
  ctor: function Compare(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function Compare$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.result!=null&&Object.hasOwnProperty.call(m,"result"))
  w.uint32(8).int32(m.result)
  if(m.target!=null&&Object.hasOwnProperty.call(m,"target"))
  w.uint32(16).int32(m.target)
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key"))
  w.uint32(26).bytes(m.key)
  if(m.version!=null&&Object.hasOwnProperty.call(m,"version"))
  w.uint32(32).int64(m.version)
  if(m.create_revision!=null&&Object.hasOwnProperty.call(m,"create_revision"))
  w.uint32(40).int64(m.create_revision)
  if(m.mod_revision!=null&&Object.hasOwnProperty.call(m,"mod_revision"))
  w.uint32(48).int64(m.mod_revision)
  if(m.value!=null&&Object.hasOwnProperty.call(m,"value"))
  w.uint32(58).bytes(m.value)
  if(m.lease!=null&&Object.hasOwnProperty.call(m,"lease"))
  w.uint32(64).int64(m.lease)
  if(m.range_end!=null&&Object.hasOwnProperty.call(m,"range_end"))
  w.uint32(514).bytes(m.range_end)
  return w
},
  decode: function Compare$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.result=r.int32()
  break
  }
  case 2: {
  m.target=r.int32()
  break
  }
  case 3: {
  m.key=r.bytes()
  break
  }
  case 4: {
  m.version=r.int64()
  break
  }
  case 5: {
  m.create_revision=r.int64()
  break
  }
  case 6: {
  m.mod_revision=r.int64()
  break
  }
  case 7: {
  m.value=r.bytes()
  break
  }
  case 8: {
  m.lease=r.int64()
  break
  }
  case 64: {
  m.range_end=r.bytes()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function Compare$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".etcdserverpb.Compare: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  switch(d.result){
  default:
  if(typeof(d.result)==="number"){m.result=d.result;break}
  break
  case"EQUAL":
  case 0:
  m.result=0
  break
  case"GREATER":
  case 1:
  m.result=1
  break
  case"LESS":
  case 2:
  m.result=2
  break
  case"NOT_EQUAL":
  case 3:
  m.result=3
  break
  }
  switch(d.target){
  default:
  if(typeof(d.target)==="number"){m.target=d.target;break}
  break
  case"VERSION":
  case 0:
  m.target=0
  break
  case"CREATE":
  case 1:
  m.target=1
  break
  case"MOD":
  case 2:
  m.target=2
  break
  case"VALUE":
  case 3:
  m.target=3
  break
  case"LEASE":
  case 4:
  m.target=4
  break
  }
  if(d.key!=null){
  if(typeof d.key==="string")
  util.base64.decode(d.key,m.key=util.newBuffer(util.base64.length(d.key)),0)
  else if(d.key.length >= 0)
  m.key=d.key
  }
  if(d.version!=null){
  if(util.Long)
  m.version=util.Long.fromValue(d.version,false)
  else if(typeof d.version==="string")
  m.version=parseInt(d.version,10)
  else if(typeof d.version==="number")
  m.version=d.version
  else if(typeof d.version==="object")
  m.version=new util.LongBits(d.version.low>>>0,d.version.high>>>0).toNumber()
  }
  if(d.create_revision!=null){
  if(util.Long)
  m.create_revision=util.Long.fromValue(d.create_revision,false)
  else if(typeof d.create_revision==="string")
  m.create_revision=parseInt(d.create_revision,10)
  else if(typeof d.create_revision==="number")
  m.create_revision=d.create_revision
  else if(typeof d.create_revision==="object")
  m.create_revision=new util.LongBits(d.create_revision.low>>>0,d.create_revision.high>>>0).toNumber()
  }
  if(d.mod_revision!=null){
  if(util.Long)
  m.mod_revision=util.Long.fromValue(d.mod_revision,false)
  else if(typeof d.mod_revision==="string")
  m.mod_revision=parseInt(d.mod_revision,10)
  else if(typeof d.mod_revision==="number")
  m.mod_revision=d.mod_revision
  else if(typeof d.mod_revision==="object")
  m.mod_revision=new util.LongBits(d.mod_revision.low>>>0,d.mod_revision.high>>>0).toNumber()
  }
  if(d.value!=null){
  if(typeof d.value==="string")
  util.base64.decode(d.value,m.value=util.newBuffer(util.base64.length(d.value)),0)
  else if(d.value.length >= 0)
  m.value=d.value
  }
  if(d.lease!=null){
  if(util.Long)
  m.lease=util.Long.fromValue(d.lease,false)
  else if(typeof d.lease==="string")
  m.lease=parseInt(d.lease,10)
  else if(typeof d.lease==="number")
  m.lease=d.lease
  else if(typeof d.lease==="object")
  m.lease=new util.LongBits(d.lease.low>>>0,d.lease.high>>>0).toNumber()
  }
  if(d.range_end!=null){
  if(typeof d.range_end==="string")
  util.base64.decode(d.range_end,m.range_end=util.newBuffer(util.base64.length(d.range_end)),0)
  else if(d.range_end.length >= 0)
  m.range_end=d.range_end
  }
  return m
},
  toObject: function Compare$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.result=o.enums===String?"EQUAL":0
  d.target=o.enums===String?"VERSION":0
  if(o.bytes===String)d.key=""
  else{
  d.key=[]
  if(o.bytes!==Array)d.key=util.newBuffer(d.key)
  }
  if(o.bytes===String)d.range_end=""
  else{
  d.range_end=[]
  if(o.bytes!==Array)d.range_end=util.newBuffer(d.range_end)
  }
  }
  if(m.result!=null&&Object.hasOwnProperty.call(m,"result")){
  d.result=o.enums===String?(etcdserverpb_Compare_CompareResult.values[m.result]===undefined?m.result:etcdserverpb_Compare_CompareResult.values[m.result]):m.result
  }
  if(m.target!=null&&Object.hasOwnProperty.call(m,"target")){
  d.target=o.enums===String?(etcdserverpb_Compare_CompareTarget.values[m.target]===undefined?m.target:etcdserverpb_Compare_CompareTarget.values[m.target]):m.target
  }
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key")){
  d.key=o.bytes===String?util.base64.encode(m.key,0,m.key.length):o.bytes===Array?Array.prototype.slice.call(m.key):m.key
  }
  if(m.version!=null&&Object.hasOwnProperty.call(m,"version")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.version=typeof m.version==="number"?BigInt(m.version):util.Long.fromBits(m.version.low>>>0,m.version.high>>>0,false).toBigInt()
  else if(typeof m.version==="number")
  d.version=o.longs===String?String(m.version):m.version
  else
  d.version=o.longs===String?util.Long.prototype.toString.call(m.version):o.longs===Number?new util.LongBits(m.version.low>>>0,m.version.high>>>0).toNumber():m.version
  if(o.oneofs)
  d.target_union="version"
  }
  if(m.create_revision!=null&&Object.hasOwnProperty.call(m,"create_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.create_revision=typeof m.create_revision==="number"?BigInt(m.create_revision):util.Long.fromBits(m.create_revision.low>>>0,m.create_revision.high>>>0,false).toBigInt()
  else if(typeof m.create_revision==="number")
  d.create_revision=o.longs===String?String(m.create_revision):m.create_revision
  else
  d.create_revision=o.longs===String?util.Long.prototype.toString.call(m.create_revision):o.longs===Number?new util.LongBits(m.create_revision.low>>>0,m.create_revision.high>>>0).toNumber():m.create_revision
  if(o.oneofs)
  d.target_union="create_revision"
  }
  if(m.mod_revision!=null&&Object.hasOwnProperty.call(m,"mod_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.mod_revision=typeof m.mod_revision==="number"?BigInt(m.mod_revision):util.Long.fromBits(m.mod_revision.low>>>0,m.mod_revision.high>>>0,false).toBigInt()
  else if(typeof m.mod_revision==="number")
  d.mod_revision=o.longs===String?String(m.mod_revision):m.mod_revision
  else
  d.mod_revision=o.longs===String?util.Long.prototype.toString.call(m.mod_revision):o.longs===Number?new util.LongBits(m.mod_revision.low>>>0,m.mod_revision.high>>>0).toNumber():m.mod_revision
  if(o.oneofs)
  d.target_union="mod_revision"
  }
  if(m.value!=null&&Object.hasOwnProperty.call(m,"value")){
  d.value=o.bytes===String?util.base64.encode(m.value,0,m.value.length):o.bytes===Array?Array.prototype.slice.call(m.value):m.value
  if(o.oneofs)
  d.target_union="value"
  }
  if(m.lease!=null&&Object.hasOwnProperty.call(m,"lease")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.lease=typeof m.lease==="number"?BigInt(m.lease):util.Long.fromBits(m.lease.low>>>0,m.lease.high>>>0,false).toBigInt()
  else if(typeof m.lease==="number")
  d.lease=o.longs===String?String(m.lease):m.lease
  else
  d.lease=o.longs===String?util.Long.prototype.toString.call(m.lease):o.longs===Number?new util.LongBits(m.lease.low>>>0,m.lease.high>>>0).toNumber():m.lease
  if(o.oneofs)
  d.target_union="lease"
  }
  if(m.range_end!=null&&Object.hasOwnProperty.call(m,"range_end")){
  d.range_end=o.bytes===String?util.base64.encode(m.range_end,0,m.range_end.length):o.bytes===Array?Array.prototype.slice.call(m.range_end):m.range_end
  }
  return d
},
};
const etcdserverpb_Compare_CompareResult = { values: {"0":"EQUAL","1":"GREATER","2":"LESS","3":"NOT_EQUAL","EQUAL":0,"GREATER":1,"LESS":2,"NOT_EQUAL":3} };
const etcdserverpb_Compare_CompareTarget = { values: {"0":"VERSION","1":"CREATE","2":"MOD","3":"VALUE","4":"LEASE","VERSION":0,"CREATE":1,"MOD":2,"VALUE":3,"LEASE":4} };
const etcdserverpb_TxnRequest = {
  ctor: function TxnRequest(p){
  this.compare=[]
  this.success=[]
  this.failure=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function TxnRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.compare!=null&&m.compare.length){
  for(var i=0;i<m.compare.length;++i)
  etcdserverpb_Compare.encode(m.compare[i],w.uint32(10).fork(),q+1).ldelim()
  }
  if(m.success!=null&&m.success.length){
  for(var i=0;i<m.success.length;++i)
  etcdserverpb_RequestOp.encode(m.success[i],w.uint32(18).fork(),q+1).ldelim()
  }
  if(m.failure!=null&&m.failure.length){
  for(var i=0;i<m.failure.length;++i)
  etcdserverpb_RequestOp.encode(m.failure[i],w.uint32(26).fork(),q+1).ldelim()
  }
  return w
},
  decode: function TxnRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  if(!(m.compare&&m.compare.length))
  m.compare=[]
  m.compare.push(etcdserverpb_Compare.decode(r,r.uint32(),undefined,n+1))
  break
  }
  case 2: {
  if(!(m.success&&m.success.length))
  m.success=[]
  m.success.push(etcdserverpb_RequestOp.decode(r,r.uint32(),undefined,n+1))
  break
  }
  case 3: {
  if(!(m.failure&&m.failure.length))
  m.failure=[]
  m.failure.push(etcdserverpb_RequestOp.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function TxnRequest$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".etcdserverpb.TxnRequest: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.compare){
  if(!Array.isArray(d.compare))
  throw TypeError(".etcdserverpb.TxnRequest.compare: array expected")
  m.compare=[]
  for(var i=0;i<d.compare.length;++i){
  if(!util.isObject(d.compare[i]))
  throw TypeError(".etcdserverpb.TxnRequest.compare: object expected")
  m.compare[i]=etcdserverpb_Compare.fromObject(d.compare[i],n+1)
  }
  }
  if(d.success){
  if(!Array.isArray(d.success))
  throw TypeError(".etcdserverpb.TxnRequest.success: array expected")
  m.success=[]
  for(var i=0;i<d.success.length;++i){
  if(!util.isObject(d.success[i]))
  throw TypeError(".etcdserverpb.TxnRequest.success: object expected")
  m.success[i]=etcdserverpb_RequestOp.fromObject(d.success[i],n+1)
  }
  }
  if(d.failure){
  if(!Array.isArray(d.failure))
  throw TypeError(".etcdserverpb.TxnRequest.failure: array expected")
  m.failure=[]
  for(var i=0;i<d.failure.length;++i){
  if(!util.isObject(d.failure[i]))
  throw TypeError(".etcdserverpb.TxnRequest.failure: object expected")
  m.failure[i]=etcdserverpb_RequestOp.fromObject(d.failure[i],n+1)
  }
  }
  return m
},
  toObject: function TxnRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.compare=[]
  d.success=[]
  d.failure=[]
  }
  if(m.compare&&m.compare.length){
  d.compare=[]
  for(var j=0;j<m.compare.length;++j){
  d.compare[j]=etcdserverpb_Compare.toObject(m.compare[j],o,q+1)
  }
  }
  if(m.success&&m.success.length){
  d.success=[]
  for(var j=0;j<m.success.length;++j){
  d.success[j]=etcdserverpb_RequestOp.toObject(m.success[j],o,q+1)
  }
  }
  if(m.failure&&m.failure.length){
  d.failure=[]
  for(var j=0;j<m.failure.length;++j){
  d.failure[j]=etcdserverpb_RequestOp.toObject(m.failure[j],o,q+1)
  }
  }
  return d
},
};
const etcdserverpb_TxnResponse = {
  ctor: function TxnResponse(p){
  this.responses=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function TxnResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.succeeded!=null&&Object.hasOwnProperty.call(m,"succeeded"))
  w.uint32(16).bool(m.succeeded)
  if(m.responses!=null&&m.responses.length){
  for(var i=0;i<m.responses.length;++i)
  etcdserverpb_ResponseOp.encode(m.responses[i],w.uint32(26).fork(),q+1).ldelim()
  }
  return w
},
  decode: function TxnResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.succeeded=r.bool()
  break
  }
  case 3: {
  if(!(m.responses&&m.responses.length))
  m.responses=[]
  m.responses.push(etcdserverpb_ResponseOp.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function TxnResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.responses=[]
  }
  if(o.defaults){
  d.header=null
  d.succeeded=false
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.succeeded!=null&&Object.hasOwnProperty.call(m,"succeeded")){
  d.succeeded=m.succeeded
  }
  if(m.responses&&m.responses.length){
  d.responses=[]
  for(var j=0;j<m.responses.length;++j){
  d.responses[j]=etcdserverpb_ResponseOp.toObject(m.responses[j],o,q+1)
  }
  }
  return d
},
};
const etcdserverpb_CompactionRequest = {
  ctor: function CompactionRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function CompactionRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.revision!=null&&Object.hasOwnProperty.call(m,"revision"))
  w.uint32(8).int64(m.revision)
  if(m.physical!=null&&Object.hasOwnProperty.call(m,"physical"))
  w.uint32(16).bool(m.physical)
  return w
},
  decode: function CompactionRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.revision=r.int64()
  break
  }
  case 2: {
  m.physical=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function CompactionRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.physical=false
  }
  if(m.revision!=null&&Object.hasOwnProperty.call(m,"revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.revision=typeof m.revision==="number"?BigInt(m.revision):util.Long.fromBits(m.revision.low>>>0,m.revision.high>>>0,false).toBigInt()
  else if(typeof m.revision==="number")
  d.revision=o.longs===String?String(m.revision):m.revision
  else
  d.revision=o.longs===String?util.Long.prototype.toString.call(m.revision):o.longs===Number?new util.LongBits(m.revision.low>>>0,m.revision.high>>>0).toNumber():m.revision
  }
  if(m.physical!=null&&Object.hasOwnProperty.call(m,"physical")){
  d.physical=m.physical
  }
  return d
},
};
const etcdserverpb_CompactionResponse = {
  ctor: function CompactionResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function CompactionResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function CompactionResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function CompactionResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_WatchRequest = {
  ctor: function WatchRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function WatchRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.create_request!=null&&Object.hasOwnProperty.call(m,"create_request"))
  etcdserverpb_WatchCreateRequest.encode(m.create_request,w.uint32(10).fork(),q+1).ldelim()
  if(m.cancel_request!=null&&Object.hasOwnProperty.call(m,"cancel_request"))
  etcdserverpb_WatchCancelRequest.encode(m.cancel_request,w.uint32(18).fork(),q+1).ldelim()
  if(m.progress_request!=null&&Object.hasOwnProperty.call(m,"progress_request"))
  etcdserverpb_WatchProgressRequest.encode(m.progress_request,w.uint32(26).fork(),q+1).ldelim()
  return w
},
  decode: function WatchRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.create_request=etcdserverpb_WatchCreateRequest.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.cancel_request=etcdserverpb_WatchCancelRequest.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 3: {
  m.progress_request=etcdserverpb_WatchProgressRequest.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function WatchRequest$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".etcdserverpb.WatchRequest: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.create_request!=null){
  if(!util.isObject(d.create_request))
  throw TypeError(".etcdserverpb.WatchRequest.create_request: object expected")
  m.create_request=etcdserverpb_WatchCreateRequest.fromObject(d.create_request,n+1)
  }
  if(d.cancel_request!=null){
  if(!util.isObject(d.cancel_request))
  throw TypeError(".etcdserverpb.WatchRequest.cancel_request: object expected")
  m.cancel_request=etcdserverpb_WatchCancelRequest.fromObject(d.cancel_request,n+1)
  }
  if(d.progress_request!=null){
  if(!util.isObject(d.progress_request))
  throw TypeError(".etcdserverpb.WatchRequest.progress_request: object expected")
  m.progress_request=etcdserverpb_WatchProgressRequest.fromObject(d.progress_request,n+1)
  }
  return m
},
  toObject: function WatchRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(m.create_request!=null&&Object.hasOwnProperty.call(m,"create_request")){
  d.create_request=etcdserverpb_WatchCreateRequest.toObject(m.create_request,o,q+1)
  if(o.oneofs)
  d.request_union="create_request"
  }
  if(m.cancel_request!=null&&Object.hasOwnProperty.call(m,"cancel_request")){
  d.cancel_request=etcdserverpb_WatchCancelRequest.toObject(m.cancel_request,o,q+1)
  if(o.oneofs)
  d.request_union="cancel_request"
  }
  if(m.progress_request!=null&&Object.hasOwnProperty.call(m,"progress_request")){
  d.progress_request=etcdserverpb_WatchProgressRequest.toObject(m.progress_request,o,q+1)
  if(o.oneofs)
  d.request_union="progress_request"
  }
  return d
},
};
const etcdserverpb_WatchCreateRequest = {
  ctor: function WatchCreateRequest(p){
  this.filters=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function WatchCreateRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key"))
  w.uint32(10).bytes(m.key)
  if(m.range_end!=null&&Object.hasOwnProperty.call(m,"range_end"))
  w.uint32(18).bytes(m.range_end)
  if(m.start_revision!=null&&Object.hasOwnProperty.call(m,"start_revision"))
  w.uint32(24).int64(m.start_revision)
  if(m.progress_notify!=null&&Object.hasOwnProperty.call(m,"progress_notify"))
  w.uint32(32).bool(m.progress_notify)
  if(m.filters!=null&&m.filters.length){
  w.uint32(42).fork()
  for(var i=0;i<m.filters.length;++i)
  w.int32(m.filters[i])
  w.ldelim()
  }
  if(m.prev_kv!=null&&Object.hasOwnProperty.call(m,"prev_kv"))
  w.uint32(48).bool(m.prev_kv)
  if(m.watch_id!=null&&Object.hasOwnProperty.call(m,"watch_id"))
  w.uint32(56).int64(m.watch_id)
  if(m.fragment!=null&&Object.hasOwnProperty.call(m,"fragment"))
  w.uint32(64).bool(m.fragment)
  return w
},
  decode: function WatchCreateRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.key=r.bytes()
  break
  }
  case 2: {
  m.range_end=r.bytes()
  break
  }
  case 3: {
  m.start_revision=r.int64()
  break
  }
  case 4: {
  m.progress_notify=r.bool()
  break
  }
  case 5: {
  if(!(m.filters&&m.filters.length))
  m.filters=[]
  if((t&7)===2){
  var c2=r.uint32()+r.pos
  if(c2>r.len)
  throw RangeError("index out of range")
  r.len=c2
  while(r.pos<c2)
  m.filters.push(r.int32())
  if(r.pos!==c2)
  throw RangeError("index out of range")
  r.len=c
  }else
  m.filters.push(r.int32())
  break
  }
  case 6: {
  m.prev_kv=r.bool()
  break
  }
  case 7: {
  m.watch_id=r.int64()
  break
  }
  case 8: {
  m.fragment=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function WatchCreateRequest$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".etcdserverpb.WatchCreateRequest: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.key!=null){
  if(typeof d.key==="string")
  util.base64.decode(d.key,m.key=util.newBuffer(util.base64.length(d.key)),0)
  else if(d.key.length >= 0)
  m.key=d.key
  }
  if(d.range_end!=null){
  if(typeof d.range_end==="string")
  util.base64.decode(d.range_end,m.range_end=util.newBuffer(util.base64.length(d.range_end)),0)
  else if(d.range_end.length >= 0)
  m.range_end=d.range_end
  }
  if(d.start_revision!=null){
  if(util.Long)
  m.start_revision=util.Long.fromValue(d.start_revision,false)
  else if(typeof d.start_revision==="string")
  m.start_revision=parseInt(d.start_revision,10)
  else if(typeof d.start_revision==="number")
  m.start_revision=d.start_revision
  else if(typeof d.start_revision==="object")
  m.start_revision=new util.LongBits(d.start_revision.low>>>0,d.start_revision.high>>>0).toNumber()
  }
  if(d.progress_notify!=null){
  m.progress_notify=Boolean(d.progress_notify)
  }
  if(d.filters){
  if(!Array.isArray(d.filters))
  throw TypeError(".etcdserverpb.WatchCreateRequest.filters: array expected")
  m.filters=[]
  for(var i=0;i<d.filters.length;++i){
  switch(d.filters[i]){
  default:
  if(typeof(d.filters[i])==="number"){m.filters[i]=d.filters[i];break}
  case"NOPUT":
  case 0:
  m.filters[i]=0
  break
  case"NODELETE":
  case 1:
  m.filters[i]=1
  break
  }
  }
  }
  if(d.prev_kv!=null){
  m.prev_kv=Boolean(d.prev_kv)
  }
  if(d.watch_id!=null){
  if(util.Long)
  m.watch_id=util.Long.fromValue(d.watch_id,false)
  else if(typeof d.watch_id==="string")
  m.watch_id=parseInt(d.watch_id,10)
  else if(typeof d.watch_id==="number")
  m.watch_id=d.watch_id
  else if(typeof d.watch_id==="object")
  m.watch_id=new util.LongBits(d.watch_id.low>>>0,d.watch_id.high>>>0).toNumber()
  }
  if(d.fragment!=null){
  m.fragment=Boolean(d.fragment)
  }
  return m
},
  toObject: function WatchCreateRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.filters=[]
  }
  if(o.defaults){
  if(o.bytes===String)d.key=""
  else{
  d.key=[]
  if(o.bytes!==Array)d.key=util.newBuffer(d.key)
  }
  if(o.bytes===String)d.range_end=""
  else{
  d.range_end=[]
  if(o.bytes!==Array)d.range_end=util.newBuffer(d.range_end)
  }
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.start_revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.start_revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.progress_notify=false
  d.prev_kv=false
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.watch_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.watch_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.fragment=false
  }
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key")){
  d.key=o.bytes===String?util.base64.encode(m.key,0,m.key.length):o.bytes===Array?Array.prototype.slice.call(m.key):m.key
  }
  if(m.range_end!=null&&Object.hasOwnProperty.call(m,"range_end")){
  d.range_end=o.bytes===String?util.base64.encode(m.range_end,0,m.range_end.length):o.bytes===Array?Array.prototype.slice.call(m.range_end):m.range_end
  }
  if(m.start_revision!=null&&Object.hasOwnProperty.call(m,"start_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.start_revision=typeof m.start_revision==="number"?BigInt(m.start_revision):util.Long.fromBits(m.start_revision.low>>>0,m.start_revision.high>>>0,false).toBigInt()
  else if(typeof m.start_revision==="number")
  d.start_revision=o.longs===String?String(m.start_revision):m.start_revision
  else
  d.start_revision=o.longs===String?util.Long.prototype.toString.call(m.start_revision):o.longs===Number?new util.LongBits(m.start_revision.low>>>0,m.start_revision.high>>>0).toNumber():m.start_revision
  }
  if(m.progress_notify!=null&&Object.hasOwnProperty.call(m,"progress_notify")){
  d.progress_notify=m.progress_notify
  }
  if(m.filters&&m.filters.length){
  d.filters=[]
  for(var j=0;j<m.filters.length;++j){
  d.filters[j]=o.enums===String?(etcdserverpb_WatchCreateRequest_FilterType.values[m.filters[j]]===undefined?m.filters[j]:etcdserverpb_WatchCreateRequest_FilterType.values[m.filters[j]]):m.filters[j]
  }
  }
  if(m.prev_kv!=null&&Object.hasOwnProperty.call(m,"prev_kv")){
  d.prev_kv=m.prev_kv
  }
  if(m.watch_id!=null&&Object.hasOwnProperty.call(m,"watch_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.watch_id=typeof m.watch_id==="number"?BigInt(m.watch_id):util.Long.fromBits(m.watch_id.low>>>0,m.watch_id.high>>>0,false).toBigInt()
  else if(typeof m.watch_id==="number")
  d.watch_id=o.longs===String?String(m.watch_id):m.watch_id
  else
  d.watch_id=o.longs===String?util.Long.prototype.toString.call(m.watch_id):o.longs===Number?new util.LongBits(m.watch_id.low>>>0,m.watch_id.high>>>0).toNumber():m.watch_id
  }
  if(m.fragment!=null&&Object.hasOwnProperty.call(m,"fragment")){
  d.fragment=m.fragment
  }
  return d
},
};
const etcdserverpb_WatchCreateRequest_FilterType = { values: {"0":"NOPUT","1":"NODELETE","NOPUT":0,"NODELETE":1} };
const etcdserverpb_WatchCancelRequest = {
  ctor: function WatchCancelRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function WatchCancelRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.watch_id!=null&&Object.hasOwnProperty.call(m,"watch_id"))
  w.uint32(8).int64(m.watch_id)
  return w
},
  decode: function WatchCancelRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.watch_id=r.int64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function WatchCancelRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.watch_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.watch_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.watch_id!=null&&Object.hasOwnProperty.call(m,"watch_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.watch_id=typeof m.watch_id==="number"?BigInt(m.watch_id):util.Long.fromBits(m.watch_id.low>>>0,m.watch_id.high>>>0,false).toBigInt()
  else if(typeof m.watch_id==="number")
  d.watch_id=o.longs===String?String(m.watch_id):m.watch_id
  else
  d.watch_id=o.longs===String?util.Long.prototype.toString.call(m.watch_id):o.longs===Number?new util.LongBits(m.watch_id.low>>>0,m.watch_id.high>>>0).toNumber():m.watch_id
  }
  return d
},
};
const etcdserverpb_WatchProgressRequest = {
  ctor: function WatchProgressRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function WatchProgressRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function WatchProgressRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const etcdserverpb_WatchResponse = {
  ctor: function WatchResponse(p){
  this.events=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function WatchResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.watch_id!=null&&Object.hasOwnProperty.call(m,"watch_id"))
  w.uint32(16).int64(m.watch_id)
  if(m.created!=null&&Object.hasOwnProperty.call(m,"created"))
  w.uint32(24).bool(m.created)
  if(m.canceled!=null&&Object.hasOwnProperty.call(m,"canceled"))
  w.uint32(32).bool(m.canceled)
  if(m.compact_revision!=null&&Object.hasOwnProperty.call(m,"compact_revision"))
  w.uint32(40).int64(m.compact_revision)
  if(m.cancel_reason!=null&&Object.hasOwnProperty.call(m,"cancel_reason"))
  w.uint32(50).string(m.cancel_reason)
  if(m.fragment!=null&&Object.hasOwnProperty.call(m,"fragment"))
  w.uint32(56).bool(m.fragment)
  if(m.events!=null&&m.events.length){
  for(var i=0;i<m.events.length;++i)
  mvccpb_Event.encode(m.events[i],w.uint32(90).fork(),q+1).ldelim()
  }
  return w
},
  decode: function WatchResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.watch_id=r.int64()
  break
  }
  case 3: {
  m.created=r.bool()
  break
  }
  case 4: {
  m.canceled=r.bool()
  break
  }
  case 5: {
  m.compact_revision=r.int64()
  break
  }
  case 6: {
  m.cancel_reason=r.string()
  break
  }
  case 7: {
  m.fragment=r.bool()
  break
  }
  case 11: {
  if(!(m.events&&m.events.length))
  m.events=[]
  m.events.push(mvccpb_Event.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function WatchResponse$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".etcdserverpb.WatchResponse: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.header!=null){
  if(!util.isObject(d.header))
  throw TypeError(".etcdserverpb.WatchResponse.header: object expected")
  m.header=etcdserverpb_ResponseHeader.fromObject(d.header,n+1)
  }
  if(d.watch_id!=null){
  if(util.Long)
  m.watch_id=util.Long.fromValue(d.watch_id,false)
  else if(typeof d.watch_id==="string")
  m.watch_id=parseInt(d.watch_id,10)
  else if(typeof d.watch_id==="number")
  m.watch_id=d.watch_id
  else if(typeof d.watch_id==="object")
  m.watch_id=new util.LongBits(d.watch_id.low>>>0,d.watch_id.high>>>0).toNumber()
  }
  if(d.created!=null){
  m.created=Boolean(d.created)
  }
  if(d.canceled!=null){
  m.canceled=Boolean(d.canceled)
  }
  if(d.compact_revision!=null){
  if(util.Long)
  m.compact_revision=util.Long.fromValue(d.compact_revision,false)
  else if(typeof d.compact_revision==="string")
  m.compact_revision=parseInt(d.compact_revision,10)
  else if(typeof d.compact_revision==="number")
  m.compact_revision=d.compact_revision
  else if(typeof d.compact_revision==="object")
  m.compact_revision=new util.LongBits(d.compact_revision.low>>>0,d.compact_revision.high>>>0).toNumber()
  }
  if(d.cancel_reason!=null){
  m.cancel_reason=String(d.cancel_reason)
  }
  if(d.fragment!=null){
  m.fragment=Boolean(d.fragment)
  }
  if(d.events){
  if(!Array.isArray(d.events))
  throw TypeError(".etcdserverpb.WatchResponse.events: array expected")
  m.events=[]
  for(var i=0;i<d.events.length;++i){
  if(!util.isObject(d.events[i]))
  throw TypeError(".etcdserverpb.WatchResponse.events: object expected")
  m.events[i]=mvccpb_Event.fromObject(d.events[i],n+1)
  }
  }
  return m
},
  toObject: function WatchResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.events=[]
  }
  if(o.defaults){
  d.header=null
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.watch_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.watch_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.created=false
  d.canceled=false
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.compact_revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.compact_revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.cancel_reason=""
  d.fragment=false
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.watch_id!=null&&Object.hasOwnProperty.call(m,"watch_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.watch_id=typeof m.watch_id==="number"?BigInt(m.watch_id):util.Long.fromBits(m.watch_id.low>>>0,m.watch_id.high>>>0,false).toBigInt()
  else if(typeof m.watch_id==="number")
  d.watch_id=o.longs===String?String(m.watch_id):m.watch_id
  else
  d.watch_id=o.longs===String?util.Long.prototype.toString.call(m.watch_id):o.longs===Number?new util.LongBits(m.watch_id.low>>>0,m.watch_id.high>>>0).toNumber():m.watch_id
  }
  if(m.created!=null&&Object.hasOwnProperty.call(m,"created")){
  d.created=m.created
  }
  if(m.canceled!=null&&Object.hasOwnProperty.call(m,"canceled")){
  d.canceled=m.canceled
  }
  if(m.compact_revision!=null&&Object.hasOwnProperty.call(m,"compact_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.compact_revision=typeof m.compact_revision==="number"?BigInt(m.compact_revision):util.Long.fromBits(m.compact_revision.low>>>0,m.compact_revision.high>>>0,false).toBigInt()
  else if(typeof m.compact_revision==="number")
  d.compact_revision=o.longs===String?String(m.compact_revision):m.compact_revision
  else
  d.compact_revision=o.longs===String?util.Long.prototype.toString.call(m.compact_revision):o.longs===Number?new util.LongBits(m.compact_revision.low>>>0,m.compact_revision.high>>>0).toNumber():m.compact_revision
  }
  if(m.cancel_reason!=null&&Object.hasOwnProperty.call(m,"cancel_reason")){
  d.cancel_reason=m.cancel_reason
  }
  if(m.fragment!=null&&Object.hasOwnProperty.call(m,"fragment")){
  d.fragment=m.fragment
  }
  if(m.events&&m.events.length){
  d.events=[]
  for(var j=0;j<m.events.length;++j){
  d.events[j]=mvccpb_Event.toObject(m.events[j],o,q+1)
  }
  }
  return d
},
};
const etcdserverpb_LeaseGrantRequest = {
  ctor: function LeaseGrantRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaseGrantRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.TTL!=null&&Object.hasOwnProperty.call(m,"TTL"))
  w.uint32(8).int64(m.TTL)
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID"))
  w.uint32(16).int64(m.ID)
  return w
},
  decode: function LeaseGrantRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.TTL=r.int64()
  break
  }
  case 2: {
  m.ID=r.int64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaseGrantRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.TTL=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.TTL=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.ID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.ID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.TTL!=null&&Object.hasOwnProperty.call(m,"TTL")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.TTL=typeof m.TTL==="number"?BigInt(m.TTL):util.Long.fromBits(m.TTL.low>>>0,m.TTL.high>>>0,false).toBigInt()
  else if(typeof m.TTL==="number")
  d.TTL=o.longs===String?String(m.TTL):m.TTL
  else
  d.TTL=o.longs===String?util.Long.prototype.toString.call(m.TTL):o.longs===Number?new util.LongBits(m.TTL.low>>>0,m.TTL.high>>>0).toNumber():m.TTL
  }
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.ID=typeof m.ID==="number"?BigInt(m.ID):util.Long.fromBits(m.ID.low>>>0,m.ID.high>>>0,false).toBigInt()
  else if(typeof m.ID==="number")
  d.ID=o.longs===String?String(m.ID):m.ID
  else
  d.ID=o.longs===String?util.Long.prototype.toString.call(m.ID):o.longs===Number?new util.LongBits(m.ID.low>>>0,m.ID.high>>>0).toNumber():m.ID
  }
  return d
},
};
const etcdserverpb_LeaseGrantResponse = {
  ctor: function LeaseGrantResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaseGrantResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID"))
  w.uint32(16).int64(m.ID)
  if(m.TTL!=null&&Object.hasOwnProperty.call(m,"TTL"))
  w.uint32(24).int64(m.TTL)
  if(m.error!=null&&Object.hasOwnProperty.call(m,"error"))
  w.uint32(34).string(m.error)
  return w
},
  decode: function LeaseGrantResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.ID=r.int64()
  break
  }
  case 3: {
  m.TTL=r.int64()
  break
  }
  case 4: {
  m.error=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaseGrantResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.ID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.ID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.TTL=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.TTL=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.error=""
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.ID=typeof m.ID==="number"?BigInt(m.ID):util.Long.fromBits(m.ID.low>>>0,m.ID.high>>>0,false).toBigInt()
  else if(typeof m.ID==="number")
  d.ID=o.longs===String?String(m.ID):m.ID
  else
  d.ID=o.longs===String?util.Long.prototype.toString.call(m.ID):o.longs===Number?new util.LongBits(m.ID.low>>>0,m.ID.high>>>0).toNumber():m.ID
  }
  if(m.TTL!=null&&Object.hasOwnProperty.call(m,"TTL")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.TTL=typeof m.TTL==="number"?BigInt(m.TTL):util.Long.fromBits(m.TTL.low>>>0,m.TTL.high>>>0,false).toBigInt()
  else if(typeof m.TTL==="number")
  d.TTL=o.longs===String?String(m.TTL):m.TTL
  else
  d.TTL=o.longs===String?util.Long.prototype.toString.call(m.TTL):o.longs===Number?new util.LongBits(m.TTL.low>>>0,m.TTL.high>>>0).toNumber():m.TTL
  }
  if(m.error!=null&&Object.hasOwnProperty.call(m,"error")){
  d.error=m.error
  }
  return d
},
};
const etcdserverpb_LeaseRevokeRequest = {
  ctor: function LeaseRevokeRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaseRevokeRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID"))
  w.uint32(8).int64(m.ID)
  return w
},
  decode: function LeaseRevokeRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.ID=r.int64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaseRevokeRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.ID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.ID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.ID=typeof m.ID==="number"?BigInt(m.ID):util.Long.fromBits(m.ID.low>>>0,m.ID.high>>>0,false).toBigInt()
  else if(typeof m.ID==="number")
  d.ID=o.longs===String?String(m.ID):m.ID
  else
  d.ID=o.longs===String?util.Long.prototype.toString.call(m.ID):o.longs===Number?new util.LongBits(m.ID.low>>>0,m.ID.high>>>0).toNumber():m.ID
  }
  return d
},
};
const etcdserverpb_LeaseRevokeResponse = {
  ctor: function LeaseRevokeResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaseRevokeResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function LeaseRevokeResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaseRevokeResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_LeaseCheckpoint = {
  ctor: function LeaseCheckpoint(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaseCheckpoint$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID"))
  w.uint32(8).int64(m.ID)
  if(m.remaining_TTL!=null&&Object.hasOwnProperty.call(m,"remaining_TTL"))
  w.uint32(16).int64(m.remaining_TTL)
  return w
},
  decode: function LeaseCheckpoint$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.ID=r.int64()
  break
  }
  case 2: {
  m.remaining_TTL=r.int64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaseCheckpoint$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.ID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.ID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.remaining_TTL=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.remaining_TTL=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.ID=typeof m.ID==="number"?BigInt(m.ID):util.Long.fromBits(m.ID.low>>>0,m.ID.high>>>0,false).toBigInt()
  else if(typeof m.ID==="number")
  d.ID=o.longs===String?String(m.ID):m.ID
  else
  d.ID=o.longs===String?util.Long.prototype.toString.call(m.ID):o.longs===Number?new util.LongBits(m.ID.low>>>0,m.ID.high>>>0).toNumber():m.ID
  }
  if(m.remaining_TTL!=null&&Object.hasOwnProperty.call(m,"remaining_TTL")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.remaining_TTL=typeof m.remaining_TTL==="number"?BigInt(m.remaining_TTL):util.Long.fromBits(m.remaining_TTL.low>>>0,m.remaining_TTL.high>>>0,false).toBigInt()
  else if(typeof m.remaining_TTL==="number")
  d.remaining_TTL=o.longs===String?String(m.remaining_TTL):m.remaining_TTL
  else
  d.remaining_TTL=o.longs===String?util.Long.prototype.toString.call(m.remaining_TTL):o.longs===Number?new util.LongBits(m.remaining_TTL.low>>>0,m.remaining_TTL.high>>>0).toNumber():m.remaining_TTL
  }
  return d
},
};
const etcdserverpb_LeaseCheckpointRequest = {
  ctor: function LeaseCheckpointRequest(p){
  this.checkpoints=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaseCheckpointRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.checkpoints!=null&&m.checkpoints.length){
  for(var i=0;i<m.checkpoints.length;++i)
  etcdserverpb_LeaseCheckpoint.encode(m.checkpoints[i],w.uint32(10).fork(),q+1).ldelim()
  }
  return w
},
  decode: function LeaseCheckpointRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  if(!(m.checkpoints&&m.checkpoints.length))
  m.checkpoints=[]
  m.checkpoints.push(etcdserverpb_LeaseCheckpoint.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaseCheckpointRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.checkpoints=[]
  }
  if(m.checkpoints&&m.checkpoints.length){
  d.checkpoints=[]
  for(var j=0;j<m.checkpoints.length;++j){
  d.checkpoints[j]=etcdserverpb_LeaseCheckpoint.toObject(m.checkpoints[j],o,q+1)
  }
  }
  return d
},
};
const etcdserverpb_LeaseCheckpointResponse = {
  ctor: function LeaseCheckpointResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaseCheckpointResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function LeaseCheckpointResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaseCheckpointResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_LeaseKeepAliveRequest = {
  ctor: function LeaseKeepAliveRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaseKeepAliveRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID"))
  w.uint32(8).int64(m.ID)
  return w
},
  decode: function LeaseKeepAliveRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.ID=r.int64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaseKeepAliveRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.ID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.ID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.ID=typeof m.ID==="number"?BigInt(m.ID):util.Long.fromBits(m.ID.low>>>0,m.ID.high>>>0,false).toBigInt()
  else if(typeof m.ID==="number")
  d.ID=o.longs===String?String(m.ID):m.ID
  else
  d.ID=o.longs===String?util.Long.prototype.toString.call(m.ID):o.longs===Number?new util.LongBits(m.ID.low>>>0,m.ID.high>>>0).toNumber():m.ID
  }
  return d
},
};
const etcdserverpb_LeaseKeepAliveResponse = {
  ctor: function LeaseKeepAliveResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaseKeepAliveResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID"))
  w.uint32(16).int64(m.ID)
  if(m.TTL!=null&&Object.hasOwnProperty.call(m,"TTL"))
  w.uint32(24).int64(m.TTL)
  return w
},
  decode: function LeaseKeepAliveResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.ID=r.int64()
  break
  }
  case 3: {
  m.TTL=r.int64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaseKeepAliveResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.ID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.ID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.TTL=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.TTL=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.ID=typeof m.ID==="number"?BigInt(m.ID):util.Long.fromBits(m.ID.low>>>0,m.ID.high>>>0,false).toBigInt()
  else if(typeof m.ID==="number")
  d.ID=o.longs===String?String(m.ID):m.ID
  else
  d.ID=o.longs===String?util.Long.prototype.toString.call(m.ID):o.longs===Number?new util.LongBits(m.ID.low>>>0,m.ID.high>>>0).toNumber():m.ID
  }
  if(m.TTL!=null&&Object.hasOwnProperty.call(m,"TTL")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.TTL=typeof m.TTL==="number"?BigInt(m.TTL):util.Long.fromBits(m.TTL.low>>>0,m.TTL.high>>>0,false).toBigInt()
  else if(typeof m.TTL==="number")
  d.TTL=o.longs===String?String(m.TTL):m.TTL
  else
  d.TTL=o.longs===String?util.Long.prototype.toString.call(m.TTL):o.longs===Number?new util.LongBits(m.TTL.low>>>0,m.TTL.high>>>0).toNumber():m.TTL
  }
  return d
},
};
const etcdserverpb_LeaseTimeToLiveRequest = {
  ctor: function LeaseTimeToLiveRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaseTimeToLiveRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID"))
  w.uint32(8).int64(m.ID)
  if(m.keys!=null&&Object.hasOwnProperty.call(m,"keys"))
  w.uint32(16).bool(m.keys)
  return w
},
  decode: function LeaseTimeToLiveRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.ID=r.int64()
  break
  }
  case 2: {
  m.keys=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaseTimeToLiveRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.ID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.ID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.keys=false
  }
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.ID=typeof m.ID==="number"?BigInt(m.ID):util.Long.fromBits(m.ID.low>>>0,m.ID.high>>>0,false).toBigInt()
  else if(typeof m.ID==="number")
  d.ID=o.longs===String?String(m.ID):m.ID
  else
  d.ID=o.longs===String?util.Long.prototype.toString.call(m.ID):o.longs===Number?new util.LongBits(m.ID.low>>>0,m.ID.high>>>0).toNumber():m.ID
  }
  if(m.keys!=null&&Object.hasOwnProperty.call(m,"keys")){
  d.keys=m.keys
  }
  return d
},
};
const etcdserverpb_LeaseTimeToLiveResponse = {
  ctor: function LeaseTimeToLiveResponse(p){
  this.keys=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaseTimeToLiveResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID"))
  w.uint32(16).int64(m.ID)
  if(m.TTL!=null&&Object.hasOwnProperty.call(m,"TTL"))
  w.uint32(24).int64(m.TTL)
  if(m.grantedTTL!=null&&Object.hasOwnProperty.call(m,"grantedTTL"))
  w.uint32(32).int64(m.grantedTTL)
  if(m.keys!=null&&m.keys.length){
  for(var i=0;i<m.keys.length;++i)
  w.uint32(42).bytes(m.keys[i])
  }
  return w
},
  decode: function LeaseTimeToLiveResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.ID=r.int64()
  break
  }
  case 3: {
  m.TTL=r.int64()
  break
  }
  case 4: {
  m.grantedTTL=r.int64()
  break
  }
  case 5: {
  if(!(m.keys&&m.keys.length))
  m.keys=[]
  m.keys.push(r.bytes())
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaseTimeToLiveResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.keys=[]
  }
  if(o.defaults){
  d.header=null
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.ID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.ID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.TTL=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.TTL=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.grantedTTL=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.grantedTTL=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.ID=typeof m.ID==="number"?BigInt(m.ID):util.Long.fromBits(m.ID.low>>>0,m.ID.high>>>0,false).toBigInt()
  else if(typeof m.ID==="number")
  d.ID=o.longs===String?String(m.ID):m.ID
  else
  d.ID=o.longs===String?util.Long.prototype.toString.call(m.ID):o.longs===Number?new util.LongBits(m.ID.low>>>0,m.ID.high>>>0).toNumber():m.ID
  }
  if(m.TTL!=null&&Object.hasOwnProperty.call(m,"TTL")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.TTL=typeof m.TTL==="number"?BigInt(m.TTL):util.Long.fromBits(m.TTL.low>>>0,m.TTL.high>>>0,false).toBigInt()
  else if(typeof m.TTL==="number")
  d.TTL=o.longs===String?String(m.TTL):m.TTL
  else
  d.TTL=o.longs===String?util.Long.prototype.toString.call(m.TTL):o.longs===Number?new util.LongBits(m.TTL.low>>>0,m.TTL.high>>>0).toNumber():m.TTL
  }
  if(m.grantedTTL!=null&&Object.hasOwnProperty.call(m,"grantedTTL")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.grantedTTL=typeof m.grantedTTL==="number"?BigInt(m.grantedTTL):util.Long.fromBits(m.grantedTTL.low>>>0,m.grantedTTL.high>>>0,false).toBigInt()
  else if(typeof m.grantedTTL==="number")
  d.grantedTTL=o.longs===String?String(m.grantedTTL):m.grantedTTL
  else
  d.grantedTTL=o.longs===String?util.Long.prototype.toString.call(m.grantedTTL):o.longs===Number?new util.LongBits(m.grantedTTL.low>>>0,m.grantedTTL.high>>>0).toNumber():m.grantedTTL
  }
  if(m.keys&&m.keys.length){
  d.keys=[]
  for(var j=0;j<m.keys.length;++j){
  d.keys[j]=o.bytes===String?util.base64.encode(m.keys[j],0,m.keys[j].length):o.bytes===Array?Array.prototype.slice.call(m.keys[j]):m.keys[j]
  }
  }
  return d
},
};
const etcdserverpb_LeaseLeasesRequest = {
  ctor: function LeaseLeasesRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaseLeasesRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function LeaseLeasesRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const etcdserverpb_LeaseStatus = {
  ctor: function LeaseStatus(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaseStatus$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID"))
  w.uint32(8).int64(m.ID)
  return w
},
  decode: function LeaseStatus$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.ID=r.int64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaseStatus$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.ID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.ID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.ID=typeof m.ID==="number"?BigInt(m.ID):util.Long.fromBits(m.ID.low>>>0,m.ID.high>>>0,false).toBigInt()
  else if(typeof m.ID==="number")
  d.ID=o.longs===String?String(m.ID):m.ID
  else
  d.ID=o.longs===String?util.Long.prototype.toString.call(m.ID):o.longs===Number?new util.LongBits(m.ID.low>>>0,m.ID.high>>>0).toNumber():m.ID
  }
  return d
},
};
const etcdserverpb_LeaseLeasesResponse = {
  ctor: function LeaseLeasesResponse(p){
  this.leases=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaseLeasesResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.leases!=null&&m.leases.length){
  for(var i=0;i<m.leases.length;++i)
  etcdserverpb_LeaseStatus.encode(m.leases[i],w.uint32(18).fork(),q+1).ldelim()
  }
  return w
},
  decode: function LeaseLeasesResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  if(!(m.leases&&m.leases.length))
  m.leases=[]
  m.leases.push(etcdserverpb_LeaseStatus.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaseLeasesResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.leases=[]
  }
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.leases&&m.leases.length){
  d.leases=[]
  for(var j=0;j<m.leases.length;++j){
  d.leases[j]=etcdserverpb_LeaseStatus.toObject(m.leases[j],o,q+1)
  }
  }
  return d
},
};
const etcdserverpb_Member = {
  ctor: function Member(p){
  this.peerURLs=[]
  this.clientURLs=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function Member$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID"))
  w.uint32(8).uint64(m.ID)
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(18).string(m.name)
  if(m.peerURLs!=null&&m.peerURLs.length){
  for(var i=0;i<m.peerURLs.length;++i)
  w.uint32(26).string(m.peerURLs[i])
  }
  if(m.clientURLs!=null&&m.clientURLs.length){
  for(var i=0;i<m.clientURLs.length;++i)
  w.uint32(34).string(m.clientURLs[i])
  }
  if(m.isLearner!=null&&Object.hasOwnProperty.call(m,"isLearner"))
  w.uint32(40).bool(m.isLearner)
  return w
},
  decode: function Member$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.ID=r.uint64()
  break
  }
  case 2: {
  m.name=r.string()
  break
  }
  case 3: {
  if(!(m.peerURLs&&m.peerURLs.length))
  m.peerURLs=[]
  m.peerURLs.push(r.string())
  break
  }
  case 4: {
  if(!(m.clientURLs&&m.clientURLs.length))
  m.clientURLs=[]
  m.clientURLs.push(r.string())
  break
  }
  case 5: {
  m.isLearner=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function Member$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.peerURLs=[]
  d.clientURLs=[]
  }
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.ID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.ID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.name=""
  d.isLearner=false
  }
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.ID=typeof m.ID==="number"?BigInt(m.ID):util.Long.fromBits(m.ID.low>>>0,m.ID.high>>>0,true).toBigInt()
  else if(typeof m.ID==="number")
  d.ID=o.longs===String?String(m.ID):m.ID
  else
  d.ID=o.longs===String?util.Long.prototype.toString.call(m.ID):o.longs===Number?new util.LongBits(m.ID.low>>>0,m.ID.high>>>0).toNumber(true):m.ID
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.peerURLs&&m.peerURLs.length){
  d.peerURLs=[]
  for(var j=0;j<m.peerURLs.length;++j){
  d.peerURLs[j]=m.peerURLs[j]
  }
  }
  if(m.clientURLs&&m.clientURLs.length){
  d.clientURLs=[]
  for(var j=0;j<m.clientURLs.length;++j){
  d.clientURLs[j]=m.clientURLs[j]
  }
  }
  if(m.isLearner!=null&&Object.hasOwnProperty.call(m,"isLearner")){
  d.isLearner=m.isLearner
  }
  return d
},
};
const etcdserverpb_MemberAddRequest = {
  ctor: function MemberAddRequest(p){
  this.peerURLs=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function MemberAddRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.peerURLs!=null&&m.peerURLs.length){
  for(var i=0;i<m.peerURLs.length;++i)
  w.uint32(10).string(m.peerURLs[i])
  }
  if(m.isLearner!=null&&Object.hasOwnProperty.call(m,"isLearner"))
  w.uint32(16).bool(m.isLearner)
  return w
},
  decode: function MemberAddRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  if(!(m.peerURLs&&m.peerURLs.length))
  m.peerURLs=[]
  m.peerURLs.push(r.string())
  break
  }
  case 2: {
  m.isLearner=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function MemberAddRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.peerURLs=[]
  }
  if(o.defaults){
  d.isLearner=false
  }
  if(m.peerURLs&&m.peerURLs.length){
  d.peerURLs=[]
  for(var j=0;j<m.peerURLs.length;++j){
  d.peerURLs[j]=m.peerURLs[j]
  }
  }
  if(m.isLearner!=null&&Object.hasOwnProperty.call(m,"isLearner")){
  d.isLearner=m.isLearner
  }
  return d
},
};
const etcdserverpb_MemberAddResponse = {
  ctor: function MemberAddResponse(p){
  this.members=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function MemberAddResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.member!=null&&Object.hasOwnProperty.call(m,"member"))
  etcdserverpb_Member.encode(m.member,w.uint32(18).fork(),q+1).ldelim()
  if(m.members!=null&&m.members.length){
  for(var i=0;i<m.members.length;++i)
  etcdserverpb_Member.encode(m.members[i],w.uint32(26).fork(),q+1).ldelim()
  }
  return w
},
  decode: function MemberAddResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.member=etcdserverpb_Member.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 3: {
  if(!(m.members&&m.members.length))
  m.members=[]
  m.members.push(etcdserverpb_Member.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function MemberAddResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.members=[]
  }
  if(o.defaults){
  d.header=null
  d.member=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.member!=null&&Object.hasOwnProperty.call(m,"member")){
  d.member=etcdserverpb_Member.toObject(m.member,o,q+1)
  }
  if(m.members&&m.members.length){
  d.members=[]
  for(var j=0;j<m.members.length;++j){
  d.members[j]=etcdserverpb_Member.toObject(m.members[j],o,q+1)
  }
  }
  return d
},
};
const etcdserverpb_MemberRemoveRequest = {
  ctor: function MemberRemoveRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function MemberRemoveRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID"))
  w.uint32(8).uint64(m.ID)
  return w
},
  decode: function MemberRemoveRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.ID=r.uint64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function MemberRemoveRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.ID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.ID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.ID=typeof m.ID==="number"?BigInt(m.ID):util.Long.fromBits(m.ID.low>>>0,m.ID.high>>>0,true).toBigInt()
  else if(typeof m.ID==="number")
  d.ID=o.longs===String?String(m.ID):m.ID
  else
  d.ID=o.longs===String?util.Long.prototype.toString.call(m.ID):o.longs===Number?new util.LongBits(m.ID.low>>>0,m.ID.high>>>0).toNumber(true):m.ID
  }
  return d
},
};
const etcdserverpb_MemberRemoveResponse = {
  ctor: function MemberRemoveResponse(p){
  this.members=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function MemberRemoveResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.members!=null&&m.members.length){
  for(var i=0;i<m.members.length;++i)
  etcdserverpb_Member.encode(m.members[i],w.uint32(18).fork(),q+1).ldelim()
  }
  return w
},
  decode: function MemberRemoveResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  if(!(m.members&&m.members.length))
  m.members=[]
  m.members.push(etcdserverpb_Member.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function MemberRemoveResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.members=[]
  }
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.members&&m.members.length){
  d.members=[]
  for(var j=0;j<m.members.length;++j){
  d.members[j]=etcdserverpb_Member.toObject(m.members[j],o,q+1)
  }
  }
  return d
},
};
const etcdserverpb_MemberUpdateRequest = {
  ctor: function MemberUpdateRequest(p){
  this.peerURLs=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function MemberUpdateRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID"))
  w.uint32(8).uint64(m.ID)
  if(m.peerURLs!=null&&m.peerURLs.length){
  for(var i=0;i<m.peerURLs.length;++i)
  w.uint32(18).string(m.peerURLs[i])
  }
  return w
},
  decode: function MemberUpdateRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.ID=r.uint64()
  break
  }
  case 2: {
  if(!(m.peerURLs&&m.peerURLs.length))
  m.peerURLs=[]
  m.peerURLs.push(r.string())
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function MemberUpdateRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.peerURLs=[]
  }
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.ID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.ID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.ID=typeof m.ID==="number"?BigInt(m.ID):util.Long.fromBits(m.ID.low>>>0,m.ID.high>>>0,true).toBigInt()
  else if(typeof m.ID==="number")
  d.ID=o.longs===String?String(m.ID):m.ID
  else
  d.ID=o.longs===String?util.Long.prototype.toString.call(m.ID):o.longs===Number?new util.LongBits(m.ID.low>>>0,m.ID.high>>>0).toNumber(true):m.ID
  }
  if(m.peerURLs&&m.peerURLs.length){
  d.peerURLs=[]
  for(var j=0;j<m.peerURLs.length;++j){
  d.peerURLs[j]=m.peerURLs[j]
  }
  }
  return d
},
};
const etcdserverpb_MemberUpdateResponse = {
  ctor: function MemberUpdateResponse(p){
  this.members=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function MemberUpdateResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.members!=null&&m.members.length){
  for(var i=0;i<m.members.length;++i)
  etcdserverpb_Member.encode(m.members[i],w.uint32(18).fork(),q+1).ldelim()
  }
  return w
},
  decode: function MemberUpdateResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  if(!(m.members&&m.members.length))
  m.members=[]
  m.members.push(etcdserverpb_Member.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function MemberUpdateResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.members=[]
  }
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.members&&m.members.length){
  d.members=[]
  for(var j=0;j<m.members.length;++j){
  d.members[j]=etcdserverpb_Member.toObject(m.members[j],o,q+1)
  }
  }
  return d
},
};
const etcdserverpb_MemberListRequest = {
  ctor: function MemberListRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function MemberListRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.linearizable!=null&&Object.hasOwnProperty.call(m,"linearizable"))
  w.uint32(8).bool(m.linearizable)
  return w
},
  decode: function MemberListRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.linearizable=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function MemberListRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.linearizable=false
  }
  if(m.linearizable!=null&&Object.hasOwnProperty.call(m,"linearizable")){
  d.linearizable=m.linearizable
  }
  return d
},
};
const etcdserverpb_MemberListResponse = {
  ctor: function MemberListResponse(p){
  this.members=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function MemberListResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.members!=null&&m.members.length){
  for(var i=0;i<m.members.length;++i)
  etcdserverpb_Member.encode(m.members[i],w.uint32(18).fork(),q+1).ldelim()
  }
  return w
},
  decode: function MemberListResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  if(!(m.members&&m.members.length))
  m.members=[]
  m.members.push(etcdserverpb_Member.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function MemberListResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.members=[]
  }
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.members&&m.members.length){
  d.members=[]
  for(var j=0;j<m.members.length;++j){
  d.members[j]=etcdserverpb_Member.toObject(m.members[j],o,q+1)
  }
  }
  return d
},
};
const etcdserverpb_MemberPromoteRequest = {
  ctor: function MemberPromoteRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function MemberPromoteRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID"))
  w.uint32(8).uint64(m.ID)
  return w
},
  decode: function MemberPromoteRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.ID=r.uint64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function MemberPromoteRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.ID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.ID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.ID!=null&&Object.hasOwnProperty.call(m,"ID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.ID=typeof m.ID==="number"?BigInt(m.ID):util.Long.fromBits(m.ID.low>>>0,m.ID.high>>>0,true).toBigInt()
  else if(typeof m.ID==="number")
  d.ID=o.longs===String?String(m.ID):m.ID
  else
  d.ID=o.longs===String?util.Long.prototype.toString.call(m.ID):o.longs===Number?new util.LongBits(m.ID.low>>>0,m.ID.high>>>0).toNumber(true):m.ID
  }
  return d
},
};
const etcdserverpb_MemberPromoteResponse = {
  ctor: function MemberPromoteResponse(p){
  this.members=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function MemberPromoteResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.members!=null&&m.members.length){
  for(var i=0;i<m.members.length;++i)
  etcdserverpb_Member.encode(m.members[i],w.uint32(18).fork(),q+1).ldelim()
  }
  return w
},
  decode: function MemberPromoteResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  if(!(m.members&&m.members.length))
  m.members=[]
  m.members.push(etcdserverpb_Member.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function MemberPromoteResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.members=[]
  }
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.members&&m.members.length){
  d.members=[]
  for(var j=0;j<m.members.length;++j){
  d.members[j]=etcdserverpb_Member.toObject(m.members[j],o,q+1)
  }
  }
  return d
},
};
const etcdserverpb_DefragmentRequest = {
  ctor: function DefragmentRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DefragmentRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function DefragmentRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const etcdserverpb_DefragmentResponse = {
  ctor: function DefragmentResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DefragmentResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function DefragmentResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function DefragmentResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_MoveLeaderRequest = {
  ctor: function MoveLeaderRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function MoveLeaderRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.targetID!=null&&Object.hasOwnProperty.call(m,"targetID"))
  w.uint32(8).uint64(m.targetID)
  return w
},
  decode: function MoveLeaderRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.targetID=r.uint64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function MoveLeaderRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.targetID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.targetID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.targetID!=null&&Object.hasOwnProperty.call(m,"targetID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.targetID=typeof m.targetID==="number"?BigInt(m.targetID):util.Long.fromBits(m.targetID.low>>>0,m.targetID.high>>>0,true).toBigInt()
  else if(typeof m.targetID==="number")
  d.targetID=o.longs===String?String(m.targetID):m.targetID
  else
  d.targetID=o.longs===String?util.Long.prototype.toString.call(m.targetID):o.longs===Number?new util.LongBits(m.targetID.low>>>0,m.targetID.high>>>0).toNumber(true):m.targetID
  }
  return d
},
};
const etcdserverpb_MoveLeaderResponse = {
  ctor: function MoveLeaderResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function MoveLeaderResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function MoveLeaderResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function MoveLeaderResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_AlarmType = { values: {"0":"NONE","1":"NOSPACE","2":"CORRUPT","NONE":0,"NOSPACE":1,"CORRUPT":2} };
const etcdserverpb_AlarmRequest = {
  ctor: function AlarmRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AlarmRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.action!=null&&Object.hasOwnProperty.call(m,"action"))
  w.uint32(8).int32(m.action)
  if(m.memberID!=null&&Object.hasOwnProperty.call(m,"memberID"))
  w.uint32(16).uint64(m.memberID)
  if(m.alarm!=null&&Object.hasOwnProperty.call(m,"alarm"))
  w.uint32(24).int32(m.alarm)
  return w
},
  decode: function AlarmRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.action=r.int32()
  break
  }
  case 2: {
  m.memberID=r.uint64()
  break
  }
  case 3: {
  m.alarm=r.int32()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function AlarmRequest$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".etcdserverpb.AlarmRequest: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  switch(d.action){
  default:
  if(typeof(d.action)==="number"){m.action=d.action;break}
  break
  case"GET":
  case 0:
  m.action=0
  break
  case"ACTIVATE":
  case 1:
  m.action=1
  break
  case"DEACTIVATE":
  case 2:
  m.action=2
  break
  }
  if(d.memberID!=null){
  if(util.Long)
  m.memberID=util.Long.fromValue(d.memberID,true)
  else if(typeof d.memberID==="string")
  m.memberID=parseInt(d.memberID,10)
  else if(typeof d.memberID==="number")
  m.memberID=d.memberID
  else if(typeof d.memberID==="object")
  m.memberID=new util.LongBits(d.memberID.low>>>0,d.memberID.high>>>0).toNumber(true)
  }
  switch(d.alarm){
  default:
  if(typeof(d.alarm)==="number"){m.alarm=d.alarm;break}
  break
  case"NONE":
  case 0:
  m.alarm=0
  break
  case"NOSPACE":
  case 1:
  m.alarm=1
  break
  case"CORRUPT":
  case 2:
  m.alarm=2
  break
  }
  return m
},
  toObject: function AlarmRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.action=o.enums===String?"GET":0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.memberID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.memberID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.alarm=o.enums===String?"NONE":0
  }
  if(m.action!=null&&Object.hasOwnProperty.call(m,"action")){
  d.action=o.enums===String?(etcdserverpb_AlarmRequest_AlarmAction.values[m.action]===undefined?m.action:etcdserverpb_AlarmRequest_AlarmAction.values[m.action]):m.action
  }
  if(m.memberID!=null&&Object.hasOwnProperty.call(m,"memberID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.memberID=typeof m.memberID==="number"?BigInt(m.memberID):util.Long.fromBits(m.memberID.low>>>0,m.memberID.high>>>0,true).toBigInt()
  else if(typeof m.memberID==="number")
  d.memberID=o.longs===String?String(m.memberID):m.memberID
  else
  d.memberID=o.longs===String?util.Long.prototype.toString.call(m.memberID):o.longs===Number?new util.LongBits(m.memberID.low>>>0,m.memberID.high>>>0).toNumber(true):m.memberID
  }
  if(m.alarm!=null&&Object.hasOwnProperty.call(m,"alarm")){
  d.alarm=o.enums===String?(etcdserverpb_AlarmType.values[m.alarm]===undefined?m.alarm:etcdserverpb_AlarmType.values[m.alarm]):m.alarm
  }
  return d
},
};
const etcdserverpb_AlarmRequest_AlarmAction = { values: {"0":"GET","1":"ACTIVATE","2":"DEACTIVATE","GET":0,"ACTIVATE":1,"DEACTIVATE":2} };
const etcdserverpb_AlarmMember = {
  ctor: function AlarmMember(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AlarmMember$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.memberID!=null&&Object.hasOwnProperty.call(m,"memberID"))
  w.uint32(8).uint64(m.memberID)
  if(m.alarm!=null&&Object.hasOwnProperty.call(m,"alarm"))
  w.uint32(16).int32(m.alarm)
  return w
},
  decode: function AlarmMember$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.memberID=r.uint64()
  break
  }
  case 2: {
  m.alarm=r.int32()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function AlarmMember$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".etcdserverpb.AlarmMember: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.memberID!=null){
  if(util.Long)
  m.memberID=util.Long.fromValue(d.memberID,true)
  else if(typeof d.memberID==="string")
  m.memberID=parseInt(d.memberID,10)
  else if(typeof d.memberID==="number")
  m.memberID=d.memberID
  else if(typeof d.memberID==="object")
  m.memberID=new util.LongBits(d.memberID.low>>>0,d.memberID.high>>>0).toNumber(true)
  }
  switch(d.alarm){
  default:
  if(typeof(d.alarm)==="number"){m.alarm=d.alarm;break}
  break
  case"NONE":
  case 0:
  m.alarm=0
  break
  case"NOSPACE":
  case 1:
  m.alarm=1
  break
  case"CORRUPT":
  case 2:
  m.alarm=2
  break
  }
  return m
},
  toObject: function AlarmMember$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.memberID=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.memberID=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.alarm=o.enums===String?"NONE":0
  }
  if(m.memberID!=null&&Object.hasOwnProperty.call(m,"memberID")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.memberID=typeof m.memberID==="number"?BigInt(m.memberID):util.Long.fromBits(m.memberID.low>>>0,m.memberID.high>>>0,true).toBigInt()
  else if(typeof m.memberID==="number")
  d.memberID=o.longs===String?String(m.memberID):m.memberID
  else
  d.memberID=o.longs===String?util.Long.prototype.toString.call(m.memberID):o.longs===Number?new util.LongBits(m.memberID.low>>>0,m.memberID.high>>>0).toNumber(true):m.memberID
  }
  if(m.alarm!=null&&Object.hasOwnProperty.call(m,"alarm")){
  d.alarm=o.enums===String?(etcdserverpb_AlarmType.values[m.alarm]===undefined?m.alarm:etcdserverpb_AlarmType.values[m.alarm]):m.alarm
  }
  return d
},
};
const etcdserverpb_AlarmResponse = {
  ctor: function AlarmResponse(p){
  this.alarms=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AlarmResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.alarms!=null&&m.alarms.length){
  for(var i=0;i<m.alarms.length;++i)
  etcdserverpb_AlarmMember.encode(m.alarms[i],w.uint32(18).fork(),q+1).ldelim()
  }
  return w
},
  decode: function AlarmResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  if(!(m.alarms&&m.alarms.length))
  m.alarms=[]
  m.alarms.push(etcdserverpb_AlarmMember.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function AlarmResponse$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".etcdserverpb.AlarmResponse: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.header!=null){
  if(!util.isObject(d.header))
  throw TypeError(".etcdserverpb.AlarmResponse.header: object expected")
  m.header=etcdserverpb_ResponseHeader.fromObject(d.header,n+1)
  }
  if(d.alarms){
  if(!Array.isArray(d.alarms))
  throw TypeError(".etcdserverpb.AlarmResponse.alarms: array expected")
  m.alarms=[]
  for(var i=0;i<d.alarms.length;++i){
  if(!util.isObject(d.alarms[i]))
  throw TypeError(".etcdserverpb.AlarmResponse.alarms: object expected")
  m.alarms[i]=etcdserverpb_AlarmMember.fromObject(d.alarms[i],n+1)
  }
  }
  return m
},
  toObject: function AlarmResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.alarms=[]
  }
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.alarms&&m.alarms.length){
  d.alarms=[]
  for(var j=0;j<m.alarms.length;++j){
  d.alarms[j]=etcdserverpb_AlarmMember.toObject(m.alarms[j],o,q+1)
  }
  }
  return d
},
};
const etcdserverpb_DowngradeRequest = {
  ctor: function DowngradeRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DowngradeRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.action!=null&&Object.hasOwnProperty.call(m,"action"))
  w.uint32(8).int32(m.action)
  if(m.version!=null&&Object.hasOwnProperty.call(m,"version"))
  w.uint32(18).string(m.version)
  return w
},
  decode: function DowngradeRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.action=r.int32()
  break
  }
  case 2: {
  m.version=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function DowngradeRequest$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".etcdserverpb.DowngradeRequest: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  switch(d.action){
  default:
  if(typeof(d.action)==="number"){m.action=d.action;break}
  break
  case"VALIDATE":
  case 0:
  m.action=0
  break
  case"ENABLE":
  case 1:
  m.action=1
  break
  case"CANCEL":
  case 2:
  m.action=2
  break
  }
  if(d.version!=null){
  m.version=String(d.version)
  }
  return m
},
  toObject: function DowngradeRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.action=o.enums===String?"VALIDATE":0
  d.version=""
  }
  if(m.action!=null&&Object.hasOwnProperty.call(m,"action")){
  d.action=o.enums===String?(etcdserverpb_DowngradeRequest_DowngradeAction.values[m.action]===undefined?m.action:etcdserverpb_DowngradeRequest_DowngradeAction.values[m.action]):m.action
  }
  if(m.version!=null&&Object.hasOwnProperty.call(m,"version")){
  d.version=m.version
  }
  return d
},
};
const etcdserverpb_DowngradeRequest_DowngradeAction = { values: {"0":"VALIDATE","1":"ENABLE","2":"CANCEL","VALIDATE":0,"ENABLE":1,"CANCEL":2} };
const etcdserverpb_DowngradeResponse = {
  ctor: function DowngradeResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DowngradeResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.version!=null&&Object.hasOwnProperty.call(m,"version"))
  w.uint32(18).string(m.version)
  return w
},
  decode: function DowngradeResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.version=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function DowngradeResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  d.version=""
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.version!=null&&Object.hasOwnProperty.call(m,"version")){
  d.version=m.version
  }
  return d
},
};
const etcdserverpb_DowngradeVersionTestRequest = {
  ctor: function DowngradeVersionTestRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DowngradeVersionTestRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.ver!=null&&Object.hasOwnProperty.call(m,"ver"))
  w.uint32(10).string(m.ver)
  return w
},
  decode: function DowngradeVersionTestRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.ver=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function DowngradeVersionTestRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.ver=""
  }
  if(m.ver!=null&&Object.hasOwnProperty.call(m,"ver")){
  d.ver=m.ver
  }
  return d
},
};
const etcdserverpb_StatusRequest = {
  ctor: function StatusRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function StatusRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function StatusRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const etcdserverpb_StatusResponse = {
  ctor: function StatusResponse(p){
  this.errors=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function StatusResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.version!=null&&Object.hasOwnProperty.call(m,"version"))
  w.uint32(18).string(m.version)
  if(m.dbSize!=null&&Object.hasOwnProperty.call(m,"dbSize"))
  w.uint32(24).int64(m.dbSize)
  if(m.leader!=null&&Object.hasOwnProperty.call(m,"leader"))
  w.uint32(32).uint64(m.leader)
  if(m.raftIndex!=null&&Object.hasOwnProperty.call(m,"raftIndex"))
  w.uint32(40).uint64(m.raftIndex)
  if(m.raftTerm!=null&&Object.hasOwnProperty.call(m,"raftTerm"))
  w.uint32(48).uint64(m.raftTerm)
  if(m.raftAppliedIndex!=null&&Object.hasOwnProperty.call(m,"raftAppliedIndex"))
  w.uint32(56).uint64(m.raftAppliedIndex)
  if(m.errors!=null&&m.errors.length){
  for(var i=0;i<m.errors.length;++i)
  w.uint32(66).string(m.errors[i])
  }
  if(m.dbSizeInUse!=null&&Object.hasOwnProperty.call(m,"dbSizeInUse"))
  w.uint32(72).int64(m.dbSizeInUse)
  if(m.isLearner!=null&&Object.hasOwnProperty.call(m,"isLearner"))
  w.uint32(80).bool(m.isLearner)
  if(m.storageVersion!=null&&Object.hasOwnProperty.call(m,"storageVersion"))
  w.uint32(90).string(m.storageVersion)
  if(m.dbSizeQuota!=null&&Object.hasOwnProperty.call(m,"dbSizeQuota"))
  w.uint32(96).int64(m.dbSizeQuota)
  if(m.downgradeInfo!=null&&Object.hasOwnProperty.call(m,"downgradeInfo"))
  etcdserverpb_DowngradeInfo.encode(m.downgradeInfo,w.uint32(106).fork(),q+1).ldelim()
  return w
},
  decode: function StatusResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.version=r.string()
  break
  }
  case 3: {
  m.dbSize=r.int64()
  break
  }
  case 4: {
  m.leader=r.uint64()
  break
  }
  case 5: {
  m.raftIndex=r.uint64()
  break
  }
  case 6: {
  m.raftTerm=r.uint64()
  break
  }
  case 7: {
  m.raftAppliedIndex=r.uint64()
  break
  }
  case 8: {
  if(!(m.errors&&m.errors.length))
  m.errors=[]
  m.errors.push(r.string())
  break
  }
  case 9: {
  m.dbSizeInUse=r.int64()
  break
  }
  case 10: {
  m.isLearner=r.bool()
  break
  }
  case 11: {
  m.storageVersion=r.string()
  break
  }
  case 12: {
  m.dbSizeQuota=r.int64()
  break
  }
  case 13: {
  m.downgradeInfo=etcdserverpb_DowngradeInfo.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function StatusResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.errors=[]
  }
  if(o.defaults){
  d.header=null
  d.version=""
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.dbSize=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.dbSize=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.leader=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.leader=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.raftIndex=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.raftIndex=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.raftTerm=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.raftTerm=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.raftAppliedIndex=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.raftAppliedIndex=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.dbSizeInUse=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.dbSizeInUse=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.isLearner=false
  d.storageVersion=""
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.dbSizeQuota=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.dbSizeQuota=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.downgradeInfo=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.version!=null&&Object.hasOwnProperty.call(m,"version")){
  d.version=m.version
  }
  if(m.dbSize!=null&&Object.hasOwnProperty.call(m,"dbSize")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.dbSize=typeof m.dbSize==="number"?BigInt(m.dbSize):util.Long.fromBits(m.dbSize.low>>>0,m.dbSize.high>>>0,false).toBigInt()
  else if(typeof m.dbSize==="number")
  d.dbSize=o.longs===String?String(m.dbSize):m.dbSize
  else
  d.dbSize=o.longs===String?util.Long.prototype.toString.call(m.dbSize):o.longs===Number?new util.LongBits(m.dbSize.low>>>0,m.dbSize.high>>>0).toNumber():m.dbSize
  }
  if(m.leader!=null&&Object.hasOwnProperty.call(m,"leader")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.leader=typeof m.leader==="number"?BigInt(m.leader):util.Long.fromBits(m.leader.low>>>0,m.leader.high>>>0,true).toBigInt()
  else if(typeof m.leader==="number")
  d.leader=o.longs===String?String(m.leader):m.leader
  else
  d.leader=o.longs===String?util.Long.prototype.toString.call(m.leader):o.longs===Number?new util.LongBits(m.leader.low>>>0,m.leader.high>>>0).toNumber(true):m.leader
  }
  if(m.raftIndex!=null&&Object.hasOwnProperty.call(m,"raftIndex")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.raftIndex=typeof m.raftIndex==="number"?BigInt(m.raftIndex):util.Long.fromBits(m.raftIndex.low>>>0,m.raftIndex.high>>>0,true).toBigInt()
  else if(typeof m.raftIndex==="number")
  d.raftIndex=o.longs===String?String(m.raftIndex):m.raftIndex
  else
  d.raftIndex=o.longs===String?util.Long.prototype.toString.call(m.raftIndex):o.longs===Number?new util.LongBits(m.raftIndex.low>>>0,m.raftIndex.high>>>0).toNumber(true):m.raftIndex
  }
  if(m.raftTerm!=null&&Object.hasOwnProperty.call(m,"raftTerm")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.raftTerm=typeof m.raftTerm==="number"?BigInt(m.raftTerm):util.Long.fromBits(m.raftTerm.low>>>0,m.raftTerm.high>>>0,true).toBigInt()
  else if(typeof m.raftTerm==="number")
  d.raftTerm=o.longs===String?String(m.raftTerm):m.raftTerm
  else
  d.raftTerm=o.longs===String?util.Long.prototype.toString.call(m.raftTerm):o.longs===Number?new util.LongBits(m.raftTerm.low>>>0,m.raftTerm.high>>>0).toNumber(true):m.raftTerm
  }
  if(m.raftAppliedIndex!=null&&Object.hasOwnProperty.call(m,"raftAppliedIndex")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.raftAppliedIndex=typeof m.raftAppliedIndex==="number"?BigInt(m.raftAppliedIndex):util.Long.fromBits(m.raftAppliedIndex.low>>>0,m.raftAppliedIndex.high>>>0,true).toBigInt()
  else if(typeof m.raftAppliedIndex==="number")
  d.raftAppliedIndex=o.longs===String?String(m.raftAppliedIndex):m.raftAppliedIndex
  else
  d.raftAppliedIndex=o.longs===String?util.Long.prototype.toString.call(m.raftAppliedIndex):o.longs===Number?new util.LongBits(m.raftAppliedIndex.low>>>0,m.raftAppliedIndex.high>>>0).toNumber(true):m.raftAppliedIndex
  }
  if(m.errors&&m.errors.length){
  d.errors=[]
  for(var j=0;j<m.errors.length;++j){
  d.errors[j]=m.errors[j]
  }
  }
  if(m.dbSizeInUse!=null&&Object.hasOwnProperty.call(m,"dbSizeInUse")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.dbSizeInUse=typeof m.dbSizeInUse==="number"?BigInt(m.dbSizeInUse):util.Long.fromBits(m.dbSizeInUse.low>>>0,m.dbSizeInUse.high>>>0,false).toBigInt()
  else if(typeof m.dbSizeInUse==="number")
  d.dbSizeInUse=o.longs===String?String(m.dbSizeInUse):m.dbSizeInUse
  else
  d.dbSizeInUse=o.longs===String?util.Long.prototype.toString.call(m.dbSizeInUse):o.longs===Number?new util.LongBits(m.dbSizeInUse.low>>>0,m.dbSizeInUse.high>>>0).toNumber():m.dbSizeInUse
  }
  if(m.isLearner!=null&&Object.hasOwnProperty.call(m,"isLearner")){
  d.isLearner=m.isLearner
  }
  if(m.storageVersion!=null&&Object.hasOwnProperty.call(m,"storageVersion")){
  d.storageVersion=m.storageVersion
  }
  if(m.dbSizeQuota!=null&&Object.hasOwnProperty.call(m,"dbSizeQuota")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.dbSizeQuota=typeof m.dbSizeQuota==="number"?BigInt(m.dbSizeQuota):util.Long.fromBits(m.dbSizeQuota.low>>>0,m.dbSizeQuota.high>>>0,false).toBigInt()
  else if(typeof m.dbSizeQuota==="number")
  d.dbSizeQuota=o.longs===String?String(m.dbSizeQuota):m.dbSizeQuota
  else
  d.dbSizeQuota=o.longs===String?util.Long.prototype.toString.call(m.dbSizeQuota):o.longs===Number?new util.LongBits(m.dbSizeQuota.low>>>0,m.dbSizeQuota.high>>>0).toNumber():m.dbSizeQuota
  }
  if(m.downgradeInfo!=null&&Object.hasOwnProperty.call(m,"downgradeInfo")){
  d.downgradeInfo=etcdserverpb_DowngradeInfo.toObject(m.downgradeInfo,o,q+1)
  }
  return d
},
};
const etcdserverpb_DowngradeInfo = {
  ctor: function DowngradeInfo(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DowngradeInfo$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.enabled!=null&&Object.hasOwnProperty.call(m,"enabled"))
  w.uint32(8).bool(m.enabled)
  if(m.targetVersion!=null&&Object.hasOwnProperty.call(m,"targetVersion"))
  w.uint32(18).string(m.targetVersion)
  return w
},
  decode: function DowngradeInfo$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.enabled=r.bool()
  break
  }
  case 2: {
  m.targetVersion=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function DowngradeInfo$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.enabled=false
  d.targetVersion=""
  }
  if(m.enabled!=null&&Object.hasOwnProperty.call(m,"enabled")){
  d.enabled=m.enabled
  }
  if(m.targetVersion!=null&&Object.hasOwnProperty.call(m,"targetVersion")){
  d.targetVersion=m.targetVersion
  }
  return d
},
};
const etcdserverpb_HashRequest = {
  ctor: function HashRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function HashRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function HashRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const etcdserverpb_HashResponse = {
  ctor: function HashResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function HashResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.hash!=null&&Object.hasOwnProperty.call(m,"hash"))
  w.uint32(16).uint32(m.hash)
  return w
},
  decode: function HashResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.hash=r.uint32()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function HashResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  d.hash=0
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.hash!=null&&Object.hasOwnProperty.call(m,"hash")){
  d.hash=m.hash
  }
  return d
},
};
const etcdserverpb_HashKVRequest = {
  ctor: function HashKVRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function HashKVRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.revision!=null&&Object.hasOwnProperty.call(m,"revision"))
  w.uint32(8).int64(m.revision)
  return w
},
  decode: function HashKVRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.revision=r.int64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function HashKVRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.revision!=null&&Object.hasOwnProperty.call(m,"revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.revision=typeof m.revision==="number"?BigInt(m.revision):util.Long.fromBits(m.revision.low>>>0,m.revision.high>>>0,false).toBigInt()
  else if(typeof m.revision==="number")
  d.revision=o.longs===String?String(m.revision):m.revision
  else
  d.revision=o.longs===String?util.Long.prototype.toString.call(m.revision):o.longs===Number?new util.LongBits(m.revision.low>>>0,m.revision.high>>>0).toNumber():m.revision
  }
  return d
},
};
const etcdserverpb_HashKVResponse = {
  ctor: function HashKVResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function HashKVResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.hash!=null&&Object.hasOwnProperty.call(m,"hash"))
  w.uint32(16).uint32(m.hash)
  if(m.compact_revision!=null&&Object.hasOwnProperty.call(m,"compact_revision"))
  w.uint32(24).int64(m.compact_revision)
  if(m.hash_revision!=null&&Object.hasOwnProperty.call(m,"hash_revision"))
  w.uint32(32).int64(m.hash_revision)
  return w
},
  decode: function HashKVResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.hash=r.uint32()
  break
  }
  case 3: {
  m.compact_revision=r.int64()
  break
  }
  case 4: {
  m.hash_revision=r.int64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function HashKVResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  d.hash=0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.compact_revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.compact_revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.hash_revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.hash_revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.hash!=null&&Object.hasOwnProperty.call(m,"hash")){
  d.hash=m.hash
  }
  if(m.compact_revision!=null&&Object.hasOwnProperty.call(m,"compact_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.compact_revision=typeof m.compact_revision==="number"?BigInt(m.compact_revision):util.Long.fromBits(m.compact_revision.low>>>0,m.compact_revision.high>>>0,false).toBigInt()
  else if(typeof m.compact_revision==="number")
  d.compact_revision=o.longs===String?String(m.compact_revision):m.compact_revision
  else
  d.compact_revision=o.longs===String?util.Long.prototype.toString.call(m.compact_revision):o.longs===Number?new util.LongBits(m.compact_revision.low>>>0,m.compact_revision.high>>>0).toNumber():m.compact_revision
  }
  if(m.hash_revision!=null&&Object.hasOwnProperty.call(m,"hash_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.hash_revision=typeof m.hash_revision==="number"?BigInt(m.hash_revision):util.Long.fromBits(m.hash_revision.low>>>0,m.hash_revision.high>>>0,false).toBigInt()
  else if(typeof m.hash_revision==="number")
  d.hash_revision=o.longs===String?String(m.hash_revision):m.hash_revision
  else
  d.hash_revision=o.longs===String?util.Long.prototype.toString.call(m.hash_revision):o.longs===Number?new util.LongBits(m.hash_revision.low>>>0,m.hash_revision.high>>>0).toNumber():m.hash_revision
  }
  return d
},
};
const etcdserverpb_SnapshotRequest = {
  ctor: function SnapshotRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SnapshotRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function SnapshotRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const etcdserverpb_SnapshotResponse = {
  ctor: function SnapshotResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SnapshotResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.remaining_bytes!=null&&Object.hasOwnProperty.call(m,"remaining_bytes"))
  w.uint32(16).uint64(m.remaining_bytes)
  if(m.blob!=null&&Object.hasOwnProperty.call(m,"blob"))
  w.uint32(26).bytes(m.blob)
  if(m.version!=null&&Object.hasOwnProperty.call(m,"version"))
  w.uint32(34).string(m.version)
  return w
},
  decode: function SnapshotResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.remaining_bytes=r.uint64()
  break
  }
  case 3: {
  m.blob=r.bytes()
  break
  }
  case 4: {
  m.version=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function SnapshotResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.remaining_bytes=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.remaining_bytes=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(o.bytes===String)d.blob=""
  else{
  d.blob=[]
  if(o.bytes!==Array)d.blob=util.newBuffer(d.blob)
  }
  d.version=""
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.remaining_bytes!=null&&Object.hasOwnProperty.call(m,"remaining_bytes")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.remaining_bytes=typeof m.remaining_bytes==="number"?BigInt(m.remaining_bytes):util.Long.fromBits(m.remaining_bytes.low>>>0,m.remaining_bytes.high>>>0,true).toBigInt()
  else if(typeof m.remaining_bytes==="number")
  d.remaining_bytes=o.longs===String?String(m.remaining_bytes):m.remaining_bytes
  else
  d.remaining_bytes=o.longs===String?util.Long.prototype.toString.call(m.remaining_bytes):o.longs===Number?new util.LongBits(m.remaining_bytes.low>>>0,m.remaining_bytes.high>>>0).toNumber(true):m.remaining_bytes
  }
  if(m.blob!=null&&Object.hasOwnProperty.call(m,"blob")){
  d.blob=o.bytes===String?util.base64.encode(m.blob,0,m.blob.length):o.bytes===Array?Array.prototype.slice.call(m.blob):m.blob
  }
  if(m.version!=null&&Object.hasOwnProperty.call(m,"version")){
  d.version=m.version
  }
  return d
},
};
const etcdserverpb_AuthEnableRequest = {
  ctor: function AuthEnableRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthEnableRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function AuthEnableRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const etcdserverpb_AuthDisableRequest = {
  ctor: function AuthDisableRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthDisableRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function AuthDisableRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const etcdserverpb_AuthStatusRequest = {
  ctor: function AuthStatusRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthStatusRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function AuthStatusRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const etcdserverpb_AuthenticateRequest = {
  ctor: function AuthenticateRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthenticateRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  if(m.password!=null&&Object.hasOwnProperty.call(m,"password"))
  w.uint32(18).string(m.password)
  return w
},
  decode: function AuthenticateRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  case 2: {
  m.password=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthenticateRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  d.password=""
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.password!=null&&Object.hasOwnProperty.call(m,"password")){
  d.password=m.password
  }
  return d
},
};
const etcdserverpb_AuthUserAddRequest = {
  ctor: function AuthUserAddRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthUserAddRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  if(m.password!=null&&Object.hasOwnProperty.call(m,"password"))
  w.uint32(18).string(m.password)
  if(m.options!=null&&Object.hasOwnProperty.call(m,"options"))
  authpb_UserAddOptions.encode(m.options,w.uint32(26).fork(),q+1).ldelim()
  if(m.hashedPassword!=null&&Object.hasOwnProperty.call(m,"hashedPassword"))
  w.uint32(34).string(m.hashedPassword)
  return w
},
  decode: function AuthUserAddRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  case 2: {
  m.password=r.string()
  break
  }
  case 3: {
  m.options=authpb_UserAddOptions.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 4: {
  m.hashedPassword=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthUserAddRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  d.password=""
  d.options=null
  d.hashedPassword=""
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.password!=null&&Object.hasOwnProperty.call(m,"password")){
  d.password=m.password
  }
  if(m.options!=null&&Object.hasOwnProperty.call(m,"options")){
  d.options=authpb_UserAddOptions.toObject(m.options,o,q+1)
  }
  if(m.hashedPassword!=null&&Object.hasOwnProperty.call(m,"hashedPassword")){
  d.hashedPassword=m.hashedPassword
  }
  return d
},
};
const etcdserverpb_AuthUserGetRequest = {
  ctor: function AuthUserGetRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthUserGetRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  return w
},
  decode: function AuthUserGetRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthUserGetRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  return d
},
};
const etcdserverpb_AuthUserDeleteRequest = {
  ctor: function AuthUserDeleteRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthUserDeleteRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  return w
},
  decode: function AuthUserDeleteRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthUserDeleteRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  return d
},
};
const etcdserverpb_AuthUserChangePasswordRequest = {
  ctor: function AuthUserChangePasswordRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthUserChangePasswordRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  if(m.password!=null&&Object.hasOwnProperty.call(m,"password"))
  w.uint32(18).string(m.password)
  if(m.hashedPassword!=null&&Object.hasOwnProperty.call(m,"hashedPassword"))
  w.uint32(26).string(m.hashedPassword)
  return w
},
  decode: function AuthUserChangePasswordRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  case 2: {
  m.password=r.string()
  break
  }
  case 3: {
  m.hashedPassword=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthUserChangePasswordRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  d.password=""
  d.hashedPassword=""
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.password!=null&&Object.hasOwnProperty.call(m,"password")){
  d.password=m.password
  }
  if(m.hashedPassword!=null&&Object.hasOwnProperty.call(m,"hashedPassword")){
  d.hashedPassword=m.hashedPassword
  }
  return d
},
};
const etcdserverpb_AuthUserGrantRoleRequest = {
  ctor: function AuthUserGrantRoleRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthUserGrantRoleRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.user!=null&&Object.hasOwnProperty.call(m,"user"))
  w.uint32(10).string(m.user)
  if(m.role!=null&&Object.hasOwnProperty.call(m,"role"))
  w.uint32(18).string(m.role)
  return w
},
  decode: function AuthUserGrantRoleRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.user=r.string()
  break
  }
  case 2: {
  m.role=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthUserGrantRoleRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.user=""
  d.role=""
  }
  if(m.user!=null&&Object.hasOwnProperty.call(m,"user")){
  d.user=m.user
  }
  if(m.role!=null&&Object.hasOwnProperty.call(m,"role")){
  d.role=m.role
  }
  return d
},
};
const etcdserverpb_AuthUserRevokeRoleRequest = {
  ctor: function AuthUserRevokeRoleRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthUserRevokeRoleRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  if(m.role!=null&&Object.hasOwnProperty.call(m,"role"))
  w.uint32(18).string(m.role)
  return w
},
  decode: function AuthUserRevokeRoleRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  case 2: {
  m.role=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthUserRevokeRoleRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  d.role=""
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.role!=null&&Object.hasOwnProperty.call(m,"role")){
  d.role=m.role
  }
  return d
},
};
const etcdserverpb_AuthRoleAddRequest = {
  ctor: function AuthRoleAddRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthRoleAddRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  return w
},
  decode: function AuthRoleAddRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthRoleAddRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  return d
},
};
const etcdserverpb_AuthRoleGetRequest = {
  ctor: function AuthRoleGetRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthRoleGetRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.role!=null&&Object.hasOwnProperty.call(m,"role"))
  w.uint32(10).string(m.role)
  return w
},
  decode: function AuthRoleGetRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.role=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthRoleGetRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.role=""
  }
  if(m.role!=null&&Object.hasOwnProperty.call(m,"role")){
  d.role=m.role
  }
  return d
},
};
const etcdserverpb_AuthUserListRequest = {
  ctor: function AuthUserListRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthUserListRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function AuthUserListRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const etcdserverpb_AuthRoleListRequest = {
  ctor: function AuthRoleListRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthRoleListRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function AuthRoleListRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const etcdserverpb_AuthRoleDeleteRequest = {
  ctor: function AuthRoleDeleteRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthRoleDeleteRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.role!=null&&Object.hasOwnProperty.call(m,"role"))
  w.uint32(10).string(m.role)
  return w
},
  decode: function AuthRoleDeleteRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.role=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthRoleDeleteRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.role=""
  }
  if(m.role!=null&&Object.hasOwnProperty.call(m,"role")){
  d.role=m.role
  }
  return d
},
};
const etcdserverpb_AuthRoleGrantPermissionRequest = {
  ctor: function AuthRoleGrantPermissionRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthRoleGrantPermissionRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  if(m.perm!=null&&Object.hasOwnProperty.call(m,"perm"))
  authpb_Permission.encode(m.perm,w.uint32(18).fork(),q+1).ldelim()
  return w
},
  decode: function AuthRoleGrantPermissionRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  case 2: {
  m.perm=authpb_Permission.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function AuthRoleGrantPermissionRequest$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".etcdserverpb.AuthRoleGrantPermissionRequest: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.name!=null){
  m.name=String(d.name)
  }
  if(d.perm!=null){
  if(!util.isObject(d.perm))
  throw TypeError(".etcdserverpb.AuthRoleGrantPermissionRequest.perm: object expected")
  m.perm=authpb_Permission.fromObject(d.perm,n+1)
  }
  return m
},
  toObject: function AuthRoleGrantPermissionRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  d.perm=null
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.perm!=null&&Object.hasOwnProperty.call(m,"perm")){
  d.perm=authpb_Permission.toObject(m.perm,o,q+1)
  }
  return d
},
};
const etcdserverpb_AuthRoleRevokePermissionRequest = {
  ctor: function AuthRoleRevokePermissionRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthRoleRevokePermissionRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.role!=null&&Object.hasOwnProperty.call(m,"role"))
  w.uint32(10).string(m.role)
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key"))
  w.uint32(18).bytes(m.key)
  if(m.range_end!=null&&Object.hasOwnProperty.call(m,"range_end"))
  w.uint32(26).bytes(m.range_end)
  return w
},
  decode: function AuthRoleRevokePermissionRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.role=r.string()
  break
  }
  case 2: {
  m.key=r.bytes()
  break
  }
  case 3: {
  m.range_end=r.bytes()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthRoleRevokePermissionRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.role=""
  if(o.bytes===String)d.key=""
  else{
  d.key=[]
  if(o.bytes!==Array)d.key=util.newBuffer(d.key)
  }
  if(o.bytes===String)d.range_end=""
  else{
  d.range_end=[]
  if(o.bytes!==Array)d.range_end=util.newBuffer(d.range_end)
  }
  }
  if(m.role!=null&&Object.hasOwnProperty.call(m,"role")){
  d.role=m.role
  }
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key")){
  d.key=o.bytes===String?util.base64.encode(m.key,0,m.key.length):o.bytes===Array?Array.prototype.slice.call(m.key):m.key
  }
  if(m.range_end!=null&&Object.hasOwnProperty.call(m,"range_end")){
  d.range_end=o.bytes===String?util.base64.encode(m.range_end,0,m.range_end.length):o.bytes===Array?Array.prototype.slice.call(m.range_end):m.range_end
  }
  return d
},
};
const etcdserverpb_AuthEnableResponse = {
  ctor: function AuthEnableResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthEnableResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function AuthEnableResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthEnableResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_AuthDisableResponse = {
  ctor: function AuthDisableResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthDisableResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function AuthDisableResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthDisableResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_AuthStatusResponse = {
  ctor: function AuthStatusResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthStatusResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.enabled!=null&&Object.hasOwnProperty.call(m,"enabled"))
  w.uint32(16).bool(m.enabled)
  if(m.authRevision!=null&&Object.hasOwnProperty.call(m,"authRevision"))
  w.uint32(24).uint64(m.authRevision)
  return w
},
  decode: function AuthStatusResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.enabled=r.bool()
  break
  }
  case 3: {
  m.authRevision=r.uint64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthStatusResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  d.enabled=false
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.authRevision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.authRevision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.enabled!=null&&Object.hasOwnProperty.call(m,"enabled")){
  d.enabled=m.enabled
  }
  if(m.authRevision!=null&&Object.hasOwnProperty.call(m,"authRevision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.authRevision=typeof m.authRevision==="number"?BigInt(m.authRevision):util.Long.fromBits(m.authRevision.low>>>0,m.authRevision.high>>>0,true).toBigInt()
  else if(typeof m.authRevision==="number")
  d.authRevision=o.longs===String?String(m.authRevision):m.authRevision
  else
  d.authRevision=o.longs===String?util.Long.prototype.toString.call(m.authRevision):o.longs===Number?new util.LongBits(m.authRevision.low>>>0,m.authRevision.high>>>0).toNumber(true):m.authRevision
  }
  return d
},
};
const etcdserverpb_AuthenticateResponse = {
  ctor: function AuthenticateResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthenticateResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.token!=null&&Object.hasOwnProperty.call(m,"token"))
  w.uint32(18).string(m.token)
  return w
},
  decode: function AuthenticateResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.token=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthenticateResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  d.token=""
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.token!=null&&Object.hasOwnProperty.call(m,"token")){
  d.token=m.token
  }
  return d
},
};
const etcdserverpb_AuthUserAddResponse = {
  ctor: function AuthUserAddResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthUserAddResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function AuthUserAddResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthUserAddResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_AuthUserGetResponse = {
  ctor: function AuthUserGetResponse(p){
  this.roles=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthUserGetResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.roles!=null&&m.roles.length){
  for(var i=0;i<m.roles.length;++i)
  w.uint32(18).string(m.roles[i])
  }
  return w
},
  decode: function AuthUserGetResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  if(!(m.roles&&m.roles.length))
  m.roles=[]
  m.roles.push(r.string())
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthUserGetResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.roles=[]
  }
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.roles&&m.roles.length){
  d.roles=[]
  for(var j=0;j<m.roles.length;++j){
  d.roles[j]=m.roles[j]
  }
  }
  return d
},
};
const etcdserverpb_AuthUserDeleteResponse = {
  ctor: function AuthUserDeleteResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthUserDeleteResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function AuthUserDeleteResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthUserDeleteResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_AuthUserChangePasswordResponse = {
  ctor: function AuthUserChangePasswordResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthUserChangePasswordResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function AuthUserChangePasswordResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthUserChangePasswordResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_AuthUserGrantRoleResponse = {
  ctor: function AuthUserGrantRoleResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthUserGrantRoleResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function AuthUserGrantRoleResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthUserGrantRoleResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_AuthUserRevokeRoleResponse = {
  ctor: function AuthUserRevokeRoleResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthUserRevokeRoleResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function AuthUserRevokeRoleResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthUserRevokeRoleResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_AuthRoleAddResponse = {
  ctor: function AuthRoleAddResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthRoleAddResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function AuthRoleAddResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthRoleAddResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_AuthRoleGetResponse = {
  ctor: function AuthRoleGetResponse(p){
  this.perm=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthRoleGetResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.perm!=null&&m.perm.length){
  for(var i=0;i<m.perm.length;++i)
  authpb_Permission.encode(m.perm[i],w.uint32(18).fork(),q+1).ldelim()
  }
  return w
},
  decode: function AuthRoleGetResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  if(!(m.perm&&m.perm.length))
  m.perm=[]
  m.perm.push(authpb_Permission.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function AuthRoleGetResponse$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".etcdserverpb.AuthRoleGetResponse: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.header!=null){
  if(!util.isObject(d.header))
  throw TypeError(".etcdserverpb.AuthRoleGetResponse.header: object expected")
  m.header=etcdserverpb_ResponseHeader.fromObject(d.header,n+1)
  }
  if(d.perm){
  if(!Array.isArray(d.perm))
  throw TypeError(".etcdserverpb.AuthRoleGetResponse.perm: array expected")
  m.perm=[]
  for(var i=0;i<d.perm.length;++i){
  if(!util.isObject(d.perm[i]))
  throw TypeError(".etcdserverpb.AuthRoleGetResponse.perm: object expected")
  m.perm[i]=authpb_Permission.fromObject(d.perm[i],n+1)
  }
  }
  return m
},
  toObject: function AuthRoleGetResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.perm=[]
  }
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.perm&&m.perm.length){
  d.perm=[]
  for(var j=0;j<m.perm.length;++j){
  d.perm[j]=authpb_Permission.toObject(m.perm[j],o,q+1)
  }
  }
  return d
},
};
const etcdserverpb_AuthRoleListResponse = {
  ctor: function AuthRoleListResponse(p){
  this.roles=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthRoleListResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.roles!=null&&m.roles.length){
  for(var i=0;i<m.roles.length;++i)
  w.uint32(18).string(m.roles[i])
  }
  return w
},
  decode: function AuthRoleListResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  if(!(m.roles&&m.roles.length))
  m.roles=[]
  m.roles.push(r.string())
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthRoleListResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.roles=[]
  }
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.roles&&m.roles.length){
  d.roles=[]
  for(var j=0;j<m.roles.length;++j){
  d.roles[j]=m.roles[j]
  }
  }
  return d
},
};
const etcdserverpb_AuthUserListResponse = {
  ctor: function AuthUserListResponse(p){
  this.users=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthUserListResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.users!=null&&m.users.length){
  for(var i=0;i<m.users.length;++i)
  w.uint32(18).string(m.users[i])
  }
  return w
},
  decode: function AuthUserListResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  if(!(m.users&&m.users.length))
  m.users=[]
  m.users.push(r.string())
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthUserListResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.users=[]
  }
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.users&&m.users.length){
  d.users=[]
  for(var j=0;j<m.users.length;++j){
  d.users[j]=m.users[j]
  }
  }
  return d
},
};
const etcdserverpb_AuthRoleDeleteResponse = {
  ctor: function AuthRoleDeleteResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthRoleDeleteResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function AuthRoleDeleteResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthRoleDeleteResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_AuthRoleGrantPermissionResponse = {
  ctor: function AuthRoleGrantPermissionResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthRoleGrantPermissionResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function AuthRoleGrantPermissionResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthRoleGrantPermissionResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const etcdserverpb_AuthRoleRevokePermissionResponse = {
  ctor: function AuthRoleRevokePermissionResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AuthRoleRevokePermissionResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function AuthRoleRevokePermissionResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AuthRoleRevokePermissionResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const v3electionpb_CampaignRequest = {
  ctor: function CampaignRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function CampaignRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).bytes(m.name)
  if(m.lease!=null&&Object.hasOwnProperty.call(m,"lease"))
  w.uint32(16).int64(m.lease)
  if(m.value!=null&&Object.hasOwnProperty.call(m,"value"))
  w.uint32(26).bytes(m.value)
  return w
},
  decode: function CampaignRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.bytes()
  break
  }
  case 2: {
  m.lease=r.int64()
  break
  }
  case 3: {
  m.value=r.bytes()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function CampaignRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(o.bytes===String)d.name=""
  else{
  d.name=[]
  if(o.bytes!==Array)d.name=util.newBuffer(d.name)
  }
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.lease=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.lease=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(o.bytes===String)d.value=""
  else{
  d.value=[]
  if(o.bytes!==Array)d.value=util.newBuffer(d.value)
  }
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=o.bytes===String?util.base64.encode(m.name,0,m.name.length):o.bytes===Array?Array.prototype.slice.call(m.name):m.name
  }
  if(m.lease!=null&&Object.hasOwnProperty.call(m,"lease")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.lease=typeof m.lease==="number"?BigInt(m.lease):util.Long.fromBits(m.lease.low>>>0,m.lease.high>>>0,false).toBigInt()
  else if(typeof m.lease==="number")
  d.lease=o.longs===String?String(m.lease):m.lease
  else
  d.lease=o.longs===String?util.Long.prototype.toString.call(m.lease):o.longs===Number?new util.LongBits(m.lease.low>>>0,m.lease.high>>>0).toNumber():m.lease
  }
  if(m.value!=null&&Object.hasOwnProperty.call(m,"value")){
  d.value=o.bytes===String?util.base64.encode(m.value,0,m.value.length):o.bytes===Array?Array.prototype.slice.call(m.value):m.value
  }
  return d
},
};
const v3electionpb_CampaignResponse = {
  ctor: function CampaignResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function CampaignResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.leader!=null&&Object.hasOwnProperty.call(m,"leader"))
  v3electionpb_LeaderKey.encode(m.leader,w.uint32(18).fork(),q+1).ldelim()
  return w
},
  decode: function CampaignResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.leader=v3electionpb_LeaderKey.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function CampaignResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  d.leader=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.leader!=null&&Object.hasOwnProperty.call(m,"leader")){
  d.leader=v3electionpb_LeaderKey.toObject(m.leader,o,q+1)
  }
  return d
},
};
const v3electionpb_LeaderKey = {
  ctor: function LeaderKey(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaderKey$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).bytes(m.name)
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key"))
  w.uint32(18).bytes(m.key)
  if(m.rev!=null&&Object.hasOwnProperty.call(m,"rev"))
  w.uint32(24).int64(m.rev)
  if(m.lease!=null&&Object.hasOwnProperty.call(m,"lease"))
  w.uint32(32).int64(m.lease)
  return w
},
  decode: function LeaderKey$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.bytes()
  break
  }
  case 2: {
  m.key=r.bytes()
  break
  }
  case 3: {
  m.rev=r.int64()
  break
  }
  case 4: {
  m.lease=r.int64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaderKey$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(o.bytes===String)d.name=""
  else{
  d.name=[]
  if(o.bytes!==Array)d.name=util.newBuffer(d.name)
  }
  if(o.bytes===String)d.key=""
  else{
  d.key=[]
  if(o.bytes!==Array)d.key=util.newBuffer(d.key)
  }
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.rev=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.rev=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.lease=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.lease=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=o.bytes===String?util.base64.encode(m.name,0,m.name.length):o.bytes===Array?Array.prototype.slice.call(m.name):m.name
  }
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key")){
  d.key=o.bytes===String?util.base64.encode(m.key,0,m.key.length):o.bytes===Array?Array.prototype.slice.call(m.key):m.key
  }
  if(m.rev!=null&&Object.hasOwnProperty.call(m,"rev")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.rev=typeof m.rev==="number"?BigInt(m.rev):util.Long.fromBits(m.rev.low>>>0,m.rev.high>>>0,false).toBigInt()
  else if(typeof m.rev==="number")
  d.rev=o.longs===String?String(m.rev):m.rev
  else
  d.rev=o.longs===String?util.Long.prototype.toString.call(m.rev):o.longs===Number?new util.LongBits(m.rev.low>>>0,m.rev.high>>>0).toNumber():m.rev
  }
  if(m.lease!=null&&Object.hasOwnProperty.call(m,"lease")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.lease=typeof m.lease==="number"?BigInt(m.lease):util.Long.fromBits(m.lease.low>>>0,m.lease.high>>>0,false).toBigInt()
  else if(typeof m.lease==="number")
  d.lease=o.longs===String?String(m.lease):m.lease
  else
  d.lease=o.longs===String?util.Long.prototype.toString.call(m.lease):o.longs===Number?new util.LongBits(m.lease.low>>>0,m.lease.high>>>0).toNumber():m.lease
  }
  return d
},
};
const v3electionpb_LeaderRequest = {
  ctor: function LeaderRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaderRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).bytes(m.name)
  return w
},
  decode: function LeaderRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.bytes()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaderRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(o.bytes===String)d.name=""
  else{
  d.name=[]
  if(o.bytes!==Array)d.name=util.newBuffer(d.name)
  }
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=o.bytes===String?util.base64.encode(m.name,0,m.name.length):o.bytes===Array?Array.prototype.slice.call(m.name):m.name
  }
  return d
},
};
const v3electionpb_LeaderResponse = {
  ctor: function LeaderResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LeaderResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.kv!=null&&Object.hasOwnProperty.call(m,"kv"))
  mvccpb_KeyValue.encode(m.kv,w.uint32(18).fork(),q+1).ldelim()
  return w
},
  decode: function LeaderResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.kv=mvccpb_KeyValue.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LeaderResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  d.kv=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.kv!=null&&Object.hasOwnProperty.call(m,"kv")){
  d.kv=mvccpb_KeyValue.toObject(m.kv,o,q+1)
  }
  return d
},
};
const v3electionpb_ResignRequest = {
  ctor: function ResignRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function ResignRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.leader!=null&&Object.hasOwnProperty.call(m,"leader"))
  v3electionpb_LeaderKey.encode(m.leader,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function ResignRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.leader=v3electionpb_LeaderKey.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function ResignRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.leader=null
  }
  if(m.leader!=null&&Object.hasOwnProperty.call(m,"leader")){
  d.leader=v3electionpb_LeaderKey.toObject(m.leader,o,q+1)
  }
  return d
},
};
const v3electionpb_ResignResponse = {
  ctor: function ResignResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function ResignResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function ResignResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function ResignResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const v3electionpb_ProclaimRequest = {
  ctor: function ProclaimRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function ProclaimRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.leader!=null&&Object.hasOwnProperty.call(m,"leader"))
  v3electionpb_LeaderKey.encode(m.leader,w.uint32(10).fork(),q+1).ldelim()
  if(m.value!=null&&Object.hasOwnProperty.call(m,"value"))
  w.uint32(18).bytes(m.value)
  return w
},
  decode: function ProclaimRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.leader=v3electionpb_LeaderKey.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.value=r.bytes()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function ProclaimRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.leader=null
  if(o.bytes===String)d.value=""
  else{
  d.value=[]
  if(o.bytes!==Array)d.value=util.newBuffer(d.value)
  }
  }
  if(m.leader!=null&&Object.hasOwnProperty.call(m,"leader")){
  d.leader=v3electionpb_LeaderKey.toObject(m.leader,o,q+1)
  }
  if(m.value!=null&&Object.hasOwnProperty.call(m,"value")){
  d.value=o.bytes===String?util.base64.encode(m.value,0,m.value.length):o.bytes===Array?Array.prototype.slice.call(m.value):m.value
  }
  return d
},
};
const v3electionpb_ProclaimResponse = {
  ctor: function ProclaimResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function ProclaimResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function ProclaimResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function ProclaimResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const v3lockpb_LockRequest = {
  ctor: function LockRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LockRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).bytes(m.name)
  if(m.lease!=null&&Object.hasOwnProperty.call(m,"lease"))
  w.uint32(16).int64(m.lease)
  return w
},
  decode: function LockRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.bytes()
  break
  }
  case 2: {
  m.lease=r.int64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LockRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(o.bytes===String)d.name=""
  else{
  d.name=[]
  if(o.bytes!==Array)d.name=util.newBuffer(d.name)
  }
  if(util.Long){
  var n=new util.Long(0,0,false)
  d.lease=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.lease=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=o.bytes===String?util.base64.encode(m.name,0,m.name.length):o.bytes===Array?Array.prototype.slice.call(m.name):m.name
  }
  if(m.lease!=null&&Object.hasOwnProperty.call(m,"lease")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.lease=typeof m.lease==="number"?BigInt(m.lease):util.Long.fromBits(m.lease.low>>>0,m.lease.high>>>0,false).toBigInt()
  else if(typeof m.lease==="number")
  d.lease=o.longs===String?String(m.lease):m.lease
  else
  d.lease=o.longs===String?util.Long.prototype.toString.call(m.lease):o.longs===Number?new util.LongBits(m.lease.low>>>0,m.lease.high>>>0).toNumber():m.lease
  }
  return d
},
};
const v3lockpb_LockResponse = {
  ctor: function LockResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LockResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key"))
  w.uint32(18).bytes(m.key)
  return w
},
  decode: function LockResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.key=r.bytes()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LockResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  if(o.bytes===String)d.key=""
  else{
  d.key=[]
  if(o.bytes!==Array)d.key=util.newBuffer(d.key)
  }
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key")){
  d.key=o.bytes===String?util.base64.encode(m.key,0,m.key.length):o.bytes===Array?Array.prototype.slice.call(m.key):m.key
  }
  return d
},
};
const v3lockpb_UnlockRequest = {
  ctor: function UnlockRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function UnlockRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key"))
  w.uint32(10).bytes(m.key)
  return w
},
  decode: function UnlockRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.key=r.bytes()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function UnlockRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(o.bytes===String)d.key=""
  else{
  d.key=[]
  if(o.bytes!==Array)d.key=util.newBuffer(d.key)
  }
  }
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key")){
  d.key=o.bytes===String?util.base64.encode(m.key,0,m.key.length):o.bytes===Array?Array.prototype.slice.call(m.key):m.key
  }
  return d
},
};
const v3lockpb_UnlockResponse = {
  ctor: function UnlockResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function UnlockResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header"))
  etcdserverpb_ResponseHeader.encode(m.header,w.uint32(10).fork(),q+1).ldelim()
  return w
},
  decode: function UnlockResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.header=etcdserverpb_ResponseHeader.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function UnlockResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.header=null
  }
  if(m.header!=null&&Object.hasOwnProperty.call(m,"header")){
  d.header=etcdserverpb_ResponseHeader.toObject(m.header,o,q+1)
  }
  return d
},
};
const grpc_health_v1_HealthCheckRequest = {
  ctor: function HealthCheckRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function HealthCheckRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.service!=null&&Object.hasOwnProperty.call(m,"service"))
  w.uint32(10).string(m.service)
  return w
},
  decode: function HealthCheckRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.service=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function HealthCheckRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.service=""
  }
  if(m.service!=null&&Object.hasOwnProperty.call(m,"service")){
  d.service=m.service
  }
  return d
},
};
const grpc_health_v1_HealthCheckResponse = {
  ctor: function HealthCheckResponse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function HealthCheckResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.status!=null&&Object.hasOwnProperty.call(m,"status"))
  w.uint32(8).int32(m.status)
  return w
},
  decode: function HealthCheckResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.status=r.int32()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function HealthCheckResponse$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".grpc.health.v1.HealthCheckResponse: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  switch(d.status){
  default:
  if(typeof(d.status)==="number"){m.status=d.status;break}
  break
  case"UNKNOWN":
  case 0:
  m.status=0
  break
  case"SERVING":
  case 1:
  m.status=1
  break
  case"NOT_SERVING":
  case 2:
  m.status=2
  break
  case"SERVICE_UNKNOWN":
  case 3:
  m.status=3
  break
  }
  return m
},
  toObject: function HealthCheckResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.status=o.enums===String?"UNKNOWN":0
  }
  if(m.status!=null&&Object.hasOwnProperty.call(m,"status")){
  d.status=o.enums===String?(grpc_health_v1_HealthCheckResponse_ServingStatus.values[m.status]===undefined?m.status:grpc_health_v1_HealthCheckResponse_ServingStatus.values[m.status]):m.status
  }
  return d
},
};
const grpc_health_v1_HealthCheckResponse_ServingStatus = { values: {"0":"UNKNOWN","1":"SERVING","2":"NOT_SERVING","3":"SERVICE_UNKNOWN","UNKNOWN":0,"SERVING":1,"NOT_SERVING":2,"SERVICE_UNKNOWN":3} };
const grpc_health_v1_HealthListRequest = {
  ctor: function HealthListRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function HealthListRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function HealthListRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const grpc_health_v1_HealthListResponse = {
  ctor: function HealthListResponse(p){
  this.statuses={}
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function HealthListResponse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.statuses!=null&&Object.hasOwnProperty.call(m,"statuses")){
  for(var ks=Object.keys(m.statuses),i=0;i<ks.length;++i){
  w.uint32(10).fork().uint32(10).string(ks[i])
  grpc_health_v1_HealthCheckResponse.encode(m.statuses[ks[i]],w.uint32(18).fork(),q+1).ldelim().ldelim()
  }
  }
  return w
},
  decode: function HealthListResponse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m,k,value
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  if(m.statuses===util.emptyObject)
  m.statuses={}
  var c2=r.uint32()+r.pos
  if(c2>r.len)
  throw RangeError("index out of range")
  r.len=c2
  k=""
  value=null
  while(r.pos<c2){
  var tag2=r.uint32()
  switch(tag2>>>3){
  case 1: k=r.string(); break
  case 2:
  value=grpc_health_v1_HealthCheckResponse.decode(r,r.uint32(),undefined,n+1)
  break
  default:
  r.skipType(tag2&7,n)
  break
  }
  }
  if(r.pos!==c2)
  throw RangeError("index out of range")
  r.len=c
  if(k==="__proto__")
  util.makeProp(m.statuses,k)
  m.statuses[k]=value
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function HealthListResponse$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".grpc.health.v1.HealthListResponse: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.statuses){
  if(!util.isObject(d.statuses))
  throw TypeError(".grpc.health.v1.HealthListResponse.statuses: object expected")
  m.statuses={}
  for(var ks=Object.keys(d.statuses),i=0;i<ks.length;++i){
  if(ks[i]==="__proto__")
  util.makeProp(m.statuses,ks[i])
  if(!util.isObject(d.statuses[ks[i]]))
  throw TypeError(".grpc.health.v1.HealthListResponse.statuses: object expected")
  m.statuses[ks[i]]=grpc_health_v1_HealthCheckResponse.fromObject(d.statuses[ks[i]],n+1)
  }
  }
  return m
},
  toObject: function HealthListResponse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.objects||o.defaults){
  d.statuses={}
  }
  var ks2
  if(m.statuses&&(ks2=Object.keys(m.statuses)).length){
  d.statuses={}
  for(var j=0;j<ks2.length;++j){
  if(ks2[j]==="__proto__")
  util.makeProp(d.statuses,ks2[j])
  d.statuses[ks2[j]]=grpc_health_v1_HealthCheckResponse.toObject(m.statuses[ks2[j]],o,q+1)
  }
  }
  return d
},
};
const holdfast_v1_ChangeMembershipRequest = {
  ctor: function ChangeMembershipRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function ChangeMembershipRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.add!=null&&Object.hasOwnProperty.call(m,"add"))
  holdfast_v1_AddMember.encode(m.add,w.uint32(10).fork(),q+1).ldelim()
  if(m.remove!=null&&Object.hasOwnProperty.call(m,"remove"))
  holdfast_v1_RemoveMember.encode(m.remove,w.uint32(18).fork(),q+1).ldelim()
  if(m.promote!=null&&Object.hasOwnProperty.call(m,"promote"))
  holdfast_v1_PromoteMember.encode(m.promote,w.uint32(26).fork(),q+1).ldelim()
  if(m.update!=null&&Object.hasOwnProperty.call(m,"update"))
  holdfast_v1_UpdateMember.encode(m.update,w.uint32(34).fork(),q+1).ldelim()
  if(m.healing!=null&&Object.hasOwnProperty.call(m,"healing"))
  holdfast_v1_SetHealing.encode(m.healing,w.uint32(42).fork(),q+1).ldelim()
  if(m.voters!=null&&Object.hasOwnProperty.call(m,"voters"))
  holdfast_v1_SetVoters.encode(m.voters,w.uint32(162).fork(),q+1).ldelim()
  return w
},
  decode: function ChangeMembershipRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.add=holdfast_v1_AddMember.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.remove=holdfast_v1_RemoveMember.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 3: {
  m.promote=holdfast_v1_PromoteMember.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 4: {
  m.update=holdfast_v1_UpdateMember.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 5: {
  m.healing=holdfast_v1_SetHealing.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 20: {
  m.voters=holdfast_v1_SetVoters.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function ChangeMembershipRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(m.add!=null&&Object.hasOwnProperty.call(m,"add")){
  d.add=holdfast_v1_AddMember.toObject(m.add,o,q+1)
  if(o.oneofs)
  d.change="add"
  }
  if(m.remove!=null&&Object.hasOwnProperty.call(m,"remove")){
  d.remove=holdfast_v1_RemoveMember.toObject(m.remove,o,q+1)
  if(o.oneofs)
  d.change="remove"
  }
  if(m.promote!=null&&Object.hasOwnProperty.call(m,"promote")){
  d.promote=holdfast_v1_PromoteMember.toObject(m.promote,o,q+1)
  if(o.oneofs)
  d.change="promote"
  }
  if(m.update!=null&&Object.hasOwnProperty.call(m,"update")){
  d.update=holdfast_v1_UpdateMember.toObject(m.update,o,q+1)
  if(o.oneofs)
  d.change="update"
  }
  if(m.healing!=null&&Object.hasOwnProperty.call(m,"healing")){
  d.healing=holdfast_v1_SetHealing.toObject(m.healing,o,q+1)
  if(o.oneofs)
  d.change="healing"
  }
  if(m.voters!=null&&Object.hasOwnProperty.call(m,"voters")){
  d.voters=holdfast_v1_SetVoters.toObject(m.voters,o,q+1)
  if(o.oneofs)
  d.change="voters"
  }
  return d
},
};
const holdfast_v1_AddMember = {
  ctor: function AddMember(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AddMember$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  if(m.peer_address!=null&&Object.hasOwnProperty.call(m,"peer_address"))
  w.uint32(18).string(m.peer_address)
  if(m.client_address!=null&&Object.hasOwnProperty.call(m,"client_address"))
  w.uint32(26).string(m.client_address)
  if(m.learner!=null&&Object.hasOwnProperty.call(m,"learner"))
  w.uint32(32).bool(m.learner)
  return w
},
  decode: function AddMember$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  case 2: {
  m.peer_address=r.string()
  break
  }
  case 3: {
  m.client_address=r.string()
  break
  }
  case 4: {
  m.learner=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AddMember$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  d.peer_address=""
  d.client_address=""
  d.learner=false
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.peer_address!=null&&Object.hasOwnProperty.call(m,"peer_address")){
  d.peer_address=m.peer_address
  }
  if(m.client_address!=null&&Object.hasOwnProperty.call(m,"client_address")){
  d.client_address=m.client_address
  }
  if(m.learner!=null&&Object.hasOwnProperty.call(m,"learner")){
  d.learner=m.learner
  }
  return d
},
};
const holdfast_v1_RemoveMember = {
  ctor: function RemoveMember(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function RemoveMember$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.id!=null&&Object.hasOwnProperty.call(m,"id"))
  w.uint32(8).uint64(m.id)
  return w
},
  decode: function RemoveMember$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.id=r.uint64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function RemoveMember$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.id!=null&&Object.hasOwnProperty.call(m,"id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.id=typeof m.id==="number"?BigInt(m.id):util.Long.fromBits(m.id.low>>>0,m.id.high>>>0,true).toBigInt()
  else if(typeof m.id==="number")
  d.id=o.longs===String?String(m.id):m.id
  else
  d.id=o.longs===String?util.Long.prototype.toString.call(m.id):o.longs===Number?new util.LongBits(m.id.low>>>0,m.id.high>>>0).toNumber(true):m.id
  }
  return d
},
};
const holdfast_v1_PromoteMember = {
  ctor: function PromoteMember(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function PromoteMember$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.id!=null&&Object.hasOwnProperty.call(m,"id"))
  w.uint32(8).uint64(m.id)
  return w
},
  decode: function PromoteMember$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.id=r.uint64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function PromoteMember$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.id!=null&&Object.hasOwnProperty.call(m,"id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.id=typeof m.id==="number"?BigInt(m.id):util.Long.fromBits(m.id.low>>>0,m.id.high>>>0,true).toBigInt()
  else if(typeof m.id==="number")
  d.id=o.longs===String?String(m.id):m.id
  else
  d.id=o.longs===String?util.Long.prototype.toString.call(m.id):o.longs===Number?new util.LongBits(m.id.low>>>0,m.id.high>>>0).toNumber(true):m.id
  }
  return d
},
};
const holdfast_v1_SetVoters = {
  ctor: function SetVoters(p){
  this.ids=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SetVoters$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.ids!=null&&m.ids.length){
  w.uint32(10).fork()
  for(var i=0;i<m.ids.length;++i)
  w.uint64(m.ids[i])
  w.ldelim()
  }
  return w
},
  decode: function SetVoters$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  if(!(m.ids&&m.ids.length))
  m.ids=[]
  if((t&7)===2){
  var c2=r.uint32()+r.pos
  if(c2>r.len)
  throw RangeError("index out of range")
  r.len=c2
  while(r.pos<c2)
  m.ids.push(r.uint64())
  if(r.pos!==c2)
  throw RangeError("index out of range")
  r.len=c
  }else
  m.ids.push(r.uint64())
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function SetVoters$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.ids=[]
  }
  if(m.ids&&m.ids.length){
  d.ids=[]
  for(var j=0;j<m.ids.length;++j){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.ids[j]=typeof m.ids[j]==="number"?BigInt(m.ids[j]):util.Long.fromBits(m.ids[j].low>>>0,m.ids[j].high>>>0,true).toBigInt()
  else if(typeof m.ids[j]==="number")
  d.ids[j]=o.longs===String?String(m.ids[j]):m.ids[j]
  else
  d.ids[j]=o.longs===String?util.Long.prototype.toString.call(m.ids[j]):o.longs===Number?new util.LongBits(m.ids[j].low>>>0,m.ids[j].high>>>0).toNumber(true):m.ids[j]
  }
  }
  return d
},
};
const holdfast_v1_UpdateMember = {
  ctor: function UpdateMember(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function UpdateMember$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.id!=null&&Object.hasOwnProperty.call(m,"id"))
  w.uint32(8).uint64(m.id)
  if(m.peer_address!=null&&Object.hasOwnProperty.call(m,"peer_address"))
  w.uint32(18).string(m.peer_address)
  if(m.client_address!=null&&Object.hasOwnProperty.call(m,"client_address"))
  w.uint32(26).string(m.client_address)
  return w
},
  decode: function UpdateMember$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.id=r.uint64()
  break
  }
  case 2: {
  m.peer_address=r.string()
  break
  }
  case 3: {
  m.client_address=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function UpdateMember$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.peer_address=""
  d.client_address=""
  }
  if(m.id!=null&&Object.hasOwnProperty.call(m,"id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.id=typeof m.id==="number"?BigInt(m.id):util.Long.fromBits(m.id.low>>>0,m.id.high>>>0,true).toBigInt()
  else if(typeof m.id==="number")
  d.id=o.longs===String?String(m.id):m.id
  else
  d.id=o.longs===String?util.Long.prototype.toString.call(m.id):o.longs===Number?new util.LongBits(m.id.low>>>0,m.id.high>>>0).toNumber(true):m.id
  }
  if(m.peer_address!=null&&Object.hasOwnProperty.call(m,"peer_address")){
  d.peer_address=m.peer_address
  }
  if(m.client_address!=null&&Object.hasOwnProperty.call(m,"client_address")){
  d.client_address=m.client_address
  }
  return d
},
};
const holdfast_v1_SetHealing = {
  ctor: function SetHealing(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SetHealing$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.paused!=null&&Object.hasOwnProperty.call(m,"paused"))
  w.uint32(8).bool(m.paused)
  return w
},
  decode: function SetHealing$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.paused=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function SetHealing$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.paused=false
  }
  if(m.paused!=null&&Object.hasOwnProperty.call(m,"paused")){
  d.paused=m.paused
  }
  return d
},
};
const holdfast_v1_ListMembersRequest = {
  ctor: function ListMembersRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function ListMembersRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.serializable!=null&&Object.hasOwnProperty.call(m,"serializable"))
  w.uint32(8).bool(m.serializable)
  return w
},
  decode: function ListMembersRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.serializable=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function ListMembersRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.serializable=false
  }
  if(m.serializable!=null&&Object.hasOwnProperty.call(m,"serializable")){
  d.serializable=m.serializable
  }
  return d
},
};
const holdfast_v1_ListMembersReply = {
  ctor: function ListMembersReply(p){
  this.members=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function ListMembersReply$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.members!=null&&m.members.length){
  for(var i=0;i<m.members.length;++i)
  holdfast_v1_AdminMember.encode(m.members[i],w.uint32(10).fork(),q+1).ldelim()
  }
  return w
},
  decode: function ListMembersReply$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  if(!(m.members&&m.members.length))
  m.members=[]
  m.members.push(holdfast_v1_AdminMember.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function ListMembersReply$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".holdfast.v1.ListMembersReply: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.members){
  if(!Array.isArray(d.members))
  throw TypeError(".holdfast.v1.ListMembersReply.members: array expected")
  m.members=[]
  for(var i=0;i<d.members.length;++i){
  if(!util.isObject(d.members[i]))
  throw TypeError(".holdfast.v1.ListMembersReply.members: object expected")
  m.members[i]=holdfast_v1_AdminMember.fromObject(d.members[i],n+1)
  }
  }
  return m
},
  toObject: function ListMembersReply$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.members=[]
  }
  if(m.members&&m.members.length){
  d.members=[]
  for(var j=0;j<m.members.length;++j){
  d.members[j]=holdfast_v1_AdminMember.toObject(m.members[j],o,q+1)
  }
  }
  return d
},
};
const holdfast_v1_ChangeMembershipReply = {
  ctor: function ChangeMembershipReply(p){
  this.members=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function ChangeMembershipReply$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.id!=null&&Object.hasOwnProperty.call(m,"id"))
  w.uint32(8).uint64(m.id)
  if(m.members!=null&&m.members.length){
  for(var i=0;i<m.members.length;++i)
  holdfast_v1_AdminMember.encode(m.members[i],w.uint32(18).fork(),q+1).ldelim()
  }
  return w
},
  decode: function ChangeMembershipReply$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.id=r.uint64()
  break
  }
  case 2: {
  if(!(m.members&&m.members.length))
  m.members=[]
  m.members.push(holdfast_v1_AdminMember.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function ChangeMembershipReply$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".holdfast.v1.ChangeMembershipReply: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.id!=null){
  if(util.Long)
  m.id=util.Long.fromValue(d.id,true)
  else if(typeof d.id==="string")
  m.id=parseInt(d.id,10)
  else if(typeof d.id==="number")
  m.id=d.id
  else if(typeof d.id==="object")
  m.id=new util.LongBits(d.id.low>>>0,d.id.high>>>0).toNumber(true)
  }
  if(d.members){
  if(!Array.isArray(d.members))
  throw TypeError(".holdfast.v1.ChangeMembershipReply.members: array expected")
  m.members=[]
  for(var i=0;i<d.members.length;++i){
  if(!util.isObject(d.members[i]))
  throw TypeError(".holdfast.v1.ChangeMembershipReply.members: object expected")
  m.members[i]=holdfast_v1_AdminMember.fromObject(d.members[i],n+1)
  }
  }
  return m
},
  toObject: function ChangeMembershipReply$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.members=[]
  }
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.id!=null&&Object.hasOwnProperty.call(m,"id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.id=typeof m.id==="number"?BigInt(m.id):util.Long.fromBits(m.id.low>>>0,m.id.high>>>0,true).toBigInt()
  else if(typeof m.id==="number")
  d.id=o.longs===String?String(m.id):m.id
  else
  d.id=o.longs===String?util.Long.prototype.toString.call(m.id):o.longs===Number?new util.LongBits(m.id.low>>>0,m.id.high>>>0).toNumber(true):m.id
  }
  if(m.members&&m.members.length){
  d.members=[]
  for(var j=0;j<m.members.length;++j){
  d.members[j]=holdfast_v1_AdminMember.toObject(m.members[j],o,q+1)
  }
  }
  return d
},
};
const holdfast_v1_AdminMember = {
  ctor: function AdminMember(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AdminMember$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.id!=null&&Object.hasOwnProperty.call(m,"id"))
  w.uint32(8).uint64(m.id)
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(18).string(m.name)
  if(m.peer_address!=null&&Object.hasOwnProperty.call(m,"peer_address"))
  w.uint32(26).string(m.peer_address)
  if(m.client_address!=null&&Object.hasOwnProperty.call(m,"client_address"))
  w.uint32(34).string(m.client_address)
  if(m.learner!=null&&Object.hasOwnProperty.call(m,"learner"))
  w.uint32(40).bool(m.learner)
  if(m.promoting!=null&&Object.hasOwnProperty.call(m,"promoting"))
  w.uint32(48).bool(m.promoting)
  if(m.replaces!=null&&Object.hasOwnProperty.call(m,"replaces"))
  w.uint32(56).uint64(m.replaces)
  if(m.started!=null&&Object.hasOwnProperty.call(m,"started"))
  w.uint32(64).bool(m.started)
  if(m.connection!=null&&Object.hasOwnProperty.call(m,"connection"))
  w.uint32(72).int32(m.connection)
  if(m.zone!=null&&Object.hasOwnProperty.call(m,"zone"))
  w.uint32(82).string(m.zone)
  if(m.joint_half!=null&&Object.hasOwnProperty.call(m,"joint_half"))
  w.uint32(88).int32(m.joint_half)
  if(m.read_replica!=null&&Object.hasOwnProperty.call(m,"read_replica"))
  w.uint32(96).bool(m.read_replica)
  if(m.peer_url!=null&&Object.hasOwnProperty.call(m,"peer_url"))
  w.uint32(106).string(m.peer_url)
  if(m.client_url!=null&&Object.hasOwnProperty.call(m,"client_url"))
  w.uint32(114).string(m.client_url)
  if(m.region!=null&&Object.hasOwnProperty.call(m,"region"))
  w.uint32(162).string(m.region)
  return w
},
  decode: function AdminMember$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.id=r.uint64()
  break
  }
  case 2: {
  m.name=r.string()
  break
  }
  case 3: {
  m.peer_address=r.string()
  break
  }
  case 4: {
  m.client_address=r.string()
  break
  }
  case 5: {
  m.learner=r.bool()
  break
  }
  case 6: {
  m.promoting=r.bool()
  break
  }
  case 7: {
  m.replaces=r.uint64()
  break
  }
  case 8: {
  m.started=r.bool()
  break
  }
  case 9: {
  m.connection=r.int32()
  break
  }
  case 10: {
  m.zone=r.string()
  break
  }
  case 11: {
  m.joint_half=r.int32()
  break
  }
  case 12: {
  m.read_replica=r.bool()
  break
  }
  case 13: {
  m.peer_url=r.string()
  break
  }
  case 14: {
  m.client_url=r.string()
  break
  }
  case 20: {
  m.region=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: function AdminMember$fromObject(d,n){
  if(d instanceof this.ctor)
  return d
  if(!util.isObject(d))
  throw TypeError(".holdfast.v1.AdminMember: object expected")
  if(n===undefined)n=0
  if(n>util.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var m=new this.ctor
  if(d.id!=null){
  if(util.Long)
  m.id=util.Long.fromValue(d.id,true)
  else if(typeof d.id==="string")
  m.id=parseInt(d.id,10)
  else if(typeof d.id==="number")
  m.id=d.id
  else if(typeof d.id==="object")
  m.id=new util.LongBits(d.id.low>>>0,d.id.high>>>0).toNumber(true)
  }
  if(d.name!=null){
  m.name=String(d.name)
  }
  if(d.peer_address!=null){
  m.peer_address=String(d.peer_address)
  }
  if(d.client_address!=null){
  m.client_address=String(d.client_address)
  }
  if(d.learner!=null){
  m.learner=Boolean(d.learner)
  }
  if(d.promoting!=null){
  m.promoting=Boolean(d.promoting)
  }
  if(d.replaces!=null){
  if(util.Long)
  m.replaces=util.Long.fromValue(d.replaces,true)
  else if(typeof d.replaces==="string")
  m.replaces=parseInt(d.replaces,10)
  else if(typeof d.replaces==="number")
  m.replaces=d.replaces
  else if(typeof d.replaces==="object")
  m.replaces=new util.LongBits(d.replaces.low>>>0,d.replaces.high>>>0).toNumber(true)
  }
  if(d.started!=null){
  m.started=Boolean(d.started)
  }
  switch(d.connection){
  default:
  if(typeof(d.connection)==="number"){m.connection=d.connection;break}
  break
  case"UNKNOWN":
  case 0:
  m.connection=0
  break
  case"CONNECTED":
  case 1:
  m.connection=1
  break
  case"DISCONNECTED":
  case 2:
  m.connection=2
  break
  }
  if(d.zone!=null){
  m.zone=String(d.zone)
  }
  switch(d.joint_half){
  default:
  if(typeof(d.joint_half)==="number"){m.joint_half=d.joint_half;break}
  break
  case"BOTH":
  case 0:
  m.joint_half=0
  break
  case"NEW":
  case 1:
  m.joint_half=1
  break
  case"OLD":
  case 2:
  m.joint_half=2
  break
  }
  if(d.read_replica!=null){
  m.read_replica=Boolean(d.read_replica)
  }
  if(d.peer_url!=null){
  m.peer_url=String(d.peer_url)
  }
  if(d.client_url!=null){
  m.client_url=String(d.client_url)
  }
  if(d.region!=null){
  m.region=String(d.region)
  }
  return m
},
  toObject: function AdminMember$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.name=""
  d.peer_address=""
  d.client_address=""
  d.learner=false
  d.promoting=false
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.replaces=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.replaces=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.started=false
  d.connection=o.enums===String?"UNKNOWN":0
  d.zone=""
  d.joint_half=o.enums===String?"BOTH":0
  d.read_replica=false
  d.peer_url=""
  d.client_url=""
  d.region=""
  }
  if(m.id!=null&&Object.hasOwnProperty.call(m,"id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.id=typeof m.id==="number"?BigInt(m.id):util.Long.fromBits(m.id.low>>>0,m.id.high>>>0,true).toBigInt()
  else if(typeof m.id==="number")
  d.id=o.longs===String?String(m.id):m.id
  else
  d.id=o.longs===String?util.Long.prototype.toString.call(m.id):o.longs===Number?new util.LongBits(m.id.low>>>0,m.id.high>>>0).toNumber(true):m.id
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.peer_address!=null&&Object.hasOwnProperty.call(m,"peer_address")){
  d.peer_address=m.peer_address
  }
  if(m.client_address!=null&&Object.hasOwnProperty.call(m,"client_address")){
  d.client_address=m.client_address
  }
  if(m.learner!=null&&Object.hasOwnProperty.call(m,"learner")){
  d.learner=m.learner
  }
  if(m.promoting!=null&&Object.hasOwnProperty.call(m,"promoting")){
  d.promoting=m.promoting
  }
  if(m.replaces!=null&&Object.hasOwnProperty.call(m,"replaces")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.replaces=typeof m.replaces==="number"?BigInt(m.replaces):util.Long.fromBits(m.replaces.low>>>0,m.replaces.high>>>0,true).toBigInt()
  else if(typeof m.replaces==="number")
  d.replaces=o.longs===String?String(m.replaces):m.replaces
  else
  d.replaces=o.longs===String?util.Long.prototype.toString.call(m.replaces):o.longs===Number?new util.LongBits(m.replaces.low>>>0,m.replaces.high>>>0).toNumber(true):m.replaces
  }
  if(m.started!=null&&Object.hasOwnProperty.call(m,"started")){
  d.started=m.started
  }
  if(m.connection!=null&&Object.hasOwnProperty.call(m,"connection")){
  d.connection=o.enums===String?(holdfast_v1_PeerConnection.values[m.connection]===undefined?m.connection:holdfast_v1_PeerConnection.values[m.connection]):m.connection
  }
  if(m.zone!=null&&Object.hasOwnProperty.call(m,"zone")){
  d.zone=m.zone
  }
  if(m.joint_half!=null&&Object.hasOwnProperty.call(m,"joint_half")){
  d.joint_half=o.enums===String?(holdfast_v1_JointHalf.values[m.joint_half]===undefined?m.joint_half:holdfast_v1_JointHalf.values[m.joint_half]):m.joint_half
  }
  if(m.read_replica!=null&&Object.hasOwnProperty.call(m,"read_replica")){
  d.read_replica=m.read_replica
  }
  if(m.peer_url!=null&&Object.hasOwnProperty.call(m,"peer_url")){
  d.peer_url=m.peer_url
  }
  if(m.client_url!=null&&Object.hasOwnProperty.call(m,"client_url")){
  d.client_url=m.client_url
  }
  if(m.region!=null&&Object.hasOwnProperty.call(m,"region")){
  d.region=m.region
  }
  return d
},
};
const holdfast_v1_JointHalf = { values: {"0":"BOTH","1":"NEW","2":"OLD","BOTH":0,"NEW":1,"OLD":2} };
const holdfast_v1_PeerConnection = { values: {"0":"UNKNOWN","1":"CONNECTED","2":"DISCONNECTED","UNKNOWN":0,"CONNECTED":1,"DISCONNECTED":2} };
const holdfast_v1_DescribeNodeRequest = {
  ctor: function DescribeNodeRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DescribeNodeRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function DescribeNodeRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const holdfast_v1_DescribeNodeReply = {
  ctor: function DescribeNodeReply(p){
  this.warnings=[]
  this.restart_problems=[]
  this.limits=[]
  this.degraded_nodes=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DescribeNodeReply$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.version!=null&&Object.hasOwnProperty.call(m,"version"))
  w.uint32(10).string(m.version)
  if(m.commit!=null&&Object.hasOwnProperty.call(m,"commit"))
  w.uint32(18).string(m.commit)
  if(m.puts_refused!=null&&Object.hasOwnProperty.call(m,"puts_refused"))
  w.uint32(26).string(m.puts_refused)
  if(m.degradation_level!=null&&Object.hasOwnProperty.call(m,"degradation_level"))
  w.uint32(32).uint32(m.degradation_level)
  if(m.boot_id!=null&&Object.hasOwnProperty.call(m,"boot_id"))
  w.uint32(42).string(m.boot_id)
  if(m.warnings!=null&&m.warnings.length){
  for(var i=0;i<m.warnings.length;++i)
  w.uint32(50).string(m.warnings[i])
  }
  if(m.restart_problems!=null&&m.restart_problems.length){
  for(var i=0;i<m.restart_problems.length;++i)
  w.uint32(58).string(m.restart_problems[i])
  }
  if(m.has_keyspaces!=null&&Object.hasOwnProperty.call(m,"has_keyspaces"))
  w.uint32(64).bool(m.has_keyspaces)
  if(m.keyspace!=null&&Object.hasOwnProperty.call(m,"keyspace"))
  w.uint32(74).string(m.keyspace)
  if(m.standby_lag_seconds!=null&&Object.hasOwnProperty.call(m,"standby_lag_seconds"))
  w.uint32(161).double(m.standby_lag_seconds)
  if(m.memory_used_bytes!=null&&Object.hasOwnProperty.call(m,"memory_used_bytes"))
  w.uint32(168).uint64(m.memory_used_bytes)
  if(m.memory_budget_bytes!=null&&Object.hasOwnProperty.call(m,"memory_budget_bytes"))
  w.uint32(176).uint64(m.memory_budget_bytes)
  if(m.limits!=null&&m.limits.length){
  for(var i=0;i<m.limits.length;++i)
  holdfast_v1_LimitInUse.encode(m.limits[i],w.uint32(186).fork(),q+1).ldelim()
  }
  if(m.clock_offset_seconds!=null&&Object.hasOwnProperty.call(m,"clock_offset_seconds"))
  w.uint32(193).double(m.clock_offset_seconds)
  if(m.degraded_nodes!=null&&m.degraded_nodes.length){
  for(var i=0;i<m.degraded_nodes.length;++i)
  holdfast_v1_DegradedNode.encode(m.degraded_nodes[i],w.uint32(202).fork(),q+1).ldelim()
  }
  return w
},
  decode: function DescribeNodeReply$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.version=r.string()
  break
  }
  case 2: {
  m.commit=r.string()
  break
  }
  case 3: {
  m.puts_refused=r.string()
  break
  }
  case 4: {
  m.degradation_level=r.uint32()
  break
  }
  case 5: {
  m.boot_id=r.string()
  break
  }
  case 6: {
  if(!(m.warnings&&m.warnings.length))
  m.warnings=[]
  m.warnings.push(r.string())
  break
  }
  case 7: {
  if(!(m.restart_problems&&m.restart_problems.length))
  m.restart_problems=[]
  m.restart_problems.push(r.string())
  break
  }
  case 8: {
  m.has_keyspaces=r.bool()
  break
  }
  case 9: {
  m.keyspace=r.string()
  break
  }
  case 20: {
  m.standby_lag_seconds=r.double()
  break
  }
  case 21: {
  m.memory_used_bytes=r.uint64()
  break
  }
  case 22: {
  m.memory_budget_bytes=r.uint64()
  break
  }
  case 23: {
  if(!(m.limits&&m.limits.length))
  m.limits=[]
  m.limits.push(holdfast_v1_LimitInUse.decode(r,r.uint32(),undefined,n+1))
  break
  }
  case 24: {
  m.clock_offset_seconds=r.double()
  break
  }
  case 25: {
  if(!(m.degraded_nodes&&m.degraded_nodes.length))
  m.degraded_nodes=[]
  m.degraded_nodes.push(holdfast_v1_DegradedNode.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function DescribeNodeReply$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.warnings=[]
  d.restart_problems=[]
  d.limits=[]
  d.degraded_nodes=[]
  }
  if(o.defaults){
  d.version=""
  d.commit=""
  d.puts_refused=""
  d.degradation_level=0
  d.boot_id=""
  d.has_keyspaces=false
  d.keyspace=""
  d.standby_lag_seconds=0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.memory_used_bytes=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.memory_used_bytes=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.memory_budget_bytes=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.memory_budget_bytes=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.clock_offset_seconds=0
  }
  if(m.version!=null&&Object.hasOwnProperty.call(m,"version")){
  d.version=m.version
  }
  if(m.commit!=null&&Object.hasOwnProperty.call(m,"commit")){
  d.commit=m.commit
  }
  if(m.puts_refused!=null&&Object.hasOwnProperty.call(m,"puts_refused")){
  d.puts_refused=m.puts_refused
  }
  if(m.degradation_level!=null&&Object.hasOwnProperty.call(m,"degradation_level")){
  d.degradation_level=m.degradation_level
  }
  if(m.boot_id!=null&&Object.hasOwnProperty.call(m,"boot_id")){
  d.boot_id=m.boot_id
  }
  if(m.warnings&&m.warnings.length){
  d.warnings=[]
  for(var j=0;j<m.warnings.length;++j){
  d.warnings[j]=m.warnings[j]
  }
  }
  if(m.restart_problems&&m.restart_problems.length){
  d.restart_problems=[]
  for(var j=0;j<m.restart_problems.length;++j){
  d.restart_problems[j]=m.restart_problems[j]
  }
  }
  if(m.has_keyspaces!=null&&Object.hasOwnProperty.call(m,"has_keyspaces")){
  d.has_keyspaces=m.has_keyspaces
  }
  if(m.keyspace!=null&&Object.hasOwnProperty.call(m,"keyspace")){
  d.keyspace=m.keyspace
  }
  if(m.standby_lag_seconds!=null&&Object.hasOwnProperty.call(m,"standby_lag_seconds")){
  d.standby_lag_seconds=o.json&&!isFinite(m.standby_lag_seconds)?String(m.standby_lag_seconds):m.standby_lag_seconds
  }
  if(m.memory_used_bytes!=null&&Object.hasOwnProperty.call(m,"memory_used_bytes")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.memory_used_bytes=typeof m.memory_used_bytes==="number"?BigInt(m.memory_used_bytes):util.Long.fromBits(m.memory_used_bytes.low>>>0,m.memory_used_bytes.high>>>0,true).toBigInt()
  else if(typeof m.memory_used_bytes==="number")
  d.memory_used_bytes=o.longs===String?String(m.memory_used_bytes):m.memory_used_bytes
  else
  d.memory_used_bytes=o.longs===String?util.Long.prototype.toString.call(m.memory_used_bytes):o.longs===Number?new util.LongBits(m.memory_used_bytes.low>>>0,m.memory_used_bytes.high>>>0).toNumber(true):m.memory_used_bytes
  }
  if(m.memory_budget_bytes!=null&&Object.hasOwnProperty.call(m,"memory_budget_bytes")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.memory_budget_bytes=typeof m.memory_budget_bytes==="number"?BigInt(m.memory_budget_bytes):util.Long.fromBits(m.memory_budget_bytes.low>>>0,m.memory_budget_bytes.high>>>0,true).toBigInt()
  else if(typeof m.memory_budget_bytes==="number")
  d.memory_budget_bytes=o.longs===String?String(m.memory_budget_bytes):m.memory_budget_bytes
  else
  d.memory_budget_bytes=o.longs===String?util.Long.prototype.toString.call(m.memory_budget_bytes):o.longs===Number?new util.LongBits(m.memory_budget_bytes.low>>>0,m.memory_budget_bytes.high>>>0).toNumber(true):m.memory_budget_bytes
  }
  if(m.limits&&m.limits.length){
  d.limits=[]
  for(var j=0;j<m.limits.length;++j){
  d.limits[j]=holdfast_v1_LimitInUse.toObject(m.limits[j],o,q+1)
  }
  }
  if(m.clock_offset_seconds!=null&&Object.hasOwnProperty.call(m,"clock_offset_seconds")){
  d.clock_offset_seconds=o.json&&!isFinite(m.clock_offset_seconds)?String(m.clock_offset_seconds):m.clock_offset_seconds
  }
  if(m.degraded_nodes&&m.degraded_nodes.length){
  d.degraded_nodes=[]
  for(var j=0;j<m.degraded_nodes.length;++j){
  d.degraded_nodes[j]=holdfast_v1_DegradedNode.toObject(m.degraded_nodes[j],o,q+1)
  }
  }
  return d
},
};
const holdfast_v1_DegradedNode = {
  ctor: function DegradedNode(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DegradedNode$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  if(m.cause!=null&&Object.hasOwnProperty.call(m,"cause"))
  w.uint32(18).string(m.cause)
  if(m.detail!=null&&Object.hasOwnProperty.call(m,"detail"))
  w.uint32(26).string(m.detail)
  if(m.peer!=null&&Object.hasOwnProperty.call(m,"peer"))
  w.uint32(34).string(m.peer)
  return w
},
  decode: function DegradedNode$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  case 2: {
  m.cause=r.string()
  break
  }
  case 3: {
  m.detail=r.string()
  break
  }
  case 4: {
  m.peer=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function DegradedNode$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  d.cause=""
  d.detail=""
  d.peer=""
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.cause!=null&&Object.hasOwnProperty.call(m,"cause")){
  d.cause=m.cause
  }
  if(m.detail!=null&&Object.hasOwnProperty.call(m,"detail")){
  d.detail=m.detail
  }
  if(m.peer!=null&&Object.hasOwnProperty.call(m,"peer")){
  d.peer=m.peer
  }
  return d
},
};
const holdfast_v1_LimitInUse = {
  ctor: function LimitInUse(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function LimitInUse$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.keyspace!=null&&Object.hasOwnProperty.call(m,"keyspace"))
  w.uint32(10).string(m.keyspace)
  if(m.limit!=null&&Object.hasOwnProperty.call(m,"limit"))
  w.uint32(18).string(m.limit)
  if(m.share!=null&&Object.hasOwnProperty.call(m,"share"))
  w.uint32(25).double(m.share)
  if(m.user!=null&&Object.hasOwnProperty.call(m,"user"))
  w.uint32(34).string(m.user)
  return w
},
  decode: function LimitInUse$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.keyspace=r.string()
  break
  }
  case 2: {
  m.limit=r.string()
  break
  }
  case 3: {
  m.share=r.double()
  break
  }
  case 4: {
  m.user=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function LimitInUse$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.keyspace=""
  d.limit=""
  d.share=0
  d.user=""
  }
  if(m.keyspace!=null&&Object.hasOwnProperty.call(m,"keyspace")){
  d.keyspace=m.keyspace
  }
  if(m.limit!=null&&Object.hasOwnProperty.call(m,"limit")){
  d.limit=m.limit
  }
  if(m.share!=null&&Object.hasOwnProperty.call(m,"share")){
  d.share=o.json&&!isFinite(m.share)?String(m.share):m.share
  }
  if(m.user!=null&&Object.hasOwnProperty.call(m,"user")){
  d.user=m.user
  }
  return d
},
};
const holdfast_v1_DescribeLoadRequest = {
  ctor: function DescribeLoadRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DescribeLoadRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function DescribeLoadRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const holdfast_v1_DescribeLoadReply = {
  ctor: function DescribeLoadReply(p){
  this.keys=[]
  this.prefixes=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DescribeLoadReply$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  if(m.role!=null&&Object.hasOwnProperty.call(m,"role"))
  w.uint32(18).string(m.role)
  if(m.uptime_seconds!=null&&Object.hasOwnProperty.call(m,"uptime_seconds"))
  w.uint32(25).double(m.uptime_seconds)
  if(m.cpu_seconds!=null&&Object.hasOwnProperty.call(m,"cpu_seconds"))
  w.uint32(33).double(m.cpu_seconds)
  if(m.reads!=null&&Object.hasOwnProperty.call(m,"reads"))
  holdfast_v1_OperationCounts.encode(m.reads,w.uint32(42).fork(),q+1).ldelim()
  if(m.writes!=null&&Object.hasOwnProperty.call(m,"writes"))
  holdfast_v1_OperationCounts.encode(m.writes,w.uint32(50).fork(),q+1).ldelim()
  if(m.received_bytes!=null&&Object.hasOwnProperty.call(m,"received_bytes"))
  w.uint32(57).double(m.received_bytes)
  if(m.sent_bytes!=null&&Object.hasOwnProperty.call(m,"sent_bytes"))
  w.uint32(65).double(m.sent_bytes)
  if(m.connections!=null&&Object.hasOwnProperty.call(m,"connections"))
  w.uint32(72).uint32(m.connections)
  if(m.watches!=null&&Object.hasOwnProperty.call(m,"watches"))
  w.uint32(80).uint32(m.watches)
  if(m.events!=null&&Object.hasOwnProperty.call(m,"events"))
  w.uint32(89).double(m.events)
  if(m.event_loop_delay_seconds!=null&&Object.hasOwnProperty.call(m,"event_loop_delay_seconds"))
  w.uint32(97).double(m.event_loop_delay_seconds)
  if(m.keys!=null&&m.keys.length){
  for(var i=0;i<m.keys.length;++i)
  holdfast_v1_FrequentKey.encode(m.keys[i],w.uint32(106).fork(),q+1).ldelim()
  }
  if(m.prefixes!=null&&m.prefixes.length){
  for(var i=0;i<m.prefixes.length;++i)
  holdfast_v1_FrequentKey.encode(m.prefixes[i],w.uint32(114).fork(),q+1).ldelim()
  }
  return w
},
  decode: function DescribeLoadReply$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  case 2: {
  m.role=r.string()
  break
  }
  case 3: {
  m.uptime_seconds=r.double()
  break
  }
  case 4: {
  m.cpu_seconds=r.double()
  break
  }
  case 5: {
  m.reads=holdfast_v1_OperationCounts.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 6: {
  m.writes=holdfast_v1_OperationCounts.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 7: {
  m.received_bytes=r.double()
  break
  }
  case 8: {
  m.sent_bytes=r.double()
  break
  }
  case 9: {
  m.connections=r.uint32()
  break
  }
  case 10: {
  m.watches=r.uint32()
  break
  }
  case 11: {
  m.events=r.double()
  break
  }
  case 12: {
  m.event_loop_delay_seconds=r.double()
  break
  }
  case 13: {
  if(!(m.keys&&m.keys.length))
  m.keys=[]
  m.keys.push(holdfast_v1_FrequentKey.decode(r,r.uint32(),undefined,n+1))
  break
  }
  case 14: {
  if(!(m.prefixes&&m.prefixes.length))
  m.prefixes=[]
  m.prefixes.push(holdfast_v1_FrequentKey.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function DescribeLoadReply$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.keys=[]
  d.prefixes=[]
  }
  if(o.defaults){
  d.name=""
  d.role=""
  d.uptime_seconds=0
  d.cpu_seconds=0
  d.reads=null
  d.writes=null
  d.received_bytes=0
  d.sent_bytes=0
  d.connections=0
  d.watches=0
  d.events=0
  d.event_loop_delay_seconds=0
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.role!=null&&Object.hasOwnProperty.call(m,"role")){
  d.role=m.role
  }
  if(m.uptime_seconds!=null&&Object.hasOwnProperty.call(m,"uptime_seconds")){
  d.uptime_seconds=o.json&&!isFinite(m.uptime_seconds)?String(m.uptime_seconds):m.uptime_seconds
  }
  if(m.cpu_seconds!=null&&Object.hasOwnProperty.call(m,"cpu_seconds")){
  d.cpu_seconds=o.json&&!isFinite(m.cpu_seconds)?String(m.cpu_seconds):m.cpu_seconds
  }
  if(m.reads!=null&&Object.hasOwnProperty.call(m,"reads")){
  d.reads=holdfast_v1_OperationCounts.toObject(m.reads,o,q+1)
  }
  if(m.writes!=null&&Object.hasOwnProperty.call(m,"writes")){
  d.writes=holdfast_v1_OperationCounts.toObject(m.writes,o,q+1)
  }
  if(m.received_bytes!=null&&Object.hasOwnProperty.call(m,"received_bytes")){
  d.received_bytes=o.json&&!isFinite(m.received_bytes)?String(m.received_bytes):m.received_bytes
  }
  if(m.sent_bytes!=null&&Object.hasOwnProperty.call(m,"sent_bytes")){
  d.sent_bytes=o.json&&!isFinite(m.sent_bytes)?String(m.sent_bytes):m.sent_bytes
  }
  if(m.connections!=null&&Object.hasOwnProperty.call(m,"connections")){
  d.connections=m.connections
  }
  if(m.watches!=null&&Object.hasOwnProperty.call(m,"watches")){
  d.watches=m.watches
  }
  if(m.events!=null&&Object.hasOwnProperty.call(m,"events")){
  d.events=o.json&&!isFinite(m.events)?String(m.events):m.events
  }
  if(m.event_loop_delay_seconds!=null&&Object.hasOwnProperty.call(m,"event_loop_delay_seconds")){
  d.event_loop_delay_seconds=o.json&&!isFinite(m.event_loop_delay_seconds)?String(m.event_loop_delay_seconds):m.event_loop_delay_seconds
  }
  if(m.keys&&m.keys.length){
  d.keys=[]
  for(var j=0;j<m.keys.length;++j){
  d.keys[j]=holdfast_v1_FrequentKey.toObject(m.keys[j],o,q+1)
  }
  }
  if(m.prefixes&&m.prefixes.length){
  d.prefixes=[]
  for(var j=0;j<m.prefixes.length;++j){
  d.prefixes[j]=holdfast_v1_FrequentKey.toObject(m.prefixes[j],o,q+1)
  }
  }
  return d
},
};
const holdfast_v1_OperationCounts = {
  ctor: function OperationCounts(p){
  this.durations=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function OperationCounts$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.failed!=null&&Object.hasOwnProperty.call(m,"failed"))
  w.uint32(9).double(m.failed)
  if(m.durations!=null&&m.durations.length){
  w.uint32(18).fork()
  for(var i=0;i<m.durations.length;++i)
  w.double(m.durations[i])
  w.ldelim()
  }
  return w
},
  decode: function OperationCounts$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.failed=r.double()
  break
  }
  case 2: {
  if(!(m.durations&&m.durations.length))
  m.durations=[]
  if((t&7)===2){
  var c2=r.uint32()+r.pos
  if(c2>r.len)
  throw RangeError("index out of range")
  r.len=c2
  while(r.pos<c2)
  m.durations.push(r.double())
  if(r.pos!==c2)
  throw RangeError("index out of range")
  r.len=c
  }else
  m.durations.push(r.double())
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function OperationCounts$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.durations=[]
  }
  if(o.defaults){
  d.failed=0
  }
  if(m.failed!=null&&Object.hasOwnProperty.call(m,"failed")){
  d.failed=o.json&&!isFinite(m.failed)?String(m.failed):m.failed
  }
  if(m.durations&&m.durations.length){
  d.durations=[]
  for(var j=0;j<m.durations.length;++j){
  d.durations[j]=o.json&&!isFinite(m.durations[j])?String(m.durations[j]):m.durations[j]
  }
  }
  return d
},
};
const holdfast_v1_FrequentKey = {
  ctor: function FrequentKey(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function FrequentKey$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key"))
  w.uint32(10).bytes(m.key)
  if(m.reads_per_second!=null&&Object.hasOwnProperty.call(m,"reads_per_second"))
  w.uint32(17).double(m.reads_per_second)
  if(m.writes_per_second!=null&&Object.hasOwnProperty.call(m,"writes_per_second"))
  w.uint32(25).double(m.writes_per_second)
  return w
},
  decode: function FrequentKey$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.key=r.bytes()
  break
  }
  case 2: {
  m.reads_per_second=r.double()
  break
  }
  case 3: {
  m.writes_per_second=r.double()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function FrequentKey$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(o.bytes===String)d.key=""
  else{
  d.key=[]
  if(o.bytes!==Array)d.key=util.newBuffer(d.key)
  }
  d.reads_per_second=0
  d.writes_per_second=0
  }
  if(m.key!=null&&Object.hasOwnProperty.call(m,"key")){
  d.key=o.bytes===String?util.base64.encode(m.key,0,m.key.length):o.bytes===Array?Array.prototype.slice.call(m.key):m.key
  }
  if(m.reads_per_second!=null&&Object.hasOwnProperty.call(m,"reads_per_second")){
  d.reads_per_second=o.json&&!isFinite(m.reads_per_second)?String(m.reads_per_second):m.reads_per_second
  }
  if(m.writes_per_second!=null&&Object.hasOwnProperty.call(m,"writes_per_second")){
  d.writes_per_second=o.json&&!isFinite(m.writes_per_second)?String(m.writes_per_second):m.writes_per_second
  }
  return d
},
};
const holdfast_v1_ExplainHealingRequest = {
  ctor: function ExplainHealingRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function ExplainHealingRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function ExplainHealingRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const holdfast_v1_ExplainHealingReply = {
  ctor: function ExplainHealingReply(p){
  this.decisions=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function ExplainHealingReply$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.decisions!=null&&m.decisions.length){
  for(var i=0;i<m.decisions.length;++i)
  w.uint32(10).string(m.decisions[i])
  }
  return w
},
  decode: function ExplainHealingReply$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  if(!(m.decisions&&m.decisions.length))
  m.decisions=[]
  m.decisions.push(r.string())
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function ExplainHealingReply$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.decisions=[]
  }
  if(m.decisions&&m.decisions.length){
  d.decisions=[]
  for(var j=0;j<m.decisions.length;++j){
  d.decisions[j]=m.decisions[j]
  }
  }
  return d
},
};
const holdfast_v1_MoveLeaderRequest = {
  ctor: function MoveLeaderRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function MoveLeaderRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.target_id!=null&&Object.hasOwnProperty.call(m,"target_id"))
  w.uint32(8).uint64(m.target_id)
  return w
},
  decode: function MoveLeaderRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.target_id=r.uint64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function MoveLeaderRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.target_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.target_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.target_id!=null&&Object.hasOwnProperty.call(m,"target_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.target_id=typeof m.target_id==="number"?BigInt(m.target_id):util.Long.fromBits(m.target_id.low>>>0,m.target_id.high>>>0,true).toBigInt()
  else if(typeof m.target_id==="number")
  d.target_id=o.longs===String?String(m.target_id):m.target_id
  else
  d.target_id=o.longs===String?util.Long.prototype.toString.call(m.target_id):o.longs===Number?new util.LongBits(m.target_id.low>>>0,m.target_id.high>>>0).toNumber(true):m.target_id
  }
  return d
},
};
const holdfast_v1_MoveLeaderReply = {
  ctor: function MoveLeaderReply(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function MoveLeaderReply$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.leader_id!=null&&Object.hasOwnProperty.call(m,"leader_id"))
  w.uint32(8).uint64(m.leader_id)
  return w
},
  decode: function MoveLeaderReply$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.leader_id=r.uint64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function MoveLeaderReply$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.leader_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.leader_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.leader_id!=null&&Object.hasOwnProperty.call(m,"leader_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.leader_id=typeof m.leader_id==="number"?BigInt(m.leader_id):util.Long.fromBits(m.leader_id.low>>>0,m.leader_id.high>>>0,true).toBigInt()
  else if(typeof m.leader_id==="number")
  d.leader_id=o.longs===String?String(m.leader_id):m.leader_id
  else
  d.leader_id=o.longs===String?util.Long.prototype.toString.call(m.leader_id):o.longs===Number?new util.LongBits(m.leader_id.low>>>0,m.leader_id.high>>>0).toNumber(true):m.leader_id
  }
  return d
},
};
const holdfast_v1_StopNodeRequest = {
  ctor: function StopNodeRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function StopNodeRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.force!=null&&Object.hasOwnProperty.call(m,"force"))
  w.uint32(8).bool(m.force)
  return w
},
  decode: function StopNodeRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.force=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function StopNodeRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.force=false
  }
  if(m.force!=null&&Object.hasOwnProperty.call(m,"force")){
  d.force=m.force
  }
  return d
},
};
const holdfast_v1_StopNodeReply = {
  ctor: function StopNodeReply(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function StopNodeReply$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function StopNodeReply$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const holdfast_v1_GetClusterFileRequest = {
  ctor: function GetClusterFileRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function GetClusterFileRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function GetClusterFileRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const holdfast_v1_GetClusterFileReply = {
  ctor: function GetClusterFileReply(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function GetClusterFileReply$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.text!=null&&Object.hasOwnProperty.call(m,"text"))
  w.uint32(10).string(m.text)
  return w
},
  decode: function GetClusterFileReply$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.text=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function GetClusterFileReply$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.text=""
  }
  if(m.text!=null&&Object.hasOwnProperty.call(m,"text")){
  d.text=m.text
  }
  return d
},
};
const holdfast_v1_KeyspaceSettings = {
  ctor: function KeyspaceSettings(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function KeyspaceSettings$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.quota_bytes!=null&&Object.hasOwnProperty.call(m,"quota_bytes"))
  w.uint32(8).uint64(m.quota_bytes)
  if(m.leader_zone!=null&&Object.hasOwnProperty.call(m,"leader_zone"))
  w.uint32(18).string(m.leader_zone)
  if(m.requests_per_second!=null&&Object.hasOwnProperty.call(m,"requests_per_second"))
  w.uint32(24).uint64(m.requests_per_second)
  if(m.users!=null&&Object.hasOwnProperty.call(m,"users"))
  holdfast_v1_BoundUsers.encode(m.users,w.uint32(34).fork(),q+1).ldelim()
  return w
},
  decode: function KeyspaceSettings$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.quota_bytes=r.uint64()
  break
  }
  case 2: {
  m.leader_zone=r.string()
  break
  }
  case 3: {
  m.requests_per_second=r.uint64()
  break
  }
  case 4: {
  m.users=holdfast_v1_BoundUsers.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function KeyspaceSettings$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.users=null
  }
  if(m.quota_bytes!=null&&Object.hasOwnProperty.call(m,"quota_bytes")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.quota_bytes=typeof m.quota_bytes==="number"?BigInt(m.quota_bytes):util.Long.fromBits(m.quota_bytes.low>>>0,m.quota_bytes.high>>>0,true).toBigInt()
  else if(typeof m.quota_bytes==="number")
  d.quota_bytes=o.longs===String?String(m.quota_bytes):m.quota_bytes
  else
  d.quota_bytes=o.longs===String?util.Long.prototype.toString.call(m.quota_bytes):o.longs===Number?new util.LongBits(m.quota_bytes.low>>>0,m.quota_bytes.high>>>0).toNumber(true):m.quota_bytes
  if(o.oneofs)
  d._quota_bytes="quota_bytes"
  }
  if(m.leader_zone!=null&&Object.hasOwnProperty.call(m,"leader_zone")){
  d.leader_zone=m.leader_zone
  if(o.oneofs)
  d._leader_zone="leader_zone"
  }
  if(m.requests_per_second!=null&&Object.hasOwnProperty.call(m,"requests_per_second")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.requests_per_second=typeof m.requests_per_second==="number"?BigInt(m.requests_per_second):util.Long.fromBits(m.requests_per_second.low>>>0,m.requests_per_second.high>>>0,true).toBigInt()
  else if(typeof m.requests_per_second==="number")
  d.requests_per_second=o.longs===String?String(m.requests_per_second):m.requests_per_second
  else
  d.requests_per_second=o.longs===String?util.Long.prototype.toString.call(m.requests_per_second):o.longs===Number?new util.LongBits(m.requests_per_second.low>>>0,m.requests_per_second.high>>>0).toNumber(true):m.requests_per_second
  if(o.oneofs)
  d._requests_per_second="requests_per_second"
  }
  if(m.users!=null&&Object.hasOwnProperty.call(m,"users")){
  d.users=holdfast_v1_BoundUsers.toObject(m.users,o,q+1)
  }
  return d
},
};
const holdfast_v1_BoundUsers = {
  ctor: function BoundUsers(p){
  this.names=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function BoundUsers$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.names!=null&&m.names.length){
  for(var i=0;i<m.names.length;++i)
  w.uint32(10).string(m.names[i])
  }
  return w
},
  decode: function BoundUsers$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  if(!(m.names&&m.names.length))
  m.names=[]
  m.names.push(r.string())
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function BoundUsers$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.names=[]
  }
  if(m.names&&m.names.length){
  d.names=[]
  for(var j=0;j<m.names.length;++j){
  d.names[j]=m.names[j]
  }
  }
  return d
},
};
const holdfast_v1_KeyspaceDescription = {
  ctor: function KeyspaceDescription(p){
  this.alarms=[]
  this.nodes=[]
  this.members=[]
  this.standbys=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function KeyspaceDescription$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  if(m.id!=null&&Object.hasOwnProperty.call(m,"id"))
  w.uint32(16).uint64(m.id)
  if(m.replicas!=null&&Object.hasOwnProperty.call(m,"replicas"))
  w.uint32(24).uint32(m.replicas)
  if(m.settings!=null&&Object.hasOwnProperty.call(m,"settings"))
  holdfast_v1_KeyspaceSettings.encode(m.settings,w.uint32(34).fork(),q+1).ldelim()
  if(m.health!=null&&Object.hasOwnProperty.call(m,"health"))
  w.uint32(42).string(m.health)
  if(m.leader!=null&&Object.hasOwnProperty.call(m,"leader"))
  w.uint32(50).string(m.leader)
  if(m.revision!=null&&Object.hasOwnProperty.call(m,"revision"))
  w.uint32(56).uint64(m.revision)
  if(m.state_bytes!=null&&Object.hasOwnProperty.call(m,"state_bytes"))
  w.uint32(64).uint64(m.state_bytes)
  if(m.alarms!=null&&m.alarms.length){
  for(var i=0;i<m.alarms.length;++i)
  w.uint32(74).string(m.alarms[i])
  }
  if(m.nodes!=null&&m.nodes.length){
  for(var i=0;i<m.nodes.length;++i)
  w.uint32(82).string(m.nodes[i])
  }
  if(m.members!=null&&m.members.length){
  for(var i=0;i<m.members.length;++i)
  holdfast_v1_KeyspaceMember.encode(m.members[i],w.uint32(90).fork(),q+1).ldelim()
  }
  if(m.standbys!=null&&m.standbys.length){
  for(var i=0;i<m.standbys.length;++i)
  w.uint32(162).string(m.standbys[i])
  }
  if(m.quorum!=null&&Object.hasOwnProperty.call(m,"quorum"))
  w.uint32(240).uint32(m.quorum)
  return w
},
  decode: function KeyspaceDescription$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  case 2: {
  m.id=r.uint64()
  break
  }
  case 3: {
  m.replicas=r.uint32()
  break
  }
  case 4: {
  m.settings=holdfast_v1_KeyspaceSettings.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 5: {
  m.health=r.string()
  break
  }
  case 6: {
  m.leader=r.string()
  break
  }
  case 7: {
  m.revision=r.uint64()
  break
  }
  case 8: {
  m.state_bytes=r.uint64()
  break
  }
  case 9: {
  if(!(m.alarms&&m.alarms.length))
  m.alarms=[]
  m.alarms.push(r.string())
  break
  }
  case 10: {
  if(!(m.nodes&&m.nodes.length))
  m.nodes=[]
  m.nodes.push(r.string())
  break
  }
  case 11: {
  if(!(m.members&&m.members.length))
  m.members=[]
  m.members.push(holdfast_v1_KeyspaceMember.decode(r,r.uint32(),undefined,n+1))
  break
  }
  case 20: {
  if(!(m.standbys&&m.standbys.length))
  m.standbys=[]
  m.standbys.push(r.string())
  break
  }
  case 30: {
  m.quorum=r.uint32()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function KeyspaceDescription$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.alarms=[]
  d.nodes=[]
  d.members=[]
  d.standbys=[]
  }
  if(o.defaults){
  d.name=""
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.replicas=0
  d.settings=null
  d.health=""
  d.leader=""
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.state_bytes=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.state_bytes=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.quorum=0
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.id!=null&&Object.hasOwnProperty.call(m,"id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.id=typeof m.id==="number"?BigInt(m.id):util.Long.fromBits(m.id.low>>>0,m.id.high>>>0,true).toBigInt()
  else if(typeof m.id==="number")
  d.id=o.longs===String?String(m.id):m.id
  else
  d.id=o.longs===String?util.Long.prototype.toString.call(m.id):o.longs===Number?new util.LongBits(m.id.low>>>0,m.id.high>>>0).toNumber(true):m.id
  }
  if(m.replicas!=null&&Object.hasOwnProperty.call(m,"replicas")){
  d.replicas=m.replicas
  }
  if(m.settings!=null&&Object.hasOwnProperty.call(m,"settings")){
  d.settings=holdfast_v1_KeyspaceSettings.toObject(m.settings,o,q+1)
  }
  if(m.health!=null&&Object.hasOwnProperty.call(m,"health")){
  d.health=m.health
  }
  if(m.leader!=null&&Object.hasOwnProperty.call(m,"leader")){
  d.leader=m.leader
  }
  if(m.revision!=null&&Object.hasOwnProperty.call(m,"revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.revision=typeof m.revision==="number"?BigInt(m.revision):util.Long.fromBits(m.revision.low>>>0,m.revision.high>>>0,true).toBigInt()
  else if(typeof m.revision==="number")
  d.revision=o.longs===String?String(m.revision):m.revision
  else
  d.revision=o.longs===String?util.Long.prototype.toString.call(m.revision):o.longs===Number?new util.LongBits(m.revision.low>>>0,m.revision.high>>>0).toNumber(true):m.revision
  }
  if(m.state_bytes!=null&&Object.hasOwnProperty.call(m,"state_bytes")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.state_bytes=typeof m.state_bytes==="number"?BigInt(m.state_bytes):util.Long.fromBits(m.state_bytes.low>>>0,m.state_bytes.high>>>0,true).toBigInt()
  else if(typeof m.state_bytes==="number")
  d.state_bytes=o.longs===String?String(m.state_bytes):m.state_bytes
  else
  d.state_bytes=o.longs===String?util.Long.prototype.toString.call(m.state_bytes):o.longs===Number?new util.LongBits(m.state_bytes.low>>>0,m.state_bytes.high>>>0).toNumber(true):m.state_bytes
  }
  if(m.alarms&&m.alarms.length){
  d.alarms=[]
  for(var j=0;j<m.alarms.length;++j){
  d.alarms[j]=m.alarms[j]
  }
  }
  if(m.nodes&&m.nodes.length){
  d.nodes=[]
  for(var j=0;j<m.nodes.length;++j){
  d.nodes[j]=m.nodes[j]
  }
  }
  if(m.members&&m.members.length){
  d.members=[]
  for(var j=0;j<m.members.length;++j){
  d.members[j]=holdfast_v1_KeyspaceMember.toObject(m.members[j],o,q+1)
  }
  }
  if(m.standbys&&m.standbys.length){
  d.standbys=[]
  for(var j=0;j<m.standbys.length;++j){
  d.standbys[j]=m.standbys[j]
  }
  }
  if(m.quorum!=null&&Object.hasOwnProperty.call(m,"quorum")){
  d.quorum=m.quorum
  }
  return d
},
};
const holdfast_v1_KeyspaceMember = {
  ctor: function KeyspaceMember(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function KeyspaceMember$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.node!=null&&Object.hasOwnProperty.call(m,"node"))
  w.uint32(10).string(m.node)
  if(m.zone!=null&&Object.hasOwnProperty.call(m,"zone"))
  w.uint32(18).string(m.zone)
  if(m.role!=null&&Object.hasOwnProperty.call(m,"role"))
  w.uint32(26).string(m.role)
  if(m.problem!=null&&Object.hasOwnProperty.call(m,"problem"))
  w.uint32(34).string(m.problem)
  if(m.behind!=null&&Object.hasOwnProperty.call(m,"behind"))
  w.uint32(240).bool(m.behind)
  return w
},
  decode: function KeyspaceMember$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.node=r.string()
  break
  }
  case 2: {
  m.zone=r.string()
  break
  }
  case 3: {
  m.role=r.string()
  break
  }
  case 4: {
  m.problem=r.string()
  break
  }
  case 30: {
  m.behind=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function KeyspaceMember$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.node=""
  d.zone=""
  d.role=""
  d.problem=""
  d.behind=false
  }
  if(m.node!=null&&Object.hasOwnProperty.call(m,"node")){
  d.node=m.node
  }
  if(m.zone!=null&&Object.hasOwnProperty.call(m,"zone")){
  d.zone=m.zone
  }
  if(m.role!=null&&Object.hasOwnProperty.call(m,"role")){
  d.role=m.role
  }
  if(m.problem!=null&&Object.hasOwnProperty.call(m,"problem")){
  d.problem=m.problem
  }
  if(m.behind!=null&&Object.hasOwnProperty.call(m,"behind")){
  d.behind=m.behind
  }
  return d
},
};
const holdfast_v1_CreateKeyspaceRequest = {
  ctor: function CreateKeyspaceRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function CreateKeyspaceRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  if(m.replicas!=null&&Object.hasOwnProperty.call(m,"replicas"))
  w.uint32(16).uint64(m.replicas)
  if(m.settings!=null&&Object.hasOwnProperty.call(m,"settings"))
  holdfast_v1_KeyspaceSettings.encode(m.settings,w.uint32(26).fork(),q+1).ldelim()
  return w
},
  decode: function CreateKeyspaceRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  case 2: {
  m.replicas=r.uint64()
  break
  }
  case 3: {
  m.settings=holdfast_v1_KeyspaceSettings.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function CreateKeyspaceRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  d.settings=null
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.replicas!=null&&Object.hasOwnProperty.call(m,"replicas")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.replicas=typeof m.replicas==="number"?BigInt(m.replicas):util.Long.fromBits(m.replicas.low>>>0,m.replicas.high>>>0,true).toBigInt()
  else if(typeof m.replicas==="number")
  d.replicas=o.longs===String?String(m.replicas):m.replicas
  else
  d.replicas=o.longs===String?util.Long.prototype.toString.call(m.replicas):o.longs===Number?new util.LongBits(m.replicas.low>>>0,m.replicas.high>>>0).toNumber(true):m.replicas
  if(o.oneofs)
  d._replicas="replicas"
  }
  if(m.settings!=null&&Object.hasOwnProperty.call(m,"settings")){
  d.settings=holdfast_v1_KeyspaceSettings.toObject(m.settings,o,q+1)
  }
  return d
},
};
const holdfast_v1_RestoreKeyspaceRequest = {
  ctor: function RestoreKeyspaceRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function RestoreKeyspaceRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.start!=null&&Object.hasOwnProperty.call(m,"start"))
  holdfast_v1_RestoreStart.encode(m.start,w.uint32(10).fork(),q+1).ldelim()
  if(m.blob!=null&&Object.hasOwnProperty.call(m,"blob"))
  w.uint32(18).bytes(m.blob)
  return w
},
  decode: function RestoreKeyspaceRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.start=holdfast_v1_RestoreStart.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.blob=r.bytes()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function RestoreKeyspaceRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.start=null
  if(o.bytes===String)d.blob=""
  else{
  d.blob=[]
  if(o.bytes!==Array)d.blob=util.newBuffer(d.blob)
  }
  }
  if(m.start!=null&&Object.hasOwnProperty.call(m,"start")){
  d.start=holdfast_v1_RestoreStart.toObject(m.start,o,q+1)
  }
  if(m.blob!=null&&Object.hasOwnProperty.call(m,"blob")){
  d.blob=o.bytes===String?util.base64.encode(m.blob,0,m.blob.length):o.bytes===Array?Array.prototype.slice.call(m.blob):m.blob
  }
  return d
},
};
const holdfast_v1_RestoreStart = {
  ctor: function RestoreStart(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function RestoreStart$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.keyspace!=null&&Object.hasOwnProperty.call(m,"keyspace"))
  holdfast_v1_CreateKeyspaceRequest.encode(m.keyspace,w.uint32(10).fork(),q+1).ldelim()
  if(m.bump_revision!=null&&Object.hasOwnProperty.call(m,"bump_revision"))
  w.uint32(16).uint64(m.bump_revision)
  if(m.highest_revision!=null&&Object.hasOwnProperty.call(m,"highest_revision"))
  w.uint32(24).uint64(m.highest_revision)
  if(m.history!=null&&Object.hasOwnProperty.call(m,"history"))
  w.uint32(34).string(m.history)
  if(m.replace!=null&&Object.hasOwnProperty.call(m,"replace"))
  w.uint32(40).bool(m.replace)
  return w
},
  decode: function RestoreStart$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.keyspace=holdfast_v1_CreateKeyspaceRequest.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.bump_revision=r.uint64()
  break
  }
  case 3: {
  m.highest_revision=r.uint64()
  break
  }
  case 4: {
  m.history=r.string()
  break
  }
  case 5: {
  m.replace=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function RestoreStart$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.keyspace=null
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.highest_revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.highest_revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.history=""
  d.replace=false
  }
  if(m.keyspace!=null&&Object.hasOwnProperty.call(m,"keyspace")){
  d.keyspace=holdfast_v1_CreateKeyspaceRequest.toObject(m.keyspace,o,q+1)
  }
  if(m.bump_revision!=null&&Object.hasOwnProperty.call(m,"bump_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.bump_revision=typeof m.bump_revision==="number"?BigInt(m.bump_revision):util.Long.fromBits(m.bump_revision.low>>>0,m.bump_revision.high>>>0,true).toBigInt()
  else if(typeof m.bump_revision==="number")
  d.bump_revision=o.longs===String?String(m.bump_revision):m.bump_revision
  else
  d.bump_revision=o.longs===String?util.Long.prototype.toString.call(m.bump_revision):o.longs===Number?new util.LongBits(m.bump_revision.low>>>0,m.bump_revision.high>>>0).toNumber(true):m.bump_revision
  if(o.oneofs)
  d._bump_revision="bump_revision"
  }
  if(m.highest_revision!=null&&Object.hasOwnProperty.call(m,"highest_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.highest_revision=typeof m.highest_revision==="number"?BigInt(m.highest_revision):util.Long.fromBits(m.highest_revision.low>>>0,m.highest_revision.high>>>0,true).toBigInt()
  else if(typeof m.highest_revision==="number")
  d.highest_revision=o.longs===String?String(m.highest_revision):m.highest_revision
  else
  d.highest_revision=o.longs===String?util.Long.prototype.toString.call(m.highest_revision):o.longs===Number?new util.LongBits(m.highest_revision.low>>>0,m.highest_revision.high>>>0).toNumber(true):m.highest_revision
  }
  if(m.history!=null&&Object.hasOwnProperty.call(m,"history")){
  d.history=m.history
  }
  if(m.replace!=null&&Object.hasOwnProperty.call(m,"replace")){
  d.replace=m.replace
  }
  return d
},
};
const holdfast_v1_RestoreKeyspaceReply = {
  ctor: function RestoreKeyspaceReply(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function RestoreKeyspaceReply$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.revision!=null&&Object.hasOwnProperty.call(m,"revision"))
  w.uint32(8).uint64(m.revision)
  if(m.snapshot_revision!=null&&Object.hasOwnProperty.call(m,"snapshot_revision"))
  w.uint32(16).uint64(m.snapshot_revision)
  if(m.keys!=null&&Object.hasOwnProperty.call(m,"keys"))
  w.uint32(24).uint64(m.keys)
  return w
},
  decode: function RestoreKeyspaceReply$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.revision=r.uint64()
  break
  }
  case 2: {
  m.snapshot_revision=r.uint64()
  break
  }
  case 3: {
  m.keys=r.uint64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function RestoreKeyspaceReply$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.snapshot_revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.snapshot_revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.keys=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.keys=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.revision!=null&&Object.hasOwnProperty.call(m,"revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.revision=typeof m.revision==="number"?BigInt(m.revision):util.Long.fromBits(m.revision.low>>>0,m.revision.high>>>0,true).toBigInt()
  else if(typeof m.revision==="number")
  d.revision=o.longs===String?String(m.revision):m.revision
  else
  d.revision=o.longs===String?util.Long.prototype.toString.call(m.revision):o.longs===Number?new util.LongBits(m.revision.low>>>0,m.revision.high>>>0).toNumber(true):m.revision
  }
  if(m.snapshot_revision!=null&&Object.hasOwnProperty.call(m,"snapshot_revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.snapshot_revision=typeof m.snapshot_revision==="number"?BigInt(m.snapshot_revision):util.Long.fromBits(m.snapshot_revision.low>>>0,m.snapshot_revision.high>>>0,true).toBigInt()
  else if(typeof m.snapshot_revision==="number")
  d.snapshot_revision=o.longs===String?String(m.snapshot_revision):m.snapshot_revision
  else
  d.snapshot_revision=o.longs===String?util.Long.prototype.toString.call(m.snapshot_revision):o.longs===Number?new util.LongBits(m.snapshot_revision.low>>>0,m.snapshot_revision.high>>>0).toNumber(true):m.snapshot_revision
  }
  if(m.keys!=null&&Object.hasOwnProperty.call(m,"keys")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.keys=typeof m.keys==="number"?BigInt(m.keys):util.Long.fromBits(m.keys.low>>>0,m.keys.high>>>0,true).toBigInt()
  else if(typeof m.keys==="number")
  d.keys=o.longs===String?String(m.keys):m.keys
  else
  d.keys=o.longs===String?util.Long.prototype.toString.call(m.keys):o.longs===Number?new util.LongBits(m.keys.low>>>0,m.keys.high>>>0).toNumber(true):m.keys
  }
  return d
},
};
const holdfast_v1_ListKeyspacesRequest = {
  ctor: function ListKeyspacesRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function ListKeyspacesRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function ListKeyspacesRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const holdfast_v1_ListKeyspacesReply = {
  ctor: function ListKeyspacesReply(p){
  this.keyspaces=[]
  this.drained_nodes=[]
  this.absent=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function ListKeyspacesReply$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.keyspaces!=null&&m.keyspaces.length){
  for(var i=0;i<m.keyspaces.length;++i)
  holdfast_v1_KeyspaceDescription.encode(m.keyspaces[i],w.uint32(10).fork(),q+1).ldelim()
  }
  if(m.confirmed!=null&&Object.hasOwnProperty.call(m,"confirmed"))
  w.uint32(16).bool(m.confirmed)
  if(m.cluster_id!=null&&Object.hasOwnProperty.call(m,"cluster_id"))
  w.uint32(24).uint64(m.cluster_id)
  if(m.drained_nodes!=null&&m.drained_nodes.length){
  for(var i=0;i<m.drained_nodes.length;++i)
  w.uint32(34).string(m.drained_nodes[i])
  }
  if(m.absent!=null&&m.absent.length){
  for(var i=0;i<m.absent.length;++i)
  holdfast_v1_AbsentKeyspace.encode(m.absent[i],w.uint32(42).fork(),q+1).ldelim()
  }
  return w
},
  decode: function ListKeyspacesReply$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  if(!(m.keyspaces&&m.keyspaces.length))
  m.keyspaces=[]
  m.keyspaces.push(holdfast_v1_KeyspaceDescription.decode(r,r.uint32(),undefined,n+1))
  break
  }
  case 2: {
  m.confirmed=r.bool()
  break
  }
  case 3: {
  m.cluster_id=r.uint64()
  break
  }
  case 4: {
  if(!(m.drained_nodes&&m.drained_nodes.length))
  m.drained_nodes=[]
  m.drained_nodes.push(r.string())
  break
  }
  case 5: {
  if(!(m.absent&&m.absent.length))
  m.absent=[]
  m.absent.push(holdfast_v1_AbsentKeyspace.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function ListKeyspacesReply$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.keyspaces=[]
  d.drained_nodes=[]
  d.absent=[]
  }
  if(o.defaults){
  d.confirmed=false
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.cluster_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.cluster_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.keyspaces&&m.keyspaces.length){
  d.keyspaces=[]
  for(var j=0;j<m.keyspaces.length;++j){
  d.keyspaces[j]=holdfast_v1_KeyspaceDescription.toObject(m.keyspaces[j],o,q+1)
  }
  }
  if(m.confirmed!=null&&Object.hasOwnProperty.call(m,"confirmed")){
  d.confirmed=m.confirmed
  }
  if(m.cluster_id!=null&&Object.hasOwnProperty.call(m,"cluster_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.cluster_id=typeof m.cluster_id==="number"?BigInt(m.cluster_id):util.Long.fromBits(m.cluster_id.low>>>0,m.cluster_id.high>>>0,true).toBigInt()
  else if(typeof m.cluster_id==="number")
  d.cluster_id=o.longs===String?String(m.cluster_id):m.cluster_id
  else
  d.cluster_id=o.longs===String?util.Long.prototype.toString.call(m.cluster_id):o.longs===Number?new util.LongBits(m.cluster_id.low>>>0,m.cluster_id.high>>>0).toNumber(true):m.cluster_id
  }
  if(m.drained_nodes&&m.drained_nodes.length){
  d.drained_nodes=[]
  for(var j=0;j<m.drained_nodes.length;++j){
  d.drained_nodes[j]=m.drained_nodes[j]
  }
  }
  if(m.absent&&m.absent.length){
  d.absent=[]
  for(var j=0;j<m.absent.length;++j){
  d.absent[j]=holdfast_v1_AbsentKeyspace.toObject(m.absent[j],o,q+1)
  }
  }
  return d
},
};
const holdfast_v1_AbsentKeyspace = {
  ctor: function AbsentKeyspace(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function AbsentKeyspace$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  if(m.replicas!=null&&Object.hasOwnProperty.call(m,"replicas"))
  w.uint32(16).uint32(m.replicas)
  if(m.settings!=null&&Object.hasOwnProperty.call(m,"settings"))
  holdfast_v1_KeyspaceSettings.encode(m.settings,w.uint32(26).fork(),q+1).ldelim()
  if(m.reason!=null&&Object.hasOwnProperty.call(m,"reason"))
  w.uint32(34).string(m.reason)
  return w
},
  decode: function AbsentKeyspace$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  case 2: {
  m.replicas=r.uint32()
  break
  }
  case 3: {
  m.settings=holdfast_v1_KeyspaceSettings.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 4: {
  m.reason=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function AbsentKeyspace$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  d.replicas=0
  d.settings=null
  d.reason=""
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.replicas!=null&&Object.hasOwnProperty.call(m,"replicas")){
  d.replicas=m.replicas
  }
  if(m.settings!=null&&Object.hasOwnProperty.call(m,"settings")){
  d.settings=holdfast_v1_KeyspaceSettings.toObject(m.settings,o,q+1)
  }
  if(m.reason!=null&&Object.hasOwnProperty.call(m,"reason")){
  d.reason=m.reason
  }
  return d
},
};
const holdfast_v1_DescribeKeyspaceRequest = {
  ctor: function DescribeKeyspaceRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DescribeKeyspaceRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  return w
},
  decode: function DescribeKeyspaceRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function DescribeKeyspaceRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  return d
},
};
const holdfast_v1_UpdateKeyspaceRequest = {
  ctor: function UpdateKeyspaceRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function UpdateKeyspaceRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  if(m.settings!=null&&Object.hasOwnProperty.call(m,"settings"))
  holdfast_v1_KeyspaceSettings.encode(m.settings,w.uint32(18).fork(),q+1).ldelim()
  return w
},
  decode: function UpdateKeyspaceRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  case 2: {
  m.settings=holdfast_v1_KeyspaceSettings.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function UpdateKeyspaceRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  d.settings=null
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.settings!=null&&Object.hasOwnProperty.call(m,"settings")){
  d.settings=holdfast_v1_KeyspaceSettings.toObject(m.settings,o,q+1)
  }
  return d
},
};
const holdfast_v1_DropKeyspaceRequest = {
  ctor: function DropKeyspaceRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DropKeyspaceRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  return w
},
  decode: function DropKeyspaceRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function DropKeyspaceRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  return d
},
};
const holdfast_v1_DropKeyspaceReply = {
  ctor: function DropKeyspaceReply(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DropKeyspaceReply$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function DropKeyspaceReply$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const holdfast_v1_DrainNodeRequest = {
  ctor: function DrainNodeRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DrainNodeRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  if(m.undo!=null&&Object.hasOwnProperty.call(m,"undo"))
  w.uint32(16).bool(m.undo)
  return w
},
  decode: function DrainNodeRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  case 2: {
  m.undo=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function DrainNodeRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  d.undo=false
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.undo!=null&&Object.hasOwnProperty.call(m,"undo")){
  d.undo=m.undo
  }
  return d
},
};
const holdfast_v1_DrainNodeReply = {
  ctor: function DrainNodeReply(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function DrainNodeReply$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function DrainNodeReply$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const holdfast_v1_RecoverRequest = {
  ctor: function RecoverRequest(p){
  this.lost=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function RecoverRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.lost!=null&&m.lost.length){
  for(var i=0;i<m.lost.length;++i)
  w.uint32(10).string(m.lost[i])
  }
  if(m.plan_id!=null&&Object.hasOwnProperty.call(m,"plan_id"))
  w.uint32(18).string(m.plan_id)
  return w
},
  decode: function RecoverRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  if(!(m.lost&&m.lost.length))
  m.lost=[]
  m.lost.push(r.string())
  break
  }
  case 2: {
  m.plan_id=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function RecoverRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.lost=[]
  }
  if(o.defaults){
  d.plan_id=""
  }
  if(m.lost&&m.lost.length){
  d.lost=[]
  for(var j=0;j<m.lost.length;++j){
  d.lost[j]=m.lost[j]
  }
  }
  if(m.plan_id!=null&&Object.hasOwnProperty.call(m,"plan_id")){
  d.plan_id=m.plan_id
  }
  return d
},
};
const holdfast_v1_RecoveryPlan = {
  ctor: function RecoveryPlan(p){
  this.survivors=[]
  this.keyspaces=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function RecoveryPlan$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.id!=null&&Object.hasOwnProperty.call(m,"id"))
  w.uint32(10).string(m.id)
  if(m.survivors!=null&&m.survivors.length){
  for(var i=0;i<m.survivors.length;++i)
  w.uint32(18).string(m.survivors[i])
  }
  if(m.complete!=null&&Object.hasOwnProperty.call(m,"complete"))
  w.uint32(24).bool(m.complete)
  if(m.keyspaces!=null&&m.keyspaces.length){
  for(var i=0;i<m.keyspaces.length;++i)
  holdfast_v1_KeyspaceRecovery.encode(m.keyspaces[i],w.uint32(34).fork(),q+1).ldelim()
  }
  return w
},
  decode: function RecoveryPlan$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.id=r.string()
  break
  }
  case 2: {
  if(!(m.survivors&&m.survivors.length))
  m.survivors=[]
  m.survivors.push(r.string())
  break
  }
  case 3: {
  m.complete=r.bool()
  break
  }
  case 4: {
  if(!(m.keyspaces&&m.keyspaces.length))
  m.keyspaces=[]
  m.keyspaces.push(holdfast_v1_KeyspaceRecovery.decode(r,r.uint32(),undefined,n+1))
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function RecoveryPlan$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.survivors=[]
  d.keyspaces=[]
  }
  if(o.defaults){
  d.id=""
  d.complete=false
  }
  if(m.id!=null&&Object.hasOwnProperty.call(m,"id")){
  d.id=m.id
  }
  if(m.survivors&&m.survivors.length){
  d.survivors=[]
  for(var j=0;j<m.survivors.length;++j){
  d.survivors[j]=m.survivors[j]
  }
  }
  if(m.complete!=null&&Object.hasOwnProperty.call(m,"complete")){
  d.complete=m.complete
  }
  if(m.keyspaces&&m.keyspaces.length){
  d.keyspaces=[]
  for(var j=0;j<m.keyspaces.length;++j){
  d.keyspaces[j]=holdfast_v1_KeyspaceRecovery.toObject(m.keyspaces[j],o,q+1)
  }
  }
  return d
},
};
const holdfast_v1_KeyspaceRecovery = {
  ctor: function KeyspaceRecovery(p){
  this.problems=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function KeyspaceRecovery$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(10).string(m.name)
  if(m.action!=null&&Object.hasOwnProperty.call(m,"action"))
  w.uint32(18).string(m.action)
  if(m.node!=null&&Object.hasOwnProperty.call(m,"node"))
  w.uint32(26).string(m.node)
  if(m.revision!=null&&Object.hasOwnProperty.call(m,"revision"))
  w.uint32(32).uint64(m.revision)
  if(m.problems!=null&&m.problems.length){
  for(var i=0;i<m.problems.length;++i)
  w.uint32(42).string(m.problems[i])
  }
  return w
},
  decode: function KeyspaceRecovery$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.name=r.string()
  break
  }
  case 2: {
  m.action=r.string()
  break
  }
  case 3: {
  m.node=r.string()
  break
  }
  case 4: {
  m.revision=r.uint64()
  break
  }
  case 5: {
  if(!(m.problems&&m.problems.length))
  m.problems=[]
  m.problems.push(r.string())
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function KeyspaceRecovery$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.problems=[]
  }
  if(o.defaults){
  d.name=""
  d.action=""
  d.node=""
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.revision=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.revision=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.action!=null&&Object.hasOwnProperty.call(m,"action")){
  d.action=m.action
  }
  if(m.node!=null&&Object.hasOwnProperty.call(m,"node")){
  d.node=m.node
  }
  if(m.revision!=null&&Object.hasOwnProperty.call(m,"revision")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.revision=typeof m.revision==="number"?BigInt(m.revision):util.Long.fromBits(m.revision.low>>>0,m.revision.high>>>0,true).toBigInt()
  else if(typeof m.revision==="number")
  d.revision=o.longs===String?String(m.revision):m.revision
  else
  d.revision=o.longs===String?util.Long.prototype.toString.call(m.revision):o.longs===Number?new util.LongBits(m.revision.low>>>0,m.revision.high>>>0).toNumber(true):m.revision
  }
  if(m.problems&&m.problems.length){
  d.problems=[]
  for(var j=0;j<m.problems.length;++j){
  d.problems[j]=m.problems[j]
  }
  }
  return d
},
};
const holdfast_v1_PeerIdentity = {
  ctor: function PeerIdentity(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function PeerIdentity$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name"))
  w.uint32(18).string(m.name)
  if(m.store_id!=null&&Object.hasOwnProperty.call(m,"store_id"))
  w.uint32(26).string(m.store_id)
  if(m.boot_id!=null&&Object.hasOwnProperty.call(m,"boot_id"))
  w.uint32(34).string(m.boot_id)
  if(m.cluster_id!=null&&Object.hasOwnProperty.call(m,"cluster_id"))
  w.uint32(40).uint64(m.cluster_id)
  if(m.member_id!=null&&Object.hasOwnProperty.call(m,"member_id"))
  w.uint32(48).uint64(m.member_id)
  if(m.membership!=null&&Object.hasOwnProperty.call(m,"membership"))
  w.uint32(58).bytes(m.membership)
  if(m.heartbeat_ms!=null&&Object.hasOwnProperty.call(m,"heartbeat_ms"))
  w.uint32(64).uint32(m.heartbeat_ms)
  if(m.election_timeout_ms!=null&&Object.hasOwnProperty.call(m,"election_timeout_ms"))
  w.uint32(72).uint32(m.election_timeout_ms)
  if(m.peer_address!=null&&Object.hasOwnProperty.call(m,"peer_address"))
  w.uint32(82).string(m.peer_address)
  if(m.client_address!=null&&Object.hasOwnProperty.call(m,"client_address"))
  w.uint32(90).string(m.client_address)
  if(m.membership_uncommitted!=null&&Object.hasOwnProperty.call(m,"membership_uncommitted"))
  w.uint32(96).bool(m.membership_uncommitted)
  if(m.membership_confirmed!=null&&Object.hasOwnProperty.call(m,"membership_confirmed"))
  w.uint32(104).bool(m.membership_confirmed)
  if(m.reads_level!=null&&Object.hasOwnProperty.call(m,"reads_level"))
  w.uint32(112).uint32(m.reads_level)
  if(m.rebuilt!=null&&Object.hasOwnProperty.call(m,"rebuilt"))
  w.uint32(120).bool(m.rebuilt)
  if(m.problem!=null&&Object.hasOwnProperty.call(m,"problem"))
  w.uint32(130).string(m.problem)
  if(m.zone!=null&&Object.hasOwnProperty.call(m,"zone"))
  w.uint32(138).string(m.zone)
  if(m.read_replica!=null&&Object.hasOwnProperty.call(m,"read_replica"))
  w.uint32(144).bool(m.read_replica)
  if(m.protocol!=null&&Object.hasOwnProperty.call(m,"protocol"))
  w.uint32(152).uint32(m.protocol)
  if(m.region!=null&&Object.hasOwnProperty.call(m,"region"))
  w.uint32(162).string(m.region)
  if(m.generation!=null&&Object.hasOwnProperty.call(m,"generation"))
  w.uint32(242).string(m.generation)
  return w
},
  decode: function PeerIdentity$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 19: {
  m.protocol=r.uint32()
  break
  }
  case 2: {
  m.name=r.string()
  break
  }
  case 3: {
  m.store_id=r.string()
  break
  }
  case 4: {
  m.boot_id=r.string()
  break
  }
  case 5: {
  m.cluster_id=r.uint64()
  break
  }
  case 6: {
  m.member_id=r.uint64()
  break
  }
  case 7: {
  m.membership=r.bytes()
  break
  }
  case 8: {
  m.heartbeat_ms=r.uint32()
  break
  }
  case 9: {
  m.election_timeout_ms=r.uint32()
  break
  }
  case 10: {
  m.peer_address=r.string()
  break
  }
  case 11: {
  m.client_address=r.string()
  break
  }
  case 12: {
  m.membership_uncommitted=r.bool()
  break
  }
  case 13: {
  m.membership_confirmed=r.bool()
  break
  }
  case 14: {
  m.reads_level=r.uint32()
  break
  }
  case 15: {
  m.rebuilt=r.bool()
  break
  }
  case 16: {
  m.problem=r.string()
  break
  }
  case 17: {
  m.zone=r.string()
  break
  }
  case 18: {
  m.read_replica=r.bool()
  break
  }
  case 20: {
  m.region=r.string()
  break
  }
  case 30: {
  m.generation=r.string()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function PeerIdentity$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  d.name=""
  d.store_id=""
  d.boot_id=""
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.cluster_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.cluster_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.member_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.member_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(o.bytes===String)d.membership=""
  else{
  d.membership=[]
  if(o.bytes!==Array)d.membership=util.newBuffer(d.membership)
  }
  d.heartbeat_ms=0
  d.election_timeout_ms=0
  d.peer_address=""
  d.client_address=""
  d.membership_uncommitted=false
  d.membership_confirmed=false
  d.reads_level=0
  d.rebuilt=false
  d.problem=""
  d.zone=""
  d.read_replica=false
  d.protocol=0
  d.region=""
  d.generation=""
  }
  if(m.name!=null&&Object.hasOwnProperty.call(m,"name")){
  d.name=m.name
  }
  if(m.store_id!=null&&Object.hasOwnProperty.call(m,"store_id")){
  d.store_id=m.store_id
  }
  if(m.boot_id!=null&&Object.hasOwnProperty.call(m,"boot_id")){
  d.boot_id=m.boot_id
  }
  if(m.cluster_id!=null&&Object.hasOwnProperty.call(m,"cluster_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.cluster_id=typeof m.cluster_id==="number"?BigInt(m.cluster_id):util.Long.fromBits(m.cluster_id.low>>>0,m.cluster_id.high>>>0,true).toBigInt()
  else if(typeof m.cluster_id==="number")
  d.cluster_id=o.longs===String?String(m.cluster_id):m.cluster_id
  else
  d.cluster_id=o.longs===String?util.Long.prototype.toString.call(m.cluster_id):o.longs===Number?new util.LongBits(m.cluster_id.low>>>0,m.cluster_id.high>>>0).toNumber(true):m.cluster_id
  }
  if(m.member_id!=null&&Object.hasOwnProperty.call(m,"member_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.member_id=typeof m.member_id==="number"?BigInt(m.member_id):util.Long.fromBits(m.member_id.low>>>0,m.member_id.high>>>0,true).toBigInt()
  else if(typeof m.member_id==="number")
  d.member_id=o.longs===String?String(m.member_id):m.member_id
  else
  d.member_id=o.longs===String?util.Long.prototype.toString.call(m.member_id):o.longs===Number?new util.LongBits(m.member_id.low>>>0,m.member_id.high>>>0).toNumber(true):m.member_id
  }
  if(m.membership!=null&&Object.hasOwnProperty.call(m,"membership")){
  d.membership=o.bytes===String?util.base64.encode(m.membership,0,m.membership.length):o.bytes===Array?Array.prototype.slice.call(m.membership):m.membership
  }
  if(m.heartbeat_ms!=null&&Object.hasOwnProperty.call(m,"heartbeat_ms")){
  d.heartbeat_ms=m.heartbeat_ms
  }
  if(m.election_timeout_ms!=null&&Object.hasOwnProperty.call(m,"election_timeout_ms")){
  d.election_timeout_ms=m.election_timeout_ms
  }
  if(m.peer_address!=null&&Object.hasOwnProperty.call(m,"peer_address")){
  d.peer_address=m.peer_address
  }
  if(m.client_address!=null&&Object.hasOwnProperty.call(m,"client_address")){
  d.client_address=m.client_address
  }
  if(m.membership_uncommitted!=null&&Object.hasOwnProperty.call(m,"membership_uncommitted")){
  d.membership_uncommitted=m.membership_uncommitted
  }
  if(m.membership_confirmed!=null&&Object.hasOwnProperty.call(m,"membership_confirmed")){
  d.membership_confirmed=m.membership_confirmed
  }
  if(m.reads_level!=null&&Object.hasOwnProperty.call(m,"reads_level")){
  d.reads_level=m.reads_level
  }
  if(m.rebuilt!=null&&Object.hasOwnProperty.call(m,"rebuilt")){
  d.rebuilt=m.rebuilt
  }
  if(m.problem!=null&&Object.hasOwnProperty.call(m,"problem")){
  d.problem=m.problem
  }
  if(m.zone!=null&&Object.hasOwnProperty.call(m,"zone")){
  d.zone=m.zone
  }
  if(m.read_replica!=null&&Object.hasOwnProperty.call(m,"read_replica")){
  d.read_replica=m.read_replica
  }
  if(m.protocol!=null&&Object.hasOwnProperty.call(m,"protocol")){
  d.protocol=m.protocol
  }
  if(m.region!=null&&Object.hasOwnProperty.call(m,"region")){
  d.region=m.region
  }
  if(m.generation!=null&&Object.hasOwnProperty.call(m,"generation")){
  d.generation=m.generation
  }
  return d
},
};
const holdfast_v1_PeerFrame = {
  ctor: function PeerFrame(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function PeerFrame$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.identity!=null&&Object.hasOwnProperty.call(m,"identity"))
  holdfast_v1_PeerIdentity.encode(m.identity,w.uint32(10).fork(),q+1).ldelim()
  if(m.messages!=null&&Object.hasOwnProperty.call(m,"messages"))
  w.uint32(18).bytes(m.messages)
  return w
},
  decode: function PeerFrame$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.identity=holdfast_v1_PeerIdentity.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.messages=r.bytes()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function PeerFrame$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(m.identity!=null&&Object.hasOwnProperty.call(m,"identity")){
  d.identity=holdfast_v1_PeerIdentity.toObject(m.identity,o,q+1)
  if(o.oneofs)
  d.frame="identity"
  }
  if(m.messages!=null&&Object.hasOwnProperty.call(m,"messages")){
  d.messages=o.bytes===String?util.base64.encode(m.messages,0,m.messages.length):o.bytes===Array?Array.prototype.slice.call(m.messages):m.messages
  if(o.oneofs)
  d.frame="messages"
  }
  return d
},
};
const holdfast_v1_SnapshotRequest = {
  ctor: function SnapshotRequest(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SnapshotRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.cluster_id!=null&&Object.hasOwnProperty.call(m,"cluster_id"))
  w.uint32(8).uint64(m.cluster_id)
  if(m.group_id!=null&&Object.hasOwnProperty.call(m,"group_id"))
  w.uint32(16).uint32(m.group_id)
  if(m.from!=null&&Object.hasOwnProperty.call(m,"from"))
  w.uint32(24).uint64(m.from)
  if(m.store_id!=null&&Object.hasOwnProperty.call(m,"store_id"))
  w.uint32(34).string(m.store_id)
  if(m.to!=null&&Object.hasOwnProperty.call(m,"to"))
  w.uint32(40).uint64(m.to)
  if(m.term!=null&&Object.hasOwnProperty.call(m,"term"))
  w.uint32(48).uint64(m.term)
  if(m.epoch!=null&&Object.hasOwnProperty.call(m,"epoch"))
  w.uint32(56).uint64(m.epoch)
  if(m.last_term!=null&&Object.hasOwnProperty.call(m,"last_term"))
  w.uint32(64).uint64(m.last_term)
  if(m.last_index!=null&&Object.hasOwnProperty.call(m,"last_index"))
  w.uint32(72).uint64(m.last_index)
  if(m.sequence!=null&&Object.hasOwnProperty.call(m,"sequence"))
  w.uint32(80).uint64(m.sequence)
  if(m.keyspace_id!=null&&Object.hasOwnProperty.call(m,"keyspace_id"))
  w.uint32(88).uint64(m.keyspace_id)
  if(m.keyspace_member!=null&&Object.hasOwnProperty.call(m,"keyspace_member"))
  w.uint32(96).uint64(m.keyspace_member)
  return w
},
  decode: function SnapshotRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.cluster_id=r.uint64()
  break
  }
  case 2: {
  m.group_id=r.uint32()
  break
  }
  case 3: {
  m.from=r.uint64()
  break
  }
  case 4: {
  m.store_id=r.string()
  break
  }
  case 5: {
  m.to=r.uint64()
  break
  }
  case 6: {
  m.term=r.uint64()
  break
  }
  case 7: {
  m.epoch=r.uint64()
  break
  }
  case 8: {
  m.last_term=r.uint64()
  break
  }
  case 9: {
  m.last_index=r.uint64()
  break
  }
  case 10: {
  m.sequence=r.uint64()
  break
  }
  case 11: {
  m.keyspace_id=r.uint64()
  break
  }
  case 12: {
  m.keyspace_member=r.uint64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function SnapshotRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.cluster_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.cluster_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.group_id=0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.from=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.from=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.store_id=""
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.to=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.to=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.term=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.term=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.epoch=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.epoch=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.last_term=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.last_term=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.last_index=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.last_index=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.sequence=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.sequence=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.keyspace_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.keyspace_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.keyspace_member=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.keyspace_member=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.cluster_id!=null&&Object.hasOwnProperty.call(m,"cluster_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.cluster_id=typeof m.cluster_id==="number"?BigInt(m.cluster_id):util.Long.fromBits(m.cluster_id.low>>>0,m.cluster_id.high>>>0,true).toBigInt()
  else if(typeof m.cluster_id==="number")
  d.cluster_id=o.longs===String?String(m.cluster_id):m.cluster_id
  else
  d.cluster_id=o.longs===String?util.Long.prototype.toString.call(m.cluster_id):o.longs===Number?new util.LongBits(m.cluster_id.low>>>0,m.cluster_id.high>>>0).toNumber(true):m.cluster_id
  }
  if(m.group_id!=null&&Object.hasOwnProperty.call(m,"group_id")){
  d.group_id=m.group_id
  }
  if(m.from!=null&&Object.hasOwnProperty.call(m,"from")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.from=typeof m.from==="number"?BigInt(m.from):util.Long.fromBits(m.from.low>>>0,m.from.high>>>0,true).toBigInt()
  else if(typeof m.from==="number")
  d.from=o.longs===String?String(m.from):m.from
  else
  d.from=o.longs===String?util.Long.prototype.toString.call(m.from):o.longs===Number?new util.LongBits(m.from.low>>>0,m.from.high>>>0).toNumber(true):m.from
  }
  if(m.store_id!=null&&Object.hasOwnProperty.call(m,"store_id")){
  d.store_id=m.store_id
  }
  if(m.to!=null&&Object.hasOwnProperty.call(m,"to")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.to=typeof m.to==="number"?BigInt(m.to):util.Long.fromBits(m.to.low>>>0,m.to.high>>>0,true).toBigInt()
  else if(typeof m.to==="number")
  d.to=o.longs===String?String(m.to):m.to
  else
  d.to=o.longs===String?util.Long.prototype.toString.call(m.to):o.longs===Number?new util.LongBits(m.to.low>>>0,m.to.high>>>0).toNumber(true):m.to
  }
  if(m.term!=null&&Object.hasOwnProperty.call(m,"term")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.term=typeof m.term==="number"?BigInt(m.term):util.Long.fromBits(m.term.low>>>0,m.term.high>>>0,true).toBigInt()
  else if(typeof m.term==="number")
  d.term=o.longs===String?String(m.term):m.term
  else
  d.term=o.longs===String?util.Long.prototype.toString.call(m.term):o.longs===Number?new util.LongBits(m.term.low>>>0,m.term.high>>>0).toNumber(true):m.term
  }
  if(m.epoch!=null&&Object.hasOwnProperty.call(m,"epoch")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.epoch=typeof m.epoch==="number"?BigInt(m.epoch):util.Long.fromBits(m.epoch.low>>>0,m.epoch.high>>>0,true).toBigInt()
  else if(typeof m.epoch==="number")
  d.epoch=o.longs===String?String(m.epoch):m.epoch
  else
  d.epoch=o.longs===String?util.Long.prototype.toString.call(m.epoch):o.longs===Number?new util.LongBits(m.epoch.low>>>0,m.epoch.high>>>0).toNumber(true):m.epoch
  }
  if(m.last_term!=null&&Object.hasOwnProperty.call(m,"last_term")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.last_term=typeof m.last_term==="number"?BigInt(m.last_term):util.Long.fromBits(m.last_term.low>>>0,m.last_term.high>>>0,true).toBigInt()
  else if(typeof m.last_term==="number")
  d.last_term=o.longs===String?String(m.last_term):m.last_term
  else
  d.last_term=o.longs===String?util.Long.prototype.toString.call(m.last_term):o.longs===Number?new util.LongBits(m.last_term.low>>>0,m.last_term.high>>>0).toNumber(true):m.last_term
  }
  if(m.last_index!=null&&Object.hasOwnProperty.call(m,"last_index")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.last_index=typeof m.last_index==="number"?BigInt(m.last_index):util.Long.fromBits(m.last_index.low>>>0,m.last_index.high>>>0,true).toBigInt()
  else if(typeof m.last_index==="number")
  d.last_index=o.longs===String?String(m.last_index):m.last_index
  else
  d.last_index=o.longs===String?util.Long.prototype.toString.call(m.last_index):o.longs===Number?new util.LongBits(m.last_index.low>>>0,m.last_index.high>>>0).toNumber(true):m.last_index
  }
  if(m.sequence!=null&&Object.hasOwnProperty.call(m,"sequence")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.sequence=typeof m.sequence==="number"?BigInt(m.sequence):util.Long.fromBits(m.sequence.low>>>0,m.sequence.high>>>0,true).toBigInt()
  else if(typeof m.sequence==="number")
  d.sequence=o.longs===String?String(m.sequence):m.sequence
  else
  d.sequence=o.longs===String?util.Long.prototype.toString.call(m.sequence):o.longs===Number?new util.LongBits(m.sequence.low>>>0,m.sequence.high>>>0).toNumber(true):m.sequence
  }
  if(m.keyspace_id!=null&&Object.hasOwnProperty.call(m,"keyspace_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.keyspace_id=typeof m.keyspace_id==="number"?BigInt(m.keyspace_id):util.Long.fromBits(m.keyspace_id.low>>>0,m.keyspace_id.high>>>0,true).toBigInt()
  else if(typeof m.keyspace_id==="number")
  d.keyspace_id=o.longs===String?String(m.keyspace_id):m.keyspace_id
  else
  d.keyspace_id=o.longs===String?util.Long.prototype.toString.call(m.keyspace_id):o.longs===Number?new util.LongBits(m.keyspace_id.low>>>0,m.keyspace_id.high>>>0).toNumber(true):m.keyspace_id
  }
  if(m.keyspace_member!=null&&Object.hasOwnProperty.call(m,"keyspace_member")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.keyspace_member=typeof m.keyspace_member==="number"?BigInt(m.keyspace_member):util.Long.fromBits(m.keyspace_member.low>>>0,m.keyspace_member.high>>>0,true).toBigInt()
  else if(typeof m.keyspace_member==="number")
  d.keyspace_member=o.longs===String?String(m.keyspace_member):m.keyspace_member
  else
  d.keyspace_member=o.longs===String?util.Long.prototype.toString.call(m.keyspace_member):o.longs===Number?new util.LongBits(m.keyspace_member.low>>>0,m.keyspace_member.high>>>0).toNumber(true):m.keyspace_member
  }
  return d
},
};
const holdfast_v1_SnapshotChunk = {
  ctor: function SnapshotChunk(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SnapshotChunk$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.sequence!=null&&Object.hasOwnProperty.call(m,"sequence"))
  w.uint32(8).uint64(m.sequence)
  if(m.rows!=null&&Object.hasOwnProperty.call(m,"rows"))
  w.uint32(18).bytes(m.rows)
  if(m.crc!=null&&Object.hasOwnProperty.call(m,"crc"))
  w.uint32(29).fixed32(m.crc)
  if(m.end!=null&&Object.hasOwnProperty.call(m,"end"))
  holdfast_v1_SnapshotEnd.encode(m.end,w.uint32(34).fork(),q+1).ldelim()
  return w
},
  decode: function SnapshotChunk$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.sequence=r.uint64()
  break
  }
  case 2: {
  m.rows=r.bytes()
  break
  }
  case 3: {
  m.crc=r.fixed32()
  break
  }
  case 4: {
  m.end=holdfast_v1_SnapshotEnd.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function SnapshotChunk$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.sequence=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.sequence=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(o.bytes===String)d.rows=""
  else{
  d.rows=[]
  if(o.bytes!==Array)d.rows=util.newBuffer(d.rows)
  }
  d.crc=0
  d.end=null
  }
  if(m.sequence!=null&&Object.hasOwnProperty.call(m,"sequence")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.sequence=typeof m.sequence==="number"?BigInt(m.sequence):util.Long.fromBits(m.sequence.low>>>0,m.sequence.high>>>0,true).toBigInt()
  else if(typeof m.sequence==="number")
  d.sequence=o.longs===String?String(m.sequence):m.sequence
  else
  d.sequence=o.longs===String?util.Long.prototype.toString.call(m.sequence):o.longs===Number?new util.LongBits(m.sequence.low>>>0,m.sequence.high>>>0).toNumber(true):m.sequence
  }
  if(m.rows!=null&&Object.hasOwnProperty.call(m,"rows")){
  d.rows=o.bytes===String?util.base64.encode(m.rows,0,m.rows.length):o.bytes===Array?Array.prototype.slice.call(m.rows):m.rows
  }
  if(m.crc!=null&&Object.hasOwnProperty.call(m,"crc")){
  d.crc=m.crc
  }
  if(m.end!=null&&Object.hasOwnProperty.call(m,"end")){
  d.end=holdfast_v1_SnapshotEnd.toObject(m.end,o,q+1)
  }
  return d
},
};
const holdfast_v1_SnapshotEnd = {
  ctor: function SnapshotEnd(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SnapshotEnd$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.rows!=null&&Object.hasOwnProperty.call(m,"rows"))
  w.uint32(8).uint64(m.rows)
  if(m.bytes!=null&&Object.hasOwnProperty.call(m,"bytes"))
  w.uint32(16).uint64(m.bytes)
  return w
},
  decode: function SnapshotEnd$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.rows=r.uint64()
  break
  }
  case 2: {
  m.bytes=r.uint64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function SnapshotEnd$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.rows=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.rows=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.bytes=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.bytes=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.rows!=null&&Object.hasOwnProperty.call(m,"rows")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.rows=typeof m.rows==="number"?BigInt(m.rows):util.Long.fromBits(m.rows.low>>>0,m.rows.high>>>0,true).toBigInt()
  else if(typeof m.rows==="number")
  d.rows=o.longs===String?String(m.rows):m.rows
  else
  d.rows=o.longs===String?util.Long.prototype.toString.call(m.rows):o.longs===Number?new util.LongBits(m.rows.low>>>0,m.rows.high>>>0).toNumber(true):m.rows
  }
  if(m.bytes!=null&&Object.hasOwnProperty.call(m,"bytes")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.bytes=typeof m.bytes==="number"?BigInt(m.bytes):util.Long.fromBits(m.bytes.low>>>0,m.bytes.high>>>0,true).toBigInt()
  else if(typeof m.bytes==="number")
  d.bytes=o.longs===String?String(m.bytes):m.bytes
  else
  d.bytes=o.longs===String?util.Long.prototype.toString.call(m.bytes):o.longs===Number?new util.LongBits(m.bytes.low>>>0,m.bytes.high>>>0).toNumber(true):m.bytes
  }
  return d
},
};
const holdfast_v1_SessionFrame = {
  ctor: function SessionFrame(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SessionFrame$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.start!=null&&Object.hasOwnProperty.call(m,"start"))
  holdfast_v1_SessionStart.encode(m.start,w.uint32(10).fork(),q+1).ldelim()
  if(m.request!=null&&Object.hasOwnProperty.call(m,"request"))
  holdfast_v1_SessionRequest.encode(m.request,w.uint32(18).fork(),q+1).ldelim()
  if(m.end!=null&&Object.hasOwnProperty.call(m,"end"))
  holdfast_v1_SessionEnd.encode(m.end,w.uint32(26).fork(),q+1).ldelim()
  return w
},
  decode: function SessionFrame$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.start=holdfast_v1_SessionStart.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.request=holdfast_v1_SessionRequest.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 3: {
  m.end=holdfast_v1_SessionEnd.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function SessionFrame$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(m.start!=null&&Object.hasOwnProperty.call(m,"start")){
  d.start=holdfast_v1_SessionStart.toObject(m.start,o,q+1)
  if(o.oneofs)
  d.frame="start"
  }
  if(m.request!=null&&Object.hasOwnProperty.call(m,"request")){
  d.request=holdfast_v1_SessionRequest.toObject(m.request,o,q+1)
  if(o.oneofs)
  d.frame="request"
  }
  if(m.end!=null&&Object.hasOwnProperty.call(m,"end")){
  d.end=holdfast_v1_SessionEnd.toObject(m.end,o,q+1)
  if(o.oneofs)
  d.frame="end"
  }
  return d
},
};
const holdfast_v1_SessionStart = {
  ctor: function SessionStart(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SessionStart$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.session_id!=null&&Object.hasOwnProperty.call(m,"session_id"))
  w.uint32(18).bytes(m.session_id)
  if(m.protocol!=null&&Object.hasOwnProperty.call(m,"protocol"))
  w.uint32(32).uint32(m.protocol)
  return w
},
  decode: function SessionStart$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 4: {
  m.protocol=r.uint32()
  break
  }
  case 2: {
  m.session_id=r.bytes()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function SessionStart$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(o.bytes===String)d.session_id=""
  else{
  d.session_id=[]
  if(o.bytes!==Array)d.session_id=util.newBuffer(d.session_id)
  }
  d.protocol=0
  }
  if(m.session_id!=null&&Object.hasOwnProperty.call(m,"session_id")){
  d.session_id=o.bytes===String?util.base64.encode(m.session_id,0,m.session_id.length):o.bytes===Array?Array.prototype.slice.call(m.session_id):m.session_id
  }
  if(m.protocol!=null&&Object.hasOwnProperty.call(m,"protocol")){
  d.protocol=m.protocol
  }
  return d
},
};
const holdfast_v1_SessionEnd = {
  ctor: function SessionEnd(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SessionEnd$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  return w
},
  decode: function SessionEnd$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function (){
  return {}
},
};
const holdfast_v1_SessionRequest = {
  ctor: function SessionRequest(p){
  this.command_traces=[]
  this.query_traces=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SessionRequest$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.commands!=null&&Object.hasOwnProperty.call(m,"commands"))
  w.uint32(10).bytes(m.commands)
  if(m.read_id!=null&&Object.hasOwnProperty.call(m,"read_id"))
  w.uint32(16).uint64(m.read_id)
  if(m.queries!=null&&Object.hasOwnProperty.call(m,"queries"))
  w.uint32(26).bytes(m.queries)
  if(m.timeout_ms!=null&&Object.hasOwnProperty.call(m,"timeout_ms"))
  w.uint32(32).uint32(m.timeout_ms)
  if(m.serializable!=null&&Object.hasOwnProperty.call(m,"serializable"))
  w.uint32(40).bool(m.serializable)
  if(m.priority!=null&&Object.hasOwnProperty.call(m,"priority"))
  w.uint32(50).string(m.priority)
  if(m.command_traces!=null&&m.command_traces.length){
  for(var i=0;i<m.command_traces.length;++i)
  w.uint32(58).string(m.command_traces[i])
  }
  if(m.query_traces!=null&&m.query_traces.length){
  for(var i=0;i<m.query_traces.length;++i)
  w.uint32(66).string(m.query_traces[i])
  }
  return w
},
  decode: function SessionRequest$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.commands=r.bytes()
  break
  }
  case 2: {
  m.read_id=r.uint64()
  break
  }
  case 3: {
  m.queries=r.bytes()
  break
  }
  case 4: {
  m.timeout_ms=r.uint32()
  break
  }
  case 5: {
  m.serializable=r.bool()
  break
  }
  case 6: {
  m.priority=r.string()
  break
  }
  case 7: {
  if(!(m.command_traces&&m.command_traces.length))
  m.command_traces=[]
  m.command_traces.push(r.string())
  break
  }
  case 8: {
  if(!(m.query_traces&&m.query_traces.length))
  m.query_traces=[]
  m.query_traces.push(r.string())
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function SessionRequest$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.command_traces=[]
  d.query_traces=[]
  }
  if(o.defaults){
  if(o.bytes===String)d.commands=""
  else{
  d.commands=[]
  if(o.bytes!==Array)d.commands=util.newBuffer(d.commands)
  }
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.read_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.read_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(o.bytes===String)d.queries=""
  else{
  d.queries=[]
  if(o.bytes!==Array)d.queries=util.newBuffer(d.queries)
  }
  d.timeout_ms=0
  d.serializable=false
  d.priority=""
  }
  if(m.commands!=null&&Object.hasOwnProperty.call(m,"commands")){
  d.commands=o.bytes===String?util.base64.encode(m.commands,0,m.commands.length):o.bytes===Array?Array.prototype.slice.call(m.commands):m.commands
  }
  if(m.read_id!=null&&Object.hasOwnProperty.call(m,"read_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.read_id=typeof m.read_id==="number"?BigInt(m.read_id):util.Long.fromBits(m.read_id.low>>>0,m.read_id.high>>>0,true).toBigInt()
  else if(typeof m.read_id==="number")
  d.read_id=o.longs===String?String(m.read_id):m.read_id
  else
  d.read_id=o.longs===String?util.Long.prototype.toString.call(m.read_id):o.longs===Number?new util.LongBits(m.read_id.low>>>0,m.read_id.high>>>0).toNumber(true):m.read_id
  }
  if(m.queries!=null&&Object.hasOwnProperty.call(m,"queries")){
  d.queries=o.bytes===String?util.base64.encode(m.queries,0,m.queries.length):o.bytes===Array?Array.prototype.slice.call(m.queries):m.queries
  }
  if(m.timeout_ms!=null&&Object.hasOwnProperty.call(m,"timeout_ms")){
  d.timeout_ms=m.timeout_ms
  }
  if(m.serializable!=null&&Object.hasOwnProperty.call(m,"serializable")){
  d.serializable=m.serializable
  }
  if(m.priority!=null&&Object.hasOwnProperty.call(m,"priority")){
  d.priority=m.priority
  }
  if(m.command_traces&&m.command_traces.length){
  d.command_traces=[]
  for(var j=0;j<m.command_traces.length;++j){
  d.command_traces[j]=m.command_traces[j]
  }
  }
  if(m.query_traces&&m.query_traces.length){
  d.query_traces=[]
  for(var j=0;j<m.query_traces.length;++j){
  d.query_traces[j]=m.query_traces[j]
  }
  }
  return d
},
};
const holdfast_v1_SessionReply = {
  ctor: function SessionReply(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SessionReply$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.started!=null&&Object.hasOwnProperty.call(m,"started"))
  holdfast_v1_SessionStarted.encode(m.started,w.uint32(10).fork(),q+1).ldelim()
  if(m.results!=null&&Object.hasOwnProperty.call(m,"results"))
  holdfast_v1_SessionResults.encode(m.results,w.uint32(18).fork(),q+1).ldelim()
  if(m.read_results!=null&&Object.hasOwnProperty.call(m,"read_results"))
  holdfast_v1_SessionReadResults.encode(m.read_results,w.uint32(26).fork(),q+1).ldelim()
  if(m.failure!=null&&Object.hasOwnProperty.call(m,"failure"))
  holdfast_v1_SessionFailure.encode(m.failure,w.uint32(34).fork(),q+1).ldelim()
  return w
},
  decode: function SessionReply$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.started=holdfast_v1_SessionStarted.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 2: {
  m.results=holdfast_v1_SessionResults.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 3: {
  m.read_results=holdfast_v1_SessionReadResults.decode(r,r.uint32(),undefined,n+1)
  break
  }
  case 4: {
  m.failure=holdfast_v1_SessionFailure.decode(r,r.uint32(),undefined,n+1)
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function SessionReply$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(m.started!=null&&Object.hasOwnProperty.call(m,"started")){
  d.started=holdfast_v1_SessionStarted.toObject(m.started,o,q+1)
  if(o.oneofs)
  d.reply="started"
  }
  if(m.results!=null&&Object.hasOwnProperty.call(m,"results")){
  d.results=holdfast_v1_SessionResults.toObject(m.results,o,q+1)
  if(o.oneofs)
  d.reply="results"
  }
  if(m.read_results!=null&&Object.hasOwnProperty.call(m,"read_results")){
  d.read_results=holdfast_v1_SessionReadResults.toObject(m.read_results,o,q+1)
  if(o.oneofs)
  d.reply="read_results"
  }
  if(m.failure!=null&&Object.hasOwnProperty.call(m,"failure")){
  d.failure=holdfast_v1_SessionFailure.toObject(m.failure,o,q+1)
  if(o.oneofs)
  d.reply="failure"
  }
  return d
},
};
const holdfast_v1_SessionStarted = {
  ctor: function SessionStarted(p){
  this.endpoints=[]
  this.zones=[]
  this.degraded_endpoints=[]
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SessionStarted$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.protocol!=null&&Object.hasOwnProperty.call(m,"protocol"))
  w.uint32(8).uint32(m.protocol)
  if(m.cluster_id!=null&&Object.hasOwnProperty.call(m,"cluster_id"))
  w.uint32(16).uint64(m.cluster_id)
  if(m.member_id!=null&&Object.hasOwnProperty.call(m,"member_id"))
  w.uint32(24).uint64(m.member_id)
  if(m.window!=null&&Object.hasOwnProperty.call(m,"window"))
  w.uint32(32).uint32(m.window)
  if(m.request_bytes_max!=null&&Object.hasOwnProperty.call(m,"request_bytes_max"))
  w.uint32(40).uint32(m.request_bytes_max)
  if(m.endpoints!=null&&m.endpoints.length){
  for(var i=0;i<m.endpoints.length;++i)
  w.uint32(50).string(m.endpoints[i])
  }
  if(m.degradation_level!=null&&Object.hasOwnProperty.call(m,"degradation_level"))
  w.uint32(56).uint32(m.degradation_level)
  if(m.zones!=null&&m.zones.length){
  for(var i=0;i<m.zones.length;++i)
  w.uint32(66).string(m.zones[i])
  }
  if(m.leader_endpoint!=null&&Object.hasOwnProperty.call(m,"leader_endpoint"))
  w.uint32(74).string(m.leader_endpoint)
  if(m.in_flight_max!=null&&Object.hasOwnProperty.call(m,"in_flight_max"))
  w.uint32(80).uint32(m.in_flight_max)
  if(m.in_flight_bytes_max!=null&&Object.hasOwnProperty.call(m,"in_flight_bytes_max"))
  w.uint32(88).uint32(m.in_flight_bytes_max)
  if(m.degraded_endpoints!=null&&m.degraded_endpoints.length){
  for(var i=0;i<m.degraded_endpoints.length;++i)
  w.uint32(98).string(m.degraded_endpoints[i])
  }
  return w
},
  decode: function SessionStarted$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.protocol=r.uint32()
  break
  }
  case 2: {
  m.cluster_id=r.uint64()
  break
  }
  case 3: {
  m.member_id=r.uint64()
  break
  }
  case 4: {
  m.window=r.uint32()
  break
  }
  case 5: {
  m.request_bytes_max=r.uint32()
  break
  }
  case 6: {
  if(!(m.endpoints&&m.endpoints.length))
  m.endpoints=[]
  m.endpoints.push(r.string())
  break
  }
  case 7: {
  m.degradation_level=r.uint32()
  break
  }
  case 8: {
  if(!(m.zones&&m.zones.length))
  m.zones=[]
  m.zones.push(r.string())
  break
  }
  case 9: {
  m.leader_endpoint=r.string()
  break
  }
  case 10: {
  m.in_flight_max=r.uint32()
  break
  }
  case 11: {
  m.in_flight_bytes_max=r.uint32()
  break
  }
  case 12: {
  if(!(m.degraded_endpoints&&m.degraded_endpoints.length))
  m.degraded_endpoints=[]
  m.degraded_endpoints.push(r.string())
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function SessionStarted$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.arrays||o.defaults){
  d.endpoints=[]
  d.zones=[]
  d.degraded_endpoints=[]
  }
  if(o.defaults){
  d.protocol=0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.cluster_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.cluster_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.member_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.member_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.window=0
  d.request_bytes_max=0
  d.degradation_level=0
  d.leader_endpoint=""
  d.in_flight_max=0
  d.in_flight_bytes_max=0
  }
  if(m.protocol!=null&&Object.hasOwnProperty.call(m,"protocol")){
  d.protocol=m.protocol
  }
  if(m.cluster_id!=null&&Object.hasOwnProperty.call(m,"cluster_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.cluster_id=typeof m.cluster_id==="number"?BigInt(m.cluster_id):util.Long.fromBits(m.cluster_id.low>>>0,m.cluster_id.high>>>0,true).toBigInt()
  else if(typeof m.cluster_id==="number")
  d.cluster_id=o.longs===String?String(m.cluster_id):m.cluster_id
  else
  d.cluster_id=o.longs===String?util.Long.prototype.toString.call(m.cluster_id):o.longs===Number?new util.LongBits(m.cluster_id.low>>>0,m.cluster_id.high>>>0).toNumber(true):m.cluster_id
  }
  if(m.member_id!=null&&Object.hasOwnProperty.call(m,"member_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.member_id=typeof m.member_id==="number"?BigInt(m.member_id):util.Long.fromBits(m.member_id.low>>>0,m.member_id.high>>>0,true).toBigInt()
  else if(typeof m.member_id==="number")
  d.member_id=o.longs===String?String(m.member_id):m.member_id
  else
  d.member_id=o.longs===String?util.Long.prototype.toString.call(m.member_id):o.longs===Number?new util.LongBits(m.member_id.low>>>0,m.member_id.high>>>0).toNumber(true):m.member_id
  }
  if(m.window!=null&&Object.hasOwnProperty.call(m,"window")){
  d.window=m.window
  }
  if(m.request_bytes_max!=null&&Object.hasOwnProperty.call(m,"request_bytes_max")){
  d.request_bytes_max=m.request_bytes_max
  }
  if(m.endpoints&&m.endpoints.length){
  d.endpoints=[]
  for(var j=0;j<m.endpoints.length;++j){
  d.endpoints[j]=m.endpoints[j]
  }
  }
  if(m.degradation_level!=null&&Object.hasOwnProperty.call(m,"degradation_level")){
  d.degradation_level=m.degradation_level
  }
  if(m.zones&&m.zones.length){
  d.zones=[]
  for(var j=0;j<m.zones.length;++j){
  d.zones[j]=m.zones[j]
  }
  }
  if(m.leader_endpoint!=null&&Object.hasOwnProperty.call(m,"leader_endpoint")){
  d.leader_endpoint=m.leader_endpoint
  }
  if(m.in_flight_max!=null&&Object.hasOwnProperty.call(m,"in_flight_max")){
  d.in_flight_max=m.in_flight_max
  }
  if(m.in_flight_bytes_max!=null&&Object.hasOwnProperty.call(m,"in_flight_bytes_max")){
  d.in_flight_bytes_max=m.in_flight_bytes_max
  }
  if(m.degraded_endpoints&&m.degraded_endpoints.length){
  d.degraded_endpoints=[]
  for(var j=0;j<m.degraded_endpoints.length;++j){
  d.degraded_endpoints[j]=m.degraded_endpoints[j]
  }
  }
  return d
},
};
const holdfast_v1_SessionResults = {
  ctor: function SessionResults(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SessionResults$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.first_sequence!=null&&Object.hasOwnProperty.call(m,"first_sequence"))
  w.uint32(8).uint64(m.first_sequence)
  if(m.results!=null&&Object.hasOwnProperty.call(m,"results"))
  w.uint32(18).bytes(m.results)
  return w
},
  decode: function SessionResults$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.first_sequence=r.uint64()
  break
  }
  case 2: {
  m.results=r.bytes()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function SessionResults$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.first_sequence=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.first_sequence=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(o.bytes===String)d.results=""
  else{
  d.results=[]
  if(o.bytes!==Array)d.results=util.newBuffer(d.results)
  }
  }
  if(m.first_sequence!=null&&Object.hasOwnProperty.call(m,"first_sequence")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.first_sequence=typeof m.first_sequence==="number"?BigInt(m.first_sequence):util.Long.fromBits(m.first_sequence.low>>>0,m.first_sequence.high>>>0,true).toBigInt()
  else if(typeof m.first_sequence==="number")
  d.first_sequence=o.longs===String?String(m.first_sequence):m.first_sequence
  else
  d.first_sequence=o.longs===String?util.Long.prototype.toString.call(m.first_sequence):o.longs===Number?new util.LongBits(m.first_sequence.low>>>0,m.first_sequence.high>>>0).toNumber(true):m.first_sequence
  }
  if(m.results!=null&&Object.hasOwnProperty.call(m,"results")){
  d.results=o.bytes===String?util.base64.encode(m.results,0,m.results.length):o.bytes===Array?Array.prototype.slice.call(m.results):m.results
  }
  return d
},
};
const holdfast_v1_SessionReadResults = {
  ctor: function SessionReadResults(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SessionReadResults$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.read_id!=null&&Object.hasOwnProperty.call(m,"read_id"))
  w.uint32(8).uint64(m.read_id)
  if(m.results!=null&&Object.hasOwnProperty.call(m,"results"))
  w.uint32(18).bytes(m.results)
  if(m.age_ms!=null&&Object.hasOwnProperty.call(m,"age_ms"))
  w.uint32(24).uint64(m.age_ms)
  return w
},
  decode: function SessionReadResults$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.read_id=r.uint64()
  break
  }
  case 2: {
  m.results=r.bytes()
  break
  }
  case 3: {
  m.age_ms=r.uint64()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function SessionReadResults$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.read_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.read_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(o.bytes===String)d.results=""
  else{
  d.results=[]
  if(o.bytes!==Array)d.results=util.newBuffer(d.results)
  }
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.age_ms=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.age_ms=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  }
  if(m.read_id!=null&&Object.hasOwnProperty.call(m,"read_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.read_id=typeof m.read_id==="number"?BigInt(m.read_id):util.Long.fromBits(m.read_id.low>>>0,m.read_id.high>>>0,true).toBigInt()
  else if(typeof m.read_id==="number")
  d.read_id=o.longs===String?String(m.read_id):m.read_id
  else
  d.read_id=o.longs===String?util.Long.prototype.toString.call(m.read_id):o.longs===Number?new util.LongBits(m.read_id.low>>>0,m.read_id.high>>>0).toNumber(true):m.read_id
  }
  if(m.results!=null&&Object.hasOwnProperty.call(m,"results")){
  d.results=o.bytes===String?util.base64.encode(m.results,0,m.results.length):o.bytes===Array?Array.prototype.slice.call(m.results):m.results
  }
  if(m.age_ms!=null&&Object.hasOwnProperty.call(m,"age_ms")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.age_ms=typeof m.age_ms==="number"?BigInt(m.age_ms):util.Long.fromBits(m.age_ms.low>>>0,m.age_ms.high>>>0,true).toBigInt()
  else if(typeof m.age_ms==="number")
  d.age_ms=o.longs===String?String(m.age_ms):m.age_ms
  else
  d.age_ms=o.longs===String?util.Long.prototype.toString.call(m.age_ms):o.longs===Number?new util.LongBits(m.age_ms.low>>>0,m.age_ms.high>>>0).toNumber(true):m.age_ms
  }
  return d
},
};
const holdfast_v1_SessionFailure = {
  ctor: function SessionFailure(p){
  if(p)for(var ks=Object.keys(p),i=0;i<ks.length;++i)if(p[ks[i]]!=null&&ks[i]!=="__proto__")
  this[ks[i]]=p[ks[i]]
},
  encode: function SessionFailure$encode(m,w,q){
  if(!w)
  w=Writer.create()
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  if(m.first_sequence!=null&&Object.hasOwnProperty.call(m,"first_sequence"))
  w.uint32(8).uint64(m.first_sequence)
  if(m.read_id!=null&&Object.hasOwnProperty.call(m,"read_id"))
  w.uint32(16).uint64(m.read_id)
  if(m.code!=null&&Object.hasOwnProperty.call(m,"code"))
  w.uint32(26).string(m.code)
  if(m.message!=null&&Object.hasOwnProperty.call(m,"message"))
  w.uint32(34).string(m.message)
  if(m.outcome!=null&&Object.hasOwnProperty.call(m,"outcome"))
  w.uint32(42).string(m.outcome)
  if(m.retryable!=null&&Object.hasOwnProperty.call(m,"retryable"))
  w.uint32(48).bool(m.retryable)
  return w
},
  decode: function SessionFailure$decode(r,l,e,n){
  if(!(r instanceof Reader))
  r=Reader.create(r)
  if(n===undefined)n=0
  if(n>Reader.recursionLimit)
  throw Error("maximum nesting depth exceeded")
  var c,m
  if(l===undefined)
  c=r.len
  else{
  c=r.pos+l
  if(c>r.len)
  throw RangeError("index out of range")
  l=r.len
  r.len=c
  }
  m=new this.ctor
  while(r.pos<c){
  var t=r.uint32()
  if(t===e)
  break
  switch(t>>>3){
  case 1: {
  m.first_sequence=r.uint64()
  break
  }
  case 2: {
  m.read_id=r.uint64()
  break
  }
  case 3: {
  m.code=r.string()
  break
  }
  case 4: {
  m.message=r.string()
  break
  }
  case 5: {
  m.outcome=r.string()
  break
  }
  case 6: {
  m.retryable=r.bool()
  break
  }
  default:
  r.skipType(t&7,n)
  break
  }
  }
  if(l!==undefined){
  if(r.pos!==c)
  throw RangeError("index out of range")
  r.len=l
  }
  return m
},
  fromObject: (message) => message,
  toObject: function SessionFailure$toObject(m,o,q){
  if(!o)
  o={}
  if(q===undefined)q=0
  if(q>util.recursionLimit)
  throw Error("max depth exceeded")
  var d={}
  if(o.defaults){
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.first_sequence=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.first_sequence=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  if(util.Long){
  var n=new util.Long(0,0,true)
  d.read_id=o.longs===String?n.toString():o.longs===Number?n.toNumber():typeof BigInt!=="undefined"&&o.longs===BigInt?n.toBigInt():n
  }else
  d.read_id=o.longs===String?"0":typeof BigInt!=="undefined"&&o.longs===BigInt?BigInt("0"):0
  d.code=""
  d.message=""
  d.outcome=""
  d.retryable=false
  }
  if(m.first_sequence!=null&&Object.hasOwnProperty.call(m,"first_sequence")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.first_sequence=typeof m.first_sequence==="number"?BigInt(m.first_sequence):util.Long.fromBits(m.first_sequence.low>>>0,m.first_sequence.high>>>0,true).toBigInt()
  else if(typeof m.first_sequence==="number")
  d.first_sequence=o.longs===String?String(m.first_sequence):m.first_sequence
  else
  d.first_sequence=o.longs===String?util.Long.prototype.toString.call(m.first_sequence):o.longs===Number?new util.LongBits(m.first_sequence.low>>>0,m.first_sequence.high>>>0).toNumber(true):m.first_sequence
  }
  if(m.read_id!=null&&Object.hasOwnProperty.call(m,"read_id")){
  if(typeof BigInt!=="undefined"&&o.longs===BigInt)
  d.read_id=typeof m.read_id==="number"?BigInt(m.read_id):util.Long.fromBits(m.read_id.low>>>0,m.read_id.high>>>0,true).toBigInt()
  else if(typeof m.read_id==="number")
  d.read_id=o.longs===String?String(m.read_id):m.read_id
  else
  d.read_id=o.longs===String?util.Long.prototype.toString.call(m.read_id):o.longs===Number?new util.LongBits(m.read_id.low>>>0,m.read_id.high>>>0).toNumber(true):m.read_id
  }
  if(m.code!=null&&Object.hasOwnProperty.call(m,"code")){
  d.code=m.code
  }
  if(m.message!=null&&Object.hasOwnProperty.call(m,"message")){
  d.message=m.message
  }
  if(m.outcome!=null&&Object.hasOwnProperty.call(m,"outcome")){
  d.outcome=m.outcome
  }
  if(m.retryable!=null&&Object.hasOwnProperty.call(m,"retryable")){
  d.retryable=m.retryable
  }
  return d
},
};

const CLIENT_DEFINITION_FILES = ["Cg9ldGNkL2F1dGgucHJvdG8SBmF1dGhwYiIxCg5Vc2VyQWRkT3B0aW9ucxIfCgtub19wYXNzd29yZBgBIAEoCFIKbm9QYXNzd29yZCJ+CgRVc2VyEhIKBG5hbWUYASABKAxSBG5hbWUSGgoIcGFzc3dvcmQYAiABKAxSCHBhc3N3b3JkEhQKBXJvbGVzGAMgAygJUgVyb2xlcxIwCgdvcHRpb25zGAQgASgLMhYuYXV0aHBiLlVzZXJBZGRPcHRpb25zUgdvcHRpb25zIpwBCgpQZXJtaXNzaW9uEjMKCHBlcm1UeXBlGAEgASgOMhcuYXV0aHBiLlBlcm1pc3Npb24uVHlwZVIIcGVybVR5cGUSEAoDa2V5GAIgASgMUgNrZXkSGwoJcmFuZ2VfZW5kGAMgASgMUghyYW5nZUVuZCIqCgRUeXBlEggKBFJFQUQQABIJCgVXUklURRABEg0KCVJFQURXUklURRACIlQKBFJvbGUSEgoEbmFtZRgBIAEoDFIEbmFtZRI4Cg1rZXlQZXJtaXNzaW9uGAIgAygLMhIuYXV0aHBiLlBlcm1pc3Npb25SDWtleVBlcm1pc3Npb25iBnByb3RvMw==","Cg1ldGNkL2t2LnByb3RvEgZtdmNjcGIirgEKCEtleVZhbHVlEhAKA2tleRgBIAEoDFIDa2V5EicKD2NyZWF0ZV9yZXZpc2lvbhgCIAEoA1IOY3JlYXRlUmV2aXNpb24SIQoMbW9kX3JldmlzaW9uGAMgASgDUgttb2RSZXZpc2lvbhIYCgd2ZXJzaW9uGAQgASgDUgd2ZXJzaW9uEhQKBXZhbHVlGAUgASgMUgV2YWx1ZRIUCgVsZWFzZRgGIAEoA1IFbGVhc2UiowEKBUV2ZW50EisKBHR5cGUYASABKA4yFy5tdmNjcGIuRXZlbnQuRXZlbnRUeXBlUgR0eXBlEiAKAmt2GAIgASgLMhAubXZjY3BiLktleVZhbHVlUgJrdhIpCgdwcmV2X2t2GAMgASgLMhAubXZjY3BiLktleVZhbHVlUgZwcmV2S3YiIAoJRXZlbnRUeXBlEgcKA1BVVBAAEgoKBkRFTEVURRABYgZwcm90bzM=","Cg5ldGNkL3JwYy5wcm90bxIMZXRjZHNlcnZlcnBiGg9ldGNkL2F1dGgucHJvdG8aDWV0Y2Qva3YucHJvdG8ihQEKDlJlc3BvbnNlSGVhZGVyEh0KCmNsdXN0ZXJfaWQYASABKARSCWNsdXN0ZXJJZBIbCgltZW1iZXJfaWQYAiABKARSCG1lbWJlcklkEhoKCHJldmlzaW9uGAMgASgDUghyZXZpc2lvbhIbCglyYWZ0X3Rlcm0YBCABKARSCHJhZnRUZXJtIoQFCgxSYW5nZVJlcXVlc3QSEAoDa2V5GAEgASgMUgNrZXkSGwoJcmFuZ2VfZW5kGAIgASgMUghyYW5nZUVuZBIUCgVsaW1pdBgDIAEoA1IFbGltaXQSGgoIcmV2aXNpb24YBCABKANSCHJldmlzaW9uEkMKCnNvcnRfb3JkZXIYBSABKA4yJC5ldGNkc2VydmVycGIuUmFuZ2VSZXF1ZXN0LlNvcnRPcmRlclIJc29ydE9yZGVyEkYKC3NvcnRfdGFyZ2V0GAYgASgOMiUuZXRjZHNlcnZlcnBiLlJhbmdlUmVxdWVzdC5Tb3J0VGFyZ2V0Ugpzb3J0VGFyZ2V0EiIKDHNlcmlhbGl6YWJsZRgHIAEoCFIMc2VyaWFsaXphYmxlEhsKCWtleXNfb25seRgIIAEoCFIIa2V5c09ubHkSHQoKY291bnRfb25seRgJIAEoCFIJY291bnRPbmx5EigKEG1pbl9tb2RfcmV2aXNpb24YCiABKANSDm1pbk1vZFJldmlzaW9uEigKEG1heF9tb2RfcmV2aXNpb24YCyABKANSDm1heE1vZFJldmlzaW9uEi4KE21pbl9jcmVhdGVfcmV2aXNpb24YDCABKANSEW1pbkNyZWF0ZVJldmlzaW9uEi4KE21heF9jcmVhdGVfcmV2aXNpb24YDSABKANSEW1heENyZWF0ZVJldmlzaW9uIi4KCVNvcnRPcmRlchIICgROT05FEAASCgoGQVNDRU5EEAESCwoHREVTQ0VORBACIkIKClNvcnRUYXJnZXQSBwoDS0VZEAASCwoHVkVSU0lPThABEgoKBkNSRUFURRACEgcKA01PRBADEgkKBVZBTFVFEAQikwEKDVJhbmdlUmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXISIgoDa3ZzGAIgAygLMhAubXZjY3BiLktleVZhbHVlUgNrdnMSEgoEbW9yZRgDIAEoCFIEbW9yZRIUCgVjb3VudBgEIAEoA1IFY291bnQiWQoTUmFuZ2VTdHJlYW1SZXNwb25zZRJCCg5yYW5nZV9yZXNwb25zZRgBIAEoCzIbLmV0Y2RzZXJ2ZXJwYi5SYW5nZVJlc3BvbnNlUg1yYW5nZVJlc3BvbnNlIqkBCgpQdXRSZXF1ZXN0EhAKA2tleRgBIAEoDFIDa2V5EhQKBXZhbHVlGAIgASgMUgV2YWx1ZRIUCgVsZWFzZRgDIAEoA1IFbGVhc2USFwoHcHJldl9rdhgEIAEoCFIGcHJldkt2EiEKDGlnbm9yZV92YWx1ZRgFIAEoCFILaWdub3JlVmFsdWUSIQoMaWdub3JlX2xlYXNlGAYgASgIUgtpZ25vcmVMZWFzZSJuCgtQdXRSZXNwb25zZRI0CgZoZWFkZXIYASABKAsyHC5ldGNkc2VydmVycGIuUmVzcG9uc2VIZWFkZXJSBmhlYWRlchIpCgdwcmV2X2t2GAIgASgLMhAubXZjY3BiLktleVZhbHVlUgZwcmV2S3YiXAoSRGVsZXRlUmFuZ2VSZXF1ZXN0EhAKA2tleRgBIAEoDFIDa2V5EhsKCXJhbmdlX2VuZBgCIAEoDFIIcmFuZ2VFbmQSFwoHcHJldl9rdhgDIAEoCFIGcHJldkt2IpIBChNEZWxldGVSYW5nZVJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyEhgKB2RlbGV0ZWQYAiABKANSB2RlbGV0ZWQSKwoIcHJldl9rdnMYAyADKAsyEC5tdmNjcGIuS2V5VmFsdWVSB3ByZXZLdnMiqQIKCVJlcXVlc3RPcBJBCg1yZXF1ZXN0X3JhbmdlGAEgASgLMhouZXRjZHNlcnZlcnBiLlJhbmdlUmVxdWVzdEgAUgxyZXF1ZXN0UmFuZ2USOwoLcmVxdWVzdF9wdXQYAiABKAsyGC5ldGNkc2VydmVycGIuUHV0UmVxdWVzdEgAUgpyZXF1ZXN0UHV0ElQKFHJlcXVlc3RfZGVsZXRlX3JhbmdlGAMgASgLMiAuZXRjZHNlcnZlcnBiLkRlbGV0ZVJhbmdlUmVxdWVzdEgAUhJyZXF1ZXN0RGVsZXRlUmFuZ2USOwoLcmVxdWVzdF90eG4YBCABKAsyGC5ldGNkc2VydmVycGIuVHhuUmVxdWVzdEgAUgpyZXF1ZXN0VHhuQgkKB3JlcXVlc3QitwIKClJlc3BvbnNlT3ASRAoOcmVzcG9uc2VfcmFuZ2UYASABKAsyGy5ldGNkc2VydmVycGIuUmFuZ2VSZXNwb25zZUgAUg1yZXNwb25zZVJhbmdlEj4KDHJlc3BvbnNlX3B1dBgCIAEoCzIZLmV0Y2RzZXJ2ZXJwYi5QdXRSZXNwb25zZUgAUgtyZXNwb25zZVB1dBJXChVyZXNwb25zZV9kZWxldGVfcmFuZ2UYAyABKAsyIS5ldGNkc2VydmVycGIuRGVsZXRlUmFuZ2VSZXNwb25zZUgAUhNyZXNwb25zZURlbGV0ZVJhbmdlEj4KDHJlc3BvbnNlX3R4bhgEIAEoCzIZLmV0Y2RzZXJ2ZXJwYi5UeG5SZXNwb25zZUgAUgtyZXNwb25zZVR4bkIKCghyZXNwb25zZSLpAwoHQ29tcGFyZRI7CgZyZXN1bHQYASABKA4yIy5ldGNkc2VydmVycGIuQ29tcGFyZS5Db21wYXJlUmVzdWx0UgZyZXN1bHQSOwoGdGFyZ2V0GAIgASgOMiMuZXRjZHNlcnZlcnBiLkNvbXBhcmUuQ29tcGFyZVRhcmdldFIGdGFyZ2V0EhAKA2tleRgDIAEoDFIDa2V5EhoKB3ZlcnNpb24YBCABKANIAFIHdmVyc2lvbhIpCg9jcmVhdGVfcmV2aXNpb24YBSABKANIAFIOY3JlYXRlUmV2aXNpb24SIwoMbW9kX3JldmlzaW9uGAYgASgDSABSC21vZFJldmlzaW9uEhYKBXZhbHVlGAcgASgMSABSBXZhbHVlEhYKBWxlYXNlGAggASgDSABSBWxlYXNlEhsKCXJhbmdlX2VuZBhAIAEoDFIIcmFuZ2VFbmQiQAoNQ29tcGFyZVJlc3VsdBIJCgVFUVVBTBAAEgsKB0dSRUFURVIQARIICgRMRVNTEAISDQoJTk9UX0VRVUFMEAMiRwoNQ29tcGFyZVRhcmdldBILCgdWRVJTSU9OEAASCgoGQ1JFQVRFEAESBwoDTU9EEAISCQoFVkFMVUUQAxIJCgVMRUFTRRAEQg4KDHRhcmdldF91bmlvbiKjAQoKVHhuUmVxdWVzdBIvCgdjb21wYXJlGAEgAygLMhUuZXRjZHNlcnZlcnBiLkNvbXBhcmVSB2NvbXBhcmUSMQoHc3VjY2VzcxgCIAMoCzIXLmV0Y2RzZXJ2ZXJwYi5SZXF1ZXN0T3BSB3N1Y2Nlc3MSMQoHZmFpbHVyZRgDIAMoCzIXLmV0Y2RzZXJ2ZXJwYi5SZXF1ZXN0T3BSB2ZhaWx1cmUimQEKC1R4blJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyEhwKCXN1Y2NlZWRlZBgCIAEoCFIJc3VjY2VlZGVkEjYKCXJlc3BvbnNlcxgDIAMoCzIYLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZU9wUglyZXNwb25zZXMiSwoRQ29tcGFjdGlvblJlcXVlc3QSGgoIcmV2aXNpb24YASABKANSCHJldmlzaW9uEhoKCHBoeXNpY2FsGAIgASgIUghwaHlzaWNhbCJKChJDb21wYWN0aW9uUmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXIihgIKDFdhdGNoUmVxdWVzdBJJCg5jcmVhdGVfcmVxdWVzdBgBIAEoCzIgLmV0Y2RzZXJ2ZXJwYi5XYXRjaENyZWF0ZVJlcXVlc3RIAFINY3JlYXRlUmVxdWVzdBJJCg5jYW5jZWxfcmVxdWVzdBgCIAEoCzIgLmV0Y2RzZXJ2ZXJwYi5XYXRjaENhbmNlbFJlcXVlc3RIAFINY2FuY2VsUmVxdWVzdBJPChBwcm9ncmVzc19yZXF1ZXN0GAMgASgLMiIuZXRjZHNlcnZlcnBiLldhdGNoUHJvZ3Jlc3NSZXF1ZXN0SABSD3Byb2dyZXNzUmVxdWVzdEIPCg1yZXF1ZXN0X3VuaW9uItECChJXYXRjaENyZWF0ZVJlcXVlc3QSEAoDa2V5GAEgASgMUgNrZXkSGwoJcmFuZ2VfZW5kGAIgASgMUghyYW5nZUVuZBIlCg5zdGFydF9yZXZpc2lvbhgDIAEoA1INc3RhcnRSZXZpc2lvbhInCg9wcm9ncmVzc19ub3RpZnkYBCABKAhSDnByb2dyZXNzTm90aWZ5EkUKB2ZpbHRlcnMYBSADKA4yKy5ldGNkc2VydmVycGIuV2F0Y2hDcmVhdGVSZXF1ZXN0LkZpbHRlclR5cGVSB2ZpbHRlcnMSFwoHcHJldl9rdhgGIAEoCFIGcHJldkt2EhkKCHdhdGNoX2lkGAcgASgDUgd3YXRjaElkEhoKCGZyYWdtZW50GAggASgIUghmcmFnbWVudCIlCgpGaWx0ZXJUeXBlEgkKBU5PUFVUEAASDAoITk9ERUxFVEUQASIvChJXYXRjaENhbmNlbFJlcXVlc3QSGQoId2F0Y2hfaWQYASABKANSB3dhdGNoSWQiFgoUV2F0Y2hQcm9ncmVzc1JlcXVlc3QirwIKDVdhdGNoUmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXISGQoId2F0Y2hfaWQYAiABKANSB3dhdGNoSWQSGAoHY3JlYXRlZBgDIAEoCFIHY3JlYXRlZBIaCghjYW5jZWxlZBgEIAEoCFIIY2FuY2VsZWQSKQoQY29tcGFjdF9yZXZpc2lvbhgFIAEoA1IPY29tcGFjdFJldmlzaW9uEiMKDWNhbmNlbF9yZWFzb24YBiABKAlSDGNhbmNlbFJlYXNvbhIaCghmcmFnbWVudBgHIAEoCFIIZnJhZ21lbnQSJQoGZXZlbnRzGAsgAygLMg0ubXZjY3BiLkV2ZW50UgZldmVudHNKBAgIEAsiNQoRTGVhc2VHcmFudFJlcXVlc3QSEAoDVFRMGAEgASgDUgNUVEwSDgoCSUQYAiABKANSAklEIoIBChJMZWFzZUdyYW50UmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXISDgoCSUQYAiABKANSAklEEhAKA1RUTBgDIAEoA1IDVFRMEhQKBWVycm9yGAQgASgJUgVlcnJvciIkChJMZWFzZVJldm9rZVJlcXVlc3QSDgoCSUQYASABKANSAklEIksKE0xlYXNlUmV2b2tlUmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXIiRgoPTGVhc2VDaGVja3BvaW50Eg4KAklEGAEgASgDUgJJRBIjCg1yZW1haW5pbmdfVFRMGAIgASgDUgxyZW1haW5pbmdUVEwiWQoWTGVhc2VDaGVja3BvaW50UmVxdWVzdBI/CgtjaGVja3BvaW50cxgBIAMoCzIdLmV0Y2RzZXJ2ZXJwYi5MZWFzZUNoZWNrcG9pbnRSC2NoZWNrcG9pbnRzIk8KF0xlYXNlQ2hlY2twb2ludFJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyIicKFUxlYXNlS2VlcEFsaXZlUmVxdWVzdBIOCgJJRBgBIAEoA1ICSUQicAoWTGVhc2VLZWVwQWxpdmVSZXNwb25zZRI0CgZoZWFkZXIYASABKAsyHC5ldGNkc2VydmVycGIuUmVzcG9uc2VIZWFkZXJSBmhlYWRlchIOCgJJRBgCIAEoA1ICSUQSEAoDVFRMGAMgASgDUgNUVEwiPAoWTGVhc2VUaW1lVG9MaXZlUmVxdWVzdBIOCgJJRBgBIAEoA1ICSUQSEgoEa2V5cxgCIAEoCFIEa2V5cyKlAQoXTGVhc2VUaW1lVG9MaXZlUmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXISDgoCSUQYAiABKANSAklEEhAKA1RUTBgDIAEoA1IDVFRMEh4KCmdyYW50ZWRUVEwYBCABKANSCmdyYW50ZWRUVEwSEgoEa2V5cxgFIAMoDFIEa2V5cyIUChJMZWFzZUxlYXNlc1JlcXVlc3QiHQoLTGVhc2VTdGF0dXMSDgoCSUQYASABKANSAklEIn4KE0xlYXNlTGVhc2VzUmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXISMQoGbGVhc2VzGAIgAygLMhkuZXRjZHNlcnZlcnBiLkxlYXNlU3RhdHVzUgZsZWFzZXMihgEKBk1lbWJlchIOCgJJRBgBIAEoBFICSUQSEgoEbmFtZRgCIAEoCVIEbmFtZRIaCghwZWVyVVJMcxgDIAMoCVIIcGVlclVSTHMSHgoKY2xpZW50VVJMcxgEIAMoCVIKY2xpZW50VVJMcxIcCglpc0xlYXJuZXIYBSABKAhSCWlzTGVhcm5lciJMChBNZW1iZXJBZGRSZXF1ZXN0EhoKCHBlZXJVUkxzGAEgAygJUghwZWVyVVJMcxIcCglpc0xlYXJuZXIYAiABKAhSCWlzTGVhcm5lciKnAQoRTWVtYmVyQWRkUmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXISLAoGbWVtYmVyGAIgASgLMhQuZXRjZHNlcnZlcnBiLk1lbWJlclIGbWVtYmVyEi4KB21lbWJlcnMYAyADKAsyFC5ldGNkc2VydmVycGIuTWVtYmVyUgdtZW1iZXJzIiUKE01lbWJlclJlbW92ZVJlcXVlc3QSDgoCSUQYASABKARSAklEInwKFE1lbWJlclJlbW92ZVJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyEi4KB21lbWJlcnMYAiADKAsyFC5ldGNkc2VydmVycGIuTWVtYmVyUgdtZW1iZXJzIkEKE01lbWJlclVwZGF0ZVJlcXVlc3QSDgoCSUQYASABKARSAklEEhoKCHBlZXJVUkxzGAIgAygJUghwZWVyVVJMcyJ8ChRNZW1iZXJVcGRhdGVSZXNwb25zZRI0CgZoZWFkZXIYASABKAsyHC5ldGNkc2VydmVycGIuUmVzcG9uc2VIZWFkZXJSBmhlYWRlchIuCgdtZW1iZXJzGAIgAygLMhQuZXRjZHNlcnZlcnBiLk1lbWJlclIHbWVtYmVycyI3ChFNZW1iZXJMaXN0UmVxdWVzdBIiCgxsaW5lYXJpemFibGUYASABKAhSDGxpbmVhcml6YWJsZSJ6ChJNZW1iZXJMaXN0UmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXISLgoHbWVtYmVycxgCIAMoCzIULmV0Y2RzZXJ2ZXJwYi5NZW1iZXJSB21lbWJlcnMiJgoUTWVtYmVyUHJvbW90ZVJlcXVlc3QSDgoCSUQYASABKARSAklEIn0KFU1lbWJlclByb21vdGVSZXNwb25zZRI0CgZoZWFkZXIYASABKAsyHC5ldGNkc2VydmVycGIuUmVzcG9uc2VIZWFkZXJSBmhlYWRlchIuCgdtZW1iZXJzGAIgAygLMhQuZXRjZHNlcnZlcnBiLk1lbWJlclIHbWVtYmVycyITChFEZWZyYWdtZW50UmVxdWVzdCJKChJEZWZyYWdtZW50UmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXIiLwoRTW92ZUxlYWRlclJlcXVlc3QSGgoIdGFyZ2V0SUQYASABKARSCHRhcmdldElEIkoKEk1vdmVMZWFkZXJSZXNwb25zZRI0CgZoZWFkZXIYASABKAsyHC5ldGNkc2VydmVycGIuUmVzcG9uc2VIZWFkZXJSBmhlYWRlciLPAQoMQWxhcm1SZXF1ZXN0Ej4KBmFjdGlvbhgBIAEoDjImLmV0Y2RzZXJ2ZXJwYi5BbGFybVJlcXVlc3QuQWxhcm1BY3Rpb25SBmFjdGlvbhIaCghtZW1iZXJJRBgCIAEoBFIIbWVtYmVySUQSLQoFYWxhcm0YAyABKA4yFy5ldGNkc2VydmVycGIuQWxhcm1UeXBlUgVhbGFybSI0CgtBbGFybUFjdGlvbhIHCgNHRVQQABIMCghBQ1RJVkFURRABEg4KCkRFQUNUSVZBVEUQAiJYCgtBbGFybU1lbWJlchIaCghtZW1iZXJJRBgBIAEoBFIIbWVtYmVySUQSLQoFYWxhcm0YAiABKA4yFy5ldGNkc2VydmVycGIuQWxhcm1UeXBlUgVhbGFybSJ4Cg1BbGFybVJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyEjEKBmFsYXJtcxgCIAMoCzIZLmV0Y2RzZXJ2ZXJwYi5BbGFybU1lbWJlclIGYWxhcm1zIq0BChBEb3duZ3JhZGVSZXF1ZXN0EkYKBmFjdGlvbhgBIAEoDjIuLmV0Y2RzZXJ2ZXJwYi5Eb3duZ3JhZGVSZXF1ZXN0LkRvd25ncmFkZUFjdGlvblIGYWN0aW9uEhgKB3ZlcnNpb24YAiABKAlSB3ZlcnNpb24iNwoPRG93bmdyYWRlQWN0aW9uEgwKCFZBTElEQVRFEAASCgoGRU5BQkxFEAESCgoGQ0FOQ0VMEAIiYwoRRG93bmdyYWRlUmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXISGAoHdmVyc2lvbhgCIAEoCVIHdmVyc2lvbiIvChtEb3duZ3JhZGVWZXJzaW9uVGVzdFJlcXVlc3QSEAoDdmVyGAEgASgJUgN2ZXIiDwoNU3RhdHVzUmVxdWVzdCLbAwoOU3RhdHVzUmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXISGAoHdmVyc2lvbhgCIAEoCVIHdmVyc2lvbhIWCgZkYlNpemUYAyABKANSBmRiU2l6ZRIWCgZsZWFkZXIYBCABKARSBmxlYWRlchIcCglyYWZ0SW5kZXgYBSABKARSCXJhZnRJbmRleBIaCghyYWZ0VGVybRgGIAEoBFIIcmFmdFRlcm0SKgoQcmFmdEFwcGxpZWRJbmRleBgHIAEoBFIQcmFmdEFwcGxpZWRJbmRleBIWCgZlcnJvcnMYCCADKAlSBmVycm9ycxIgCgtkYlNpemVJblVzZRgJIAEoA1ILZGJTaXplSW5Vc2USHAoJaXNMZWFybmVyGAogASgIUglpc0xlYXJuZXISJgoOc3RvcmFnZVZlcnNpb24YCyABKAlSDnN0b3JhZ2VWZXJzaW9uEiAKC2RiU2l6ZVF1b3RhGAwgASgDUgtkYlNpemVRdW90YRJBCg1kb3duZ3JhZGVJbmZvGA0gASgLMhsuZXRjZHNlcnZlcnBiLkRvd25ncmFkZUluZm9SDWRvd25ncmFkZUluZm8iTwoNRG93bmdyYWRlSW5mbxIYCgdlbmFibGVkGAEgASgIUgdlbmFibGVkEiQKDXRhcmdldFZlcnNpb24YAiABKAlSDXRhcmdldFZlcnNpb24iDQoLSGFzaFJlcXVlc3QiWAoMSGFzaFJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyEhIKBGhhc2gYAiABKA1SBGhhc2giKwoNSGFzaEtWUmVxdWVzdBIaCghyZXZpc2lvbhgBIAEoA1IIcmV2aXNpb24iqgEKDkhhc2hLVlJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyEhIKBGhhc2gYAiABKA1SBGhhc2gSKQoQY29tcGFjdF9yZXZpc2lvbhgDIAEoA1IPY29tcGFjdFJldmlzaW9uEiMKDWhhc2hfcmV2aXNpb24YBCABKANSDGhhc2hSZXZpc2lvbiIRCg9TbmFwc2hvdFJlcXVlc3QinwEKEFNuYXBzaG90UmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXISJwoPcmVtYWluaW5nX2J5dGVzGAIgASgEUg5yZW1haW5pbmdCeXRlcxISCgRibG9iGAMgASgMUgRibG9iEhgKB3ZlcnNpb24YBCABKAlSB3ZlcnNpb24iEwoRQXV0aEVuYWJsZVJlcXVlc3QiFAoSQXV0aERpc2FibGVSZXF1ZXN0IhMKEUF1dGhTdGF0dXNSZXF1ZXN0IkUKE0F1dGhlbnRpY2F0ZVJlcXVlc3QSEgoEbmFtZRgBIAEoCVIEbmFtZRIaCghwYXNzd29yZBgCIAEoCVIIcGFzc3dvcmQingEKEkF1dGhVc2VyQWRkUmVxdWVzdBISCgRuYW1lGAEgASgJUgRuYW1lEhoKCHBhc3N3b3JkGAIgASgJUghwYXNzd29yZBIwCgdvcHRpb25zGAMgASgLMhYuYXV0aHBiLlVzZXJBZGRPcHRpb25zUgdvcHRpb25zEiYKDmhhc2hlZFBhc3N3b3JkGAQgASgJUg5oYXNoZWRQYXNzd29yZCIoChJBdXRoVXNlckdldFJlcXVlc3QSEgoEbmFtZRgBIAEoCVIEbmFtZSIrChVBdXRoVXNlckRlbGV0ZVJlcXVlc3QSEgoEbmFtZRgBIAEoCVIEbmFtZSJ3Ch1BdXRoVXNlckNoYW5nZVBhc3N3b3JkUmVxdWVzdBISCgRuYW1lGAEgASgJUgRuYW1lEhoKCHBhc3N3b3JkGAIgASgJUghwYXNzd29yZBImCg5oYXNoZWRQYXNzd29yZBgDIAEoCVIOaGFzaGVkUGFzc3dvcmQiQgoYQXV0aFVzZXJHcmFudFJvbGVSZXF1ZXN0EhIKBHVzZXIYASABKAlSBHVzZXISEgoEcm9sZRgCIAEoCVIEcm9sZSJDChlBdXRoVXNlclJldm9rZVJvbGVSZXF1ZXN0EhIKBG5hbWUYASABKAlSBG5hbWUSEgoEcm9sZRgCIAEoCVIEcm9sZSIoChJBdXRoUm9sZUFkZFJlcXVlc3QSEgoEbmFtZRgBIAEoCVIEbmFtZSIoChJBdXRoUm9sZUdldFJlcXVlc3QSEgoEcm9sZRgBIAEoCVIEcm9sZSIVChNBdXRoVXNlckxpc3RSZXF1ZXN0IhUKE0F1dGhSb2xlTGlzdFJlcXVlc3QiKwoVQXV0aFJvbGVEZWxldGVSZXF1ZXN0EhIKBHJvbGUYASABKAlSBHJvbGUiXAoeQXV0aFJvbGVHcmFudFBlcm1pc3Npb25SZXF1ZXN0EhIKBG5hbWUYASABKAlSBG5hbWUSJgoEcGVybRgCIAEoCzISLmF1dGhwYi5QZXJtaXNzaW9uUgRwZXJtImQKH0F1dGhSb2xlUmV2b2tlUGVybWlzc2lvblJlcXVlc3QSEgoEcm9sZRgBIAEoCVIEcm9sZRIQCgNrZXkYAiABKAxSA2tleRIbCglyYW5nZV9lbmQYAyABKAxSCHJhbmdlRW5kIkoKEkF1dGhFbmFibGVSZXNwb25zZRI0CgZoZWFkZXIYASABKAsyHC5ldGNkc2VydmVycGIuUmVzcG9uc2VIZWFkZXJSBmhlYWRlciJLChNBdXRoRGlzYWJsZVJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyIogBChJBdXRoU3RhdHVzUmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXISGAoHZW5hYmxlZBgCIAEoCFIHZW5hYmxlZBIiCgxhdXRoUmV2aXNpb24YAyABKARSDGF1dGhSZXZpc2lvbiJiChRBdXRoZW50aWNhdGVSZXNwb25zZRI0CgZoZWFkZXIYASABKAsyHC5ldGNkc2VydmVycGIuUmVzcG9uc2VIZWFkZXJSBmhlYWRlchIUCgV0b2tlbhgCIAEoCVIFdG9rZW4iSwoTQXV0aFVzZXJBZGRSZXNwb25zZRI0CgZoZWFkZXIYASABKAsyHC5ldGNkc2VydmVycGIuUmVzcG9uc2VIZWFkZXJSBmhlYWRlciJhChNBdXRoVXNlckdldFJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyEhQKBXJvbGVzGAIgAygJUgVyb2xlcyJOChZBdXRoVXNlckRlbGV0ZVJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyIlYKHkF1dGhVc2VyQ2hhbmdlUGFzc3dvcmRSZXNwb25zZRI0CgZoZWFkZXIYASABKAsyHC5ldGNkc2VydmVycGIuUmVzcG9uc2VIZWFkZXJSBmhlYWRlciJRChlBdXRoVXNlckdyYW50Um9sZVJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyIlIKGkF1dGhVc2VyUmV2b2tlUm9sZVJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyIksKE0F1dGhSb2xlQWRkUmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXIicwoTQXV0aFJvbGVHZXRSZXNwb25zZRI0CgZoZWFkZXIYASABKAsyHC5ldGNkc2VydmVycGIuUmVzcG9uc2VIZWFkZXJSBmhlYWRlchImCgRwZXJtGAIgAygLMhIuYXV0aHBiLlBlcm1pc3Npb25SBHBlcm0iYgoUQXV0aFJvbGVMaXN0UmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXISFAoFcm9sZXMYAiADKAlSBXJvbGVzImIKFEF1dGhVc2VyTGlzdFJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyEhQKBXVzZXJzGAIgAygJUgV1c2VycyJOChZBdXRoUm9sZURlbGV0ZVJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyIlcKH0F1dGhSb2xlR3JhbnRQZXJtaXNzaW9uUmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXIiWAogQXV0aFJvbGVSZXZva2VQZXJtaXNzaW9uUmVzcG9uc2USNAoGaGVhZGVyGAEgASgLMhwuZXRjZHNlcnZlcnBiLlJlc3BvbnNlSGVhZGVyUgZoZWFkZXIqLwoJQWxhcm1UeXBlEggKBE5PTkUQABILCgdOT1NQQUNFEAESCwoHQ09SUlVQVBACMrADCgJLVhJACgVSYW5nZRIaLmV0Y2RzZXJ2ZXJwYi5SYW5nZVJlcXVlc3QaGy5ldGNkc2VydmVycGIuUmFuZ2VSZXNwb25zZRJOCgtSYW5nZVN0cmVhbRIaLmV0Y2RzZXJ2ZXJwYi5SYW5nZVJlcXVlc3QaIS5ldGNkc2VydmVycGIuUmFuZ2VTdHJlYW1SZXNwb25zZTABEjoKA1B1dBIYLmV0Y2RzZXJ2ZXJwYi5QdXRSZXF1ZXN0GhkuZXRjZHNlcnZlcnBiLlB1dFJlc3BvbnNlElIKC0RlbGV0ZVJhbmdlEiAuZXRjZHNlcnZlcnBiLkRlbGV0ZVJhbmdlUmVxdWVzdBohLmV0Y2RzZXJ2ZXJwYi5EZWxldGVSYW5nZVJlc3BvbnNlEjoKA1R4bhIYLmV0Y2RzZXJ2ZXJwYi5UeG5SZXF1ZXN0GhkuZXRjZHNlcnZlcnBiLlR4blJlc3BvbnNlEkwKB0NvbXBhY3QSHy5ldGNkc2VydmVycGIuQ29tcGFjdGlvblJlcXVlc3QaIC5ldGNkc2VydmVycGIuQ29tcGFjdGlvblJlc3BvbnNlMk0KBVdhdGNoEkQKBVdhdGNoEhouZXRjZHNlcnZlcnBiLldhdGNoUmVxdWVzdBobLmV0Y2RzZXJ2ZXJwYi5XYXRjaFJlc3BvbnNlKAEwATLBAwoFTGVhc2USTwoKTGVhc2VHcmFudBIfLmV0Y2RzZXJ2ZXJwYi5MZWFzZUdyYW50UmVxdWVzdBogLmV0Y2RzZXJ2ZXJwYi5MZWFzZUdyYW50UmVzcG9uc2USUgoLTGVhc2VSZXZva2USIC5ldGNkc2VydmVycGIuTGVhc2VSZXZva2VSZXF1ZXN0GiEuZXRjZHNlcnZlcnBiLkxlYXNlUmV2b2tlUmVzcG9uc2USXwoOTGVhc2VLZWVwQWxpdmUSIy5ldGNkc2VydmVycGIuTGVhc2VLZWVwQWxpdmVSZXF1ZXN0GiQuZXRjZHNlcnZlcnBiLkxlYXNlS2VlcEFsaXZlUmVzcG9uc2UoATABEl4KD0xlYXNlVGltZVRvTGl2ZRIkLmV0Y2RzZXJ2ZXJwYi5MZWFzZVRpbWVUb0xpdmVSZXF1ZXN0GiUuZXRjZHNlcnZlcnBiLkxlYXNlVGltZVRvTGl2ZVJlc3BvbnNlElIKC0xlYXNlTGVhc2VzEiAuZXRjZHNlcnZlcnBiLkxlYXNlTGVhc2VzUmVxdWVzdBohLmV0Y2RzZXJ2ZXJwYi5MZWFzZUxlYXNlc1Jlc3BvbnNlMrADCgdDbHVzdGVyEkwKCU1lbWJlckFkZBIeLmV0Y2RzZXJ2ZXJwYi5NZW1iZXJBZGRSZXF1ZXN0Gh8uZXRjZHNlcnZlcnBiLk1lbWJlckFkZFJlc3BvbnNlElUKDE1lbWJlclJlbW92ZRIhLmV0Y2RzZXJ2ZXJwYi5NZW1iZXJSZW1vdmVSZXF1ZXN0GiIuZXRjZHNlcnZlcnBiLk1lbWJlclJlbW92ZVJlc3BvbnNlElUKDE1lbWJlclVwZGF0ZRIhLmV0Y2RzZXJ2ZXJwYi5NZW1iZXJVcGRhdGVSZXF1ZXN0GiIuZXRjZHNlcnZlcnBiLk1lbWJlclVwZGF0ZVJlc3BvbnNlEk8KCk1lbWJlckxpc3QSHy5ldGNkc2VydmVycGIuTWVtYmVyTGlzdFJlcXVlc3QaIC5ldGNkc2VydmVycGIuTWVtYmVyTGlzdFJlc3BvbnNlElgKDU1lbWJlclByb21vdGUSIi5ldGNkc2VydmVycGIuTWVtYmVyUHJvbW90ZVJlcXVlc3QaIy5ldGNkc2VydmVycGIuTWVtYmVyUHJvbW90ZVJlc3BvbnNlMtUECgtNYWludGVuYW5jZRJACgVBbGFybRIaLmV0Y2RzZXJ2ZXJwYi5BbGFybVJlcXVlc3QaGy5ldGNkc2VydmVycGIuQWxhcm1SZXNwb25zZRJDCgZTdGF0dXMSGy5ldGNkc2VydmVycGIuU3RhdHVzUmVxdWVzdBocLmV0Y2RzZXJ2ZXJwYi5TdGF0dXNSZXNwb25zZRJPCgpEZWZyYWdtZW50Eh8uZXRjZHNlcnZlcnBiLkRlZnJhZ21lbnRSZXF1ZXN0GiAuZXRjZHNlcnZlcnBiLkRlZnJhZ21lbnRSZXNwb25zZRI9CgRIYXNoEhkuZXRjZHNlcnZlcnBiLkhhc2hSZXF1ZXN0GhouZXRjZHNlcnZlcnBiLkhhc2hSZXNwb25zZRJDCgZIYXNoS1YSGy5ldGNkc2VydmVycGIuSGFzaEtWUmVxdWVzdBocLmV0Y2RzZXJ2ZXJwYi5IYXNoS1ZSZXNwb25zZRJLCghTbmFwc2hvdBIdLmV0Y2RzZXJ2ZXJwYi5TbmFwc2hvdFJlcXVlc3QaHi5ldGNkc2VydmVycGIuU25hcHNob3RSZXNwb25zZTABEk8KCk1vdmVMZWFkZXISHy5ldGNkc2VydmVycGIuTW92ZUxlYWRlclJlcXVlc3QaIC5ldGNkc2VydmVycGIuTW92ZUxlYWRlclJlc3BvbnNlEkwKCURvd25ncmFkZRIeLmV0Y2RzZXJ2ZXJwYi5Eb3duZ3JhZGVSZXF1ZXN0Gh8uZXRjZHNlcnZlcnBiLkRvd25ncmFkZVJlc3BvbnNlMo4MCgRBdXRoEk8KCkF1dGhFbmFibGUSHy5ldGNkc2VydmVycGIuQXV0aEVuYWJsZVJlcXVlc3QaIC5ldGNkc2VydmVycGIuQXV0aEVuYWJsZVJlc3BvbnNlElIKC0F1dGhEaXNhYmxlEiAuZXRjZHNlcnZlcnBiLkF1dGhEaXNhYmxlUmVxdWVzdBohLmV0Y2RzZXJ2ZXJwYi5BdXRoRGlzYWJsZVJlc3BvbnNlEk8KCkF1dGhTdGF0dXMSHy5ldGNkc2VydmVycGIuQXV0aFN0YXR1c1JlcXVlc3QaIC5ldGNkc2VydmVycGIuQXV0aFN0YXR1c1Jlc3BvbnNlElUKDEF1dGhlbnRpY2F0ZRIhLmV0Y2RzZXJ2ZXJwYi5BdXRoZW50aWNhdGVSZXF1ZXN0GiIuZXRjZHNlcnZlcnBiLkF1dGhlbnRpY2F0ZVJlc3BvbnNlEk4KB1VzZXJBZGQSIC5ldGNkc2VydmVycGIuQXV0aFVzZXJBZGRSZXF1ZXN0GiEuZXRjZHNlcnZlcnBiLkF1dGhVc2VyQWRkUmVzcG9uc2USTgoHVXNlckdldBIgLmV0Y2RzZXJ2ZXJwYi5BdXRoVXNlckdldFJlcXVlc3QaIS5ldGNkc2VydmVycGIuQXV0aFVzZXJHZXRSZXNwb25zZRJRCghVc2VyTGlzdBIhLmV0Y2RzZXJ2ZXJwYi5BdXRoVXNlckxpc3RSZXF1ZXN0GiIuZXRjZHNlcnZlcnBiLkF1dGhVc2VyTGlzdFJlc3BvbnNlElcKClVzZXJEZWxldGUSIy5ldGNkc2VydmVycGIuQXV0aFVzZXJEZWxldGVSZXF1ZXN0GiQuZXRjZHNlcnZlcnBiLkF1dGhVc2VyRGVsZXRlUmVzcG9uc2USbwoSVXNlckNoYW5nZVBhc3N3b3JkEisuZXRjZHNlcnZlcnBiLkF1dGhVc2VyQ2hhbmdlUGFzc3dvcmRSZXF1ZXN0GiwuZXRjZHNlcnZlcnBiLkF1dGhVc2VyQ2hhbmdlUGFzc3dvcmRSZXNwb25zZRJgCg1Vc2VyR3JhbnRSb2xlEiYuZXRjZHNlcnZlcnBiLkF1dGhVc2VyR3JhbnRSb2xlUmVxdWVzdBonLmV0Y2RzZXJ2ZXJwYi5BdXRoVXNlckdyYW50Um9sZVJlc3BvbnNlEmMKDlVzZXJSZXZva2VSb2xlEicuZXRjZHNlcnZlcnBiLkF1dGhVc2VyUmV2b2tlUm9sZVJlcXVlc3QaKC5ldGNkc2VydmVycGIuQXV0aFVzZXJSZXZva2VSb2xlUmVzcG9uc2USTgoHUm9sZUFkZBIgLmV0Y2RzZXJ2ZXJwYi5BdXRoUm9sZUFkZFJlcXVlc3QaIS5ldGNkc2VydmVycGIuQXV0aFJvbGVBZGRSZXNwb25zZRJOCgdSb2xlR2V0EiAuZXRjZHNlcnZlcnBiLkF1dGhSb2xlR2V0UmVxdWVzdBohLmV0Y2RzZXJ2ZXJwYi5BdXRoUm9sZUdldFJlc3BvbnNlElEKCFJvbGVMaXN0EiEuZXRjZHNlcnZlcnBiLkF1dGhSb2xlTGlzdFJlcXVlc3QaIi5ldGNkc2VydmVycGIuQXV0aFJvbGVMaXN0UmVzcG9uc2USVwoKUm9sZURlbGV0ZRIjLmV0Y2RzZXJ2ZXJwYi5BdXRoUm9sZURlbGV0ZVJlcXVlc3QaJC5ldGNkc2VydmVycGIuQXV0aFJvbGVEZWxldGVSZXNwb25zZRJyChNSb2xlR3JhbnRQZXJtaXNzaW9uEiwuZXRjZHNlcnZlcnBiLkF1dGhSb2xlR3JhbnRQZXJtaXNzaW9uUmVxdWVzdBotLmV0Y2RzZXJ2ZXJwYi5BdXRoUm9sZUdyYW50UGVybWlzc2lvblJlc3BvbnNlEnUKFFJvbGVSZXZva2VQZXJtaXNzaW9uEi0uZXRjZHNlcnZlcnBiLkF1dGhSb2xlUmV2b2tlUGVybWlzc2lvblJlcXVlc3QaLi5ldGNkc2VydmVycGIuQXV0aFJvbGVSZXZva2VQZXJtaXNzaW9uUmVzcG9uc2ViBnByb3RvMw==","ChVldGNkL3YzZWxlY3Rpb24ucHJvdG8SDHYzZWxlY3Rpb25wYhoNZXRjZC9rdi5wcm90bxoOZXRjZC9ycGMucHJvdG8iUQoPQ2FtcGFpZ25SZXF1ZXN0EhIKBG5hbWUYASABKAxSBG5hbWUSFAoFbGVhc2UYAiABKANSBWxlYXNlEhQKBXZhbHVlGAMgASgMUgV2YWx1ZSJ5ChBDYW1wYWlnblJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyEi8KBmxlYWRlchgCIAEoCzIXLnYzZWxlY3Rpb25wYi5MZWFkZXJLZXlSBmxlYWRlciJZCglMZWFkZXJLZXkSEgoEbmFtZRgBIAEoDFIEbmFtZRIQCgNrZXkYAiABKAxSA2tleRIQCgNyZXYYAyABKANSA3JldhIUCgVsZWFzZRgEIAEoA1IFbGVhc2UiIwoNTGVhZGVyUmVxdWVzdBISCgRuYW1lGAEgASgMUgRuYW1lImgKDkxlYWRlclJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyEiAKAmt2GAIgASgLMhAubXZjY3BiLktleVZhbHVlUgJrdiJACg1SZXNpZ25SZXF1ZXN0Ei8KBmxlYWRlchgBIAEoCzIXLnYzZWxlY3Rpb25wYi5MZWFkZXJLZXlSBmxlYWRlciJGCg5SZXNpZ25SZXNwb25zZRI0CgZoZWFkZXIYASABKAsyHC5ldGNkc2VydmVycGIuUmVzcG9uc2VIZWFkZXJSBmhlYWRlciJYCg9Qcm9jbGFpbVJlcXVlc3QSLwoGbGVhZGVyGAEgASgLMhcudjNlbGVjdGlvbnBiLkxlYWRlcktleVIGbGVhZGVyEhQKBXZhbHVlGAIgASgMUgV2YWx1ZSJIChBQcm9jbGFpbVJlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyMvICCghFbGVjdGlvbhJJCghDYW1wYWlnbhIdLnYzZWxlY3Rpb25wYi5DYW1wYWlnblJlcXVlc3QaHi52M2VsZWN0aW9ucGIuQ2FtcGFpZ25SZXNwb25zZRJJCghQcm9jbGFpbRIdLnYzZWxlY3Rpb25wYi5Qcm9jbGFpbVJlcXVlc3QaHi52M2VsZWN0aW9ucGIuUHJvY2xhaW1SZXNwb25zZRJDCgZMZWFkZXISGy52M2VsZWN0aW9ucGIuTGVhZGVyUmVxdWVzdBocLnYzZWxlY3Rpb25wYi5MZWFkZXJSZXNwb25zZRJGCgdPYnNlcnZlEhsudjNlbGVjdGlvbnBiLkxlYWRlclJlcXVlc3QaHC52M2VsZWN0aW9ucGIuTGVhZGVyUmVzcG9uc2UwARJDCgZSZXNpZ24SGy52M2VsZWN0aW9ucGIuUmVzaWduUmVxdWVzdBocLnYzZWxlY3Rpb25wYi5SZXNpZ25SZXNwb25zZWIGcHJvdG8z","ChFldGNkL3YzbG9jay5wcm90bxIIdjNsb2NrcGIaDmV0Y2QvcnBjLnByb3RvIjcKC0xvY2tSZXF1ZXN0EhIKBG5hbWUYASABKAxSBG5hbWUSFAoFbGVhc2UYAiABKANSBWxlYXNlIlYKDExvY2tSZXNwb25zZRI0CgZoZWFkZXIYASABKAsyHC5ldGNkc2VydmVycGIuUmVzcG9uc2VIZWFkZXJSBmhlYWRlchIQCgNrZXkYAiABKAxSA2tleSIhCg1VbmxvY2tSZXF1ZXN0EhAKA2tleRgBIAEoDFIDa2V5IkYKDlVubG9ja1Jlc3BvbnNlEjQKBmhlYWRlchgBIAEoCzIcLmV0Y2RzZXJ2ZXJwYi5SZXNwb25zZUhlYWRlclIGaGVhZGVyMnoKBExvY2sSNQoETG9jaxIVLnYzbG9ja3BiLkxvY2tSZXF1ZXN0GhYudjNsb2NrcGIuTG9ja1Jlc3BvbnNlEjsKBlVubG9jaxIXLnYzbG9ja3BiLlVubG9ja1JlcXVlc3QaGC52M2xvY2twYi5VbmxvY2tSZXNwb25zZWIGcHJvdG8z","ChFncnBjL2hlYWx0aC5wcm90bxIOZ3JwYy5oZWFsdGgudjEiLgoSSGVhbHRoQ2hlY2tSZXF1ZXN0EhgKB3NlcnZpY2UYASABKAlSB3NlcnZpY2UisQEKE0hlYWx0aENoZWNrUmVzcG9uc2USSQoGc3RhdHVzGAEgASgOMjEuZ3JwYy5oZWFsdGgudjEuSGVhbHRoQ2hlY2tSZXNwb25zZS5TZXJ2aW5nU3RhdHVzUgZzdGF0dXMiTwoNU2VydmluZ1N0YXR1cxILCgdVTktOT1dOEAASCwoHU0VSVklORxABEg8KC05PVF9TRVJWSU5HEAISEwoPU0VSVklDRV9VTktOT1dOEAMiEwoRSGVhbHRoTGlzdFJlcXVlc3QixAEKEkhlYWx0aExpc3RSZXNwb25zZRJMCghzdGF0dXNlcxgBIAMoCzIwLmdycGMuaGVhbHRoLnYxLkhlYWx0aExpc3RSZXNwb25zZS5TdGF0dXNlc0VudHJ5UghzdGF0dXNlcxpgCg1TdGF0dXNlc0VudHJ5EhAKA2tleRgBIAEoCVIDa2V5EjkKBXZhbHVlGAIgASgLMiMuZ3JwYy5oZWFsdGgudjEuSGVhbHRoQ2hlY2tSZXNwb25zZVIFdmFsdWU6AjgBMv0BCgZIZWFsdGgSUAoFQ2hlY2sSIi5ncnBjLmhlYWx0aC52MS5IZWFsdGhDaGVja1JlcXVlc3QaIy5ncnBjLmhlYWx0aC52MS5IZWFsdGhDaGVja1Jlc3BvbnNlElIKBVdhdGNoEiIuZ3JwYy5oZWFsdGgudjEuSGVhbHRoQ2hlY2tSZXF1ZXN0GiMuZ3JwYy5oZWFsdGgudjEuSGVhbHRoQ2hlY2tSZXNwb25zZTABEk0KBExpc3QSIS5ncnBjLmhlYWx0aC52MS5IZWFsdGhMaXN0UmVxdWVzdBoiLmdycGMuaGVhbHRoLnYxLkhlYWx0aExpc3RSZXNwb25zZWIGcHJvdG8z","Chdob2xkZmFzdC92MS9hZG1pbi5wcm90bxILaG9sZGZhc3QudjEi2AIKF0NoYW5nZU1lbWJlcnNoaXBSZXF1ZXN0EioKA2FkZBgBIAEoCzIWLmhvbGRmYXN0LnYxLkFkZE1lbWJlckgAUgNhZGQSMwoGcmVtb3ZlGAIgASgLMhkuaG9sZGZhc3QudjEuUmVtb3ZlTWVtYmVySABSBnJlbW92ZRI2Cgdwcm9tb3RlGAMgASgLMhouaG9sZGZhc3QudjEuUHJvbW90ZU1lbWJlckgAUgdwcm9tb3RlEjMKBnVwZGF0ZRgEIAEoCzIZLmhvbGRmYXN0LnYxLlVwZGF0ZU1lbWJlckgAUgZ1cGRhdGUSMwoHaGVhbGluZxgFIAEoCzIXLmhvbGRmYXN0LnYxLlNldEhlYWxpbmdIAFIHaGVhbGluZxIwCgZ2b3RlcnMYFCABKAsyFi5ob2xkZmFzdC52MS5TZXRWb3RlcnNIAFIGdm90ZXJzQggKBmNoYW5nZSKDAQoJQWRkTWVtYmVyEhIKBG5hbWUYASABKAlSBG5hbWUSIQoMcGVlcl9hZGRyZXNzGAIgASgJUgtwZWVyQWRkcmVzcxIlCg5jbGllbnRfYWRkcmVzcxgDIAEoCVINY2xpZW50QWRkcmVzcxIYCgdsZWFybmVyGAQgASgIUgdsZWFybmVyIh4KDFJlbW92ZU1lbWJlchIOCgJpZBgBIAEoBFICaWQiHwoNUHJvbW90ZU1lbWJlchIOCgJpZBgBIAEoBFICaWQiHQoJU2V0Vm90ZXJzEhAKA2lkcxgBIAMoBFIDaWRzImgKDFVwZGF0ZU1lbWJlchIOCgJpZBgBIAEoBFICaWQSIQoMcGVlcl9hZGRyZXNzGAIgASgJUgtwZWVyQWRkcmVzcxIlCg5jbGllbnRfYWRkcmVzcxgDIAEoCVINY2xpZW50QWRkcmVzcyIkCgpTZXRIZWFsaW5nEhYKBnBhdXNlZBgBIAEoCFIGcGF1c2VkIjgKEkxpc3RNZW1iZXJzUmVxdWVzdBIiCgxzZXJpYWxpemFibGUYASABKAhSDHNlcmlhbGl6YWJsZSJGChBMaXN0TWVtYmVyc1JlcGx5EjIKB21lbWJlcnMYASADKAsyGC5ob2xkZmFzdC52MS5BZG1pbk1lbWJlclIHbWVtYmVycyJbChVDaGFuZ2VNZW1iZXJzaGlwUmVwbHkSDgoCaWQYASABKARSAmlkEjIKB21lbWJlcnMYAiADKAsyGC5ob2xkZmFzdC52MS5BZG1pbk1lbWJlclIHbWVtYmVycyLmAwoLQWRtaW5NZW1iZXISDgoCaWQYASABKARSAmlkEhIKBG5hbWUYAiABKAlSBG5hbWUSIQoMcGVlcl9hZGRyZXNzGAMgASgJUgtwZWVyQWRkcmVzcxIlCg5jbGllbnRfYWRkcmVzcxgEIAEoCVINY2xpZW50QWRkcmVzcxIYCgdsZWFybmVyGAUgASgIUgdsZWFybmVyEhwKCXByb21vdGluZxgGIAEoCFIJcHJvbW90aW5nEhoKCHJlcGxhY2VzGAcgASgEUghyZXBsYWNlcxIYCgdzdGFydGVkGAggASgIUgdzdGFydGVkEjsKCmNvbm5lY3Rpb24YCSABKA4yGy5ob2xkZmFzdC52MS5QZWVyQ29ubmVjdGlvblIKY29ubmVjdGlvbhISCgR6b25lGAogASgJUgR6b25lEjUKCmpvaW50X2hhbGYYCyABKA4yFi5ob2xkZmFzdC52MS5Kb2ludEhhbGZSCWpvaW50SGFsZhIhCgxyZWFkX3JlcGxpY2EYDCABKAhSC3JlYWRSZXBsaWNhEhkKCHBlZXJfdXJsGA0gASgJUgdwZWVyVXJsEh0KCmNsaWVudF91cmwYDiABKAlSCWNsaWVudFVybBIWCgZyZWdpb24YFCABKAlSBnJlZ2lvbiIVChNEZXNjcmliZU5vZGVSZXF1ZXN0IucEChFEZXNjcmliZU5vZGVSZXBseRIYCgd2ZXJzaW9uGAEgASgJUgd2ZXJzaW9uEhYKBmNvbW1pdBgCIAEoCVIGY29tbWl0EiEKDHB1dHNfcmVmdXNlZBgDIAEoCVILcHV0c1JlZnVzZWQSKwoRZGVncmFkYXRpb25fbGV2ZWwYBCABKA1SEGRlZ3JhZGF0aW9uTGV2ZWwSFwoHYm9vdF9pZBgFIAEoCVIGYm9vdElkEhoKCHdhcm5pbmdzGAYgAygJUgh3YXJuaW5ncxIpChByZXN0YXJ0X3Byb2JsZW1zGAcgAygJUg9yZXN0YXJ0UHJvYmxlbXMSIwoNaGFzX2tleXNwYWNlcxgIIAEoCFIMaGFzS2V5c3BhY2VzEhoKCGtleXNwYWNlGAkgASgJUghrZXlzcGFjZRIuChNzdGFuZGJ5X2xhZ19zZWNvbmRzGBQgASgBUhFzdGFuZGJ5TGFnU2Vjb25kcxIqChFtZW1vcnlfdXNlZF9ieXRlcxgVIAEoBFIPbWVtb3J5VXNlZEJ5dGVzEi4KE21lbW9yeV9idWRnZXRfYnl0ZXMYFiABKARSEW1lbW9yeUJ1ZGdldEJ5dGVzEi8KBmxpbWl0cxgXIAMoCzIXLmhvbGRmYXN0LnYxLkxpbWl0SW5Vc2VSBmxpbWl0cxIwChRjbG9ja19vZmZzZXRfc2Vjb25kcxgYIAEoAVISY2xvY2tPZmZzZXRTZWNvbmRzEkAKDmRlZ3JhZGVkX25vZGVzGBkgAygLMhkuaG9sZGZhc3QudjEuRGVncmFkZWROb2RlUg1kZWdyYWRlZE5vZGVzImQKDERlZ3JhZGVkTm9kZRISCgRuYW1lGAEgASgJUgRuYW1lEhQKBWNhdXNlGAIgASgJUgVjYXVzZRIWCgZkZXRhaWwYAyABKAlSBmRldGFpbBISCgRwZWVyGAQgASgJUgRwZWVyImgKCkxpbWl0SW5Vc2USGgoIa2V5c3BhY2UYASABKAlSCGtleXNwYWNlEhQKBWxpbWl0GAIgASgJUgVsaW1pdBIUCgVzaGFyZRgDIAEoAVIFc2hhcmUSEgoEdXNlchgEIAEoCVIEdXNlciIVChNEZXNjcmliZUxvYWRSZXF1ZXN0IqQEChFEZXNjcmliZUxvYWRSZXBseRISCgRuYW1lGAEgASgJUgRuYW1lEhIKBHJvbGUYAiABKAlSBHJvbGUSJQoOdXB0aW1lX3NlY29uZHMYAyABKAFSDXVwdGltZVNlY29uZHMSHwoLY3B1X3NlY29uZHMYBCABKAFSCmNwdVNlY29uZHMSMgoFcmVhZHMYBSABKAsyHC5ob2xkZmFzdC52MS5PcGVyYXRpb25Db3VudHNSBXJlYWRzEjQKBndyaXRlcxgGIAEoCzIcLmhvbGRmYXN0LnYxLk9wZXJhdGlvbkNvdW50c1IGd3JpdGVzEiUKDnJlY2VpdmVkX2J5dGVzGAcgASgBUg1yZWNlaXZlZEJ5dGVzEh0KCnNlbnRfYnl0ZXMYCCABKAFSCXNlbnRCeXRlcxIgCgtjb25uZWN0aW9ucxgJIAEoDVILY29ubmVjdGlvbnMSGAoHd2F0Y2hlcxgKIAEoDVIHd2F0Y2hlcxIWCgZldmVudHMYCyABKAFSBmV2ZW50cxI3ChhldmVudF9sb29wX2RlbGF5X3NlY29uZHMYDCABKAFSFWV2ZW50TG9vcERlbGF5U2Vjb25kcxIsCgRrZXlzGA0gAygLMhguaG9sZGZhc3QudjEuRnJlcXVlbnRLZXlSBGtleXMSNAoIcHJlZml4ZXMYDiADKAsyGC5ob2xkZmFzdC52MS5GcmVxdWVudEtleVIIcHJlZml4ZXMiRwoPT3BlcmF0aW9uQ291bnRzEhYKBmZhaWxlZBgBIAEoAVIGZmFpbGVkEhwKCWR1cmF0aW9ucxgCIAMoAVIJZHVyYXRpb25zInUKC0ZyZXF1ZW50S2V5EhAKA2tleRgBIAEoDFIDa2V5EigKEHJlYWRzX3Blcl9zZWNvbmQYAiABKAFSDnJlYWRzUGVyU2Vjb25kEioKEXdyaXRlc19wZXJfc2Vjb25kGAMgASgBUg93cml0ZXNQZXJTZWNvbmQiFwoVRXhwbGFpbkhlYWxpbmdSZXF1ZXN0IjMKE0V4cGxhaW5IZWFsaW5nUmVwbHkSHAoJZGVjaXNpb25zGAEgAygJUglkZWNpc2lvbnMiMAoRTW92ZUxlYWRlclJlcXVlc3QSGwoJdGFyZ2V0X2lkGAEgASgEUgh0YXJnZXRJZCIuCg9Nb3ZlTGVhZGVyUmVwbHkSGwoJbGVhZGVyX2lkGAEgASgEUghsZWFkZXJJZCInCg9TdG9wTm9kZVJlcXVlc3QSFAoFZm9yY2UYASABKAhSBWZvcmNlIg8KDVN0b3BOb2RlUmVwbHkiFwoVR2V0Q2x1c3RlckZpbGVSZXF1ZXN0IikKE0dldENsdXN0ZXJGaWxlUmVwbHkSEgoEdGV4dBgBIAEoCVIEdGV4dConCglKb2ludEhhbGYSCAoEQk9USBAAEgcKA05FVxABEgcKA09MRBACKj4KDlBlZXJDb25uZWN0aW9uEgsKB1VOS05PV04QABINCglDT05ORUNURUQQARIQCgxESVNDT05ORUNURUQQAjKaBQoFQWRtaW4STQoLTGlzdE1lbWJlcnMSHy5ob2xkZmFzdC52MS5MaXN0TWVtYmVyc1JlcXVlc3QaHS5ob2xkZmFzdC52MS5MaXN0TWVtYmVyc1JlcGx5ElwKEENoYW5nZU1lbWJlcnNoaXASJC5ob2xkZmFzdC52MS5DaGFuZ2VNZW1iZXJzaGlwUmVxdWVzdBoiLmhvbGRmYXN0LnYxLkNoYW5nZU1lbWJlcnNoaXBSZXBseRJKCgpNb3ZlTGVhZGVyEh4uaG9sZGZhc3QudjEuTW92ZUxlYWRlclJlcXVlc3QaHC5ob2xkZmFzdC52MS5Nb3ZlTGVhZGVyUmVwbHkSUAoMRGVzY3JpYmVOb2RlEiAuaG9sZGZhc3QudjEuRGVzY3JpYmVOb2RlUmVxdWVzdBoeLmhvbGRmYXN0LnYxLkRlc2NyaWJlTm9kZVJlcGx5ElAKDERlc2NyaWJlTG9hZBIgLmhvbGRmYXN0LnYxLkRlc2NyaWJlTG9hZFJlcXVlc3QaHi5ob2xkZmFzdC52MS5EZXNjcmliZUxvYWRSZXBseRJECghTdG9wTm9kZRIcLmhvbGRmYXN0LnYxLlN0b3BOb2RlUmVxdWVzdBoaLmhvbGRmYXN0LnYxLlN0b3BOb2RlUmVwbHkSVgoOR2V0Q2x1c3RlckZpbGUSIi5ob2xkZmFzdC52MS5HZXRDbHVzdGVyRmlsZVJlcXVlc3QaIC5ob2xkZmFzdC52MS5HZXRDbHVzdGVyRmlsZVJlcGx5ElYKDkV4cGxhaW5IZWFsaW5nEiIuaG9sZGZhc3QudjEuRXhwbGFpbkhlYWxpbmdSZXF1ZXN0GiAuaG9sZGZhc3QudjEuRXhwbGFpbkhlYWxpbmdSZXBseWIGcHJvdG8z","Chtob2xkZmFzdC92MS9rZXlzcGFjZXMucHJvdG8SC2hvbGRmYXN0LnYxIvoBChBLZXlzcGFjZVNldHRpbmdzEiQKC3F1b3RhX2J5dGVzGAEgASgESABSCnF1b3RhQnl0ZXOIAQESJAoLbGVhZGVyX3pvbmUYAiABKAlIAVIKbGVhZGVyWm9uZYgBARIzChNyZXF1ZXN0c19wZXJfc2Vjb25kGAMgASgESAJSEXJlcXVlc3RzUGVyU2Vjb25kiAEBEi0KBXVzZXJzGAQgASgLMhcuaG9sZGZhc3QudjEuQm91bmRVc2Vyc1IFdXNlcnNCDgoMX3F1b3RhX2J5dGVzQg4KDF9sZWFkZXJfem9uZUIWChRfcmVxdWVzdHNfcGVyX3NlY29uZCIiCgpCb3VuZFVzZXJzEhQKBW5hbWVzGAEgAygJUgVuYW1lcyKWAwoTS2V5c3BhY2VEZXNjcmlwdGlvbhISCgRuYW1lGAEgASgJUgRuYW1lEg4KAmlkGAIgASgEUgJpZBIaCghyZXBsaWNhcxgDIAEoDVIIcmVwbGljYXMSOQoIc2V0dGluZ3MYBCABKAsyHS5ob2xkZmFzdC52MS5LZXlzcGFjZVNldHRpbmdzUghzZXR0aW5ncxIWCgZoZWFsdGgYBSABKAlSBmhlYWx0aBIWCgZsZWFkZXIYBiABKAlSBmxlYWRlchIaCghyZXZpc2lvbhgHIAEoBFIIcmV2aXNpb24SHwoLc3RhdGVfYnl0ZXMYCCABKARSCnN0YXRlQnl0ZXMSFgoGYWxhcm1zGAkgAygJUgZhbGFybXMSFAoFbm9kZXMYCiADKAlSBW5vZGVzEjUKB21lbWJlcnMYCyADKAsyGy5ob2xkZmFzdC52MS5LZXlzcGFjZU1lbWJlclIHbWVtYmVycxIaCghzdGFuZGJ5cxgUIAMoCVIIc3RhbmRieXMSFgoGcXVvcnVtGB4gASgNUgZxdW9ydW0ifgoOS2V5c3BhY2VNZW1iZXISEgoEbm9kZRgBIAEoCVIEbm9kZRISCgR6b25lGAIgASgJUgR6b25lEhIKBHJvbGUYAyABKAlSBHJvbGUSGAoHcHJvYmxlbRgEIAEoCVIHcHJvYmxlbRIWCgZiZWhpbmQYHiABKAhSBmJlaGluZCKUAQoVQ3JlYXRlS2V5c3BhY2VSZXF1ZXN0EhIKBG5hbWUYASABKAlSBG5hbWUSHwoIcmVwbGljYXMYAiABKARIAFIIcmVwbGljYXOIAQESOQoIc2V0dGluZ3MYAyABKAsyHS5ob2xkZmFzdC52MS5LZXlzcGFjZVNldHRpbmdzUghzZXR0aW5nc0ILCglfcmVwbGljYXMiXQoWUmVzdG9yZUtleXNwYWNlUmVxdWVzdBIvCgVzdGFydBgBIAEoCzIZLmhvbGRmYXN0LnYxLlJlc3RvcmVTdGFydFIFc3RhcnQSEgoEYmxvYhgCIAEoDFIEYmxvYiLpAQoMUmVzdG9yZVN0YXJ0Ej4KCGtleXNwYWNlGAEgASgLMiIuaG9sZGZhc3QudjEuQ3JlYXRlS2V5c3BhY2VSZXF1ZXN0UghrZXlzcGFjZRIoCg1idW1wX3JldmlzaW9uGAIgASgESABSDGJ1bXBSZXZpc2lvbogBARIpChBoaWdoZXN0X3JldmlzaW9uGAMgASgEUg9oaWdoZXN0UmV2aXNpb24SGAoHaGlzdG9yeRgEIAEoCVIHaGlzdG9yeRIYCgdyZXBsYWNlGAUgASgIUgdyZXBsYWNlQhAKDl9idW1wX3JldmlzaW9uInMKFFJlc3RvcmVLZXlzcGFjZVJlcGx5EhoKCHJldmlzaW9uGAEgASgEUghyZXZpc2lvbhIrChFzbmFwc2hvdF9yZXZpc2lvbhgCIAEoBFIQc25hcHNob3RSZXZpc2lvbhISCgRrZXlzGAMgASgEUgRrZXlzIhYKFExpc3RLZXlzcGFjZXNSZXF1ZXN0IusBChJMaXN0S2V5c3BhY2VzUmVwbHkSPgoJa2V5c3BhY2VzGAEgAygLMiAuaG9sZGZhc3QudjEuS2V5c3BhY2VEZXNjcmlwdGlvblIJa2V5c3BhY2VzEhwKCWNvbmZpcm1lZBgCIAEoCFIJY29uZmlybWVkEh0KCmNsdXN0ZXJfaWQYAyABKARSCWNsdXN0ZXJJZBIjCg1kcmFpbmVkX25vZGVzGAQgAygJUgxkcmFpbmVkTm9kZXMSMwoGYWJzZW50GAUgAygLMhsuaG9sZGZhc3QudjEuQWJzZW50S2V5c3BhY2VSBmFic2VudCKTAQoOQWJzZW50S2V5c3BhY2USEgoEbmFtZRgBIAEoCVIEbmFtZRIaCghyZXBsaWNhcxgCIAEoDVIIcmVwbGljYXMSOQoIc2V0dGluZ3MYAyABKAsyHS5ob2xkZmFzdC52MS5LZXlzcGFjZVNldHRpbmdzUghzZXR0aW5ncxIWCgZyZWFzb24YBCABKAlSBnJlYXNvbiItChdEZXNjcmliZUtleXNwYWNlUmVxdWVzdBISCgRuYW1lGAEgASgJUgRuYW1lImYKFVVwZGF0ZUtleXNwYWNlUmVxdWVzdBISCgRuYW1lGAEgASgJUgRuYW1lEjkKCHNldHRpbmdzGAIgASgLMh0uaG9sZGZhc3QudjEuS2V5c3BhY2VTZXR0aW5nc1IIc2V0dGluZ3MiKQoTRHJvcEtleXNwYWNlUmVxdWVzdBISCgRuYW1lGAEgASgJUgRuYW1lIhMKEURyb3BLZXlzcGFjZVJlcGx5IjoKEERyYWluTm9kZVJlcXVlc3QSEgoEbmFtZRgBIAEoCVIEbmFtZRISCgR1bmRvGAIgASgIUgR1bmRvIhAKDkRyYWluTm9kZVJlcGx5Ij0KDlJlY292ZXJSZXF1ZXN0EhIKBGxvc3QYASADKAlSBGxvc3QSFwoHcGxhbl9pZBgCIAEoCVIGcGxhbklkIpUBCgxSZWNvdmVyeVBsYW4SDgoCaWQYASABKAlSAmlkEhwKCXN1cnZpdm9ycxgCIAMoCVIJc3Vydml2b3JzEhoKCGNvbXBsZXRlGAMgASgIUghjb21wbGV0ZRI7CglrZXlzcGFjZXMYBCADKAsyHS5ob2xkZmFzdC52MS5LZXlzcGFjZVJlY292ZXJ5UglrZXlzcGFjZXMiigEKEEtleXNwYWNlUmVjb3ZlcnkSEgoEbmFtZRgBIAEoCVIEbmFtZRIWCgZhY3Rpb24YAiABKAlSBmFjdGlvbhISCgRub2RlGAMgASgJUgRub2RlEhoKCHJldmlzaW9uGAQgASgEUghyZXZpc2lvbhIaCghwcm9ibGVtcxgFIAMoCVIIcHJvYmxlbXMy/QUKCUtleXNwYWNlcxJWCg5DcmVhdGVLZXlzcGFjZRIiLmhvbGRmYXN0LnYxLkNyZWF0ZUtleXNwYWNlUmVxdWVzdBogLmhvbGRmYXN0LnYxLktleXNwYWNlRGVzY3JpcHRpb24SXQoPUmVzdG9yZUtleXNwYWNlEiMuaG9sZGZhc3QudjEuUmVzdG9yZUtleXNwYWNlUmVxdWVzdBohLmhvbGRmYXN0LnYxLlJlc3RvcmVLZXlzcGFjZVJlcGx5KAEwARJTCg1MaXN0S2V5c3BhY2VzEiEuaG9sZGZhc3QudjEuTGlzdEtleXNwYWNlc1JlcXVlc3QaHy5ob2xkZmFzdC52MS5MaXN0S2V5c3BhY2VzUmVwbHkSWgoQRGVzY3JpYmVLZXlzcGFjZRIkLmhvbGRmYXN0LnYxLkRlc2NyaWJlS2V5c3BhY2VSZXF1ZXN0GiAuaG9sZGZhc3QudjEuS2V5c3BhY2VEZXNjcmlwdGlvbhJWCg5VcGRhdGVLZXlzcGFjZRIiLmhvbGRmYXN0LnYxLlVwZGF0ZUtleXNwYWNlUmVxdWVzdBogLmhvbGRmYXN0LnYxLktleXNwYWNlRGVzY3JpcHRpb24SUAoMRHJvcEtleXNwYWNlEiAuaG9sZGZhc3QudjEuRHJvcEtleXNwYWNlUmVxdWVzdBoeLmhvbGRmYXN0LnYxLkRyb3BLZXlzcGFjZVJlcGx5ElIKDkZvcmdldEtleXNwYWNlEiAuaG9sZGZhc3QudjEuRHJvcEtleXNwYWNlUmVxdWVzdBoeLmhvbGRmYXN0LnYxLkRyb3BLZXlzcGFjZVJlcGx5EkcKCURyYWluTm9kZRIdLmhvbGRmYXN0LnYxLkRyYWluTm9kZVJlcXVlc3QaGy5ob2xkZmFzdC52MS5EcmFpbk5vZGVSZXBseRJBCgdSZWNvdmVyEhsuaG9sZGZhc3QudjEuUmVjb3ZlclJlcXVlc3QaGS5ob2xkZmFzdC52MS5SZWNvdmVyeVBsYW5iBnByb3RvMw==","Chlob2xkZmFzdC92MS9zZXNzaW9uLnByb3RvEgtob2xkZmFzdC52MSKwAQoMU2Vzc2lvbkZyYW1lEjEKBXN0YXJ0GAEgASgLMhkuaG9sZGZhc3QudjEuU2Vzc2lvblN0YXJ0SABSBXN0YXJ0EjcKB3JlcXVlc3QYAiABKAsyGy5ob2xkZmFzdC52MS5TZXNzaW9uUmVxdWVzdEgAUgdyZXF1ZXN0EisKA2VuZBgDIAEoCzIXLmhvbGRmYXN0LnYxLlNlc3Npb25FbmRIAFIDZW5kQgcKBWZyYW1lIlUKDFNlc3Npb25TdGFydBIaCghwcm90b2NvbBgEIAEoDVIIcHJvdG9jb2wSHQoKc2Vzc2lvbl9pZBgCIAEoDFIJc2Vzc2lvbklkSgQIARACSgQIAxAEIgwKClNlc3Npb25FbmQiiAIKDlNlc3Npb25SZXF1ZXN0EhoKCGNvbW1hbmRzGAEgASgMUghjb21tYW5kcxIXCgdyZWFkX2lkGAIgASgEUgZyZWFkSWQSGAoHcXVlcmllcxgDIAEoDFIHcXVlcmllcxIdCgp0aW1lb3V0X21zGAQgASgNUgl0aW1lb3V0TXMSIgoMc2VyaWFsaXphYmxlGAUgASgIUgxzZXJpYWxpemFibGUSGgoIcHJpb3JpdHkYBiABKAlSCHByaW9yaXR5EiUKDmNvbW1hbmRfdHJhY2VzGAcgAygJUg1jb21tYW5kVHJhY2VzEiEKDHF1ZXJ5X3RyYWNlcxgIIAMoCVILcXVlcnlUcmFjZXMiiAIKDFNlc3Npb25SZXBseRI3CgdzdGFydGVkGAEgASgLMhsuaG9sZGZhc3QudjEuU2Vzc2lvblN0YXJ0ZWRIAFIHc3RhcnRlZBI3CgdyZXN1bHRzGAIgASgLMhsuaG9sZGZhc3QudjEuU2Vzc2lvblJlc3VsdHNIAFIHcmVzdWx0cxJECgxyZWFkX3Jlc3VsdHMYAyABKAsyHy5ob2xkZmFzdC52MS5TZXNzaW9uUmVhZFJlc3VsdHNIAFILcmVhZFJlc3VsdHMSNwoHZmFpbHVyZRgEIAEoCzIbLmhvbGRmYXN0LnYxLlNlc3Npb25GYWlsdXJlSABSB2ZhaWx1cmVCBwoFcmVwbHkiuAMKDlNlc3Npb25TdGFydGVkEhoKCHByb3RvY29sGAEgASgNUghwcm90b2NvbBIdCgpjbHVzdGVyX2lkGAIgASgEUgljbHVzdGVySWQSGwoJbWVtYmVyX2lkGAMgASgEUghtZW1iZXJJZBIWCgZ3aW5kb3cYBCABKA1SBndpbmRvdxIqChFyZXF1ZXN0X2J5dGVzX21heBgFIAEoDVIPcmVxdWVzdEJ5dGVzTWF4EhwKCWVuZHBvaW50cxgGIAMoCVIJZW5kcG9pbnRzEisKEWRlZ3JhZGF0aW9uX2xldmVsGAcgASgNUhBkZWdyYWRhdGlvbkxldmVsEhQKBXpvbmVzGAggAygJUgV6b25lcxInCg9sZWFkZXJfZW5kcG9pbnQYCSABKAlSDmxlYWRlckVuZHBvaW50EiIKDWluX2ZsaWdodF9tYXgYCiABKA1SC2luRmxpZ2h0TWF4Ei0KE2luX2ZsaWdodF9ieXRlc19tYXgYCyABKA1SEGluRmxpZ2h0Qnl0ZXNNYXgSLQoSZGVncmFkZWRfZW5kcG9pbnRzGAwgAygJUhFkZWdyYWRlZEVuZHBvaW50cyJRCg5TZXNzaW9uUmVzdWx0cxIlCg5maXJzdF9zZXF1ZW5jZRgBIAEoBFINZmlyc3RTZXF1ZW5jZRIYCgdyZXN1bHRzGAIgASgMUgdyZXN1bHRzIl4KElNlc3Npb25SZWFkUmVzdWx0cxIXCgdyZWFkX2lkGAEgASgEUgZyZWFkSWQSGAoHcmVzdWx0cxgCIAEoDFIHcmVzdWx0cxIVCgZhZ2VfbXMYAyABKARSBWFnZU1zIrYBCg5TZXNzaW9uRmFpbHVyZRIlCg5maXJzdF9zZXF1ZW5jZRgBIAEoBFINZmlyc3RTZXF1ZW5jZRIXCgdyZWFkX2lkGAIgASgEUgZyZWFkSWQSEgoEY29kZRgDIAEoCVIEY29kZRIYCgdtZXNzYWdlGAQgASgJUgdtZXNzYWdlEhgKB291dGNvbWUYBSABKAlSB291dGNvbWUSHAoJcmV0cnlhYmxlGAYgASgIUglyZXRyeWFibGUySwoHU2Vzc2lvbhJACgRPcGVuEhkuaG9sZGZhc3QudjEuU2Vzc2lvbkZyYW1lGhkuaG9sZGZhc3QudjEuU2Vzc2lvblJlcGx5KAEwAWIGcHJvdG8z"].map((text) => Buffer.from(text, "base64"));
export const CLIENT_DEFINITION: PackageDefinition = {
  "authpb.UserAddOptions": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"UserAddOptions","field":[{"name":"no_password","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "authpb.User": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"User","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"password","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"roles","number":3,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"options","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"UserAddOptions"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "authpb.Permission": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"Permission","field":[{"name":"permType","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_ENUM","typeName":"Type"},{"name":"key","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"range_end","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "authpb.Role": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"Role","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"keyPermission","number":2,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"Permission"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "mvccpb.KeyValue": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"KeyValue","field":[{"name":"key","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"create_revision","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"mod_revision","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"version","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"value","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"lease","number":6,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "mvccpb.Event": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"Event","field":[{"name":"type","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_ENUM","typeName":"EventType"},{"name":"kv","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"KeyValue"},{"name":"prev_kv","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"KeyValue"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.KV": {
    Range: methodDefinition({"path":"/etcdserverpb.KV/Range","requestStream":false,"responseStream":false,"originalName":"range","requestType":{"type":{"name":"RangeRequest"}}}, etcdserverpb_RangeRequest, etcdserverpb_RangeResponse),
    RangeStream: methodDefinition({"path":"/etcdserverpb.KV/RangeStream","requestStream":false,"responseStream":true,"originalName":"rangeStream","requestType":{"type":{"name":"RangeRequest"}}}, etcdserverpb_RangeRequest, etcdserverpb_RangeStreamResponse),
    Put: methodDefinition({"path":"/etcdserverpb.KV/Put","requestStream":false,"responseStream":false,"originalName":"put","requestType":{"type":{"name":"PutRequest"}}}, etcdserverpb_PutRequest, etcdserverpb_PutResponse),
    DeleteRange: methodDefinition({"path":"/etcdserverpb.KV/DeleteRange","requestStream":false,"responseStream":false,"originalName":"deleteRange","requestType":{"type":{"name":"DeleteRangeRequest"}}}, etcdserverpb_DeleteRangeRequest, etcdserverpb_DeleteRangeResponse),
    Txn: methodDefinition({"path":"/etcdserverpb.KV/Txn","requestStream":false,"responseStream":false,"originalName":"txn","requestType":{"type":{"name":"TxnRequest"}}}, etcdserverpb_TxnRequest, etcdserverpb_TxnResponse),
    Compact: methodDefinition({"path":"/etcdserverpb.KV/Compact","requestStream":false,"responseStream":false,"originalName":"compact","requestType":{"type":{"name":"CompactionRequest"}}}, etcdserverpb_CompactionRequest, etcdserverpb_CompactionResponse),},
  "etcdserverpb.Watch": {
    Watch: methodDefinition({"path":"/etcdserverpb.Watch/Watch","requestStream":true,"responseStream":true,"originalName":"watch","requestType":{"type":{"name":"WatchRequest"}}}, etcdserverpb_WatchRequest, etcdserverpb_WatchResponse),},
  "etcdserverpb.Lease": {
    LeaseGrant: methodDefinition({"path":"/etcdserverpb.Lease/LeaseGrant","requestStream":false,"responseStream":false,"originalName":"leaseGrant","requestType":{"type":{"name":"LeaseGrantRequest"}}}, etcdserverpb_LeaseGrantRequest, etcdserverpb_LeaseGrantResponse),
    LeaseRevoke: methodDefinition({"path":"/etcdserverpb.Lease/LeaseRevoke","requestStream":false,"responseStream":false,"originalName":"leaseRevoke","requestType":{"type":{"name":"LeaseRevokeRequest"}}}, etcdserverpb_LeaseRevokeRequest, etcdserverpb_LeaseRevokeResponse),
    LeaseKeepAlive: methodDefinition({"path":"/etcdserverpb.Lease/LeaseKeepAlive","requestStream":true,"responseStream":true,"originalName":"leaseKeepAlive","requestType":{"type":{"name":"LeaseKeepAliveRequest"}}}, etcdserverpb_LeaseKeepAliveRequest, etcdserverpb_LeaseKeepAliveResponse),
    LeaseTimeToLive: methodDefinition({"path":"/etcdserverpb.Lease/LeaseTimeToLive","requestStream":false,"responseStream":false,"originalName":"leaseTimeToLive","requestType":{"type":{"name":"LeaseTimeToLiveRequest"}}}, etcdserverpb_LeaseTimeToLiveRequest, etcdserverpb_LeaseTimeToLiveResponse),
    LeaseLeases: methodDefinition({"path":"/etcdserverpb.Lease/LeaseLeases","requestStream":false,"responseStream":false,"originalName":"leaseLeases","requestType":{"type":{"name":"LeaseLeasesRequest"}}}, etcdserverpb_LeaseLeasesRequest, etcdserverpb_LeaseLeasesResponse),},
  "etcdserverpb.Cluster": {
    MemberAdd: methodDefinition({"path":"/etcdserverpb.Cluster/MemberAdd","requestStream":false,"responseStream":false,"originalName":"memberAdd","requestType":{"type":{"name":"MemberAddRequest"}}}, etcdserverpb_MemberAddRequest, etcdserverpb_MemberAddResponse),
    MemberRemove: methodDefinition({"path":"/etcdserverpb.Cluster/MemberRemove","requestStream":false,"responseStream":false,"originalName":"memberRemove","requestType":{"type":{"name":"MemberRemoveRequest"}}}, etcdserverpb_MemberRemoveRequest, etcdserverpb_MemberRemoveResponse),
    MemberUpdate: methodDefinition({"path":"/etcdserverpb.Cluster/MemberUpdate","requestStream":false,"responseStream":false,"originalName":"memberUpdate","requestType":{"type":{"name":"MemberUpdateRequest"}}}, etcdserverpb_MemberUpdateRequest, etcdserverpb_MemberUpdateResponse),
    MemberList: methodDefinition({"path":"/etcdserverpb.Cluster/MemberList","requestStream":false,"responseStream":false,"originalName":"memberList","requestType":{"type":{"name":"MemberListRequest"}}}, etcdserverpb_MemberListRequest, etcdserverpb_MemberListResponse),
    MemberPromote: methodDefinition({"path":"/etcdserverpb.Cluster/MemberPromote","requestStream":false,"responseStream":false,"originalName":"memberPromote","requestType":{"type":{"name":"MemberPromoteRequest"}}}, etcdserverpb_MemberPromoteRequest, etcdserverpb_MemberPromoteResponse),},
  "etcdserverpb.Maintenance": {
    Alarm: methodDefinition({"path":"/etcdserverpb.Maintenance/Alarm","requestStream":false,"responseStream":false,"originalName":"alarm","requestType":{"type":{"name":"AlarmRequest"}}}, etcdserverpb_AlarmRequest, etcdserverpb_AlarmResponse),
    Status: methodDefinition({"path":"/etcdserverpb.Maintenance/Status","requestStream":false,"responseStream":false,"originalName":"status","requestType":{"type":{"name":"StatusRequest"}}}, etcdserverpb_StatusRequest, etcdserverpb_StatusResponse),
    Defragment: methodDefinition({"path":"/etcdserverpb.Maintenance/Defragment","requestStream":false,"responseStream":false,"originalName":"defragment","requestType":{"type":{"name":"DefragmentRequest"}}}, etcdserverpb_DefragmentRequest, etcdserverpb_DefragmentResponse),
    Hash: methodDefinition({"path":"/etcdserverpb.Maintenance/Hash","requestStream":false,"responseStream":false,"originalName":"hash","requestType":{"type":{"name":"HashRequest"}}}, etcdserverpb_HashRequest, etcdserverpb_HashResponse),
    HashKV: methodDefinition({"path":"/etcdserverpb.Maintenance/HashKV","requestStream":false,"responseStream":false,"originalName":"hashKv","requestType":{"type":{"name":"HashKVRequest"}}}, etcdserverpb_HashKVRequest, etcdserverpb_HashKVResponse),
    Snapshot: methodDefinition({"path":"/etcdserverpb.Maintenance/Snapshot","requestStream":false,"responseStream":true,"originalName":"snapshot","requestType":{"type":{"name":"SnapshotRequest"}}}, etcdserverpb_SnapshotRequest, etcdserverpb_SnapshotResponse),
    MoveLeader: methodDefinition({"path":"/etcdserverpb.Maintenance/MoveLeader","requestStream":false,"responseStream":false,"originalName":"moveLeader","requestType":{"type":{"name":"MoveLeaderRequest"}}}, etcdserverpb_MoveLeaderRequest, etcdserverpb_MoveLeaderResponse),
    Downgrade: methodDefinition({"path":"/etcdserverpb.Maintenance/Downgrade","requestStream":false,"responseStream":false,"originalName":"downgrade","requestType":{"type":{"name":"DowngradeRequest"}}}, etcdserverpb_DowngradeRequest, etcdserverpb_DowngradeResponse),},
  "etcdserverpb.Auth": {
    AuthEnable: methodDefinition({"path":"/etcdserverpb.Auth/AuthEnable","requestStream":false,"responseStream":false,"originalName":"authEnable","requestType":{"type":{"name":"AuthEnableRequest"}}}, etcdserverpb_AuthEnableRequest, etcdserverpb_AuthEnableResponse),
    AuthDisable: methodDefinition({"path":"/etcdserverpb.Auth/AuthDisable","requestStream":false,"responseStream":false,"originalName":"authDisable","requestType":{"type":{"name":"AuthDisableRequest"}}}, etcdserverpb_AuthDisableRequest, etcdserverpb_AuthDisableResponse),
    AuthStatus: methodDefinition({"path":"/etcdserverpb.Auth/AuthStatus","requestStream":false,"responseStream":false,"originalName":"authStatus","requestType":{"type":{"name":"AuthStatusRequest"}}}, etcdserverpb_AuthStatusRequest, etcdserverpb_AuthStatusResponse),
    Authenticate: methodDefinition({"path":"/etcdserverpb.Auth/Authenticate","requestStream":false,"responseStream":false,"originalName":"authenticate","requestType":{"type":{"name":"AuthenticateRequest"}}}, etcdserverpb_AuthenticateRequest, etcdserverpb_AuthenticateResponse),
    UserAdd: methodDefinition({"path":"/etcdserverpb.Auth/UserAdd","requestStream":false,"responseStream":false,"originalName":"userAdd","requestType":{"type":{"name":"AuthUserAddRequest"}}}, etcdserverpb_AuthUserAddRequest, etcdserverpb_AuthUserAddResponse),
    UserGet: methodDefinition({"path":"/etcdserverpb.Auth/UserGet","requestStream":false,"responseStream":false,"originalName":"userGet","requestType":{"type":{"name":"AuthUserGetRequest"}}}, etcdserverpb_AuthUserGetRequest, etcdserverpb_AuthUserGetResponse),
    UserList: methodDefinition({"path":"/etcdserverpb.Auth/UserList","requestStream":false,"responseStream":false,"originalName":"userList","requestType":{"type":{"name":"AuthUserListRequest"}}}, etcdserverpb_AuthUserListRequest, etcdserverpb_AuthUserListResponse),
    UserDelete: methodDefinition({"path":"/etcdserverpb.Auth/UserDelete","requestStream":false,"responseStream":false,"originalName":"userDelete","requestType":{"type":{"name":"AuthUserDeleteRequest"}}}, etcdserverpb_AuthUserDeleteRequest, etcdserverpb_AuthUserDeleteResponse),
    UserChangePassword: methodDefinition({"path":"/etcdserverpb.Auth/UserChangePassword","requestStream":false,"responseStream":false,"originalName":"userChangePassword","requestType":{"type":{"name":"AuthUserChangePasswordRequest"}}}, etcdserverpb_AuthUserChangePasswordRequest, etcdserverpb_AuthUserChangePasswordResponse),
    UserGrantRole: methodDefinition({"path":"/etcdserverpb.Auth/UserGrantRole","requestStream":false,"responseStream":false,"originalName":"userGrantRole","requestType":{"type":{"name":"AuthUserGrantRoleRequest"}}}, etcdserverpb_AuthUserGrantRoleRequest, etcdserverpb_AuthUserGrantRoleResponse),
    UserRevokeRole: methodDefinition({"path":"/etcdserverpb.Auth/UserRevokeRole","requestStream":false,"responseStream":false,"originalName":"userRevokeRole","requestType":{"type":{"name":"AuthUserRevokeRoleRequest"}}}, etcdserverpb_AuthUserRevokeRoleRequest, etcdserverpb_AuthUserRevokeRoleResponse),
    RoleAdd: methodDefinition({"path":"/etcdserverpb.Auth/RoleAdd","requestStream":false,"responseStream":false,"originalName":"roleAdd","requestType":{"type":{"name":"AuthRoleAddRequest"}}}, etcdserverpb_AuthRoleAddRequest, etcdserverpb_AuthRoleAddResponse),
    RoleGet: methodDefinition({"path":"/etcdserverpb.Auth/RoleGet","requestStream":false,"responseStream":false,"originalName":"roleGet","requestType":{"type":{"name":"AuthRoleGetRequest"}}}, etcdserverpb_AuthRoleGetRequest, etcdserverpb_AuthRoleGetResponse),
    RoleList: methodDefinition({"path":"/etcdserverpb.Auth/RoleList","requestStream":false,"responseStream":false,"originalName":"roleList","requestType":{"type":{"name":"AuthRoleListRequest"}}}, etcdserverpb_AuthRoleListRequest, etcdserverpb_AuthRoleListResponse),
    RoleDelete: methodDefinition({"path":"/etcdserverpb.Auth/RoleDelete","requestStream":false,"responseStream":false,"originalName":"roleDelete","requestType":{"type":{"name":"AuthRoleDeleteRequest"}}}, etcdserverpb_AuthRoleDeleteRequest, etcdserverpb_AuthRoleDeleteResponse),
    RoleGrantPermission: methodDefinition({"path":"/etcdserverpb.Auth/RoleGrantPermission","requestStream":false,"responseStream":false,"originalName":"roleGrantPermission","requestType":{"type":{"name":"AuthRoleGrantPermissionRequest"}}}, etcdserverpb_AuthRoleGrantPermissionRequest, etcdserverpb_AuthRoleGrantPermissionResponse),
    RoleRevokePermission: methodDefinition({"path":"/etcdserverpb.Auth/RoleRevokePermission","requestStream":false,"responseStream":false,"originalName":"roleRevokePermission","requestType":{"type":{"name":"AuthRoleRevokePermissionRequest"}}}, etcdserverpb_AuthRoleRevokePermissionRequest, etcdserverpb_AuthRoleRevokePermissionResponse),},
  "etcdserverpb.ResponseHeader": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"ResponseHeader","field":[{"name":"cluster_id","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"member_id","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"revision","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"raft_term","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.RangeRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"RangeRequest","field":[{"name":"key","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"range_end","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"limit","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"revision","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"sort_order","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_ENUM","typeName":"SortOrder"},{"name":"sort_target","number":6,"label":"LABEL_OPTIONAL","type":"TYPE_ENUM","typeName":"SortTarget"},{"name":"serializable","number":7,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"keys_only","number":8,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"count_only","number":9,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"min_mod_revision","number":10,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"max_mod_revision","number":11,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"min_create_revision","number":12,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"max_create_revision","number":13,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.RangeResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"RangeResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"kvs","number":2,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"mvccpb.KeyValue"},{"name":"more","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"count","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.RangeStreamResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"RangeStreamResponse","field":[{"name":"range_response","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"RangeResponse"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.PutRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"PutRequest","field":[{"name":"key","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"value","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"lease","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"prev_kv","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"ignore_value","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"ignore_lease","number":6,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.PutResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"PutResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"prev_kv","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"mvccpb.KeyValue"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.DeleteRangeRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DeleteRangeRequest","field":[{"name":"key","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"range_end","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"prev_kv","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.DeleteRangeResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DeleteRangeResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"deleted","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"prev_kvs","number":3,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"mvccpb.KeyValue"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.RequestOp": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"RequestOp","field":[{"name":"request_range","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"RangeRequest"},{"name":"request_put","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"PutRequest"},{"name":"request_delete_range","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"DeleteRangeRequest"},{"name":"request_txn","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"TxnRequest"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.ResponseOp": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"ResponseOp","field":[{"name":"response_range","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"RangeResponse"},{"name":"response_put","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"PutResponse"},{"name":"response_delete_range","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"DeleteRangeResponse"},{"name":"response_txn","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"TxnResponse"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.Compare": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"Compare","field":[{"name":"result","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_ENUM","typeName":"CompareResult"},{"name":"target","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_ENUM","typeName":"CompareTarget"},{"name":"key","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"version","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"create_revision","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"mod_revision","number":6,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"value","number":7,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"lease","number":8,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"range_end","number":64,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.TxnRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"TxnRequest","field":[{"name":"compare","number":1,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"Compare"},{"name":"success","number":2,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"RequestOp"},{"name":"failure","number":3,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"RequestOp"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.TxnResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"TxnResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"succeeded","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"responses","number":3,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"ResponseOp"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.CompactionRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"CompactionRequest","field":[{"name":"revision","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"physical","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.CompactionResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"CompactionResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.WatchRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"WatchRequest","field":[{"name":"create_request","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"WatchCreateRequest"},{"name":"cancel_request","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"WatchCancelRequest"},{"name":"progress_request","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"WatchProgressRequest"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.WatchCreateRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"WatchCreateRequest","field":[{"name":"key","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"range_end","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"start_revision","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"progress_notify","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"filters","number":5,"label":"LABEL_REPEATED","type":"TYPE_ENUM","typeName":"FilterType"},{"name":"prev_kv","number":6,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"watch_id","number":7,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"fragment","number":8,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.WatchCancelRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"WatchCancelRequest","field":[{"name":"watch_id","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.WatchProgressRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"WatchProgressRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.WatchResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"WatchResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"watch_id","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"created","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"canceled","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"compact_revision","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"cancel_reason","number":6,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"fragment","number":7,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"events","number":11,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"mvccpb.Event"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.LeaseGrantRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaseGrantRequest","field":[{"name":"TTL","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"ID","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.LeaseGrantResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaseGrantResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"ID","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"TTL","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"error","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.LeaseRevokeRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaseRevokeRequest","field":[{"name":"ID","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.LeaseRevokeResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaseRevokeResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.LeaseCheckpoint": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaseCheckpoint","field":[{"name":"ID","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"remaining_TTL","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.LeaseCheckpointRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaseCheckpointRequest","field":[{"name":"checkpoints","number":1,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"LeaseCheckpoint"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.LeaseCheckpointResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaseCheckpointResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.LeaseKeepAliveRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaseKeepAliveRequest","field":[{"name":"ID","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.LeaseKeepAliveResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaseKeepAliveResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"ID","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"TTL","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.LeaseTimeToLiveRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaseTimeToLiveRequest","field":[{"name":"ID","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"keys","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.LeaseTimeToLiveResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaseTimeToLiveResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"ID","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"TTL","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"grantedTTL","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"keys","number":5,"label":"LABEL_REPEATED","type":"TYPE_BYTES","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.LeaseLeasesRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaseLeasesRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.LeaseStatus": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaseStatus","field":[{"name":"ID","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.LeaseLeasesResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaseLeasesResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"leases","number":2,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"LeaseStatus"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.Member": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"Member","field":[{"name":"ID","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"name","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"peerURLs","number":3,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"clientURLs","number":4,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"isLearner","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.MemberAddRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"MemberAddRequest","field":[{"name":"peerURLs","number":1,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"isLearner","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.MemberAddResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"MemberAddResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"member","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"Member"},{"name":"members","number":3,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"Member"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.MemberRemoveRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"MemberRemoveRequest","field":[{"name":"ID","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.MemberRemoveResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"MemberRemoveResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"members","number":2,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"Member"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.MemberUpdateRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"MemberUpdateRequest","field":[{"name":"ID","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"peerURLs","number":2,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.MemberUpdateResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"MemberUpdateResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"members","number":2,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"Member"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.MemberListRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"MemberListRequest","field":[{"name":"linearizable","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.MemberListResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"MemberListResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"members","number":2,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"Member"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.MemberPromoteRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"MemberPromoteRequest","field":[{"name":"ID","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.MemberPromoteResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"MemberPromoteResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"members","number":2,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"Member"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.DefragmentRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DefragmentRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.DefragmentResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DefragmentResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.MoveLeaderRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"MoveLeaderRequest","field":[{"name":"targetID","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.MoveLeaderResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"MoveLeaderResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AlarmType": { ...{"format":"Protocol Buffer 3 EnumDescriptorProto","type":{"name":"AlarmType"}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AlarmRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AlarmRequest","field":[{"name":"action","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_ENUM","typeName":"AlarmAction"},{"name":"memberID","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"alarm","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_ENUM","typeName":"AlarmType"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AlarmMember": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AlarmMember","field":[{"name":"memberID","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"alarm","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_ENUM","typeName":"AlarmType"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AlarmResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AlarmResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"alarms","number":2,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"AlarmMember"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.DowngradeRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DowngradeRequest","field":[{"name":"action","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_ENUM","typeName":"DowngradeAction"},{"name":"version","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.DowngradeResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DowngradeResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"version","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.DowngradeVersionTestRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DowngradeVersionTestRequest","field":[{"name":"ver","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.StatusRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"StatusRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.StatusResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"StatusResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"version","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"dbSize","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"leader","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"raftIndex","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"raftTerm","number":6,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"raftAppliedIndex","number":7,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"errors","number":8,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"dbSizeInUse","number":9,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"isLearner","number":10,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"storageVersion","number":11,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"dbSizeQuota","number":12,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"downgradeInfo","number":13,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"DowngradeInfo"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.DowngradeInfo": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DowngradeInfo","field":[{"name":"enabled","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"targetVersion","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.HashRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"HashRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.HashResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"HashResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"hash","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.HashKVRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"HashKVRequest","field":[{"name":"revision","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.HashKVResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"HashKVResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"hash","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"compact_revision","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"hash_revision","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.SnapshotRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SnapshotRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.SnapshotResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SnapshotResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"remaining_bytes","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"blob","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"version","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthEnableRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthEnableRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthDisableRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthDisableRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthStatusRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthStatusRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthenticateRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthenticateRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"password","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthUserAddRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthUserAddRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"password","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"options","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"authpb.UserAddOptions"},{"name":"hashedPassword","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthUserGetRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthUserGetRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthUserDeleteRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthUserDeleteRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthUserChangePasswordRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthUserChangePasswordRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"password","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"hashedPassword","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthUserGrantRoleRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthUserGrantRoleRequest","field":[{"name":"user","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"role","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthUserRevokeRoleRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthUserRevokeRoleRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"role","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthRoleAddRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthRoleAddRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthRoleGetRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthRoleGetRequest","field":[{"name":"role","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthUserListRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthUserListRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthRoleListRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthRoleListRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthRoleDeleteRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthRoleDeleteRequest","field":[{"name":"role","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthRoleGrantPermissionRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthRoleGrantPermissionRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"perm","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"authpb.Permission"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthRoleRevokePermissionRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthRoleRevokePermissionRequest","field":[{"name":"role","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"key","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"range_end","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthEnableResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthEnableResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthDisableResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthDisableResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthStatusResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthStatusResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"enabled","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"authRevision","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthenticateResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthenticateResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"token","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthUserAddResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthUserAddResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthUserGetResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthUserGetResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"roles","number":2,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthUserDeleteResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthUserDeleteResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthUserChangePasswordResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthUserChangePasswordResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthUserGrantRoleResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthUserGrantRoleResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthUserRevokeRoleResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthUserRevokeRoleResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthRoleAddResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthRoleAddResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthRoleGetResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthRoleGetResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"perm","number":2,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"authpb.Permission"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthRoleListResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthRoleListResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"roles","number":2,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthUserListResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthUserListResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"},{"name":"users","number":2,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthRoleDeleteResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthRoleDeleteResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthRoleGrantPermissionResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthRoleGrantPermissionResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "etcdserverpb.AuthRoleRevokePermissionResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AuthRoleRevokePermissionResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "v3electionpb.Election": {
    Campaign: methodDefinition({"path":"/v3electionpb.Election/Campaign","requestStream":false,"responseStream":false,"originalName":"campaign","requestType":{"type":{"name":"CampaignRequest"}}}, v3electionpb_CampaignRequest, v3electionpb_CampaignResponse),
    Proclaim: methodDefinition({"path":"/v3electionpb.Election/Proclaim","requestStream":false,"responseStream":false,"originalName":"proclaim","requestType":{"type":{"name":"ProclaimRequest"}}}, v3electionpb_ProclaimRequest, v3electionpb_ProclaimResponse),
    Leader: methodDefinition({"path":"/v3electionpb.Election/Leader","requestStream":false,"responseStream":false,"originalName":"leader","requestType":{"type":{"name":"LeaderRequest"}}}, v3electionpb_LeaderRequest, v3electionpb_LeaderResponse),
    Observe: methodDefinition({"path":"/v3electionpb.Election/Observe","requestStream":false,"responseStream":true,"originalName":"observe","requestType":{"type":{"name":"LeaderRequest"}}}, v3electionpb_LeaderRequest, v3electionpb_LeaderResponse),
    Resign: methodDefinition({"path":"/v3electionpb.Election/Resign","requestStream":false,"responseStream":false,"originalName":"resign","requestType":{"type":{"name":"ResignRequest"}}}, v3electionpb_ResignRequest, v3electionpb_ResignResponse),},
  "v3electionpb.CampaignRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"CampaignRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"lease","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"value","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "v3electionpb.CampaignResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"CampaignResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"etcdserverpb.ResponseHeader"},{"name":"leader","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"LeaderKey"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "v3electionpb.LeaderKey": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaderKey","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"key","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"rev","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""},{"name":"lease","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "v3electionpb.LeaderRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaderRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "v3electionpb.LeaderResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LeaderResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"etcdserverpb.ResponseHeader"},{"name":"kv","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"mvccpb.KeyValue"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "v3electionpb.ResignRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"ResignRequest","field":[{"name":"leader","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"LeaderKey"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "v3electionpb.ResignResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"ResignResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"etcdserverpb.ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "v3electionpb.ProclaimRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"ProclaimRequest","field":[{"name":"leader","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"LeaderKey"},{"name":"value","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "v3electionpb.ProclaimResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"ProclaimResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"etcdserverpb.ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "v3lockpb.Lock": {
    Lock: methodDefinition({"path":"/v3lockpb.Lock/Lock","requestStream":false,"responseStream":false,"originalName":"lock","requestType":{"type":{"name":"LockRequest"}}}, v3lockpb_LockRequest, v3lockpb_LockResponse),
    Unlock: methodDefinition({"path":"/v3lockpb.Lock/Unlock","requestStream":false,"responseStream":false,"originalName":"unlock","requestType":{"type":{"name":"UnlockRequest"}}}, v3lockpb_UnlockRequest, v3lockpb_UnlockResponse),},
  "v3lockpb.LockRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LockRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"lease","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_INT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "v3lockpb.LockResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LockResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"etcdserverpb.ResponseHeader"},{"name":"key","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "v3lockpb.UnlockRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"UnlockRequest","field":[{"name":"key","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "v3lockpb.UnlockResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"UnlockResponse","field":[{"name":"header","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"etcdserverpb.ResponseHeader"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "grpc.health.v1.Health": {
    Check: methodDefinition({"path":"/grpc.health.v1.Health/Check","requestStream":false,"responseStream":false,"originalName":"check","requestType":{"type":{"name":"HealthCheckRequest"}}}, grpc_health_v1_HealthCheckRequest, grpc_health_v1_HealthCheckResponse),
    Watch: methodDefinition({"path":"/grpc.health.v1.Health/Watch","requestStream":false,"responseStream":true,"originalName":"watch","requestType":{"type":{"name":"HealthCheckRequest"}}}, grpc_health_v1_HealthCheckRequest, grpc_health_v1_HealthCheckResponse),
    List: methodDefinition({"path":"/grpc.health.v1.Health/List","requestStream":false,"responseStream":false,"originalName":"list","requestType":{"type":{"name":"HealthListRequest"}}}, grpc_health_v1_HealthListRequest, grpc_health_v1_HealthListResponse),},
  "grpc.health.v1.HealthCheckRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"HealthCheckRequest","field":[{"name":"service","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "grpc.health.v1.HealthCheckResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"HealthCheckResponse","field":[{"name":"status","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_ENUM","typeName":"ServingStatus"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "grpc.health.v1.HealthListRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"HealthListRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "grpc.health.v1.HealthListResponse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"HealthListResponse","field":[{"name":"statuses","number":1,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"Statuses"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.Admin": {
    ListMembers: methodDefinition({"path":"/holdfast.v1.Admin/ListMembers","requestStream":false,"responseStream":false,"originalName":"listMembers","requestType":{"type":{"name":"ListMembersRequest"}}}, holdfast_v1_ListMembersRequest, holdfast_v1_ListMembersReply),
    ChangeMembership: methodDefinition({"path":"/holdfast.v1.Admin/ChangeMembership","requestStream":false,"responseStream":false,"originalName":"changeMembership","requestType":{"type":{"name":"ChangeMembershipRequest"}}}, holdfast_v1_ChangeMembershipRequest, holdfast_v1_ChangeMembershipReply),
    MoveLeader: methodDefinition({"path":"/holdfast.v1.Admin/MoveLeader","requestStream":false,"responseStream":false,"originalName":"moveLeader","requestType":{"type":{"name":"MoveLeaderRequest"}}}, holdfast_v1_MoveLeaderRequest, holdfast_v1_MoveLeaderReply),
    DescribeNode: methodDefinition({"path":"/holdfast.v1.Admin/DescribeNode","requestStream":false,"responseStream":false,"originalName":"describeNode","requestType":{"type":{"name":"DescribeNodeRequest"}}}, holdfast_v1_DescribeNodeRequest, holdfast_v1_DescribeNodeReply),
    DescribeLoad: methodDefinition({"path":"/holdfast.v1.Admin/DescribeLoad","requestStream":false,"responseStream":false,"originalName":"describeLoad","requestType":{"type":{"name":"DescribeLoadRequest"}}}, holdfast_v1_DescribeLoadRequest, holdfast_v1_DescribeLoadReply),
    StopNode: methodDefinition({"path":"/holdfast.v1.Admin/StopNode","requestStream":false,"responseStream":false,"originalName":"stopNode","requestType":{"type":{"name":"StopNodeRequest"}}}, holdfast_v1_StopNodeRequest, holdfast_v1_StopNodeReply),
    GetClusterFile: methodDefinition({"path":"/holdfast.v1.Admin/GetClusterFile","requestStream":false,"responseStream":false,"originalName":"getClusterFile","requestType":{"type":{"name":"GetClusterFileRequest"}}}, holdfast_v1_GetClusterFileRequest, holdfast_v1_GetClusterFileReply),
    ExplainHealing: methodDefinition({"path":"/holdfast.v1.Admin/ExplainHealing","requestStream":false,"responseStream":false,"originalName":"explainHealing","requestType":{"type":{"name":"ExplainHealingRequest"}}}, holdfast_v1_ExplainHealingRequest, holdfast_v1_ExplainHealingReply),},
  "holdfast.v1.ChangeMembershipRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"ChangeMembershipRequest","field":[{"name":"add","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"AddMember"},{"name":"remove","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"RemoveMember"},{"name":"promote","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"PromoteMember"},{"name":"update","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"UpdateMember"},{"name":"healing","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"SetHealing"},{"name":"voters","number":20,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"SetVoters"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.AddMember": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AddMember","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"peer_address","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"client_address","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"learner","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.RemoveMember": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"RemoveMember","field":[{"name":"id","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.PromoteMember": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"PromoteMember","field":[{"name":"id","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.SetVoters": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SetVoters","field":[{"name":"ids","number":1,"label":"LABEL_REPEATED","type":"TYPE_UINT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.UpdateMember": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"UpdateMember","field":[{"name":"id","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"peer_address","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"client_address","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.SetHealing": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SetHealing","field":[{"name":"paused","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.ListMembersRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"ListMembersRequest","field":[{"name":"serializable","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.ListMembersReply": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"ListMembersReply","field":[{"name":"members","number":1,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"AdminMember"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.ChangeMembershipReply": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"ChangeMembershipReply","field":[{"name":"id","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"members","number":2,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"AdminMember"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.AdminMember": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AdminMember","field":[{"name":"id","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"name","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"peer_address","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"client_address","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"learner","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"promoting","number":6,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"replaces","number":7,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"started","number":8,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"connection","number":9,"label":"LABEL_OPTIONAL","type":"TYPE_ENUM","typeName":"PeerConnection"},{"name":"zone","number":10,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"joint_half","number":11,"label":"LABEL_OPTIONAL","type":"TYPE_ENUM","typeName":"JointHalf"},{"name":"read_replica","number":12,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"peer_url","number":13,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"client_url","number":14,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"region","number":20,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.JointHalf": { ...{"format":"Protocol Buffer 3 EnumDescriptorProto","type":{"name":"JointHalf"}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.PeerConnection": { ...{"format":"Protocol Buffer 3 EnumDescriptorProto","type":{"name":"PeerConnection"}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.DescribeNodeRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DescribeNodeRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.DescribeNodeReply": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DescribeNodeReply","field":[{"name":"version","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"commit","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"puts_refused","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"degradation_level","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"boot_id","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"warnings","number":6,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"restart_problems","number":7,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"has_keyspaces","number":8,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"keyspace","number":9,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"standby_lag_seconds","number":20,"label":"LABEL_OPTIONAL","type":"TYPE_DOUBLE","typeName":""},{"name":"memory_used_bytes","number":21,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"memory_budget_bytes","number":22,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"limits","number":23,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"LimitInUse"},{"name":"clock_offset_seconds","number":24,"label":"LABEL_OPTIONAL","type":"TYPE_DOUBLE","typeName":""},{"name":"degraded_nodes","number":25,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"DegradedNode"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.DegradedNode": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DegradedNode","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"cause","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"detail","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"peer","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.LimitInUse": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"LimitInUse","field":[{"name":"keyspace","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"limit","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"share","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_DOUBLE","typeName":""},{"name":"user","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.DescribeLoadRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DescribeLoadRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.DescribeLoadReply": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DescribeLoadReply","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"role","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"uptime_seconds","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_DOUBLE","typeName":""},{"name":"cpu_seconds","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_DOUBLE","typeName":""},{"name":"reads","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"OperationCounts"},{"name":"writes","number":6,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"OperationCounts"},{"name":"received_bytes","number":7,"label":"LABEL_OPTIONAL","type":"TYPE_DOUBLE","typeName":""},{"name":"sent_bytes","number":8,"label":"LABEL_OPTIONAL","type":"TYPE_DOUBLE","typeName":""},{"name":"connections","number":9,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"watches","number":10,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"events","number":11,"label":"LABEL_OPTIONAL","type":"TYPE_DOUBLE","typeName":""},{"name":"event_loop_delay_seconds","number":12,"label":"LABEL_OPTIONAL","type":"TYPE_DOUBLE","typeName":""},{"name":"keys","number":13,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"FrequentKey"},{"name":"prefixes","number":14,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"FrequentKey"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.OperationCounts": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"OperationCounts","field":[{"name":"failed","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_DOUBLE","typeName":""},{"name":"durations","number":2,"label":"LABEL_REPEATED","type":"TYPE_DOUBLE","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.FrequentKey": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"FrequentKey","field":[{"name":"key","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"reads_per_second","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_DOUBLE","typeName":""},{"name":"writes_per_second","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_DOUBLE","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.ExplainHealingRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"ExplainHealingRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.ExplainHealingReply": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"ExplainHealingReply","field":[{"name":"decisions","number":1,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.MoveLeaderRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"MoveLeaderRequest","field":[{"name":"target_id","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.MoveLeaderReply": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"MoveLeaderReply","field":[{"name":"leader_id","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.StopNodeRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"StopNodeRequest","field":[{"name":"force","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.StopNodeReply": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"StopNodeReply","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.GetClusterFileRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"GetClusterFileRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.GetClusterFileReply": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"GetClusterFileReply","field":[{"name":"text","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.Keyspaces": {
    CreateKeyspace: methodDefinition({"path":"/holdfast.v1.Keyspaces/CreateKeyspace","requestStream":false,"responseStream":false,"originalName":"createKeyspace","requestType":{"type":{"name":"CreateKeyspaceRequest"}}}, holdfast_v1_CreateKeyspaceRequest, holdfast_v1_KeyspaceDescription),
    RestoreKeyspace: methodDefinition({"path":"/holdfast.v1.Keyspaces/RestoreKeyspace","requestStream":true,"responseStream":true,"originalName":"restoreKeyspace","requestType":{"type":{"name":"RestoreKeyspaceRequest"}}}, holdfast_v1_RestoreKeyspaceRequest, holdfast_v1_RestoreKeyspaceReply),
    ListKeyspaces: methodDefinition({"path":"/holdfast.v1.Keyspaces/ListKeyspaces","requestStream":false,"responseStream":false,"originalName":"listKeyspaces","requestType":{"type":{"name":"ListKeyspacesRequest"}}}, holdfast_v1_ListKeyspacesRequest, holdfast_v1_ListKeyspacesReply),
    DescribeKeyspace: methodDefinition({"path":"/holdfast.v1.Keyspaces/DescribeKeyspace","requestStream":false,"responseStream":false,"originalName":"describeKeyspace","requestType":{"type":{"name":"DescribeKeyspaceRequest"}}}, holdfast_v1_DescribeKeyspaceRequest, holdfast_v1_KeyspaceDescription),
    UpdateKeyspace: methodDefinition({"path":"/holdfast.v1.Keyspaces/UpdateKeyspace","requestStream":false,"responseStream":false,"originalName":"updateKeyspace","requestType":{"type":{"name":"UpdateKeyspaceRequest"}}}, holdfast_v1_UpdateKeyspaceRequest, holdfast_v1_KeyspaceDescription),
    DropKeyspace: methodDefinition({"path":"/holdfast.v1.Keyspaces/DropKeyspace","requestStream":false,"responseStream":false,"originalName":"dropKeyspace","requestType":{"type":{"name":"DropKeyspaceRequest"}}}, holdfast_v1_DropKeyspaceRequest, holdfast_v1_DropKeyspaceReply),
    ForgetKeyspace: methodDefinition({"path":"/holdfast.v1.Keyspaces/ForgetKeyspace","requestStream":false,"responseStream":false,"originalName":"forgetKeyspace","requestType":{"type":{"name":"DropKeyspaceRequest"}}}, holdfast_v1_DropKeyspaceRequest, holdfast_v1_DropKeyspaceReply),
    DrainNode: methodDefinition({"path":"/holdfast.v1.Keyspaces/DrainNode","requestStream":false,"responseStream":false,"originalName":"drainNode","requestType":{"type":{"name":"DrainNodeRequest"}}}, holdfast_v1_DrainNodeRequest, holdfast_v1_DrainNodeReply),
    Recover: methodDefinition({"path":"/holdfast.v1.Keyspaces/Recover","requestStream":false,"responseStream":false,"originalName":"recover","requestType":{"type":{"name":"RecoverRequest"}}}, holdfast_v1_RecoverRequest, holdfast_v1_RecoveryPlan),},
  "holdfast.v1.KeyspaceSettings": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"KeyspaceSettings","field":[{"name":"quota_bytes","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"leader_zone","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"requests_per_second","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"users","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"BoundUsers"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.BoundUsers": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"BoundUsers","field":[{"name":"names","number":1,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.KeyspaceDescription": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"KeyspaceDescription","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"id","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"replicas","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"settings","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"KeyspaceSettings"},{"name":"health","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"leader","number":6,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"revision","number":7,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"state_bytes","number":8,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"alarms","number":9,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"nodes","number":10,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"members","number":11,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"KeyspaceMember"},{"name":"standbys","number":20,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"quorum","number":30,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.KeyspaceMember": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"KeyspaceMember","field":[{"name":"node","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"zone","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"role","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"problem","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"behind","number":30,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.CreateKeyspaceRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"CreateKeyspaceRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"replicas","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"settings","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"KeyspaceSettings"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.RestoreKeyspaceRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"RestoreKeyspaceRequest","field":[{"name":"start","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"RestoreStart"},{"name":"blob","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.RestoreStart": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"RestoreStart","field":[{"name":"keyspace","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"CreateKeyspaceRequest"},{"name":"bump_revision","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"highest_revision","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"history","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"replace","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.RestoreKeyspaceReply": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"RestoreKeyspaceReply","field":[{"name":"revision","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"snapshot_revision","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"keys","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.ListKeyspacesRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"ListKeyspacesRequest","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.ListKeyspacesReply": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"ListKeyspacesReply","field":[{"name":"keyspaces","number":1,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"KeyspaceDescription"},{"name":"confirmed","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"cluster_id","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"drained_nodes","number":4,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"absent","number":5,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"AbsentKeyspace"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.AbsentKeyspace": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"AbsentKeyspace","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"replicas","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"settings","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"KeyspaceSettings"},{"name":"reason","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.DescribeKeyspaceRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DescribeKeyspaceRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.UpdateKeyspaceRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"UpdateKeyspaceRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"settings","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"KeyspaceSettings"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.DropKeyspaceRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DropKeyspaceRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.DropKeyspaceReply": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DropKeyspaceReply","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.DrainNodeRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DrainNodeRequest","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"undo","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.DrainNodeReply": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"DrainNodeReply","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.RecoverRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"RecoverRequest","field":[{"name":"lost","number":1,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"plan_id","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.RecoveryPlan": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"RecoveryPlan","field":[{"name":"id","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"survivors","number":2,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"complete","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"keyspaces","number":4,"label":"LABEL_REPEATED","type":"TYPE_MESSAGE","typeName":"KeyspaceRecovery"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.KeyspaceRecovery": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"KeyspaceRecovery","field":[{"name":"name","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"action","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"node","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"revision","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"problems","number":5,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.Session": {
    Open: methodDefinition({"path":"/holdfast.v1.Session/Open","requestStream":true,"responseStream":true,"originalName":"open","requestType":{"type":{"name":"SessionFrame"}}}, holdfast_v1_SessionFrame, holdfast_v1_SessionReply),},
  "holdfast.v1.SessionFrame": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SessionFrame","field":[{"name":"start","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"SessionStart"},{"name":"request","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"SessionRequest"},{"name":"end","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"SessionEnd"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.SessionStart": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SessionStart","field":[{"name":"protocol","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"session_id","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.SessionEnd": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SessionEnd","field":[]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.SessionRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SessionRequest","field":[{"name":"commands","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"read_id","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"queries","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"timeout_ms","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"serializable","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"priority","number":6,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"command_traces","number":7,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"query_traces","number":8,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.SessionReply": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SessionReply","field":[{"name":"started","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"SessionStarted"},{"name":"results","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"SessionResults"},{"name":"read_results","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"SessionReadResults"},{"name":"failure","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"SessionFailure"}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.SessionStarted": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SessionStarted","field":[{"name":"protocol","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"cluster_id","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"member_id","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"window","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"request_bytes_max","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"endpoints","number":6,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"degradation_level","number":7,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"zones","number":8,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""},{"name":"leader_endpoint","number":9,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"in_flight_max","number":10,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"in_flight_bytes_max","number":11,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"degraded_endpoints","number":12,"label":"LABEL_REPEATED","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.SessionResults": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SessionResults","field":[{"name":"first_sequence","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"results","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.SessionReadResults": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SessionReadResults","field":[{"name":"read_id","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"results","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"age_ms","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
  "holdfast.v1.SessionFailure": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SessionFailure","field":[{"name":"first_sequence","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"read_id","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"code","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"message","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"outcome","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"retryable","number":6,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""}]}}, fileDescriptorProtos: CLIENT_DEFINITION_FILES },
};

const PEER_DEFINITION_FILES = ["ChZob2xkZmFzdC92MS9wZWVyLnByb3RvEgtob2xkZmFzdC52MSKfBQoMUGVlcklkZW50aXR5EhoKCHByb3RvY29sGBMgASgNUghwcm90b2NvbBISCgRuYW1lGAIgASgJUgRuYW1lEhkKCHN0b3JlX2lkGAMgASgJUgdzdG9yZUlkEhcKB2Jvb3RfaWQYBCABKAlSBmJvb3RJZBIdCgpjbHVzdGVyX2lkGAUgASgEUgljbHVzdGVySWQSGwoJbWVtYmVyX2lkGAYgASgEUghtZW1iZXJJZBIeCgptZW1iZXJzaGlwGAcgASgMUgptZW1iZXJzaGlwEiEKDGhlYXJ0YmVhdF9tcxgIIAEoDVILaGVhcnRiZWF0TXMSLgoTZWxlY3Rpb25fdGltZW91dF9tcxgJIAEoDVIRZWxlY3Rpb25UaW1lb3V0TXMSIQoMcGVlcl9hZGRyZXNzGAogASgJUgtwZWVyQWRkcmVzcxIlCg5jbGllbnRfYWRkcmVzcxgLIAEoCVINY2xpZW50QWRkcmVzcxI1ChZtZW1iZXJzaGlwX3VuY29tbWl0dGVkGAwgASgIUhVtZW1iZXJzaGlwVW5jb21taXR0ZWQSMQoUbWVtYmVyc2hpcF9jb25maXJtZWQYDSABKAhSE21lbWJlcnNoaXBDb25maXJtZWQSHwoLcmVhZHNfbGV2ZWwYDiABKA1SCnJlYWRzTGV2ZWwSGAoHcmVidWlsdBgPIAEoCFIHcmVidWlsdBIYCgdwcm9ibGVtGBAgASgJUgdwcm9ibGVtEhIKBHpvbmUYESABKAlSBHpvbmUSIQoMcmVhZF9yZXBsaWNhGBIgASgIUgtyZWFkUmVwbGljYRIWCgZyZWdpb24YFCABKAlSBnJlZ2lvbhIeCgpnZW5lcmF0aW9uGB4gASgJUgpnZW5lcmF0aW9uSgQIARACImsKCVBlZXJGcmFtZRI3CghpZGVudGl0eRgBIAEoCzIZLmhvbGRmYXN0LnYxLlBlZXJJZGVudGl0eUgAUghpZGVudGl0eRIcCghtZXNzYWdlcxgCIAEoDEgAUghtZXNzYWdlc0IHCgVmcmFtZSLWAgoPU25hcHNob3RSZXF1ZXN0Eh0KCmNsdXN0ZXJfaWQYASABKARSCWNsdXN0ZXJJZBIZCghncm91cF9pZBgCIAEoDVIHZ3JvdXBJZBISCgRmcm9tGAMgASgEUgRmcm9tEhkKCHN0b3JlX2lkGAQgASgJUgdzdG9yZUlkEg4KAnRvGAUgASgEUgJ0bxISCgR0ZXJtGAYgASgEUgR0ZXJtEhQKBWVwb2NoGAcgASgEUgVlcG9jaBIbCglsYXN0X3Rlcm0YCCABKARSCGxhc3RUZXJtEh0KCmxhc3RfaW5kZXgYCSABKARSCWxhc3RJbmRleBIaCghzZXF1ZW5jZRgKIAEoBFIIc2VxdWVuY2USHwoLa2V5c3BhY2VfaWQYCyABKARSCmtleXNwYWNlSWQSJwoPa2V5c3BhY2VfbWVtYmVyGAwgASgEUg5rZXlzcGFjZU1lbWJlciJ9Cg1TbmFwc2hvdENodW5rEhoKCHNlcXVlbmNlGAEgASgEUghzZXF1ZW5jZRISCgRyb3dzGAIgASgMUgRyb3dzEhAKA2NyYxgDIAEoB1IDY3JjEioKA2VuZBgEIAEoCzIYLmhvbGRmYXN0LnYxLlNuYXBzaG90RW5kUgNlbmQiNwoLU25hcHNob3RFbmQSEgoEcm93cxgBIAEoBFIEcm93cxIUCgVieXRlcxgCIAEoBFIFYnl0ZXMy0AEKBFBlZXISPQoFSGVsbG8SGS5ob2xkZmFzdC52MS5QZWVySWRlbnRpdHkaGS5ob2xkZmFzdC52MS5QZWVySWRlbnRpdHkSPgoIRXhjaGFuZ2USFi5ob2xkZmFzdC52MS5QZWVyRnJhbWUaFi5ob2xkZmFzdC52MS5QZWVyRnJhbWUoATABEkkKDUZldGNoU25hcHNob3QSHC5ob2xkZmFzdC52MS5TbmFwc2hvdFJlcXVlc3QaGi5ob2xkZmFzdC52MS5TbmFwc2hvdENodW5rYgZwcm90bzM="].map((text) => Buffer.from(text, "base64"));
export const PEER_DEFINITION: PackageDefinition = {
  "holdfast.v1.Peer": {
    Hello: methodDefinition({"path":"/holdfast.v1.Peer/Hello","requestStream":false,"responseStream":false,"originalName":"hello","requestType":{"type":{"name":"PeerIdentity"}}}, holdfast_v1_PeerIdentity, holdfast_v1_PeerIdentity),
    Exchange: methodDefinition({"path":"/holdfast.v1.Peer/Exchange","requestStream":true,"responseStream":true,"originalName":"exchange","requestType":{"type":{"name":"PeerFrame"}}}, holdfast_v1_PeerFrame, holdfast_v1_PeerFrame),
    FetchSnapshot: methodDefinition({"path":"/holdfast.v1.Peer/FetchSnapshot","requestStream":false,"responseStream":false,"originalName":"fetchSnapshot","requestType":{"type":{"name":"SnapshotRequest"}}}, holdfast_v1_SnapshotRequest, holdfast_v1_SnapshotChunk),},
  "holdfast.v1.PeerIdentity": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"PeerIdentity","field":[{"name":"protocol","number":19,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"name","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"store_id","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"boot_id","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"cluster_id","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"member_id","number":6,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"membership","number":7,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"heartbeat_ms","number":8,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"election_timeout_ms","number":9,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"peer_address","number":10,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"client_address","number":11,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"membership_uncommitted","number":12,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"membership_confirmed","number":13,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"reads_level","number":14,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"rebuilt","number":15,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"problem","number":16,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"zone","number":17,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"read_replica","number":18,"label":"LABEL_OPTIONAL","type":"TYPE_BOOL","typeName":""},{"name":"region","number":20,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"generation","number":30,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""}]}}, fileDescriptorProtos: PEER_DEFINITION_FILES },
  "holdfast.v1.PeerFrame": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"PeerFrame","field":[{"name":"identity","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"PeerIdentity"},{"name":"messages","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""}]}}, fileDescriptorProtos: PEER_DEFINITION_FILES },
  "holdfast.v1.SnapshotRequest": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SnapshotRequest","field":[{"name":"cluster_id","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"group_id","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT32","typeName":""},{"name":"from","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"store_id","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_STRING","typeName":""},{"name":"to","number":5,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"term","number":6,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"epoch","number":7,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"last_term","number":8,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"last_index","number":9,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"sequence","number":10,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"keyspace_id","number":11,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"keyspace_member","number":12,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""}]}}, fileDescriptorProtos: PEER_DEFINITION_FILES },
  "holdfast.v1.SnapshotChunk": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SnapshotChunk","field":[{"name":"sequence","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"rows","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_BYTES","typeName":""},{"name":"crc","number":3,"label":"LABEL_OPTIONAL","type":"TYPE_FIXED32","typeName":""},{"name":"end","number":4,"label":"LABEL_OPTIONAL","type":"TYPE_MESSAGE","typeName":"SnapshotEnd"}]}}, fileDescriptorProtos: PEER_DEFINITION_FILES },
  "holdfast.v1.SnapshotEnd": { ...{"format":"Protocol Buffer 3 DescriptorProto","type":{"name":"SnapshotEnd","field":[{"name":"rows","number":1,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""},{"name":"bytes","number":2,"label":"LABEL_OPTIONAL","type":"TYPE_UINT64","typeName":""}]}}, fileDescriptorProtos: PEER_DEFINITION_FILES },
};
