package io.ottla.storage.disk;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * For tests: makes a real ext4 file system refuse operations, for example by filling it up. {@link RefusalTest} runs
 * this class in a separate process, because the class uses up all file handles.
 */
final class RealTrouble implements Trouble {
    private final Path folder;
    private final FileDisk disk = new FileDisk();
    private final List<FileChannel> taken = new ArrayList<>();

    private RealTrouble(Path folder) {
        this.folder = folder;
    }

    /** Prints the outcome of all operations on the file system that {@code args[0]} is on. */
    public static void main(String[] args) throws Exception {
        Refusals.of(new RealTrouble(Path.of(args[0]))).forEach(System.out::println);
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public void takeAllRoom(boolean takes) throws IOException {
        Path fillerFile = folder.resolve("filler");
        if (!takes) {
            Files.delete(fillerFile);
            return;
        }
        List<Path> folders;
        try (Stream<Path> all = Files.list(folder)) {
            folders = all.filter(Files::isDirectory).toList();
        }
        try (OutputStream filler = Files.newOutputStream(fillerFile)) {
            while (true) {
                filler.write(new byte[1 << 16]);
            }
        } catch (IOException full) {
            folders.forEach(RealTrouble::fillWithNames);
        }
    }

    /**
     * The blocks of a folder may have room for more names after the disk is full. Short names use up the smallest gaps.
     */
    private static void fillWithNames(Path folder) {
        try {
            for (int i = 0; ; i++) {
                Files.createFile(folder.resolve("~" + Integer.toString(i, Character.MAX_RADIX)));
            }
        } catch (IOException full) {
            // The folder is full.
        }
    }

    @Override
    public void turnReadOnly() throws IOException {
        run("mount", "-o", "remount,ro", folder.toString());
    }

    @Override
    public void takeAllFiles(boolean takes) throws IOException {
        if (takes) {
            try {
                while (true) {
                    taken.add(FileChannel.open(Path.of("/dev/null"), StandardOpenOption.READ));
                }
            } catch (IOException none) {
                return;
            }
        }
        for (FileChannel channel : taken) {
            channel.close();
        }
    }

    /** Sets the immutable attribute, which stops even root. */
    @Override
    public void protect(Path file, boolean isProtected) throws IOException {
        run("chattr", isProtected ? "+i" : "-i", file.toString());
    }

    private static void run(String... command) throws IOException {
        try {
            int exitCode = new ProcessBuilder(command).inheritIO().start().waitFor();
            if (exitCode != 0) {
                throw new IOException(String.join(" ", command) + " ended with " + exitCode);
            }
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }
}
