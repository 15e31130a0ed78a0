package io.ottla.registry.topic;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.registry.image.Change;
import io.ottla.registry.image.Registry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The topic up to some offset: the registry that its records describe, and what a writer has to know. Immutable. */
public final class SchemaTopic {
    public static final String NAME = "_schemas";
    public static final SchemaTopic EMPTY =
            new SchemaTopic(Registry.EMPTY, Spellings.NONE, ContextRecords.NONE, Map.of(), 0);

    /** The deletions of other registries that one batch finishes. */
    private static final int FINISHED_MAX = 1_000;

    private final Registry registry;
    private final Spellings spellings;
    private final ContextRecords contexts;
    /** The highest ids that a record of their own keeps. */
    private final Map<String, Integer> reservedIds;

    private final long nextOffset;

    private SchemaTopic(
            Registry registry,
            Spellings spellings,
            ContextRecords contexts,
            Map<String, Integer> reservedIds,
            long nextOffset) {
        this.registry = registry;
        this.spellings = spellings;
        this.contexts = contexts;
        this.reservedIds = reservedIds;
        this.nextOffset = nextOffset;
    }

    public Registry registry() {
        return registry;
    }

    /** Returns a topic without records, in which the ids of this one stay used. Its first change stores that. */
    public SchemaTopic emptied() {
        Registry used = Registry.EMPTY.apply(new Change.ReserveIds(registry.highestIds()), 0);
        return new SchemaTopic(used, Spellings.NONE, ContextRecords.NONE, Map.of(), 0);
    }

    /**
     * Returns this topic for a writer that has to leave out ids. Its first change stores the gap.
     *
     * @param floor the ids up to this one count as used in each context
     * @param gap so many ids after each context's highest count as used too
     */
    public SchemaTopic withoutIds(int floor, int gap) {
        Map<String, Integer> used = new TreeMap<>(registry.highestIds());
        used.replaceAll((context, id) -> (int) Math.min(Integer.MAX_VALUE, (long) id + gap));
        Registry later = registry.apply(new Change.ReserveIds(used), nextOffset).withIdFloor(floor);
        return new SchemaTopic(later, spellings, contexts, reservedIds, nextOffset);
    }

    /**
     * Returns the topic with one more record.
     *
     * @param key null if the record has none
     * @param value null for a tombstone
     */
    public SchemaTopic apply(long offset, ByteBuffer key, ByteBuffer value) throws UnreadableRecordException {
        if (key == null) {
            throw new UnreadableRecordException("it has no key");
        }
        try {
            String spelling = text(key);
            JsonFields fields = new JsonFields(Json.object(spelling));
            if (fields.text("keytype").equals(ContextRecords.KEY_TYPE)) {
                return new SchemaTopic(
                        registry, spellings, contexts.after(fields, value != null), reservedIds, offset + 1);
            }
            Optional<Key> known = Key.in(fields);
            // Redpanda puts the expected offset into the key. A value at another one has lost a race between writers.
            if (known.isEmpty() || (value != null && fields.has("seq") && fields.number("seq") != offset)) {
                return this;
            }
            List<Change> changes = value == null
                    ? Values.readTombstone(known.get())
                    : Values.read(known.get(), Json.object(text(value)), registry.catalog());
            SchemaTopic topic = this;
            for (Change change : changes) {
                topic = topic.apply(
                        change,
                        offset,
                        spelling,
                        value != null && Values.keyOf(change).equals(known.get()));
            }
            return topic;
        } catch (Json.InvalidJsonException invalid) {
            throw new UnreadableRecordException("its key or value is no JSON object");
        } catch (IllegalArgumentException | ArithmeticException invalid) {
            throw new UnreadableRecordException(invalid.getMessage());
        }
    }

    private static String text(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copy);
        return new String(copy, StandardCharsets.UTF_8);
    }

    private SchemaTopic apply(Change change, long offset, String spelling, boolean isValue) {
        Key key = Values.keyOf(change);
        Spellings spelled = spellings;
        if (!Values.readTombstone(key).isEmpty()) {
            spelled = isValue ? spellings.withValue(key, spelling) : spellings.withDeleted(key, spelling);
        }
        Map<String, Integer> reserved =
                change instanceof Change.ReserveIds reserve ? reserve.highestIds() : reservedIds;
        return new SchemaTopic(registry.apply(change, offset), spelled, contexts, reserved, offset + 1);
    }

    /** Returns the registry as it would be after the changes. */
    public Registry after(List<Change> changes) {
        Registry next = registry;
        long offset = nextOffset;
        for (Change change : changes) {
            next = next.apply(change, offset++);
        }
        return next;
    }

    /** Returns the batch that makes the changes, and that keeps the registry the same through compaction. */
    public List<TopicRecord> recordsFor(List<Change> changes) {
        List<TopicRecord> records = new ArrayList<>();
        spellings.unfinished().stream().limit(FINISHED_MAX).forEach(key -> addTombstones(key, records));
        Registry changed = after(changes);
        records.addAll(contexts.missingFor(changed.catalog()));
        Map<String, Integer> unheld = unheldIds(changed);
        List<Change> all = new ArrayList<>(changes);
        if (!reservedIds.entrySet().containsAll(unheld.entrySet())) {
            all.addFirst(new Change.ReserveIds(unheld));
        }
        for (Change change : all) {
            Key key = Values.keyOf(change);
            Values.write(change)
                    .ifPresentOrElse(
                            value -> records.add(new TopicRecord(key.spelling(), Optional.of(value))),
                            () -> addTombstones(key, records));
        }
        return records;
    }

    private void addTombstones(Key key, List<TopicRecord> records) {
        spellings.of(key).forEach(spelling -> records.add(new TopicRecord(spelling, Optional.empty())));
    }

    /** The highest ids that no version has. */
    private static Map<String, Integer> unheldIds(Registry registry) {
        Map<String, Integer> unheld = new TreeMap<>(registry.highestIds());
        unheld.entrySet()
                .removeIf(id -> registry.catalog()
                        .withId(id.getKey(), id.getValue())
                        .findAny()
                        .isPresent());
        return unheld;
    }
}
