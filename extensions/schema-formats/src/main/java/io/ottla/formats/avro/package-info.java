/**
 * Avro schemas. Apache Avro holds and prints the types. Reading, comparing, decoding and encoding are walks of our own, since the
 * library's have no bound on time, memory or depth. The tests compare each walk with the library's.
 *
 * <pre>
 * text -> SchemaJson -> TypeReader -> Schema -+-> Resolution -> Mismatches
 *                                             +-> Layout -> ValueCheck, ValuePrinter
 *                                             +-> ValueWriter, with Unions and LogicalInput -> Output
 * </pre>
 */
package io.ottla.formats.avro;
