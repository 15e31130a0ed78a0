package io.ottla.broker.peer;

import io.ottla.wire.io.WireReader;
import java.nio.ByteBuffer;

/** Limits the heap for a response of another node, with room for the Metadata of a wide cluster. */
public final class ResponseReaders {
    /** A structure in a list takes about as much heap as this many brokers' ids. */
    private static final int STRUCTURE_COST = 8;

    /** A million structures, or about a third of the heap if that is more. A partition with three replicas costs 14. */
    private static final long COST_MAX =
            Math.max(STRUCTURE_COST << 20, Runtime.getRuntime().maxMemory() / 64);

    private ResponseReaders() {}

    public static WireReader of(ByteBuffer response) {
        return new WireReader(response, COST_MAX, ResponseReaders::costOf).takingNullBytes();
    }

    private static int costOf(String list) {
        return switch (list) {
            case "replicaNodes", "isrNodes", "offlineReplicas", "replicas", "addingReplicas", "removingReplicas" -> 1;
            default -> STRUCTURE_COST;
        };
    }
}
