package io.ottla.broker.console.request;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The query parameters of an HTTP request to the console. Immutable. */
public final class Query {
    private final Map<String, List<byte[]>> values;

    private Query(Map<String, List<byte[]>> values) {
        this.values = values;
    }

    /** @param raw the query as sent; null if there is none */
    public static Query parse(String raw) throws Refusal {
        Map<String, List<byte[]>> values = new LinkedHashMap<>();
        if (raw != null && !raw.isEmpty()) {
            for (String pair : raw.split("&", -1)) {
                int equals = pair.indexOf('=');
                String name = equals < 0 ? pair : pair.substring(0, equals);
                byte[] value = decode(equals < 0 ? "" : pair.substring(equals + 1));
                values.computeIfAbsent(new String(decode(name), StandardCharsets.UTF_8), unused -> new ArrayList<>())
                        .add(value);
            }
        }
        return new Query(values);
    }

    /** Returns bytes, since a parameter may be the key of a record, which need not be text. */
    public static byte[] decode(String part) throws Refusal {
        try {
            return URLDecoder.decode(part, StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1);
        } catch (IllegalArgumentException e) {
            throw Refusal.wrong("the address has a % without two hexadecimal digits");
        }
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** True if the parameter is given without a value, or as {@code true}. */
    public boolean flag(String name) throws Refusal {
        return switch (text(name)) {
            case "" -> has(name);
            case "true" -> true;
            case "false" -> false;
            default -> throw Refusal.wrong(name + " must be true or false");
        };
    }

    public Optional<byte[]> bytes(String name) {
        return all(name).stream().findFirst();
    }

    /** The bytes of each value of a parameter that may be repeated. */
    List<byte[]> all(String name) {
        return values.getOrDefault(name, List.of());
    }

    /** The values of a parameter that may be repeated. */
    public List<String> texts(String name) {
        return all(name).stream()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .toList();
    }

    /** The value; empty text if it is not given. */
    public String text(String name) {
        return texts(name).stream().findFirst().orElse("");
    }

    /** The value, which must be a whole number of at least 0; empty if it is not given. */
    public OptionalLong number(String name) throws Refusal {
        String text = text(name);
        if (text.isEmpty()) {
            return OptionalLong.empty();
        }
        try {
            long number = Long.parseLong(text);
            if (number >= 0) {
                return OptionalLong.of(number);
            }
        } catch (NumberFormatException noNumber) {
            // Refused below, like a negative number.
        }
        throw Refusal.wrong(name + " must be a whole number, at least 0");
    }

    /** The value, or {@code otherwise} if it is not given. A value above {@code max} counts as {@code max}. */
    public int number(String name, int otherwise, int max) throws Refusal {
        return (int) Math.min(max, number(name).orElse(otherwise));
    }
}
