package io.ottla.broker.observe.console;

import io.ottla.storage.json.JsonObject;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Collects the messages that a request has read from the partitions of a topic, and shows the newest first. Made for
 * one request.
 */
final class MessagePage {
    // Limits for messages in a list: long keys and many headers must not make an answer much larger.
    private static final int KEY_BYTES_MAX = 256;
    private static final int HEADERS_MAX = 20;
    private static final int HEADER_NAME_MAX = 128;

    // Limits for a single message.
    private static final int LONG_KEY_BYTES_MAX = 64 * 1024;
    private static final int MANY_HEADERS_MAX = 200;

    private final MessageWindow window;
    private final byte[] wanted;
    private final List<Message> found = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /**
     * For each partition with messages older than this page, the offset where those messages end. The next older page
     * reads back from there.
     */
    private final Map<Integer, Long> older = new TreeMap<>();

    private long searched;

    private record Message(int partition, BatchRecord record) {}

    MessagePage(MessageWindow window) {
        this.window = window;
        this.wanted = window.find().getBytes(StandardCharsets.UTF_8);
    }

    /** Adds the messages that contain the text to find, and returns their number. */
    int add(int partition, List<BatchRecord> records) {
        int before = found.size();
        searched += records.size();
        for (BatchRecord record : records) {
            if (contains(record.key(), wanted)
                    || contains(record.value(), wanted)
                    || record.headers().stream().anyMatch(header -> contains(header.value(), wanted))) {
                found.add(new Message(partition, record));
            }
        }
        return found.size() - before;
    }

    /** Notes that the partition has messages before {@code offset}. */
    void noteOlder(int partition, long offset) {
        older.put(partition, offset);
    }

    void addProblem(String problem) {
        problems.add(problem);
    }

    /** Tells if {@code bytes} contains {@code wanted}. An empty text is in everything, even in null. */
    static boolean contains(ByteBuffer bytes, byte[] wanted) {
        if (wanted.length == 0) {
            return true;
        }
        if (bytes == null) {
            return false;
        }
        int last = bytes.limit() - wanted.length;
        for (int at = bytes.position(); at <= last; at++) {
            int same = 0;
            while (same < wanted.length && bytes.get(at + same) == wanted[same]) {
                same++;
            }
            if (same == wanted.length) {
                return true;
            }
        }
        return false;
    }

    JsonObject json() {
        List<Message> shown = shown();
        return new JsonObject()
                .put("messages", shown, this::json)
                .put("searched", searched)
                .put(
                        "older",
                        older.entrySet(),
                        place -> new JsonObject()
                                .put("partition", place.getKey())
                                .put("offset", place.getValue()))
                .putTexts("problems", problems);
    }

    /**
     * The messages for the page, the newest first. If there are too many, keeps those next to the requested offset or
     * time.
     */
    private List<Message> shown() {
        found.sort(
                Comparator.comparingLong((Message message) -> message.record().timestamp())
                        .thenComparingInt(Message::partition)
                        .thenComparingLong(message -> message.record().offset()));
        if (window.partition().isPresent()) {
            // Producers may set any timestamps. Offsets are the order in which consumers get the messages.
            found.sort(Comparator.comparingLong(message -> message.record().offset()));
        }
        int count = Math.min(found.size(), window.limit());
        int from = window.isForward() ? 0 : found.size() - count;
        if (!window.isForward()) {
            found.subList(0, from)
                    .forEach(left -> older.merge(left.partition(), left.record().offset() + 1, Math::max));
        }
        return found.subList(from, from + count).reversed();
    }

    private JsonObject json(Message message) {
        BatchRecord record = message.record();
        JsonObject json = new JsonObject()
                .put("partition", message.partition())
                .put("offset", record.offset())
                .put("time", record.timestamp());
        int keyBytesMax = window.isSingle() ? LONG_KEY_BYTES_MAX : KEY_BYTES_MAX;
        Payload.put(json, "key", record.key(), keyBytesMax);
        Payload.put(json, "value", record.value(), window.valueBytesMax());
        DeadLetter.in(record).ifPresent(letter -> json.put("deadLetterOf", letter.toJson()));
        List<RecordHeader> headers = record.headers();
        int shown = Math.min(headers.size(), window.isSingle() ? MANY_HEADERS_MAX : HEADERS_MAX);
        return json.put("headers", headers.subList(0, shown), MessagePage::json)
                .put("moreHeaders", headers.size() - shown);
    }

    private static JsonObject json(RecordHeader header) {
        String name = header.key();
        JsonObject json = new JsonObject().put("name", name.substring(0, Math.min(name.length(), HEADER_NAME_MAX)));
        Payload.put(json, "value", header.value(), KEY_BYTES_MAX);
        return name.length() > HEADER_NAME_MAX ? json.put("cut", true) : json;
    }
}
