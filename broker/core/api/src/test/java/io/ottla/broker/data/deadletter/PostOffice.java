package io.ottla.broker.data.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.append.BatchSender;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ConfigRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** For tests: a simulated broker whose group "g" gives up records of "work-2", with the dead-letter topic "dlq.work". */
final class PostOffice {
    final SimulatedBroker broker;
    final Requests requests;
    final Uuid sourceId;
    /** The number of letters that each finished call has reported. */
    final List<Integer> reported = new ArrayList<>();

    private final DeadLetters letters;

    PostOffice(Map<String, String> settings, Optional<BatchSender.Remote> remote) {
        broker = SimulatedBroker.start(2, settings);
        requests = new Requests(broker);
        sourceId = broker.createTopic("work", 3);
        Partitions partitions = broker.service.partitions();
        letters = new DeadLetterWriter(
                partitions,
                broker.service.views()::current,
                new LetterSender(
                        new BatchSender(SimulatedBroker.NODE_ID, partitions, remote),
                        this::create,
                        (change, reply) -> reply.refused(new ApiError(ErrorCode.POLICY_VIOLATION, "no changes"))));
        setOfGroup(Destination.TOPIC_NAME, "dlq.work");
        setOfGroup(Destination.COPY_ENABLE, "true");
    }

    private void create(CreateTopics command, CommandReply<List<CreateTopics.Outcome>> reply) {
        var topic = command.topics().getFirst();
        broker.createTopicWithoutSettling(
                topic.name(), 1, Destination.TOPIC_ENABLE, topic.configs().get(Destination.TOPIC_ENABLE));
        reply.refused(new ApiError(ErrorCode.REQUEST_TIMED_OUT, "the answer was lost"));
    }

    Uuid createTarget() {
        return broker.createTopic("dlq.work", 2, Destination.TOPIC_ENABLE, "true");
    }

    void setOfGroup(String key, String value) {
        set(new ConfigResource(ConfigResource.Type.GROUP, "g"), key, value);
    }

    void set(ConfigResource resource, String key, String value) {
        broker.apply(new ConfigRecord()
                .resourceType(resource.type().id())
                .resourceName(resource.name())
                .name(key)
                .value(value));
        broker.publishWithoutSettling();
    }

    /** Rejects records, each by a call of its own, in one turn of the shard. */
    void reject(long... offsets) {
        Partition source = broker.partition("work", 2);
        for (long offset : offsets) {
            var range = new DeadLetters.Range(offset, offset, 3, DeadLetters.Cause.REJECTED);
            broker.service
                    .partitions()
                    .ownerOf(source.name())
                    .send(turn ->
                            letters.write("g", source, List.of(range), turn, (count, later) -> reported.add(count)));
        }
        broker.settle();
    }

    List<BatchRecord> written() {
        List<BatchRecord> records = new ArrayList<>();
        int offset;
        // A fetch ends with its segment.
        do {
            offset = records.size();
            for (RecordBatch batch :
                    Records.batches(requests.read("dlq.work", 0, offset).records())) {
                try (RecordReader reader = RecordReader.open(batch, 1 << 20)) {
                    reader.forEachRemaining(records::add);
                }
            }
        } while (records.size() > offset);
        return records;
    }

    List<String> values() {
        return written().stream().map(record -> text(record.value())).toList();
    }

    static String text(ByteBuffer bytes) {
        return bytes == null ? null : UTF_8.decode(bytes.duplicate()).toString();
    }
}
