package io.ottla.broker.mirror.transfer.stock;

import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.ShellWord;
import io.ottla.broker.text.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words gaps for people. Pure.
 *
 * @param whereAll a sentence on where to find the gaps that are not shown, or none
 */
public record GapLines(String whereAll) {
    public static final GapLines OF_MIRROR = new GapLines(" 'ottla mirror status --json' lists them.");
    public static final GapLines OF_BACKUP = new GapLines(" 'ottla backup list --json' lists them.");
    static final GapLines OF_RESTORE = new GapLines("");

    /** Of the remarks, and of the gaps of each kind, no more are shown. */
    private static final int SHOWN_MAX = 20;

    /** @param state a sentence on what the refusal leaves behind */
    public static LastingException refusal(List<Gap> gaps, String state) {
        return new LastingException("applications may need what is missing: "
                + gaps.getFirst().sentence()
                + (gaps.size() > 1 ? " (the first of " + Words.some(gaps.size(), "gap") + ")" : "") + ". " + state
                + " Follow the advice above, and repeat the command. Or go on without it, by adding: --accept "
                + ShellWord.of(acceptance(gaps)));
    }

    /** The accepted gaps, and then the others with their advice. */
    public List<String> all(List<Gap> gaps, Set<String> accepted) {
        Map<Boolean, List<Gap>> parts = gaps.stream().collect(Collectors.partitioningBy(gap -> gap.isAmong(accepted)));
        return Stream.concat(
                        givenUp("Accepted", parts.get(true)).stream(), missing("Missing", parts.get(false)).stream())
                .toList();
    }

    public List<String> notes(List<String> remarks) {
        return first(remarks, "Note", remark -> remark + ".");
    }

    /** Each gap with its name, and after those with the same advice, that advice. */
    public List<String> missing(String label, List<Gap> gaps) {
        List<String> lines = new ArrayList<>();
        groupedBy(gaps, Gap::advice).forEach((advice, alike) -> {
            lines.addAll(first(alike, label, GapLines::describe));
            if (!advice.isEmpty()) {
                lines.add("  " + advice);
            }
        });
        return lines;
    }

    /** Each gap with its name, where no advice is of use any more. */
    public List<String> givenUp(String label, List<Gap> gaps) {
        return groupedBy(gaps, Gap::kind).values().stream()
                .flatMap(alike -> first(alike, label, GapLines::describe).stream())
                .toList();
    }

    /** The value of {@code --accept} for these gaps. A kind stands for more names than are shown. */
    public static String acceptance(List<Gap> gaps) {
        return groupedBy(gaps, Gap::kind).entrySet().stream()
                .flatMap(kind -> {
                    List<String> names =
                            kind.getValue().stream().map(Gap::name).distinct().toList();
                    return names.size() > SHOWN_MAX ? Stream.of(kind.getKey()) : names.stream();
                })
                .collect(Collectors.joining(","));
    }

    private static String describe(Gap gap) {
        return gap.sentence() + " [" + gap.name() + "]";
    }

    private static Map<String, List<Gap>> groupedBy(List<Gap> gaps, Function<Gap, String> key) {
        return gaps.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    private <T> List<String> first(List<T> all, String label, Function<T, String> words) {
        List<String> lines = new ArrayList<>();
        all.stream().limit(SHOWN_MAX).forEach(each -> lines.add(label + ": " + words.apply(each)));
        if (all.size() > SHOWN_MAX) {
            lines.add(label + ": " + (all.size() - SHOWN_MAX) + " more like these." + whereAll);
        }
        return lines;
    }
}
