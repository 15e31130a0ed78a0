package io.ottla.broker.node.datafolder;

import java.io.IOException;
import java.nio.file.Path;

/** For tests of damaged files: tells which lines of {@link SmallCluster#read} come from one segment. */
record SegmentContent(String partition, long baseOffset, long endOffset) {
    /** Finds the range of offsets of a segment from the names of its log's files. */
    static SegmentContent of(Path segment) throws IOException {
        long baseOffset = baseOffset(segment);
        long endOffset = Folders.files(segment.getParent()).stream()
                .filter(file -> file.toString().endsWith(".log"))
                .mapToLong(SegmentContent::baseOffset)
                .filter(offset -> offset > baseOffset)
                .min()
                .orElse(Long.MAX_VALUE);
        return new SegmentContent(segment.getParent().getFileName().toString(), baseOffset, endOffset);
    }

    private static long baseOffset(Path segment) {
        String name = segment.getFileName().toString();
        return Long.parseLong(name.substring(0, name.indexOf('.')));
    }

    /** @param line for example {@code orders-0 17@250 key=value}, for a record with offset 17 and time 250 */
    boolean has(String line) {
        if (partition.startsWith("__consumer_offsets-")) {
            // A group's committed offsets are in a line that begins with its name, such as "classic-group".
            return line.contains("-group ");
        }
        if (!line.startsWith(partition + " ")) {
            return false;
        }
        long offset = Long.parseLong(line.substring(partition.length() + 1, line.indexOf('@')));
        return offset >= baseOffset && offset < endOffset;
    }
}
