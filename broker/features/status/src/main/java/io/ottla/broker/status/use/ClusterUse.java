package io.ottla.broker.status.use;

import io.ottla.wire.io.Uuid;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Joins the notes of the brokers that have answered. */
public final class ClusterUse {
    private final Map<Uuid, Map<Integer, Use>> byTopic = new HashMap<>();

    public ClusterUse(Collection<UseField> answers) {
        answers.forEach(answer -> answer.topics()
                .forEach((id, use) ->
                        byTopic.computeIfAbsent(id, _ -> new HashMap<>()).put(answer.brokerId(), use)));
    }

    /** @param brokers those with a replica of the topic. Its use is known only if each of them vouches for it */
    public Use of(Uuid topicId, Set<Integer> brokers) {
        Map<Integer, Use> notes = byTopic.getOrDefault(topicId, Map.of());
        List<Use> ofReplicas =
                brokers.stream().map(id -> notes.getOrDefault(id, Use.UNKNOWN)).toList();
        return new Use(
                latest(notes.values(), Use::writeMs),
                latest(notes.values(), Use::readMs),
                ofReplicas.stream().allMatch(Use::isKnown) ? latest(ofReplicas, Use::knownSinceMs) : Use.NONE);
    }

    private static long latest(Collection<Use> uses, ToLongFunction<Use> time) {
        return uses.stream().mapToLong(time).max().orElse(Use.NONE);
    }
}
