package io.ottla.storage.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.object.ObjectBody;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Manifests and keys are those of Aiven's plug-in. */
class ManifestTest {
    private static final RemotePartition ORDERS = new RemotePartition("orders", new Uuid(0, 2), 0);
    private static final String TEXT = """
            {"version":"1","chunkIndex":{"type":"fixed","originalChunkSize":4194304,"originalFileSize":8388608,\
            "transformedChunkSize":4194304,"finalTransformedChunkSize":4194304},\
            "segmentIndexes":{"offset":{"position":0,"size":504},"timestamp":{"position":504,"size":432},\
            "producerSnapshot":{"position":936,"size":56},"leaderEpoch":{"position":992,"size":8},"transaction":null},\
            "compression":false,"remoteLogSegmentMetadata":{"remoteLogSegmentId":{"topicIdPartition":\
            {"topicId":"AAAAAAAAAAAAAAAAAAAAAg","topicPartition":{"topic":"orders","partition":0}},\
            "id":"AAAAAAAAAAAAAAAAAAAAAw"},"startOffset":7,"endOffset":1020,"maxTimestampMs":1798332063643,"brokerId":1,\
            "eventTimestampMs":1798332068228,"segmentLeaderEpochs":{"9":7,"10":500},"txnIdxEmpty":true}}""";

    @Test
    void aManifestIsWrittenAsItIsRead() {
        RemoteSegment segment = Manifest.parse(ORDERS, TEXT);

        assertThat(segment.nextOffset()).isEqualTo(1021);
        assertThat(Manifest.format(segment)).isEqualTo(TEXT);
        assertThat(new RemoteKeys("a/").manifest(segment))
                .isEqualTo(
                        "a/orders-AAAAAAAAAAAAAAAAAAAAAg/0/00000000000000000007-AAAAAAAAAAAAAAAAAAAAAw.rsm-manifest");
    }

    @Test
    void anUploadOfThePluginIsReadWithoutChecksums() throws IOException {
        RemoteSegment segment = Manifest.parse(ORDERS, TEXT.replace("8388608", "1"));
        var bucket = new Bucket(
                new FolderStore(new SimulatedDisk(1), Path.of("/bucket"), new Random(1)), new RemoteKeys(""));
        bucket.store().put(bucket.keys().log(segment), ObjectBody.of(new byte[1]));
        bucket.store()
                .put(
                        bucket.keys().indexes(segment),
                        ObjectBody.of(ByteBuffer.allocate(1_000).putLong(992, 7).array()));
        bucket.store()
                .put(
                        bucket.keys().manifest(segment),
                        ObjectBody.of(Manifest.format(segment).getBytes(StandardCharsets.UTF_8)));
        assertThat(bucket.list(ORDERS, RemoteCatalog.EMPTY).catalog().segments())
                .containsExactly(segment);
        assertThat(bucket.index(segment, IndexKind.LEADER_EPOCH).getLong()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({
        "false, true, compressed",
        "endOffset, end, endOffset",
        "orders, ders, another topic",
        "true}}, true}, damaged",
        "8388608, 9999999999, damaged"
    })
    void anUnusableManifestIsRefusedWithTheReason(String right, String wrong, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Manifest.parse(ORDERS, TEXT.replace(right, wrong)))
                .withMessageContaining(reason);
    }
}
