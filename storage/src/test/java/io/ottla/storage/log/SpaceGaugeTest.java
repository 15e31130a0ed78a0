package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.environment.SpaceGauge;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests {@link SpaceGauge}, which refuses records before the disk is full. */
class SpaceGaugeTest {
    private static final Path FILE = Path.of("/filler").toAbsolutePath();
    private static final long CAPACITY = 320_000;
    /** The default reserve, a 32nd of the volume. */
    private static final long RESERVE = CAPACITY / 32;

    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final SpaceGauge gauge = new SpaceGauge(disk, FILE.getParent(), SpaceReserve.DEFAULT);

    @Test
    void refusesRecordsThatWouldUseTheReserve() throws IOException {
        disk.limitSpace(CAPACITY);
        fillUpTo(CAPACITY - RESERVE - 1_000);
        assertThat(gauge.admits(900, 0)).isTrue();
        fillUpTo(CAPACITY - RESERVE - 100);
        assertThat(gauge.admits(900, 0)).isFalse();
    }

    @Test
    void acceptsRecordsAgainOnceClearlyMoreThanTheReserveIsFree() throws IOException {
        disk.limitSpace(CAPACITY);
        fillUpTo(CAPACITY);
        assertThat(gauge.admits(1, 0)).isFalse();
        fillUpTo(CAPACITY - RESERVE - 10);
        assertThat(gauge.admits(1, 1_000))
                .as("only little more than the reserve is free")
                .isFalse();
        fillUpTo(CAPACITY - 2 * RESERVE);
        assertThat(gauge.admits(1, 1_001))
                .as("the free space is not read again so soon")
                .isFalse();
        assertThat(gauge.admits(1, 2_000)).isTrue();
    }

    @Test
    void noticesWritesOfOtherPrograms() throws IOException {
        disk.limitSpace(CAPACITY);
        fillUpTo(0);
        assertThat(gauge.admits(1, 0)).isTrue();
        fillUpTo(CAPACITY);
        assertThat(gauge.admits(CAPACITY / 10, 1))
                .as("a large write reads the free space")
                .isFalse();
        fillUpTo(0);
        assertThat(gauge.admits(1, 1_001)).isTrue();
        fillUpTo(CAPACITY);
        assertThat(gauge.admits(1, 3_000))
                .as("the free space is read again after a while")
                .isFalse();
    }

    @Test
    void refusesRecordsForAMomentAfterTheDiskWasFull() {
        assertThat(gauge.admits(1, 0)).isTrue();
        gauge.noteFull(1);
        assertThat(gauge.admits(1, 2)).isFalse();
        assertThat(gauge.admits(1, 1_000)).isTrue();
    }

    @Test
    void readsTheFreeSpaceAgainAfterTheClockWasSetBack() throws IOException {
        disk.limitSpace(CAPACITY);
        fillUpTo(CAPACITY);
        assertThat(gauge.admits(1, 3_600_000)).isFalse();
        fillUpTo(0);
        assertThat(gauge.admits(1, 0)).isTrue();
    }

    @Test
    void usesTheConfiguredReserve() throws IOException {
        SpaceGauge configured = new SpaceGauge(disk, FILE.getParent(), new SpaceReserve(OptionalLong.of(100)));
        disk.limitSpace(CAPACITY);
        fillUpTo(CAPACITY - 200);
        assertThat(configured.admits(90, 0)).isTrue();
        fillUpTo(CAPACITY - 110);
        assertThat(configured.admits(90, 2_000)).isFalse();
    }

    @Test
    void coordinatorsMayUseMostOfTheReserve() throws IOException {
        disk.limitSpace(CAPACITY);
        fillUpTo(CAPACITY - RESERVE / 2);
        assertThat(gauge.admits(1, 0)).isFalse();
        assertThat(gauge.admitsCoordinators(RESERVE / 8, 0)).isTrue();
        assertThat(gauge.admitsCoordinators(RESERVE / 8, 0)).isTrue();
        assertThat(gauge.admitsCoordinators(1, 0))
                .as("the last quarter of the reserve")
                .isFalse();
        fillUpTo(CAPACITY - RESERVE / 4);
        assertThat(gauge.admitsCoordinators(1, 2_000)).isFalse();
    }

    /** Operators can set a reserve larger than the volume to refuse all records of clients. */
    @Test
    void coordinatorsMayUseAReserveLargerThanTheVolume() throws IOException {
        SpaceGauge configured =
                new SpaceGauge(disk, FILE.getParent(), new SpaceReserve(OptionalLong.of(CAPACITY * 1_000)));
        disk.limitSpace(CAPACITY);
        fillUpTo(CAPACITY / 2);
        assertThat(configured.admits(1, 0)).isFalse();
        assertThat(configured.admitsCoordinators(1_000, 0)).isTrue();
    }

    private void fillUpTo(long bytes) throws IOException {
        try (DiskFile file = disk.open(FILE, Disk.Mode.CREATE)) {
            file.truncate(0);
            file.write(0, ByteBuffer.allocate((int) bytes));
        }
    }
}
