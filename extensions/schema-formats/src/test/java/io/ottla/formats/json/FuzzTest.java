package io.ottla.formats.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format.Strictness;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import io.ottla.registry.format.TooLargeException;
import io.ottla.registry.format.UndecodableException;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Damaged schemas, patterns and records give a result or a declared exception. */
class FuzzTest {
    private static final int ROUNDS = 10;
    private static final Pattern TOKEN = Pattern.compile("\"[^\"]*\"|[\\w.-]+");
    private static final List<String> VALUES = List.of(Schemas.json(
                    "null true [] {} [[]] [null] -1 0.5 1e999999999 -1e-999999999 1e9999999999 99999999999999999999 '' '#'"
                            + " '#/' '#/properties' '#/allOf/0' '#/%' '#/~' '#a' 'a' 'a#/items' '../a' '//a?b' '\\ud800'"
                            + " {'$ref':'#'} {'$ref':'a'} {'$id':'a','$dynamicAnchor':'a'} {'$dynamicRef':'#a'} {V4} {V2019}"
                            + " 'http://json-schema.org/draft-04/schema'")
            .split(" "));
    private static final List<String> KEYWORDS = List.of(Schemas.json(
                    "'$ref' '$id' 'id' '$anchor' '$dynamicRef' '$recursiveRef' '$recursiveAnchor' '$schema' '$defs' 'default'"
                            + " 'dependencies' 'additionalItems' 'uniqueItems' 'items' 'enum' 'const' 'required' 'pattern'")
            .split(" "));
    private static final List<String> PATTERN_PARTS = List.of(
            ("a b . ^ $ | ( ) ( ) (?: (?= (?<! (?<n> (?i) [ ] [^ - * + ? {2} {0,999} { } \\ \\1 \\k<n> \\d \\S \\b \\p{L}"
                            + " \\p{ \\x{ffffff} \\ud83d \\0 \\c é 😀")
                    .split(" "));

    @Test
    @Seeded(2_000)
    void damagedSchemaAndRecordGiveOnlyDeclaredExceptions(Seeds seeds) {
        seeds.forEach(seed -> {
            Random random = new Random(seed);
            RandomJson json = new RandomJson(random);
            String text = json.schema().toString();
            ParsedSchema whole = Schemas.parse(text);
            for (int i = 0; i < ROUNDS; i++) {
                Source source =
                        new Source(damaged(text, random), List.of(new Source.Import("a", damaged(text, random))));
                Optional<ParsedSchema> schema = parsed(source, i % 2 == 0 ? Strictness.STRICT : Strictness.LENIENT);
                if (schema.isPresent()) {
                    assertPrintsStably(schema.get(), source);
                    assertThat(Schemas.problems(
                                    schema.get(),
                                    parsed(source, Strictness.LENIENT).orElseThrow()))
                            .isEmpty();
                    Stream.of(Direction.values())
                            .forEach(way -> schema.get().compareWith(whole, way, Effort.ofRequest()));
                }
                read(schema.orElse(whole), damaged(json.value(3).toString(), random));
            }
        });
    }

    @Test
    @Seeded(2_000)
    void randomPatternIsRefusedOrMeansTheSameOnBothEngines(Seeds seeds) {
        seeds.forEach(seed -> {
            Random random = new Random(seed);
            for (int i = 0; i < ROUNDS; i++) {
                String pattern = Stream.generate(
                                () -> pick(PATTERN_PARTS, random).replace("\\", "\\\\"))
                        .limit(random.nextInt(1, 7))
                        .collect(Collectors.joining());
                Optional<ParsedSchema> plain =
                        parsed(Source.of("{\"pattern\":\"" + pattern + "\"}"), Strictness.STRICT);
                if (plain.isPresent()) {
                    ParsedSchema backtracking = Schemas.parse("{'pattern':'(?=)" + pattern + "'}");
                    for (String text : List.of("''", "'a'", "'aab'", "'1 b\\n'", "'-}'")) {
                        assertThat(Schemas.fault(plain.get(), text).isEmpty())
                                .as("%s on %s", pattern, text)
                                .isEqualTo(Schemas.fault(backtracking, text).isEmpty());
                    }
                }
            }
        });
    }

    private static void assertPrintsStably(ParsedSchema schema, Source source) {
        assertThat(parsed(new Source(schema.text(), source.imports()), Strictness.LENIENT)
                        .map(ParsedSchema::text))
                .contains(schema.text());
        assertThat(parsed(new Source(schema.normalizedText(), source.imports()), Strictness.LENIENT)
                        .map(ParsedSchema::text))
                .contains(schema.normalizedText());
    }

    private static Optional<ParsedSchema> parsed(Source source, Strictness strictness) {
        try {
            return Optional.of(new JsonFormat().parse(source, strictness, Footprint.unlimited()));
        } catch (InvalidSchemaException | TooLargeException refused) {
            return Optional.empty();
        }
    }

    private static void read(ParsedSchema schema, String value) {
        Optional<String> fault = Schemas.fault(schema, value);
        try {
            String line = schema.toJson(Schemas.record(value));
            assertThat(line).doesNotContain("\n");
            assertThat(Schemas.fault(schema, line).isEmpty()).isEqualTo(fault.isEmpty());
        } catch (UndecodableException refused) {
            assertThat(fault).isPresent();
        }
    }

    /** Mostly replaces names and values, so that the text stays JSON, and at times a single character. */
    private static String damaged(String text, Random random) {
        String swapped = TOKEN.matcher(text).replaceAll(token -> {
            List<String> others = text.startsWith(":", token.end()) ? KEYWORDS : VALUES;
            return Matcher.quoteReplacement(random.nextInt(12) == 0 ? pick(others, random) : token.group());
        });
        int at = random.nextInt(swapped.length());
        return random.nextInt(8) == 0
                ? swapped.substring(0, at) + (char) random.nextInt(128) + swapped.substring(at + 1)
                : swapped;
    }

    private static String pick(List<String> options, Random random) {
        return options.get(random.nextInt(options.size()));
    }
}
