package io.ottla.broker.cli.profile;

import io.ottla.broker.config.SettingsException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The text of the file of profiles. A change returns a new text, and keeps the user's other lines.
 *
 * <pre>
 *   use = prod                  # a comment
 *
 *   [prod]
 *   bootstrap-server = one.example:9092,two.example:9092
 *   command-config = /home/ann/prod.properties
 * </pre>
 *
 * <p>Any other line is refused: after a damaged heading, a login would belong to the address of another profile.
 * {@code bin/launcher/profiles.awk} reads the same form.
 */
public final class ProfileFile {
    private static final String USE = "use";
    private static final String SERVER = "bootstrap-server";
    private static final String CONFIG = "command-config";
    private static final String EXPECTED =
            "expected use = NAME at the top, or [NAME] with bootstrap-server = HOST:PORT and command-config = FILE";

    private static final Pattern HEADING = Pattern.compile("\\[\\s*(.*?)\\s*]");
    private static final Pattern SETTING = Pattern.compile("([^=:]*?)\\s*[=:]\\s*([\"']?)(\\P{Cntrl}*)\\2");

    private final List<String> lines;
    private final Section top = new Section(0, new HashMap<>(), new ArrayList<>());
    private final Map<String, Section> sections = new LinkedHashMap<>();

    /** @param places the indexes of the lines with its heading and its settings */
    private record Section(int start, Map<String, String> values, List<Integer> places) {}

    private ProfileFile(List<String> lines) {
        this.lines = List.copyOf(lines);
        Section section = top;
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index).replaceFirst("(^|\\s)#.*", "").strip();
            Matcher heading = HEADING.matcher(line);
            if (heading.matches()) {
                section = begin(heading.group(1), index);
            } else if (!line.isEmpty()) {
                set(section, line, index);
            }
        }
        sections.forEach((name, each) ->
                check(each.values().containsKey(SERVER), each.start(), "the profile " + name + " has no " + SERVER));
    }

    /** @throws SettingsException when a line is wrong; the message begins with its number */
    public static ProfileFile of(String text) {
        return new ProfileFile(text.lines().toList());
    }

    private Section begin(String name, int index) {
        check(Profile.isName(name), index, Profile.NAME_RULE);
        check(!sections.containsKey(name), index, "the profile " + name + " is there twice");
        sections.put(name, new Section(index, new HashMap<>(), new ArrayList<>(List.of(index))));
        return sections.get(name);
    }

    private void set(Section section, String line, int index) {
        Matcher setting = SETTING.matcher(line.replace('\t', ' '));
        check(setting.matches(), index, EXPECTED);
        String key = setting.group(1).toLowerCase(Locale.ROOT);
        String value = key.equals(SERVER) ? setting.group(3).replace(" ", "") : setting.group(3);
        check(sections.isEmpty() ? key.equals(USE) : (key.equals(SERVER) || key.equals(CONFIG)), index, EXPECTED);
        check(!key.equals(SERVER) || value.matches("[^-].*:\\d+"), index, "an address has the form HOST:PORT");
        check(!key.equals(USE) || value.isEmpty() || Profile.isName(value), index, Profile.NAME_RULE);
        section.values().put(key, value);
        section.places().add(index);
    }

    private static void check(boolean isRight, int index, String problem) {
        if (!isRight) {
            throw new SettingsException("line " + (index + 1) + ": " + problem);
        }
    }

    public List<Profile> profiles() {
        return sections.entrySet().stream()
                .map(each -> new Profile(
                        each.getKey(), each.getValue().values().get(SERVER), value(each.getValue(), CONFIG)))
                .toList();
    }

    /** The name that {@code ottla profile use} has stored. */
    public Optional<String> used() {
        return value(top, USE);
    }

    private static Optional<String> value(Section section, String key) {
        return Optional.ofNullable(section.values().get(key)).filter(value -> !value.isEmpty());
    }

    /** Adds a profile, or replaces all settings of the one with its name. */
    public ProfileFile with(Profile profile) {
        List<String> own = new ArrayList<>(List.of("[" + profile.name() + "]"));
        own.add(SERVER + " = " + profile.bootstrapServer());
        profile.commandConfig().ifPresent(path -> own.add(CONFIG + " = " + path));
        Section former = sections.get(profile.name());
        if (former != null) {
            return replaced(former.places(), former.start(), own);
        }
        if (!lines.isEmpty() && !lines.getLast().isBlank()) {
            own.addFirst("");
        }
        return replaced(List.of(), lines.size(), own);
    }

    /** Removes a profile that exists. If it was in use, none is in use afterwards. */
    public ProfileFile without(String name) {
        ProfileFile rest = replaced(sections.get(name).places(), 0, List.of());
        return used().equals(Optional.of(name)) ? rest.using(Optional.empty()) : rest;
    }

    public ProfileFile using(Optional<String> name) {
        return replaced(
                top.places(),
                top.places().isEmpty() ? 0 : top.places().getFirst(),
                name.map(chosen -> USE + " = " + chosen).stream().toList());
    }

    /** @param at an index that is not after those of the removed lines */
    private ProfileFile replaced(List<Integer> removed, int at, List<String> added) {
        List<String> changed = new ArrayList<>(lines);
        removed.reversed().forEach(index -> changed.remove(index.intValue()));
        changed.addAll(at, added);
        return new ProfileFile(changed);
    }

    public String text() {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
