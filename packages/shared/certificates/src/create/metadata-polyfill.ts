// @peculiar/x509 needs this polyfill to run first. The bundler would run a direct import of the
// CommonJS package after it.
import "reflect-metadata";
