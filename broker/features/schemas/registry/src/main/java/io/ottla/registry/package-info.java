/**
 * The core of the schema registry. It has no threads, sockets or clock, and leaves the topic and HTTP to the broker.
 *
 * <pre>
 *   request ──► rest ──► decide ──► changes ──► topic ──► one batch for _schemas
 *                 │         │                     │
 *                 └─────────┴──── image ◄─────────┴────── records of _schemas
 *
 *   parse    gives a stored schema, with all that it refers to, to its format
 *   format   what a format implements. Avro, Protobuf and JSON Schema are in ottla-schema-formats
 *   payload  finds the schema of a record's key or value
 * </pre>
 */
package io.ottla.registry;
