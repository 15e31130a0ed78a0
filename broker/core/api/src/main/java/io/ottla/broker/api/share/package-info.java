/**
 * The APIs by which share consumers get and acknowledge records (KIP-932). A request is handled on the shard that owns
 * its group's sessions, in these steps:
 *
 * <pre>
 *   session ──► acknowledge, and wait until that is stored ──► quota ──► acquire, or wait for records ──► answer
 *                                                              └──────────── ShareFetch only ──────────┘
 * </pre>
 *
 * <p>As in Kafka, neither API checks that the client is a member of the group.
 */
package io.ottla.broker.api.share;
