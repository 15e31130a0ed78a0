import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ottla.broker.Ottla;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LogbackTest {
    @Test
    void theBrokerLogsThroughAnOldSlf4j() throws Exception {
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        root.detachAndStopAllAppenders();
        root.addAppender(lines);

        try (Ottla broker = Ottla.start()) {
            Greetings.pass(broker.bootstrapServers(), "hello");
        }

        assertTrue(lines.list.stream().anyMatch(line -> line.getLoggerName().startsWith("io.ottla.")));
    }
}
