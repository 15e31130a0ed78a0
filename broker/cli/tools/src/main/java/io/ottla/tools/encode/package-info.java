/**
 * Turns text into records, and sends them. {@code ottla write} uses these parts, and so does
 * {@code ottla produce --encode}, which has the options of Kafka's console producer.
 *
 * <pre>
 *  text ──► Input ──► Draft ──► RecordEncoder ──► Sending ──► Kafka's producer
 *                               a SchemaChoice for the keys, and one for the values
 * </pre>
 */
package io.ottla.tools.encode;
