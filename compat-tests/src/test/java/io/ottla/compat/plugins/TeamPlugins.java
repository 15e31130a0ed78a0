package io.ottla.compat.plugins;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** One plug-in of each kind, as a team would write it for Kafka. */
public final class TeamPlugins {
    private TeamPlugins() {}

    /** The methods that most plug-ins here leave empty. */
    public abstract static class Base implements Configurable {
        Map<String, ?> configs;

        @Override
        public void configure(Map<String, ?> given) {
            configs = given;
        }

        public void close() {}
    }

    /** Shows what it was asked in its refusal. */
    public static final class Topics extends Base implements CreateTopicPolicy {
        @Override
        public void validate(CreateTopicPolicy.RequestMetadata topic) {
            if (topic.topic().startsWith("broken")) {
                throw new IllegalStateException("a secret");
            }
            if (topic.topic().startsWith((String) configs.get("create.topic.policy.prefix"))) {
                throw new PolicyViolationException(topic.numPartitions() + " " + topic.replicationFactor() + " "
                        + topic.replicasAssignments() + " " + topic.configs());
            }
        }
    }

    public static final class Configs extends Base implements AlterConfigPolicy {
        @Override
        public void validate(AlterConfigPolicy.RequestMetadata change) {
            if (change.configs().containsKey("cleanup.policy")
                    && !change.resource().name().startsWith("__")) {
                throw new PolicyViolationException(change.resource().type() + " " + new TreeMap<>(change.configs()));
            }
        }
    }

    public static final class Vault extends Base implements ConfigProvider {
        @Override
        public ConfigData get(String path) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ConfigData get(String path, Set<String> keys) {
            return new ConfigData(
                    keys.stream().collect(Collectors.toMap(key -> key, key -> path + configs.get("glue") + key)));
        }
    }

    /** A password is the user's name and an option of the login module. */
    public static final class Passwords extends Base implements AuthenticateCallbackHandler {
        @Override
        public void configure(Map<String, ?> given, String mechanism, List<AppConfigurationEntry> modules) {
            configure(modules.getFirst().getOptions());
        }

        @Override
        public void handle(Callback[] callbacks) {
            String user = ((NameCallback) callbacks[0]).getDefaultName();
            if (user.equals("broken")) {
                throw new IllegalStateException("a secret");
            }
            var check = (PlainAuthenticateCallback) callbacks[1];
            check.authenticated(new String(check.password()).equals(user + configs.get("suffix")));
        }
    }

    /** Gives the nodes their token, and accepts only that. */
    public static final class Tokens extends Base implements AuthenticateCallbackHandler {
        private record Token(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
                implements OAuthBearerToken {}

        @Override
        public void configure(Map<String, ?> given, String mechanism, List<AppConfigurationEntry> modules) {}

        @Override
        public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
            long nowMs = System.currentTimeMillis();
            Token token = new Token("sesame", Set.of(), nowMs + 3_600_000, "node@ops", nowMs);
            if (callbacks[0] instanceof OAuthBearerTokenCallback login) {
                login.token(token);
            } else if (callbacks[0] instanceof OAuthBearerValidatorCallback check
                    && check.tokenValue().equals(token.value())) {
                check.token(token);
            } else {
                throw new UnsupportedCallbackException(callbacks[0]);
            }
        }
    }

    /** A principal with more than a name. Its login is {@code name@team}. */
    static final class Member extends KafkaPrincipal {
        private final String team;

        Member(String login) {
            super(USER_TYPE, login.substring(0, login.indexOf('@')));
            team = login.substring(login.indexOf('@') + 1);
        }
    }

    public static final class Members implements KafkaPrincipalBuilder {
        @Override
        public KafkaPrincipal build(AuthenticationContext context) {
            return new Member(((SaslAuthenticationContext) context).server().getAuthorizationID());
        }

        @Override
        public byte[] serialize(KafkaPrincipal principal) {
            return (principal.getName() + "@" + ((Member) principal).team).getBytes(UTF_8);
        }

        @Override
        public KafkaPrincipal deserialize(byte[] bytes) {
            return new Member(new String(bytes, UTF_8));
        }
    }

    /** A team may use the resources that begin with its name, and "ops" may use all. */
    public static final class Teams extends Base implements Authorizer {
        @Override
        public Map<Endpoint, ? extends CompletionStage<Void>> start(AuthorizerServerInfo server) {
            return server.endpoints().stream()
                    .collect(Collectors.toMap(each -> each, each -> CompletableFuture.<Void>completedFuture(null)));
        }

        @Override
        public List<AuthorizationResult> authorize(AuthorizableRequestContext request, List<Action> actions) {
            String team = ((Member) request.principal()).team;
            return actions.stream()
                    .map(action -> allows(team, action) ? AuthorizationResult.ALLOWED : AuthorizationResult.DENIED)
                    .toList();
        }

        private static boolean allows(String team, Action action) {
            String name = action.resourcePattern().name();
            if (name.equals("trap")) {
                throw new IllegalStateException("a secret");
            }
            return team.equals("ops") || name.startsWith(team) || action.operation() == AclOperation.IDEMPOTENT_WRITE;
        }

        @Override
        public List<? extends CompletionStage<AclCreateResult>> createAcls(
                AuthorizableRequestContext request, List<AclBinding> acls) {
            return List.of(
                    CompletableFuture.completedFuture(new AclCreateResult(new InvalidRequestException("no new ACLs"))));
        }

        @Override
        public List<? extends CompletionStage<AclDeleteResult>> deleteAcls(
                AuthorizableRequestContext request, List<AclBindingFilter> filters) {
            return List.of(
                    CompletableFuture.completedFuture(new AclDeleteResult(new InvalidRequestException("ACLs stay"))));
        }

        @Override
        public List<AclBinding> acls(AclBindingFilter filter) {
            return List.of(new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
                    new AccessControlEntry("Team:ops", "*", AclOperation.ALL, AclPermissionType.ALLOW)));
        }
    }
}
