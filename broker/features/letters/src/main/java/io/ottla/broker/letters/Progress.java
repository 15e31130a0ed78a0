package io.ottla.broker.letters;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.Words;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The replayed letters of one topic, as a bit for each offset. The bits are stored in pages, each a record:
 *
 * <pre>
 *   key     TOPIC_ID/PARTITION:FIRST_OFFSET, as text. A topic that is created again has another id
 *   value   up to 1,024 bytes. The lowest bit of the first byte stands for the first offset
 * </pre>
 */
final class Progress {
    static final int PAGE_OFFSETS = 8_192;

    /** Limits the heap to about 9 MB. */
    static final int PAGES_MAX = 8_192;

    private final String keyPrefix;
    private final Map<Position, BitSet> pages = new LinkedHashMap<>();
    private final Set<Position> changed = new LinkedHashSet<>();
    private boolean hasSeenOwnPage;
    private boolean hasSeenOtherPage;

    Progress(Uuid topicId) {
        this.keyPrefix = topicId + "/";
    }

    /** Takes a stored record. It may be about another topic. */
    void load(BatchRecord stored) throws LastingException {
        String key = stored.key() == null
                ? ""
                : UTF_8.decode(stored.key().duplicate()).toString();
        if (!key.startsWith(keyPrefix)) {
            hasSeenOtherPage |= key.contains("/") && stored.value() != null;
            return;
        }
        hasSeenOwnPage = true;
        Optional<Position> page = Position.parse(key.substring(keyPrefix.length()));
        ByteBuffer bits = stored.value();
        if (page.isEmpty() || (bits != null && bits.remaining() > PAGE_OFFSETS / Byte.SIZE)) {
            throw new LastingException("the progress has an unknown form at offset " + stored.offset());
        }
        if (bits == null) {
            pages.remove(page.get());
        } else {
            requireRoomFor(page.get());
            pages.put(page.get(), BitSet.valueOf(bits));
        }
    }

    /** True if a replay has stored a page for this topic. */
    boolean isStored() {
        return hasSeenOwnPage;
    }

    /** True if replays have stored pages only for other topics, such as an earlier one of this name. */
    boolean isOnlyOfOthers() {
        return hasSeenOtherPage && !hasSeenOwnPage;
    }

    private void requireRoomFor(Position page) throws LastingException {
        if (pages.size() >= PAGES_MAX && !pages.containsKey(page)) {
            throw new LastingException("the progress has reached its limit of " + Words.some(PAGES_MAX, "page")
                    + "; delete old letters, and the next replay drops their pages");
        }
    }

    boolean has(Position letter) {
        BitSet page = pages.get(pageOf(letter));
        return page != null && page.get(bitOf(letter));
    }

    void add(Position letter) throws LastingException {
        Position page = pageOf(letter);
        requireRoomFor(page);
        pages.computeIfAbsent(page, any -> new BitSet()).set(bitOf(letter));
        changed.add(page);
    }

    /** Adds the letters before these end offsets that were replayed from another topic. */
    void inherit(Progress former, List<Long> endOffsets) throws LastingException {
        for (Map.Entry<Position, BitSet> each : former.pages.entrySet()) {
            Position page = each.getKey();
            long end = page.partition() < endOffsets.size() ? endOffsets.get(page.partition()) : 0;
            BitSet added = each.getValue().get(0, Math.clamp(end - page.offset(), 0, PAGE_OFFSETS));
            added.andNot(pages.getOrDefault(page, new BitSet()));
            if (!added.isEmpty()) {
                requireRoomFor(page);
                pages.computeIfAbsent(page, any -> new BitSet()).or(added);
                changed.add(page);
            }
        }
    }

    /** Drops the pages whose letters are all deleted. */
    void dropBefore(List<Long> startOffsets) {
        for (Position page : List.copyOf(pages.keySet())) {
            if (page.partition() < startOffsets.size()
                    && page.offset() + PAGE_OFFSETS <= startOffsets.get(page.partition())) {
                pages.remove(page);
                changed.add(page);
            }
        }
    }

    /** Returns the records that store the changes since the last call. */
    List<BatchRecord> takeChanges() {
        List<BatchRecord> records = changed.stream()
                .map(page -> new BatchRecord(
                        0,
                        0,
                        UTF_8.encode(keyPrefix + page),
                        pages.containsKey(page)
                                ? ByteBuffer.wrap(pages.get(page).toByteArray())
                                : null,
                        List.of()))
                .toList();
        changed.clear();
        return records;
    }

    private static Position pageOf(Position letter) {
        return new Position(letter.partition(), letter.offset() - bitOf(letter));
    }

    private static int bitOf(Position letter) {
        return (int) (letter.offset() % PAGE_OFFSETS);
    }
}
