package io.ottla.broker.mirror.transfer.stock;

import io.ottla.broker.peer.client.GroupOffsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A group of the source, as far as it shows which topics belong together.
 *
 * @param topics the carried topics in which it has offsets
 * @param otherTopics all others in which it has offsets
 */
public record ReadingGroup(String id, Collection<String> topics, Collection<String> otherTopics, boolean isOfStreams) {
    /** The setting of a group that names the topic for its dead letters. */
    public static final String DEAD_LETTERS = "errors.deadletterqueue.topic.name";

    /** Kafka Streams commits a version, 1 or 2, and a timestamp with each offset, in Base64. */
    private static final Pattern METADATA_OF_STREAMS = Pattern.compile("A[Q-Za-v][A-Za-z0-9+/]{10,}=*");

    /** @param offsets each with the name of its topic */
    public static ReadingGroup of(String id, List<GroupOffsets.Offset> offsets, Set<String> carried) {
        Map<Boolean, List<String>> topics = offsets.stream()
                .map(offset -> offset.partition().topic())
                .distinct()
                .collect(Collectors.partitioningBy(carried::contains, Collectors.toUnmodifiableList()));
        return new ReadingGroup(
                id, topics.get(true), topics.get(false), offsets.stream().anyMatch(ReadingGroup::isCommitOfStreams));
    }

    public static boolean isCommitOfStreams(GroupOffsets.Offset offset) {
        return offset.metadata() != null
                && METADATA_OF_STREAMS.matcher(offset.metadata()).matches();
    }
}
