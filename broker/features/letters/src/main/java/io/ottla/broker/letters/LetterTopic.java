package io.ottla.broker.letters;

import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.image.LetterTopics;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A dead-letter topic at one moment. A replay keeps to these end offsets, and so never meets the letters that it causes.
 *
 * @param startOffsets for each partition, as with {@code endOffsets}
 */
public record LetterTopic(String name, Uuid id, List<Long> startOffsets, List<Long> endOffsets) {
    private static final Pattern USUAL_NAME = Pattern.compile("(?i)(^|[._-])(dlq|dlt|dead)([._-]|$)");
    private static final Pattern USUAL_AFFIX = Pattern.compile("(?i)^dlq[._-]|[._-](dlq|dlt)$");

    /** Fails at once if the cluster cannot be reached, or the user may not read such a topic. */
    public static LetterTopic find(ClusterLink cluster, String name) throws IOException {
        var found = cluster.describe(name);
        if (!found.isOk()) {
            throw new RefusedException("read the topic " + name, found);
        }
        if (!Topics.mayRead(found.value())) {
            throw new RefusedException(
                    "read the topic " + name, Reply.of(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), null));
        }
        return new LetterTopic(
                name,
                found.value().topicId(),
                cluster.offsets(name, PartitionReads.EARLIEST),
                cluster.offsets(name, PartitionReads.LATEST));
    }

    /** Tells if the name is one of those that dead-letter topics commonly have. */
    public static boolean isUsualName(String name) {
        return USUAL_NAME.matcher(name).find() && !ProgressTopic.isOne(name);
    }

    /** Tells if the name alone says that the letters come from this topic, as {@code orders-dlt} does for {@code orders}. */
    public boolean isNamedAfter(String source) {
        return LetterTopics.includes(name)
                ? LetterTopics.sourceOf(name, new TreeSet<>(Set.of(source))).equals(Optional.of(source))
                : !name.equals(source)
                        && USUAL_AFFIX.matcher(name).replaceFirst("").equals(source);
    }

    /** The topic as it was when it had these end offsets. */
    public LetterTopic endingAt(List<Long> earlierEnds) {
        return new LetterTopic(
                name,
                id,
                startOffsets,
                earlierEnds.stream().limit(startOffsets.size()).toList());
    }
}
