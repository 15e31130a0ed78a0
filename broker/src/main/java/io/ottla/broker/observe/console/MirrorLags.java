package io.ottla.broker.observe.console;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.storage.json.JsonObject;
import java.util.Map;
import java.util.Optional;

/** Describes mirrors for the pages of their topics. Any thread may use it. */
public interface MirrorLags {
    /** True for a mirror before its promotion. */
    boolean has(String topic);

    /**
     * Asks the leaders of a mirror for its lag and its faults. Empty if the topic is no mirror any more.
     *
     * @param leaders the leader of each partition, unless it has none or is out of reach
     */
    Optional<JsonObject> describe(String topic, Map<Integer, Integer> leaders, BrokerCalls viewer);
}
