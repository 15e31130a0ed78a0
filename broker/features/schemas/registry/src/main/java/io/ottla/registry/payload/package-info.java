/**
 * Finds the schema of a record's key or value, and writes one by its schema. A serializer names the schema
 * in front of the payload, or in a header:
 *
 * <pre>
 *   0 │ id: 4 bytes     │ payload      the key or value
 *   1 │ GUID: 16 bytes  │              the header __key_schema_id or __value_schema_id, which counts first
 * </pre>
 *
 * <p>Protobuf's path to the message follows the id or GUID, so it lies in the header if that has the GUID.
 */
package io.ottla.registry.payload;
