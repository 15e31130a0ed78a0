package io.ottla.broker.tier;

import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoredObject;
import java.io.IOException;
import java.nio.channels.ReadableByteChannel;
import java.util.function.Predicate;

/** A store that lets a test act before and after each call, such as {@code put KEY}. */
final class WatchedStore implements ObjectStore {
    static final Hook NOTHING = call -> {};

    Hook before = NOTHING;
    Hook after = NOTHING;

    private final ObjectStore real;

    interface Hook {
        void at(String call) throws IOException;
    }

    WatchedStore(ObjectStore real) {
        this.real = real;
    }

    static Hook on(String pattern, Hook hook) {
        return call -> {
            if (call.matches(pattern)) {
                hook.at(call);
            }
        };
    }

    static Hook refusing(String pattern) {
        return on(pattern, call -> {
            throw new IOException("access denied");
        });
    }

    @Override
    public void put(String key, ObjectBody body) throws IOException {
        before.at("put " + key);
        real.put(key, body);
        after.at("put " + key);
    }

    @Override
    public ReadableByteChannel get(String key, long position, long lengthMax) throws IOException {
        before.at("get " + key);
        return real.get(key, position, lengthMax);
    }

    @Override
    public void list(String prefix, Sink<StoredObject> sink) throws IOException {
        before.at("list " + prefix);
        real.list(prefix, sink);
    }

    @Override
    public void folders(String prefix, Sink<String> sink) throws IOException {
        before.at("list " + prefix);
        real.folders(prefix, sink);
    }

    @Override
    public void delete(String key) throws IOException {
        before.at("delete " + key);
        real.delete(key);
    }

    @Override
    public void dropUnfinished(String prefix, Predicate<String> keys, long beforeMs) throws IOException {
        real.dropUnfinished(prefix, keys, beforeMs);
    }

    @Override
    public void close() {
        real.close();
    }
}
