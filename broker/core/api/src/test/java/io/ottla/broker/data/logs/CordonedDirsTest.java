package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.log.AlterReplicaLogDirsHandler;
import io.ottla.broker.api.log.DescribeLogDirsHandler;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.AlterReplicaLogDirsRequest;
import io.ottla.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.ottla.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.ottla.wire.message.DescribeLogDirsRequest;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests {@code cordoned.log.dirs} (KIP-1066): these data folders get no new replicas, unless all are cordoned. */
class CordonedDirsTest {
    private final SimulatedBroker broker = SimulatedBroker.start(2);

    @Test
    void newPartitionsGoToOtherFolders() {
        cordon("/data/a");

        broker.createTopic("topic", 4);

        assertThat(foldersOf("topic", 4)).containsOnly(Path.of("/data/b"));
    }

    /** The partitions may have been assigned to the broker just before its folders were cordoned. */
    @Test
    void newPartitionsAreStillCreatedWhenAllFoldersAreCordoned() {
        cordon("*");

        broker.createTopic("topic", 2);

        assertThat(foldersOf("topic", 2)).hasSize(2);
    }

    @Test
    void noReplicaMovesToACordonedFolder() {
        broker.createTopic("topic", 1);
        Path other = Path.of(foldersOf("topic", 1).getFirst().endsWith("a") ? "/data/b" : "/data/a");
        cordon(other.toString());

        AlterReplicaLogDirsRequest request = new AlterReplicaLogDirsRequest()
                .dirs(List.of(new AlterReplicaLogDir()
                        .path(other.toString())
                        .topics(List.of(
                                new AlterReplicaLogDirTopic().name("topic").partitions(List.of(0))))));
        short error = broker.call(new AlterReplicaLogDirsHandler(broker.service.moves()), 2, request)
                .results()
                .getFirst()
                .partitions()
                .getFirst()
                .errorCode();

        assertThat(ErrorCode.forCode(error)).isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
    }

    @Test
    void describeLogDirsShowsCordonedFolders() {
        cordon("/data/b");

        List<DescribeLogDirsResult> dirs = broker.call(
                        new DescribeLogDirsHandler(broker.service.reports()), 5, new DescribeLogDirsRequest())
                .results();

        assertThat(dirs)
                .extracting(dir -> dir.logDir() + " " + dir.isCordoned())
                .containsExactly("/data/a false", "/data/b true");
        assertThat(broker.service.cordonedDirs()).hasSize(1);
    }

    private List<Path> foldersOf(String topic, int partitions) {
        return IntStream.range(0, partitions)
                .mapToObj(partition ->
                        broker.partition(topic, partition).log().folder().getParent())
                .toList();
    }

    /** Sets {@code cordoned.log.dirs} for this broker. Brokers are resources of type 4. */
    private void cordon(String dirs) {
        broker.apply(new FeatureLevelRecord().name(MetadataVersion.FEATURE).featureLevel(MetadataVersion.HIGHEST));
        broker.apply(new ConfigRecord()
                .resourceType((byte) 4)
                .resourceName(String.valueOf(SimulatedBroker.NODE_ID))
                .name("cordoned.log.dirs")
                .value(dirs));
        broker.publishWithoutSettling();
        broker.settle();
    }
}
