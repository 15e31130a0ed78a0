package io.ottla.tools;

import io.ottla.broker.text.option.WrongUseException;
import io.ottla.tools.command.ClientSettings;
import io.ottla.tools.command.FailedException;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/** Replaces a client's settings in the arguments of Kafka's tools by a copy, where the original file will not do. */
final class SettingsCopy {
    private static final char BYTE_ORDER_MARK = 0xFEFF;
    private static final int BYTES_MAX = 1 << 20;

    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final Path MEMORY = Path.of("/dev/shm");

    /** Java would close a channel that has become garbage. */
    private static final List<FileChannel> OPEN_COPIES = new ArrayList<>();

    private interface Replacement {
        String of(String file) throws IOException;
    }

    private SettingsCopy() {}

    /**
     * Kafka's tools read each file as ISO 8859-1. They would ignore the first setting after a byte order mark, and all
     * settings in UTF-16, such as those for TLS. So they get a copy of such a file in their own encoding.
     *
     * @throws WrongUseException if such a file is no valid text, as UTF-16 without a mark
     */
    static List<String> withoutByteOrderMark(List<String> arguments) {
        return replace(arguments, file -> {
            if (!new File(file).isFile() || isForKafka(read(file))) {
                return file;
            }
            Properties settings = new Properties();
            settings.putAll(ClientSettings.read(file));
            ByteArrayOutputStream escaped = new ByteArrayOutputStream();
            settings.store(escaped, null);
            return store(escaped.toByteArray());
        });
    }

    /** Each key in UTF-16 or UTF-32 has zero bytes. */
    private static boolean isForKafka(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return text.indexOf(BYTE_ORDER_MARK) < 0 && text.indexOf(0) < 0;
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
            boolean namesSettings = ClusterArguments.SETTINGS.matcher(parts[0]).matches();
            if (namesSettings && parts.length == 2) {
                replaced.set(index, parts[0] + "=" + replace(parts[1], replacement));
            } else if (namesSettings && index + 1 < arguments.size()) {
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
