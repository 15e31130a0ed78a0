package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.DiskWork;
import java.util.function.DoubleFunction;
import java.util.function.LongConsumer;

/**
 * The threads and the throttle for copies of logs from one data folder to another.
 *
 * @param threads the threads that copy
 * @param throttles creates the throttle of one copy. The argument is the limit in bytes per second. The copying thread
 *     passes the size of each piece to the throttle before it writes the piece. The throttle sleeps to keep the limit
 */
public record CopyWork(DiskWork threads, DoubleFunction<LongConsumer> throttles) {}
