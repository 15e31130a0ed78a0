package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a voter with damaged files copies the metadata from the others, and gets its vote back. */
@Tag("full")
final class DamagedVoterTest {
    private static final MetadataFolder FOLDER = SimulatedFolders.METADATA;
    private static final Path SEGMENT = FOLDER.log().resolve("00000000000000000000.log");
    private static final int EPOCH_POSITION = 12;

    enum Damage {
        CUT_TAIL,
        FLIPPED_RECORD,
        FLIPPED_EPOCH,
        NO_SEGMENT,
        FLIPPED_ELECTION,
        NO_FILES;

        void applyTo(SimulatedDisk disk) throws IOException {
            long middle = disk.stat(SEGMENT).sizeBytes() / 2;
            switch (this) {
                case CUT_TAIL -> {
                    try (DiskFile file = disk.open(SEGMENT, Disk.Mode.WRITE)) {
                        file.truncate(middle);
                    }
                }
                case FLIPPED_RECORD -> disk.flipBit(SEGMENT, middle * Byte.SIZE);
                case FLIPPED_EPOCH -> disk.flipBit(SEGMENT, EPOCH_POSITION * Byte.SIZE + 1);
                case NO_SEGMENT -> disk.delete(SEGMENT);
                case FLIPPED_ELECTION -> disk.flipBit(FOLDER.quorumState(), 0);
                case NO_FILES -> {
                    disk.delete(FOLDER.bootstrap());
                    for (String name : disk.list(FOLDER.log())) {
                        disk.delete(FOLDER.log().resolve(name));
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDamagedLeaderCatchesUp(Damage damage) throws IOException {
        for (int seed = 1; seed <= 4; seed++) {
            ControllerSimulation cluster = new ControllerSimulation(seed, 3, 0, seed % 2);
            cluster.heal();
            SimulatedController node = cluster.leader();
            node.kill(false);
            damage.applyTo(node.disk());

            node.start(cluster.nowMs());
            cluster.heal();

            assertThat(node.loop().quorum().isCatchingUp()).isFalse();
            assertThat(node.disk().exists(FOLDER.catchingUp())).isFalse();
        }
    }

    @Test
    void twoVotersWithCutLogsWaitForTheThird() throws IOException {
        ControllerSimulation cluster = new ControllerSimulation(1, 3, 0, 1);
        cluster.heal();
        cluster.node(1).kill(false);
        List<SimulatedController> damaged = List.of(cluster.node(2), cluster.node(3));
        for (SimulatedController node : damaged) {
            node.kill(false);
            Damage.CUT_TAIL.applyTo(node.disk());
            node.start(cluster.nowMs());
        }

        cluster.runFor(15_000);

        assertThat(damaged).noneMatch(SimulatedController::isActive);
        cluster.heal();
    }
}
