/**
 * Checks, decodes and encodes Protobuf's binary form. It walks the bytes where they lie, since a {@code DynamicMessage} would
 * build each record in memory.
 *
 * <pre>
 *   count │ index … │ message     zigzag varints: the way from the file down to a nested message
 *   0     │ message               the file's first message
 * </pre>
 */
package io.ottla.formats.protobuf.payload;
