/**
 * Turns a draft and its imports into a descriptor. protobuf-java links a text twice: first to find the types, and again
 * with the options, whose meaning depends on those types.
 */
package io.ottla.formats.protobuf.link;
