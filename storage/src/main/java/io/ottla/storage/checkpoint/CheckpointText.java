package io.ottla.storage.checkpoint;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The format of the checkpoint files for offsets and leader epochs: a version, the number of entries, and one line for
 * each entry. Blanks separate the words of a line.
 *
 * <pre>
 *   0
 *   2
 *   orders 0 4711
 *   orders 1 815
 * </pre>
 *
 * <p>The last entry may be a seal, such as {@code #crc32c 0 3808858755}, with the checksum of the others. Kafka takes it
 * for the offset of an unknown partition, and leaves it out when it writes the file. So a seal is never out of date.
 */
public final class CheckpointText {
    private static final String VERSION = "0";
    private static final String SEAL = "#crc32c 0 ";
    private static final Pattern BLANKS = Pattern.compile("\\s+");

    private CheckpointText() {}

    /** The content of a file with these entries. */
    public static ByteBuffer format(Collection<String> lines) {
        Lines content = new Lines();
        lines.forEach(content::add);
        return content.content();
    }

    /**
     * Builds the content of a file, one entry at a time. This saves memory when there are very many partitions. For use
     * by one thread.
     */
    public static final class Lines {
        private final StringBuilder text = new StringBuilder();
        private int count;

        /** Adds an entry. */
        public void add(CharSequence line) {
            text.append(line).append('\n');
            count++;
        }

        /** Adds an entry for a partition. */
        public void add(String topic, int partition, long offset) {
            text.append(topic)
                    .append(' ')
                    .append(partition)
                    .append(' ')
                    .append(offset)
                    .append('\n');
            count++;
        }

        /** Adds the checksum of the entries so far. Only for files with entries for partitions. */
        public void seal() {
            add(sealOfEntries());
        }

        private String sealOfEntries() {
            CRC32C crc = new CRC32C();
            crc.update(text.toString().getBytes(StandardCharsets.UTF_8));
            return SEAL + crc.getValue();
        }

        public ByteBuffer content() {
            String head = VERSION + '\n' + count + '\n';
            return ByteBuffer.wrap(text.insert(0, head).toString().getBytes(StandardCharsets.UTF_8));
        }
    }

    /**
     * The entries of a file, each as a list of words. A file with fewer than two lines has no entries. For example,
     * Kafka creates its checkpoint files empty.
     *
     * @param content from its position to its limit; neither is moved
     * @param words how many words an entry has
     * @throws IOException when the content is damaged. The message does not name the file
     */
    public static List<List<String>> parse(ByteBuffer content, int words) throws IOException {
        List<String> lines = StandardCharsets.UTF_8
                .decode(content.duplicate())
                .toString()
                .lines()
                .toList();
        if (!lines.isEmpty() && !lines.getFirst().equals(VERSION)) {
            throw new IOException("its version is \"" + lines.getFirst() + "\", but only " + VERSION + " is supported");
        }
        if (lines.size() < 2) {
            return List.of();
        }
        List<List<String>> entries = new ArrayList<>();
        for (String line : lines.subList(2, lines.size())) {
            List<String> entry = List.of(BLANKS.split(line));
            if (entry.size() != words) {
                throw new IOException("its line \"" + line + "\" does not have " + words + " words");
            }
            entries.add(entry);
        }
        if (!lines.get(1).equals(Integer.toString(entries.size()))) {
            throw new IOException("it claims to have " + lines.get(1) + " entries, but has " + entries.size());
        }
        if (lines.getLast().startsWith(SEAL)) {
            checkSeal(lines.subList(2, lines.size() - 1), lines.getLast());
            entries.removeLast();
        }
        return Collections.unmodifiableList(entries);
    }

    private static void checkSeal(List<String> entries, String seal) throws IOException {
        Lines sealed = new Lines();
        entries.forEach(sealed::add);
        if (!sealed.sealOfEntries().equals(seal)) {
            throw new IOException("its entries do not fit the checksum in its last line");
        }
    }
}
