package io.ottla.broker.cli.init;

import io.ottla.broker.cli.certificate.CertificateFolder;
import io.ottla.broker.config.Endpoint;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** The texts of a cluster's settings. */
record Templates(Roster roster) {
    /** Has a prefix, since a declared user of the same name would be a super user. */
    static final String ADMIN = "ottla-admin";

    static final String FIRST_USER = "app";

    static final String GIT_IGNORE = """
        # The other files have secrets.
        *
        !resources.yaml
        """;

    static final String RESOURCES = """
        # Topics, users and their rights, for 'ottla apply -f resources.yaml --secrets secrets'.
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata:
          name: app.events
        spec:
          partitions: 6
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaUser
        metadata:
          name: app
        spec:
          authentication:
            type: scram-sha-512
            password:
              valueFrom:
                secretKeyRef: {name: logins, key: app}  # the file secrets/logins/app
          authorization:
            type: simple
            acls:
              - resource: {type: topic, name: app., patternType: prefix}
                operations: [Read, Write, DescribeConfigs]
              - resource: {type: group, name: app., patternType: prefix}
                operations: [Read]
        """;

    private static final String READS_FROM_FOLLOWERS = """

            # Consumers with client.rack read in their own zone. For the others, set ottla.client.rack.ranges.
            replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector""";

    private static final String SECURITY = """
        # TLS. New files take effect without a restart.
        ssl.keystore.type=PEM
        ssl.keystore.location=node.pem
        ssl.truststore.type=PEM
        ssl.truststore.location=ca.pem
        ssl.allow.dn.changes=true

        # Clients log in by SCRAM. A user's connections end when its password is deleted or replaced.
        listener.name.clients.sasl.enabled.mechanisms=SCRAM-SHA-512
        listener.name.clients.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
        ottla.scram.disconnect.enable=true

        # Nodes log in with a password from a file, which also works while their disks are empty.
        config.providers=file
        config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
        sasl.enabled.mechanisms=PLAIN
        sasl.mechanism.controller.protocol=PLAIN
        sasl.mechanism.inter.broker.protocol=PLAIN
        listener.name.controller.plain.sasl.jaas.config=${file:login.properties:node}
        listener.name.brokers.plain.sasl.jaas.config=${file:login.properties:node}

        # All other users may do only what their ACLs allow.
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
        super.users=User:ottla-admin;User:ottla-node
        """;

    String server(String host) {
        boolean isController = roster.controllers().contains(host);
        // A machine may know its own name as a loopback address, and a container may not have the address at all.
        String bound = host.matches("localhost|::1|127(\\.\\d+){3}") ? host : "0.0.0.0";
        String data = EmptyData.NAME_IN_USE + (sharesAMachine(host) ? "-" + host : "");
        return """
            # The paths are relative: start the node in the folder that has node.pem.
            node.id=%s
            process.roles=%s%s
            controller.quorum.bootstrap.servers=%s
            # The first start moves empty-data there, so a new copy of this folder leaves the records alone.
            log.dirs=../%s
            # A topic that is created on first use has one partition, and expires. Declare topics in resources.yaml.
            auto.create.topics.enable=false

            # Only the nodes need to reach CONTROLLER and BROKERS.
            listeners=%s
            advertised.listeners=%s
            listener.security.protocol.map=CLIENTS:SASL_SSL,CONTROLLER:SASL_SSL,BROKERS:SASL_SSL
            controller.listener.names=CONTROLLER
            inter.broker.listener.name=BROKERS

            %s
            # The web console has the TLS, the logins and the ACLs of clients.
            ottla.console.listener=%s
            ottla.console.writes=admin
            """.formatted(
                        roster.nodeId(host),
                        isController ? "broker,controller" : "broker",
                        roster.racks().containsKey(host)
                                ? "\nbroker.rack=" + roster.racks().get(host) + READS_FROM_FOLLOWERS
                                : "",
                        roster.controllers().stream()
                                .map(each -> roster.forControllers(each).toString())
                                .collect(Collectors.joining(",")),
                        data,
                        listeners(bound, isController),
                        listeners(host, isController),
                        SECURITY,
                        new Endpoint(bound, Roster.CONSOLE_PORT));
    }

    /** Tells if other nodes may run on this host's machine, as on loopback addresses. */
    static boolean sharesAMachine(String host) {
        return host.matches("127(\\.\\d+){3}");
    }

    private String listeners(String host, boolean isController) {
        return "CLIENTS://" + roster.forClients(host)
                + (isController ? ",CONTROLLER://" + roster.forControllers(host) : "") + ",BROKERS://"
                + roster.forBrokers(host);
    }

    static String nodeLogin(String password) {
        return """
            node=org.apache.kafka.common.security.plain.PlainLoginModule required \\
              username="ottla-node" password="%1$s" user_ottla-node="%1$s";
            """.formatted(password);
    }

    String javaClient(String user, String password, Path trusted) {
        return """
            # For Java's client, Kafka's tools and Ottla's commands.
            bootstrap.servers=%s
            security.protocol=SASL_SSL
            ssl.truststore.type=PEM
            ssl.truststore.location=%s
            sasl.mechanism=SCRAM-SHA-512
            sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="%s" password="%s";
            """.formatted(roster.bootstrapServers(), CertificateFolder.escaped(trusted), user, password);
    }

    String librdkafka(String user, String password, Path trusted) {
        return """
            # For kcat and other clients on librdkafka, from its version 2.6.1.
            bootstrap.servers=%s
            security.protocol=SASL_SSL
            ssl.ca.location=%s
            sasl.mechanism=SCRAM-SHA-512
            sasl.username=%s
            sasl.password=%s
            """.formatted(roster.bootstrapServers(), trusted, user, password);
    }
}
