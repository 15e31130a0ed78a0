package io.ottla.broker.mirror.keep;

import io.ottla.broker.mirror.transfer.Leaders.Leader;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.WaitingRecords;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Asks the leaders of one topic about their logs. A question fails unless all of them answer, in the expected epochs.
 *
 * @param place "here" or "at the source", for messages
 * @param leaders by partition
 */
record TopicLogs(BrokerCalls brokers, String place, String topic, Uuid topicId, List<Leader> leaders) {

    interface Question {
        Map<TopicPartition, Long> ask(int leader, Map<TopicPartition, Integer> epochs) throws IOException;
    }

    static TopicLogs here(Round round, String name) {
        TopicImage topic = round.topic(name);
        List<Leader> leaders = IntStream.range(0, topic.partitions().size())
                .mapToObj(topic::partition)
                .map(each -> new Leader(each.leader(), each.leaderEpoch()))
                .toList();
        return new TopicLogs(round.own, "here", name, topic.id(), leaders);
    }

    static TopicLogs atSource(Round round, MetadataResponse.MetadataResponseTopic topic) {
        List<Leader> leaders = topic.partitions().stream()
                .sorted(Comparator.comparingInt(MetadataResponse.MetadataResponsePartition::partitionIndex))
                .map(each -> new Leader(each.leaderId(), each.leaderEpoch()))
                .toList();
        return new TopicLogs(round.source, "at the source", topic.name(), topic.topicId(), leaders);
    }

    List<Long> starts() throws IOException {
        return askAll((leader, epochs) -> PartitionReads.offsetsAt(
                        brokers, leader, List.copyOf(epochs.keySet()), PartitionReads.EARLIEST)
                .found());
    }

    /** Unlike ListOffsets, this counts the records that are uncommitted or delayed. */
    List<Long> ends() throws IOException {
        return askAll((leader, epochs) -> PartitionReads.endsOfEpoch(brokers, leader, epochs, epochs::get));
    }

    /** The offsets at which the records from {@code epoch} on begin. None is below its log's start. */
    List<Long> startsOf(int epoch) throws IOException {
        if (leaders.stream().anyMatch(leader -> leader.epoch() < epoch)) {
            throw new IOException("a broker " + place + " has outdated metadata");
        }
        return askAll((leader, epochs) -> PartitionReads.endsOfEpoch(brokers, leader, epochs, name -> epoch - 1));
    }

    /** For each broker, the partitions of these topics that it leads, with their epochs. */
    static Map<Integer, Map<TopicPartition, Integer>> byLeader(Stream<TopicLogs> topics) {
        SortedMap<Integer, Map<TopicPartition, Integer>> byLeader = new TreeMap<>();
        topics.forEach(logs -> {
            for (int partition = 0; partition < logs.leaders.size(); partition++) {
                Leader leader = logs.leaders.get(partition);
                byLeader.computeIfAbsent(leader.brokerId(), any -> new TreeMap<>())
                        .put(logs.nameOf(partition), leader.epoch());
            }
        });
        return byLeader.tailMap(0);
    }

    private List<Long> askAll(Question question) throws IOException {
        Map<TopicPartition, Long> found = new HashMap<>();
        for (var led : byLeader(Stream.of(this)).entrySet()) {
            found.putAll(question.ask(led.getKey(), led.getValue()));
        }
        List<Long> offsets = new ArrayList<>();
        for (int partition = 0; partition < leaders.size(); partition++) {
            offsets.add(found.getOrDefault(nameOf(partition), -1L));
            if (offsets.getLast() < 0) {
                throw new IOException(nameOf(partition) + " has no leader " + place + " that responds");
            }
        }
        return offsets;
    }

    /** The committed batch with this offset, or the first one after a gap. It need not be due. */
    RecordBatch batchAt(int partition, long offset) throws IOException {
        return findBatch(partition, offset)
                .orElseThrow(() -> new IOException(
                        nameOf(partition) + " has no records " + place + " from offset " + offset + " on"));
    }

    /** Like {@link #batchAt}, but empty if the offset lies in a gap at the end of the committed records. */
    Optional<RecordBatch> findBatch(int partition, long offset) throws IOException {
        var led = new LedPartition(
                topicId, nameOf(partition), leaders.get(partition).brokerId());
        PartitionReads.Fetched fetched =
                PartitionReads.fetch(brokers, led, offset, 1, WaitingRecords.ofFetch(List.of(topicId)));
        String problem = "offset " + offset + " of " + led.partition() + " cannot be read " + place;
        Reply.of(fetched.errorCode(), null).orThrow(reply -> problem + ": " + reply.reason());
        ByteBuffer batches = fetched.batches().orElseGet(() -> ByteBuffer.allocate(0));
        if (!batches.hasRemaining() && offset < fetched.highWatermark()) {
            return Optional.empty();
        }
        try {
            BatchCursor cursor = new BatchCursor(batches);
            if (cursor.advance() && LegacyBatch.isIntact(cursor.batch())) {
                return Optional.of(LegacyBatch.upgraded(cursor.batch()));
            }
        } catch (MalformedMessage malformed) {
            throw new IOException(problem + ": " + malformed.getMessage(), malformed);
        }
        throw new IOException(problem + ": it is uncommitted or damaged");
    }

    private TopicPartition nameOf(int partition) {
        return new TopicPartition(topic, partition);
    }
}
