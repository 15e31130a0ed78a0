package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.schema.RecordDecoder;
import io.ottla.broker.console.search.Pace;
import io.ottla.broker.console.search.Remainder;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * One step of a search through a whole topic: partition after partition, each from its oldest message. The answer tells
 * where the next step begins, so the console keeps nothing, and a search stops when its user asks no more. Made for one
 * request.
 */
final class TopicSearch {
    /** A match keeps its batch in memory. A step ends once the reads with matches have this many bytes. */
    private static final int KEPT_BYTES_MAX = 8 << 20;

    private final ClusterClient client;
    private final MetadataResponse.MetadataResponseTopic topic;
    private final MessageWindow window;
    private final MessagePage page;
    private final Map<Integer, LedPartition> sources = new TreeMap<>();

    /** The partitions with their unread offsets. Those that their leaders do not tell are missing. */
    private final NavigableMap<Integer, Remainder> left = new TreeMap<>();

    private int matches;
    private long keptBytes;

    TopicSearch(
            ClusterClient client, String topicName, MessageWindow window, Supplier<Optional<RecordDecoder>> decoders)
            throws IOException, Refusal {
        this.client = client;
        this.topic = Fetches.topic(client, topicName);
        this.window = window;
        this.page = new MessagePage(topicName, window, decoders);
    }

    /** @param produces counts the requests of this broker's producers */
    JsonObject step(Remainder next, LongSupplier produces) throws IOException, Refusal, InterruptedException {
        if (window.partition().orElse(0) >= topic.partitions().size()) {
            throw Refusal.notFound(
                    topic.name() + " has no partition " + window.partition().getAsInt());
        }
        findRemainders(next);
        Set<Integer> unknown = new TreeSet<>(sources.keySet());
        unknown.removeAll(left.keySet());
        left.values().removeIf(remainder -> remainder.size() == 0);
        long offsetsBefore = offsetsLeft();
        try {
            search(Pace.fromNow(produces));
        } catch (IOException | Refusal failure) {
            // A quota, retention or a new leader ends the step early. If the cause lasts, the next step reports it.
            if (offsetsLeft() == offsetsBefore) {
                throw failure;
            }
        }
        unknown.removeIf(partition -> !left.isEmpty() && partition > left.firstKey());
        if (!unknown.isEmpty()) {
            page.addProblem("the partitions " + unknown + " were left out, since no leader tells their offsets");
        }
        return page.json()
                .put("passed", offsetsBefore - offsetsLeft())
                .put("left", offsetsLeft())
                .put(
                        "next",
                        left.isEmpty() ? null : left.firstEntry().getValue().toString());
    }

    private void findRemainders(Remainder next) throws IOException {
        for (LedPartition source : LedPartition.allOf(topic)) {
            int index = source.partition().partition();
            if (index >= next.partition() && window.includes(index)) {
                sources.put(index, source);
            }
        }
        Map<Integer, List<TopicPartition>> leaders = LedPartition.byLeader(sources.values());
        Map<TopicPartition, Long> starts =
                PartitionReads.offsets(client, leaders, window.timeMs().orElse(PartitionReads.EARLIEST));
        PartitionReads.offsets(client, leaders, PartitionReads.LATEST).forEach((name, end) -> {
            Long start = starts.get(name);
            if (start != null) {
                // The start is -1 if all messages are older than the wanted time.
                Remainder all = new Remainder(name.partition(), start < 0 ? end : start, end);
                left.put(name.partition(), all.from(window.offset().orElse(0)).within(next));
            }
        });
    }

    private void search(Pace pace) throws IOException, Refusal, InterruptedException {
        while (!left.isEmpty() && !isDone(pace)) {
            Remainder first = left.firstEntry().getValue();
            Remainder rest = first.from(searchStartOf(first, pace));
            if (rest.size() > 0) {
                left.put(rest.partition(), rest);
            } else {
                left.remove(rest.partition());
            }
            pace.restIfDue();
        }
    }

    /** Searches the messages of one small read, and returns the first offset that is left. */
    private long searchStartOf(Remainder remainder, Pace pace) throws IOException, Refusal, InterruptedException {
        MessageScan scan = MessageScan.readLittle(
                client, sources.get(remainder.partition()), remainder.fromOffset(), remainder.endOffset());
        pace.fetched();
        scan.gaps().forEach(page::addProblem);
        int matchesBefore = matches;
        for (BatchRecord record : scan.records()) {
            matches += page.add(remainder.partition(), record) ? 1 : 0;
            pace.restIfDue();
            if (matches == window.limit() || pace.isFetchOver()) {
                return record.offset() + 1;
            }
        }
        keptBytes += matches > matchesBefore ? scan.workBytes() : 0;
        // A read finds nothing if compaction has removed all messages up to the end.
        return scan.nextOffset() > remainder.fromOffset() ? scan.nextOffset() : remainder.endOffset();
    }

    private boolean isDone(Pace pace) {
        return matches == window.limit() || keptBytes > KEPT_BYTES_MAX || pace.isStepOver();
    }

    private long offsetsLeft() {
        return left.values().stream().mapToLong(Remainder::size).sum();
    }
}
