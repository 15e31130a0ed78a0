package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Limits;
import io.ottla.broker.cli.backup.save.Backup;
import io.ottla.broker.cli.backup.save.Selection;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.UnwrittenException;
import io.ottla.broker.cli.backup.upkeep.Validation;
import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.cli.mirror.ReportedDelays;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.object.FolderStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a backup whose store is full can still be pruned. */
@Tag("full")
@Timeout(300)
class FullBackupStoreTest {
    private static final long DAY_MS = 86_400_000;
    private static final int RECORD_BYTES = 50_000;

    private final SimulatedDisk disk = new SimulatedDisk(0);
    private final RandomGenerator random = new SplittableRandom(1);
    private final MirrorSites.Site site = new MirrorSites.Site(Map.of(), Map.of());
    private final Days clock = new Days();

    /** Waits take no time, so a run soon gives up on the store. */
    private static final class Days implements ClientClock {
        private long timeMs;

        @Override
        public long nowMs() {
            return timeMs;
        }

        @Override
        public long steadyMs() {
            return timeMs;
        }

        @Override
        public void sleep(long ms) {
            timeMs += ms;
        }
    }

    @AfterEach
    void stop() {
        site.close();
    }

    private BackupStore store() {
        var limits = new Limits(RECORD_BYTES, 100, 90_000, DAY_MS, DAY_MS);
        var job = new Job(clock, random, limits, Runnable::run, line -> {});
        return new BackupStore(new FolderStore(disk, Path.of("/backup"), random), "", job);
    }

    private void copyAll(long keptDays) throws Exception {
        clock.sleep(2 * DAY_MS);
        disk.setTime(clock.nowMs());
        var order =
                new Backup.Order(Selection.ALL, true, Long.MAX_VALUE, Optional.of(keptDays * DAY_MS), Optional.empty());
        var servers = List.of(
                new PeerAddress("127.0.0.1", site.broker.endpoints().getFirst().port()));
        try (var brokers = new CommandClient(new Connector(ClientSecurity.NONE), servers)) {
            new Backup(brokers, store(), order, ReportedDelays::at).run();
        }
    }

    @Test
    void aShorterPeriodMakesRoomForTheNextRun() throws Exception {
        site.create("orders", Map.of());
        site.send("orders", "a".repeat(RECORD_BYTES));
        site.send("orders", "b".repeat(RECORD_BYTES));
        site.commit("billing", "orders", new OffsetAndMetadata(1));
        // Returns once all coordinators are loaded, which the clock of the runs would not wait for.
        site.admin.listGroups().all().get();
        for (int runs = 0; runs < 3; runs++) {
            copyAll(30);
        }
        List<String> packs = store().keys(RunId.PACKS);
        disk.leaveRoomFor(RECORD_BYTES * 3L / 2);

        assertThatThrownBy(() -> copyAll(30)).isInstanceOf(UnwrittenException.class);
        assertThat(store().keys(RunId.PACKS)).isEqualTo(packs);
        assertThatThrownBy(() -> copyAll(1)).isInstanceOf(UnwrittenException.class);
        assertThat(store().keys(RunId.POINTS)).hasSize(2);
        copyAll(30);

        BackupStore checked = store();
        new Validation(checked, true).run();
        assertThat(checked.job().problems()).isEmpty();
    }
}
