package io.ottla.formats.protobuf.payload;

/** One value of a field. */
public sealed interface Datum permits Cell, Decoded {}
