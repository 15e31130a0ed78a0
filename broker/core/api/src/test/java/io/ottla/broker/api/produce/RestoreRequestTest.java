package io.ottla.broker.api.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.RestoredRange;
import io.ottla.broker.security.acl.GivenRights;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse.PartitionProduceResponse;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which batches of a restore a leader appends. */
class RestoreRequestTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);
    private Uuid topicId = createMirror("restored", TopicMirror.BACKUP);

    private Uuid createMirror(String name, String source) {
        return broker.createTopic(
                name,
                1,
                OttlaConfigKeys.MIRROR_SOURCE,
                new TopicMirror.Source(source, 0, 0, Uuid.ZERO, "other").text(),
                OttlaConfigKeys.MIRROR_STATE,
                TopicMirror.State.PROMOTING.id());
    }

    private ByteBuffer batchesAt(long... offsets) {
        ByteBuffer batches = ByteBuffer.allocate(1_000);
        for (long offset : offsets) {
            batches.put(Records.builder(broker.nowMs(), "v").build().putLong(0, offset));
        }
        return batches.flip();
    }

    private PartitionProduceResponse send(long start, long from, long to, ByteBuffer batches) {
        var topic = new ProduceRequest.TopicProduceData()
                .topicId(topicId)
                .partitionData(List.of(new RestoredRange(start, from, to).with(0, batches)));
        var request = new ProduceRequest().acks(RestoredRange.ACKS).topicData(List.of(topic));
        return broker.call(requests.produce, 13, request)
                .responses()
                .getFirst()
                .partitionResponses()
                .getFirst();
    }

    private ErrorCode errorOf(long from, long to, ByteBuffer batches) {
        return ErrorCode.forCode(send(0, from, to, batches).errorCode());
    }

    @Test
    void knownBatchesAreSkippedAndGapsAreFilled() {
        send(0, 0, 1, batchesAt(0));

        assertThat(send(0, 0, 6, batchesAt(0, 3)).baseOffset()).isEqualTo(6);

        assertThat(Records.batches(requests.read("restored", 0, 0).records()))
                .map(batch -> batch.baseOffset() + ":" + batch.recordCount())
                .containsExactly("0:1", "1:0", "3:1", "4:0");
    }

    @Test
    void aHighStartIsReachedInSeveralRequests() {
        long start = 100L << 30;

        assertThat(send(start, start, start + 1, batchesAt(start)).baseOffset()).isEqualTo(64L << 30);
        assertThat(send(start, start, start + 1, batchesAt(start)).baseOffset()).isEqualTo(start + 1);
        assertThat(send(start, start + 1, start + 1, batchesAt()).logStartOffset())
                .isEqualTo(start);
    }

    @Test
    void batchesThatTheDiskHasRefusedAreNotSkipped() {
        send(0, 0, 1, batchesAt(0));
        Partition partition = broker.partition("restored", 0);
        broker.service
                .partitions()
                .wiringOf(partition.name())
                .environment()
                .files()
                .closeAll();
        broker.disk.refuseFilesWhile(() -> true);
        assertThat(errorOf(1, 2, batchesAt(1))).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        broker.disk.refuseFilesWhile(() -> false);

        send(0, 1, 3, batchesAt(1, 2));

        assertThat(Records.values(requests.read("restored", 0, 0).records())).containsExactly("0:v", "1:v", "2:v");
    }

    @Test
    void aHoleAndWrongBatchesAreRefused() {
        assertThat(errorOf(1, 2, batchesAt(1))).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
        assertThat(List.of(
                        batchesAt(1, 0),
                        batchesAt(2),
                        batchesAt(0).limit(65),
                        batchesAt(0).put(65, (byte) 9)))
                .allMatch(batches -> errorOf(0, 2, batches) == ErrorCode.CORRUPT_MESSAGE);
        assertThat(broker.partition("restored", 0).log().logEndOffset()).isZero();
    }

    @Test
    void theClientNeedsARightOnTheCluster() {
        GivenRights rights = new GivenRights();
        rights.deny(ResourceKind.CLUSTER_NAME);
        broker.access = rights;

        assertThat(errorOf(0, 1, batchesAt(0))).isEqualTo(ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
    }

    @Test
    void onlyAnUnfinishedRestoreTakesThem() {
        broker.setConfig("restored", OttlaConfigKeys.MIRROR_STATE, TopicMirror.State.PROMOTED.id());
        for (Uuid other : List.of(topicId, broker.createTopic("plain", 1), createMirror("mirror", "backup"))) {
            topicId = other;
            assertThat(errorOf(0, 1, batchesAt(0))).isEqualTo(ErrorCode.POLICY_VIOLATION);
        }
    }
}
