package io.ottla.broker.cli;

import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.terminal.Highlight;
import io.ottla.broker.text.terminal.ProgressBar;
import io.ottla.broker.text.terminal.SafeText;
import io.ottla.broker.text.terminal.Table;
import io.ottla.broker.text.terminal.Terminal;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Prints what a command has to say. With {@code --json}, standard output has only the result, as one object. */
final class Output {
    static final String JSON = "--json";
    static final Option<Boolean> JSON_OPTION = Option.flag(JSON, "Prints the result as a JSON object.");

    private final PrintStream out;
    private final PrintStream err;
    private boolean isJson;
    private Optional<ProgressBar> bar = Optional.empty();

    Output(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    void useJson(boolean isWanted) {
        isJson = isWanted;
    }

    boolean isJson() {
        return isJson;
    }

    /** Prints a line on the progress. With {@code --json}, it goes to standard error. */
    void say(String line) {
        print(printable(line));
    }

    private void print(String safeLine) {
        clearBar();
        stream().println(safeLine);
    }

    private PrintStream stream() {
        return isJson() ? err : out;
    }

    private Terminal terminal() {
        return isJson() ? Terminal.ofStandardError() : Terminal.ofStandardOutput();
    }

    /** Returns a bar if the lines on the progress go to a terminal. All other output erases the bar first. */
    Optional<ProgressBar> progressBar() {
        if (bar.isEmpty() && terminal().isPresent()) {
            bar = Optional.of(new ProgressBar(stream(), terminal()));
        }
        return bar;
    }

    void clearBar() {
        bar.ifPresent(ProgressBar::clear);
    }

    /** Prints the result for people, unless the user wants JSON. */
    void text(List<String> lines) {
        text(lines, List.of());
    }

    /** Like {@link #text(List)}, and with colours on a terminal. */
    void text(List<String> lines, List<Highlight> highlights) {
        if (!isJson()) {
            lines.forEach(line -> print(Highlight.apply(highlights, line, terminal())));
        }
    }

    void table(Table table) {
        if (!isJson()) {
            table.lines(terminal()).forEach(this::print);
        }
    }

    /** Prints the result for programs, if the user wants JSON. */
    void json(Supplier<JsonObject> result) {
        if (isJson()) {
            clearBar();
            out.println(result.get());
        }
    }

    /** Keeps names from controlling the terminal. */
    static String printable(String line) {
        return SafeText.line(line);
    }
}
