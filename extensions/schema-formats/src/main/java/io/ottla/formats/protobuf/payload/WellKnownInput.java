package io.ottla.formats.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import io.ottla.formats.encode.Given;
import io.ottla.registry.format.UnencodableException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Turns the JSON of a {@link WellKnown} type into the values of its fields, by their numbers. */
final class WellKnownInput {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Pattern DURATION = Pattern.compile("(-?\\d{1,12}(?:\\.\\d{1,9})?)s");
    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");

    private WellKnownInput() {}

    static Map<Integer, Given> timestamp(Given given) throws UnencodableException {
        String expected = "a time such as \"2030-01-31T14:30:00Z\"";
        try {
            Instant time =
                    OffsetDateTime.parse(given.text(expected).replace(' ', 'T')).toInstant();
            given.require(
                    WellKnown.timestamp(time.getEpochSecond(), time.getNano()).isPresent(), "in the years 1 to 9999");
            return time(given, time.getEpochSecond(), time.getNano());
        } catch (DateTimeException malformed) {
            throw given.mustBe(expected);
        }
    }

    static Map<Integer, Given> duration(Given given) throws UnencodableException {
        String expected = "a duration such as \"1.5s\"";
        Matcher text = DURATION.matcher(given.text(expected));
        given.require(text.matches(), expected);
        BigDecimal seconds = new BigDecimal(text.group(1));
        int nanos = seconds.remainder(BigDecimal.ONE).movePointRight(9).intValue();
        given.require(WellKnown.duration(seconds.longValue(), nanos).isPresent(), "at most 10,000 years");
        return time(given, seconds.longValue(), nanos);
    }

    private static Map<Integer, Given> time(Given given, long seconds, int nanos) {
        return Map.of(1, given.replacedBy(NODES.numberNode(seconds)), 2, given.replacedBy(NODES.numberNode(nanos)));
    }

    static Map<Integer, Given> fieldMask(Given given) throws UnencodableException {
        String text = given.text("paths such as \"name,address.zipCode\"");
        ArrayNode paths = NODES.arrayNode();
        if (!text.isEmpty()) {
            for (String path : text.split(",", -1)) {
                paths.add(CAPITAL.matcher(path)
                        .replaceAll(capital -> "_" + capital.group().toLowerCase(Locale.ROOT)));
            }
        }
        return Map.of(1, given.replacedBy(paths));
    }

    /** A Value has a field for each type of JSON. A Struct and a ListValue have only one. */
    static Map<Integer, Given> struct(Descriptor type, Given given) {
        if (type.getFields().size() == 1) {
            return Map.of(1, given);
        }
        String field = switch (given.json().getNodeType()) {
            case NULL, MISSING -> "null_value";
            case NUMBER -> "number_value";
            case STRING, BINARY -> "string_value";
            case BOOLEAN -> "bool_value";
            case OBJECT, POJO -> "struct_value";
            case ARRAY -> "list_value";
        };
        return Map.of(type.findFieldByName(field).getNumber(), given);
    }
}
