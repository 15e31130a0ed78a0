package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonSource;
import io.ottla.broker.text.option.Arguments;
import io.ottla.registry.format.Field;
import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.format.UnencodableException;
import io.ottla.registry.payload.Framed;
import io.ottla.tools.decode.ByteText;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.registry.Part;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The key of {@code --key}. A record has it if its key has these bytes, or decodes to this value. */
final class WantedKey {
    /** A schema of the topic's keys. */
    private record Form(Framed.Pointer pointer, Optional<String> message) {}

    /** The wanted key in one schema, with its JSON as that schema prints it. */
    private record Encoded(byte[] bytes, String json) {}

    private final byte[] bytes;

    /** Empty for a key in hexadecimal, which is never decoded. */
    private final Optional<String> text;

    /** The text as a JSON string, which is how a producer of JSON stores it. */
    private final Optional<byte[]> quoted;

    private final Decoder decoder;
    private final Map<Form, Optional<Encoded>> encodings = new HashMap<>();
    private Optional<String> misfit = Optional.empty();
    private boolean hasMetBinary;
    private boolean hasMetQuoted;

    private WantedKey(byte[] bytes, Optional<String> text, Decoder decoder) {
        this.bytes = bytes;
        this.text = text;
        this.quoted = text.map(key -> CompactJson.of(key).getBytes(UTF_8));
        this.decoder = decoder;
    }

    static Optional<WantedKey> of(Arguments options, Decoder decoder) {
        options.refuseTogether(ReadOptions.KEY, ReadOptions.KEY_HEX);
        return options.value(ReadOptions.KEY)
                .map(key -> new WantedKey(key.getBytes(UTF_8), Optional.of(key), decoder))
                .or(() -> options.matching(ReadOptions.KEY_HEX, "(\\p{XDigit}{2})++", "pairs of hexadecimal digits")
                        .map(hex -> new WantedKey(HexFormat.of().parseHex(hex), Optional.empty(), decoder)));
    }

    boolean isIn(ConsumerRecord<byte[], byte[]> record) {
        if (Arrays.equals(record.key(), bytes)) {
            return true;
        }
        if (record.key() == null || text.isEmpty()) {
            return false;
        }
        Optional<Decoded> key = decoder.decoded(record, Part.KEY);
        if (key.isEmpty()) {
            hasMetQuoted = hasMetQuoted || Arrays.equals(record.key(), quoted.orElseThrow());
            hasMetBinary = hasMetBinary || isBinary(record.key()) || decoder.hasFailedAt(record, Part.KEY);
            return false;
        }
        String json = key.get().json();
        return encodedLike(record, key.get())
                .filter(wanted -> wanted.json().length() == json.length()
                        && inOneOrder(wanted.json()).equals(inOneOrder(json)))
                .isPresent();
    }

    /** Returns the bytes that this record's producer would hash for the wanted key. Empty if it cannot write that key. */
    Optional<byte[]> bytesBeside(ConsumerRecord<byte[], byte[]> record) {
        Optional<Decoded> key = text.flatMap(_ -> decoder.decoded(record, Part.KEY));
        return key.isEmpty()
                ? Optional.of(bytes)
                : encodedLike(record, key.get()).map(Encoded::bytes);
    }

    /** After a search without a match, tells why a record may have the key all the same. */
    Optional<String> doubt() {
        if (hasMetQuoted) {
            return Optional.of(
                    "a key has this text in quotes, as a JSON string. Add the quotes, as in --key '\"abc\"'");
        }
        return misfit.filter(_ -> encodings.values().stream().allMatch(Optional::isEmpty))
                .map(problem -> "it does not fit the schema of the keys: " + problem)
                .or(() -> hasMetBinary
                        ? Optional.of("some keys are binary or not decoded. --format '{key:hex}' shows their bytes,"
                                + " and --key-hex finds those")
                        : Optional.empty());
    }

    /** Sorts the members of objects, since a JSON Schema leaves their order to each producer. */
    static String inOneOrder(String json) {
        if (!json.startsWith("{")) {
            return json;
        }
        try {
            StringJoiner sorted = new StringJoiner(",", "{", "}");
            new TreeMap<>(JsonSource.members(json))
                    .forEach((name, value) -> sorted.add(CompactJson.of(name) + ":" + inOneOrder(value)));
            return sorted.toString();
        } catch (Json.InvalidJsonException repeatedName) {
            return json;
        }
    }

    private Optional<Encoded> encodedLike(ConsumerRecord<byte[], byte[]> record, Decoded key) {
        return encodings.computeIfAbsent(
                new Form(key.pointer(), key.message()), form -> encode(form, decoder.schemaOf(record, Part.KEY, key)));
    }

    private Optional<Encoded> encode(Form form, ParsedSchema schema) {
        Map<String, String> types =
                form.message().map(name -> Map.of(ParsedSchema.WHOLE, name)).orElse(Map.of());
        for (String json : spellings(text.orElseThrow(), schema.fields(form.message()))) {
            try {
                byte[] payload = schema.write(json, types, JsonForm.PLAIN).bytes();
                return Optional.of(
                        new Encoded(form.pointer().before(payload), schema.toJson(ByteBuffer.wrap(payload))));
            } catch (UnencodableException | UndecodableException refusal) {
                misfit = misfit.or(() -> Optional.of(refusal.getMessage()));
            }
        }
        return Optional.empty();
    }

    /** A text needs no quotes, and a key of one field needs no name: 17 stands for <code>{"id":17}</code> too. */
    private static List<String> spellings(String typed, List<Field> fields) {
        List<String> plain = List.of(typed, CompactJson.of(typed));
        if (fields.size() != 1 || fields.getFirst().name().equals(ParsedSchema.WHOLE) || typed.startsWith("{")) {
            return plain;
        }
        return plain.stream()
                .map(json -> "{" + CompactJson.of(fields.getFirst().name()) + ":" + json + "}")
                .toList();
    }

    private static boolean isBinary(byte[] key) {
        return (key.length > 0 && key[0] == 0) || !ByteText.isUtf8(key);
    }
}
