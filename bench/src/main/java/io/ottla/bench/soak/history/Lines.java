package io.ottla.bench.soak.history;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of an event: its time, its name and its components, with tabs between them. Lists have commas. */
final class Lines {
    private static final String TAB = "\t";
    private static final Pattern BREAKS = Pattern.compile("[\t\r\n]");
    private static final Map<String, Shape> SHAPES =
            kinds(Event.class).collect(Collectors.toMap(Class::getSimpleName, Shape::of));

    private record Shape(List<RecordComponent> components, Constructor<?> constructor) {
        static Shape of(Class<?> kind) {
            return new Shape(List.of(kind.getRecordComponents()), kind.getConstructors()[0]);
        }
    }

    private Lines() {}

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Stream.of(type.getPermittedSubclasses()).flatMap(Lines::kinds);
    }

    static String format(long timeMs, Event event) {
        String name = event.getClass().getSimpleName();
        StringBuilder line = new StringBuilder().append(timeMs).append(TAB).append(name);
        try {
            for (RecordComponent component : SHAPES.get(name).components()) {
                line.append(TAB).append(text(component.getAccessor().invoke(event)));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot write " + event, e);
        }
        return line.toString();
    }

    private static String text(Object value) {
        return value instanceof List<?> numbers
                ? numbers.stream().map(Object::toString).collect(Collectors.joining(","))
                : BREAKS.matcher(value.toString()).replaceAll(" ");
    }

    static Entry parse(long number, String line) {
        String[] fields = line.split(TAB, -1);
        Shape shape = fields.length < 2 ? null : SHAPES.get(fields[1]);
        if (shape == null || fields.length != shape.components().size() + 2) {
            throw new IllegalArgumentException("line " + number + " of the history is no event");
        }
        try {
            Object[] values = new Object[fields.length - 2];
            for (int i = 0; i < values.length; i++) {
                values[i] = value(shape.components().get(i).getType(), fields[i + 2]);
            }
            return new Entry(number, Long.parseLong(fields[0]), (Event)
                    shape.constructor().newInstance(values));
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new IllegalArgumentException("line " + number + " of the history has a wrong value", e);
        }
    }

    private static Object value(Class<?> type, String text) {
        if (type == long.class) {
            return Long.valueOf(text);
        } else if (type == boolean.class) {
            return Boolean.valueOf(text);
        } else if (type == Gauge.class) {
            return Gauge.valueOf(text);
        } else if (type == List.class) {
            return text.isEmpty()
                    ? List.of()
                    : Stream.of(text.split(",", -1)).map(Long::valueOf).toList();
        }
        // Millions of events have the same few names.
        return text.intern();
    }
}
