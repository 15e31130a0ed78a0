/**
 * {@code ottla produce --encode}: sends JSON in the format of a topic's schemas, with the options of Kafka's console
 * producer.
 *
 * <pre>
 *  text ──► Input ──► Draft ──► RecordEncoder ──► Sending ──► Kafka's producer
 *                               a SchemaChoice for the keys, and one for the values
 * </pre>
 */
package io.ottla.tools.encode;
