package io.ottla.architecture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Links in Markdown, and mentions of the manual in all other files, lead to pages, headings and tests that exist. */
class ManualLinksTest {
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`\n]*`");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?![a-z]+:)([^)#]*)(?:#([^)]*))?\\)");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]+)\"");

    /** A page with an optional anchor, perhaps after headings: {@code "One" and "Two" in PAGE}. */
    private static final Pattern MENTION =
            Pattern.compile("(?:((?:\"[^\"]+\"(?:,| and| or)? )+)in )?(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");

    /** The name of a guarantee on its page, such as {@code (`fencing`)}, and the annotation of its tests. */
    private static final Pattern GUARANTEE = Pattern.compile("\\(`([a-z-]+)`\\)");

    private static final Pattern MARK = Pattern.compile("(?m)^ *@Guarantee\\([^)]*\\)");

    private static final Pattern OWN_KEY_AT_CREATION = Pattern.compile("topics\\b.*--config[ ='\"]+ottla\\.[\\w.]+=");

    // A sentence may go on in the next line of a Java string, a comment or YAML.
    private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+ \"");
    private static final Pattern LINE_BREAK = Pattern.compile("\\s*\n\\s*(?:(?:\\*|//|#) )?");

    private static final Path PROJECT = Checkout.root();

    private static final List<Path> FILES = new ArrayList<>();
    private static final Map<Path, List<String>> HEADINGS = new HashMap<>();

    @BeforeAll
    static void findFiles() throws IOException {
        List<String> ignored = Files.readAllLines(PROJECT.resolve(".gitignore"));
        collect(PROJECT, ignored);
        for (Path file : FILES) {
            if (isMarkdown(file)) {
                HEADINGS.put(
                        file,
                        HEADING.matcher(prose(file))
                                .results()
                                .map(heading -> heading.group(1))
                                .toList());
            }
        }
    }

    @Test
    void relativeLinksResolve() throws IOException {
        List<String> broken = new ArrayList<>();
        int links = 0;
        for (Path page : HEADINGS.keySet()) {
            String text = CODE_SPAN.matcher(prose(page)).replaceAll("");
            for (MatchResult link : RELATIVE_LINK.matcher(text).results().toList()) {
                links++;
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                if (!exists(target.normalize(), link.group(2))) {
                    broken.add(PROJECT.relativize(page) + ": " + link.group().substring(1));
                }
            }
        }
        assertThat(links).isPositive();
        assertThat(broken.stream().sorted()).isEmpty();
    }

    @Test
    void mentionedPagesAndHeadingsExist() throws IOException {
        List<String> broken = new ArrayList<>();
        int headings = 0;
        for (Path file : FILES) {
            for (MatchResult mention : mentions(file)) {
                Path page = PROJECT.resolve(mention.group(2));
                List<String> quoted = QUOTED.matcher(mention.group(1) == null ? "" : mention.group(1))
                        .results()
                        .map(heading -> heading.group(1))
                        .toList();
                headings += quoted.size();
                if (!exists(page, mention.group(3)) || !HEADINGS.get(page).containsAll(quoted)) {
                    broken.add(PROJECT.relativize(file) + ": " + mention.group());
                }
            }
        }
        assertThat(headings).isPositive();
        assertThat(broken).isEmpty();
    }

    @Test
    void eachGuaranteeNamesTestsThatExist() throws IOException {
        Set<String> marked = new HashSet<>();
        for (Path file : FILES) {
            if (file.toString().endsWith("Test.java")) {
                MARK.matcher(Files.readString(file))
                        .results()
                        .forEach(mark -> marked.addAll(firstGroups(QUOTED, mark.group())));
            }
        }
        assertThat(firstGroups(GUARANTEE, guarantees())).isNotEmpty().containsExactlyInAnyOrderElementsOf(marked);
    }

    /** Each item of a list is a guarantee, unless a colon introduces the list, as in "These are the limits:". */
    @Test
    void eachGuaranteeHasAName() throws IOException {
        String page = guarantees();
        String afterLimits = page.substring(page.indexOf("\n## ", page.indexOf("\n## Known limits") + 1));
        Stream<String> items =
                afterLimits.replaceAll(":\n(\n- .*)+", "").lines().filter(line -> line.startsWith("- "));
        assertThat(items).isNotEmpty().allMatch(GUARANTEE.asPredicate());
    }

    /** Kafka's tool refuses these keys before it asks the broker. */
    @Test
    void noPageGivesOttlasKeysToTheToolForTopics() throws IOException {
        for (Path page : HEADINGS.keySet()) {
            assertThat(Files.readString(page).replace("\\\n", " ").lines())
                    .as("%s", page)
                    .noneMatch(OWN_KEY_AT_CREATION.asPredicate());
        }
    }

    private static String guarantees() throws IOException {
        return prose(PROJECT.resolve("docs/guarantees.md"));
    }

    private static List<String> firstGroups(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    /** Collects all files, except those in the folders that Git ignores. */
    private static void collect(Path folder, List<String> ignored) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                String name = entry.getFileName() + "/";
                String path = PROJECT.relativize(entry) + "/";
                if (Files.isRegularFile(entry)) {
                    FILES.add(entry);
                } else if (Files.isDirectory(entry)
                        && !name.equals(".git/")
                        && Stream.of(name, path, "/" + path).noneMatch(ignored::contains)) {
                    collect(entry, ignored);
                }
            }
        }
    }

    private static List<MatchResult> mentions(Path file) throws IOException {
        // Every byte is valid in this encoding, so pictures and archives need no exception.
        String text = Files.readString(file, ISO_8859_1);
        if (!text.contains("docs/")) {
            return List.of();
        }
        String joined = CONCATENATION.matcher(text).replaceAll("").replace("\\\"", "\"");
        return MENTION.matcher(LINE_BREAK.matcher(joined).replaceAll(" "))
                .results()
                .toList();
    }

    private static boolean exists(Path target, String anchor) {
        return Files.exists(target) && (anchor == null || anchors(target).contains(anchor));
    }

    /** Returns the anchors of a page by GitHub's rules. A repeated heading gets a number. */
    private static Set<String> anchors(Path page) {
        Set<String> anchors = new HashSet<>();
        for (String heading : HEADINGS.getOrDefault(page, List.of())) {
            String plain = heading.replaceAll("]\\([^)]*\\)|[^\\p{L}\\p{N} _-]", "")
                    .toLowerCase(Locale.ROOT)
                    .replace(' ', '-');
            String anchor = plain;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = plain + "-" + repeat;
            }
        }
        return anchors;
    }

    private static boolean isMarkdown(Path file) {
        return file.toString().endsWith(".md");
    }

    private static String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }
}
