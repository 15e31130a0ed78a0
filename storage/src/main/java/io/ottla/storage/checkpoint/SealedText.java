package io.ottla.storage.checkpoint;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The format of text files whose damage must not go unnoticed. The first line has a version and the CRC-32C of the
 * other lines. Blanks separate the words of a line.
 */
public final class SealedText {
    private static final String SEAL = "version 0 crc ";

    private SealedText() {}

    /**
     * Texts that were appended to each other.
     *
     * @param lines those of all intact texts, without their seals
     * @param isTorn true if other bytes follow them
     */
    public record Series(List<String> lines, boolean isTorn) {}

    /** Reads a series up to a damaged last text, as a power failure leaves one. Damage before that leaves no lines. */
    public static Series parseSeries(ByteBuffer content) {
        String text = StandardCharsets.ISO_8859_1.decode(content).toString();
        List<String> lines = new ArrayList<>();
        CRC32C crc = new CRC32C();
        int start = 0;
        int body = text.indexOf('\n') + 1;
        for (int at = body, end; body > 0 && (end = text.indexOf('\n', at) + 1) > 0; at = Math.max(end, body)) {
            crc.update(text.substring(at, end).getBytes(StandardCharsets.ISO_8859_1));
            if (text.startsWith(SEAL + crc.getValue() + "\n", start)) {
                lines.addAll(text.substring(body, end).lines().toList());
                crc.reset();
                start = end;
                body = text.indexOf('\n', start) + 1;
            }
        }
        return new Series(text.indexOf(SEAL, start + 1) < 0 ? lines : List.of(), start < text.length());
    }

    public static ByteBuffer format(List<String> lines) {
        return StandardCharsets.UTF_8.encode(sealOf(lines) + "\n" + String.join("\n", lines) + "\n");
    }

    /** The words of each line. Empty if the content is damaged, or has another version. */
    public static Optional<List<List<String>>> parse(ByteBuffer content) {
        List<String> all =
                StandardCharsets.UTF_8.decode(content).toString().lines().toList();
        if (all.isEmpty() || !all.getFirst().equals(sealOf(all.subList(1, all.size())))) {
            return Optional.empty();
        }
        return Optional.of(
                all.stream().skip(1).map(line -> List.of(line.split(" ", -1))).toList());
    }

    private static String sealOf(List<String> lines) {
        CRC32C crc = new CRC32C();
        for (String line : lines) {
            crc.update(line.getBytes(StandardCharsets.UTF_8));
            crc.update('\n');
        }
        return SEAL + crc.getValue();
    }
}
