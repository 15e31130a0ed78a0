package io.ottla.registry.rest;

import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The decoded path and query of a request.
 *
 * @param context from the prefix {@code /contexts/NAME}, which the segments leave out
 */
record Address(Optional<String> context, List<String> segments, Map<String, List<String>> parameters) {

    static Address of(Request request) {
        // In a path, a plus is a plus.
        List<String> segments = Stream.of(request.rawPath().split("/"))
                .filter(segment -> !segment.isEmpty())
                .map(segment -> decode(segment.replace("+", "%2B")))
                .toList();
        Map<String, List<String>> parameters = new HashMap<>();
        for (String pair : request.rawQuery().split("&", -1)) {
            String[] parts = pair.split("=", 2);
            parameters
                    .computeIfAbsent(decode(parts[0]), name -> new ArrayList<>())
                    .add(parts.length > 1 ? decode(parts[1]) : "");
        }
        if (segments.size() > 2 && segments.getFirst().equals("contexts")) {
            String name = segments.get(1).replaceAll("^:|:$", "");
            if (name.contains(":")) {
                throw new Refusal(Reason.INVALID_SUBJECT, "Invalid context: it has a colon.");
            }
            return new Address(
                    Optional.of(name.startsWith(".") ? name : "." + name),
                    segments.subList(2, segments.size()),
                    parameters);
        }
        return new Address(Optional.empty(), segments, parameters);
    }

    private static String decode(String raw) {
        try {
            return URLDecoder.decode(raw, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException invalid) {
            throw new Refusal(Reason.BAD_REQUEST, "The address has a percent sign without two hexadecimal digits.");
        }
    }

    SubjectName subject(String text) {
        return SubjectName.parse(text, context.orElse(SubjectName.DEFAULT_CONTEXT));
    }

    /** Empty also for a parameter without a value. */
    Optional<String> parameter(String name) {
        return all(name).stream().findFirst().filter(value -> !value.isEmpty());
    }

    List<String> all(String name) {
        return parameters.getOrDefault(name, List.of());
    }

    boolean flag(String name) {
        return parameter(name).filter("true"::equalsIgnoreCase).isPresent();
    }

    /** The part of a list that {@code offset} and {@code limit} ask for. */
    <T> List<T> page(Stream<T> all) {
        long limit = number("limit", -1);
        return all.skip(Math.max(0, number("offset", 0)))
                .limit(limit < 0 ? Long.MAX_VALUE : limit)
                .toList();
    }

    private long number(String name, long absent) {
        try {
            return parameter(name).map(Long::parseLong).orElse(absent);
        } catch (NumberFormatException invalid) {
            throw new Refusal(Reason.BAD_REQUEST, "The parameter " + name + " must be a whole number.");
        }
    }

    /** The versions that {@code deleted} and {@code deletedOnly} ask for. */
    boolean shows(Version version) {
        return flag("deletedOnly") ? version.isDeleted() : version.isLive() || flag("deleted");
    }

    /** Tells if a subject begins with {@code subjectPrefix}. Without one, and after {@code :*:}, any context will do. */
    boolean selects(SubjectName subject) {
        String prefix = parameter("subjectPrefix").orElse(context.isPresent() ? "" : ":*:");
        if (prefix.startsWith(":*:")) {
            return subject.name().startsWith(prefix.substring(":*:".length()));
        }
        SubjectName start = subject(prefix);
        return subject.context().equals(start.context()) && subject.name().startsWith(start.name());
    }
}
