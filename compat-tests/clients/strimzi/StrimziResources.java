import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.strimzi.api.kafka.model.topic.KafkaTopic;
import io.strimzi.api.kafka.model.topic.KafkaTopicBuilder;
import io.strimzi.api.kafka.model.user.KafkaUser;
import io.strimzi.api.kafka.model.user.KafkaUserBuilder;
import io.strimzi.api.kafka.model.user.acl.StrimziAclOperation;
import io.strimzi.api.kafka.model.user.acl.AclResourcePatternType;
import io.strimzi.api.kafka.model.user.acl.AclRule;
import io.strimzi.api.kafka.model.user.acl.AclRuleBuilder;
import io.strimzi.api.kafka.model.user.acl.AclRuleType;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** With {@code write FILE}, Strimzi's classes write resources. With {@code rewrite FILE}, they read them first. */
final class StrimziResources {
    private static final YAMLMapper YAML = YAMLMapper.builder().annotationIntrospector(new NoUnknownFields()).build();
    private static final Map<String, Class<?>> KINDS = Map.of("KafkaTopic", KafkaTopic.class, "KafkaUser", KafkaUser.class);

    private StrimziResources() {}

    /** Strimzi's classes would keep a field that they do not know, and write it again. */
    private static final class NoUnknownFields extends JacksonAnnotationIntrospector {
        @Override
        public Boolean hasAnySetter(Annotated member) {
            return false;
        }
    }

    public static void main(String[] args) throws IOException {
        File file = new File(args[1]);
        List<Object> resources = args[0].equals("write") ? examples() : read(file);
        YAML.writer().writeValues(file).writeAll(resources).close();
    }

    private static List<Object> read(File file) throws IOException {
        List<Object> resources = new ArrayList<>();
        for (JsonNode document : YAML.readerFor(JsonNode.class).<JsonNode>readValues(file).readAll()) {
            resources.add(YAML.treeToValue(document, KINDS.get(document.get("kind").asText())));
        }
        return resources;
    }

    private static List<Object> examples() {
        return List.of(
                topic("orders", null, 3, Map.of("retention.ms", 2_592_000_000L, "segment.ms", 6.048e8)),
                topic("prices", "Prices_EU", 1, Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.10")),
                new SecretBuilder().withNewMetadata().withName("logins").endMetadata().addToData("shop", "aHVzaA==").build(),
                shop(),
                audit());
    }

    private static KafkaTopic topic(String name, String topicName, int partitions, Map<String, Object> config) {
        return new KafkaTopicBuilder()
                .withNewMetadata().withName(name).addToLabels("strimzi.io/cluster", "main").endMetadata()
                .withNewSpec().withTopicName(topicName).withPartitions(partitions).withReplicas(1).withConfig(config).endSpec()
                .build();
    }

    private static KafkaUser shop() {
        AclRule topics = new AclRuleBuilder().withNewAclRuleTopicResource().withName("*").endAclRuleTopicResource()
                .withOperations(StrimziAclOperation.READ, StrimziAclOperation.WRITE).build();
        AclRule groups = new AclRuleBuilder().withNewAclRuleGroupResource().withName("shop-").withPatternType(AclResourcePatternType.PREFIX).endAclRuleGroupResource()
                .withOperations(StrimziAclOperation.READ).build();
        return new KafkaUserBuilder()
                .withNewMetadata().withName("shop").endMetadata()
                .withNewSpec()
                .withNewKafkaUserScramSha512ClientAuthentication().withNewPassword().withNewValueFrom().withNewSecretKeyRef("shop", "logins", false).endValueFrom().endPassword().endKafkaUserScramSha512ClientAuthentication()
                .withNewKafkaUserAuthorizationSimple().withAcls(topics, groups).endKafkaUserAuthorizationSimple()
                .withNewQuotas().withProducerByteRate(1_048_576).withConsumerByteRate(200_000_000).withRequestPercentage(55).withControllerMutationRate(2.5).endQuotas()
                .endSpec()
                .build();
    }

    private static KafkaUser audit() {
        AclRule cluster = new AclRuleBuilder().withNewAclRuleClusterResource().endAclRuleClusterResource()
                .withOperations(StrimziAclOperation.values()).build();
        AclRule denial = new AclRuleBuilder().withNewAclRuleTransactionalIdResource().withName("pay").endAclRuleTransactionalIdResource()
                .withType(AclRuleType.DENY).withHost("127.0.0.2").withOperations(StrimziAclOperation.ALL).build();
        return new KafkaUserBuilder()
                .withNewMetadata().withName("audit").endMetadata()
                .withNewSpec()
                .withNewKafkaUserTlsClientAuthentication().endKafkaUserTlsClientAuthentication()
                .withNewKafkaUserAuthorizationSimple().withAcls(cluster, denial).endKafkaUserAuthorizationSimple()
                .endSpec()
                .build();
    }
}
