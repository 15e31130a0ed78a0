package io.ottla.broker.cli;

import io.ottla.broker.text.ShellWord;
import io.ottla.storage.json.JsonObject;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Model.OptionSpec;

/** Prints what a command has to say. With {@code --json}, standard output has only the result, as one object. */
final class Output {
    static final String JSON = "--json";

    private final PrintStream out;
    private final PrintStream err;
    private Optional<OptionSpec> option = Optional.empty();

    Output(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    /** Returns the option for a command that calls {@link #json}. */
    OptionSpec jsonOption() {
        option = Optional.of(OptionSpec.builder(JSON)
                .description("Prints the result as a JSON object.")
                .build());
        return option.get();
    }

    boolean isJson() {
        return option.filter(given -> Boolean.TRUE.equals(given.getValue())).isPresent();
    }

    /** Prints a line on the progress. With {@code --json}, it goes to standard error. */
    void say(String line) {
        (isJson() ? err : out).println(printable(line));
    }

    /** Prints the result for people, unless the user wants JSON. */
    void text(List<String> lines) {
        if (!isJson()) {
            lines.forEach(this::say);
        }
    }

    /** Prints the result for programs, if the user wants JSON. */
    void json(Supplier<JsonObject> result) {
        if (isJson()) {
            out.println(result.get());
        }
    }

    /** Keeps names from controlling the terminal. */
    static String printable(String line) {
        return ShellWord.UNPRINTABLE.matcher(line).replaceAll("?");
    }
}
