package io.ottla.broker.provision.format;

import io.ottla.broker.text.LogText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * Turns YAML or JSON into trees of {@link Field}. It takes only the parser's events from the library, so that no text
 * chooses a class, and both the depth and the expansion of aliases have a limit.
 */
final class Documents {
    private static final int DEPTH_MAX = 100;

    /** An alias counts as all the values that it stands for. */
    private static final int VALUES_MAX = 1_000_000;

    private static final String MERGE_KEY = "<<";
    private static final String STANDARD_TAGS = "tag:yaml.org,2002:";
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    /** The character that DOS programs put at the end of a text. */
    private static final Pattern END_OF_FILE = Pattern.compile("\\x1A+\\z");

    /** The end of the parser's message that quotes the text, which may be a password. */
    private static final Pattern QUOTATION = Pattern.compile("(?s)(?:,? but found|(?<=escape character|tag handle)).*");

    private record Anchored(Field.Value value, int values) {}

    private final String file;
    private final Parser events;
    private final Map<Anchor, Anchored> anchors = new HashMap<>();
    private int values;

    private Documents(String file, String text) {
        // The caller has limited the size.
        LoadSettings settings =
                LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();
        this.file = file;
        this.events = new ParserImpl(settings, new StreamReader(settings, text));
    }

    /** Returns the documents that are not empty. */
    static List<Field> of(String file, String text) {
        String plain = END_OF_FILE.matcher(text.replaceAll("\\r+\\n|\\r", "\n")).replaceAll("");
        checkCharacters(file, plain);
        try {
            return new Documents(file, plain).all();
        } catch (MarkedYamlEngineException e) {
            String problem = QUOTATION.matcher(e.getProblem()).replaceFirst("");
            if (plain.indexOf('\u00a0') >= 0) {
                problem += " (the file has no-break spaces, which YAML takes for letters)";
            }
            int line = lineOf(e.getProblemMark());
            int begin = e.getContextMark().isPresent() ? lineOf(e.getContextMark()) : line;
            throw new WrongDeclarationException(
                    Field.place(file, line),
                    "this is not YAML: " + LogText.printable(problem)
                            + (begin == line ? "" : ", in the part from line " + begin));
        } catch (YamlEngineException | IllegalArgumentException e) {
            throw new WrongDeclarationException(file, "this is not YAML 1.1 or 1.2");
        }
    }

    /** The parser's own check names no line. */
    private static void checkCharacters(String file, String text) {
        List<String> lines = text.lines().toList();
        for (int index = 0; index < lines.size(); index++) {
            if (!StreamReader.isPrintable(lines.get(index))) {
                throw new WrongDeclarationException(Field.place(file, index + 1), "YAML allows no control characters");
            }
        }
    }

    private static int lineOf(Optional<Mark> mark) {
        return mark.map(Mark::getLine).orElse(0) + 1;
    }

    private List<Field> all() {
        List<Field> documents = new ArrayList<>();
        while (events.hasNext()) {
            if (events.next().getEventId() == Event.ID.DocumentStart) {
                anchors.clear();
                documents.add(next("a resource", 0));
            }
        }
        return documents.stream().filter(Field::hasValue).toList();
    }

    private Field next(String key, int depth) {
        NodeEvent event = (NodeEvent) events.next();
        if (depth > DEPTH_MAX || values > VALUES_MAX) {
            throw wrong(event, depth > DEPTH_MAX ? "the values are nested too deeply" : "the file has too many values");
        }
        Field.Value value = event instanceof AliasEvent alias ? aliased(alias) : written(event, key, depth);
        return new Field(file, lineOf(event.getStartMark()), key, value);
    }

    private Field.Value aliased(AliasEvent alias) {
        Anchored anchored = anchors.get(alias.getAlias());
        if (anchored == null) {
            throw wrong(alias, "this alias has no anchor; put a value that begins with * in quotes");
        }
        values += anchored.values();
        return anchored.value();
    }

    private Field.Value written(NodeEvent event, String key, int depth) {
        int before = values++;
        Field.Value value;
        if (event instanceof ScalarEvent scalar) {
            value = scalar(scalar);
        } else {
            value = event.getEventId() == Event.ID.SequenceStart ? items(key, depth + 1) : entries(depth + 1);
            events.next();
        }
        event.getAnchor().ifPresent(anchor -> anchors.put(anchor, new Anchored(value, values - before)));
        return value;
    }

    private Field.Value scalar(ScalarEvent scalar) {
        if (!scalar.getTag().orElse(STANDARD_TAGS).startsWith(STANDARD_TAGS)) {
            throw wrong(scalar, "tags are not supported; put a value that begins with ! in quotes");
        }
        return scalar.isPlain() && NULLS.contains(scalar.getValue())
                ? new Field.Nothing()
                : new Field.Text(scalar.getValue(), !scalar.isPlain());
    }

    private Field.Value items(String key, int depth) {
        String itemKey = "an item of " + key;
        List<Field> items = new ArrayList<>();
        while (!events.checkEvent(Event.ID.SequenceEnd)) {
            items.add(next(itemKey, depth));
        }
        return new Field.Items(items);
    }

    private Field.Value entries(int depth) {
        Map<String, Field> entries = new LinkedHashMap<>();
        while (!events.checkEvent(Event.ID.MappingEnd)) {
            Field key = next("a key", depth);
            Field.Value value = next(key.text(), depth).value();
            Field first = entries.put(key.text(), new Field(file, key.line(), key.text(), value));
            if (first != null) {
                throw key.wrong(key.text() + " is already set in line " + first.line()
                        + (depth == 1 ? "; put a line with --- between two resources" : ""));
            }
        }
        Field merged = entries.remove(MERGE_KEY);
        if (merged != null) {
            List<Field> sources = merged.value() instanceof Field.Items ? merged.items() : List.of(merged);
            sources.forEach(source -> source.entries().forEach(entries::putIfAbsent));
        }
        return new Field.Entries(entries);
    }

    private WrongDeclarationException wrong(Event event, String reason) {
        return new WrongDeclarationException(Field.place(file, lineOf(event.getStartMark())), reason);
    }
}
