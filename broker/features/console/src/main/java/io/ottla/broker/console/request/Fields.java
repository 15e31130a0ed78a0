package io.ottla.broker.console.request;

import io.ottla.broker.text.FileText;
import io.ottla.broker.text.NotTextException;
import io.ottla.broker.text.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A JSON object in a request. Each refusal names the field at fault. A field that is null counts as missing. */
public final class Fields {
    /** Parsed JSON can take twenty times its size in heap. */
    public static final int BYTES_MAX = 512 << 10;

    private final Map<?, ?> values;

    private Fields(Map<?, ?> values) {
        this.values = values;
    }

    /** The body may come from a file with a byte order mark. */
    public static Fields of(Body body) throws Refusal {
        try {
            return new Fields(Json.object(FileText.plain(FileText.textOf(body.read()))));
        } catch (NotTextException e) {
            throw Refusal.wrong("the body of the request must be a JSON object in UTF-8");
        } catch (Json.InvalidJsonException e) {
            throw Refusal.wrong("the body of the request must be a JSON object");
        }
    }

    /** Refuses all other fields, since a misspelt one would change the meaning of the request. */
    public void allow(String... names) throws Refusal {
        for (String name : names()) {
            if (!List.of(names).contains(name)) {
                throw Refusal.wrong("there is no field " + name + "; the fields are " + String.join(", ", names));
            }
        }
    }

    public void allowNone() throws Refusal {
        if (!values.isEmpty()) {
            throw Refusal.wrong("the body must be an empty object: {}");
        }
    }

    /** The names of all fields, also of those that are null. */
    public List<String> names() {
        return values.keySet().stream().map(String::valueOf).toList();
    }

    public boolean has(String name) {
        return values.get(name) != null;
    }

    /** Tells if a field is a list with this text. */
    public boolean lists(String name, String text) {
        return values.get(name) instanceof List<?> elements && elements.contains(text);
    }

    public String text(String name) throws Refusal {
        // The protocol has no longer strings.
        if (values.get(name) instanceof String text
                && text.getBytes(StandardCharsets.UTF_8).length <= Short.MAX_VALUE) {
            return text;
        }
        throw Refusal.wrong(name + " must be a text in quotes, of less than 32 KiB");
    }

    /** A text that is not empty. */
    public String name(String name) throws Refusal {
        if (text(name).isEmpty()) {
            throw Refusal.wrong(name + " must not be empty");
        }
        return text(name);
    }

    /** A text that only the size of the body limits. */
    public String longText(String name) throws Refusal {
        if (values.get(name) instanceof String text) {
            return text;
        }
        throw Refusal.wrong(name + " must be a text in quotes");
    }

    public String textOrNull(String name) throws Refusal {
        return has(name) ? text(name) : null;
    }

    public long number(String name, long min, long max) throws Refusal {
        if (values.get(name) instanceof Long number && number >= min && number <= max) {
            return number;
        }
        throw Refusal.wrong(name + " must be a whole number from " + min + " to " + max);
    }

    public boolean flag(String name) throws Refusal {
        if (values.get(name) instanceof Boolean flag) {
            return flag;
        }
        throw Refusal.wrong(name + " must be true or false");
    }

    /** An object; an empty one if the field is missing. */
    public Fields object(String name) throws Refusal {
        return asObject(name, has(name) ? values.get(name) : Map.of());
    }

    public List<Fields> objects(String name) throws Refusal {
        if (!(values.get(name) instanceof List<?> elements) || elements.isEmpty()) {
            throw Refusal.wrong(name + " must be a list of at least one object");
        }
        List<Fields> objects = new ArrayList<>();
        for (Object element : elements) {
            objects.add(asObject("each of " + name, element));
        }
        return objects;
    }

    /** Like {@link #objects}, but the list may be empty or missing. */
    public List<Fields> objectsOrNone(String name) throws Refusal {
        return !has(name) || List.of().equals(values.get(name)) ? List.of() : objects(name);
    }

    private static Fields asObject(String name, Object value) throws Refusal {
        if (value instanceof Map<?, ?> map) {
            return new Fields(map);
        }
        throw Refusal.wrong(name + " must be an object");
    }
}
