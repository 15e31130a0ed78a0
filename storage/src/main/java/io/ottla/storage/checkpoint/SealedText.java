package io.ottla.storage.checkpoint;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The format of text files whose damage must not go unnoticed. The first line has a version and the CRC-32C of the
 * other lines. Blanks separate the words of a line.
 */
public final class SealedText {
    private SealedText() {}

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
        return "version 0 crc " + crc.getValue();
    }
}
