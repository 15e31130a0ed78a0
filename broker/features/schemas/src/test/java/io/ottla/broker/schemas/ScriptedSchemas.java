package io.ottla.broker.schemas;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.registry.fake.WordsFormat;
import io.ottla.registry.image.Change;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.image.VersionKey;
import io.ottla.registry.parse.Parser;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** For tests: a registry whose node learns of new versions only when the test lets it catch up. */
final class ScriptedSchemas implements Schemas {
    private final Parser parser = new Parser(List.of(new WordsFormat()));
    private Registry committed = Registry.EMPTY;
    private Registry known = Registry.EMPTY;
    private CompletableFuture<Registry> next = new CompletableFuture<>();

    /** A key or value as a serializer writes it. */
    static byte[] framed(int id, String payload) {
        byte[] bytes = payload.getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(5 + bytes.length)
                .put((byte) 0)
                .putInt(id)
                .put(bytes)
                .array();
    }

    /** Registers a schema at another node, and returns its GUID. */
    UUID register(String subject, int id, String text) {
        Schema schema = Schema.in(new JsonFields(Map.of("schema", text)));
        var key = new VersionKey(SubjectName.parse(subject), id);
        committed = committed.apply(
                new Change.PutVersion(new Version(key, id, schema.digest(), schema, false, Map.of())), id);
        return schema.digest();
    }

    void succeed() {
        known = committed;
        renew().complete(known);
    }

    void fail() {
        renew().completeExceptionally(new IllegalStateException("no leader"));
    }

    private CompletableFuture<Registry> renew() {
        CompletableFuture<Registry> awaited = next;
        next = new CompletableFuture<>();
        return awaited;
    }

    @Override
    public Registry known() {
        return known;
    }

    @Override
    public CompletableFuture<Registry> catchUp() {
        return next;
    }

    @Override
    public Parser parser() {
        return parser;
    }

    @Override
    public CompletableFuture<Void> clear() {
        throw new UnsupportedOperationException();
    }
}
