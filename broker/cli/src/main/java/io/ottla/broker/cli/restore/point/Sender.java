package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.SavedLog;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.data.partition.RestoredRange;
import io.ottla.broker.mirror.transfer.Leaders;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Words;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sends the pieces of {@link Feed}s to the leaders, one request at a time. */
final class Sender {
    private static final int PARTITIONS_OF_REQUEST_MAX = 500;

    private final BrokerCalls brokers;
    private final Job job;

    /** Null until it is needed, and after a failure. */
    private Leaders leaders;

    Sender(BrokerCalls brokers, Job job) {
        this.brokers = brokers;
        this.job = job;
    }

    /**
     * Returns when each piece is committed, or its feed has failed.
     *
     * @throws IOException when no broker answers any more
     */
    void deliver(Collection<Feed> feeds) throws IOException, InterruptedException {
        Patience patience = job.patience();
        for (List<Feed> left = waiting(feeds); !left.isEmpty(); left = waiting(left)) {
            if (round(left)) {
                patience.noteProgress();
            } else if (patience.isOver()) {
                left.forEach(Feed::giveUp);
            } else {
                String line = "waiting for " + Words.firstOf(left.getFirst().name, left.size()) + ": "
                        + left.getFirst().fault();
                job.progress(() -> line);
                leaders = null;
                patience.pause();
            }
        }
    }

    /** Delivers the feed's pieces, and returns the transactions that are open after them. */
    List<SavedLog.OpenTransaction> openTransactions(Feed feed) throws IOException, InterruptedException {
        deliver(List.of(feed));
        return feed.hasFailed()
                ? List.of()
                : job.ask(() -> {
                    var leader = new Leaders()
                            .learn(Topics.named(brokers, List.of(feed.name.topic())))
                            .of(feed.name, feed.topic.id())
                            .orElseThrow(() -> new IOException(feed.name + " has no leader"));
                    var reply = PartitionReads.producers(
                            brokers, new LedPartition(feed.topic.id(), feed.name, leader.brokerId()), List.of());
                    return LastingException.check("read the producers of " + feed.name, reply)
                            .activeProducers()
                            .stream()
                            .filter(producer -> producer.currentTxnStartOffset() >= 0)
                            .map(producer -> new SavedLog.OpenTransaction(
                                    producer.producerId(),
                                    (short) producer.producerEpoch(),
                                    producer.currentTxnStartOffset()))
                            .toList();
                });
    }

    private static List<Feed> waiting(Collection<Feed> feeds) {
        return feeds.stream().filter(Feed::isWaiting).toList();
    }

    /** Sends the next piece of each feed. Returns true if any log has come further. */
    private boolean round(List<Feed> feeds) throws IOException, InterruptedException {
        if (leaders == null) {
            leaders = new Leaders().learn(job.ask(() -> Topics.all(brokers)));
        }
        Map<Integer, Deque<Feed>> byLeader = new TreeMap<>();
        for (Feed feed : feeds) {
            leaders.of(feed.name, feed.topic.id())
                    .ifPresentOrElse(
                            leader -> byLeader.computeIfAbsent(leader.brokerId(), first -> new ArrayDeque<>())
                                    .add(feed),
                            () -> feed.setBack("it has no leader"));
        }
        boolean hasProgress = false;
        for (var led : byLeader.entrySet()) {
            List<Feed> all = List.copyOf(led.getValue());
            try {
                while (!led.getValue().isEmpty()) {
                    hasProgress |= send(led.getKey(), takeRequest(led.getValue()));
                }
            } catch (IOException silent) {
                waiting(all).forEach(feed -> feed.setBack(silent.getMessage()));
                leaders = null;
            }
        }
        return hasProgress;
    }

    /** Removes the feeds of one request, and returns them by the ids of their topics, and by partition. */
    private Map<Uuid, Map<Integer, Feed>> takeRequest(Deque<Feed> feeds) {
        Map<Uuid, Map<Integer, Feed>> taken = new LinkedHashMap<>();
        long bytes = 0;
        for (int count = 0; count < PARTITIONS_OF_REQUEST_MAX && !feeds.isEmpty(); count++) {
            bytes += feeds.getFirst().next().batches().remaining();
            if (count > 0 && bytes > job.limits().requestBytes()) {
                break;
            }
            Feed feed = feeds.removeFirst();
            taken.computeIfAbsent(feed.topic.id(), first -> new TreeMap<>()).put(feed.name.partition(), feed);
        }
        return taken;
    }

    private boolean send(int leader, Map<Uuid, Map<Integer, Feed>> feeds) throws IOException {
        List<ProduceRequest.TopicProduceData> topics = new ArrayList<>();
        feeds.forEach((id, ofTopic) -> {
            var partitions = ofTopic.values().stream()
                    .map(feed -> feed.next()
                            .range()
                            .with(feed.name.partition(), feed.next().batches()));
            topics.add(new ProduceRequest.TopicProduceData().topicId(id).partitionData(partitions.toList()));
        });
        var request = new ProduceRequest()
                .acks(RestoredRange.ACKS)
                .timeoutMs(job.limits().requestTimeoutMs())
                .topicData(topics);
        boolean hasProgress = false;
        for (var topic : brokers.ask(leader, request, ProduceResponse.class).responses()) {
            if (!feeds.containsKey(topic.topicId())) {
                throw new IOException("its leader is an old Kafka; run this version of Ottla on all nodes");
            }
            for (var answer : topic.partitionResponses()) {
                hasProgress |= feeds.get(topic.topicId()).get(answer.index()).answered(answer);
            }
        }
        return hasProgress;
    }
}
