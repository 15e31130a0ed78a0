package io.ottla.broker.coordinator.group.consumer.state;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Counts how many members of a group subscribe to each topic and regular expression. With these counts, a heartbeat
 * need not visit all members. Owned by the group. Code outside this package can change only a {@link Copy}.
 */
public sealed class Subscriptions permits Subscriptions.Copy {
    private final NavigableMap<String, Integer> membersByName;

    /** For each topic, the number of regular expressions that matched it at their last lookup. */
    private final NavigableMap<String, Integer> regexesByTopic;

    private final NavigableMap<String, Integer> membersByRegex;

    /** For each regular expression that was looked up, the topics that matched. */
    private final NavigableMap<String, ResolvedRegex> resolved;

    Subscriptions() {
        this(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    private Subscriptions(
            NavigableMap<String, Integer> membersByName,
            NavigableMap<String, Integer> regexesByTopic,
            NavigableMap<String, Integer> membersByRegex,
            NavigableMap<String, ResolvedRegex> resolved) {
        this.membersByName = membersByName;
        this.regexesByTopic = regexesByTopic;
        this.membersByRegex = membersByRegex;
        this.resolved = resolved;
    }

    /** A copy, for computing the effect of an event in advance. */
    public static final class Copy extends Subscriptions {
        private Copy(Subscriptions original) {
            super(
                    new TreeMap<>(original.membersByName),
                    new TreeMap<>(original.regexesByTopic),
                    new TreeMap<>(original.membersByRegex),
                    new TreeMap<>(original.resolved));
        }

        @Override
        public void change(MemberMetadata before, MemberMetadata after) {
            super.change(before, after);
        }

        @Override
        public void resolve(String regex, ResolvedRegex topics) {
            super.resolve(regex, topics);
        }

        @Override
        public void forget(String regex) {
            super.forget(regex);
        }
    }

    public Copy copy() {
        return new Copy(this);
    }

    /** Replaces a member's subscription. The subscription is empty before the member joins and after it leaves. */
    void change(MemberMetadata before, MemberMetadata after) {
        if (!before.topicNames().equals(after.topicNames())) {
            count(membersByName, before.topicNames(), -1);
            count(membersByName, after.topicNames(), 1);
        }
        if (!before.topicRegex().equals(after.topicRegex())) {
            if (before.hasRegex()) {
                membersByRegex.merge(before.topicRegex(), -1, Subscriptions::sumOrNothing);
            }
            if (after.hasRegex()) {
                membersByRegex.merge(after.topicRegex(), 1, Subscriptions::sumOrNothing);
            }
        }
    }

    void resolve(String regex, ResolvedRegex topics) {
        forget(regex);
        resolved.put(regex, topics);
        count(regexesByTopic, topics.topics(), 1);
    }

    void forget(String regex) {
        ResolvedRegex former = resolved.remove(regex);
        if (former != null) {
            count(regexesByTopic, former.topics(), -1);
        }
    }

    private static void count(Map<String, Integer> counts, Collection<String> keys, int by) {
        for (String key : keys) {
            counts.merge(key, by, Subscriptions::sumOrNothing);
        }
    }

    private static Integer sumOrNothing(int count, int by) {
        int sum = count + by;
        return sum == 0 ? null : sum;
    }

    /** All subscribed topics, by name or by a resolved regular expression. */
    NavigableSet<String> topics() {
        if (regexesByTopic.isEmpty()) {
            return Collections.unmodifiableNavigableSet(membersByName.navigableKeySet());
        }
        TreeSet<String> all = new TreeSet<>(membersByName.keySet());
        all.addAll(regexesByTopic.keySet());
        return all;
    }

    /** The topics that one member subscribes to, by name or by a resolved regular expression. */
    public SortedSet<String> topicsOf(MemberMetadata member) {
        ResolvedRegex byRegex = resolved.get(member.topicRegex());
        if (byRegex == null || byRegex.topics().isEmpty()) {
            return member.topicNames();
        }
        if (member.topicNames().isEmpty()) {
            return byRegex.topics();
        }
        TreeSet<String> both = new TreeSet<>(member.topicNames());
        both.addAll(byRegex.topics());
        return both;
    }

    public boolean wants(String topic) {
        return membersByName.containsKey(topic) || regexesByTopic.containsKey(topic);
    }

    /** Reads the shorter list: the loss of a zone changes all topics of a cluster, and a group reads few of them. */
    boolean wantsAny(Set<String> topics) {
        return topics.size() <= membersByName.size() + regexesByTopic.size()
                ? topics.stream().anyMatch(this::wants)
                : Stream.concat(membersByName.keySet().stream(), regexesByTopic.keySet().stream())
                        .anyMatch(topics::contains);
    }

    public int membersWanting(String regex) {
        return membersByRegex.getOrDefault(regex, 0);
    }

    /** The regular expressions, with the number of members for each. */
    public SortedMap<String, Integer> regexes() {
        return Collections.unmodifiableSortedMap(membersByRegex);
    }

    public Optional<ResolvedRegex> resolved(String regex) {
        return Optional.ofNullable(resolved.get(regex));
    }

    /** True if the topics of all regular expressions are known. */
    public boolean areKnown() {
        return resolved.keySet().containsAll(membersByRegex.keySet());
    }

    public SortedMap<String, ResolvedRegex> resolved() {
        return Collections.unmodifiableSortedMap(resolved);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Subscriptions that
                && membersByName.equals(that.membersByName)
                && regexesByTopic.equals(that.regexesByTopic)
                && membersByRegex.equals(that.membersByRegex)
                && resolved.equals(that.resolved);
    }

    @Override
    public int hashCode() {
        return membersByName.hashCode() + 31 * membersByRegex.hashCode();
    }

    @Override
    public String toString() {
        return "names " + membersByName + ", regexes " + membersByRegex + ", resolved " + resolved;
    }
}
