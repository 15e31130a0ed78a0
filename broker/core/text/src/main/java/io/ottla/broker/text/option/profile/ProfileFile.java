package io.ottla.broker.text.option.profile;

import io.ottla.broker.text.Typos;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.broker.text.option.profile.ProfileParser.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
 */
public final class ProfileFile {
    static final String USE = "use";
    static final String SERVER = "bootstrap-server";
    static final String CONFIG = "command-config";

    /** Stands for a profile's name in the lines above the first heading. */
    static final String TOP = "";

    private final List<String> lines;
    private final List<Entry> entries;

    private ProfileFile(List<String> lines) {
        this.lines = lines;
        this.entries = new ProfileParser().parse(lines);
    }

    /** @throws WrongUseException if a line is wrong; the message begins with the line's number */
    public static ProfileFile parse(String text) {
        return new ProfileFile(text.lines().toList());
    }

    public List<String> names() {
        return profiles().stream().map(Profile::name).toList();
    }

    public Optional<Profile> find(String name) {
        return profiles().stream()
                .filter(profile -> profile.name().equals(name))
                .findFirst();
    }

    /** @throws WrongUseException if there is no such profile */
    public Profile get(String name) {
        if (!Profile.isName(name)) {
            throw new WrongUseException("the name of a profile is wrong: " + Profile.NAME_RULE);
        }
        return find(name)
                .orElseThrow(() -> new WrongUseException("there is no profile '" + name + "'"
                        + Typos.suggestion(name, names().stream()) + "; see 'ottla profile list'"));
    }

    public List<Profile> profiles() {
        return entries.stream()
                .filter(Entry::isHeading)
                .map(Entry::profile)
                .map(name -> new Profile(name, value(name, SERVER).orElseThrow(), value(name, CONFIG)))
                .toList();
    }

    /** The name that {@code ottla profile use} has stored. */
    public Optional<String> used() {
        return value(TOP, USE);
    }

    private Optional<String> value(String profile, String key) {
        return entriesOf(profile)
                .filter(entry -> entry.key().equals(key))
                .map(Entry::value)
                .reduce((earlier, later) -> later)
                .filter(value -> !value.isEmpty());
    }

    private Stream<Entry> entriesOf(String... profiles) {
        return entries.stream().filter(entry -> List.of(profiles).contains(entry.profile()));
    }

    /** Adds a profile, or replaces all settings of the one with its name. */
    public String with(Profile profile) {
        List<String> own = new ArrayList<>(List.of("[" + profile.name() + "]"));
        own.add(SERVER + " = " + profile.bootstrapServer());
        profile.commandConfig().ifPresent(path -> own.add(CONFIG + " = " + path));
        List<Entry> former = entriesOf(profile.name()).toList();
        if (former.isEmpty() && !lines.isEmpty() && !lines.getLast().isBlank()) {
            own.addFirst("");
        }
        return replaced(former, own, lines.size());
    }

    /** Removes a profile. If it was in use, none is in use afterwards. */
    public String without(String name) {
        Stream<Entry> removed = used().equals(Optional.of(name)) ? entriesOf(TOP, name) : entriesOf(name);
        return replaced(removed.toList(), List.of(), 0);
    }

    public String using(Optional<String> name) {
        List<String> use = name.map(chosen -> USE + " = " + chosen).stream().toList();
        return replaced(entriesOf(TOP).toList(), use, 0);
    }

    /** The added lines take the place of the first removed one, or else begin at {@code defaultIndex}. */
    private String replaced(List<Entry> removed, List<String> added, int defaultIndex) {
        List<String> changed = new ArrayList<>(lines);
        removed.reversed().forEach(entry -> changed.remove(entry.index()));
        changed.addAll(removed.isEmpty() ? defaultIndex : removed.getFirst().index(), added);
        return changed.stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
