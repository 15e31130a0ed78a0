package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The errors of the operating system that have their own exceptions, such as {@link DiskFullException}. Java reports
 * most of them only as a message in the host's language. If the host does not use English, the translated messages are
 * read once from the C library's catalogues.
 */
enum SystemError {
    /** The volume is full, or the user has exceeded a quota. The last messages are those of macOS and Windows. */
    DISK_FULL(
            "No space left on device",
            "Disk quota exceeded",
            "Disc quota exceeded",
            "There is not enough space on the disk"),
    /** The process or the whole machine has too many open files. */
    OUT_OF_FILES("Too many open files", "Too many open files in system"),
    READ_ONLY("Read-only file system"),
    /** The last message is that of Windows for a file that another program holds. */
    NO_PERMISSION(
            "Permission denied",
            "Operation not permitted",
            "The process cannot access the file because it is being used by another process"),
    NAME_TOO_LONG("File name too long");

    /** Ubuntu keeps its language packs in a separate folder. */
    private static final List<Path> CATALOGUES =
            List.of(Path.of("/usr/share/locale"), Path.of("/usr/share/locale-langpack"));

    /** The English message of an error that is easy to provoke. A host with another language reports a translation. */
    private static final String SAMPLE = "Not a directory";

    private static final Path SAMPLE_PATH = Path.of("/dev/null/none");

    private static final Map<String, SystemError> MESSAGES = new HashMap<>();

    static {
        for (SystemError error : values()) {
            error.english.forEach(message -> MESSAGES.put(message, error));
        }
        String sample = provokeSample();
        if (!sample.equals(SAMPLE)) {
            cataloguesWith(sample).forEach(SystemError::learn);
        }
    }

    private final List<String> english;

    SystemError(String... english) {
        this.english = List.of(english);
    }

    /** The error that a message of the system stands for; empty for any other message. */
    static Optional<SystemError> of(String message) {
        return Optional.ofNullable(MESSAGES.get(message));
    }

    private static String provokeSample() {
        try {
            FileChannel.open(SAMPLE_PATH, StandardOpenOption.READ).close();
            return SAMPLE;
        } catch (FileSystemException refused) {
            // Systems without /dev/null give no reason, and have no such catalogues.
            return refused.getReason() == null ? SAMPLE : refused.getReason();
        } catch (IOException other) {
            return SAMPLE;
        }
    }

    private static List<MessageCatalogue> cataloguesWith(String sample) {
        List<MessageCatalogue> found = new ArrayList<>();
        for (Path folder : CATALOGUES) {
            try (Stream<Path> languages = Files.list(folder)) {
                for (Path language : languages.toList()) {
                    Path file = language.resolve("LC_MESSAGES/libc.mo");
                    if (Files.isReadable(file)) {
                        MessageCatalogue catalogue = new MessageCatalogue(ByteBuffer.wrap(Files.readAllBytes(file)));
                        if (catalogue.translationOf(SAMPLE).equals(Optional.of(sample))) {
                            found.add(catalogue);
                        }
                    }
                }
            } catch (IOException | RuntimeException unreadable) {
                // The English messages are still recognised.
            }
        }
        return found;
    }

    private static void learn(MessageCatalogue catalogue) {
        for (SystemError error : values()) {
            for (String message : error.english) {
                catalogue.translationOf(message).ifPresent(translated -> MESSAGES.put(translated, error));
            }
        }
    }
}
