package io.ottla.broker.data.follow.lane;

import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest.FetchPartition;
import io.ottla.wire.message.FetchRequest.FetchTopic;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the partitions of a Fetch request in the order of their turns, even if that names a topic several times. A leader
 * without a session fills its response in this order, and a large batch fits only as the first. With one entry for each
 * topic, a busy partition would keep the early place of an idle one, and could starve other topics.
 */
public final class OrderedTopics {
    private final List<FetchTopic> topics = new ArrayList<>();

    public void add(Uuid topicId, FetchPartition partition) {
        if (topics.isEmpty() || !topics.getLast().topicId().equals(topicId)) {
            topics.add(new FetchTopic().topicId(topicId));
        }
        topics.getLast().partitions().add(partition);
    }

    public List<FetchTopic> topics() {
        return topics;
    }
}
