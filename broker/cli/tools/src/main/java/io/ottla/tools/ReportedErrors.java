package io.ottla.tools;

import java.io.PrintStream;

/** The standard output of kafka-consumer-groups, which prints a failure there and then exits with 0. */
final class ReportedErrors extends PrintStream {
    private volatile boolean hasError;

    ReportedErrors(PrintStream out) {
        super(out, true, out.charset());
    }

    boolean hasError() {
        return hasError;
    }

    @Override
    public void println(String text) {
        if (String.valueOf(text).startsWith("\nError: ")) {
            hasError = true;
        }
        super.println(text);
    }
}
