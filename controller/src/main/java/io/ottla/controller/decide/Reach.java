package io.ottla.controller.decide;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a broker's heartbeat tells of the other brokers. Those of Kafka tell nothing.
 *
 * @param unreached the epochs of the brokers that the sender cannot reach, by their ids
 * @param answering the ids of the brokers that have answered the sender in the last two seconds
 */
public record Reach(Map<Integer, Long> unreached, Set<Integer> answering) {
    public static final Reach UNTOLD = new Reach(Map.of(), Set.of());

    public Reach {
        unreached = Collections.unmodifiableMap(new TreeMap<>(unreached));
        answering = Collections.unmodifiableSet(new TreeSet<>(answering));
    }
}
