package io.ottla.tools;

import io.ottla.tools.command.FailedException;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Replaces a client's settings in the arguments of Kafka's tools by a copy, where the original file will not do. */
final class SettingsCopy {
    private static final Set<String> OPTIONS = Set.of("--command-config", "--consumer.config", "--producer.config");
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};
    private static final int BYTES_MAX = 1 << 20;

    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final Path MEMORY = Path.of("/dev/shm");

    /** Java would close a channel that has become garbage. */
    private static final List<FileChannel> OPEN_COPIES = new ArrayList<>();

    private interface Replacement {
        String of(String file) throws IOException;
    }

    private SettingsCopy() {}

    /** Kafka's tools take a byte order mark for a part of the first key, and so would ignore that setting. */
    static List<String> withoutByteOrderMark(List<String> arguments) {
        return replace(arguments, file -> {
            byte[] bytes = new File(file).isFile() ? read(file) : new byte[0];
            return Arrays.mismatch(bytes, BYTE_ORDER_MARK) == BYTE_ORDER_MARK.length
                    ? store(Arrays.copyOfRange(bytes, BYTE_ORDER_MARK.length, bytes.length))
                    : file;
        });
    }

    /** A pipe can be read only once, and a child process cannot open a descriptor such as {@code /dev/fd/63}. */
    static List<String> readableByChild(List<String> arguments) {
        return replace(arguments, file -> {
            boolean isPlain = new File(file).isFile() && !file.startsWith("/dev/") && !file.startsWith("/proc/");
            return isPlain ? file : store(read(file));
        });
    }

    private static List<String> replace(List<String> arguments, Replacement replacement) {
        List<String> replaced = new ArrayList<>(arguments);
        for (int index = 0; index < arguments.size(); index++) {
            String[] parts = arguments.get(index).split("=", 2);
            if (OPTIONS.contains(parts[0]) && parts.length == 2) {
                replaced.set(index, parts[0] + "=" + replace(parts[1], replacement));
            } else if (OPTIONS.contains(parts[0]) && index + 1 < arguments.size()) {
                replaced.set(index + 1, replace(arguments.get(index + 1), replacement));
            }
        }
        return replaced;
    }

    /** The tool itself reports a file that cannot be read. */
    private static String replace(String file, Replacement replacement) {
        if (!new File(file).canRead() || new File(file).isDirectory()) {
            return file;
        }
        try {
            return replacement.of(file);
        } catch (IOException failure) {
            throw new FailedException("cannot copy the settings of " + file + " for Kafka's tool (" + failure
                    + "); save them in a file, in UTF-8 without a byte order mark");
        }
    }

    private static byte[] read(String file) throws IOException {
        try (InputStream in = new FileInputStream(file)) {
            return in.readNBytes(BYTES_MAX);
        }
    }

    /**
     * Returns the path of a copy that only this user may read. The settings may have a password. So on Linux the copy is
     * in no folder, and ends with this process. Other systems delete it at the exit.
     */
    private static String store(byte[] bytes) throws IOException {
        Path copy = Files.isWritable(MEMORY)
                ? Files.createTempFile(MEMORY, "ottla", null)
                : Files.createTempFile("ottla", null);
        Path opened = copy;
        if (Files.isDirectory(DESCRIPTORS)) {
            OPEN_COPIES.add(FileChannel.open(copy));
            opened = descriptorOf(copy);
            Files.delete(copy);
        } else {
            copy.toFile().deleteOnExit();
        }
        return Files.write(opened, bytes).toString();
    }

    /** Returns a path such as {@code /proc/4711/fd/9}, which other processes of this user can open too. */
    private static Path descriptorOf(Path file) throws IOException {
        try (Stream<Path> descriptors = Files.list(DESCRIPTORS.toRealPath())) {
            for (Path descriptor : descriptors.toList()) {
                if (Files.exists(descriptor) && Files.isSameFile(descriptor, file)) {
                    return descriptor;
                }
            }
        }
        throw new IOException(DESCRIPTORS + " does not list " + file);
    }
}
