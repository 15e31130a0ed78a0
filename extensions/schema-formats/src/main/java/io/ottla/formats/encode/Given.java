package io.ottla.formats.encode;

import io.ottla.formats.json.text.BadJsonException;
import io.ottla.formats.json.text.JsonText;
import io.ottla.formats.json.text.Printing;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UnencodableException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** A value in a user's JSON, with the way to it. Reading it as a type that it lacks is a refusal that names the field. */
public final class Given {
    private static final int LISTED_NAMES_MAX = 12;
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,1000}(\\.\\d{1,1000})?([eE][+-]?\\d{1,4})?");

    private final JsonNode json;

    /** Null for the whole value. */
    private final Given parent;

    /** The name or index within the parent. */
    private final String step;

    private final int depth;

    private Given(JsonNode json, Given parent, String step) {
        this.json = json;
        this.parent = parent;
        this.step = step;
        depth = parent == null ? 0 : parent.depth + 1;
    }

    public static Given parse(String text) throws UnencodableException {
        try {
            return new Given(JsonText.readInput(text), null, "");
        } catch (BadJsonException bad) {
            throw new UnencodableException("it " + bad.getMessage());
        }
    }

    public JsonNode json() {
        return json;
    }

    /** The number of objects and lists around it. */
    public int depth() {
        return depth;
    }

    /** Returns another value at the same place. */
    public Given replacedBy(JsonNode other) {
        return new Given(other, parent, step);
    }

    /** Returns the member of an object, which may be missing. */
    public Given member(String name) {
        return new Given(json.path(name), this, name);
    }

    public Iterable<String> names() throws UnencodableException {
        require(json.isObject(), "an object");
        return json.propertyNames();
    }

    /** Returns a member's name as a value, for the key of a map. */
    public Given key() {
        return replacedBy(StringNode.valueOf(step));
    }

    public List<Given> items() throws UnencodableException {
        require(json.isArray(), "a list");
        return IntStream.range(0, json.size())
                .mapToObj(index -> new Given(json.get(index), this, Integer.toString(index)))
                .toList();
    }

    public boolean bool() throws UnencodableException {
        require(json.isBoolean(), "true or false");
        return json.booleanValue();
    }

    /** @param expected completes "must be" */
    public String text(String expected) throws UnencodableException {
        require(json.isString(), expected);
        return json.stringValue();
    }

    public byte[] utf8() throws UnencodableException {
        String text = text("a string");
        if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
            throw refusal("has half of a surrogate pair, which UTF-8 cannot hold");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Takes both alphabets, with or without padding. */
    public byte[] base64() throws UnencodableException {
        String expected = "bytes in Base64";
        try {
            return Base64.getDecoder().decode(text(expected).replace('-', '+').replace('_', '/'));
        } catch (IllegalArgumentException malformed) {
            throw mustBe(expected);
        }
    }

    /** Also takes a number in quotes, which keeps its digits on the way through JavaScript. */
    public BigDecimal decimal(String expected) throws UnencodableException {
        if (json.isString() && NUMBER.matcher(json.stringValue()).matches()) {
            return new BigDecimal(json.stringValue());
        }
        require(json.isNumber() && json.decimalValueOpt().isPresent(), expected);
        return json.decimalValue();
    }

    public int floatBits() throws UnencodableException {
        float value = Float.parseFloat(real());
        require(Float.isFinite(value) || NOT_FINITE.contains(real()), "within the range of a float");
        return Float.floatToIntBits(value);
    }

    public long doubleBits() throws UnencodableException {
        double value = Double.parseDouble(real());
        require(Double.isFinite(value) || NOT_FINITE.contains(real()), "within the range of a double");
        return Double.doubleToLongBits(value);
    }

    private String real() throws UnencodableException {
        String text = Printing.literal(json);
        require(
                json.isNumber()
                        || NOT_FINITE.contains(text)
                        || NUMBER.matcher(text).matches(),
                "a number");
        return text;
    }

    /** @param expected completes "must be" */
    public void require(boolean isMet, String expected) throws UnencodableException {
        if (!isMet) {
            throw mustBe(expected);
        }
    }

    public UnencodableException mustBe(String expected) {
        return refusal("must be " + expected + ", but is " + shown());
    }

    public UnencodableException isNoFieldOf(String type, Stream<String> fields) {
        return refusal("is no field of " + Printing.excerpt(type) + ", which has " + listed(fields));
    }

    /** @param problem a clause that follows the field's name */
    public UnencodableException refusal(String problem) {
        return new UnencodableException((parent == null ? "it" : "'" + path() + "'") + " " + problem);
    }

    /** Lists the first names, for a message. */
    public static String listed(Stream<String> names) {
        List<String> first =
                names.limit(LISTED_NAMES_MAX + 1).map(Printing::excerpt).toList();
        if (first.size() > LISTED_NAMES_MAX) {
            return String.join(", ", first.subList(0, LISTED_NAMES_MAX)) + " and more";
        }
        return first.isEmpty() ? "none" : String.join(", ", first);
    }

    /** Its JSON Pointer (RFC 6901). */
    public String pointer() {
        return parent == null
                ? ParsedSchema.WHOLE
                : parent.pointer() + "/" + step.replace("~", "~0").replace("/", "~1");
    }

    private StringBuilder path() {
        if (parent == null) {
            return new StringBuilder();
        }
        return parent.path()
                .append(parent.json.isArray() ? "[" + step + "]" : (depth == 1 ? "" : ".") + Printing.excerpt(step));
    }

    private String shown() {
        return switch (json.getNodeType()) {
            case OBJECT, POJO -> "an object";
            case ARRAY -> "a list";
            case MISSING -> "missing";
            case STRING, BINARY -> '"' + Printing.excerpt(json.asString()) + '"';
            case NULL, BOOLEAN, NUMBER -> Printing.excerpt(Printing.literal(json));
        };
    }
}
