package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.dirs.FolderLedger;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node is killed, and loses its ledger. The kernel has kept all its records, so none of them is torn. */
@Tag("long")
class LostLedgerTest {
    @Test
    void theUnflushedRecordsBehindDamageStay() {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            partition.create(List.of(1, 2));
            partition.fill(2);
            var ledger = partition.log(1).folder().resolveSibling(FolderLedger.FILE_NAME);
            List.of(1, 2).forEach(node -> partition.cluster.host(node).kill());
            partition.flip(1, 0);
            partition.files(1).delete(ledger);

            partition.start(1);

            assertThat(partition.log(1).logEndOffset()).isEqualTo(2);
        }
    }
}
