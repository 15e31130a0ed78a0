/**
 * {@code ottla remote restore}, whose source is the bucket of tiered storage. It copies no records: a leader with an empty
 * log continues after the segments in the bucket.
 *
 * <pre>
 *   TopicChoice       finds the topics in the bucket
 *   BucketTopic       gives each its old id, and a new era of leader epochs
 *   PartitionRestore  waits for each leader, and aborts the transactions whose ends are lost
 *   RemoteRestore     runs the restore, and takes the bucket over
 * </pre>
 */
package io.ottla.broker.cli.restore.tier;
