package io.ottla.broker.net;

import io.ottla.controller.configdef.ConfigValues;
import java.util.Map;

/**
 * The settings that all listeners share, and the limits on connections and requests.
 *
 * @param ioThreads the number of I/O loops under full load
 * @param ioThreadsMin their number without load
 */
public record ServerSettings(
        int ioThreads, Sockets sockets, Connections connections, Requests requests, int ioThreadsMin) {
    private static final String BACKLOG_KEY = "socket.listen.backlog.size";

    /**
     * Linux's default limit. Kafka's 50 suit a thread that only accepts, while an I/O loop accepts between its other work. A
     * client that finds the queue full loses seconds.
     */
    private static final int BACKLOG = 4_096;

    private static final int STOCK_BUFFER_BYTES = 102_400;
    private static final int STOCK_THREADS = 3;

    /** Settings with a fixed number of I/O loops. */
    public ServerSettings(int ioThreads, Sockets sockets, Connections connections, Requests requests) {
        this(ioThreads, sockets, connections, requests, ioThreads);
    }

    /** @param given the keys that were set explicitly */
    public static ServerSettings of(ConfigValues values, Map<String, String> given, Connections connections) {
        int threads = values.intValue("num.network.threads");
        boolean isGiven = given.containsKey("num.network.threads");
        return new ServerSettings(
                ioThreads(threads, isGiven, Runtime.getRuntime().availableProcessors()),
                new Sockets(
                        values.intValue("socket.send.buffer.bytes"),
                        receiveBufferBytes(values),
                        given.containsKey(BACKLOG_KEY) ? values.intValue(BACKLOG_KEY) : BACKLOG),
                connections,
                new Requests(values.intValue("socket.request.max.bytes"), values.longValue("queued.max.request.bytes")),
                ioThreads(threads, isGiven, 1));
    }

    /**
     * Kafka's default counts as unset, because every stock server.properties repeats it. The loops then leave one core
     * to other threads. They wake each other for most answers: on two cores, one loop needs a third less CPU time than
     * three.
     */
    static int ioThreads(int configured, boolean isGiven, int cores) {
        return isGiven && configured != STOCK_THREADS ? configured : Math.max(1, cores - 1);
    }

    /**
     * Treats Kafka's default as unset, because every stock server.properties repeats it. The kernel then sizes the
     * buffer, and enlarges it for fast connections.
     */
    private static int receiveBufferBytes(ConfigValues values) {
        int bytes = values.intValue("socket.receive.buffer.bytes");
        return bytes == STOCK_BUFFER_BYTES ? Sockets.LEFT_TO_SYSTEM : bytes;
    }

    /**
     * The options of each socket.
     *
     * @param sendBufferBytes the size of the send buffer, or {@link #LEFT_TO_SYSTEM}
     * @param receiveBufferBytes the size of the receive buffer, or {@link #LEFT_TO_SYSTEM}
     */
    public record Sockets(int sendBufferBytes, int receiveBufferBytes, int backlog) {
        public static final int LEFT_TO_SYSTEM = -1;

        /**
         * Kafka's default would let a follower copy only that much in each round trip. Clients keep it, since each slow
         * one could hold megabytes of the kernel's memory.
         */
        int sendBufferBytesAt(ListenAddress listener) {
            return listener.isForBrokers() && sendBufferBytes == STOCK_BUFFER_BYTES ? LEFT_TO_SYSTEM : sendBufferBytes;
        }
    }

    /**
     * Limits on connections.
     *
     * @param maxIdleMs a connection is closed after this time without traffic; a negative value means never
     * @param maxPerIpOverrides limits for single addresses or host names, which replace {@code maxPerIp}
     * @param maxCreationRate new connections a second
     * @param ofListeners limits for single listeners, in addition to the general ones
     */
    public record Connections(
            int max,
            int maxPerIp,
            Map<String, Integer> maxPerIpOverrides,
            int maxCreationRate,
            long maxIdleMs,
            ListenerLimits ofListeners) {}

    /**
     * Limits on the connections of single listeners. Each key is a listener's name in lower case.
     *
     * @param max connections at the same time
     * @param maxCreationRate new connections a second
     */
    public record ListenerLimits(Map<String, Integer> max, Map<String, Integer> maxCreationRate) {
        public static final ListenerLimits NONE = new ListenerLimits(Map.of(), Map.of());
    }

    /**
     * Limits on requests in flight.
     *
     * @param maxFrameBytes the largest request; a larger one closes its connection
     * @param maxInFlightBytes bytes of requests in flight in the whole broker; -1 for half of the direct memory
     */
    public record Requests(int maxFrameBytes, long maxInFlightBytes) {}
}
