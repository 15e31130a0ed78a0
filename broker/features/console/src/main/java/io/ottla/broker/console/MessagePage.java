package io.ottla.broker.console;

import io.ottla.broker.console.schema.RecordDecoder;
import io.ottla.broker.letters.DeadLetter;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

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
    private final List<Message> found = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    private final Paging paging = new Paging();

    /** The latest timestamp so far in each partition. */
    private final Map<Integer, Long> latestMs = new HashMap<>();

    /** The search and the shown messages have a decoder each, so that a long search leaves time for what it finds. */
    private final MessageFilter filter;

    private final Supplier<Optional<RecordDecoder>> decoders;

    private long searched;

    /**
     * @param orderMs the latest timestamp up to this message. Producers may set any timestamps, but this time rises with
     *     the offsets. So each page has an unbroken range of a partition's offsets
     */
    private record Message(int partition, BatchRecord record, long orderMs) {}

    /** @param decoders makes a decoder; none on a node without a registry */
    MessagePage(String topic, MessageWindow window, Supplier<Optional<RecordDecoder>> decoders) {
        this.decoders = decoders;
        this.filter = new MessageFilter(topic, window, decoders.get());
        this.window = window;
    }

    /** Adds the messages that match the search, and returns their number. */
    int add(int partition, List<BatchRecord> records) {
        int before = found.size();
        records.forEach(record -> add(partition, record));
        return found.size() - before;
    }

    /** Adds the message if it matches the search, and tells if it does. The offsets of a partition must rise. */
    boolean add(int partition, BatchRecord record) {
        searched++;
        return filter.accepts(record)
                && found.add(new Message(partition, record, latestMs.merge(partition, record.timestamp(), Math::max)));
    }

    Paging paging() {
        return paging;
    }

    void addProblem(String problem) {
        problems.add(problem);
    }

    JsonObject json() {
        List<Message> shown = shown();
        if (filter.leftOut() > 0) {
            problems.add(filter.leftOut()
                    + " keys and values were searched only as bytes, to limit the work: choose a partition");
        }
        problems.addAll(filter.doubts());
        Optional<RecordDecoder> decoder = decoders.get();
        JsonObject page = new JsonObject()
                .put("messages", shown, message -> json(message, decoder))
                .put("searched", searched);
        paging.addTo(page).putTexts("problems", problems);
        return window.where().isPresent() ? page.put("withoutField", filter.withoutField()) : page;
    }

    /**
     * The messages for the page, the newest first. If there are too many, keeps those next to the requested offset or
     * time.
     */
    private List<Message> shown() {
        found.sort(Comparator.comparingLong(Message::orderMs)
                .thenComparingInt(Message::partition)
                .thenComparingLong(message -> message.record().offset()));
        int count = Math.min(found.size(), window.limit());
        int from = window.isForward() ? 0 : found.size() - count;
        for (Message left : found.subList(0, from)) {
            paging.leaveToOlder(left.partition(), left.record().offset());
        }
        for (Message left : found.subList(from + count, found.size())) {
            paging.leaveToNewer(left.partition(), left.record().offset());
        }
        return found.subList(from, from + count).reversed();
    }

    private JsonObject json(Message message, Optional<RecordDecoder> decoder) {
        BatchRecord record = message.record();
        JsonObject json = new JsonObject()
                .put("partition", message.partition())
                .put("offset", record.offset())
                .put("time", record.timestamp());
        putPart(json, record, true, decoder);
        putPart(json, record, false, decoder);
        new DeadLetter(record).origin().ifPresent(origin -> json.put("deadLetterOf", origin.toJson()));
        List<RecordHeader> headers = record.headers();
        int shown = Math.min(headers.size(), window.isSingle() ? MANY_HEADERS_MAX : HEADERS_MAX);
        return json.put("headers", headers.subList(0, shown), this::json).put("moreHeaders", headers.size() - shown);
    }

    private void putPart(JsonObject json, BatchRecord record, boolean isKey, Optional<RecordDecoder> decoder) {
        String name = isKey ? "key" : "value";
        ByteBuffer bytes = isKey ? record.key() : record.value();
        if (bytes == null) {
            json.putNull(name);
            return;
        }
        int keyBytesMax = window.isSingle() ? LONG_KEY_BYTES_MAX : KEY_BYTES_MAX;
        int bytesMax = isKey ? keyBytesMax : window.valueBytesMax();
        JsonObject described = Payload.describe(bytes, bytesMax);
        if (decoder.isPresent()) {
            decoder.get().describe(filter.part(record, isKey), described, bytesMax);
        }
        json.put(name, described);
    }

    private JsonObject json(RecordHeader header) {
        String name = header.key();
        JsonObject json = new JsonObject().put("name", name.substring(0, Math.min(name.length(), HEADER_NAME_MAX)));
        Payload.put(json, "value", header.value(), window.isSingle() ? LONG_KEY_BYTES_MAX : KEY_BYTES_MAX);
        return name.length() > HEADER_NAME_MAX ? json.put("cut", true) : json;
    }
}
