package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs planned promotions of {@code old}, and follows the advice of their refusals word for word. */
record Promotions(MirrorSites sites) {
    private static final Pattern SHELL_WORD = Pattern.compile("'([^']*)'|(\\S+)");

    private static String[] planned(String... options) {
        return Stream.concat(Stream.of("promote", "old", "--quiet-seconds", "0"), Stream.of(options))
                .toArray(String[]::new);
    }

    /** Returns the output. */
    String succeed(String... options) {
        String out = sites.succeed(planned(options));
        assertThat(out).contains("Clients can write here now");
        return out;
    }

    /** Expects a refusal that offers to accept exactly these gaps, and that has promoted nothing. */
    CommandRun refuse(String gaps, String... options) {
        CommandRun run = sites.run(planned(options));
        assertThat(run.exitCode()).as(run.toString()).isEqualTo(1);
        assertThat(wordsAfter("by adding: ", run.err())).containsExactly("--accept", gaps);
        assertThat(run.out()).doesNotContain("Promoted");
        return run;
    }

    /** Runs the command that a refusal has advised. */
    void follow(CommandRun refusal) {
        CommandRun run = CommandRun.of(MirrorProgram::new, addressed(wordsAfter("[Rr]un: ottla ", refusal.out())));
        assertThat(run.exitCode()).as(run.toString()).isZero();
    }

    private String[] addressed(String[] words) {
        assertThat(words).endsWith("--bootstrap-server", sites.mirror.broker.bootstrapServers());
        return words;
    }

    /** Promotes with the option that a refusal has offered. */
    String accept(CommandRun refusal) {
        return succeed(wordsAfter("by adding: ", refusal.err()));
    }

    private static String[] wordsAfter(String beginning, String text) {
        Matcher line = Pattern.compile(beginning + "(.*)").matcher(text);
        assertThat(line.find()).as("'%s' in %s", beginning, text).isTrue();
        return SHELL_WORD
                .matcher(line.group(1))
                .results()
                .map(word -> word.group(word.group(1) == null ? 2 : 1))
                .toArray(String[]::new);
    }
}
