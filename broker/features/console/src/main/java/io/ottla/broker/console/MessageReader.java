package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.schema.RecordDecoder;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Reads the messages that the console shows for a topic. These include messages of open and aborted transactions, but
 * no transaction markers. Made for one request.
 */
final class MessageReader {
    /** After this many bytes, no further partition is read. */
    private static final int TOTAL_BYTES_MAX = 8 << 20;

    /** The highest number of partitions to read, since each needs at least one request. */
    private static final int PARTITIONS_MAX = 100;

    /** If messages are too large to read at once, their number is divided by this for the next attempt. */
    private static final int SPAN_DIVISOR = 4;

    private final ClusterClient client;
    private final String topicName;
    private final MessageWindow window;
    private final MessagePage page;
    private long bytesRead;
    private int partitionsRead;

    /** Partitions that were left out because of the limits. */
    private int unread;

    /** The places, as {@code partition:offset}, where the limits stopped a forward read that could have found more. */
    private final List<String> stops = new ArrayList<>();

    MessageReader(
            ClusterClient client, String topicName, MessageWindow window, Supplier<Optional<RecordDecoder>> decoders) {
        this.topicName = topicName;
        this.client = client;
        this.window = window;
        this.page = new MessagePage(topicName, window, decoders);
    }

    JsonObject read() throws IOException, Refusal {
        MetadataResponse.MetadataResponseTopic topic = Fetches.topic(client, topicName);
        if (window.partition().orElse(0) >= topic.partitions().size()) {
            throw Refusal.notFound(
                    topicName + " has no partition " + window.partition().getAsInt());
        }
        Map<Integer, List<TopicPartition>> leaders = new TreeMap<>();
        for (MetadataResponse.MetadataResponsePartition partition : topic.partitions()) {
            TopicPartition wanted = new TopicPartition(topicName, partition.partitionIndex());
            if (!window.includes(wanted.partition())) {
                continue;
            }
            Long place = (window.isForward() ? window.after() : window.before()).get(wanted.partition());
            if (place != null) {
                page.paging().keep(wanted.partition(), place);
            }
            if (partition.leaderId() < 0) {
                page.addProblem(wanted + " has no leader");
            } else {
                leaders.computeIfAbsent(partition.leaderId(), unused -> new ArrayList<>())
                        .add(wanted);
            }
        }
        for (Map.Entry<Integer, List<TopicPartition>> led : leaders.entrySet()) {
            readLeader(topic.topicId(), led.getKey(), led.getValue());
        }
        if (unread > 0) {
            page.addProblem(unread + " partitions were not read, to limit the work: choose one");
        }
        if (!stops.isEmpty()) {
            page.addProblem("newer messages were not read, to limit the work: go on from partition:offset "
                    + String.join(", ", stops));
        }
        return page.json();
    }

    /** Reads partitions of a topic that all have the same leader. */
    private void readLeader(Uuid topicId, int leader, List<TopicPartition> partitions) throws Refusal {
        Map<Integer, List<TopicPartition>> led = Map.of(leader, partitions);
        try {
            Map<TopicPartition, Long> starts = PartitionReads.offsets(client, led, PartitionReads.EARLIEST);
            Map<TopicPartition, Long> ends = PartitionReads.offsets(client, led, PartitionReads.LATEST);
            Map<TopicPartition, Long> froms = window.timeMs().isPresent()
                    ? PartitionReads.offsets(client, led, window.timeMs().getAsLong())
                    : Map.of();
            for (TopicPartition partition : partitions) {
                Long start = starts.get(partition);
                Long end = ends.get(partition);
                if (start == null || end == null || (window.timeMs().isPresent() && !froms.containsKey(partition))) {
                    page.addProblem("the offsets of " + partition + " are unknown at the moment");
                } else {
                    long edge = window.edgeOf(partition.partition(), start, end, froms.getOrDefault(partition, -1L));
                    readPartition(new LedPartition(topicId, partition, leader), start, edge, end);
                }
            }
        } catch (IOException e) {
            page.addProblem("broker " + leader + " does not respond: " + e.getMessage());
        }
    }

    /** @throws Refusal when the user may not read the topic. Other problems of a partition are shown on the page */
    private void readPartition(LedPartition source, long start, long edge, long end) throws IOException, Refusal {
        int partition = source.partition().partition();
        page.paging().cover(partition, start, edge, edge, end);
        if (edge == (window.isForward() ? end : start)) {
            return;
        }
        if (bytesRead > TOTAL_BYTES_MAX || partitionsRead == PARTITIONS_MAX) {
            unread++;
            return;
        }
        partitionsRead++;
        try {
            if (window.isForward()) {
                page.paging().cover(partition, start, edge, readFrom(source, edge, end), end);
            } else {
                page.paging().cover(partition, start, readBefore(source, start, edge), edge, end);
            }
        } catch (Refusal e) {
            if (e.status() == Refusal.FORBIDDEN) {
                throw e;
            }
            page.addProblem(e.getMessage());
        }
    }

    /** Reads the first messages from an offset on, and returns the first offset that is left. */
    private long readFrom(LedPartition source, long from, long end) throws IOException, Refusal {
        int partition = source.partition().partition();
        MessageScan scan = scan(source, from, end);
        int matches = show(partition, scan);
        if (!scan.hasReachedEnd() && matches < window.limit()) {
            stops.add(partition + ":" + scan.nextOffset());
        }
        // A read finds nothing if compaction has removed all messages up to the end.
        return scan.nextOffset() > from ? Math.min(scan.nextOffset(), end) : end;
    }

    /**
     * Reads the last messages before {@code end}, and returns the first offset that it has read. If they are too large
     * to read at once, leaves out the oldest.
     */
    private long readBefore(LedPartition source, long start, long end) throws IOException, Refusal {
        for (long span = window.span(); ; span = Math.max(1, span / SPAN_DIVISOR)) {
            long from = Math.max(start, end - span);
            MessageScan scan = scan(source, from, end);
            if (scan.hasReachedEnd() || span == 1) {
                show(source.partition().partition(), scan);
                return from;
            }
        }
    }

    private MessageScan scan(LedPartition source, long from, long end) throws IOException, Refusal {
        MessageScan scan = MessageScan.read(client, source, from, end, window.span());
        bytesRead += scan.workBytes();
        return scan;
    }

    /** Adds the result of a scan to the page. Returns the number of messages that match the search. */
    private int show(int partition, MessageScan scan) {
        scan.gaps().forEach(page::addProblem);
        return page.add(partition, scan.records());
    }

    /** Returns the message at an offset, for a user who wants to send the same message again. */
    static BatchRecord one(ClusterClient client, LedPartition source, long offset) throws IOException, Refusal {
        MessageScan scan = MessageScan.read(client, source, offset, offset + 1, 1);
        if (!scan.gaps().isEmpty()) {
            throw new Refusal(Refusal.BAD_MESSAGE, scan.gaps().getFirst());
        }
        if (scan.records().isEmpty()) {
            throw Refusal.notFound(source.partition() + " has no message at offset " + offset);
        }
        return scan.records().getFirst();
    }
}
