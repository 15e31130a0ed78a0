package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class WrongPrefixTest {
    private static final String SETTINGS = """
            rsm.config.storage.root=/bucket
            remote.log.manager.task.interval.ms=500
            rsm.config.key.prefix=""";

    private String prefix = "right/";

    @Test
    void aBrokerThatStartsWithoutItsUploadsKeepsItsStartAndWritesNothing() throws IOException {
        try (var partition = new ScriptedPartition(1, node -> SETTINGS + prefix)) {
            partition.create(List.of(1));
            partition.configure("remote.storage.enable", "true");
            partition.configure("local.retention.bytes", "1");
            partition.fill(4);
            partition.await("the disk is freed", () -> partition.log(1).tier().hasRemotePart());

            partition.cluster.log().expectFindings();
            partition.restart(1, () -> prefix = "wrong/");
            partition.fill(3);
            partition.cluster.run(3_000);

            assertThat(partition.cluster.bucketDisk.list(Path.of("/bucket"))).containsExactly("right");
            assertThat(partition.log(1).logStartOffset()).isZero();
            assertThat(partition.offsets(1)).startsWith(3L);
        }
    }
}
