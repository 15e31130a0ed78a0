package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * The open files of a {@link WindowsDisk}, by their present paths. It closes those in a folder before it renames the
 * folder, and opens them again on demand. Any thread may call it: each call runs on the table's owner, and the caller
 * waits. So no file is opened in the middle of a rename.
 */
final class HandleTable {
    private final Disk disk;
    private final Executor owner;

    /** The key of a file begins with the key of its folder. A deleted file has no entry. */
    private final SortedMap<String, List<Handle>> handles = new TreeMap<>();

    /** One opening of a file. Only the owner changes it. */
    static final class Handle {
        private final Disk.Mode mode;
        private volatile DiskFile file;
        private Path path;
        private boolean isSuspended;

        private Handle(Path path, Disk.Mode mode, DiskFile file) {
            this.path = path;
            this.mode = mode == Disk.Mode.READ ? mode : Disk.Mode.WRITE;
            this.file = file;
        }

        /** The file, which a rename may close at any time. */
        DiskFile file() {
            return file;
        }
    }

    /** @param owner runs one task at a time */
    HandleTable(Disk disk, Executor owner) {
        this.disk = disk;
        this.owner = owner;
    }

    Handle open(Path path, Disk.Mode mode) throws IOException {
        return ask(() -> {
            Handle handle = new Handle(path, mode, disk.open(path, mode));
            add(handle);
            return handle;
        });
    }

    /** Makes a handle usable whose file {@code closed} has thrown {@code failure}. Throws it if no rename was the cause. */
    void reopen(Handle handle, DiskFile closed, ClosedChannelException failure) throws IOException {
        if (ask(() -> resume(handle)).equals(closed)) {
            throw failure;
        }
    }

    void close(Handle handle) throws IOException {
        ask(() -> {
            remove(handle);
            handle.isSuspended = false;
            handle.file.close();
            return null;
        });
    }

    Void rename(Path from, Path to) throws IOException {
        return ask(() -> {
            List<Handle> moved = within(from);
            for (Handle handle : moved) {
                if (handle.path.getNameCount() > from.getNameCount()) {
                    handle.isSuspended = true;
                    // This waits for the calls of other threads to leave the file.
                    handle.file.close();
                }
            }
            takeName(to, () -> {
                disk.rename(from, to);
                return null;
            });
            for (Handle handle : moved) {
                remove(handle);
                handle.path = to.resolve(from.relativize(handle.path));
                add(handle);
            }
            return null;
        });
    }

    boolean delete(Path path) throws IOException {
        return ask(() -> takeName(path, () -> disk.delete(path)));
    }

    /** Runs a step after which the file at {@code path} cannot be opened again. */
    private <T> T takeName(Path path, DiskWork<T> step) throws IOException {
        for (Handle handle : handles.getOrDefault(keyOf(path), List.of())) {
            resume(handle);
        }
        T result = step.run();
        handles.remove(keyOf(path));
        return result;
    }

    private DiskFile resume(Handle handle) throws IOException {
        if (handle.isSuspended) {
            handle.file = disk.open(handle.path, handle.mode);
            handle.isSuspended = false;
        }
        return handle.file;
    }

    private List<Handle> within(Path path) {
        String key = keyOf(path);
        return handles.subMap(key, key + Character.MAX_VALUE).values().stream()
                .flatMap(List::stream)
                .toList();
    }

    private void add(Handle handle) {
        handles.computeIfAbsent(keyOf(handle.path), key -> new ArrayList<>()).add(handle);
    }

    private void remove(Handle handle) {
        handles.computeIfPresent(
                keyOf(handle.path), (key, same) -> same.remove(handle) && same.isEmpty() ? null : same);
    }

    private static String keyOf(Path path) {
        return path.toString().toLowerCase(Locale.ROOT) + path.getFileSystem().getSeparator();
    }

    private <T> T ask(DiskWork<T> work) throws IOException {
        CompletableFuture<T> answer = new CompletableFuture<>();
        owner.execute(() -> {
            try {
                answer.complete(work.run());
            } catch (IOException | RuntimeException | Error failure) {
                answer.completeExceptionally(failure);
            }
        });
        try {
            return answer.join();
        } catch (CompletionException failed) {
            switch (failed.getCause()) {
                case IOException refused -> throw refused;
                case RuntimeException broken -> throw broken;
                default -> throw (Error) failed.getCause();
            }
        }
    }
}
