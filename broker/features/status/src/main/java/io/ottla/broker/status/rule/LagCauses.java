package io.ottla.broker.status.rule;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.net.dispatch.quota.ThrottledReaders;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Group;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Readers;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds why a group lags. It names only what a broker has observed. */
final class LagCauses {
    private final SortedMap<String, Letters> letters = new TreeMap<>();
    private final Set<String> heldUpByKeys = new HashSet<>();

    /** For the key of each throttled consumer, a broker that throttles it. */
    private final Map<Long, Integer> throttlers = new HashMap<>();

    record Cause(String text, String remedy) {}

    /** The first sign that the dead letters of a group wait. */
    record Letters(int brokerId, Sign sign) {}

    LagCauses(ClusterState state) {
        for (ClusterState.Broker broker : state.brokers()) {
            for (Sign sign : broker.signs()) {
                if (sign.type() == Sign.Type.LETTERS_WAIT) {
                    sign.group().ifPresent(id -> letters.putIfAbsent(id, new Letters(broker.id(), sign)));
                } else if (sign.type() == Sign.Type.KEY_HOLDS_UP) {
                    sign.group().ifPresent(heldUpByKeys::add);
                } else if (sign.type() == Sign.Type.READER_THROTTLED) {
                    throttlers.putIfAbsent(sign.amount(), broker.id());
                }
            }
        }
    }

    Collection<Letters> waitingLetters() {
        return letters.values();
    }

    Optional<Cause> of(Group group) {
        Readers readers = group.readers();
        if (letters.containsKey(group.id())) {
            return seeFinding("Its dead letters cannot be written.", Kind.DEAD_LETTERS_WAIT);
        }
        if (!readers.obstacles().isEmpty()) {
            return seeFinding("It keeps losing members at one record.", Kind.GROUP_STUCK);
        }
        if (heldUpByKeys.contains(group.id())) {
            return seeFinding("One key holds up a partition.", Kind.KEY_HOLDS_UP);
        }
        if (!readers.unassigned().isEmpty()) {
            return Optional.of(
                    new Cause(
                            "Some partitions of " + Names.shown(readers.unassigned()) + " are assigned to no member.",
                            "Check the consumers' subscriptions and their assignor. If the group no longer reads a topic, delete those offsets."));
        }
        return throttled(readers).or(() -> rebalancing(readers));
    }

    private static Optional<Cause> seeFinding(String text, Kind kind) {
        return Optional.of(new Cause(text, "Follow the finding " + kind.id() + "."));
    }

    private Optional<Cause> throttled(Readers readers) {
        for (Readers.Client client : readers.clients()) {
            Integer brokerId = throttlers.get(ThrottledReaders.keyOf(client.clientId(), client.host()));
            if (brokerId != null) {
                return Optional.of(
                        new Cause(
                                "Broker " + brokerId + " throttles its client " + Words.name(client.clientId())
                                        + " by a quota.",
                                "Raise that quota, which 'ottla quotas list' shows. More consumers under the same quota do not help."));
            }
        }
        return Optional.empty();
    }

    private static Optional<Cause> rebalancing(Readers readers) {
        return readers.isRebalancing()
                ? Optional.of(new Cause(
                        "It is rebalancing.", "If this lasts, look for members that keep joining or do not poll."))
                : Optional.empty();
    }
}
