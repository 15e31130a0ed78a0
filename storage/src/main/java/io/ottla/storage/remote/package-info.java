/**
 * Segments in an object store (KIP-405). Outside {@code ottla/}, the layout is that of Aiven's plug-in for Kafka.
 *
 * <pre>
 *   TOPIC-ID/PARTITION/OFFSET-SEGMENT.log            the segment as it is
 *                                    .indexes        its five small files, joined, and checksums
 *                                    .rsm-manifest   written last, deleted first
 *   ottla/ID/PARTITION/EPOCH-START.summary           a leader, its log's start, and a copy of the manifests
 *   ottla/ID/PARTITION/RANDOM.dropped                segments that are being deleted, since tiering was turned off
 *   ottla/ID/PARTITION/EPOCH-END.erased              how far those segments reached
 *   ottla/ID/PARTITION/ID.exported                   the segments that Kafka has been told of
 *   ottla/deleted/ID                                 a deleted topic
 *   ottla/owner                                      the cluster that may write
 * </pre>
 *
 * <p>The bucket is the only record of what it holds, and needs no locks or conditional writes. A leader epoch and an
 * offset name one record for ever. So each replica can tell which segments are of its own log, and the uploads of a
 * deposed leader do no harm. A missing object alone never moves a log's start, since the prefix may just be wrong.
 *
 * <p>The bucket may hold anything. So each read streams, or first claims its heap from a {@link
 * io.ottla.storage.object.ReadRoom}.
 */
package io.ottla.storage.remote;
