package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroupEvent;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroups;
import io.ottla.broker.coordinator.group.consumer.state.ResolvedRegex;
import io.ottla.broker.coordinator.group.consumer.state.Subscriptions;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupCommand.Caller;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.io.ApiMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.BiPredicate;

/**
 * Finds the topics that match the regular expressions of a group. An expression must match the whole name. All
 * expressions of a group are matched together, at most every {@value #INTERVAL_MIN_MS} ms. Called on the coordinator's
 * shard. Reads the {@link ConsumerGroups}, but does not change them.
 *
 * <p>A heartbeat is answered before the lookup that it causes. The lookup may take long, since it matches each
 * expression against each topic. So it is an effect, {@link TopicSearch}, whose result comes back as {@link Matches}.
 * Nothing here waits for that result. If it is lost, the next heartbeat causes another lookup.
 */
public final class RegexLookups {
    static final long INTERVAL_MIN_MS = 10_000;

    private final ConsumerGroups groups;
    /**
     * Tells if a client may see a topic. A lookup finds only topics that are visible to the client whose heartbeat
     * caused it, also for the expressions of other members.
     */
    private final BiPredicate<Caller, String> mayDescribe;

    /** The topics that match each expression of a group. */
    public record Matches(String groupId, Map<String, SortedSet<String>> topics, long topicsVersion)
            implements GroupCommand.OfPart {
        @Override
        public GroupType type() {
            return GroupType.CONSUMER;
        }
    }

    public RegexLookups(ConsumerGroups groups, BiPredicate<Caller, String> mayDescribe) {
        this.groups = groups;
        this.mayDescribe = mayDescribe;
    }

    /**
     * Tells if a lookup must follow a heartbeat.
     *
     * @param wanted the group's subscriptions after the heartbeat
     * @param hasNew whether the heartbeat has an expression that no other member has
     */
    boolean isDue(ConsumerGroup group, Subscriptions wanted, boolean hasNew, long nowMs) {
        if (wanted.regexes().isEmpty() || isTooEarly(group, nowMs)) {
            return false;
        }
        Subscriptions known = group.subscriptions();
        return hasNew
                || wanted.regexes().size() != known.resolved().size()
                || lastTopicsVersion(known) < groups.newestTopicsVersion()
                || lastLookupAgoMs(known, nowMs) > groups.settings().regexRefreshIntervalMs();
    }

    private static boolean isTooEarly(ConsumerGroup group, long nowMs) {
        Subscriptions known = group.subscriptions();
        return !known.resolved().isEmpty() && lastLookupAgoMs(known, nowMs) <= INTERVAL_MIN_MS;
    }

    /**
     * The time since the group's last lookup. Very long if there was no lookup. Also very long if the clock was set
     * back, and the lookup lies in the future.
     */
    private static long lastLookupAgoMs(Subscriptions known, long nowMs) {
        long agoMs = known.resolved().isEmpty()
                ? nowMs
                : nowMs - known.resolved().get(known.resolved().firstKey()).resolvedAtMs();
        return agoMs < 0 ? Long.MAX_VALUE : agoMs;
    }

    private static long lastTopicsVersion(Subscriptions known) {
        return known.resolved().isEmpty()
                ? 0
                : known.resolved().get(known.resolved().firstKey()).topicsVersion();
    }

    public CoordinatorDecision<GroupEvent, ApiMessage> decide(ConsumerGroupTimer.RegexLookup lookup, long nowMs) {
        return groups.find(lookup.groupId())
                .filter(group -> !isTooEarly(group, nowMs))
                .filter(group -> !group.subscriptions().regexes().isEmpty())
                .map(group -> search(group, lookup.caller()))
                .orElseGet(CoordinatorDecision::nothing);
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> search(ConsumerGroup group, Caller caller) {
        List<String> regexes = List.copyOf(group.subscriptions().regexes().keySet());
        return CoordinatorDecision.<GroupEvent, ApiMessage>nothing()
                .withEffects(List.of(new TopicSearch(group.groupId(), regexes, groups.topics(), caller, mayDescribe)));
    }

    /**
     * Ends a lookup. The subscriptions may have changed meanwhile. An expression that the group has lost is left out,
     * and one that it has gained waits for the next lookup.
     */
    public CoordinatorDecision<GroupEvent, ApiMessage> decide(Matches matches, long nowMs) {
        return groups.find(matches.groupId())
                .filter(group -> !isTooEarly(group, nowMs))
                .filter(group -> !stillWanted(group, matches).isEmpty())
                .map(group -> resolve(group, matches, nowMs))
                .orElseGet(CoordinatorDecision::nothing);
    }

    private static List<String> stillWanted(ConsumerGroup group, Matches matches) {
        return group.subscriptions().regexes().keySet().stream()
                .filter(matches.topics()::containsKey)
                .toList();
    }

    /** Tells if a member has left topics for this expression, and still has their partitions in its target. */
    private boolean hasOutdatedTarget(ConsumerGroup group, String regex) {
        return group.members().stream()
                .filter(member -> member.metadata().topicRegex().equals(regex))
                .anyMatch(member -> group.target(member.memberId()).topics().stream()
                        .flatMap(id -> groups.topics().byId(id).stream())
                        .anyMatch(topic -> !member.metadata().topicNames().contains(topic.name())));
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> resolve(ConsumerGroup group, Matches matches, long nowMs) {
        List<GroupEvent> events = new ArrayList<>();
        Subscriptions.Copy wanted = group.subscriptions().copy();
        boolean hasChanged = false;
        for (String regex : stillWanted(group, matches)) {
            ResolvedRegex resolved = new ResolvedRegex(matches.topics().get(regex), matches.topicsVersion(), nowMs);
            hasChanged |= wanted.resolved(regex)
                    .map(former -> !former.topics().equals(resolved.topics()))
                    .orElseGet(() -> !resolved.topics().isEmpty() || hasOutdatedTarget(group, regex));
            wanted.resolve(regex, resolved);
            events.add(ConsumerRecords.regex(group.groupId(), regex, resolved));
        }
        long topicsHash = groups.hashOf(wanted);
        if (hasChanged || topicsHash != group.topicsHash()) {
            events.add(ConsumerRecords.epoch(group.groupId(), group.epoch() + 1, topicsHash));
            events.add(ConsumerGroupEvent.TopicsCompared.at(group.groupId(), nowMs));
        }
        return new CoordinatorDecision<>(
                events, CoordinatorDecision.<GroupEvent, ApiMessage>nothing().outcome(), List.of(), List.of());
    }
}
