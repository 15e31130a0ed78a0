package io.ottla.broker.config;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigValues;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The settings that are needed to format the data folders. Some errors in other settings are found only when the node
 * starts and reads {@link NodeConfig}. Immutable.
 *
 * @param hasNodeId whether {@code node.id} or {@code broker.id} is set; {@code nodeId} is 1 otherwise
 * @param isController whether {@code process.roles} has the role of a controller
 * @param hasStaticVoters whether {@code controller.quorum.voters} is set
 * @param controllerListener the name of the first controller listener
 * @param controllerAddress where other nodes reach that listener
 * @param warnings about unknown keys, one line each
 */
public record FormatSettings(
        int nodeId,
        boolean hasNodeId,
        boolean isController,
        boolean hasStaticVoters,
        String controllerListener,
        Endpoint controllerAddress,
        List<Path> logDirs,
        Path metadataLogDir,
        List<String> warnings) {

    private static final String CONTROLLER_LISTENERS = "controller.listener.names";
    private static final String VOTERS = "controller.quorum.voters";

    /** Stands for the address when no controller listener is set. Nothing connects to it. */
    private static final Endpoint UNREACHABLE = new Endpoint("localhost", 9093);

    /** @throws SettingsException when the file cannot be read, or has a wrong value */
    public static FormatSettings read(Path file) {
        GivenKeys keys = PropertiesFile.read(file);
        if (!keys.tellAnything()) {
            throw new SettingsException(file + " sets no key that Ottla knows; check its name");
        }
        try {
            return SettingsReader.withoutVariables(
                    keys.values(), System.getenv(), values -> of(values, UnknownKeys.warnings(values, keys.places())));
        } catch (SettingsException e) {
            throw e.at(keys.places());
        }
    }

    private static FormatSettings of(Map<String, String> given, List<String> warnings) {
        NodeKeys keys = new NodeKeys(SettingsReader.checked(given), Map.of(), Map.of(), new ArrayList<>(warnings));
        NodeDefaults.addTo(keys, false);
        BrokerConfigs configs = BrokerConfigs.of(keys.values());
        ConfigValues values = configs.values();
        SettingsReader.checkTogether(values);
        ListenerReader listeners = new ListenerReader(values, given);
        Map<String, Endpoint> bound = listeners.endpoints("listeners");
        Map<String, Endpoint> advertised =
                values.get("advertised.listeners") == null ? Map.of() : listeners.endpoints("advertised.listeners");
        List<String> names = values.list(CONTROLLER_LISTENERS).stream()
                .map(ListenerReader::normalised)
                .toList();
        boolean isController = values.list("process.roles").contains("controller");
        if (isController) {
            checkIsVoter(values);
        }
        if (isController
                && given.containsKey("listeners")
                && given.containsKey(CONTROLLER_LISTENERS)
                && names.stream().noneMatch(bound::containsKey)) {
            throw SettingsException.wrong(
                    CONTROLLER_LISTENERS,
                    String.join(",", names),
                    "a name from listeners: " + String.join(", ", bound.keySet()));
        }
        String name = names.stream().filter(bound::containsKey).findFirst().orElse(names.getFirst());
        Endpoint address = advertised.getOrDefault(name, bound.getOrDefault(name, UNREACHABLE));
        boolean isOpenToAll = address.host().isEmpty() || ListenerReader.isEveryAddress(address.host());
        List<Path> logDirs = StorageSettings.readLogDirs(values);
        return new FormatSettings(
                values.intValue("node.id"),
                given.containsKey("node.id") || given.containsKey("broker.id"),
                isController,
                !values.list(VOTERS).isEmpty(),
                name,
                isOpenToAll ? new Endpoint("localhost", address.port()) : address,
                logDirs,
                StorageSettings.readMetadataLogDir(values, logDirs),
                List.copyOf(keys.warnings()));
    }

    private static void checkIsVoter(ConfigValues values) {
        List<String> voters = values.list(VOTERS);
        String id = values.intValue("node.id") + "@";
        if (!voters.isEmpty() && voters.stream().noneMatch(voter -> voter.startsWith(id))) {
            throw SettingsException.wrong(
                    VOTERS, String.join(",", voters), "a list with this controller, " + id + "host:port");
        }
    }
}
