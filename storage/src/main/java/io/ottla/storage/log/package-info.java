/**
 * The log of one partition. {@code partition.PartitionLog} is its entry point. One thread owns a log; there are no
 * locks, and methods that need the time get it as an argument.
 *
 * <p>Each job has a package. A package uses only those in the rows below it.
 *
 * <pre>
 *   partition          puts the parts together, and hands them out
 *   tier               the log's side of tiered storage
 *   repair             replaces damaged segments by the records of another replica
 *   cut                removes records, at the start or at the end
 *   compact            replaces segments by compacted ones
 *   append   read      stage and write batches; find them again
 *   flush    recovery  force the files to disk; open a folder
 *   state              what the parts of one log share
 *   environment        what the logs of one thread share
 *   (this package)     settings, failures, and the values and small files that several jobs need
 * </pre>
 */
package io.ottla.storage.log;
