package io.ottla.broker.data.logs;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.wire.api.ErrorCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Notes the free space of the data folders every few minutes, and tells from it when they will be full. The thread that
 * owns the folders takes the notes. Any thread may ask.
 */
public final class SpaceHistory {
    private static final long INTERVAL_MS = TimeUnit.MINUTES.toMillis(5);
    private static final long WINDOW_MS = TimeUnit.HOURS.toMillis(6);

    /** Retention frees whole segments, so the space of a steady cluster falls and jumps back. This spans some jumps. */
    private static final long SPAN_MIN_MS = TimeUnit.MINUTES.toMillis(30);

    /** The notes of each folder, the oldest first. Replaced as a whole. */
    private volatile Map<Path, List<Note>> notes = Map.of();

    private record Note(long atMs, long usableBytes) {}

    /** Takes notes until the shard ends. */
    void keep(ShardTurn turn, LogDirs dirs, Executor keeper) {
        turn.timers().at(turn.nowMs() + INTERVAL_MS, nowMs -> {
            keeper.execute(() -> note(nowMs, usableBytes(dirs)));
            keep(turn, dirs, keeper);
        });
    }

    private static Map<Path, Long> usableBytes(LogDirs dirs) {
        return dirs.online().stream()
                .map(dir -> LogDirReport.of(dir, false, List.of()))
                .filter(report -> report.error() == ErrorCode.NONE)
                .collect(Collectors.toMap(LogDirReport::path, LogDirReport::usableBytes));
    }

    void note(long nowMs, Map<Path, Long> usableBytes) {
        Map<Path, List<Note>> next = new TreeMap<>();
        usableBytes.forEach((path, bytes) -> {
            // Notes from the future are left over from a clock that was set back.
            Stream<Note> recent = notes.getOrDefault(path, List.of()).stream()
                    .filter(note -> note.atMs() < nowMs && nowMs - note.atMs() <= WINDOW_MS);
            next.put(
                    path,
                    Stream.concat(recent, Stream.of(new Note(nowMs, bytes))).toList());
        });
        notes = next;
    }

    /** The time from the last note until each folder is full, at its pace in the window. Has only those that fill. */
    public Map<Path, Long> fullInMs() {
        Map<Path, Long> forecasts = new TreeMap<>();
        notes.forEach((path, own) -> {
            long spanMs = own.getLast().atMs() - own.getFirst().atMs();
            long filledBytes = own.getFirst().usableBytes() - own.getLast().usableBytes();
            if (spanMs >= SPAN_MIN_MS && filledBytes > 0) {
                forecasts.put(path, (long) ((double) own.getLast().usableBytes() / filledBytes * spanMs));
            }
        });
        return forecasts;
    }
}
