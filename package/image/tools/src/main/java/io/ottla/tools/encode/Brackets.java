package io.ottla.tools.encode;

import io.ottla.storage.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows the brackets and strings of JSON without parsing it, so that a format gets each value as it was written. */
final class Brackets {
    private int depth;
    private boolean isInString;
    private boolean isEscaped;

    /** Takes the next line, and tells if the value needs a further one. */
    boolean staysOpenAfter(String line) {
        line.chars().forEach(this::take);
        return depth > 0 && !isInString;
    }

    /** Returns the text of each member; empty unless it is an object with distinct names. The members stay unchecked. */
    static Optional<Map<String, String>> membersOf(String text) {
        Brackets brackets = new Brackets();
        // The parser gets the object with an index in place of each value.
        StringBuilder frame = new StringBuilder();
        List<String> values = new ArrayList<>();
        int start = -1;
        for (int at = 0; at < text.length(); at++) {
            char letter = text.charAt(at);
            boolean isAtTop = brackets.depth == 1 && !brackets.isInString;
            if (start >= 0 && isAtTop && (letter == ',' || letter == '}')) {
                frame.append(values.size());
                values.add(text.substring(start, at).strip());
                start = -1;
            }
            if (start < 0) {
                frame.append(letter);
                start = isAtTop && letter == ':' ? at + 1 : -1;
            }
            brackets.take(letter);
        }
        try {
            Map<String, String> members = new LinkedHashMap<>();
            Json.object(frame.toString())
                    .forEach((name, index) -> members.put(name, values.get(((Long) index).intValue())));
            return Optional.of(members);
        } catch (Json.InvalidJsonException other) {
            return Optional.empty();
        }
    }

    private void take(int letter) {
        if (isInString) {
            isInString = isEscaped || letter != '"';
            isEscaped = !isEscaped && letter == '\\';
        } else if (letter == '"') {
            isInString = true;
        } else if (letter == '{' || letter == '[') {
            depth++;
        } else if (letter == '}' || letter == ']') {
            depth--;
        }
    }
}
