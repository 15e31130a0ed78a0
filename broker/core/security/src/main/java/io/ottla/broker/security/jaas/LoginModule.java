package io.ottla.broker.security.jaas;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A login module of a JAAS configuration. Ottla reads only the options.
 *
 * @param className the class that Kafka would load
 * @param options the module's options, which hold passwords
 */
public record LoginModule(String className, Map<String, String> options) {
    private static final String USER_PREFIX = "user_";

    public LoginModule {
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }

    /** Joins modules under one name. As in Kafka, the first module that has an option decides its value. */
    public static LoginModule joined(String className, List<LoginModule> modules) {
        Map<String, String> options = new LinkedHashMap<>();
        modules.forEach(module -> module.options.forEach(options::putIfAbsent));
        return new LoginModule(className, options);
    }

    /** The passwords of the users that PLAIN lets in, by user name. */
    public Map<String, String> users() {
        Map<String, String> users = new LinkedHashMap<>();
        options.forEach((key, value) -> {
            if (key.startsWith(USER_PREFIX)) {
                users.put(key.substring(USER_PREFIX.length()), value);
            }
        });
        return users;
    }

    /** The name and password with which this node logs in to other nodes. */
    public Optional<Credentials> own() {
        String user = options.get("username");
        String password = options.get("password");
        return user == null || password == null ? Optional.empty() : Optional.of(new Credentials(user, password));
    }

    /** Leaves out the options. */
    @Override
    public String toString() {
        return className;
    }
}
