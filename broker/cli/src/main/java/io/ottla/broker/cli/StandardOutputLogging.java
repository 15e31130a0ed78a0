package io.ottla.broker.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.ConsoleAppender;
import io.ottla.broker.security.audit.AuditLine;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.Reporter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Prints the program's log lines to standard output. Of the lines of libraries, it prints only warnings and errors.
 * Sets up Logback in code, because a configuration file would make each start slower.
 *
 * <p>SLF4J uses this class only after {@link #use()}, and not if {@code -Dlogback.configurationFile=...} names a file.
 */
public final class StandardOutputLogging implements SLF4JServiceProvider {
    /** The audit log, of refused requests and of changes. It has the same name as in Kafka. */
    static final String AUDIT_LOGGER = "kafka.authorizer.logger";

    static final String APPENDER = "stdout";

    /** Names a folder for {@link LogFiles}. Set by {@code bin/ottla}. */
    private static final String FOLDER_PROPERTY = "ottla.logging.dir";

    private static final List<String> LIBRARIES =
            List.of("io.netty", "org.jose4j", "org.apache.kafka", "org.apache.hc", "software.amazon");
    private static final String API_VERSION = "2.0";

    private final LoggerContext context = new LoggerContext();
    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final LogbackMDCAdapter diagnosticContext = new LogbackMDCAdapter();

    /** Must be called before the first logger is created. */
    static void use() {
        select();
        addFiles();
    }

    /** Like {@link #use}, for a process that runs a node. No thread then waits for any output. */
    static void useForNode(String[] args) {
        select();
        QueuedOutput.useForStreams(List.of(args).contains(Output.JSON));
        addFiles();
    }

    static boolean isInUse() {
        return System.getProperty("logback.configurationFile") == null;
    }

    private static void select() {
        if (isInUse()) {
            System.setProperty(LoggerFactory.PROVIDER_PROPERTY_KEY, StandardOutputLogging.class.getName());
            // Keeps SLF4J from printing the name of the provider.
            System.setProperty(Reporter.SLF4J_INTERNAL_VERBOSITY_KEY, "WARN");
        }
    }

    private static void addFiles() {
        String folder = System.getProperty(FOLDER_PROPERTY);
        if (folder != null && isInUse()) {
            LogFiles.use(Path.of(folder));
        }
    }

    /** Returns standard output. With {@code --json}, all other lines go to standard error from now on. */
    static PrintStream resultStream(String[] args) {
        PrintStream out = System.out;
        if (List.of(args).contains(Output.JSON)) {
            System.setOut(System.err);
        }
        return out;
    }

    @Override
    public void initialize() {
        context.setName("ottla");
        context.setMDCAdapter(diagnosticContext);
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(context);
        appender.setName(APPENDER);
        appender.setEncoder(LineLayout.encoder(context));
        appender.start();
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.addAppender(appender);
        // For example: OTTLA_LOG_LEVEL=DEBUG bin/ottla start
        Level own = Level.toLevel(System.getenv("OTTLA_LOG_LEVEL"), Level.INFO);
        // The root's level is for plug-ins, whose loggers may have any name. At DEBUG, they may print secrets.
        root.setLevel(own.isGreaterOrEqual(Level.WARN) ? Level.WARN : Level.INFO);
        for (String library : LIBRARIES) {
            context.getLogger(library).setLevel(Level.WARN);
        }
        // Netty makes ids for connections from a hardware address, and warns on a machine without a network.
        context.getLogger("io.netty.util.internal.MacAddressUtil").setLevel(Level.ERROR);
        context.getLogger("io.ottla").setLevel(own);
        context.getLogger(AUDIT_LOGGER).setLevel(Level.INFO);
        // Only a logger that exists can get another level.
        context.getLogger(AuditLine.LOGGER).setLevel(Level.INFO);
        context.start();
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return context;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return diagnosticContext;
    }

    @Override
    public String getRequestedApiVersion() {
        return API_VERSION;
    }
}
