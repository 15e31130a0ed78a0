/**
 * Makes a cluster have the topics, users and group settings that a user has written down. It stores nothing, and speaks
 * only the admin protocol, so it also serves Kafka.
 *
 * <pre>
 *   files, settings ── format ──► Declared ─┐
 *                                           ├─ plan ──► Plan ── Steps ──► cluster
 *   cluster ────────── Survey ──► Found ────┤
 *                                           └─ format.Export ──► text
 * </pre>
 *
 * <p>{@code ottla apply} makes the cluster match. A starting broker only adds, by {@link Additions}. Neither deletes a
 * topic or a user. A run that was cut short is simply repeated. {@link RetentionPreview} tells which records a
 * change would delete.
 */
package io.ottla.broker.provision;
