import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** A plug-in whose effect a client can see. */
public final class NoTopics implements CreateTopicPolicy {
    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void validate(RequestMetadata request) {
        throw new PolicyViolationException("the policy allows no topics");
    }

    @Override
    public void close() {}
}
