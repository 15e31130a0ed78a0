package io.ottla.broker.config;

import io.ottla.broker.tier.TierSettings;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** A broker's settings of tiered storage, and the store in which their prefix leads to its objects. */
    public record Opened(TierSettings settings, ObjectStore store) {}

    /** The store has failed, and may have the objects. */
    private static final class UnansweredException extends IOException {
        private static final long serialVersionUID = 1L;

        UnansweredException(String message, Exception cause) {
            super(message, cause);
        }
    }

    private final ObjectStore store;
    private final String literal;
    private final String cleaned;
    private final Consumer<String> warn;

    private KeyPrefix(Map<String, String> given, ObjectStore store, Consumer<String> warn) {
        this.store = store;
        this.warn = warn;
        literal = given.get(TierKeys.PREFIX);
        cleaned = given.get(TierKeys.CLEANED_PREFIX);
    }

    /**
     * The settings of tiered storage, with the prefix of this store's objects. Asks the store only if the prefix has two
     * readings.
     *
     * @param warn gets a line with the choice, if there was one
     * @throws IOException when the store does not tell; the message says how to write the prefix clearly
     */
    public static TierSettings settle(NodeConfig settings, ObjectStore store, Consumer<String> warn)
            throws IOException {
        Map<String, String> given = settings.configs().given();
        if (!given.containsKey(TierKeys.CLEANED_PREFIX)) {
            return with(settings, given.getOrDefault(TierKeys.PREFIX, ""));
        }
        KeyPrefix readings = new KeyPrefix(given, store, warn);
        return with(settings, readings.announce(readings.inUse().orElse(readings.literal)));
    }

    /**
     * Like {@link #settle}, for a broker, which also starts while its store is down or not mounted. If the store fails or
     * is empty, the choice is left to its later use.
     *
     * @throws IOException when both readings have segments
     */
    public static Opened open(NodeConfig settings, ObjectStore store, Consumer<String> warn) throws IOException {
        Map<String, String> given = settings.configs().given();
        if (!given.containsKey(TierKeys.CLEANED_PREFIX)) {
            return new Opened(settle(settings, store, warn), store);
        }
        KeyPrefix readings = new KeyPrefix(given, store, warn);
        try {
            Optional<String> inUse = readings.inUse();
            if (inUse.isPresent()) {
                return new Opened(with(settings, readings.announce(inUse.get())), store);
            }
        } catch (UnansweredException down) {
            warn.accept(down.getMessage());
        }
        return new Opened(with(settings, readings.literal), new UnsettledStore(store, readings.literal, readings));
    }

    private static TierSettings with(NodeConfig settings, String prefix) {
        Map<String, String> given = new LinkedHashMap<>(settings.configs().given());
        given.put(TierKeys.PREFIX, prefix);
        return new TierReader(given).read(settings.configs().values());
    }

    /** Tells the user of a choice, and returns it. */
    String announce(String chosen) {
        warn.accept(TierKeys.PREFIX + " has two readings, since Kafka takes each byte of it literally. The store"
                + " had to be asked; to do without that, write " + StoredNames.line(TierKeys.PREFIX, chosen));
        return chosen;
    }

    /** Asks the store; empty if it has nothing under either reading. Safe from any thread. */
    Optional<String> inUse() throws IOException {
        List<Exception> failures = new ArrayList<>();
        Found ofLiteral = under(literal, failures);
        Found ofCleaned = under(cleaned, failures);
        String choice = StoredNames.choice(TierKeys.PREFIX, literal, cleaned);
        if (ofLiteral == Found.SEGMENTS && ofCleaned == Found.SEGMENTS) {
            throw new IOException("the store has segments under two readings of " + TierKeys.PREFIX
                    + ". If both are this cluster's, move them under one. Then " + choice);
        }
        // The right to read may be limited to one prefix.
        if (!failures.isEmpty() && ofLiteral == ofCleaned) {
            throw new UnansweredException(
                    TierKeys.PREFIX + " has two readings, and the store does not tell which is in use; " + choice
                            + ". The cause: " + failures.getLast().getMessage(),
                    failures.getLast());
        }
        if (ofCleaned.compareTo(ofLiteral) > 0) {
            return Optional.of(cleaned);
        }
        return ofLiteral == Found.NOTHING ? Optional.empty() : Optional.of(literal);
    }

    private Found under(String prefix, List<Exception> failures) {
        Bucket bucket = new Bucket(store, new RemoteKeys(prefix));
        try {
            // If one reading begins with the other, the rest of it looks like the beginning of a topic's name.
            if (bucket.topics().values().stream().anyMatch(name -> name.matches("[\\w.-]+"))) {
                return Found.SEGMENTS;
            }
            return bucket.owner().isPresent() ? Found.OWNER : Found.NOTHING;
        } catch (IOException | InvalidPathException e) {
            failures.add(e);
            return Found.NOTHING;
        }
    }
}
