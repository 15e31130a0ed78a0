package io.ottla.broker.coordinator.group.consumer.state;

import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/**
 * Counts the members of a consumer group that use the classic protocol, in total and for each assignor that they
 * support. As in requests, an assignor is called a protocol here. Owned by the {@link ConsumerGroup}.
 */
public final class ClassicMembers {
    private final TreeMap<String, Integer> membersByProtocol = new TreeMap<>();
    private int size;

    void change(MemberMetadata before, MemberMetadata after) {
        before.classic().ifPresent(protocols -> count(protocols, -1));
        after.classic().ifPresent(protocols -> count(protocols, 1));
    }

    private void count(ClassicProtocols protocols, int by) {
        size += by;
        for (ClassicProtocols.Protocol protocol : protocols.supported()) {
            membersByProtocol.merge(protocol.name(), by, ClassicMembers::sumOrNothing);
        }
    }

    private static Integer sumOrNothing(int count, int by) {
        int sum = count + by;
        return sum == 0 ? null : sum;
    }

    public int size() {
        return size;
    }

    /** True if one of the {@code protocols} is supported by all these members. */
    public boolean shareOneOf(Collection<String> protocols) {
        return protocols.stream().anyMatch(protocol -> membersByProtocol.getOrDefault(protocol, 0) == size);
    }

    /** The protocols that all these members support. */
    public List<String> commonProtocols() {
        return membersByProtocol.keySet().stream()
                .filter(protocol -> membersByProtocol.get(protocol) == size)
                .toList();
    }

    @Override
    public String toString() {
        return size + " of " + membersByProtocol;
    }
}
