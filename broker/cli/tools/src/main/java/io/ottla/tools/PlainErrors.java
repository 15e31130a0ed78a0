package io.ottla.tools;

import io.ottla.tools.command.Failures;
import java.io.PrintStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The standard error of a tool, without the stack traces of a wrong option, a wrong setting or a missing file. Each of
 * Kafka's tools prints those in its own way. The traces of other exceptions stay.
 */
final class PlainErrors extends PrintStream {
    private static final Pattern MISTAKE = Pattern.compile(
            "(?:ERROR |Caused by: )?(joptsimple\\.\\w+Exception"
                    + "|org\\.apache\\.kafka\\.common\\.config\\.ConfigException|java\\.nio\\.file\\.NoSuchFileException): (.*)");
    private static final Pattern TRACE = Pattern.compile("\tat .*|\t\\.\\.\\. \\d+ more|Caused by: .*");
    private static final Pattern FAILED_CLIENT = Pattern.compile(
            "(?:ERROR )?org\\.apache\\.kafka\\.common\\.KafkaException: Failed to (create|construct) .*");

    private static final Pattern FAILED_REQUEST = Pattern.compile("Caused by: org\\.apache\\.kafka\\.common\\.errors\\."
            + "\\w*(Authentication|Authorization|SaslState|SaslMechanism|Timeout)Exception\\b.*");

    private boolean isInTrace;
    private boolean hasFailedRequest;

    /** True until the remedy for a needless login is printed. */
    private boolean owesAdvice;

    /** @param advises true to add the remedy if the client logs in at a listener without logins */
    PlainErrors(PrintStream err, boolean advises) {
        super(err, true, err.charset());
        this.owesAdvice = advises;
    }

    /** True if a printed stack trace ends in a refusal or a timeout. kafka-consumer-groups then still exits with 0. */
    synchronized boolean hasFailedRequest() {
        return hasFailedRequest;
    }

    @Override
    public void println(Object text) {
        println(String.valueOf(text));
    }

    @Override
    public synchronized void println(String text) {
        for (String line : String.valueOf(text).split("\n", -1)) {
            if (owesAdvice && line.contains("enabled mechanisms are []")) {
                owesAdvice = false;
                super.println("ottla: " + Failures.NO_LOGINS);
            }
            hasFailedRequest |= FAILED_REQUEST.matcher(line).matches();
            Matcher mistake = MISTAKE.matcher(line);
            if (mistake.matches()) {
                isInTrace = true;
                boolean isFile = mistake.group(1).endsWith("NoSuchFileException");
                super.println("ottla: " + (isFile ? "there is no file " : "") + mistake.group(2));
            } else if (FAILED_CLIENT.matcher(line).matches()) {
                isInTrace = true;
            } else if (!isInTrace || !TRACE.matcher(line).matches()) {
                isInTrace = false;
                super.println(line);
            } else if (line.startsWith("Caused by: ")) {
                super.println(line);
            }
        }
    }
}
