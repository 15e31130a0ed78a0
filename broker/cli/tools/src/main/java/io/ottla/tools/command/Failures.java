package io.ottla.tools.command;

import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** Words the exceptions of Kafka's client for the user, with a remedy where the cause is sure. */
public final class Failures {
    public static final String NO_LOGINS = "the listener has no logins; in the file of --command-config, set"
            + " security.protocol=PLAINTEXT in place of SASL_PLAINTEXT, or SSL in place of SASL_SSL";

    private Failures() {}

    /** True for a wrong setting, which the client finds before it connects. */
    static boolean isOfSettings(KafkaException failure) {
        return failure instanceof ConfigException
                || String.valueOf(failure.getMessage()).startsWith("Failed to construct");
    }

    public static String describe(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            Optional<String> known = refusal(cause);
            if (known.isPresent()) {
                return known.get();
            }
        }
        return failure.getMessage() + (failure.getCause() == null ? "" : ": " + innermost(failure));
    }

    private static Optional<String> refusal(Throwable cause) {
        return Optional.ofNullable(
                switch (cause) {
                    case SslAuthenticationException tls ->
                        "TLS has failed (" + innermost(tls).getMessage() + "); in the file of --command-config, check"
                                + " ssl.truststore.location, and ssl.keystore.location if the listener wants a certificate";
                    case IllegalSaslStateException unexpected -> NO_LOGINS;
                    case AuthenticationException login ->
                        "the broker refuses the login (" + login.getMessage()
                                + "); check sasl.jaas.config and sasl.mechanism in the file of --command-config";
                    case TopicAuthorizationException topics ->
                        "the user lacks the right for the topic " + String.join(", ", topics.unauthorizedTopics())
                                + "; reading needs the ACL Read, and writing needs Write";
                    case ClusterAuthorizationException producerId ->
                        "the user lacks a right (" + producerId.getMessage()
                                + "); writing needs the ACL Write for the topic";
                    case GroupAuthorizationException group ->
                        "the user lacks the ACL Read for the group " + group.groupId()
                                + "; name another group by --group, or read without a group";
                    case RecordTooLargeException large -> tooLarge(large);
                    case RecordBatchTooLargeException large ->
                        "the record is larger than the topic's segment.bytes; raise that setting";
                    default -> null;
                });
    }

    /** The client names its own limits, but a broker sends only an error code. */
    private static String tooLarge(RecordTooLargeException refusal) {
        String message = String.valueOf(refusal.getMessage());
        return message.contains("max.request.size") || message.contains("buffer.memory")
                ? message + " Raise that setting in the file of --command-config"
                : "the record is larger than the topic's max.message.bytes, which is the broker's message.max.bytes"
                        + " (1 MB) unless the topic sets it; raise that setting, or compress the record";
    }

    private static Throwable innermost(Throwable failure) {
        return failure.getCause() == null ? failure : innermost(failure.getCause());
    }
}
