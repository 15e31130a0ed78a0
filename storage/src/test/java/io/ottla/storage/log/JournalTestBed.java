package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.journal.Journal;
import io.ottla.storage.journal.JournalFolder;
import io.ottla.storage.journal.JournalReplay;
import io.ottla.storage.log.flush.FlushTask;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;

/** A log with {@code flush.messages=1} whose flushes go to a journal, as on a broker with several such logs. */
final class JournalTestBed {
    static final int JOURNAL_BYTES = 32 << 10;

    final LogTestBed logs;
    final JournalFolder folder;
    final Journal journal;
    final Queue<Runnable> threads = new ArrayDeque<>();
    final Map<Long, String> acknowledged = new TreeMap<>();

    JournalTestBed(long seed) {
        logs = LogTestBed.simulated(seed).with("flush.messages", 1).with("cleanup.policy", "compact");
        folder = new JournalFolder(logs.disk, LogTestBed.LOG_DIR);
        journal = new Journal(folder, JOURNAL_BYTES, SpaceReserve.DEFAULT, threads::add);
        journal.serves(new TopicPartition("other", 0));
        logs.journal = Optional.of(journal);
        logs.open();
    }

    /** Appends and flushes records whose keys and values are these. */
    void write(String... values) {
        for (String value : values) {
            long offset = logs.log.logEndOffset();
            logs.append(logs.keyed(value, value));
            flush(logs.log.flushes().due(logs.nowMs).orElseThrow());
            assertThat(logs.log.recoveryPoint()).isEqualTo(offset + 1);
            acknowledged.put(offset, value);
        }
    }

    void flush(FlushTask task) {
        if (!task.fitsJournal()) {
            logs.log.flushes().run(task);
            return;
        }
        List<Optional<Throwable>> outcomes = new ArrayList<>();
        journal.submit(List.of(task.entry()), outcomes::add);
        while (outcomes.isEmpty()) {
            threads.remove().run();
        }
        if (outcomes.getFirst().orElse(null) instanceof RuntimeException failure) {
            throw failure;
        }
        if (outcomes.getFirst().orElse(null) instanceof Error failure) {
            throw failure;
        }
        task.endInJournal(true);
        logs.log.flushes().complete(task);
    }

    /** A disk on which one method fails for one path. */
    static Disk refusing(Disk disk, String methodName, Path path) {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, args) -> {
                    if (method.getName().equals(methodName) && path.equals(args[0])) {
                        throw new NoPermissionException("read", path, null);
                    }
                    try {
                        return method.invoke(disk, args);
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                });
    }

    void losePower() {
        logs.disk = logs.simulatedDisk().afterPowerLoss();
    }

    void replay() throws IOException {
        JournalReplay.apply(logs.disk, LogTestBed.LOG_DIR);
    }

    /** Returns the values by offset. */
    Map<Long, String> readAfterPowerFailure() throws IOException {
        losePower();
        replay();
        losePower();
        logs.disk.createFolders(logs.folder);
        return logs.open(0, 0, false).readAll(0);
    }
}
