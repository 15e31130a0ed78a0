package io.ottla.broker.mirror.keep;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Reply;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the offsets that the source's groups have in the topics of mirrors. Works with Kafka 2.1 and later. */
final class SourceGroups {
    private static final int FIRST_VERSION_WITH_MANY_GROUPS = 8;
    private static final int GROUPS_OF_REQUEST_MAX = 200;

    /** Kafka before 2.6 tells no state. */
    private static final Set<String> STATES_WITHOUT_MEMBERS = Set.of("", "Empty", "Dead");

    private final Round round;
    private final Map<Uuid, String> names = new HashMap<>();
    private final List<Group> found = new ArrayList<>();

    /** @param offsets each with the name of its topic */
    record Group(String id, boolean isShare, List<GroupOffsets.Offset> offsets) {}

    private SourceGroups(Round round) {
        this.round = round;
        round.sourceTopics().forEach(topic -> names.put(topic.topicId(), topic.name()));
    }

    /** Leaves out the groups that cannot be read, and then notes all topics as unsettled. */
    static List<Group> read(Round round) {
        SourceGroups groups = new SourceGroups(round);
        Predicate<String> isWanted = Pattern.compile(round.choice.groups()).asMatchPredicate();
        for (var broker : round.metadata.brokers()) {
            try {
                groups.readAt(broker.nodeId(), isWanted);
            } catch (IOException e) {
                groups.failed(e.getMessage());
            }
        }
        return groups.found;
    }

    private void failed(String problem) {
        round.problem(problem);
        round.unsettledTopics.addAll(round.followedTopics());
    }

    private void readAt(int coordinator, Predicate<String> isWanted) throws IOException {
        List<Groups.Listed> listed = Groups.list(round.source, coordinator)
                .orThrow(
                        reply -> "cannot list the groups of the source's broker " + coordinator + ": " + reply.reason())
                .stream()
                .filter(group -> isWanted.test(group.id()))
                .toList();
        Map<String, Reply<List<GroupOffsets.Row>>> rows = new HashMap<>();
        for (List<Groups.Listed> some : Parts.ofAtMost(GROUPS_OF_REQUEST_MAX, listed)) {
            List<String> shares = some.stream()
                    .filter(Groups.Listed::isShare)
                    .map(Groups.Listed::id)
                    .toList();
            if (!shares.isEmpty()) {
                rows.putAll(GroupOffsets.in(round.source.ask(
                        coordinator, GroupOffsets.starts(shares), DescribeShareGroupOffsetsResponse.class)));
            }
            List<String> others = some.stream()
                    .filter(group -> !group.isShare())
                    .map(Groups.Listed::id)
                    .toList();
            while (!others.isEmpty()) {
                var answered = commitsOf(coordinator, others);
                rows.putAll(answered);
                others = others.subList(Math.clamp(answered.size(), 1, others.size()), others.size());
            }
        }
        listed.stream()
                .filter(group -> rows.containsKey(group.id()))
                .forEach(group -> add(group, rows.get(group.id())));
    }

    /** Returns all groups, or only the first if the source is older than Kafka 3.0. */
    private Map<String, Reply<List<GroupOffsets.Row>>> commitsOf(int coordinator, List<String> ids) throws IOException {
        IntFunction<ApiMessage> request = version -> version >= FIRST_VERSION_WITH_MANY_GROUPS
                ? GroupOffsets.commits(ids)
                : new OffsetFetchRequest().groupId(ids.getFirst()).topics(null);
        var answer = (OffsetFetchResponse)
                round.source.send(coordinator, new BrokerCalls.Call(ApiKey.OFFSET_FETCH, request, true));
        if (!answer.groups().isEmpty()) {
            return GroupOffsets.in(answer);
        }
        List<GroupOffsets.Row> rows = new ArrayList<>();
        for (var topic : answer.topics()) {
            for (var each : topic.partitions()) {
                var name = new TopicPartition(topic.name(), each.partitionIndex());
                var offset = new GroupOffsets.Offset(name, Uuid.ZERO, each.committedOffset(), each.metadata());
                rows.add(new GroupOffsets.Row(offset, Reply.of(each.errorCode(), null), -1, List.of()));
            }
        }
        return Map.of(ids.getFirst(), Reply.of(rows, answer.errorCode(), null));
    }

    private void add(Groups.Listed group, Reply<List<GroupOffsets.Row>> rows) {
        Stream.<Reply<?>>concat(Stream.of(rows), rows.value().stream().map(GroupOffsets.Row::outcome))
                .filter(outcome -> !outcome.isOk() && outcome.error() != ErrorCode.GROUP_ID_NOT_FOUND)
                .findFirst()
                .ifPresent(error -> failed(
                        "cannot read the offsets of the group " + group.id() + " at the source: " + error.reason()));
        List<GroupOffsets.Offset> offsets = new ArrayList<>();
        for (GroupOffsets.Row row : rows.value()) {
            GroupOffsets.Offset offset = row.offset();
            offset.named(names::get)
                    .filter(name ->
                            offset.next() >= 0 && round.originOf(name.topic()).isPresent())
                    .ifPresent(name -> offsets.add(new GroupOffsets.Offset(
                            name, round.topic(name.topic()).id(), offset.next(), offset.metadata())));
        }
        if (!offsets.isEmpty()) {
            found.add(new Group(group.id(), group.isShare(), offsets));
            if (!STATES_WITHOUT_MEMBERS.contains(group.state())) {
                round.activeGroups.add(group.id());
            }
        }
    }
}
