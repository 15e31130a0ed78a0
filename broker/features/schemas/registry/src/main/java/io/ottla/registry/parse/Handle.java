package io.ottla.registry.parse;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Field;
import io.ottla.registry.format.Incompatibility;
import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.TooLargeException;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.format.UnencodableException;
import io.ottla.registry.format.Written;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stands for a parsed schema on a {@link Shelf}. It may be kept for any time: if the schema is gone, it parses again. */
final class Handle implements ParsedSchema {
    private final ParsedHeap heap;
    private final Job job;
    private volatile Shelf.Slot slot;

    Handle(ParsedHeap heap, Job job, Shelf.Slot slot) {
        this.heap = heap;
        this.job = job;
        this.slot = slot;
    }

    /** The heap that the schema needs. */
    long bytes() {
        return slot.bytes();
    }

    Shelf.Slot slot() {
        return slot;
    }

    ParsedSchema restored() {
        ParsedSchema schema = slot.schema();
        while (schema == null) {
            slot = heap.restore(job, bytes());
            schema = slot.schema();
        }
        return schema;
    }

    @Override
    public String text() {
        return heap.inTurn(this, ParsedSchema::text);
    }

    @Override
    public String normalizedText() {
        return heap.inTurn(this, ParsedSchema::normalizedText);
    }

    @Override
    public String storedText() {
        return heap.inTurn(this, ParsedSchema::storedText);
    }

    @Override
    public String reorderedText() {
        return heap.inTurn(this, ParsedSchema::reorderedText);
    }

    @Override
    public Optional<String> textIn(String form) {
        return heap.inTurn(this, schema -> schema.textIn(form));
    }

    @Override
    public List<Incompatibility> compareWith(ParsedSchema earlier, Direction direction, Effort effort) {
        Handle theirs = (Handle) earlier;
        if (bytes() + theirs.bytes() > heap.newBytesMax() + heap.storedBytesMax()) {
            throw new TooLargeException("Two stored versions do not fit into the heap together. Raise OTTLA_HEAP.");
        }
        return heap.inTurn(this, schema -> heap.inTurn(theirs, other -> schema.compareWith(other, direction, effort)));
    }

    @Override
    public String toJson(ByteBuffer payload) throws UndecodableException {
        return heap.inTurn(this, schema -> schema.toJson(payload));
    }

    @Override
    public Optional<String> doubtAbout(ByteBuffer payload) {
        return heap.inTurn(this, schema -> schema.doubtAbout(payload));
    }

    @Override
    public void check(ByteBuffer payload) throws UndecodableException {
        heap.inTurn(this, schema -> {
            schema.check(payload);
            return null;
        });
    }

    @Override
    public List<Field> fields(Optional<String> message) {
        return heap.inTurn(this, schema -> schema.fields(message));
    }

    @Override
    public Optional<String> sample(Optional<String> message) {
        return heap.inTurn(this, schema -> schema.sample(message));
    }

    @Override
    public byte[] fromJson(String json, Map<String, String> types) throws UnencodableException {
        return heap.inTurn(this, schema -> schema.fromJson(json, types));
    }

    @Override
    public Written write(String json, Map<String, String> types, JsonForm form) throws UnencodableException {
        return heap.inTurn(this, schema -> schema.write(json, types, form));
    }

    @Override
    public Map<String, String> typesIn(ByteBuffer payload) throws UndecodableException {
        return heap.inTurn(this, schema -> schema.typesIn(payload));
    }

    @Override
    public List<String> messages() {
        return heap.inTurn(this, ParsedSchema::messages);
    }
}
