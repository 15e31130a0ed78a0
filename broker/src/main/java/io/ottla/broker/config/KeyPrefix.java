package io.ottla.broker.config;

import io.ottla.broker.tier.TierSettings;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Chooses between two readings of {@code rsm.config.key.prefix}, such as with its quotes and without them. Kafka stores
 * objects under the literal one, and earlier releases of Ottla under the cleaned one. The reading with more in the
 * store counts. In an empty store, that is Kafka's, since a broker of Kafka may share it.
 */
public final class KeyPrefix {
    /** What a store has under a prefix, from the least to the most. */
    private enum Found {
        NOTHING,
        OWNER,
        SEGMENTS
    }

    private final ObjectStore store;

    /** Null while the store has answered for each prefix. */
    private IOException failure;

    private KeyPrefix(ObjectStore store) {
        this.store = store;
    }

    /**
     * The settings of tiered storage, with the prefix of this store's objects. Asks the store only if the prefix has two
     * readings.
     *
     * @param warn gets a line with the choice, if there was one
     * @throws IOException when the store does not tell; the message says how to write the prefix clearly
     */
    public static TierSettings settle(Settings settings, ObjectStore store, Consumer<String> warn) throws IOException {
        Map<String, String> given = new LinkedHashMap<>(settings.configs().given());
        String cleaned = given.get(TierKeys.CLEANED_PREFIX);
        if (cleaned != null) {
            String chosen = new KeyPrefix(store).choose(given.get(TierKeys.PREFIX), cleaned);
            given.put(TierKeys.PREFIX, chosen);
            warn.accept(TierKeys.PREFIX + " has two readings, since Kafka takes each byte of it literally. The store"
                    + " had to be asked; to do without that, write " + StoredNames.line(TierKeys.PREFIX, chosen));
        }
        return new TierReader(given, settings.configs().values()).read();
    }

    private String choose(String literal, String cleaned) throws IOException {
        Found ofLiteral = under(literal);
        Found ofCleaned = under(cleaned);
        String choice = StoredNames.choice(TierKeys.PREFIX, literal, cleaned);
        if (ofLiteral == Found.SEGMENTS && ofCleaned == Found.SEGMENTS) {
            throw new IOException("the store has segments under two readings of " + TierKeys.PREFIX
                    + ". If both are this cluster's, move them under one. Then " + choice);
        }
        // The right to read may be limited to one prefix.
        if (failure != null && ofLiteral == ofCleaned) {
            throw new IOException(
                    TierKeys.PREFIX + " has two readings, and the store does not tell which is in use; " + choice
                            + ". The cause: " + failure.getMessage(),
                    failure);
        }
        return ofCleaned.compareTo(ofLiteral) > 0 ? cleaned : literal;
    }

    private Found under(String prefix) {
        Bucket bucket = new Bucket(store, new RemoteKeys(prefix));
        try {
            // If one reading begins with the other, the rest of it looks like the beginning of a topic's name.
            if (bucket.topics().values().stream().anyMatch(name -> name.matches("[\\w.-]+"))) {
                return Found.SEGMENTS;
            }
            return bucket.owner().isPresent() ? Found.OWNER : Found.NOTHING;
        } catch (IOException | InvalidPathException e) {
            failure = new IOException(e.getMessage(), e);
            return Found.NOTHING;
        }
    }
}
