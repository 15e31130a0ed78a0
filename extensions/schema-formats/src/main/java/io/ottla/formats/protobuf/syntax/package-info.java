/**
 * Reads the text of a .proto file into a {@link io.ottla.formats.protobuf.syntax.Draft}. Types and options stay as they
 * are written, since their meaning depends on the imports.
 */
package io.ottla.formats.protobuf.syntax;
