package io.ottla.storage.journal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/** Joins the adjacent entries of each segment. A replay would otherwise open a file for each of millions of entries. */
final class JoinedEntries {
    private static final int BYTES_MAX = 4 << 20;

    private final JournalBlock.Visitor target;
    private final Map<Long, Run> byMarkId = new LinkedHashMap<>();
    private int addedBytes;

    private record Run(int position, ByteArrayOutputStream bytes) {}

    JoinedEntries(JournalBlock.Visitor target) {
        this.target = target;
    }

    void add(long markId, int position, ByteBuffer content) throws IOException {
        Run last = byMarkId.get(markId);
        if (last != null && last.position() + last.bytes().size() != position) {
            passOn(markId, byMarkId.remove(markId));
        }
        Run run = byMarkId.computeIfAbsent(markId, id -> new Run(position, new ByteArrayOutputStream()));
        byte[] bytes = new byte[content.remaining()];
        content.get(bytes);
        run.bytes().writeBytes(bytes);
        addedBytes += bytes.length;
        if (addedBytes >= BYTES_MAX) {
            flush();
        }
    }

    void flush() throws IOException {
        for (Map.Entry<Long, Run> run : byMarkId.entrySet()) {
            passOn(run.getKey(), run.getValue());
        }
        byMarkId.clear();
        addedBytes = 0;
    }

    private void passOn(long markId, Run run) throws IOException {
        target.visit(markId, run.position(), ByteBuffer.wrap(run.bytes().toByteArray()));
    }
}
