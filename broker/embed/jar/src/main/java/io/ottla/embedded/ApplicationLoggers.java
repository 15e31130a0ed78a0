package io.ottla.embedded;

import java.lang.reflect.Method;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.helpers.AbstractLogger;

/**
 * Calls the application's SLF4J, of version 1.7 or 2. It uses reflection, since the build turns each direct reference
 * into one to the broker's own copy. Safe from any thread.
 */
final class ApplicationLoggers implements ILoggerFactory, Supplier<Object> {
    private static final String RELOCATED = "io.ottla.shaded.";

    private final Method getFactory;
    private final Method getLogger;
    private final Method logWithCaller;
    private final Map<Level, Method> isEnabled = new EnumMap<>(Level.class);
    private final Map<Level, Method> log = new EnumMap<>(Level.class);

    private ApplicationLoggers() throws ReflectiveOperationException {
        getFactory = type("LoggerFactory").getMethod("getILoggerFactory");
        getLogger = type("LoggerFactory").getMethod("getLogger", String.class);
        logWithCaller = type("spi.LocationAwareLogger")
                .getMethod(
                        "log", type("Marker"), String.class, int.class, String.class, Object[].class, Throwable.class);
        for (Level level : Level.values()) {
            String name = level.name().toLowerCase(Locale.ROOT);
            isEnabled.put(
                    level, type("Logger").getMethod("is" + level.name().charAt(0) + name.substring(1) + "Enabled"));
            log.put(level, type("Logger").getMethod(name, String.class, Throwable.class));
        }
    }

    static Optional<ILoggerFactory> find() {
        try {
            return Optional.of(new ApplicationLoggers());
        } catch (ReflectiveOperationException missing) {
            return Optional.empty();
        }
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName(original(Logger.class.getPackageName()) + "." + name);
    }

    private static String original(String name) {
        return name.replace(RELOCATED, "");
    }

    /** A library logs under its usual name, so that the level of {@code io.ottla} applies only to the broker. */
    @Override
    public Logger getLogger(String name) {
        return new ForwardingLogger(name, this, call(getLogger, null, original(name)));
    }

    /** Returns the application's factory, through which clients can change the levels. */
    @Override
    public Object get() {
        return call(getFactory, null);
    }

    boolean isEnabled(Object logger, Level level) {
        return (Boolean) call(isEnabled.get(level), logger);
    }

    void log(Object logger, Level level, String message, Throwable cause) {
        if (logWithCaller.getDeclaringClass().isInstance(logger)) {
            call(logWithCaller, logger, null, AbstractLogger.class.getName(), level.toInt(), message, null, cause);
        } else {
            call(log.get(level), logger, message, cause);
        }
    }

    private static Object call(Method method, Object target, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException("the application's logging has failed", failed);
        }
    }
}
