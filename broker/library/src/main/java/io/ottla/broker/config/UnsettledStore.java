package io.ottla.broker.config;

import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoredObject;
import java.io.IOException;
import java.nio.channels.ReadableByteChannel;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * A store that has not yet told which reading of the {@link KeyPrefix} it has. Its callers use Kafka's reading, and it
 * replaces that by the one in use. Each call asks anew, until the store has objects or gets its first one.
 */
final class UnsettledStore implements ObjectStore {
    private final ObjectStore store;
    private final String literal;
    private final KeyPrefix readings;

    /** Null before the choice. */
    private final AtomicReference<String> chosen = new AtomicReference<>();

    UnsettledStore(ObjectStore store, String literal, KeyPrefix readings) {
        this.store = store;
        this.literal = literal;
        this.readings = readings;
    }

    /** @param ifEmpty the choice for a store without objects, if one is due */
    private String prefix(Optional<String> ifEmpty) throws IOException {
        if (chosen.get() == null) {
            readings.inUse()
                    .or(() -> ifEmpty)
                    .filter(found -> chosen.compareAndSet(null, found))
                    .ifPresent(readings::announce);
        }
        return Optional.ofNullable(chosen.get()).orElse(literal);
    }

    private String prefix() throws IOException {
        return prefix(Optional.empty());
    }

    private String inStore(String prefix, String key) {
        return prefix + key.substring(literal.length());
    }

    private String ofCaller(String prefix, String key) {
        return literal + key.substring(prefix.length());
    }

    @Override
    public void put(String key, ObjectBody body) throws IOException {
        store.put(inStore(prefix(Optional.of(literal)), key), body);
    }

    @Override
    public ReadableByteChannel get(String key, long position, long lengthMax) throws IOException {
        return store.get(inStore(prefix(), key), position, lengthMax);
    }

    @Override
    public void list(String beginning, Sink<StoredObject> sink) throws IOException {
        String prefix = prefix();
        store.list(inStore(prefix, beginning), object -> sink.accept(object.withKey(ofCaller(prefix, object.key()))));
    }

    @Override
    public void folders(String beginning, Sink<String> sink) throws IOException {
        store.folders(inStore(prefix(), beginning), sink);
    }

    @Override
    public void delete(String key) throws IOException {
        store.delete(inStore(prefix(), key));
    }

    @Override
    public void dropUnfinished(String beginning, Predicate<String> keys, long beforeMs) throws IOException {
        String prefix = prefix();
        store.dropUnfinished(inStore(prefix, beginning), key -> keys.test(ofCaller(prefix, key)), beforeMs);
    }

    @Override
    public void close() {
        store.close();
    }
}
