package io.ottla.broker.text.option.profile;

import io.ottla.broker.text.option.WrongUseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Turns the lines of a {@link ProfileFile} into its headings and settings. A parser serves one file. */
final class ProfileParser {
    private static final Pattern COMMENT = Pattern.compile("(^|[ \t])#.*", Pattern.DOTALL);
    private static final Pattern CONTROL_CODE = Pattern.compile("[\\p{Cntrl}&&[^\t]]");
    private static final Pattern SEPARATOR = Pattern.compile("[=:]");
    private static final Pattern QUOTED = Pattern.compile("\".*\"|'.*'");
    private static final char NO_BREAK_SPACE = 0xA0;

    private static final String EXPECTED =
            "expected use = NAME at the top, or [NAME] with bootstrap-server = HOST:PORT and command-config = FILE";

    private final List<Entry> entries = new ArrayList<>();
    private String profile = ProfileFile.TOP;

    /**
     * A line with a heading or a setting.
     *
     * @param index the line's place in the file, from 0
     * @param profile empty above the first heading
     * @param key empty for a heading
     */
    record Entry(int index, String profile, String key, String value) {
        boolean isHeading() {
            return key.isEmpty();
        }
    }

    /** @throws WrongUseException if a line is wrong; the message begins with the line's number */
    List<Entry> parse(List<String> lines) {
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index).replace(NO_BREAK_SPACE, ' ');
            take(index, COMMENT.matcher(line).replaceFirst("").strip());
        }
        for (Entry entry : entries) {
            require(
                    !entry.isHeading() || has(entry.profile(), ProfileFile.SERVER),
                    entry.index(),
                    "the profile " + entry.profile() + " has no " + ProfileFile.SERVER);
        }
        return entries;
    }

    private void take(int index, String line) {
        require(!CONTROL_CODE.matcher(line).find(), index, EXPECTED);
        if (line.startsWith("[") && line.endsWith("]")) {
            takeHeading(index, withoutEnds(line).strip());
        } else if (!line.isEmpty()) {
            String[] parts = SEPARATOR.split(line, 2);
            require(parts.length == 2, index, EXPECTED);
            takeSetting(index, parts[0].strip().toLowerCase(Locale.ROOT), parts[1].strip());
        }
    }

    private void takeHeading(int index, String name) {
        require(Profile.isName(name), index, Profile.NAME_RULE);
        require(!has(name, ""), index, "the profile " + name + " is there twice");
        profile = name;
        entries.add(new Entry(index, name, "", ""));
    }

    private void takeSetting(int index, String key, String written) {
        String value = QUOTED.matcher(written).matches() ? withoutEnds(written) : written;
        if (profile.equals(ProfileFile.TOP)) {
            require(key.equals(ProfileFile.USE), index, EXPECTED);
            require(value.isEmpty() || Profile.isName(value), index, Profile.NAME_RULE);
        } else if (key.equals(ProfileFile.SERVER)) {
            value = value.replaceAll("[ \t]", "");
            require(value.matches("[^-].*:\\d+"), index, "an address has the form HOST:PORT");
        } else {
            require(key.equals(ProfileFile.CONFIG), index, EXPECTED);
        }
        entries.add(new Entry(index, profile, key, value));
    }

    private boolean has(String name, String key) {
        return entries.stream()
                .anyMatch(entry -> entry.profile().equals(name) && entry.key().equals(key));
    }

    private static String withoutEnds(String text) {
        return text.substring(1, text.length() - 1);
    }

    private static void require(boolean isMet, int index, String problem) {
        if (!isMet) {
            throw new WrongUseException("line " + (index + 1) + ": " + problem);
        }
    }
}
