package io.ottla.broker.data.cleaner;

import io.ottla.broker.data.partition.DiskWork;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;

/**
 * The threads and the throttle for compactions.
 *
 * @param threads runs the steps of compactions
 * @param resize changes the number of these threads
 * @param throttles creates the throttle of one compaction. The argument supplies the limit in bytes per second. After
 *     each read and write, the compaction calls the throttle with the number of bytes. This call sleeps if the
 *     compaction exceeds the limit
 */
public record CleanerWork(DiskWork threads, IntConsumer resize, Function<DoubleSupplier, LongConsumer> throttles) {}
