package io.ottla.broker.cli.move;

import io.ottla.broker.text.LogText;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.driver.StoredImage;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Reads this node's copy of the cluster's metadata, and names all that Ottla would not act on. The copy also has what
 * the user may not describe, and what no request shows.
 */
public final class MetadataLogCheck {
    private static final String SUBJECT = "the metadata log";
    private static final String NEWER_OTTLA = "Use a newer Ottla, or move by 'ottla mirror'.";

    private MetadataLogCheck() {}

    public static List<Finding> findings(Disk disk, Path metadataLogDir) {
        UnknownFields unknownFields = new UnknownFields();
        ClusterImage image;
        try {
            image = StoredImage.read(disk, metadataLogDir, unknownFields::searchIn);
        } catch (IOException unreadable) {
            return List.of(
                    Finding.obstacle(
                            SUBJECT,
                            "Ottla cannot read it: " + unreadable.getMessage(),
                            "Repeat the check as Kafka's user. If a record is unknown, use a newer Ottla, or move by 'ottla mirror'."));
        }
        List<Finding> findings = new ArrayList<>();
        unknownFields
                .found()
                .forEach(field -> findings.add(Finding.obstacle(SUBJECT, "Ottla would ignore " + field, NEWER_OTTLA)));
        image.configs().byResource().forEach((resource, own) -> findings.addAll(ofSettings(resource, own)));
        findings.addAll(StoredRules.ofAcls(image.security().acls().byId().values()));
        findings.addAll(StoredRules.ofQuotas(image.quotas().byEntity()));
        image.security().scram().keySet().stream()
                .filter(user -> ScramMechanism.of(user.mechanism()).isEmpty())
                .forEach(user -> findings.add(Finding.obstacle(
                        "user " + LogText.printable(user.name()),
                        "its password is for the unknown mechanism " + user.mechanism() + " of SCRAM",
                        "Give the user a password for SCRAM-SHA-512, and delete the other password.")));
        return Collections.unmodifiableList(findings);
    }

    private static List<Finding> ofSettings(ConfigResource resource, Map<String, String> own) {
        String name = LogText.printable(resource.name());
        return switch (resource.type()) {
            case BROKER -> StoredSettings.ofBroker(name.isEmpty() ? Finding.CLUSTER : "broker " + name, own.keySet());
            case TOPIC -> StoredSettings.of("topic " + name, own, ConfigDefinitions.topic());
            case GROUP -> StoredSettings.of("group " + name, own, ConfigDefinitions.group());
            case CLIENT_METRICS -> StoredSettings.of("client metrics " + name, own, ConfigDefinitions.clientMetrics());
            case BROKER_LOGGER, UNKNOWN ->
                List.of(Finding.obstacle(
                        SUBJECT,
                        "Ottla would ignore the settings of " + name + ", a resource of an unknown type",
                        NEWER_OTTLA));
        };
    }
}
