package io.ottla.broker.node;

import static java.util.Comparator.comparingLong;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslClientFactory;
import javax.security.sasl.SaslException;

/**
 * Lets Kafka's clients before 3.9.1 log in, in the JVM of an embedded broker. That JVM has Java 25 for the broker's sake.
 *
 * <p>Two callback handlers of these clients find their credentials by {@code Subject.getSubject}, which always throws
 * since Java 24. This factory replaces just these handlers by one that asks {@link Subject#current}, and leaves the login
 * to the client's own mechanism. It uses reflection, since the broker does not depend on Kafka's library.
 */
final class OldClientLogins implements SaslClientFactory {
    private static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER");
    private static final String KAFKA = "org.apache.kafka.common.";
    private static final List<String> BROKEN_HANDLERS = List.of(
            KAFKA + "security.authenticator.SaslClientCallbackHandler",
            KAFKA + "security.oauthbearer.internals.OAuthBearerSaslClientCallbackHandler");

    /** The class by which clients from 3.9.1 on avoid the method. */
    private static final String MEND = KAFKA + "internals.SecurityManagerCompatibility";

    /** Does nothing unless the program has such a client. A second call changes nothing. */
    static void enable() {
        if (hasOldClient(Thread.currentThread().getContextClassLoader())
                || hasOldClient(OldClientLogins.class.getClassLoader())) {
            Security.insertProviderAt(new Registration(), 1);
        }
    }

    private static boolean hasOldClient(ClassLoader loader) {
        return loader != null && has(loader, BROKEN_HANDLERS.getFirst()) && !has(loader, MEND);
    }

    private static boolean has(ClassLoader loader, String className) {
        return loader.getResource(className.replace('.', '/') + ".class") != null;
    }

    @Override
    public String[] getMechanismNames(Map<String, ?> properties) {
        return MECHANISMS.toArray(String[]::new);
    }

    /** Returns null for any other handler, so that Java asks the next factory. */
    @Override
    public SaslClient createSaslClient(
            String[] mechanisms,
            String user,
            String protocol,
            String server,
            Map<String, ?> properties,
            CallbackHandler handler)
            throws SaslException {
        Subject subject = Subject.current();
        if (subject == null
                || handler == null
                || !BROKEN_HANDLERS.contains(handler.getClass().getName())
                || !hasOldClient(handler.getClass().getClassLoader())) {
            return null;
        }
        return Sasl.createSaslClient(mechanisms, user, protocol, server, properties, inPlaceOf(handler, subject));
    }

    /** The result has the handler's interfaces, which Kafka's OAuth client demands. */
    private static CallbackHandler inPlaceOf(CallbackHandler handler, Subject subject) {
        Class<?> type = handler.getClass();
        return (CallbackHandler) Proxy.newProxyInstance(
                type.getClassLoader(), type.getInterfaces(), (proxy, method, arguments) -> {
                    if (!method.getName().equals("handle")) {
                        return method.invoke(handler, arguments);
                    }
                    for (Callback callback : (Callback[]) arguments[0]) {
                        answer(callback, subject);
                    }
                    return null;
                });
    }

    /** Kafka's login modules make the name a public credential, and the password a private one. */
    private static void answer(Callback callback, Subject subject) throws IOException, UnsupportedCallbackException {
        switch (callback) {
            case NameCallback name ->
                name.setName(subject.getPublicCredentials(String.class).stream()
                        .findFirst()
                        .orElse(name.getDefaultName()));
            case PasswordCallback password ->
                password.setPassword(subject.getPrivateCredentials(String.class).stream()
                        .findFirst()
                        .orElseThrow(() -> new IOException("the client's login module has no password"))
                        .toCharArray());
            default -> answerOfKafka(callback, subject);
        }
    }

    /** Each of Kafka's own callbacks has one setter, which takes the type of a credential. */
    private static void answerOfKafka(Callback callback, Subject subject) throws UnsupportedCallbackException {
        Method setter = Stream.of(callback.getClass().getMethods())
                .filter(method -> method.getName().matches("token|extensions") && method.getParameterCount() == 1)
                .findFirst()
                .orElseThrow(() -> new UnsupportedCallbackException(callback));
        Class<?> type = setter.getParameterTypes()[0];
        // During a renewal, the subject has two tokens. The method lifetimeMs returns a token's expiry.
        Optional<?> credential = setter.getName().equals("token")
                ? subject.getPrivateCredentials(type).stream().max(comparingLong(token -> expiryMs(type, token)))
                : subject.getPublicCredentials(type).stream().findFirst();
        try {
            if (credential.isPresent()) {
                setter.invoke(callback, credential.get());
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static long expiryMs(Class<?> type, Object token) {
        try {
            return (Long) type.getMethod("lifetimeMs").invoke(token);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static final class Registration extends Provider {
        private static final long serialVersionUID = 1L;

        Registration() {
            super("OttlaOldKafkaClients", "1", "Lets Kafka's clients before 3.9.1 log in on Java 25");
            for (String mechanism : MECHANISMS) {
                putService(
                        new Service(this, "SaslClientFactory", mechanism, OldClientLogins.class.getName(), null, null) {
                            @Override
                            public Object newInstance(Object unused) {
                                return new OldClientLogins();
                            }
                        });
            }
        }
    }
}
