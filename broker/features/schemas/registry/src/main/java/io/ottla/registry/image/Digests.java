package io.ottla.registry.image;

import io.ottla.broker.text.json.CompactJson;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** Makes GUIDs from schemas. Confluent's registry stores none, so the bytes and their order have to be its own. */
public final class Digests {
    private static final byte PRESENT = 1;
    private static final String MD5_IN_BASE64 = "[A-Za-z0-9+/]{22}==";

    private final MessageDigest md5;

    private Digests(Schema schema) {
        try {
            md5 = MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("the GUIDs of schemas need MD5, which this JVM lacks", missing);
        }
        add(schema.text());
        for (Reference reference : schema.references()) {
            add(reference.name() + reference.subject());
            md5.update(ByteBuffer.allocate(Integer.BYTES)
                    .putInt(reference.version())
                    .array());
        }
    }

    static UUID of(Schema schema) {
        Digests digest = new Digests(schema);
        schema.contract().metadata().ifPresent(digest::addMetadata);
        schema.contract().ruleSet().ifPresent(digest::addRuleSet);
        return uuidOf(digest.md5.digest());
    }

    /** The GUID that Ottla 1.0.0 serves if a record has none. It differs only with metadata or rules. */
    static UUID asInRelease1(Schema schema) {
        Digests digest = new Digests(schema);
        digest.add(schema.contract().text());
        return uuidOf(digest.md5.digest());
    }

    /** The digest that Confluent's registry adds to a record before it encrypts the metadata. */
    public static Optional<UUID> storedIn(Map<String, Object> record) {
        return record.get("md5") instanceof String text && text.matches(MD5_IN_BASE64)
                ? Optional.of(uuidOf(Base64.getDecoder().decode(text)))
                : Optional.empty();
    }

    private static UUID uuidOf(byte[] digest) {
        ByteBuffer halves = ByteBuffer.wrap(digest);
        return new UUID(halves.getLong(), halves.getLong());
    }

    private void addMetadata(Map<?, ?> metadata) {
        md5.update(PRESENT);
        Stream.of("tags", "properties", "sensitive").map(metadata::get).forEach(this::add);
    }

    private void addRuleSet(Map<?, ?> ruleSet) {
        md5.update(PRESENT);
        for (String phase : List.of("migrationRules", "domainRules", "encodingRules")) {
            for (Object rule : ruleSet.get(phase) instanceof List<?> rules ? rules : List.of()) {
                if (rule instanceof Map<?, ?> fields) {
                    addRule(fields);
                }
            }
        }
        add(ruleSet.get("enableAt"));
    }

    private void addRule(Map<?, ?> rule) {
        Stream.of("name", "doc").map(rule::get).forEach(this::add);
        add(Objects.requireNonNullElse(rule.get("kind"), "TRANSFORM"));
        add(Objects.requireNonNullElse(rule.get("mode"), "WRITEREAD"));
        Stream.of("type", "tags", "params", "expr", "onSuccess", "onFailure")
                .map(rule::get)
                .forEach(this::add);
        if (Objects.equals(rule.get("disabled"), true)) {
            md5.update(PRESENT);
        }
    }

    /** An object counts by its sorted names with their values, and a list as a sorted set. */
    private void add(Object value) {
        if (value instanceof Map<?, ?> fields) {
            new TreeMap<>(fields).forEach((name, field) -> {
                add(name);
                add(field);
            });
        } else if (value instanceof List<?> items) {
            items.stream().map(Digests::textOf).distinct().sorted().forEach(this::add);
        } else if (value != null) {
            md5.update(textOf(value).getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String textOf(Object value) {
        return value instanceof String text ? text : CompactJson.of(value);
    }
}
