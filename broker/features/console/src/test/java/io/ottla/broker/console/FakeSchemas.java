package io.ottla.broker.console;

import io.ottla.broker.console.schema.SchemaSight;
import io.ottla.broker.schemas.Schemas;
import io.ottla.registry.fake.WordsFormat;
import io.ottla.registry.image.Change;
import io.ottla.registry.image.Contract;
import io.ottla.registry.image.Reference;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.image.VersionKey;
import io.ottla.registry.parse.Parser;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** A registry whose node learns of changes only when it catches up. */
final class FakeSchemas implements Schemas {
    private final Parser parser = new Parser(List.of(new WordsFormat()));
    private Registry committed = Registry.EMPTY;
    private Registry known = Registry.EMPTY;
    private long offset;
    private int catchUps;
    private boolean hasLeader = true;

    Version add(String subject, int id, String text, Reference... references) {
        SubjectName name = SubjectName.parse(subject);
        VersionKey key = new VersionKey(name, committed.catalog().subject(name).highestNumber() + 1);
        Schema schema = new Schema(Schema.AVRO, text, List.of(references), Contract.NONE);
        Version version = new Version(key, id, new UUID(0, id), schema, false, Map.of());
        apply(new Change.PutVersion(version));
        return version;
    }

    void apply(Change change) {
        committed = committed.apply(change, offset++);
    }

    void loseLeader() {
        hasLeader = false;
    }

    int catchUps() {
        return catchUps;
    }

    /** The sight of a user who may describe all topics but "secret". */
    SchemaSight sight() {
        return new SchemaSight(this, topic -> !topic.equals("secret"), new Semaphore(1));
    }

    @Override
    public Registry known() {
        return known;
    }

    @Override
    public CompletableFuture<Registry> catchUp() {
        catchUps++;
        if (!hasLeader) {
            return CompletableFuture.failedFuture(new IOException("no leader"));
        }
        known = committed;
        return CompletableFuture.completedFuture(known);
    }

    @Override
    public Parser parser() {
        return parser;
    }

    @Override
    public CompletableFuture<Void> clear() {
        throw new UnsupportedOperationException("the console changes no schemas");
    }
}
