/**
 * {@code ottla remote restore}. It copies no records: a leader with an empty log continues after the segments in the bucket.
 *
 * <pre>
 *   TopicChoice       finds the topics in the bucket
 *   TopicCreation     creates each with its old id, in a new era of leader epochs
 *   PartitionRestore  waits for each leader, and aborts the transactions whose ends are lost
 *   GroupRestore      commits the saved offsets
 *   Restore           runs these steps, and takes the bucket over
 * </pre>
 *
 * <p>The command keeps no state and undoes nothing. Each step asks the cluster for what is missing, so it can be repeated.
 */
package io.ottla.broker.cli.restore;
