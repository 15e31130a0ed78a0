package io.ottla.bridge.kafka;

import io.ottla.bridge.Bridge;
import io.ottla.bridge.HostedAuthorizer;
import io.ottla.bridge.PrincipalBuilder;
import io.ottla.wire.api.ErrorCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.common.protocol.Errors;

/** The entry to this package. The loader of plug-ins finds it by its name. */
public final class KafkaBridge implements Bridge {
    @Override
    public Map<String, Map<String, String>> provide(
            String className, Map<String, String> parameters, Map<String, Set<String>> keys) throws Exception {
        try (ConfigProvider provider = Instances.configured(className, ConfigProvider.class, parameters)) {
            Map<String, Map<String, String>> values = new HashMap<>();
            keys.forEach((path, ofPath) -> values.put(
                    path,
                    new HashMap<>(provider.get(path, new HashSet<>(ofPath)).data())));
            return values;
        }
    }

    @Override
    public Bridge.Policies policies(Map<String, String> given) throws Exception {
        return new KafkaPolicies(given);
    }

    @Override
    public HostedAuthorizer authorizer(Map<String, String> given) throws Exception {
        return new KafkaAuthorizer(given);
    }

    @Override
    public Bridge.Mechanism mechanism(Map<String, String> given, String listener, String mechanism) throws Exception {
        return new KafkaMechanism(new ListenerConfigs(given, listener), mechanism);
    }

    @Override
    public Bridge.NodeLogin login(Map<String, String> given, String listener, String mechanism) throws Exception {
        return new KafkaLogin(new ListenerConfigs(given, listener), mechanism);
    }

    @Override
    public Callable<PrincipalBuilder> builders(Map<String, String> given, String listener) {
        ListenerConfigs configs = new ListenerConfigs(given, listener);
        return () -> new KafkaPrincipals(configs, listener);
    }

    @Override
    public ErrorCode errorOf(Throwable thrown) {
        return ErrorCode.forCode(Errors.forException(thrown).code());
    }
}
