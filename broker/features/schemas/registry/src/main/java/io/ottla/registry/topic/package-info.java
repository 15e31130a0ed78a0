/**
 * The records of {@code _schemas}, in the format of Confluent's registry. Keys and values are JSON.
 *
 * <pre>
 *   keytype         key has           value has
 *   SCHEMA          subject, version  id, guid, schemaType, references, metadata, ruleSet, schema, deleted
 *   DELETE_SUBJECT  subject           version: soft-deletes up to it
 *   CLEAR_SUBJECT   subject           drops soft-deleted versions; only other registries write it
 *   CONFIG          subject or null   compatibilityLevel and other settings
 *   MODE            subject or null   mode
 *   CONTEXT         tenant, context   the same; only Confluent's registry needs it
 *   NOOP                              highestIds; other registries skip it
 * </pre>
 *
 * <p>A tombstone removes a version, a config or a mode.
 *
 * <p>Clients cache ids. So when the highest id loses its last version, a {@code NOOP} record keeps that id. Its key has
 * blanks, so that Confluent's own {@code NOOP} does not replace it. A repeated record keeps the fields that Ottla does
 * not know, and stored text is never rewritten.
 */
package io.ottla.registry.topic;
